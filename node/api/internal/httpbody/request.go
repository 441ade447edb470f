// Package httpbody reads and sends the bodies that fasthttp cannot handle alone: pieces of uploads as they
// arrive, responses without a length or of more than 2 GiB, and subtitles that share a limit for their memory.
package httpbody

import (
	"bytes"
	"errors"
	"io"
	"net"
	"os"
	"slices"
	"strconv"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
)

// Only the pieces of uploads are streams; all other bodies are read completely before their handler runs. fasthttp
// does that for the requests of clients. For forwarded requests, it gives each body as a stream.

const (
	// MaxRequest is the maximum size of a request body, in bytes, except for the pieces of uploads.
	// A larger request gets status 413.
	MaxRequest = 1 << 20
	// ReadTimeout is how long a request may take to arrive completely.
	ReadTimeout = 10 * time.Second
	// bodyStall is how long a client may send no byte of a streamed body.
	bodyStall = time.Minute
	// headerLength has the length of a body that fasthttp must not read; -1 = it is chunked.
	headerLength = "Tp-Length"
)

// These errors tell a client why its request could not be read.
var (
	ErrTooLarge    = teleplay.Fail(teleplay.ErrInvalid, "too_large", "The request body is larger than 1 MiB.")
	ErrSlowRequest = teleplay.Fail(teleplay.ErrInvalid, "timeout", "The request took too long to arrive.")
	ErrBadRequest  = teleplay.Fail(teleplay.ErrInvalid, "bad_request", "This is not a valid HTTP request.")
)

// HidePiece is called when the headers of a client's request have arrived. It tells fasthttp that the piece of an
// upload is empty, so that Open finds it on the connection.
func HidePiece(h *fasthttp.RequestHeader) fasthttp.RequestConfig {
	h.Del(headerLength)
	if h.ContentLength() == -1 {
		h.Set(headerLength, "") // fasthttp would otherwise return a trailer of this name, which the client has written
	}
	if length := h.ContentLength(); (length > 0 || length == -1) && isPiece(h) {
		h.Set(headerLength, strconv.Itoa(length))
		h.SetContentLength(0)
	}
	return fasthttp.RequestConfig{}
}

// isPiece is also true for an added subtitle, which is a whole upload.
func isPiece(h *fasthttp.RequestHeader) bool {
	if isBelowUploads(h) {
		return h.IsPatch() || h.IsPut() || OverriddenMethod(h) == "PATCH"
	}
	path, _, _ := bytes.Cut(h.RequestURI(), []byte("?"))
	return h.IsPost() && bytes.HasPrefix(path, []byte("/api/files/")) && bytes.HasSuffix(path, []byte("/subtitles"))
}

// OverriddenMethod returns the method that a client of tus means with a POST, or "".
func OverriddenMethod(h *fasthttp.RequestHeader) string {
	if h.IsPost() && isBelowUploads(h) {
		switch method := string(h.Peek("X-Http-Method-Override")); method {
		case "HEAD", "PATCH", "DELETE":
			return method
		}
	}
	return ""
}

func isBelowUploads(h *fasthttp.RequestHeader) bool {
	return bytes.HasPrefix(h.RequestURI(), []byte("/api/uploads/"))
}

// Request reads the body of a request from its connection. Its errors are meant for the client.
type Request struct {
	stream io.Reader // nil = the request has no body
	conn   net.Conn
	length int64     // -1 = unknown
	read   int64     // number of bytes so far
	until  time.Time // time limit for all further reads; zero = each read has bodyStall
	err    error     // io.EOF after the whole body

	streamed bool // true = the handler reads the body as it arrives
}

// Length returns the number of bytes in the body, or -1 if it is unknown.
func (b *Request) Length() int64 { return b.length }

// Open gives a request its body. Unless streamed is true, it reads the body into memory. The caller must
// call Close, also after an error.
func (b *Request) Open(q *fasthttp.RequestCtx, streamed bool) error {
	*b = Request{stream: q.RequestBodyStream(), conn: q.Conn(), length: int64(q.Request.Header.ContentLength()), streamed: streamed}
	if c, ok := b.conn.(interface {
		Body(int64) (io.Reader, error)
	}); ok && len(q.Request.Header.Peek(headerLength)) > 0 {
		b.length, _ = strconv.ParseInt(string(q.Request.Header.Peek(headerLength)), 10, 64) // HidePiece has written it
		b.stream, b.err = c.Body(b.length)
	} else if b.stream == nil && streamed {
		data := slices.Clone(q.PostBody())
		b.stream, b.length = bytes.NewReader(data), int64(len(data))
	}
	if b.stream == nil || b.length == 0 {
		b.length, b.err = 0, io.EOF
	}
	if !streamed && b.length > MaxRequest {
		b.err = ErrTooLarge
		return b.err
	}
	if streamed {
		q.Request.SetBodyStream(b, int(b.length))
	}
	if streamed || b.stream == nil {
		return nil
	}
	b.until = q.Time().Add(ReadTimeout)
	data, err := io.ReadAll(io.LimitReader(b, MaxRequest+1))
	if len(data) > MaxRequest {
		b.err, err = ErrTooLarge, ErrTooLarge
	}
	q.Request.SetBodyRaw(data)
	return err
}

func (b *Request) Read(p []byte) (n int, err error) {
	if b.err != nil {
		return 0, b.err
	}
	deadline := b.until
	if deadline.IsZero() {
		deadline = time.Now().Add(bodyStall)
	}
	_ = b.conn.SetReadDeadline(deadline) // it fails only if the connection is closed, and then Read fails too
	n, err = b.stream.Read(p)
	b.read += int64(n)
	switch {
	case err == nil, err == io.EOF && b.read >= b.length:
		b.err = err
	case errors.Is(err, os.ErrDeadlineExceeded):
		b.err = ErrSlowRequest
	default:
		b.err = ErrBadRequest
	}
	return n, b.err
}

// Close deals with what the handler has left of the body. It reads a short rest, so that the connection can
// carry another request. After a long rest, the connection is closed.
func (b *Request) Close(q *fasthttp.RequestCtx) {
	if b.err == nil && b.length-b.read <= MaxRequest {
		b.until = time.Now().Add(ReadTimeout)
		_, _ = io.CopyN(io.Discard, b, MaxRequest+1)
	}
	if b.err == io.EOF {
		return
	}
	q.SetConnectionClose()
	if c := clientconn.Find(q.Conn()); c != nil && b.err != ErrSlowRequest {
		c.Linger()
	}
}
