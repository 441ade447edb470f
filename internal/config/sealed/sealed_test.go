package sealed_test

import (
	"bytes"
	"encoding/hex"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/internal/config/sealed"
)

func TestFileOpensOnlyWithItsKeyAndKind(t *testing.T) {
	former, current := bytes.Repeat([]byte{1}, 32), bytes.Repeat([]byte{2}, 32)
	path := filepath.Join(t.TempDir(), "file")
	read := func(want string, wantErr error, kind string, keys ...[]byte) {
		t.Helper()
		got, err := sealed.File{Path: path, Kind: kind, Keys: keys}.Read()
		if string(got) != want || !errors.Is(err, wantErr) {
			t.Errorf("Read returned %q and %v, want %q and %v", got, err, want, wantErr)
		}
	}
	read("", fs.ErrNotExist, "kind", current)

	// Nodes have files in this format on their disks: the nonce, the encrypted text and the tag.
	stored, _ := hex.DecodeString("cc0240a8df9ec5be0c0a49c89dfb05256eb84be31b9fe9b51221c58724da8e")
	if err := os.WriteFile(path, stored, 0o600); err != nil {
		t.Fatal(err)
	}
	read("old", nil, "kind", current, former)
	read("", sealed.ErrUnreadable, "kind", current)
	read("", sealed.ErrUnreadable, "other kind", former)

	if err := (sealed.File{Path: path, Kind: "kind", Keys: [][]byte{current, former}}).Write([]byte("new")); err != nil {
		t.Fatal(err)
	}
	read("new", nil, "kind", current)
	read("", sealed.ErrUnreadable, "kind", former)
}
