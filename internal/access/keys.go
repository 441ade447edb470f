package access

import (
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"

	"github.com/teleplay/teleplay/internal/config/sealed"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// keySet contains the keys that are derived from one JWT_SECRET. Each kind of token has its own
// key, so that no token is accepted as another kind.
type keySet struct {
	id       string // public ID of these keys; tokens contain it as kid
	access   []byte
	refresh  []byte
	ticket   cipher.AEAD
	response cipher.AEAD  // cipher for the stored responses to requests with an Idempotency-Key
	ended    []byte       // key for the files with the ended login sessions and the allowed people
	link     []byte       // key from which the tokens of public links are computed
	unlock   []byte       // key that signs the proof that a client has sent the password of a public link
	item     cipher.Block // encrypts the ids that other projects' apps get
}

// Keyring contains the keys for the current JWT_SECRET and, after them, those for the previous one.
// New tokens are usually made with the first keys.
type Keyring []keySet

func newKeyring(secrets ...[]byte) Keyring {
	var ring Keyring
	for _, secret := range secrets {
		if len(secret) == 0 {
			continue
		}
		ring = append(ring, keySet{
			id:       base64.RawURLEncoding.EncodeToString(DeriveKey(secret, "kid/1", 6)),
			access:   DeriveKey(secret, "access/1", 32),
			refresh:  DeriveKey(secret, "refresh/1", 32),
			ticket:   sealed.Cipher(DeriveKey(secret, "ticket/1", 32)),
			response: sealed.Cipher(DeriveKey(secret, "answer/1", 32)),
			ended:    DeriveKey(secret, "ended/1", 32),
			link:     DeriveKey(secret, "link/1", 32),
			unlock:   DeriveKey(secret, "unlock/1", 32),
			item:     itemCipher(secret),
		})
	}
	return ring
}

func (r Keyring) byID(id string) (keySet, bool) {
	return slicesx.Find(r, func(k keySet) bool { return k.id == id })
}

// DeriveKey returns n bytes that only somebody who knows the secret can compute, others for each purpose.
func DeriveKey(secret []byte, purpose string, n int) []byte {
	b, err := hkdf.Key(sha256.New, secret, nil, "teleplay "+purpose, n)
	if err != nil {
		panic(err) // cannot happen: HKDF can derive keys of up to 8160 bytes
	}
	return b
}

// ID returns the public ID of the current keys.
func (r Keyring) ID() string { return r[0].id }

// file returns an encrypted file. kind says what it contains.
func (r Keyring) file(path, kind string) sealed.File {
	f := sealed.File{Path: path, Kind: kind}
	for _, k := range r {
		f.Keys = append(f.Keys, k.ended)
	}
	return f
}

// writeFile stores v in a file as JSON, encrypted and authenticated with the current keys.
func (r Keyring) writeFile(path, kind string, v any) error {
	b, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return r.file(path, kind).Write(b)
}

// readFile reads into v what writeFile has stored with the current or the previous keys.
func (r Keyring) readFile(path, kind string, v any) error {
	b, err := r.file(path, kind).Read()
	if err != nil {
		return err
	}
	return json.Unmarshal(b, v)
}

// SealResponse encrypts a response before the database stores it, because the response may contain
// the token of a public link.
func (r Keyring) SealResponse(status int, body []byte) []byte {
	return r[0].response.Seal(nil, nil, append(binary.BigEndian.AppendUint16(nil, uint16(status)), body...), nil)
}

func (r Keyring) OpenResponse(sealed []byte) (status int, body []byte, ok bool) {
	for _, k := range r {
		if b, err := k.response.Open(nil, nil, sealed, nil); err == nil && len(b) >= 2 {
			return int(binary.BigEndian.Uint16(b)), b[2:], true
		}
	}
	return 0, nil, false
}

// hash returns the SHA-256 of a token or password, which the catalog stores instead of it.
func hash(secret string) []byte {
	sum := sha256.Sum256([]byte(secret))
	return sum[:]
}
