package cluster

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/keep"
)

// viewersCall tells the leader how far each player has got, as a byte offset. It covers the players that stream a film steadily from the calling node.
const viewersCall Call[[]keep.Reading, None] = "viewers"

// viewersTimeout is the timeout of a viewersCall. There is no retry, because the next report replaces a lost one.
const viewersTimeout = 3 * time.Second

// ReportViewers tells the leader the current byte offset of each player that is streaming from this node.
func (c *Cluster) ReportViewers(ctx context.Context, readings []keep.Reading) {
	ctx, cancel := context.WithTimeout(ctx, viewersTimeout)
	defer cancel()
	if _, err := viewersCall.AskLeader(ctx, c, readings); err != nil {
		c.Log.Debug("reporting viewers to the leader failed", "err", err)
	}
}

// AnswerViewers registers the leader's handler for viewersCall, which passes the players' positions to the given keep.Watchers.
func (c *Cluster) AnswerViewers(calls LeaderCalls, watchers *keep.Watchers) {
	viewersCall.Handle(calls, func(_ context.Context, from string, readings []keep.Reading) (None, error) {
		if from == "" {
			watchers.Read("", readings)
		} else if m := c.Member(from); m.ID != "" {
			watchers.Read(m.Site, readings)
		}
		return None{}, nil
	})
}
