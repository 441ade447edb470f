package config

import (
	"encoding/json"
	"errors"
	"os"
	"reflect"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/atomicfile"
	"github.com/teleplay/teleplay/internal/posts"
)

// followerFile marks the data directory of a former leader that has joined another node. It overrides the settings, because
// these may be in a place that TelePlay cannot change, such as a container's environment.
const followerFile = "follower"

// IsFormerLeader reports whether the library of this node is set aside.
func (s *Settings) IsFormerLeader() bool { return exists(s.inDataDir(followerFile)) }

// SetLibraryAside makes this node a follower from its next start on. Its database stays as it is.
func (s *Settings) SetLibraryAside() error {
	const text = "This machine has joined another leader. While this file exists, it ignores its own bot, database and settings of the library.\n"
	return atomicfile.Write(s.inDataDir(followerFile), []byte(text))
}

// TakeLibraryBack undoes SetLibraryAside and MarkRemoved, because a person has restored the library on this machine.
func (s *Settings) TakeLibraryBack() error {
	return errors.Join(os.RemoveAll(s.inDataDir(followerFile)), os.RemoveAll(s.inDataDir(removedFile)))
}

// dropLeaderSettings removes what lets a node lead, and the shared settings: one that the new leader does not have would
// stay in force, such as an old list of people. JWT_SECRET stays, because it has encrypted the bots' auth keys.
func dropLeaderSettings(vars map[string]string) {
	for f := range reflect.TypeFor[Settings]().Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("env"), ",")
		leads := slices.Contains([]string{"TELEGRAM_BOT_TOKEN", "DATABASE_URL", "TELEGRAM_NEW_CHANNEL_ID"}, name)
		if leads || (f.Tag.Get("shared") != "" && !slices.Contains([]string{"JWT_SECRET", "TELEGRAM_PROXY", "TELEGRAM_DC_ADDR"}, name)) {
			delete(vars, name)
			delete(vars, name+"_FILE")
		}
	}
}

// ReplaceableSettings returns the names of the settings that a former leader takes from a backup of a later generation. The
// others are its own, or have just let it reach Telegram.
func ReplaceableSettings() (names []string) {
	for f := range reflect.TypeFor[Settings]().Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("env"), ",")
		isOwn := name == "WEB_BASE_URL" || (strings.HasPrefix(name, "TELEGRAM_") && name != "TELEGRAM_HELPER_BOT_TOKENS")
		if (f.Tag.Get("shared") != "" && !isOwn) || name == "CLUSTER_SECRET" {
			names = append(names, name)
		}
	}
	return names
}

// OwnLibrary returns the first channel of the library that this node has led, also if its settings are gone; 0 = unknown.
func (s *Settings) OwnLibrary() int64 {
	var storage posts.Storage
	if b, err := os.ReadFile(s.inDataDir(StorageFile)); s.Channel == 0 && err == nil && json.Unmarshal(b, &storage) == nil {
		return storage.First
	}
	return int64(s.Channel)
}

// ForgetIdentity makes this a new node. The bots log in again, because the node with the old id may use the same auth keys.
func (s *Settings) ForgetIdentity() error {
	if err := os.RemoveAll(s.inDataDir(KeyStoreFile)); err != nil {
		return err
	}
	return os.RemoveAll(s.inDataDir(nodeKeyFile))
}
