package clientconn

import (
	"net"
	"syscall"

	"golang.org/x/sys/unix"
)

// For each client, the kernel stores about unsentLimit bytes that it has not sent yet. Without this
// limit, a paused client would need much more memory, and more bytes would be lost when a player
// jumps to another position.
const unsentLimit = 128 << 10

// rawSocket returns the socket of a connection, or nil if the connection has none.
func rawSocket(c net.Conn) syscall.RawConn {
	for {
		switch t := c.(type) {
		case *Conn:
			c = t.Conn
		case interface{ NetConn() net.Conn }: // connections with TLS and connections from other nodes wrap the connection that has the socket
			c = t.NetConn()
		case syscall.Conn:
			r, err := t.SyscallConn()
			if err != nil {
				return nil
			}
			return r
		default:
			return nil
		}
	}
}

// setSocketOptions sets unsentLimit and the congestion control for a connection from a client. It ignores
// errors: without these options, the node only needs more memory or CPU time.
func setSocketOptions(c net.Conn, postponed string) {
	r := rawSocket(c)
	if r == nil {
		return
	}
	_ = r.Control(func(fd uintptr) {
		_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT, unsentLimit)
		chooseCongestion(int(fd), c.RemoteAddr(), postponed)
	})
}

// HasDisconnected reports whether the client has closed or reset the connection, even if the node
// has not read all data from the client yet. It reads nothing from the connection.
func HasDisconnected(c net.Conn) bool {
	r := rawSocket(c)
	if r == nil {
		return false
	}
	gone := false
	err := r.Control(func(fd uintptr) {
		p := []unix.PollFd{{Fd: int32(fd), Events: unix.POLLRDHUP}}
		n, err := unix.Poll(p, 0)
		gone = err == nil && n > 0 && p[0].Revents&(unix.POLLRDHUP|unix.POLLHUP|unix.POLLERR) != 0
	})
	return gone || err != nil
}
