package fake

import (
	"testing"

	"github.com/gotd/td/tg"
)

func TestBlockedChannel(t *testing.T) {
	type seen struct{ channelReason, postReason, post, file, access bool }
	b := newTestWorld(t, Options{})
	bots := b.sortedBots()
	bot, post := bots[0].ID, must(b.post(channelID, []item{{Media: film(1, 10)}}))(t)[0]
	reference := b.newReference(bot, post.Media.Document, channelID)
	for _, c := range []struct {
		block channelBlock
		want  seen
	}{
		{channelBlock{}, seen{true, true, true, false, true}},
		{channelBlock{Platform: "ios"}, seen{true, true, true, true, true}},
		{channelBlock{Shows: showsPosts}, seen{false, true, true, false, true}},
		{channelBlock{Messages: []int32{post.ID}}, seen{false, true, true, false, true}},
		{channelBlock{Messages: []int32{post.ID + 1}}, seen{false, false, true, true, true}},
		{channelBlock{Bot: bots[1].ID}, seen{false, false, true, true, true}},
		{channelBlock{Shows: showsNotice}, seen{post: true, access: true}},
		{channelBlock{Shows: showsEmpty}, seen{access: true}},
		{channelBlock{Shows: showsFrozen}, seen{post: true}},
	} {
		if err := b.blockChannel(channelID, c.block); err != nil {
			t.Fatal(err)
		}
		m, exists := b.tlFound(bot, channelID, post.ID, &peerSet{}).(*tg.Message)
		got := seen{
			b.tlChannel(bot, channelID).(*tg.Channel).Restricted, exists && m.RestrictionReason != nil,
			exists, exists && m.Media != nil, b.checkChannelAccess(bot, channelID, 0) == nil,
		}
		if err := b.checkReference(bot, post.Media.Document, reference); got != c.want || got.file != (err == nil) {
			t.Errorf("with the block %+v, the bot sees %+v, want %+v; its reference gives %v", c.block, got, c.want, err)
		}
	}
}
