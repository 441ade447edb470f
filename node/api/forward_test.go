package api_test

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// When a client of a follower disconnects, its event stream soon ends at the leader too, and no
// longer counts towards the user's limit. An open event stream does not delay the shutdown of the
// follower.
func TestForwardedEventsEndWithClient(t *testing.T) {
	srv := newTestServer(t)
	other := srv.FollowerOverNetwork(func(o *apitest.Options) { o.Limits.EventStreams = 1 })
	events := apitest.Call{Method: "GET", Path: "/api/events", Token: srv.Login(srv.Ada).AccessToken}
	open := func() (a apitest.Response) {
		wait.Until(t, "the closed stream no longer counts towards the limit", func() bool {
			a = other.Raw(events)
			if a.StatusCode != 200 {
				_ = a.Body.Close()
			}
			return a.StatusCode == 200
		})
		_, err := io.ReadFull(a.Body, make([]byte, len(": hello\n")))
		check.OK(t, err)
		return a
	}
	_ = open().Body.Close()
	last := open()
	defer last.Body.Close()
	check.OK(t, other.Stop())
}

// A follower responds to unusual requests with the same status as the leader. No request of a
// client may break the connection between the two nodes.
func TestForwardUnusualRequests(t *testing.T) {
	srv := newTestServer(t)
	other := srv.FollowerOverNetwork(func(*apitest.Options) {})
	for name, head := range map[string]string{
		"GET with chunked encoding and no chunk":  "GET /api/files HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
		"GET with a body":                         "GET /api/files HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\n\r\nabc",
		"GET with chunks":                         "GET /api/files HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n0\r\n\r\n",
		"POST with chunks":                        "POST /api/folders HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n",
		"POST with chunked encoding and no chunk": "POST /api/folders HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
		"with Expect":                             "POST /api/folders HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n{}",
		"with Upgrade":                            "GET /api/files HTTP/1.1\r\nHost: x\r\nConnection: Upgrade, Tp-Client\r\nUpgrade: websocket\r\n\r\n",
		"HTTP/1.0":                                "GET /api/files HTTP/1.0\r\nHost: x\r\n\r\n",
		"without a host":                          "GET /api/files HTTP/1.1\r\nHost:\r\n\r\n",
		"path with double slashes":                "GET //h//api/files HTTP/1.1\r\nHost: x\r\n\r\n",
		"dots":                                    "GET /../../setup/../api/files HTTP/1.1\r\nHost: x\r\n\r\n",
		"large header":                            "GET /api/files HTTP/1.1\r\nHost: x\r\nCookie: other=" + strings.Repeat("x", 15<<10) + "\r\n\r\n",
		"with the headers that nodes use":         "GET /api/files HTTP/1.1\r\nHost: x\r\nTp-Client: https 127.0.0.1\r\nTp-Hop: 7\r\nTp-Grant: 1\r\n\r\n",
	} {
		t.Run(name, func(t *testing.T) {
			answers := [2]int{}
			for i, addr := range []string{srv.Addr, other.Addr} {
				c, err := net.Dial("tcp", addr)
				check.OK(t, err)
				defer c.Close()
				check.OK(t, c.SetDeadline(time.Now().Add(wait.Limit)))
				_, err = io.WriteString(c, head)
				check.OK(t, err)
				r := bufio.NewReader(c)
				res, err := http.ReadResponse(r, nil)
				if err == nil && res.StatusCode == 100 {
					res, err = http.ReadResponse(r, nil)
				}
				if err != nil {
					t.Errorf("node %d (0 = the leader, 1 = the follower) does not respond: %v", i, err)
					continue
				}
				answers[i] = res.StatusCode
			}
			if answers[0] != answers[1] {
				t.Errorf("the leader responds with status %d, the follower with status %d", answers[0], answers[1])
			}
		})
	}
}
