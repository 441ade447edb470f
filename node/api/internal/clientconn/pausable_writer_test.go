package clientconn_test

import (
	"bytes"
	"crypto/tls"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"runtime"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
)

// tcpPair returns both ends of a TCP connection.
func tcpPair(t *testing.T) (server, client *net.TCPConn) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer ln.Close()
	c, err := net.Dial("tcp", ln.Addr().String())
	must(t, err)
	s, err := ln.Accept()
	must(t, err)
	t.Cleanup(func() { _ = c.Close(); _ = s.Close() })
	return s.(*net.TCPConn), c.(*net.TCPConn)
}

// A client that reads only while the API counts it as paused still gets every byte of a film. The
// client starts to read at a random moment while the API waits for it.
func TestPausesLoseNoBytes(t *testing.T) {
	needs.RaceDetector(t)
	server, client := tcpPair(t)
	film := fileBytes(1, 0, 32<<20)
	paused, got := make(chan int), make(chan []byte)
	go func() {
		var b bytes.Buffer
		for written := range paused {
			for range rand.IntN(100) {
				runtime.Gosched()
			}
			_, _ = io.CopyN(&b, client, int64(written-b.Len()))
		}
		_, _ = io.Copy(&b, client)
		got <- b.Bytes()
	}()
	p, pauses := clientconn.StreamWriter(server, time.Millisecond, time.Minute).(node.Pauser), 0
	for at := 0; at < len(film); {
		n, err := p.Write(film[at:min(at+1<<20, len(film))])
		at += n
		if errors.Is(err, node.ErrPaused) {
			pauses++
			paused <- at
			n, err = p.Resume(film[at:min(at+1<<10, len(film))])
			at += n
		}
		must(t, err)
	}
	close(paused)
	must(t, server.Close())
	if !bytes.Equal(<-got, film) {
		t.Error("a client that reads only while it counts as paused got wrong bytes, want the bytes of the film")
	}
	if pauses < 5 {
		t.Errorf("the client was paused only %d times, want at least 5", pauses)
	}
}

// Tests the errors that end the wait for a paused client: a pause that is too long, and a closed
// connection.
func TestPauseEndsWithError(t *testing.T) {
	needs.RaceDetector(t)
	for name, row := range map[string]struct {
		stall time.Duration
		leave func(client, server *net.TCPConn)
		want  error
	}{
		"pause is too long":            {300 * time.Millisecond, func(_, _ *net.TCPConn) {}, os.ErrDeadlineExceeded},
		"client resets the connection": {time.Hour, func(c, _ *net.TCPConn) { _ = c.SetLinger(0); _ = c.Close() }, syscall.ECONNRESET},
		"client closes the connection": {time.Hour, func(c, _ *net.TCPConn) { _ = c.Close() }, syscall.ECONNRESET},
		"server closes the connection": {time.Hour, func(_, s *net.TCPConn) { _ = s.Close() }, net.ErrClosed},
	} {
		t.Run(name, func(t *testing.T) {
			server, client := tcpPair(t)
			p := clientconn.StreamWriter(server, 200*time.Millisecond, row.stall).(node.Pauser)
			// With the API's socket options, the kernel buffers at most 512 KiB for a client that
			// does not read.
			if n, err := p.Write(make([]byte, 32<<20)); n == 0 || n > 512<<10 || !errors.Is(err, node.ErrPaused) {
				t.Fatalf("the first write must end with node.ErrPaused after at most 512 KiB, but ended after %d bytes with the error %v", n, err)
			}
			ended := make(chan error)
			go func() {
				_, err := p.Resume(make([]byte, 1<<10))
				ended <- err
			}()
			row.leave(client, server)
			if err := <-ended; !errors.Is(err, row.want) {
				t.Errorf("the wait for the paused client ended with the wrong error %v", err)
			}
		})
	}
}

// Over TLS an interrupted write cannot be continued, so the writer must not implement node.Pauser.
func TestTLSCannotPause(t *testing.T) {
	server, _ := tcpPair(t)
	if _, ok := clientconn.StreamWriter(tls.Server(server, &tls.Config{}), clientconn.PauseAfter, clientconn.StreamStall).(node.Pauser); ok {
		t.Error("the writer for a TLS connection implements node.Pauser, want a writer that does not")
	}
}
