//go:build unix && !linux

package ffmpeg

import "syscall"

// These systems do not kill a process with its parent. ffmpeg ends by itself when its input and its output are closed.
func endWithParent(*syscall.SysProcAttr) {}

// These systems cannot limit the memory of another process.
func limitMemory(int) {}

func ownNice() int {
	n, _ := syscall.Getpriority(syscall.PRIO_PROCESS, 0)
	return n
}
