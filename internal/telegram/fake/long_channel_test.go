package fake

import (
	"errors"
	"testing"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func readPosts(b *testWorld, ids ...tg.InputMessageClass) (*tg.MessagesChannelMessages, error) {
	return do[*tg.MessagesChannelMessages](b, mainBot, 2, &tg.ChannelsGetMessagesRequest{Channel: &tg.InputChannel{ChannelID: channelID}, ID: ids})
}

func TestOldPostsOfALongChannelAreEmpty(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.post(channelID, []item{{Text: "one"}, {Text: "two"}}))(t)
	if err := b.skipPosts(channelID, 1_000_000); err != nil {
		t.Fatal(err)
	}
	if id := must(b.post(channelID, []item{{Text: "new"}}))(t)[0].ID; id != 1_000_001 {
		t.Errorf("the next post has the id %d", id)
	}
	read := must(readPosts(b, &tg.InputMessageID{ID: 1}, &tg.InputMessageID{ID: 2}))(t)
	_, firstEmpty := read.Messages[0].(*tg.MessageEmpty)
	if _, secondEmpty := read.Messages[1].(*tg.MessageEmpty); !firstEmpty || secondEmpty || read.Pts < 1_000_001 {
		t.Errorf("getMessages returns %v with pts %d, want only the first post empty", read.Messages, read.Pts)
	}
	if err := b.skipPosts(channelID, 5); !errors.Is(err, teleplay.ErrInvalid) {
		t.Errorf("skipping backwards returns %v", err)
	}
}

func TestGetMessagesTakes200IDs(t *testing.T) {
	b := newTestWorld(t, Options{})
	var ids []tg.InputMessageClass
	for id := range 201 {
		ids = append(ids, &tg.InputMessageID{ID: id + 1})
	}
	must(readPosts(b, ids[:200]...))(t)
	_, err := readPosts(b, ids...)
	refused(t, err, 400, "LIMIT_INVALID")
	_, err = readPosts(b, &tg.InputMessagePinned{})
	refused(t, err, 400, "MESSAGE_IDS_EMPTY")
}

func TestLimitForReadingPosts(t *testing.T) {
	now := time.Unix(1e9, 0)
	l := newLimiter(Options{Now: func() time.Time { return now }, Limits: Limits{Read: ReadLimit{IDsPerMinute: 300}}})
	for i, step := range []struct{ after, bot, ids, wait int }{
		{0, 1, 200, 0}, {30, 1, 100, 0}, {0, 2, 200, 0}, {30, 1, 200, 0}, {0, 1, 1, 60}, {45, 1, 1, 15}, {15, 1, 200, 0},
	} {
		now = now.Add(time.Duration(step.after) * time.Second)
		e, _ := l.admit(int64(step.bot), 1, "channels.getMessages", &callArgs{readIDs: step.ids}, func() bool { return true })
		if (e == nil) != (step.wait == 0) || (e != nil && e.Argument != step.wait) {
			t.Errorf("call %d got %v, want a wait of %d s", i, e, step.wait)
		}
	}
}
