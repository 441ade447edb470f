package ring

import (
	"crypto/hkdf"
	"crypto/sha256"
	"fmt"
	"io"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// minSecret is the minimum length of CLUSTER_SECRET in bytes. Anybody who knows the secret can join
// the cluster.
const minSecret = 32

// Secrets are the secrets that all nodes of a cluster share. The zero value is for a node that runs
// alone. Secrets never appear in logs.
//
// While the operator changes the secret, some nodes have the old one and some the new one, and they
// must understand each other. So there can be two secrets; see docs/HOUSES.md.
type Secrets struct{ list []string } // the first secret encrypts; data that was encrypted with any of them can be decrypted

// NewSecrets checks CLUSTER_SECRET and CLUSTER_SECRET_NEXT, and returns both as Secrets. Both may
// be empty.
func NewSecrets(current, next string) (Secrets, error) {
	if current == "" && next != "" {
		return Secrets{}, teleplay.Fail(teleplay.ErrInvalid, "cluster_secret", "CLUSTER_SECRET_NEXT is set without CLUSTER_SECRET: set CLUSTER_SECRET first")
	}
	var s Secrets
	for i, secret := range []string{current, next} {
		switch {
		case secret == "":
		case len(secret) < minSecret:
			name := [...]string{"CLUSTER_SECRET", "CLUSTER_SECRET_NEXT"}[i]
			return Secrets{}, teleplay.Fail(teleplay.ErrInvalid, "cluster_secret",
				fmt.Sprintf("%s is too short: it needs at least %d random bytes. Create one with: teleplay cluster secret", name, minSecret))
		default:
			s.list = append(s.list, secret)
		}
	}
	return s, nil
}

// AtRest returns the keys for files that a node encrypts on its disk: encrypt with the first key,
// and try all keys to decrypt a file. Without a cluster secret there are no keys.
func (s Secrets) AtRest() [][]byte { return s.keys("at-rest/1", 32) }

func (s Secrets) gossipKeys() [][]byte { return s.keys("gossip/1", 32) }

// keys derives a key of size bytes from each secret. The label names the purpose of the keys:
// another label gives other keys.
func (s Secrets) keys(label string, size int) (keys [][]byte) {
	for _, secret := range s.list {
		key, err := hkdf.Key(sha256.New, []byte(secret), nil, label, size)
		if err != nil {
			panic(err) // never happens: hkdf.Key fails only if the key would be too long, and all keys here are short
		}
		keys = append(keys, key)
	}
	return keys
}

// Format prints *** for every verb, so that secrets never appear in logs.
func (Secrets) Format(f fmt.State, _ rune) { io.WriteString(f, "***") }
