package clientconn

import (
	"bufio"
	"bytes"
	"crypto/tls"
	"io"
	"net"
	"slices"

	"github.com/valyala/fasthttp"
)

// RequestConn is the connection of a client as fasthttp sees it. A Read ends at each empty line, so fasthttp never
// has bytes from beyond the headers of a request, and a handler can read the body from the connection itself.
// With fasthttp's own StreamRequestBody, each idle connection would keep a buffer of 16 KiB.
type RequestConn struct {
	net.Conn
	unread    []byte // bytes that have arrived after an empty line
	lineEmpty bool   // true = the bytes since the last "\n" can begin an empty line
}

// tlsRequestConn is a RequestConn with the methods by which fasthttp recognizes TLS.
type tlsRequestConn struct {
	*RequestConn
	tls *tls.Conn
}

func (c tlsRequestConn) Handshake() error                     { return c.tls.Handshake() }
func (c tlsRequestConn) ConnectionState() tls.ConnectionState { return c.tls.ConnectionState() }

// requestListener wraps each connection in a RequestConn.
type requestListener struct{ net.Listener }

func (l requestListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	if t, ok := c.(*tls.Conn); ok {
		return tlsRequestConn{&RequestConn{Conn: c}, t}, nil
	}
	return &RequestConn{Conn: c}, nil
}

// NetConn returns the connection below c.
func (c *RequestConn) NetConn() net.Conn { return c.Conn }

func (c *RequestConn) Read(p []byte) (int, error) {
	if len(c.unread) > 0 {
		return c.readThrough(p[:c.untilEmptyLine(c.unread[:min(len(p), len(c.unread))])])
	}
	n, err := c.Conn.Read(p)
	end := c.untilEmptyLine(p[:n])
	if end < n {
		c.unread, err = slices.Clone(p[end:n]), nil // the next read of the connection fails again
	}
	return end, err
}

// untilEmptyLine returns how many bytes of b lead to the end of the next empty line, or else len(b).
func (c *RequestConn) untilEmptyLine(b []byte) (n int) {
	for line := range bytes.Lines(b) {
		text, complete := bytes.CutSuffix(line, []byte("\n"))
		empty := c.lineEmpty && len(bytes.Trim(text, "\r")) == 0
		n, c.lineEmpty = n+len(line), empty || complete
		if empty && complete {
			break
		}
	}
	return n
}

// readThrough reads without regard to empty lines.
func (c *RequestConn) readThrough(p []byte) (int, error) {
	if len(c.unread) == 0 {
		return c.Conn.Read(p)
	}
	n := copy(p, c.unread)
	if c.unread = c.unread[n:]; len(c.unread) == 0 {
		c.unread = nil
	}
	return n, nil
}

// Body returns the body that follows the headers that fasthttp has read. A length of -1 means a chunked body,
// which also ends with an empty line.
func (c *RequestConn) Body(length int64) (io.Reader, error) {
	if length >= 0 {
		return io.LimitReader(readerFunc(c.readThrough), length), nil
	}
	r := new(fasthttp.Request)
	r.Header.SetContentLength(-1)
	buffered := bufio.NewReader(c)
	err := r.ContinueReadBodyStream(buffered, 0, false)
	return readerFunc(func(p []byte) (int, error) {
		n, err := r.BodyStream().Read(p)
		if err == io.EOF { // if the last line lacks its "\r", fasthttp has read into the next request
			next, _ := buffered.Peek(buffered.Buffered())
			c.unread = slices.Concat(next, c.unread)
			buffered.Reset(c)
		}
		return n, err
	}), err
}

type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }
