// Package headers reads and writes the HTTP headers that have rules of their own: ranges, conditions, ETags,
// Content-Disposition and Content-Security-Policy.
package headers

import (
	"strings"
	"time"

	"github.com/valyala/fasthttp"
)

// Single returns the value of a request header, or "" if the request does not have the
// header. ok is false if the request has the header more than once.
func Single(q *fasthttp.RequestCtx, name string) (value string, ok bool) {
	all := q.Request.Header.PeekAll(name)
	switch len(all) {
	case 0:
		return "", true
	case 1:
		return string(all[0]), true
	}
	return "", false
}

// List returns the value of a request header that contains a list. If the request has the
// header more than once, the values are joined by commas.
func List(q *fasthttp.RequestCtx, name string) (string, bool) {
	lines := q.Request.Header.PeekAll(name)
	var b strings.Builder
	for i, l := range lines {
		if i > 0 {
			b.WriteByte(',')
		}
		b.Write(l)
	}
	return b.String(), len(lines) > 0
}

func dateHeader(q *fasthttp.RequestCtx, name string) (time.Time, bool) {
	v, once := Single(q, name)
	if !once || v == "" {
		return time.Time{}, false
	}
	return parseDate(v)
}

// parseDate reads a date from an HTTP header in one of the three formats of RFC 9110 §5.6.7.
func parseDate(s string) (time.Time, bool) {
	for _, form := range []string{httpDate, time.RFC850, time.ANSIC} {
		if t, err := time.Parse(form, s); err == nil {
			return t, true
		}
	}
	return time.Time{}, false
}

const httpDate = "Mon, 02 Jan 2006 15:04:05 GMT"
