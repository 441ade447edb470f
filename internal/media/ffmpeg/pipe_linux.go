package ffmpeg

import (
	"os"

	"golang.org/x/sys/unix"
)

// pipeSize is the most that Linux allows a user by default.
const pipeSize = 1 << 20

// enlarge lets the writer and the reader of a pipe wake each other less often. If Linux refuses, the pipe keeps its 64 KiB.
func enlarge(pipe *os.File) { _, _ = unix.FcntlInt(pipe.Fd(), unix.F_SETPIPE_SZ, pipeSize) }
