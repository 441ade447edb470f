package peer

import (
	"fmt"
	"io"
	"time"

	"github.com/valyala/fasthttp"
)

// bodyError is an error of the stream from which the body of a request comes. The other node has no part in it.
type bodyError struct{ error }

func (e bodyError) Unwrap() error { return e.error }

// sendStream does what send does for a request whose body is a stream. It stops sending when the response begins,
// because the other node may refuse the request without reading its body.
func (c *clientConn) sendStream(req *fasthttp.Request) error {
	readTimeout := c.conn.readTimeout
	c.conn.readTimeout, c.conn.slowWrites = 0, true
	defer func() { c.conn.readTimeout, c.conn.slowWrites = readTimeout, false }()
	_ = c.conn.SetReadDeadline(time.Time{}) // it fails only if the connection is closed, and then Peek fails too

	var readErr error
	responded := make(chan struct{})
	go func() {
		defer close(responded)
		_, readErr = c.r.Peek(1)
	}()
	err := c.writeStream(req, responded)
	c.cutShort = err != nil
	if _, ok := err.(bodyError); ok {
		_ = c.conn.Close()
		<-responded
		return err
	}
	_ = c.conn.SetReadDeadline(time.Now().Add(streamTimeout))
	<-responded
	return readErr
}

// writeStream writes a request, and passes on each piece of its body at once, until stop is closed.
func (c *clientConn) writeStream(req *fasthttp.Request, stop <-chan struct{}) error {
	if err := req.Header.Write(c.w); err != nil {
		return err
	}
	chunked, piece := req.Header.ContentLength() < 0, make([]byte, 32<<10)
	for {
		if err := c.w.Flush(); err != nil { // it also returns the errors of earlier writes
			return err
		}
		select {
		case <-stop:
			return io.ErrShortWrite
		default:
		}
		n, err := req.BodyStream().Read(piece)
		if chunked && n > 0 {
			_, _ = fmt.Fprintf(c.w, "%x\r\n", n)
			_, _ = c.w.Write(piece[:n])
			_, _ = c.w.WriteString("\r\n")
		} else {
			_, _ = c.w.Write(piece[:n])
		}
		if err == io.EOF {
			if chunked {
				_, _ = c.w.WriteString("0\r\n\r\n")
			}
			return c.w.Flush()
		} else if err != nil {
			return bodyError{err}
		}
	}
}
