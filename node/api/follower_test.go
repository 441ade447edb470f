package api_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
)

// A leader and a follower in a cluster respond to requests like a node that runs alone.
func TestAllNodesRespondAlike(t *testing.T) {
	defer func() { nodeRole = apitest.SingleNode }()
	nodeRole = apitest.LeaderNode
	t.Run("leader/old apps", TestRecordedCalls)
	nodeRole = apitest.FollowerNode
	for name, test := range map[string]func(*testing.T){
		"old apps": TestRecordedCalls, "rights": TestPermissions, "tokens": TestInvalidAccessTokens,
		"ranges": TestRangesOfAFile, "whole files": TestWholeFiles, "HEAD": TestHeadIsGetWithoutBytes, "methods": TestOtherMethodsOnStream,
	} {
		t.Run("follower/"+name, test)
	}
}

// TestNoLeader checks how a follower responds while no node leads. Streams with a ticket still
// work. A request that reads waits a short time for a new leader, and a request that writes gets an
// error at once. A token refresh gets no response, because old apps log out at any response that is
// not a new token.
func TestNoLeader(t *testing.T) {
	var hasLeader, leaderComes atomic.Bool
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Name: "a.mkv", Size: 100, Date: time.Unix(1_700_000_000, 0)})
	ticket := apitest.Decode[struct{ Ticket string }](t,
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: fmt.Sprintf("/api/files/%d/ticket", f.ID), Token: token})).Ticket
	other := srv.AnotherNode(func(o *apitest.Options) {
		o.Catalog = nil
		o.Peers = &api.Peers{
			Leader: func() (string, bool) {
				if leaderComes.Load() { // right after this question
					return "leader", hasLeader.Swap(true)
				}
				return "leader", hasLeader.Load()
			},
			Call: srv.CallLeader, AbsentLeader: func() string { return "nas" },
			Forward: func(_ context.Context, _, _ string, _ *fasthttp.Request, resp *fasthttp.Response) error {
				resp.SetStatusCode(200)
				resp.SetBodyString("the leader's word")
				return nil
			},
		}
		hasLeader.Store(true)
	})
	api.ShortenWaits(other.API)
	film := apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, ticket)}
	wait.Until(t, "the node knows which login sessions have ended", func() bool { return other.Do(film).StatusCode != 503 })
	hasLeader.Store(false)
	if a := other.WantStatus(200, film); len(a.Bytes) != 100 {
		t.Errorf("a stream with a ticket has %d bytes, want 100", len(a.Bytes))
	}
	for method, path := range map[string]string{"GET": "/api/files", "POST": "/api/folders"} {
		a := other.WantStatus(503, apitest.Call{Method: method, Path: path, Token: token})
		if !strings.Contains(string(a.Bytes), `"no_leader"`) || a.Header.Get("Retry-After") != "2" {
			t.Errorf("%s without a leader: got %s %v, want no_leader and Retry-After: 2", method, a.Bytes, a.Header)
		}
		if !strings.Contains(string(a.Bytes), "The machine nas has the library") {
			t.Errorf("%s without a leader: got %s, want the name of its machine", method, a.Bytes)
		}
	}
	for _, login := range []string{token, token + "x", ""} {
		for _, public := range []http.Header{nil, {"X-Forwarded-For": {"203.0.113.7"}}} {
			a := other.WantStatus(503, apitest.Call{Method: "POST", Path: "/api/folders", Token: login, Header: public})
			if strings.Contains(string(a.Bytes), "machine nas") != (login == token || public == nil) {
				t.Errorf("with the token %q and %v: got %s, want the machine's name only at home or with a login", login, public, a.Bytes)
			}
		}
	}
	res, err := other.Client.Post("http://"+other.Addr+"/api/auth/refresh", "application/json", strings.NewReader(`{"refresh_token":"x"}`))
	if err == nil {
		b, _ := io.ReadAll(res.Body)
		_ = res.Body.Close()
		t.Errorf("a refresh without a leader got a response: %d %s", res.StatusCode, b)
	} else if !errors.Is(err, io.EOF) {
		t.Error(err)
	}
	leaderComes.Store(true)
	if a := other.Raw(apitest.Call{Method: "GET", Path: "/api/files", Token: token}); a.StatusCode != 200 {
		t.Errorf("a request that waited for a leader got status %d although a node became the leader in time", a.StatusCode)
	}
}

// followerWith starts a new leader and a follower. Instead of forwarding a request to the leader,
// the follower calls forward. n is the number of the forwarded request, counted from 1, and ask is
// the leader's handler. The functions in change change only the leader's options.
func followerWith(
	srv *apitest.Server,
	forward func(n int, ask fasthttp.RequestHandler, req *fasthttp.Request, resp *fasthttp.Response) error,
	change ...func(*apitest.Options),
) *apitest.Server {
	n := 0
	other := srv.AnotherNode(func(o *apitest.Options) {
		there := *o
		for _, c := range change {
			c(&there)
		}
		leader, _, _ := srv.Run(there)
		o.Catalog = nil
		o.Peers = &api.Peers{
			Leader: func() (string, bool) { return "leader", true },
			Call:   srv.CallLeader,
			Forward: func(_ context.Context, _, client string, req *fasthttp.Request, resp *fasthttp.Response) error {
				n++
				return forward(n, func(rc *fasthttp.RequestCtx) {
					rc.Request.Header.Set("Tp-Client", client)
					api.ForwardedHandler(func() *api.API { return leader })(rc)
				}, req, resp)
			},
		}
	})
	return other
}

