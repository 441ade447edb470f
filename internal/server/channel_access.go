package server

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/node"
	"github.com/teleplay/teleplay/telegram"
)

// mixedPeers asks no older node to download a post that may have an address. Such a node counts as one whose bots
// are not in the post's channel. It still sends the chunks that it has from before a post was moved.
type mixedPeers struct {
	node.Peers
	cluster *cluster
}

func (p mixedPeers) Fetch(ctx context.Context, node string, w teleplay.Want, s teleplay.Sink, late func()) error {
	calls := &p.cluster.posts
	switch {
	case p.cluster.ring.KnowsAddresses(node), w.Peek && w.ID.Tag == 0:
		return p.Peers.Fetch(ctx, node, w, s, late)
	case !calls.mayHaveAddress(w.ID):
		err := p.Peers.Fetch(ctx, node, w, s, late)
		if !errors.Is(err, teleplay.ErrNotFound) || calls.book.Relocate(ctx, w.ID.Key(), calls.locateIfLed).Address.IsZero() {
			return err
		}
	case w.Listed && w.ID.Tag == 0:
		w.Peek = true
		if p.Peers.Fetch(ctx, node, w, s, late) == nil {
			return nil
		}
	}
	return attach.ErrUnavailable
}

// downloaders is ring.Ring.Downloaders, which knows a post with an address only by its tag.
func (p *postCalls) downloaders(id teleplay.ChunkID) []string {
	if id.Tag == 0 && p.mayHaveAddress(id) {
		id.Tag = 1
	}
	return p.cluster.ring.Downloaders(id)
}

// mayHaveAddress is like hasAddress, but is true for all posts of a library that has moved.
func (p *postCalls) mayHaveAddress(id teleplay.ChunkID) bool {
	storage, _ := p.cluster.storage.get()
	return len(storage.Later) > 0 || p.hasAddress(id)
}

// hasAddress reports whether this node knows that the post of a chunk has an address.
func (p *postCalls) hasAddress(id teleplay.ChunkID) bool {
	return id.Tag != 0 || !p.book.Find(id.Key()).Address.IsZero()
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

// otherBotsWithoutAccess asks all other nodes at once. It leaves out those that are older or do not answer.
func (c *cluster) otherBotsWithoutAccess(ctx context.Context, channel int64) []int64 {
	if c.ring == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, channelCallTimeout)
	defer cancel()
	nodes := slices.DeleteFunc(c.otherNodes(), func(node string) bool { return !c.ring.KnowsAddresses(node) })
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
