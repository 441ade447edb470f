package api_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

// memoryListener is a listener for connections in memory, for tests with fake time. The connections
// have no buffer: a write waits until the other end has read it.
type memoryListener struct {
	conns  chan net.Conn
	closed chan struct{}
	once   sync.Once
}

func (p *memoryListener) Accept() (net.Conn, error) {
	select {
	case c := <-p.conns:
		return c, nil
	case <-p.closed:
		return nil, net.ErrClosed
	}
}
func (p *memoryListener) Close() error   { p.once.Do(func() { close(p.closed) }); return nil }
func (p *memoryListener) Addr() net.Addr { return &net.TCPAddr{} }

func (p *memoryListener) dial() net.Conn {
	server, client := net.Pipe()
	p.conns <- server
	return client
}

// withFakeClock runs f and an API server with fake time. f connects to the server through p.
func withFakeClock(t *testing.T, f func(t *testing.T, p *memoryListener)) {
	synctest.Test(t, func(t *testing.T) {
		p := &memoryListener{conns: make(chan net.Conn), closed: make(chan struct{})}
		server := api.New(api.Options{SharedOptions: api.SharedOptions{JWTSecret: apitest.Secret, WebBase: "http://films.test"}})
		ctx, stop := context.WithCancel(context.Background())
		done := make(chan error)
		go func() { done <- server.Run(ctx, p) }()
		f(t, p)
		stop()
		if err := <-done; err != nil {
			t.Error(err)
		}
		time.Sleep(time.Minute) // fasthttp's idle workers end within this minute of fake time
	})
}

// requestHealth requests /health over a connection and reads the response. It fails unless the
// status is 200.
func requestHealth(c net.Conn) error {
	if _, err := io.WriteString(c, "GET /health HTTP/1.1\r\nHost: x\r\n\r\n"); err != nil {
		return err
	}
	res, err := http.ReadResponse(bufio.NewReader(c), nil)
	if err != nil {
		return err
	}
	if _, err := io.Copy(io.Discard, res.Body); err != nil || res.StatusCode != 200 {
		return fmt.Errorf("GET /health: status %d, error %w", res.StatusCode, err)
	}
	return nil
}

// sendSlowly sends one byte of s per second and reads until the connection ends.
func sendSlowly(c net.Conn, s string) {
	go func() {
		for i := range len(s) {
			if _, err := io.WriteString(c, s[i:i+1]); err != nil {
				return
			}
			time.Sleep(time.Second) // all tests that use sendSlowly run in fake time, so this takes no real time
		}
	}()
	_, _ = io.Copy(io.Discard, c)
}

// The server disconnects a client after at most 10 s if the client sends its request too slowly, or
// does not read a response such as openapi.json. 1,000 such clients do not slow down other clients.
func TestSlowClientsAreDisconnected(t *testing.T) {
	needs.RaceDetector(t)
	const within = 10*time.Second + time.Millisecond
	slow := map[string]func(net.Conn){ // slow clients; each function returns when the server has closed the connection
		"silence": func(c net.Conn) { sendSlowly(c, "") },
		"headers": func(c net.Conn) { sendSlowly(c, "GET /health HTTP/1.1\r\nHost: "+strings.Repeat("x", 100)) },
		"a body": func(c net.Conn) {
			_, _ = io.WriteString(c, "POST /api/auth/refresh HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\n")
			sendSlowly(c, strings.Repeat("x", 100))
		},
		"a response that is not read": func(c net.Conn) {
			_, _ = io.WriteString(c, "GET /openapi.json HTTP/1.1\r\nHost: x\r\n\r\n")
			_, _ = io.ReadFull(c, make([]byte, 1000))
			time.Sleep(within)
			if n, _ := c.Read(make([]byte, 1)); n > 0 {
				time.Sleep(time.Second) // the server has not closed the connection in time, and this extra second makes the test fail
			}
		},
	}
	withFakeClock(t, func(t *testing.T, p *memoryListener) {
		start := time.Now()
		var all sync.WaitGroup
		for name, client := range slow {
			for range 250 {
				all.Go(func() {
					c := p.dial()
					defer c.Close()
					client(c)
					if took := time.Since(start); took > within {
						t.Errorf("client that sends or reads slowly (%s): disconnected only after %v", name, took)
					}
				})
			}
		}
		for range 10 {
			sent := time.Now()
			c := p.dial()
			if err := requestHealth(c); err != nil || time.Since(sent) > 0 {
				t.Errorf("while there are slow clients, another client's request failed or took time: %v (error: %v)", time.Since(sent), err)
			}
			_ = c.Close()
			time.Sleep(time.Second)
		}
		all.Wait()
	})
}

// The server closes a connection 120 s after its last request.
func TestIdleConnectionsAreClosed(t *testing.T) {
	needs.RaceDetector(t)
	withFakeClock(t, func(t *testing.T, p *memoryListener) {
		var all sync.WaitGroup
		for range 1000 {
			all.Go(func() {
				c := p.dial()
				defer c.Close()
				for _, idle := range []time.Duration{0, 119 * time.Second} {
					time.Sleep(idle)
					if err := requestHealth(c); err != nil {
						t.Errorf("a request after %v of silence failed: %v", idle, err)
					}
				}
				start := time.Now()
				if n, err := c.Read(make([]byte, 1)); n > 0 || err != io.EOF || time.Since(start) != 120*time.Second {
					t.Errorf("a client that sent no further request got %d bytes and the error %v after %v, want a closed connection after 120 s",
						n, err, time.Since(start))
				}
			})
		}
		all.Wait()
	})
}

// listenerWithoutDescriptors is a listener that has no free file descriptor for a new connection
// until a given time.
type listenerWithoutDescriptors struct {
	*memoryListener
	until time.Time
	tries int
}

func (c *listenerWithoutDescriptors) Accept() (net.Conn, error) {
	if time.Now().Before(c.until) {
		c.tries++
		return nil, &net.OpError{Op: "accept", Err: syscall.EMFILE}
	}
	return c.memoryListener.Accept()
}

// If the system has no free file descriptor for a new connection, the API's listener waits between
// its attempts. It continues soon after a descriptor is free again.
func TestListenerWithoutFileDescriptors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := &memoryListener{conns: make(chan net.Conn, 1), closed: make(chan struct{})}
		defer p.dial().Close()
		c := &listenerWithoutDescriptors{memoryListener: p, until: time.Now().Add(10 * time.Second)}
		conn, err := api.Listener(c).Accept()
		if err != nil {
			t.Fatal(err)
		}
		_ = conn.Close()
		if late := time.Since(c.until); late > time.Second || c.tries > 200 {
			t.Errorf("the listener continued %v late, after %d attempts", late, c.tries)
		}
	})
}
