package cache

import (
	"cmp"
	"syscall"

	"golang.org/x/sys/unix"
)

// statfsUnit returns the size in bytes of the blocks in which s counts the free space. Bsize is
// only the best size for reading and writing: in Docker on a Mac it is 256 times as large. Old file
// systems leave Frsize at 0.
func statfsUnit(s *syscall.Statfs_t) int64 { return cmp.Or(int64(s.Frsize), int64(s.Bsize)) }

// isLocal returns whether a directory is known to be neither on a network share nor in a file system that another program provides.
func isLocal(dir string) bool {
	var s unix.Statfs_t
	if unix.Statfs(dir, &s) != nil {
		return false
	}
	switch uint32(s.Type) {
	case unix.NFS_SUPER_MAGIC, unix.SMB_SUPER_MAGIC, unix.SMB2_SUPER_MAGIC, unix.CIFS_SUPER_MAGIC,
		unix.CEPH_SUPER_MAGIC, unix.V9FS_MAGIC, unix.FUSE_SUPER_MAGIC:
		return false
	}
	return true
}
