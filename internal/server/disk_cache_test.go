package server

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestOpenDiskCache(t *testing.T) {
	dir := t.TempDir()
	off, on := joiningSettings(t, dir, "CACHE_DISK_SIZE=0"), joiningSettings(t, dir)
	if d, err := OpenDiskCache(off, slog.New(slog.DiscardHandler)); d != nil || err != nil {
		t.Errorf("the disk cache is turned off, but openDiskCache returned %v and the error %v", d, err)
	}
	if files, err := os.ReadDir(dir); err != nil || len(files) != 0 {
		t.Errorf("the disk cache is turned off, but the data directory has files: %v, %v", files, err)
	}
	d, err := OpenDiskCache(on, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	d.Put(&teleplay.Chunk{ID: teleplay.ChunkID{Message: 7}, Bytes: []byte("film"), Sums: make([]byte, 8)})
	if err := d.Close(); err != nil || d.Stats().Written != 1 {
		t.Errorf("the disk cache has the statistics %+v, want one written chunk, and Close returned error %v", d.Stats(), err)
	}
	if _, err := OpenDiskCache(off, slog.New(slog.DiscardHandler)); err != nil {
		t.Error(err)
	}
	if files, err := filepath.Glob(filepath.Join(dir, "cache/*/*")); err != nil || len(files) != 0 {
		t.Errorf("the disk cache was turned off, but its files are still there: %v, %v", files, err)
	}
	s := joiningSettings(t, dir, "CACHE_DISK_DIR="+filepath.Join(dir, "file"))
	if err := os.WriteFile(string(s.DiskDir), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := OpenDiskCache(s, slog.New(slog.DiscardHandler)); err == nil ||
		!strings.Contains(err.Error(), "CACHE_DISK_DIR") || !strings.Contains(err.Error(), string(s.DiskDir)) {
		t.Errorf("CACHE_DISK_DIR is a file, but the error does not say so: %v", err)
	}
}

func TestMayKeepFiles(t *testing.T) {
	s := joiningSettings(t, t.TempDir())
	answers := func() []bool { return []bool{MayKeepFiles(s, false), MayKeepFiles(s, true)} }
	check.Equal(t, answers(), []bool{false, true})
	check.OK(t, check.Must(OpenDiskCache(s, slog.New(slog.DiscardHandler)))(t).Close())
	check.Equal(t, answers(), []bool{false, false})

	d := check.Must(OpenDiskCache(s, slog.New(slog.DiscardHandler)))(t)
	chunk := &teleplay.Chunk{ID: teleplay.ChunkID{Message: 7}, Bytes: []byte("film"), Sums: make([]byte, 8)}
	check.OK(t, errors.Join(d.Store(t.Context(), chunk, teleplay.ClassKept), d.Close()))
	check.Equal(t, answers(), []bool{true, true})
}

// joiningSettings returns the settings of a node with the data directory dir that joins a cluster.
func joiningSettings(t *testing.T, dir string, environ ...string) *config.Settings {
	t.Helper()
	s, _, problems := config.Read(append(environ, "CLUSTER_SECRET=a secret of at least thirty-two bytes", "DATA_DIR="+dir), dir)
	if len(problems) > 0 {
		t.Fatal(problems)
	}
	return &s
}
