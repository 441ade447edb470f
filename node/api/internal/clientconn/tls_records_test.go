package clientconn_test

import (
	"bytes"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
)

type writeCountingConn struct {
	net.Conn
	writes int
}

func (c *writeCountingConn) Write(p []byte) (int, error) {
	c.writes++
	return c.Conn.Write(p)
}

// withTLSWriter calls f on a simulated clock, with the writer for a film and both ends of its TLS connection.
func withTLSWriter(t *testing.T, f func(t *testing.T, w io.Writer, server, client *tls.Conn, below *writeCountingConn)) {
	config, trusting := testCertificate(t)
	config.SessionTicketsDisabled = true
	trust := trusting.Transport.(*http.Transport).TLSClientConfig.Clone()
	trust.ServerName = "example.com"
	synctest.Test(t, func(t *testing.T) {
		serverEnd, clientEnd := net.Pipe()
		defer serverEnd.Close()
		below := &writeCountingConn{Conn: serverEnd}
		server, client := tls.Server(clientconn.WithDeadlines(below, clientconn.StreamStall), config), tls.Client(clientEnd, trust)
		go func() { _ = client.Handshake() }()
		must(t, server.Handshake())
		f(t, clientconn.TLSWriter(server), server, client, below)
	})
}

func TestTLSRecordsAreGathered(t *testing.T) {
	needs.RaceDetector(t)
	withTLSWriter(t, func(t *testing.T, w io.Writer, _, client *tls.Conn, below *writeCountingConn) {
		for _, size := range []int{1, 16 << 10, 16<<10 + 1, 256 << 10, 1<<20 - 1, 1 << 20} {
			sent, got := fileBytes(1, 0, size), make([]byte, size)
			below.writes = 0
			go func() {
				if n, err := w.Write(sent); n != size || err != nil {
					t.Errorf("Write returned %d of %d bytes and the error %v", n, size, err)
				}
			}()
			_, err := io.ReadFull(client, got) // no byte may wait for the next Write
			if synctest.Wait(); err != nil || !bytes.Equal(got, sent) {
				t.Fatalf("the client got wrong bytes of %d (error: %v)", size, err)
			}
			if size > 1<<19 && below.writes > 5 {
				t.Errorf("%d bytes took %d writes, want at most 5", size, below.writes)
			}
		}
	})
}

// The end of a login closes the connection of a paused client. That must not wait for the client.
func TestClosingEndsAGatheredWrite(t *testing.T) {
	needs.RaceDetector(t)
	for _, size := range []int{100 << 10, 1 << 20} {
		withTLSWriter(t, func(t *testing.T, w io.Writer, server, _ *tls.Conn, _ *writeCountingConn) {
			var err error
			go func() { _, err = w.Write(make([]byte, size)) }()
			synctest.Wait()
			_ = server.Close()
			if synctest.Wait(); err == nil {
				t.Errorf("a Write of %d bytes has not failed after Close", size)
			}
		})
	}
}

// A client that pauses for four minutes while it reads a film over TLS still gets the whole film.
func TestPauseOverTLS(t *testing.T) {
	needs.RaceDetector(t)
	config, client := testCertificate(t)
	trust := client.Transport.(*http.Transport).TLSClientConfig.Clone()
	trust.ServerName = "example.com"
	synctest.Test(t, func(t *testing.T) {
		server, clientEnd := net.Pipe()
		defer server.Close()
		film := fileBytes(1, 0, 1<<20)
		written := make(chan error, 1)
		go func() {
			_, err := tls.Server(clientconn.WithDeadlines(server, clientconn.StreamStall), config).Write(film)
			written <- err
		}()
		c, got := tls.Client(clientEnd, trust), make([]byte, len(film))
		for at := 0; at < len(got); at += len(got) / 4 {
			_, err := io.ReadFull(c, got[at:at+len(got)/4])
			must(t, err)
			time.Sleep(4 * time.Minute)
		}
		must(t, <-written)
		if !bytes.Equal(got, film) {
			t.Error("a client that pauses while it reads a film over TLS got wrong bytes, want the bytes of the film")
		}
	})
}
