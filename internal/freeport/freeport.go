// Package freeport finds free ports for servers that start later, or close their ports for a while: the
// nodes of the demo, the fake Telegram, and the servers of tests.
package freeport

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
)

// The ports are below those that the system gives to outgoing connections (on Linux from 32768 by
// default). They are divided into blocks. The first port of a block is its lock: the block belongs to
// the process that listens there. The tests of the web app and of the Android app use the same blocks.
const (
	lowest    = 20_000
	blocks    = 1500
	blockSize = Count + 1
)

// Count is the number of consecutive ports that Reserve returns.
const Count = 7

// Reserve returns the first of Count consecutive ports that are free for TCP and UDP. Until lock is
// closed, Reserve returns none of them again, in this process or in another one.
func Reserve() (first int, lock io.Closer, err error) {
	for _, block := range rand.Perm(blocks) {
		at := lowest + block*blockSize
		if lock, err := net.Listen("tcp", address(at)); err == nil {
			if allFree(at + 1) {
				return at + 1, lock, nil
			}
			lock.Close()
		}
	}
	return 0, nil, errors.New("this machine has no free ports from 20000 to 32000")
}

func allFree(first int) bool {
	for port := first; port < first+Count; port++ {
		if !IsFree(port) {
			return false
		}
	}
	return true
}

// IsFree returns whether a port of 127.0.0.1 is free for TCP and UDP. It does not reserve the port.
func IsFree(port int) bool {
	defer holdForks()()
	tcp, err := net.Listen("tcp", address(port))
	if err != nil {
		return false
	}
	defer tcp.Close()
	udp, err := net.ListenPacket("udp", address(port))
	if err != nil {
		return false
	}
	udp.Close()
	return true
}

func address(port int) string { return fmt.Sprintf("127.0.0.1:%d", port) }

// test has the methods of *testing.T that For uses, because only test files may import package testing.
type test interface {
	Helper()
	Cleanup(func())
	Fatal(args ...any)
}

// For reserves ports until the end of a test, and returns the first one.
func For(t test) int {
	t.Helper()
	first, lock, err := Reserve()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { lock.Close() })
	return first
}
