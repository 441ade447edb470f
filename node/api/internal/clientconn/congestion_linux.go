package clientconn

import (
	"net"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

// localCongestion is the TCP congestion control for connections from this machine, for example from
// a proxy. The usual setting of the system may be BBR, which needs more CPU time for a fast stream
// on such a connection. Every Linux kernel has "reno", and every user may choose it.
const localCongestion = "reno"

// postponeBBR makes the connections of a listener begin with localCongestion instead of BBR. A connection that has
// begun with BBR stays expensive after a change, because the kernel continues to pace its packets.
// postponeBBR returns the name of the replaced congestion control, or "" if it has changed nothing.
func postponeBBR(ln net.Listener) (postponed string) {
	socket, ok := ln.(syscall.Conn)
	if !ok {
		return ""
	}
	if raw, err := socket.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) {
			if name := congestionOf(int(fd)); strings.HasPrefix(name, "bbr") && mayReturnTo(name) && setCongestion(int(fd), localCongestion) {
				postponed = name
			}
		})
	}
	return postponed
}

// mayReturnTo reports whether this process may change a socket from localCongestion to the named congestion control.
func mayReturnTo(name string) bool {
	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return false
	}
	defer unix.Close(fd)
	return setCongestion(fd, localCongestion) && setCongestion(fd, name)
}

// chooseCongestion gives a new connection localCongestion or the result of postponeBBR.
func chooseCongestion(fd int, client net.Addr, postponed string) {
	if from, ok := client.(*net.TCPAddr); ok && from.IP.IsLoopback() {
		setCongestion(fd, localCongestion)
	} else if postponed != "" && congestionOf(fd) == localCongestion { // the route to the client may have chosen another one
		setCongestion(fd, postponed)
	}
}

func congestionOf(fd int) string {
	name, _ := unix.GetsockoptString(fd, unix.IPPROTO_TCP, unix.TCP_CONGESTION)
	return name
}

func setCongestion(fd int, name string) (ok bool) {
	return unix.SetsockoptString(fd, unix.IPPROTO_TCP, unix.TCP_CONGESTION, name) == nil
}
