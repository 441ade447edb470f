package config

import (
	"encoding/json"
	"maps"
	"path/filepath"
	"reflect"
	"strings"

	"github.com/teleplay/teleplay/internal/config/sealed"
	"github.com/teleplay/teleplay/ring"
)

// settingsCopyFile is the name of the file in the data directory with the copy of the leader's settings.
const settingsCopyFile = "setup"

// Merge returns the settings s of a joining node together with those of the leader, which have
// priority. It does not read the node's file .env again, because somebody may just be editing it.
func (s *Settings) Merge(shared []byte) (Settings, error) {
	var theirs map[string]string
	if err := json.Unmarshal(shared, &theirs); err != nil {
		return Settings{}, err
	}
	vars := maps.Clone(s.Vars)
	maps.Copy(vars, theirs)
	// Only for TELEGRAM_PROXY the node's own value has priority, because a node in another network
	// than the leader may need another proxy, or none.
	if own := s.Vars["TELEGRAM_PROXY"]; own != "" {
		vars["TELEGRAM_PROXY"] = own
	}
	if keys, sent := theirs[sharedPublicKeys]; sent {
		delete(vars, sharedPublicKeys)
		vars[publicKeyFile] = keys
	}
	merged, _, problems := Parse(vars, nil, s)
	if len(problems) > 0 {
		return merged, Problems(problems)
	}
	return merged, nil
}

// DifferentAccess returns which of the settings AUTH_USERS, ADMIN_USERS and JWT_SECRET are
// different on this node and on the leader. shared has the leader's settings as JSON.
func (s *Settings) DifferentAccess(shared []byte) (names []string) {
	var theirs map[string]string
	if json.Unmarshal(shared, &theirs) != nil {
		return nil
	}
	for _, name := range []string{"AUTH_USERS", "ADMIN_USERS", "JWT_SECRET"} {
		if strings.ReplaceAll(s.ForFollowers[name], " ", "") != strings.ReplaceAll(theirs[name], " ", "") {
			names = append(names, name)
		}
	}
	return names
}

// NeedRestart compares the settings s, which this node uses, with the new settings in next. It
// returns the names of the changed settings that this node can use only after a restart.
func (s *Settings) NeedRestart(next *Settings) (names []string) {
	for f := range reflect.TypeFor[Settings]().Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("env"), ",")
		if f.Tag.Get("shared") == "restart" && s.ForFollowers[name] != next.ForFollowers[name] {
			names = append(names, name)
		}
	}
	return names
}

// leaderCopy returns the file with the copy of the leader's settings. CLUSTER_SECRET encrypts it, and
// CLUSTER_SECRET_NEXT may have encrypted an older copy.
func (s *Settings) leaderCopy() (sealed.File, error) {
	secrets, err := ring.NewSecrets(string(s.ClusterSecret), string(s.ClusterNext))
	return sealed.File{Path: filepath.Join(string(s.DataDir), settingsCopyFile), Kind: settingsCopyFile, Keys: secrets.AtRest()}, err
}

// ReadLeaderCopy returns the copy of the leader's settings from the data directory. It returns
// nil if there is no copy, or if none of this node's cluster secrets can decrypt it.
func (s *Settings) ReadLeaderCopy() []byte {
	f, _ := s.leaderCopy()
	plain, _ := f.Read()
	return plain
}

// WriteLeaderCopy stores an encrypted copy of the leader's settings in the data directory.
func (s *Settings) WriteLeaderCopy(shared []byte) error {
	f, err := s.leaderCopy()
	if err != nil {
		return err
	}
	return f.Write(shared)
}
