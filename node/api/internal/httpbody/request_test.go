package httpbody

import (
	"bytes"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/node/api/internal/clientconn"
)

// scriptedConn is a client that has sent all its bytes. They arrive in pieces of random lengths.
type scriptedConn struct {
	net.Conn
	sent     *bytes.Reader
	random   *rand.Rand
	maxPiece int
}

func (c scriptedConn) Read(p []byte) (int, error) {
	return c.sent.Read(p[:min(len(p), 1+c.random.IntN(c.maxPiece))])
}
func (scriptedConn) Write(p []byte) (int, error)     { return len(p), nil }
func (scriptedConn) Close() error                    { return nil }
func (scriptedConn) RemoteAddr() net.Addr            { return &net.TCPAddr{} }
func (scriptedConn) SetReadDeadline(time.Time) error { return nil }

// requestsIn returns the path and the body of each request that a server finds in the bytes of a connection. With
// streams it reads them as the API does, and without as fasthttp alone does.
func requestsIn(sent []byte, seed uint64, streams bool) (requests []string) {
	var c net.Conn = scriptedConn{sent: bytes.NewReader(sent), random: rand.New(rand.NewPCG(seed, 1)), maxPiece: 1 << (seed % 14)}
	server := &fasthttp.Server{ReduceMemoryUsage: true, DisablePreParseMultipartForm: true,
		MaxRequestBodySize: MaxRequest, Logger: slog.NewLogLogger(slog.DiscardHandler, slog.LevelDebug)}
	server.Handler = func(rc *fasthttp.RequestCtx) {
		requests = append(requests, fmt.Sprintf("%s %s", rc.RequestURI(), rc.PostBody()))
	}
	if streams {
		c, server.HeaderReceived = &clientconn.RequestConn{Conn: c}, HidePiece
		server.Handler = func(rc *fasthttp.RequestCtx) {
			var b Request
			defer b.Close(rc)
			if b.Open(rc, true) != nil {
				return
			}
			if body, err := io.ReadAll(&b); err == nil {
				requests = append(requests, fmt.Sprintf("%s %s", rc.RequestURI(), body))
			}
		}
	}
	_ = server.ServeConn(c)
	return requests
}

// randomRequests returns requests in all forms, and what requestsIn must return for them. Their bodies look like
// requests too.
func randomRequests(seed uint64) (sent []byte, want []string) {
	random := rand.New(rand.NewPCG(seed, 2))
	oneOf := func(texts ...string) string { return texts[random.IntN(len(texts))] }
	for range 4 {
		var parts []string
		for range random.IntN(5) {
			parts = append(parts, oneOf("\n", "\r", "\r\n\r\n", "0\r\n\r\n", "GET /hidden HTTP/1.1\r\nHost: x\r\n\r\n", strings.Repeat("x", 5000)))
		}
		body, path := strings.Join(parts, ""), oneOf("/api/uploads/5", "/api/uploads/6", "/api/files/5")
		want = append(want, path+" "+body)
		sent = fmt.Appendf(sent, "PATCH %s HTTP/1.1\r\nHost: x\r\n%s", path, oneOf("", "Tp-Length: 3\r\n", "Expect: 100-continue\r\n"))
		if random.IntN(2) == 0 {
			sent = fmt.Appendf(sent, "Content-Length: %d\r\n\r\n%s", len(body), body)
			continue
		}
		sent = append(sent, "Transfer-Encoding: chunked\r\n\r\n"...)
		for _, part := range parts {
			sent = fmt.Appendf(sent, "%x\r\n%s\r\n", len(part), part)
		}
		sent = fmt.Appendf(sent, "0\r\n%s", oneOf("\r\n", "Tp-Length: 3\r\n\r\n", "A: b\n\n"))
	}
	return append(sent, "GET /last HTTP/1.1\r\nHost: x\r\n\r\n"...), append(want, "/last ")
}

func TestRequestsKeepTheirBorders(t *testing.T) {
	for seed := range uint64(300) {
		sent, want := randomRequests(seed)
		if got := requestsIn(sent, seed, true); !slices.Equal(got, want) {
			t.Fatalf("seed %d: the server has found\n%.60q, want\n%.60q", seed, got, want)
		}
	}
}

// One of the two servers may end a connection with bad bytes earlier, but they never find different requests.
func FuzzRequestBorders(f *testing.F) {
	for seed := range uint64(8) {
		sent, _ := randomRequests(seed)
		f.Add(sent, seed)
	}
	f.Fuzz(func(t *testing.T, sent []byte, seed uint64) {
		got, want := requestsIn(sent, seed, true), requestsIn(sent, seed, false)
		if n := min(len(got), len(want)); !slices.Equal(got[:n], want[:n]) {
			t.Errorf("the API finds %.60q, and fasthttp %.60q", got, want)
		}
	})
}
