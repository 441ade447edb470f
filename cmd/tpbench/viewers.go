package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/sleep"
)

// viewerConn is the connection over which a simulated viewer reads a file from a node. Like a real
// player, a viewer usually opens a new connection for each seek.
type viewerConn struct {
	*net.TCPConn
	node           *nodeProcess
	file           *libraryFile
	buffer         *bufio.Reader
	offset         int64         // offset in the file of the next byte to read
	end            int64         // end of the requested range in the file
	firstByteAfter time.Duration // time until the first byte of the file, from the opening of the connection or from the latest seek over it
	stopCloser     func() bool   // after a call of stopCloser, the end of the context does not close the connection
}

// openViewer connects a simulated viewer to the node, requests a range of the file f, and waits for
// the first byte. A range up to the end of the file is requested as an open-ended range. Each
// viewer number has its own source address, so the node can tell viewers apart.
func (n *nodeProcess) openViewer(ctx context.Context, viewer int, f *libraryFile, from, to int64) (*viewerConn, error) {
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 1, byte(viewer/250), byte(viewer%250+1))}}
	began := time.Now()
	conn, err := dialer.DialContext(ctx, "tcp", n.address)
	if err != nil {
		return nil, err
	}
	c := &viewerConn{TCPConn: conn.(*net.TCPConn), node: n, file: f, buffer: bufio.NewReader(conn)}
	c.stopCloser = context.AfterFunc(ctx, func() { conn.Close() })
	if err := c.seek(from, to); err != nil {
		c.Close()
		return nil, err
	}
	c.firstByteAfter = time.Since(began)
	return c, nil
}

// errBusy means that the node has rejected a viewer's request with status 503. The viewer may try
// again later.
var errBusy = errors.New("the node is busy and rejects the viewer (status 503)")

// openViewerWithRetry does what openViewer does, but tries again after a second if the node is
// busy.
func (n *nodeProcess) openViewerWithRetry(ctx context.Context, viewer int, f *libraryFile, from, to int64) (*viewerConn, error) {
	for {
		c, err := n.openViewer(ctx, viewer, f, from, to)
		if !errors.Is(err, errBusy) {
			return c, err
		}
		if err := sleep.For(ctx, time.Second); err != nil {
			return nil, err
		}
	}
}

// seek requests a range of the file over the connection, and waits for its first byte. The viewer
// must have read any earlier range completely.
func (c *viewerConn) seek(from, to int64) error {
	began, last := time.Now(), ""
	if to < c.file.size {
		last = fmt.Sprint(to - 1)
	}
	c.offset, c.end = from, to
	if err := c.request(last); err != nil {
		return fmt.Errorf("request the bytes %d-%s of the file %s: %w", from, last, c.file.id, err)
	}
	c.firstByteAfter = time.Since(began)
	return nil
}

// request requests the file from c.offset on, and waits for the first byte. last is the offset of
// the last byte to send, or "" for the rest of the file.
func (c *viewerConn) request(last string) error {
	login := "Authorization: Bearer " + c.node.accessToken + "\r\n"
	if strings.Contains(c.file.id, "?ticket=") {
		login = ""
	}
	if _, err := fmt.Fprintf(c, "GET /api/stream/%s HTTP/1.1\r\nHost: %s\r\n%sRange: bytes=%d-%s\r\n\r\n",
		c.file.id, c.node.address, login, c.offset, last); err != nil {
		return err
	}
	resp, err := http.ReadResponse(c.buffer, nil)
	if err != nil {
		return err
	}
	if resp.StatusCode == http.StatusServiceUnavailable {
		return errBusy
	}
	if resp.StatusCode != http.StatusPartialContent || resp.ContentLength != c.end-c.offset {
		text, _ := io.ReadAll(io.LimitReader(resp.Body, 200))
		return fmt.Errorf("the node responded with %s and %d bytes: %q", resp.Status, resp.ContentLength, text)
	}
	_, err = c.buffer.Peek(1)
	return err
}

func (c *viewerConn) Close() error {
	c.stopCloser()
	return c.TCPConn.Close()
}

// readAndCompare reads n bytes of the requested range, or its rest if that is shorter. It counts
// the bytes that differ from the expected ones.
func (c *viewerConn) readAndCompare(n int64) error {
	b := make([]byte, min(n, 64<<10))
	for n = min(n, c.end-c.offset); n > 0; {
		read, err := c.buffer.Read(b[:min(n, int64(len(b)))])
		c.node.comparedBytes.Add(int64(read))
		c.node.wrongBytes.Add(c.file.seed.countWrong(c.offset, b[:read]))
		c.offset, n = c.offset+int64(read), n-int64(read)
		if err != nil {
			return fmt.Errorf("the stream of file %s ended at offset %d instead of %d: %w", c.file.id, c.offset, c.end, err)
		}
	}
	return nil
}

// readRange requests a range of file f over a new connection, reads the first length bytes and
// closes the connection. first is the time from the start of the connection until the first byte.
func (n *nodeProcess) readRange(ctx context.Context, viewer int, f *libraryFile, from, to, length int64) (first time.Duration, err error) {
	c, err := n.openViewer(ctx, viewer, f, from, to)
	if err != nil {
		return 0, err
	}
	err = c.readAndCompare(length)
	return c.firstByteAfter, errors.Join(err, c.Close())
}

// readTogether lets several viewers read the same range of a file at the same time. The viewers are
// spread evenly over the given nodes.
func readTogether(ctx context.Context, nodes []*nodeProcess, f *libraryFile, viewers int, from, to int64) error {
	g, ctx := errgroup.WithContext(ctx)
	for v := range viewers {
		g.Go(func() error {
			_, err := nodes[v%len(nodes)].readRange(ctx, v, f, from, to, to-from)
			return err
		})
	}
	return g.Wait()
}
