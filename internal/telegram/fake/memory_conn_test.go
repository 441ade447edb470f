package fake

import (
	"errors"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

func newTestPair(t *testing.T) (client, server *memoryConn) {
	t.Helper()
	client, server = newConnPair(&net.TCPAddr{Port: 1}, &net.TCPAddr{Port: 2})
	t.Cleanup(func() {
		client.Close()
		server.Close()
	})
	return client, server
}

func writeBytes(t *testing.T, c net.Conn, n int) {
	t.Helper()
	if got, err := c.Write(make([]byte, n)); got != n || err != nil {
		t.Fatalf("Write returned %d bytes and error %v, want all bytes and no error", got, err)
	}
}

// TestPipeBuffer: a write to a connection in memory returns at once while the buffer has room, and
// otherwise waits until the other end reads. A write that times out returns how many bytes it has
// written.
func TestPipeBuffer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client, server := newTestPair(t)
		writeBytes(t, server, pipeBytes-1)
		begun := time.Now()
		_ = server.SetWriteDeadline(begun.Add(time.Second))
		if n, err := server.Write(make([]byte, 10)); n != 1 || !errors.Is(err, os.ErrDeadlineExceeded) || time.Since(begun) != time.Second {
			t.Errorf("a write of 10 bytes to a buffer with room for 1 returned %d bytes after %v with error %v, want 1 byte and a timeout after 1s",
				n, time.Since(begun), err)
		}
		_ = server.SetWriteDeadline(time.Time{})
		go func() {
			time.Sleep(time.Second)
			_, _ = io.ReadFull(client, make([]byte, 10))
		}()
		writeBytes(t, server, 10)
		if took := time.Since(begun); took != 2*time.Second {
			t.Errorf("the write ended %v after the start of the test, want 2s, when the other end had read", took)
		}
	})
}

func TestPipeReadDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client, server := newTestPair(t)
		begun := time.Now()
		_ = client.SetReadDeadline(begun.Add(time.Hour))
		_ = client.SetReadDeadline(begun.Add(time.Second))
		if _, err := client.Read(make([]byte, 1)); !errors.Is(err, os.ErrDeadlineExceeded) || time.Since(begun) != time.Second {
			t.Errorf("a read with a deadline of 1s ended after %v with error %v, want a timeout after 1s", time.Since(begun), err)
		}
		_ = client.SetReadDeadline(begun.Add(time.Minute))
		writeBytes(t, server, 1)
		if n, err := client.Read(make([]byte, 1)); n != 1 || err != nil {
			t.Errorf("a read with a new deadline returned %d bytes and error %v, want the byte that was written", n, err)
		}
		var net net.Error
		if _, err := client.Read(make([]byte, 1)); !errors.As(err, &net) || !net.Timeout() || time.Since(begun) != time.Minute {
			t.Errorf("a read with a deadline one minute after the start of the test ended %v after that start with error %v, want a timeout after 1m",
				time.Since(begun), err)
		}
	})
}

// TestPipeClose: after one end of a connection in memory has closed it, the other end can still
// read the bytes that were sent before. After a reset it cannot.
func TestPipeClose(t *testing.T) {
	client, server := newTestPair(t)
	writeBytes(t, server, 5)
	server.Close()
	if b, err := io.ReadAll(client); len(b) != 5 || err != nil {
		t.Errorf("after the other end has closed the connection, %d bytes could be read, with error %v, want 5 bytes", len(b), err)
	}
	if _, err := client.Write([]byte{1}); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("a write after the other end has closed the connection returned error %v, want ECONNRESET", err)
	}
	if _, err := server.Read([]byte{1}); !errors.Is(err, net.ErrClosed) {
		t.Errorf("a read from a connection that this end has closed returned error %v, want net.ErrClosed", err)
	}

	client, server = newTestPair(t)
	writeBytes(t, server, 5)
	abort(server)
	for range 2 {
		if n, err := client.Read(make([]byte, 1)); n != 0 || !errors.Is(err, syscall.ECONNRESET) {
			t.Errorf("a read after the other end has reset the connection returned %d bytes and error %v, want ECONNRESET", n, err)
		}
	}
	if _, err := server.Write([]byte{1}); !errors.Is(err, net.ErrClosed) {
		t.Errorf("a write to a connection that this end has reset returned error %v, want net.ErrClosed", err)
	}
}

// TestPipeCloseWakesReaderAndWriter: if one end closes or resets a connection in memory, a waiting
// read and a waiting write at the other end fail.
func TestPipeCloseWakesReaderAndWriter(t *testing.T) {
	for name, end := range map[string]func(c net.Conn){"closed": func(c net.Conn) { c.Close() }, "reset": abort} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				client, server := newTestPair(t)
				writeBytes(t, client, pipeBytes)
				ended := make(chan error, 2)
				go func() {
					_, err := client.Read(make([]byte, 1))
					ended <- err
				}()
				go func() {
					_, err := client.Write(make([]byte, 1))
					ended <- err
				}()
				synctest.Wait()
				end(server)
				for range 2 {
					if err := <-ended; err == nil {
						t.Error("a waiting read or write returned no error when the other end ended the connection, want an error")
					}
				}
			})
		})
	}
}
