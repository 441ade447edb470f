package cluster

import (
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// Bots is a node's access to Telegram: its own bots, and what it learns from the other nodes about posts and channels.
type Bots struct {
	Options telegram.Options // the options with which Pool was created
	Pool    *telegram.Pool
	Storage *StorageChannels

	cluster *Cluster
	posts   *postCalls
}

// NewBots creates the bots whose tokens are in s, which must include the leader's settings. The caller runs Pool and ReportMissing.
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

// NotePosts caches the addresses of posts, so that this node can read them without asking the leader.
func (b *Bots) NotePosts(segments ...teleplay.Segment) { b.cluster.book.Add(segments...) }

// The engine uses a type assertion to get a node.RequestChecker. This line makes the build fail if Pool no longer implements that interface.
var _ node.RequestChecker = (*telegram.Pool)(nil)
