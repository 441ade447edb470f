package fake

import (
	"cmp"
	"slices"

	"github.com/gotd/td/tg"
)

// The ways in which a block shows. Telegram documents only the field restriction_reason, and not what a bot gets.
const (
	showsChannel = "channel" // the channel and its posts have the reason, and the posts are notices without files
	showsPosts   = "posts"   // only the notices have the reason
	showsNotice  = "notice"  // the notices have no reason
	showsEmpty   = "empty"   // the posts seem deleted
	showsFrozen  = "frozen"  // each call about the channel fails

	allPlatforms = "all"
)

// channelBlock is the body of PUT /channels/{id}/block. The zero value blocks nothing.
type channelBlock struct {
	Reason   string  `json:"reason"`
	Platform string  `json:"platform"`
	Shows    string  `json:"shows"`
	Messages []int32 `json:"messages,omitempty"` // empty = all, also later ones
	Bot      int64   `json:"bot,omitempty"`      // 0 = all
}

func (w *world) blockChannel(id int64, b channelBlock) error {
	b.Reason = cmp.Or(b.Reason, "This channel can't be displayed because it violated Telegram's Terms of Service.")
	b.Platform, b.Shows = cmp.Or(b.Platform, allPlatforms), cmp.Or(b.Shows, showsChannel)
	if !slices.Contains([]string{showsChannel, showsPosts, showsNotice, showsEmpty, showsFrozen}, b.Shows) {
		return invalid("the field shows must be channel, posts, notice, empty or frozen, not %q", b.Shows)
	}
	return w.setBlock(id, b)
}

// setBlock sends no update, because Telegram promises none.
func (w *world) setBlock(id int64, b channelBlock) error {
	return w.change(func() error {
		if !w.hasChannel(id) {
			return notFound("channel")
		}
		if b.Bot != 0 && w.db.bots.rows[b.Bot].ID == 0 {
			return notFound("bot")
		}
		c := w.db.channels.rows[id]
		c.Block = b
		w.db.channels.put(id, c)
		return nil
	})
}

// blockOf returns the block that a bot meets at a post, or for the message 0 at the whole channel.
func (w *world) blockOf(viewer, boxID int64, message int32) channelBlock {
	b := w.db.channels.rows[boxID].Block
	if (b.Bot != 0 && b.Bot != viewer) || (len(b.Messages) > 0 && !slices.Contains(b.Messages, message)) {
		return channelBlock{}
	}
	return b
}

// blocksDocument reports whether a block ends a bot's references to a file in a channel.
func (w *world) blocksDocument(viewer, boxID, document int64) bool {
	return w.blockOf(viewer, boxID, 0).hides() || slices.ContainsFunc(w.db.channels.rows[boxID].Block.Messages, func(id int32) bool {
		m, _ := w.find(boxID, id)
		return m.Document == document && w.blockOf(viewer, boxID, id).hides()
	})
}

// hides is false for a block that only the apps of one platform obey.
func (b channelBlock) hides() bool { return b.Platform == allPlatforms }

func (b channelBlock) tlReasons() []tg.RestrictionReason {
	return []tg.RestrictionReason{{Platform: b.Platform, Reason: "terms", Text: b.Reason}}
}
