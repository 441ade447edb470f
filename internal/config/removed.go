package config

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A removed node renames its key. So it has another id if it joins again, and the mark needs no room on the disk.
const nodeKeyFile, removedFile = "node.key", "removed"

func (s *Settings) inDataDir(name string) string { return filepath.Join(string(s.DataDir), name) }

// MarkRemoved keeps this node out of its cluster, also after a restart.
func (s *Settings) MarkRemoved() error {
	if s.CheckNotRemoved() != nil {
		return nil
	}
	return system.Rename(s.inDataDir(nodeKeyFile), s.inDataDir(removedFile))
}

// CheckNotRemoved fails after MarkRemoved.
func (s *Settings) CheckNotRemoved() error {
	if !exists(s.inDataDir(removedFile)) {
		return nil
	}
	return teleplay.Fail(teleplay.ErrConflict, "removed", fmt.Sprintf("An administrator has removed this machine from its library, or has not invited it. "+
		"Its cached and kept files are still on its disk. It can join again with a new invitation. For any other use, delete the file %s.",
		s.inDataDir(removedFile)))
}

// ForgetCluster deletes what the data directory has of an earlier cluster, except the chunks. secret is that of the new one.
func (s *Settings) ForgetCluster(secret string) error {
	names := []string{"peers.json", settingsCopyFile, generationFile, lastLeaderFile}
	if s.JWTSecret == "" && secret != string(s.ClusterSecret) { // the old secret has encrypted it
		names = append(names, KeyStoreFile)
	}
	for _, name := range append(names, removedFile) {
		if err := os.RemoveAll(s.inDataDir(name)); err != nil {
			return err
		}
	}
	return nil
}
