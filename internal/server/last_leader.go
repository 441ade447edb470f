package server

import (
	"context"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/ring"
)

// rememberLeader notes each new leader until ctx ends. The note is in the data directory, because gossip forgets a machine
// after ten minutes, and at a restart.
func (c *cluster) rememberLeader(ctx context.Context) {
	c.lastLeader.Store(new(c.machines.settings.ReadLastLeader()))
	c.waitGossip(ctx, func() bool {
		id, _ := c.leader()
		if m := c.member(id); claimsLead(m) {
			c.noteLastLeader(config.LastLeader{ID: id, Name: m.Name})
		}
		return false
	})
}

func (c *cluster) noteLastLeader(leader config.LastLeader) {
	if leader.ID == c.self {
		leader = config.LastLeader{}
	}
	if *c.lastLeader.Swap(&leader) == leader {
		return
	}
	if err := c.machines.settings.SaveLastLeader(leader); err != nil {
		c.log.Warn("cannot note the leader in the data directory, so this node may not know its name after a restart", "err", err)
	}
}

// absentLeader implements api.Peers.AbsentLeader.
func (c *cluster) absentLeader() string {
	last := c.lastLeader.Load()
	if last == nil {
		return ""
	}
	leader, _ := c.leader()
	if m := c.member(last.ID); m.ID != "" && m.State != ring.Gone && leader != last.ID {
		return "" // the machine runs, but does not lead: it may be starting, or its database may be down
	}
	return last.Name
}