// forwardDirectly passes a request to the leader without a network.
func forwardDirectly(_ int, leader fasthttp.RequestHandler, req *fasthttp.Request, resp *fasthttp.Response) error {
	var rc fasthttp.RequestCtx
	rc.Init(req, nil, nil)
	leader(&rc)
	rc.Response.CopyTo(resp)
	return nil
}

// If the leader's response to a token refresh is lost, the user stays logged in: the follower sends
// the refresh again and gets the same new token. Old apps would log out at any other response.
func TestRefreshWithLostResponse(t *testing.T) {
	srv := newTestServer(t)
	body := map[string]any{"refresh_token": srv.Login(srv.Ada).RefreshToken}
	other := followerWith(srv, func(n int, leader fasthttp.RequestHandler, req *fasthttp.Request, resp *fasthttp.Response) error {
		if err := forwardDirectly(n, leader, req, resp); n > 1 {
			return err
		}
		resp.Reset()
		return teleplay.Fail(teleplay.ErrUnavailable, "unanswered", "The response was lost.")
	})
	got := apitest.Decode[apitest.Login](t, other.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/refresh", Body: body}))
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: got.AccessToken})
}

// A player can play a film if its request has a valid login, even if the ticket in the URL belongs
// to an ended login session.
func TestExpiredTicketWithLogin(t *testing.T) {
	srv := newTestServer(t)
	token, f := srv.Login(srv.Ada).AccessToken, srv.Add(srv.Ada, teleplay.File{Size: 100})
	old := srv.Login(srv.Ada).AccessToken
	ticket := apitest.Decode[struct{ Ticket string }](t,
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: fmt.Sprintf("/api/files/%d/ticket", f.ID), Token: old})).Ticket
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: old})
	film := apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, ticket), Token: token}
	srv.WantStatus(200, film)
	other := followerWith(srv, forwardDirectly)
	other.WantStatus(200, film)
	film.Token = ""
	other.WantError(401, "session_revoked", film)
}

// A follower that does not know the leader's new JWT_SECRET yet can still send films. If the leader
// does not know the follower's secret, the client gets an error, and never the ticket that the
// leader has made for the follower.
func TestGrantWithAnotherSecret(t *testing.T) {
	srv := newTestServer(t)
	f := srv.Add(srv.Ada, teleplay.File{Size: 100})
	for status, previous := range map[int][]byte{200: []byte("a secret of at least thirty-two bytes"), 503: nil} {
		other := followerWith(srv, forwardDirectly, func(o *apitest.Options) {
			o.JWTSecret, o.JWTSecretPrevious = []byte("another secret of at least 32 bytes"), previous
		})
		a := other.WantStatus(status, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: other.Login(srv.Ada).AccessToken})
		if got := a.Header.Get("Tp-Grant"); got != "" {
			t.Errorf("the client got the ticket %s that the leader has made for the follower", got)
		}
	}
}

// A request to a leader that no longer responds waits only until another node leads. A request that
// reads is then sent to the new leader. A request that writes gets an error, because the old leader
// may already have made the change.
func TestFrozenLeaderIsReplaced(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	for method, status := range map[string]int{"GET": 200, "POST": 503} {
		var leader atomic.Int32
		other := srv.AnotherNode(func(o *apitest.Options) {
			o.Catalog = nil
			o.Peers = &api.Peers{
				Leader: func() (string, bool) { return fmt.Sprint(leader.Load()), true },
				Call:   func(context.Context, string, string, []byte) ([]byte, error) { return []byte("null"), nil },
				Forward: func(ctx context.Context, node, _ string, _ *fasthttp.Request, resp *fasthttp.Response) error {
					if node == "0" {
						leader.Store(1)
						<-ctx.Done()
						return ctx.Err()
					}
					resp.SetBodyString("the next one's word")
					return nil
				},
			}
		})
		a := other.Raw(apitest.Call{Method: method, Path: "/api/folders", Token: token})
		body, _ := io.ReadAll(a.Body)
		_ = a.Body.Close()
		if a.StatusCode != status || (status == 503 && !strings.Contains(string(body), "Another node has taken over")) {
			t.Errorf("%s request while the leader is frozen: got status %d, want %d: %s", method, a.StatusCode, status, body)
		}
	}
}

// If the leader does not respond and no other node can lead, a request that writes gets an error
// within a second. A request that reads gets an error when it has waited long enough for a leader.
func TestSilentLeader(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	other := srv.AnotherNode(func(o *apitest.Options) {
		o.Catalog = nil
		o.Peers = &api.Peers{
			Leader: func() (string, bool) { return "leader", true },
			Call: func(ctx context.Context, _, name string, _ []byte) ([]byte, error) {
				if name == "ended" || name == "people" || name == "locked" { // a starting follower waits for the access lists
					return []byte("null"), nil
				}
				<-ctx.Done()
				return nil, ctx.Err()
			},
			Forward: func(ctx context.Context, _, _ string, _ *fasthttp.Request, _ *fasthttp.Response) error {
				<-ctx.Done()
				return ctx.Err()
			},
		}
	})
	api.ShortenWaits(other.API)
	for _, method := range []string{"GET", "POST"} {
		other.WantError(503, "no_leader", apitest.Call{Method: method, Path: "/api/folders", Token: token})
	}
}
