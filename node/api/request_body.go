package api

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

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access/limits"
)

// Only the pieces of uploads are streams; all other bodies are read completely before their handler runs. fasthttp
// does that for the requests of clients. For forwarded requests, it gives each body as a stream.

const (
	// bodyStall is how long a client may send no byte of a streamed body.
	bodyStall = time.Minute
	// headerLength has the length of a body that fasthttp must not read; -1 = it is chunked.
	headerLength = "Tp-Length"
)

var (
	errBodyTooLarge = teleplay.Fail(teleplay.ErrInvalid, "too_large", "The request body is larger than 1 MiB.")
	errSlowRequest  = teleplay.Fail(teleplay.ErrInvalid, "timeout", "The request took too long to arrive.")
	errBadRequest   = teleplay.Fail(teleplay.ErrInvalid, "bad_request", "This is not a valid HTTP request.")
)

// hidePiece is called when the headers of a client's request have arrived. It tells fasthttp that the piece of an
// upload is empty, so that openBody finds it on the connection.
func hidePiece(h *fasthttp.RequestHeader) fasthttp.RequestConfig {
	h.Del(headerLength)
	if h.ContentLength() == -1 {
		h.Set(headerLength, "") // fasthttp would otherwise return a trailer of this name, which the client has written
	}
	if !bytes.HasSuffix(h.RawHeaders(), []byte("\r\n\r\n")) {
		return fasthttp.RequestConfig{} // fasthttp has read on after such headers, so it must read the body too
	}
	if length := h.ContentLength(); (length > 0 || length == -1) && isBelowUploads(h) && (h.IsPatch() || h.IsPut() || overriddenMethod(h) == "PATCH") {
		h.Set(headerLength, strconv.Itoa(length))
		h.SetContentLength(0)
	}
	return fasthttp.RequestConfig{}
}

func isBelowUploads(h *fasthttp.RequestHeader) bool {
	return bytes.HasPrefix(h.RequestURI(), []byte("/api/uploads/"))
}

// requestBody reads the body of a request from its connection. Its errors are meant for the client.
type requestBody struct {
	stream io.Reader // nil = the request has no body
	conn   net.Conn
	length int64     // -1 = unknown
	read   int64     // number of bytes so far
	until  time.Time // time limit for all further reads; zero = each read has bodyStall
	err    error     // io.EOF after the whole body
}

// openBody gives a request its body. If its route takes no streams, it reads the body into memory. The caller must
// call closeBody, also after an error.
func openBody(q *request) error {
	q.body = requestBody{stream: q.RequestBodyStream(), conn: q.Conn(), length: int64(q.Request.Header.ContentLength())}
	b := &q.body
	if c, ok := b.conn.(interface {
		body(int64) (io.Reader, error)
	}); ok && len(q.Request.Header.Peek(headerLength)) > 0 {
		b.length, _ = strconv.ParseInt(string(q.Request.Header.Peek(headerLength)), 10, 64) // hidePiece has written it
		b.stream, b.err = c.body(b.length)
	} else if b.stream == nil && q.route.streamsBody {
		data := slices.Clone(q.PostBody())
		b.stream, b.length = bytes.NewReader(data), int64(len(data))
	}
	if b.stream == nil || b.length == 0 {
		b.length, b.err = 0, io.EOF
	}
	if !q.route.streamsBody && b.length > maxRequestBody {
		b.err = errBodyTooLarge
		return b.err
	}
	if q.route.streamsBody {
		q.Request.SetBodyStream(b, int(b.length))
	}
	if q.route.streamsBody || b.stream == nil {
		return nil
	}
	b.until = q.Time().Add(readTimeout)
	data, err := io.ReadAll(io.LimitReader(b, maxRequestBody+1))
	if len(data) > maxRequestBody {
		b.err, err = errBodyTooLarge, errBodyTooLarge
	}
	q.Request.SetBodyRaw(data)
	return err
}

func (b *requestBody) Read(p []byte) (n int, err error) {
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
		b.err = errSlowRequest
	default:
		b.err = errBadRequest
	}
	return n, b.err
}

// closeBody deals with what the handler has left of the body. It reads a short rest, so that the connection can
// carry another request; older followers also read no response before they have sent everything. After a long
// rest, the connection is closed.
func closeBody(q *request) {
	b := &q.body
	if b.err == nil && b.length-b.read <= maxRequestBody {
		b.until = time.Now().Add(readTimeout)
		_, _ = io.CopyN(io.Discard, b, maxRequestBody+1)
	}
	if b.err == io.EOF {
		return
	}
	q.SetConnectionClose()
	if c := deadlineConnOf(q); c != nil && b.err != errSlowRequest {
		c.lingers.Store(true)
	}
}

const (
	// A follower holds up to maxHeldPieces pieces at the same time, and waits holdTimeout for each.
	maxHeldPieces = 16
	holdTimeout   = 2 * time.Minute
)

// holdPiece reads a PATCH of at most 1 MiB completely before a follower forwards it, because an older leader allows
// each request only 10 s. If no slot is free, the body stays a stream. The caller must call release, also after an
// error.
func holdPiece(q *request, slots limits.Slots) (release func(), err error) {
	b := &q.body
	if !q.route.streamsBody || !q.Request.Header.IsPatch() || b.length <= 0 || b.length > maxRequestBody || b.read > 0 {
		return func() {}, nil
	}
	select {
	case slots <- struct{}{}:
	default:
		return func() {}, nil
	}
	b.until = time.Now().Add(holdTimeout)
	data := make([]byte, b.length)
	_, err = io.ReadFull(b, data)
	q.Request.SetBodyStream(bytes.NewReader(data), len(data))
	return func() { <-slots }, err
}
