//go:build unix && !linux

package system

import (
	"syscall"

	"golang.org/x/sys/unix"
)

// Memory returns the size of a Mac's memory in bytes; 0 = unknown.
func Memory() int64 {
	n, _ := unix.SysctlUint64("hw.memsize")
	return int64(n)
}

func statfsUnit(s *syscall.Statfs_t) int64 { return int64(s.Bsize) }

// HasPeerClosed reports whether the other side has closed or reset a connection, and all of its data was read. It does not wait.
func HasPeerClosed(socket uintptr) bool {
	n, _, err := unix.Recvfrom(int(socket), make([]byte, 1), unix.MSG_PEEK|unix.MSG_DONTWAIT)
	return (err == nil && n == 0) || err == unix.ECONNRESET
}
