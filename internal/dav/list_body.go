package dav

import (
	"io"

	"github.com/teleplay/teleplay/node/api"
)

// sendList responds with a text that has n items between a start and an end. item appends one of them, and is
// still called after the handler has returned. The text is made twice, first for its length, so that a long list
// is never in memory as a whole.
func sendList(c api.Call, contentType, start, end string, n int, item func(b []byte, i int) []byte) {
	size := len(start) + len(end)
	var b []byte
	for i := range n {
		b = item(b[:0], i)
		size += len(b)
	}
	c.SetContentType(contentType)
	c.Response.Header.Set("Cache-Control", "no-store")
	c.SetBodyStream(&listBody{item: item, n: n, end: end, unread: []byte(start), buffer: b}, size)
}

type listBody struct {
	item           func(b []byte, i int) []byte
	next, n        int
	end            string
	unread, buffer []byte
}

func (l *listBody) Read(p []byte) (n int, err error) {
	for ; n < len(p); l.next++ {
		copied := copy(p[n:], l.unread)
		if n, l.unread = n+copied, l.unread[copied:]; len(l.unread) > 0 {
			break
		}
		switch {
		case l.next < l.n:
			l.buffer = l.item(l.buffer[:0], l.next)
			l.unread = l.buffer
		case l.next == l.n:
			l.unread = []byte(l.end)
		default:
			return n, io.EOF
		}
	}
	return n, nil
}

func appendAll(b []byte, texts ...string) []byte {
	for _, s := range texts {
		b = append(b, s...)
	}
	return b
}
