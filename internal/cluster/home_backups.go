package cluster

import (
	"context"
	"errors"

	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/ring"
)

// backupCall asks the leader for its newest backup, or for a piece of it.
const backupCall Call[[]byte, []byte] = "backup"

// OfferBackups registers the handler from which followers fetch the newest backup. The returned value tracks which nodes have that backup.
func (c *Cluster) OfferBackups(calls LeaderCalls, state func(context.Context) (teleplay.BackupState, error)) *homecopy.Leader {
	offers := &homecopy.Leader{Dir: homecopy.In(string(c.Settings.DataDir)), Node: c.Settings.Name(), State: state}
	calls.register(string(backupCall), offers.Handle)
	return offers
}

// fetchBackups copies the leader's newest backups to this node's disk while this node is a follower, until ctx ends.
func (c *Cluster) fetchBackups(ctx context.Context) {
	call := func(ctx context.Context, body []byte) ([]byte, error) {
		if c.Leads() {
			return nil, errors.New("no other node leads")
		}
		return backupCall.AskLeader(ctx, c, body)
	}
	homecopy.Follower{Dir: homecopy.In(string(c.Settings.DataDir)), Node: c.Settings.Name(), Call: call, Log: c.Log}.Run(ctx)
}

// pieceCall asks a node, whether leader or follower, for a piece of a backup file on that node's disk.
const pieceCall Call[[]byte, []byte] = "backup-piece"

func (c *Cluster) answerPieceCalls() {
	pieceCall.Handle(c, func(_ context.Context, _ string, body []byte) ([]byte, error) {
		return homecopy.In(string(c.Settings.DataDir)).HandleRead(body)
	})
}

// CollectBackups runs on the leader until ctx ends. It fetches from the followers any backups that are newer than the last backup known to the leader's
// database. This lets a leader with an outdated database find newer backups without the internet.
func (c *Cluster) CollectBackups(ctx context.Context, offers *homecopy.Leader) {
	if c.Ring == nil {
		return
	}
	offers.Collect(ctx, func(ctx context.Context, node [32]byte, body []byte) ([]byte, error) {
		return pieceCall.Send(ctx, c, string(ring.Fingerprint(node).ID()), body)
	}, c.Log)
}
