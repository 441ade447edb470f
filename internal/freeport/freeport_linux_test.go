package freeport_test

import (
	"context"
	"fmt"
	"net"
	"os/exec"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/internal/freeport"
)

// TestPortsAreFreeWhileProgramsStart: a new child has copies of all sockets for a moment, also of those that test a port.
func TestPortsAreFreeWhileProgramsStart(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	var starting sync.WaitGroup
	defer starting.Wait()
	defer stop()
	starting.Go(func() {
		for ctx.Err() == nil {
			_ = exec.Command("/bin/true").Run() // the child has the sockets even if the program is missing
		}
	})
	for range 100 {
		first := freeport.For(t)
		for port := first; port < first+freeport.Count; port++ {
			conn, err := net.ListenPacket("udp", fmt.Sprint("127.0.0.1:", port))
			if err != nil {
				t.Fatal(err)
			}
			conn.Close()
		}
	}
}
