package ffmpeg

import (
	"os"

	"golang.org/x/sys/unix"
)

// scratchFile returns an empty file that disappears when it is closed. It is in memory, so a full disk does not matter.
func scratchFile(string) (*os.File, error) {
	const name = "teleplay-photo"
	fd, err := unix.MemfdCreate(name, unix.MFD_CLOEXEC)
	if err != nil {
		return nil, os.NewSyscallError("memfd_create", err)
	}
	return os.NewFile(uintptr(fd), name), nil
}
