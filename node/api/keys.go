package api

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/base64"
)

// keySet contains the keys that are derived from one JWT_SECRET. Each kind of token has its own
// key, so that no token is accepted as another kind.
type keySet struct {
	id       string // public ID of these keys; tokens contain it as kid
	access   []byte
	refresh  []byte
	ticket   cipher.AEAD
	response cipher.AEAD // cipher for the stored responses to requests with an Idempotency-Key
	ended    cipher.AEAD // cipher for the files with the ended login sessions and the allowed people
	link     []byte      // key from which the tokens of public links are computed
	unlock   []byte      // key that signs the proof that a client has sent the password of a public link
}

// keyring contains the keys for the current JWT_SECRET and, after them, those for the previous one.
// New tokens are usually made with the first keys.
type keyring []keySet

func newKeyring(secrets ...[]byte) keyring {
	var ring keyring
	for _, secret := range secrets {
		if len(secret) == 0 {
			continue
		}
		ring = append(ring, keySet{
			id:       base64.RawURLEncoding.EncodeToString(deriveKey(secret, "kid/1", 6)),
			access:   deriveKey(secret, "access/1", 32),
			refresh:  deriveKey(secret, "refresh/1", 32),
			ticket:   newSealer(deriveKey(secret, "ticket/1", 32)),
			response: newSealer(deriveKey(secret, "answer/1", 32)),
			ended:    newSealer(deriveKey(secret, "ended/1", 32)),
			link:     deriveKey(secret, "link/1", 32),
			unlock:   deriveKey(secret, "unlock/1", 32),
		})
	}
	return ring
}

func (r keyring) byID(id string) (keySet, bool) {
	for _, k := range r {
		if k.id == id {
			return k, true
		}
	}
	return keySet{}, false
}

// newSealer returns a cipher (AES-GCM) that adds a random nonce to everything that it encrypts.
func newSealer(secret []byte) cipher.AEAD {
	block, err := aes.NewCipher(secret)
	if err != nil {
		panic(err) // cannot happen: all callers pass a key of 32 bytes, which AES accepts
	}
	c, err := cipher.NewGCMWithRandomNonce(block)
	if err != nil {
		panic(err) // cannot happen: GCM works with every AES cipher
	}
	return c
}

func deriveKey(secret []byte, purpose string, n int) []byte {
	b, err := hkdf.Key(sha256.New, secret, nil, "teleplay "+purpose, n)
	if err != nil {
		panic(err) // cannot happen: HKDF can derive keys of up to 8160 bytes
	}
	return b
}
