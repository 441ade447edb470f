package httpbody

import (
	"bufio"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestLargeBody calls SetLarge directly, because only 32-bit programs use it. All requests use
// one connection.
func TestLargeBody(t *testing.T) {
	needs.RaceDetector(t)
	const content = "the bytes of a film"
	client, server := net.Pipe()
	served := make(chan error)
	go func() {
		served <- fasthttp.ServeConn(server, func(rc *fasthttp.RequestCtx) {
			length := int64(len(content))
			if string(rc.Path()) == "/4GiB" {
				length = 4 << 30
			}
			SetLarge(rc, io.NopCloser(strings.NewReader(content)), length)
		})
	}()
	defer func() { client.Close(); <-served }()
	_ = client.SetDeadline(time.Now().Add(wait.Limit))
	responses := bufio.NewReader(client)
	for _, c := range []struct {
		method, path string
		length       int64
		body         string
		err          error
	}{
		{"GET", "/small", int64(len(content)), content, nil},
		{"HEAD", "/4GiB", 4 << 30, "", nil},
		{"GET", "/4GiB", 4 << 30, content, io.ErrUnexpectedEOF}, // the body is too short, so the server must close the connection
	} {
		if _, err := io.WriteString(client, c.method+" "+c.path+" HTTP/1.1\r\nHost: node\r\n\r\n"); err != nil {
			t.Fatal(err)
		}
		response, err := http.ReadResponse(responses, &http.Request{Method: c.method})
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(response.Body)
		if response.ContentLength != c.length || string(body) != c.body || !errors.Is(err, c.err) {
			t.Errorf("%s %s: got the length %d, the body %q and the error %v, want %d, %q and %v",
				c.method, c.path, response.ContentLength, body, err, c.length, c.body, c.err)
		}
	}
}
