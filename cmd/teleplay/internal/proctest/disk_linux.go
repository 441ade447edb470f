package proctest

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// MountSmallDisk mounts a file system and returns its directory. The parameter bytes is its size,
// such as 8m for 8 MiB. This needs root.
func MountSmallDisk(t *testing.T, bytes string) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "disk")
	check.OK(t, err)
	t.Cleanup(func() { _ = os.Remove(dir) })
	if err := syscall.Mount("tmpfs", dir, "tmpfs", 0, "mode=755,size="+bytes); err != nil {
		needs.MissingRight(t, "mounting a small file system needs root: "+err.Error())
	}
	t.Cleanup(func() {
		if err := syscall.Unmount(dir, syscall.MNT_DETACH); err != nil {
			t.Error(err)
		}
	})
	return dir
}

// FillDisk fills the disk completely with one file. The returned function free deletes this file.
func FillDisk(t *testing.T, disk string) (free func()) {
	t.Helper()
	name := filepath.Join(disk, "ballast")
	f, err := os.Create(name)
	check.OK(t, err)
	defer f.Close()
	for size := 1 << 20; size > 0; {
		if _, err := f.Write(make([]byte, size)); errors.Is(err, syscall.ENOSPC) {
			size /= 2
		} else if err != nil {
			t.Fatal(err)
		}
	}
	return func() {
		check.OK(t, os.Remove(name))
	}
}
