package cluster

import (
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// Bots is a node's access to Telegram. It has the node's own bots, and asks other nodes where files are stored in Telegram and which bots can access a channel.
type Bots struct {
	Options telegram.Options // the options with which Pool was created
	Pool    *telegram.Pool
	Storage *StorageChannels

	cluster *Cluster
	posts   *postCalls
}

// NewBots creates the bots whose tokens are in s. s must already include the settings received from the leader.
// The caller must run both Bots.Pool and Bots.ReportMissing.
func (c *Cluster) NewBots(s *config.Settings, o telegram.Options) *Bots {
	p := &postCalls{cluster: c, book: &c.book, missing: make(chan int32, maxMissing)}
	o.Locate, o.Relocate, o.IsOriginal, o.OnMissing = p.locate, p.relocate, p.isOriginal, p.noteMissing
	b := &Bots{Options: o, Pool: telegram.NewPool(o, s.BotTokens()), cluster: c, posts: p}
	c.library.open(s)
	b.Storage = newStorageChannels(c, s, b.Pool)
	p.storage = b.Storage
	b.answerChannelCalls()
	return b
}

// NotePosts caches where the segments' posts are in Telegram, so that this node can download them without asking the leader.
func (b *Bots) NotePosts(segments ...teleplay.Segment) { b.cluster.book.Add(segments...) }

// This line makes the build fail if telegram.Pool stops implementing node.RequestChecker. Nothing else would, because node.Engine uses a type assertion.
var _ node.RequestChecker = (*telegram.Pool)(nil)
