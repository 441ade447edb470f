package clientconn

import (
	"cmp"
	"errors"
	"net"
	"os"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"github.com/teleplay/teleplay/node"
)

// fileSender is a pausableWriter that implements node.FileSender with the system call sendfile.
type fileSender struct {
	pausableWriter
	socket syscall.RawConn
}

// withSendFile returns a node.FileSender if the connection has a socket, otherwise p.
func withSendFile(p pausableWriter) node.Pauser {
	if socket := rawSocket(p.conn); socket != nil {
		return fileSender{p, socket}
	}
	return p
}

func (s fileSender) SendFile(f *os.File, offset, n int) (sent int, err error) {
	file, unusable := f.SyscallConn()
	if unusable == nil {
		unusable = file.Control(func(fd uintptr) {
			sent, err = s.conn.sendWithin(s.pauseAfter, func(done int) (int, error) { return s.sendOnce(fd, offset+done, n-done) })
		})
	}
	if unusable != nil {
		return 0, node.ErrFileNotSent
	}
	return sent, asPause(err)
}

// sendOnce sends bytes of a file until all are sent or the deadline of the connection has passed.
func (s fileSender) sendOnce(file uintptr, offset, n int) (sent int, err error) {
	var failed error
	err = s.socket.Write(func(socket uintptr) (done bool) {
		if n-sent >= corkSize {
			setCork(socket, 1)
			defer setCork(socket, 0)
		}
		for sent < n && failed == nil { // the socket becomes writable again only after EAGAIN, not after a short count
			switch count, err := sendfile(socket, file, offset+sent, n-sent); {
			case count > 0:
				sent += count
			case errors.Is(err, syscall.EAGAIN):
				return false
			case errors.Is(err, syscall.EINTR):
			case errors.Is(err, syscall.EPIPE), errors.Is(err, syscall.ECONNRESET), errors.Is(err, syscall.ETIMEDOUT):
				failed = err
			default: // if the fault is the socket's after all, the next write shows it
				failed = node.ErrFileNotSent
			}
		}
		return true
	})
	return sent, cmp.Or(err, failed)
}

// corkSize is the number of bytes from which on it saves CPU time to let the kernel send only full packets.
const corkSize = 128 << 10

func setCork(socket uintptr, on int) {
	_ = unix.SetsockoptInt(int(socket), unix.IPPROTO_TCP, unix.TCP_CORK, on) // without it, sending only costs more
}

// sendfile makes the system call of that name. It refuses if the kernel is known to have dropped some of the bytes from its
// memory: no timeout could end the wait for the disk, and no checksum would be compared with what the disk returns.
// If the kernel does not tell, a disk that hangs stops this stream until the kernel gives up.
//
// During a system call of this length, Go lets another thread take over. On a busy CPU the threads then compete, and
// the slowest clients wait about 50 % longer. So if the kernel has all bytes in memory, a raw system call keeps this thread running.
func sendfile(socket, file uintptr, offset, n int) (int, error) {
	var pages unix.Cachestat_t
	err := unix.Cachestat(uint(file), &unix.CachestatRange{Off: uint64(offset), Len: uint64(n)}, &pages, 0)
	if err != nil || (pages.Cache == 0 && pages.Evicted == 0) { // Linux before 6.5 does not tell, nor do some file systems
		return unix.Sendfile(int(socket), int(file), new(int64(offset)), n)
	}
	if size := os.Getpagesize(); int(pages.Cache) <= (offset+n-1)/size-offset/size {
		return 0, node.ErrFileNotSent
	}
	count, _, errno := unix.RawSyscall6(unix.SYS_SENDFILE, socket, file, uintptr(unsafe.Pointer(&offset)), uintptr(n), 0, 0)
	if errno != 0 {
		return 0, errno
	}
	return int(count), nil
}

// writeBeforeMore gives the kernel as much of p as it takes at once, and lets it wait for more bytes to fill the packet.
// The kernel waits for 200 ms at most. Errors are left to the next write.
func writeBeforeMore(c net.Conn, p []byte) (n int) {
	if socket := rawSocket(c); socket != nil {
		_ = socket.Control(func(fd uintptr) { n, _ = syscall.SendmsgN(int(fd), p, nil, nil, syscall.MSG_MORE|syscall.MSG_NOSIGNAL) })
	}
	return max(n, 0)
}
