package config

import (
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/internal/telegram"
)

// TestKeysSurviveSecretChanges checks that a node can still read the bots' auth keys after each
// allowed change of JWT_SECRET and CLUSTER_SECRET.
func TestKeysSurviveSecretChanges(t *testing.T) {
	dir := filePath(t.TempDir())
	// A node that joins a cluster needs only these settings. With them alone, teleplay doctor must
	// be able to read the bots' auth keys.
	joining := Settings{DataDir: dir, ClusterSecret: testClusterSecret}
	for i, s := range []Settings{
		{DataDir: dir, JWTSecret: "one"},
		{DataDir: dir, JWTSecret: "two", JWTPrevious: "one"},
		{DataDir: dir, JWTSecret: "two", ClusterSecret: testClusterSecret},
		{DataDir: dir, JWTSecret: "the leader's", local: &Settings{JWTSecret: "two", ClusterSecret: testClusterSecret}},
		{DataDir: dir, JWTSecret: "two", local: &joining}, // the node's own settings no longer have JWT_SECRET
		{DataDir: dir, JWTSecret: "the leader's next", local: &joining},
		joining,
	} {
		keys, err := telegram.OpenKeys(filepath.Join(string(dir), KeyStoreFile), s.SealingKeys(), KeyStoreName)
		if err != nil {
			t.Fatalf("after change %d of the secrets the bots' auth keys cannot be opened: %v", i, err)
		}
		if _, ok := keys.Key(7, 2); ok != (i > 0) {
			t.Errorf("after change %d of the secrets, whether the node finds the bot's auth key is %v, want the opposite", i, ok)
		}
		if i == 0 {
			err = keys.Put(7, 2, telegram.Key{Salt: 1})
		} else {
			err = keys.Reseal()
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}
