// Package cgroup limits the memory of processes that a test or a benchmark starts. It needs Linux and root.
package cgroup

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// New creates a cgroup with a memory limit in bytes and without swap, and returns its directory. A process joins it by writing
// its id into the file cgroup.procs there. Remove the directory after these processes have ended.
func New(limit int64) (dir string, err error) {
	own, _ := os.ReadFile("/proc/self/cgroup")
	_, parent, _ := strings.Cut(string(own), ":memory:")
	parent, _, _ = strings.Cut(parent, "\n")
	for _, place := range []struct{ parent, limitFile, swapFile string }{
		{"/sys/fs/cgroup/memory" + parent, "memory.limit_in_bytes", "memory.swappiness"}, // version 1
		{"/sys/fs/cgroup/memory", "memory.limit_in_bytes", "memory.swappiness"},          // version 1 in a container
		{"/sys/fs/cgroup", "memory.max", "memory.swap.max"},
	} {
		dir = filepath.Join(place.parent, fmt.Sprint("teleplay-test-", os.Getpid()))
		if err = os.Mkdir(dir, 0o755); err != nil {
			continue
		}
		if err = set(dir, place.limitFile, limit); err == nil {
			_ = set(dir, place.swapFile, 0) // a kernel without swap lacks the file
			return dir, nil
		}
		err = errors.Join(err, os.Remove(dir))
	}
	return "", fmt.Errorf("making a cgroup needs Linux and root: %w", err)
}

// set creates no file, so it fails in a directory that is no cgroup.
func set(dir, name string, value int64) error {
	f, err := os.OpenFile(filepath.Join(dir, name), os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = fmt.Fprint(f, value)
	return errors.Join(err, f.Close())
}
