package atomicfile_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/atomicfile"
)

func TestWrite(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "keys")
	if err := os.WriteFile(path, []byte("the old bytes, which are more"), 0o644); err != nil {
		t.Fatal(err)
	}
	reader, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	if err := atomicfile.Write(path, []byte("new")); err != nil {
		t.Fatal(err)
	}
	if b, err := os.ReadFile(path); err != nil || string(b) != "new" {
		t.Errorf("after Write the file contains %q (error %v), want new", b, err)
	}
	if s, err := os.Stat(path); err != nil || s.Mode() != 0o600 {
		t.Errorf("the new file has mode %v (error %v), want 0600", s.Mode(), err)
	}
	old := make([]byte, 3)
	if _, err := reader.Read(old); err != nil || string(old) != "the" {
		t.Errorf("a program that opened the file before Write must still read the old bytes, but it read %q (error %v)", old, err)
	}
	checkOnlyFile(t, dir, "keys")
}

// TestWriteKeepsTheOldFileOnError checks that a file keeps its content if Write fails. Write fails
// here because the file's name is almost as long as the system allows, so the longer name of the
// temporary file is not allowed.
func TestWriteKeepsTheOldFileOnError(t *testing.T) {
	path := filepath.Join(t.TempDir(), strings.Repeat("k", 250))
	if err := os.WriteFile(path, []byte("old"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := atomicfile.Write(path, []byte("new")); err == nil {
		t.Error("Write returned no error for a file whose temporary file has a name that is too long, want an error")
	}
	if b, err := os.ReadFile(path); err != nil || string(b) != "old" {
		t.Errorf("after a failed Write the file contains %q (error %v), want old", b, err)
	}
}

// TestWriteRemovesItsTemporaryFile checks that Write removes its temporary file if it cannot rename
// the file. The rename fails here because the path is a directory, which a file cannot replace.
func TestWriteRemovesItsTemporaryFile(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "keys")
	if err := os.MkdirAll(filepath.Join(path, "there"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := atomicfile.Write(path, []byte("new")); err == nil {
		t.Error("Write returned no error for a path that is a directory, want an error")
	}
	checkOnlyFile(t, dir, "keys")
}

// checkOnlyFile checks that dir contains only the file or directory name, and so no temporary file.
func checkOnlyFile(t *testing.T, dir, name string) {
	t.Helper()
	list, err := os.ReadDir(dir)
	if err != nil || len(list) != 1 || list[0].Name() != name {
		t.Errorf("the directory contains %v (error %v), want only %s", list, err, name)
	}
}
