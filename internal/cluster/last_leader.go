package cluster

import (
	"context"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/ring"
)

// rememberLeader saves the id and name of each new leader in the data directory, until ctx ends. This lets error messages name a leader that is offline.
// Gossip is not enough for that: it forgets an offline machine after ten minutes, or when this node restarts.
func (c *Cluster) rememberLeader(ctx context.Context) {
	c.WaitGossip(ctx, func() bool {
		id, _ := c.Leader()
		if m := c.Member(id); ClaimsLead(m) {
			c.noteLastLeader(config.LastLeader{ID: id, Name: m.Name})
		}
		return false
	})
}

func (c *Cluster) noteLastLeader(leader config.LastLeader) {
	if leader.ID == c.Self {
		leader = config.LastLeader{}
	}
	if *c.lastLeader.Swap(&leader) == leader {
		return
	}
	if err := c.Settings.SaveLastLeader(leader); err != nil {
		c.Log.Warn("cannot note the leader in the data directory, so this node may not know its name after a restart", "err", err)
	}
}

// absentLeader returns the name of the last known leader, for the error that clients get when no leader answers. It returns "" if no such leader is
// known, or if that machine is running but no longer leads.
func (c *Cluster) absentLeader() string {
	last := c.lastLeader.Load()
	leader, _ := c.Leader()
	if m := c.Member(last.ID); m.ID != "" && m.State != ring.Gone && leader != last.ID {
		return "" // the machine runs, but does not lead: it may be starting, or its database may be down
	}
	return last.Name
}
