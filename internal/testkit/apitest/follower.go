package apitest

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/peer"
	"github.com/teleplay/teleplay/ring"
)

// CallLeader returns the leader's answer to a follower's call about ended login sessions, allowed people or open files.
func (srv *Server) CallLeader(ctx context.Context, _, name string, body []byte) ([]byte, error) {
	ctx = context.WithoutCancel(ctx) // on a busy machine, the follower would take the leader for frozen
	switch name {
	case "locked":
		return srv.Leader.LockedSessions()
	case "people":
		return srv.Leader.JoinedPeople(ctx)
	case "uses":
		return srv.Leader.EndedUses(ctx, body)
	}
	return srv.Leader.EndedSessions(ctx)
}

// ConnectToLeader returns the Peers through which a follower reaches the leader, with real TLS
// connections between the two nodes.
func ConnectToLeader(t *testing.T, leaderAPI *api.API) *api.Peers {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	check.OK(t, err)
	leader, err := ring.OpenIdentity(t.TempDir())
	check.OK(t, err)
	follower, err := ring.OpenIdentity(t.TempDir())
	check.OK(t, err)
	find := func(string) (string, [32]byte, bool) { return ln.Addr().String(), leader.Fingerprint(), true }
	trusted := func([32]byte) bool { return true }
	from := peer.New(peer.Options{Certificate: follower.Certificate(), Trusted: trusted, Find: find})
	calls := map[string]peer.CallHandler{
		"ended":  func(ctx context.Context, _ [32]byte, _ []byte) ([]byte, error) { return leaderAPI.EndedSessions(ctx) },
		"locked": func(context.Context, [32]byte, []byte) ([]byte, error) { return leaderAPI.LockedSessions() },
		"people": func(ctx context.Context, _ [32]byte, _ []byte) ([]byte, error) { return leaderAPI.JoinedPeople(ctx) },
		"beside": func(ctx context.Context, _ [32]byte, b []byte) ([]byte, error) { return leaderAPI.FilesBeside(ctx, b) },
		"uses":   func(ctx context.Context, _ [32]byte, b []byte) ([]byte, error) { return leaderAPI.EndedUses(ctx, b) },
	}
	to := peer.New(peer.Options{
		Certificate: leader.Certificate(), Trusted: trusted, Find: find, API: api.ForwardedHandler(func() *api.API { return leaderAPI }), Grace: time.Second,
		Calls: func(name string) peer.CallHandler { return calls[name] },
	})
	ctx, stop := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- to.Run(ctx, ln) }()
	t.Cleanup(func() { stop(); check.OK(t, <-done) })
	call := func(ctx context.Context, node, name string, body []byte) ([]byte, error) {
		return from.Call(context.WithoutCancel(ctx), node, name, body) // on a busy machine, the follower would take the leader for frozen
	}
	return &api.Peers{Leader: func() (string, bool) { return "leader", true }, Call: call, Forward: from.Forward}
}

// completePeers fills what most tests leave out: the node knows no other followers and no sites, and may serve.
func completePeers(p api.Peers) *api.Peers {
	if p.Others == nil {
		p.Others = func() []string { return nil }
	}
	if p.CheckServing == nil {
		p.CheckServing = func() error { return nil }
	}
	if p.SiteOf == nil {
		p.SiteOf = func(string) string { return "" }
	}
	if p.AbsentLeader == nil {
		p.AbsentLeader = func() string { return "" }
	}
	return &p
}

// FollowerOverNetwork starts a new leader and a follower that forwards requests to it over real TLS
// connections. change changes the options of both.
func (srv *Server) FollowerOverNetwork(change func(*Options)) *Server {
	return srv.AnotherNode(func(o *Options) {
		o.Grace = 2 * wait.Limit // so long that the test notices if the shutdown of a node waits for open event streams
		change(o)
		leader, _, _ := srv.Run(*o)
		o.Catalog, o.Peers = nil, ConnectToLeader(srv.T, leader)
	})
}

var ErrOffline = errors.New("the catalog is unavailable")
