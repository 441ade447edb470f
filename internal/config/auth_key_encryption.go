package config

import (
	"cmp"
	"crypto/hkdf"
	"crypto/sha256"

	"github.com/teleplay/teleplay/ring"
)

// Every node passes KeyStoreName to telegram.OpenKeys as the name of the node.
const KeyStoreName = "node"

// SealingKeys returns the keys for the encrypted file with the bots' auth keys. The first one
// encrypts the file from now on; any of them may have encrypted it before. So the bots need not log
// in to Telegram again after a change of JWT_SECRET or CLUSTER_SECRET, if the settings still have
// the old secret, too. Keys from the node's own settings come first, because the leader's
// JWT_SECRET may change while this node is stopped.
func (s *Settings) SealingKeys() (list [][]byte) {
	of := func(secrets ...jwtSecret) {
		for _, secret := range secrets {
			if secret != "" {
				list = append(list, SealingKey(string(secret)))
			}
		}
	}
	own := cmp.Or(s.local, s)
	of(own.JWTSecret, own.JWTPrevious)
	if own.ClusterSecret != "" {
		// NewSecrets cannot fail, because Read has already checked both secrets.
		secrets, _ := ring.NewSecrets(string(own.ClusterSecret), string(own.ClusterNext))
		list = append(list, secrets.AtRest()...)
	}
	if own != s {
		of(s.JWTSecret, s.JWTPrevious)
	}
	return list
}

// SealingKey returns the key that encrypts the file with the bots' auth keys, computed from
// JWT_SECRET.
func SealingKey(jwtSecret string) []byte {
	key, err := hkdf.Key(sha256.New, []byte(jwtSecret), nil, "at-rest/1", 32)
	if err != nil {
		panic(err) // hkdf.Key cannot fail here, because it fails only for much longer keys
	}
	return key
}
