package server

import (
	"context"
	"errors"

	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// backupState returns the state of the backups if this node leads.
func (c *cluster) backupState(ctx context.Context) (teleplay.BackupState, error) {
	if l := c.leading(); l != nil {
		return l.DB.BackupState(ctx)
	}
	return teleplay.BackupState{}, errNotLeading
}

// fetchBackups keeps the newest backups on this node's disk while another node leads, until ctx ends.
func (c *cluster) fetchBackups(ctx context.Context) {
	call := func(ctx context.Context, body []byte) ([]byte, error) {
		leader, ok := c.leader()
		if !ok || leader == c.self {
			return nil, errors.New("no other node leads")
		}
		return c.wire.Call(ctx, leader, "backup", body)
	}
	homecopy.Follower{Dir: c.backups.Dir, Node: c.backups.Node, Call: call, Log: c.log}.Run(ctx)
}
