package server

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// downloaders is ring.Ring.Downloaders, which knows a post with an address only by its tag.
func (p *postCalls) downloaders(id teleplay.ChunkID) []string {
	if id.Tag == 0 && p.mayHaveAddress(id) {
		id.Tag = 1
	}
	return p.cluster.ring.Downloaders(id)
}

// mayHaveAddress is true for a post whose address this node knows, and for all posts of a library that has moved.
func (p *postCalls) mayHaveAddress(id teleplay.ChunkID) bool {
	storage, _ := p.cluster.storage.get()
	return len(storage.Later) > 0 || !p.book.Find(id.Key()).Address.IsZero()
}

// haveLostStorage reports whether all bots that can log in are refused in the storage channel.
func haveLostStorage(bots []telegram.BotState) (lost bool) {
	for _, b := range bots {
		if !b.OnlyStorageLost && b.State != "out" {
			return false
		}
		lost = lost || b.OnlyStorageLost
	}
	return lost
}

// botsWithoutAccess returns the bots of all nodes that are not in a channel, in order.
func (l *LeaderTasks) botsWithoutAccess(ctx context.Context, channel int64) []int64 {
	bots := l.o.Pool.BotsWithoutAccess(ctx, channel)
	if l.o.OtherBotsWithoutAccess != nil {
		bots = append(bots, l.o.OtherBotsWithoutAccess(ctx, channel)...)
	}
	slices.Sort(bots)
	return slices.Compact(bots)
}

// channelCallTimeout is how long another node may take to check the access of its bots.
const channelCallTimeout = 3 * time.Second

// otherBotsWithoutAccess asks all other nodes at once. It leaves out those that do not answer.
func (c *cluster) otherBotsWithoutAccess(ctx context.Context, channel int64) []int64 {
	if c.ring == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, channelCallTimeout)
	defer cancel()
	nodes := c.otherNodes()
	answers := make([][]int64, len(nodes))
	var calls sync.WaitGroup
	for i, node := range nodes {
		calls.Go(func() {
			if err := c.call(ctx, node, "channel", channel, &answers[i]); err != nil {
				c.log.Debug("another node did not say which of its bots are in a channel", "peer", node, "err", err)
			}
		})
	}
	calls.Wait()
	return slices.Concat(answers...)
}

// handleChannel tells the leader which bots of this node are not in a channel.
func (c *cluster) handleChannel(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
	channel, pool, err := c.readChannelCall(body)
	if err != nil {
		return nil, err
	}
	return json.Marshal(pool.BotsWithoutAccess(ctx, channel))
}

func (c *cluster) readChannelCall(body []byte) (channel int64, pool *telegram.Pool, err error) {
	if json.Unmarshal(body, &channel) != nil || channel >= 0 {
		return 0, nil, teleplay.Fail(teleplay.ErrInvalid, "", "The body must be the id of a channel.")
	}
	mon := c.monitor.Load()
	if mon == nil {
		return 0, nil, errStarting
	}
	return channel, mon.pool, nil
}
