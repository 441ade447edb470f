//go:build unix

package ffmpeg

import (
	"os/exec"
	"syscall"
)

// lowerPriority is added to the nice value of the node, so that streams are sent before films are converted. With 5, a
// process still gets a quarter of a processor that another program uses.
const lowerPriority = 5

// isolate gives the process a group of its own. So ctrl-c reaches only the node, and a kill also ends the children of a
// wrapper script.
func isolate(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	endWithParent(cmd.SysProcAttr)
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
}

func limit(pid int, background bool) {
	nice := ownNice() + lowerPriority
	if background {
		nice += lowerPriority
	}
	syscall.Setpriority(syscall.PRIO_PGRP, pid, min(nice, 19)) // for all threads; the process may have ended
	limitMemory(pid)
}
