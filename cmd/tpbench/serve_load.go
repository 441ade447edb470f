package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
)

// The address of a viewer chooses the congestion control with which a server sends to it.
const (
	cubicSource   = "127.0.0.1"
	renoSource    = "127.0.0.2"
	defaultSource = "127.0.0.3" // that of the system, unless the server chooses another
)

// target is a synthetic file on an HTTP server.
type target struct {
	address             string
	tls                 *tls.Config // nil = plain HTTP
	path, authorization string      // of its requests; authorization may be ""
	renoSource          string      // the address of viewers to which the server sends with reno
	*libraryFile
}

func (n *nodeProcess) target(f *libraryFile) target {
	return target{n.address, n.tls, "/api/stream/" + f.id, "Bearer " + n.accessToken, defaultSource, f} // a node chooses reno itself
}

func (t target) appendRequest(b []byte, offset, length int64) []byte {
	return fmt.Appendf(b, "GET %s HTTP/1.1\r\nHost: %s\r\nAuthorization: %s\r\nRange: bytes=%d-%d\r\n\r\n",
		t.path, t.address, t.authorization, offset, offset+length-1)
}

// rangeConn is a connection over which a viewer requests one range after the other.
type rangeConn struct {
	net.Conn
	target
	buffer *bufio.Reader
}

// dial opens a connection, which stays open until ctx ends.
func (t target) dial(ctx context.Context) (*rangeConn, error) {
	tcp, err := new(net.Dialer).DialContext(ctx, "tcp", t.address)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { tcp.Close() })
	conn := tcp
	if t.tls != nil {
		secure := tls.Client(tcp, t.tls)
		if err := secure.HandshakeContext(ctx); err != nil {
			return nil, err
		}
		if s := secure.ConnectionState(); s.Version != tls.VersionTLS13 {
			return nil, fmt.Errorf("the server uses %s instead of TLS 1.3", tls.VersionName(s.Version))
		}
		conn = secure
	}
	return &rangeConn{conn, t, bufio.NewReader(conn)}, nil
}

// request requests a range of the file, and waits for its first byte.
func (c *rangeConn) request(offset, length int64) error {
	if _, err := c.Write(c.appendRequest(nil, offset, length)); err != nil {
		return err
	}
	resp, err := http.ReadResponse(c.buffer, nil)
	if err != nil {
		return err
	}
	if resp.StatusCode != http.StatusPartialContent || resp.ContentLength != length {
		return fmt.Errorf("the server responded with %s and %d bytes", resp.Status, resp.ContentLength)
	}
	_, err = c.buffer.Peek(1)
	return err
}

// skip receives n bytes as cheaply as possible.
func (c *rangeConn) skip(n int64) (err error) {
	buffered, _ := c.buffer.Discard(int(min(n, int64(c.buffer.Buffered()))))
	if tcp, ok := c.Conn.(*net.TCPConn); ok {
		return discard(tcp, n-int64(buffered))
	}
	_, err = io.CopyN(io.Discard, c.Conn, n-int64(buffered))
	return err
}

// compareFile reads the whole file, and fails if a byte is wrong.
func (t target) compareFile(ctx context.Context) error {
	ctx, closeConn := context.WithCancel(ctx)
	defer closeConn()
	c, err := t.dial(ctx)
	if err == nil {
		err = c.request(0, t.size)
	}
	buffer := make([]byte, 256<<10)
	for offset := int64(0); err == nil && offset < t.size; offset += int64(len(buffer)) {
		b := buffer[:min(int64(len(buffer)), t.size-offset)]
		if _, err = io.ReadFull(c.buffer, b); err == nil {
			err = t.seed.check(offset, b)
		}
	}
	return err
}

// load is a number of viewers. Each one requests random aligned ranges of the same length, one after the other.
type load struct {
	name    string
	length  int64
	viewers int
	fast    bool // true = fastViewers with reno; false = a goroutine for each viewer, with cubic
}

// runLoad does what load.run does, with open connections.
type runLoad func(duration time.Duration, seed uint32) (firstBytes sample, err error)

// connect opens the connections of the viewers, which stay open until ctx ends.
func (l load) connect(ctx context.Context, t target) (_ runLoad, err error) {
	if l.fast {
		return l.connectFast(ctx, t)
	}
	conns := make([]*rangeConn, l.viewers)
	for i := 0; i < len(conns) && err == nil; i++ {
		conns[i], err = t.dial(ctx)
	}
	return func(duration time.Duration, seed uint32) (sample, error) { return l.run(conns, duration, seed) }, err
}

// run lets the viewers request ranges for some time, and read each range to its end: otherwise a server would also
// have paid for the bytes in the kernel's buffers. run returns the time in ms from each request until its first byte.
func (l load) run(conns []*rangeConn, duration time.Duration, seed uint32) (firstBytes sample, err error) {
	var viewers errgroup.Group
	times, end := make([]sample, len(conns)), time.Now().Add(duration)
	for i, c := range conns {
		viewers.Go(func() (err error) {
			for random := rand.New(rand.NewPCG(uint64(seed), uint64(i))); err == nil && (times[i] == nil || time.Now().Before(end)); {
				began := time.Now()
				if err = c.request(random.Int64N(c.size/l.length)*l.length, l.length); err == nil {
					times[i] = append(times[i], ms(time.Since(began)))
					err = c.skip(l.length)
				}
			}
			return err
		})
	}
	err = viewers.Wait()
	return slices.Concat(times...), err
}
