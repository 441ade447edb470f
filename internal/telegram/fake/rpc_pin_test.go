package fake

import (
	"testing"

	"github.com/gotd/td/tg"
)

func TestPinnedPosts(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.post(channelID, []item{{Text: "one"}, {Text: "two"}}))(t)
	channel := &tg.InputChannel{ChannelID: channelID}
	pin := func(id int, unpin bool) error {
		_, err := do[*tg.Updates](b, mainBot, 2, &tg.MessagesUpdatePinnedMessageRequest{Peer: &tg.InputPeerChannel{ChannelID: channelID}, ID: id, Unpin: unpin})
		return err
	}
	wantPinned := func(want int, err error) {
		t.Helper()
		full := must(do[*tg.MessagesChatFull](b, mainBot, 2, &tg.ChannelsGetFullChannelRequest{Channel: channel}))(t)
		if got := full.FullChat.(*tg.ChannelFull).PinnedMsgID; got != want || err != nil {
			t.Errorf("the pinned post is %d, want %d; the error is %v", got, want, err)
		}
	}
	wantPinned(0, nil)
	wantPinned(2, pin(2, false))
	wantPinned(2, pin(1, false)) // the newest pinned post counts, and not the one that was pinned last
	refused(t, pin(2, false), 400, "CHAT_NOT_MODIFIED")
	refused(t, pin(3, false), 400, "MESSAGE_ID_INVALID")
	read := must(do[*tg.MessagesChannelMessages](b, mainBot, 2,
		&tg.ChannelsGetMessagesRequest{Channel: channel, ID: []tg.InputMessageClass{&tg.InputMessageID{ID: 2}, &tg.InputMessageID{ID: 3}}}))(t)
	if _, service := read.Messages[1].(*tg.MessageService); !service || !read.Messages[0].(*tg.Message).Pinned {
		t.Errorf("the channel has %v, want a pinned post and a service message", read.Messages)
	}
	wantPinned(1, b.deletePost(channelID, 2))
	wantPinned(0, pin(1, true))
	must(b.changeBot(mainBot, []byte(`{"rights":["post","delete"]}`)))(t)
	refused(t, pin(1, false), 400, "CHAT_ADMIN_REQUIRED")
}
