package ring

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/base32"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/big"
	"os"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/internal/atomicfile"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// NodeID is a node's permanent id: 16 characters of base32. It is made from the node's key, so a
// node gets a new id only with a new key.
type NodeID string

// Fingerprint is the SHA-256 of a node's public key. Nodes recognize each other by it. There is no
// certificate authority, because a home has none.
type Fingerprint [sha256.Size]byte

// ID returns the id of the node with this key. The id is the beginning of the fingerprint. So a
// node can use another node's id only with a copy of that node's key.
func (f Fingerprint) ID() NodeID {
	return NodeID(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(f[:10]))
}

// Identity holds a node's id, key and certificate. When an Identity is printed, only the id
// appears.
type Identity struct {
	fingerprint Fingerprint
	certificate tls.Certificate
}

const (
	keyFile    = "node.key"
	pemType    = "PRIVATE KEY"
	nodeHeader = "Node" // PEM header with the node's id, to detect a damaged key
)

// OpenIdentity reads the node's private key from the data directory dir, and creates a key if there
// is none. If the key is damaged, OpenIdentity returns an error and does not replace the key,
// because a new key would make this a new node.
func OpenIdentity(dir string) (*Identity, error) {
	path := filepath.Join(dir, keyFile)
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		if b, err = newKey(); err == nil {
			err = atomicfile.Write(path, b)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("open the node's key: %w", err)
	}
	key, err := readKey(b)
	if err != nil {
		e := teleplay.Fail(teleplay.ErrInvalid, "node_key_damaged", fmt.Sprintf("%s is damaged: %v", path, err))
		e.Hint = "restore the file from a backup, or delete it: then this becomes a new node, and its bots have to log in to Telegram again"
		return nil, e
	}
	return identityOf(key)
}

// TemporaryIdentity returns an identity that is not stored, for a node without a cluster. Such a node
// has no key in its data directory, so a copy of the directory does not become a second node with its id.
func TemporaryIdentity() (*Identity, error) {
	_, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		return nil, err
	}
	return identityOf(key)
}

func identityOf(key ed25519.PrivateKey) (*Identity, error) {
	public := key.Public().(ed25519.PublicKey)
	id := Fingerprint(sha256.Sum256(public)).ID()
	// The certificate never expires: other nodes check only its key, and the clock may be wrong
	// when a node starts.
	template := x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: string(id)},
		NotBefore: time.Unix(0, 0), NotAfter: time.Date(9999, 12, 31, 23, 59, 59, 0, time.UTC),
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}
	der, err := x509.CreateCertificate(rand.Reader, &template, &template, public, key)
	if err != nil {
		return nil, fmt.Errorf("sign the node's certificate: %w", err)
	}
	return &Identity{sha256.Sum256(public), tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}}, nil
}

func (i *Identity) ID() NodeID { return i.fingerprint.ID() }

func (i *Identity) Fingerprint() Fingerprint { return i.fingerprint }

// Certificate returns the certificate that the node presents to the other nodes, as server and as
// client.
func (i *Identity) Certificate() tls.Certificate { return i.certificate }

// Format prints the node's id for every verb, so that the private key never appears in a log.
func (i *Identity) Format(f fmt.State, _ rune) { io.WriteString(f, string(i.ID())) }

func newKey() ([]byte, error) {
	public, key, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, err
	}
	id := Fingerprint(sha256.Sum256(public)).ID()
	return pem.EncodeToMemory(&pem.Block{Type: pemType, Headers: map[string]string{nodeHeader: string(id)}, Bytes: der}), nil
}

func readKey(b []byte) (ed25519.PrivateKey, error) {
	block, _ := pem.Decode(b)
	if block == nil || block.Type != pemType {
		return nil, errors.New("the file contains no complete private key")
	}
	any, err := x509.ParsePKCS8PrivateKey(block.Bytes)
	if err != nil {
		return nil, errors.New("the private key in the file has an invalid format")
	}
	key, ok := any.(ed25519.PrivateKey)
	if !ok {
		return nil, errors.New("the private key in the file is not an Ed25519 key")
	}
	if id := Fingerprint(sha256.Sum256(key.Public().(ed25519.PublicKey))).ID(); string(id) != block.Headers[nodeHeader] {
		return nil, errors.New("the private key does not match the node id in the same file")
	}
	return key, nil
}
