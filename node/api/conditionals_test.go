package api_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

// conditions contains conditional requests for a file of 1,000 bytes, and the status that each
// response must have. A response with status 206 must contain the bytes 10 to 19. fillHeader
// replaces the words in braces, such as {tag}.
var conditions = []struct {
	name   string
	header map[string]string
	status int
}{
	{"If-Range, equal tag", map[string]string{"Range": "bytes=10-19", "If-Range": "{tag}"}, 206},
	{"If-Range, exact date", map[string]string{"Range": "bytes=10-19", "If-Range": "{date}"}, 206},
	{"If-Range, exact date, RFC 850", map[string]string{"Range": "bytes=10-19", "If-Range": "{date850}"}, 206},
	{"If-Range, later date", map[string]string{"Range": "bytes=10-19", "If-Range": "{later}"}, 200},
	{"If-Range, older date", map[string]string{"Range": "bytes=10-19", "If-Range": "{older}"}, 200},
	{"If-Range, weak tag", map[string]string{"Range": "bytes=10-19", "If-Range": "W/{tag}"}, 200},
	{"If-Range, other tag", map[string]string{"Range": "bytes=10-19", "If-Range": `"other"`}, 200},
	{"If-Range, garbage", map[string]string{"Range": "bytes=10-19", "If-Range": "garbage"}, 200},
	{"If-Range, garbage, beyond the end", map[string]string{"Range": "bytes=1000-", "If-Range": "garbage"}, 200},
	{"If-Range, equal tag, beyond the end", map[string]string{"Range": "bytes=1000-", "If-Range": "{tag}"}, 416},
	{"If-Range alone", map[string]string{"If-Range": "{tag}"}, 200},
	{"If-None-Match *", map[string]string{"If-None-Match": "*"}, 304},
	{"If-None-Match ours", map[string]string{"If-None-Match": "{tag}"}, 304},
	{"If-None-Match ours, weak", map[string]string{"If-None-Match": "W/{tag}"}, 304},
	{"If-None-Match list", map[string]string{"If-None-Match": `"a,b", W/"c" ,{tag}`}, 304},
	{"If-None-Match ours and Range", map[string]string{"If-None-Match": "{tag}", "Range": "bytes=10-19"}, 304},
	{"If-None-Match differs", map[string]string{"If-None-Match": `"other"`}, 200},
	{"If-None-Match differs, same date", map[string]string{"If-None-Match": `"other"`, "If-Modified-Since": "{date}"}, 200},
	{"If-None-Match differs, Range", map[string]string{"If-None-Match": `"other"`, "Range": "bytes=10-19"}, 206},
	{"If-None-Match garbage", map[string]string{"If-None-Match": "garbage"}, 200},
	{"If-Modified-Since same", map[string]string{"If-Modified-Since": "{date}"}, 304},
	{"If-Modified-Since same and Range", map[string]string{"If-Modified-Since": "{date}", "Range": "bytes=10-19"}, 304},
	{"If-Modified-Since later", map[string]string{"If-Modified-Since": "{later}"}, 304},
	{"If-Modified-Since older", map[string]string{"If-Modified-Since": "{older}"}, 200},
	{"If-Modified-Since garbage", map[string]string{"If-Modified-Since": "yesterday"}, 200},
	{"If-Match ours", map[string]string{"If-Match": "{tag}"}, 200},
	{"If-Match *", map[string]string{"If-Match": "*"}, 200},
	{"If-Match list", map[string]string{"If-Match": `"other", {tag}`, "Range": "bytes=10-19"}, 206},
	{"If-Match other", map[string]string{"If-Match": `"other"`}, 412},
	{"If-Match weak", map[string]string{"If-Match": "W/{tag}"}, 412},
	{"If-Match other, Range", map[string]string{"If-Match": `"other"`, "Range": "bytes=10-19"}, 412},
	{"If-Match ours, older date", map[string]string{"If-Match": "{tag}", "If-Unmodified-Since": "{older}"}, 200},
	{"If-Unmodified-Since same", map[string]string{"If-Unmodified-Since": "{date}"}, 200},
	{"If-Unmodified-Since older", map[string]string{"If-Unmodified-Since": "{older}"}, 412},
	{"If-Unmodified-Since garbage", map[string]string{"If-Unmodified-Since": "x"}, 200},
}

// fillHeader returns the headers of a conditional request. It replaces {tag} by the file's ETag,
// and the other words in braces by the file's date or by dates an hour before or after it.
func fillHeader(header map[string]string, tag string, at time.Time) http.Header {
	date := func(t time.Time) string { return t.UTC().Format(http.TimeFormat) }
	words := strings.NewReplacer("{tag}", tag, "{date}", date(at), "{older}", date(at.Add(-time.Hour)), "{later}", date(at.Add(time.Hour)),
		"{date850}", at.UTC().Format("Monday, 02-Jan-06 15:04:05 GMT"))
	h := http.Header{}
	for k, v := range header {
		h.Set(k, words.Replace(v))
	}
	return h
}

func TestConditionalRequests(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Size: 1000})
	path := fmt.Sprintf("/api/stream/%d", f.ID)
	first := srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: token})
	tag := first.Header.Get("ETag")
	if len(tag) < 10 || tag[0] != '"' {
		t.Fatalf("the ETag %q is not strong", tag)
	}
	if got, want := first.Header.Get("Last-Modified"), f.Date.UTC().Format(http.TimeFormat); got != want {
		t.Errorf("Last-Modified %q, want %q", got, want)
	}
	for _, row := range conditions {
		t.Run(row.name, func(t *testing.T) {
			h := fillHeader(row.header, tag, f.Date)
			a := srv.Do(apitest.Call{Method: "GET", Path: path, Token: token, Header: h})
			if a.StatusCode != row.status {
				t.Fatalf("the response has status %d, want %d", a.StatusCode, row.status)
			}
			switch row.status {
			case 206:
				checkBytes(t, f, a, 10, 19)
			case 200:
				checkBytes(t, f, a, 0, 999)
			case 304:
				// When a cache gets a response with status 304, it copies the headers to the
				// response that it has stored. So ETag, Cache-Control, Vary and
				// Content-Security-Policy must be the same as in the response with status 200.
				for _, name := range []string{"ETag", "Cache-Control", "Vary", "Content-Security-Policy"} {
					if a.Header.Get(name) != first.Header.Get(name) {
						t.Errorf("the response with status 304 has the header %s %q, but that with status 200 has %q",
							name, a.Header.Get(name), first.Header.Get(name))
					}
				}
			}
			head := srv.Do(apitest.Call{Method: "HEAD", Path: path, Token: token, Header: h})
			want := row.status
			if want == 206 || want == 416 {
				want = 200
			}
			if head.StatusCode != want || len(head.Bytes) > 0 {
				t.Errorf("HEAD: got status %d with %d bytes, want %d without bytes", head.StatusCode, len(head.Bytes), want)
			}
		})
	}
}

func TestRepeatedIfRangeIsIgnored(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Size: 1000})
	path := fmt.Sprintf("/api/stream/%d", f.ID)
	tag := srv.WantStatus(200, apitest.Call{Method: "HEAD", Path: path, Token: token}).Header.Get("ETag")
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: token, Header: http.Header{"Range": {"bytes=10-19"}, "If-Range": {tag, tag}}})
}
