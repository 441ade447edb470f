package headers

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// ErrPreconditionFailed is the error for the result PreconditionFailed.
var ErrPreconditionFailed = teleplay.Fail(teleplay.ErrConflict, "precondition_failed", "The file does not match the conditions in the headers of the request.")

// Validators identify the current version of a response's content (RFC 9110 §8.8). The API compares
// the conditional headers of a request, such as If-None-Match, with them.
type Validators struct {
	ETag     string    // strong ETag of the content, with its quotation marks
	Modified time.Time // when the content was last modified, without fractions of a second; zero = unknown
}

// Set sets ETag, Cache-Control and, if the date is known, Last-Modified.
func (e Validators) Set(q *fasthttp.RequestCtx, cache string) {
	h := &q.Response.Header
	h.SetCanonical([]byte("ETag"), []byte(e.ETag))
	h.Set("Cache-Control", cache)
	if !e.Modified.IsZero() {
		h.Set("Last-Modified", e.Modified.Format(httpDate))
	}
}

// ConditionResult says how to respond to a request with conditional headers.
type ConditionResult int

const (
	Proceed ConditionResult = iota
	NotModified
	PreconditionFailed
)

// Evaluate checks the conditional headers of a request in the order of RFC 9110 §13.2.2.
// If-Unmodified-Since counts only without If-Match, and If-Modified-Since only without
// If-None-Match. Invalid dates are ignored.
func (e Validators) Evaluate(q *fasthttp.RequestCtx) ConditionResult {
	if tags, present := List(q, "If-Match"); present {
		if !e.MatchesETag(tags, false) {
			return PreconditionFailed
		}
	} else if t, ok := dateHeader(q, "If-Unmodified-Since"); ok && e.Modified.After(t) {
		return PreconditionFailed
	}
	if tags, present := List(q, "If-None-Match"); present {
		if e.MatchesETag(tags, true) {
			return NotModified
		}
	} else if t, ok := dateHeader(q, "If-Modified-Since"); ok && !e.Modified.IsZero() && !e.Modified.After(t) {
		return NotModified
	}
	return Proceed
}

// allowsRange reports whether the Range header of a request counts (RFC 9110 §13.1.5). It counts if
// the request has no If-Range header, or if that header contains exactly the strong ETag or the
// date of the file.
func (e Validators) allowsRange(q *fasthttp.RequestCtx) bool {
	v, once := Single(q, "If-Range")
	if v == "" && once {
		return true
	}
	if !once {
		return false
	}
	if v == e.ETag {
		return true
	}
	t, ok := parseDate(v)
	return ok && !e.Modified.IsZero() && t.Equal(e.Modified)
}

// MatchesETag reports whether a list of ETags from a request contains the ETag e.ETag, or is "*".
// If weak is true, the weak form of the ETag, W/"…", matches too.
func (e Validators) MatchesETag(tags string, weak bool) bool {
	tags = strings.TrimSpace(tags)
	if tags == "*" {
		return true
	}
	for tags != "" {
		tags = strings.TrimLeft(tags, " \t,")
		tag, isWeak := strings.CutPrefix(tags, "W/")
		if !strings.HasPrefix(tag, `"`) {
			return false
		}
		end := strings.IndexByte(tag[1:], '"')
		if end < 0 {
			return false
		}
		if tag[:end+2] == e.ETag && (weak || !isWeak) {
			return true
		}
		tags = tag[end+2:]
	}
	return false
}

// FileETag returns a strong ETag. It only depends on what identifies the file's content, so it is the
// same on every node, after a restart and for every login: Chromium sends If-Range with each seek.
// The hash includes the channel's ID: without this ID, nobody can find out the message ID.
//
// policy is the Content-Security-Policy of the response if the client uses a public link, else "".
// People open such a link as a page, and browsers store the policy of this page with the file. So
// another policy gives another ETag.
func FileETag(channel int64, f teleplay.File, policy string) string {
	content := fmt.Append(nil, channel)
	for _, s := range f.Posts() {
		content = fmt.Appendf(s.Key().Append(append(content, '/')), "/%d", s.Size)
	}
	sum := sha256.Sum256(append(content, policy...))
	return `"` + base64.RawURLEncoding.EncodeToString(sum[:15]) + `"`
}
