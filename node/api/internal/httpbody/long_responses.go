package httpbody

import (
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"

	"github.com/valyala/fasthttp"
)

// SetEndless sets the body of a response whose length is not known, for example an event
// stream. HTTP/1.1 clients get the body in chunks. HTTP/1.0 has no chunks, so the end of the
// connection is the end of the body. Many nginx servers use HTTP/1.0 for the requests that they
// forward.
func SetEndless(q *fasthttp.RequestCtx, body io.ReadCloser) {
	if q.Request.Header.IsHTTP11() {
		q.Response.SetBodyStream(body, -1)
		return
	}
	q.Response.SetBodyStream(bodyUntilClose{body, q.Conn()}, 0)
	q.Response.Header.Del("Content-Length")
	q.Response.ImmediateHeaderFlush = true
	q.SetConnectionClose()
}

// bodyUntilClose is a response body that ends with the connection, for HTTP/1.0. fasthttp does not
// support such a body. So SetEndless tells fasthttp that the body is empty, and bodyUntilClose
// writes the bytes directly to the connection.
type bodyUntilClose struct {
	io.ReadCloser
	conn net.Conn
}

// WriteTo sends the body to the client. fasthttp calls it after it has sent the headers.
func (b bodyUntilClose) WriteTo(io.Writer) (int64, error) {
	_, err := io.Copy(b.conn, b.ReadCloser)
	return 0, err
}

// SetLarge sets a response body whose length does not fit into an int. On a 32-bit machine,
// that is a body of 2 GiB or more.
//
// fasthttp cannot send such a body, and refuses its Content-Length. So SetLarge tells fasthttp
// that the body is empty, with as many zeros as the real length has digits, and then writes the
// real digits over these zeros. largeBody writes the bytes directly to the connection.
func SetLarge(q *fasthttp.RequestCtx, body io.ReadCloser, length int64) {
	q.Response.SetBodyStream(largeBody{body, length, q.Conn()}, 0)
	q.Response.ImmediateHeaderFlush = true
	digits := strconv.FormatInt(length, 10)
	q.Response.Header.Set("Content-Length", strings.Repeat("0", len(digits)))
	copy(q.Response.Header.Peek("Content-Length"), digits)
}

type largeBody struct {
	io.ReadCloser
	length int64
	conn   net.Conn
}

// WriteTo sends the body to the client. fasthttp calls it after it has sent the headers, and closes
// the connection after an error.
func (b largeBody) WriteTo(io.Writer) (int64, error) {
	n, err := io.Copy(b.conn, b.ReadCloser)
	if err == nil && n != b.length {
		err = fmt.Errorf("sent %d bytes of a body of %d bytes", n, b.length)
	}
	return 0, err
}
