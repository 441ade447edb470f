package transfer

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/internal/uploader/originals"
)

// noteLife is how long the note of an upload that nobody continues is kept.
const noteLife = 30 * 24 * time.Hour

// notes is a directory that says for each unfinished upload from which version of a file its bytes are. It is for
// uploads of which the server has no hash, because it has not stored that yet, or because release 3 has begun them.
//
// Errors are ignored, because the command must also work for a user who can write nowhere.
type notes struct {
	dir    string // "" = none
	server string
}

func (n notes) path(f originals.File) string {
	return filepath.Join(n.dir, fmt.Sprintf("%.16x", sha256.Sum256([]byte(n.server+"/"+f.Source))))
}

// confirm reports whether the upload of f is known to have begun with this version of the file.
func (n notes) confirm(f originals.File) bool {
	note, err := os.ReadFile(n.path(f))
	return n.dir != "" && err == nil && string(note) == fmt.Sprint(f.Version)
}

func (n notes) write(f originals.File) {
	if n.dir != "" && f.Size > part && os.MkdirAll(n.dir, 0o700) == nil {
		_ = os.WriteFile(n.path(f), fmt.Append(nil, f.Version), 0o600)
	}
}

func (n notes) remove(f originals.File) {
	if n.dir != "" {
		_ = os.Remove(n.path(f))
	}
}

// RemoveOldNotes removes from Options.NotesDir what is left of uploads that nobody has continued.
func RemoveOldNotes(dir string) {
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		if info, err := e.Info(); err == nil && time.Since(info.ModTime()) > noteLife {
			_ = os.Remove(filepath.Join(dir, e.Name()))
		}
	}
}
