package api_test

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/peer"
	"github.com/teleplay/teleplay/ring"
)

// connectToLeader returns the Peers through which a follower reaches the leader, with real TLS
// connections between the two nodes.
func connectToLeader(t *testing.T, leaderAPI *api.API) *api.Peers {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	leader, err := ring.OpenIdentity(t.TempDir())
	must(t, err)
	follower, err := ring.OpenIdentity(t.TempDir())
	must(t, err)
	find := func(string) (string, [32]byte, bool) { return ln.Addr().String(), leader.Fingerprint(), true }
	trusted := func([32]byte) bool { return true }
	from := peer.New(peer.Options{Certificate: follower.Certificate(), Trusted: trusted, Find: find})
	to := peer.New(peer.Options{
		Certificate: leader.Certificate(), Trusted: trusted, Find: find, API: api.ForwardedHandler(func() *api.API { return leaderAPI }), Grace: time.Second,
		Calls: map[string]peer.CallHandler{
			"ended":  func(ctx context.Context, _ [32]byte, _ []byte) ([]byte, error) { return leaderAPI.EndedSessions(ctx) },
			"people": func(ctx context.Context, _ [32]byte, _ []byte) ([]byte, error) { return leaderAPI.JoinedPeople(ctx) },
			"beside": func(ctx context.Context, _ [32]byte, b []byte) ([]byte, error) { return leaderAPI.FilesBeside(ctx, b) },
			"links":  func(ctx context.Context, _ [32]byte, b []byte) ([]byte, error) { return leaderAPI.EndedLinks(ctx, b) },
		},
	})
	ctx, stop := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- to.Run(ctx, ln) }()
	t.Cleanup(func() { stop(); must(t, <-done) })
	call := func(ctx context.Context, node, name string, body []byte) ([]byte, error) {
		return from.Call(context.WithoutCancel(ctx), node, name, body) // on a busy machine, the follower would take the leader for frozen
	}
	return &api.Peers{Leader: func() (string, bool) { return "leader", true }, Call: call, Forward: from.Forward}
}

// followerOverNetwork starts a new leader and a follower that forwards requests to it over real TLS
// connections. change changes the options of both.
func (srv *testServer) followerOverNetwork(change func(*options)) *testServer {
	return srv.anotherNode(func(o *options) {
		o.Grace = 2 * wait.Limit // so long that the test notices if the shutdown of a node waits for open event streams
		change(o)
		leader, _, _ := srv.run(*o)
		o.Catalog, o.Peers = nil, connectToLeader(srv.t, leader)
	})
}

// When a client of a follower disconnects, its event stream soon ends at the leader too, and no
// longer counts towards the user's limit. An open event stream does not delay the shutdown of the
// follower.
func TestForwardedEventsEndWithClient(t *testing.T) {
	srv := newTestServer(t)
	other := srv.followerOverNetwork(func(o *options) { o.Limits.EventStreams = 1 })
	events := call{method: "GET", path: "/api/events", token: srv.login(srv.ada).AccessToken}
	open := func() (a response) {
		wait.Until(t, "the closed stream no longer counts towards the limit", func() bool {
			a = other.raw(events)
			if a.StatusCode != 200 {
				_ = a.Body.Close()
			}
			return a.StatusCode == 200
		})
		_, err := io.ReadFull(a.Body, make([]byte, len(": hello\n")))
		must(t, err)
		return a
	}
	_ = open().Body.Close()
	last := open()
	defer last.Body.Close()
	must(t, other.stop())
}

// A follower responds to unusual requests with the same status as the leader. No request of a
// client may break the connection between the two nodes.
func TestForwardUnusualRequests(t *testing.T) {
	srv := newTestServer(t)
	other := srv.followerOverNetwork(func(*options) {})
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
			for i, addr := range []string{srv.addr, other.addr} {
				c, err := net.Dial("tcp", addr)
				must(t, err)
				defer c.Close()
				must(t, c.SetDeadline(time.Now().Add(wait.Limit)))
				_, err = io.WriteString(c, head)
				must(t, err)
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
