package cluster

import (
	"context"
	"time"

	api "github.com/teleplay/teleplay/node/api"
)

// streamGrace is the longest that running streams can continue after a node of a cluster was told to stop.
// A film that is nearly over can finish in this time. The players of other films switch to another node.
const streamGrace = 30 * time.Second

// WithPeers adds the options that the API needs to work with other nodes. For a standalone node, it adds nothing.
func (c *Cluster) WithPeers(o api.Options) api.Options {
	if c.Ring != nil {
		o.Peers = &api.Peers{
			Leader: c.Leader, Forward: c.Wire.Forward, Call: c.Wire.Call, Others: c.otherNodes, CheckServing: c.gate.check,
			SiteOf: func(node string) string { return c.Member(node).Site }, AbsentLeader: c.absentLeader,
		}
		o.Grace, o.Drain = streamGrace, c.drain
	}
	return o
}

// ServeAPI passes two kinds of requests from other nodes to the given API: forwarded client requests, and the calls listed below.
func (c *Cluster) ServeAPI(a *api.API) {
	for name, handle := range map[Call[[]byte, []byte]]func(context.Context, []byte) ([]byte, error){
		"ended":   func(ctx context.Context, _ []byte) ([]byte, error) { return a.EndedSessions(ctx) },
		"locked":  func(context.Context, []byte) ([]byte, error) { return a.LockedSessions() },
		"people":  func(ctx context.Context, _ []byte) ([]byte, error) { return a.JoinedPeople(ctx) },
		"refresh": func(ctx context.Context, _ []byte) ([]byte, error) { return nil, a.RefreshAccess(ctx) },
		"beside":  a.FilesBeside,
		"uses":    a.EndedUses,
	} {
		name.Handle(c, func(ctx context.Context, _ string, body []byte) ([]byte, error) { return handle(ctx, body) })
	}
	c.handlers.byName.Store(clientRequests, a)
}
