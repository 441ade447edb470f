package reexec

import (
	"os"
	"syscall"
	"unsafe"
)

const rulesetFile, reportFile = 3, 4

// Package syscall lacks these numbers of Linux.
const (
	sysLandlockRestrictSelf = 446
	prSetNoNewPrivs         = 38
	capabilityVersion3      = 0x20080522
	// keptCapabilities are CAP_DAC_OVERRIDE, by which root runs a program in somebody's home, and CAP_NET_BIND_SERVICE,
	// which the systemd unit does not allow to drop. Landlock limits both.
	keptCapabilities = 1<<1 | 1<<10
)

var _ = runIfChild()

// runIfChild returns only in a process that is no child. Go initialises packages on the main thread, so the calls and exec have the same one.
func runIfChild() bool {
	if len(os.Args) < 2 || os.Args[0] != Name {
		return false
	}
	syscall.CloseOnExec(rulesetFile)
	syscall.CloseOnExec(reportFile)
	err := confine()
	if err == nil {
		err = syscall.Exec(os.Args[1], os.Args[1:], os.Environ())
	}
	syscall.Write(reportFile, []byte(err.Error()))
	syscall.Exit(1)
	return true
}

func confine() error {
	if _, _, errno := syscall.RawSyscall6(syscall.SYS_PRCTL, prSetNoNewPrivs, 1, 0, 0, 0, 0); errno != 0 {
		return os.NewSyscallError("prctl", errno)
	}
	if err := dropCapabilities(); err != nil {
		return err
	}
	syscall.RawSyscall(syscall.SYS_PRCTL, syscall.PR_SET_PDEATHSIG, uintptr(syscall.SIGKILL), 0) // Linux forgets it for a program with setcap
	if _, _, errno := syscall.RawSyscall(sysLandlockRestrictSelf, rulesetFile, 0, 0); errno != 0 {
		return os.NewSyscallError("landlock_restrict_self", errno)
	}
	return nil
}

// dropCapabilities is for a node that runs as root. With CAP_PERFMON or CAP_SYS_ADMIN, a confined process still reads the environment of others.
func dropCapabilities() error {
	header := struct{ version, pid uint32 }{version: capabilityVersion3}
	var sets [2]struct{ effective, permitted, inheritable uint32 }
	_, _, errno := syscall.RawSyscall(syscall.SYS_CAPGET, uintptr(unsafe.Pointer(&header)), uintptr(unsafe.Pointer(&sets)), 0)
	if errno == 0 && sets[0].permitted&^keptCapabilities|sets[1].permitted != 0 {
		kept := sets[0].permitted & keptCapabilities
		clear(sets[:])
		sets[0].effective, sets[0].permitted = kept, kept
		_, _, errno = syscall.RawSyscall(syscall.SYS_CAPSET, uintptr(unsafe.Pointer(&header)), uintptr(unsafe.Pointer(&sets)), 0)
	}
	if errno != 0 {
		return os.NewSyscallError("drop capabilities", errno)
	}
	return nil
}
