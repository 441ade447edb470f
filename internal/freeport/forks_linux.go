package freeport

import "syscall"

// holdForks keeps this process from starting a child until release is called. A child would hold copies of the open
// sockets until it runs its program, and so keep their ports in use.
func holdForks() (release func()) {
	syscall.ForkLock.RLock()
	return syscall.ForkLock.RUnlock
}
