package fake

import (
	"fmt"
	"testing"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

func TestPtsAndDifference(t *testing.T) {
	b := newTestWorld(t, Options{})
	s := must(do[*tg.UpdatesState](b, mainBot, 2, &tg.UpdatesGetStateRequest{}))(t)
	if s.Pts != 1 {
		t.Fatalf("the pts of a new bot is %d, want 1", s.Pts)
	}
	for i := range 5 {
		must(b.sendToBot(testUser, mainBot, userMessage{Text: fmt.Sprint("hello ", i)}))(t)
	}
	if u := b.pushed[0].u.Updates[0].(*tg.UpdateNewMessage); u.Pts != 2 || u.PtsCount != 1 {
		t.Errorf("the update about the bot's first message has pts %d, want 2 and pts_count 1", u.Pts)
	}
	must(b.editUserMessage(testUser, mainBot, 2, "changed"))(t)
	if err := b.deleteFromChat(testUser, mainBot, 3); err != nil {
		t.Fatal(err)
	}
	must(b.changeSettings([]byte(`{"difference_slice":3}`)))(t)
	slice := must(do[*tg.UpdatesDifferenceSlice](b, mainBot, 2, &tg.UpdatesGetDifferenceRequest{Pts: 1, Date: s.Date}))(t)
	if len(slice.NewMessages) != 2 || slice.IntermediateState.Pts != 4 || len(slice.Users) != 2 {
		t.Errorf("updates.differenceSlice has %d messages, %d users and pts %d, want 2, 2 and 4",
			len(slice.NewMessages), len(slice.Users), slice.IntermediateState.Pts)
	}
	must(b.changeSettings([]byte(`{"difference_slice":null}`)))(t)
	d := must(do[*tg.UpdatesDifference](b, mainBot, 2, &tg.UpdatesGetDifferenceRequest{Pts: 4, Date: s.Date}))(t)
	if len(d.NewMessages) != 2 || len(d.OtherUpdates) != 2 || d.State.Pts != 8 {
		t.Errorf("updates.difference has %d messages, %d other updates and pts %d, want 2, 2 and 8", len(d.NewMessages), len(d.OtherUpdates), d.State.Pts)
	}
	must(do[*tg.UpdatesDifferenceEmpty](b, mainBot, 2, &tg.UpdatesGetDifferenceRequest{Pts: 8, Date: s.Date}))(t)
	must(b.changeSettings([]byte(`{"difference_too_long":true}`)))(t)
	long := must(do[*tg.UpdatesDifferenceTooLong](b, mainBot, 2, &tg.UpdatesGetDifferenceRequest{Pts: 4, Date: s.Date}))(t)
	if long.Pts != 8 {
		t.Errorf("updates.differenceTooLong has pts %d, want 8", long.Pts)
	}
	if _, err := do[bin.Encoder](b, 0, 2, &tg.UpdatesGetStateRequest{}); true {
		refused(t, err, 401, "AUTH_KEY_UNREGISTERED")
	}
}

func TestWithheldUpdates(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.changeSettings([]byte(`{"withhold_updates":true}`)))(t)
	must(b.sendToBot(testUser, mainBot, userMessage{Text: "hello"}))(t)
	d := must(do[*tg.UpdatesDifference](b, mainBot, 2, &tg.UpdatesGetDifferenceRequest{Pts: 1, Date: 1}))(t)
	if len(b.pushed) != 0 || len(d.NewMessages) != 1 {
		t.Errorf("with withhold_updates the server pushed %d updates, and the difference has %d messages, want 0 and 1", len(b.pushed), len(d.NewMessages))
	}
}

func TestDeleteInChannel(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.changeSettings([]byte(`{"announce_deletes":true}`)))(t)
	must(b.post(channelID, []item{{Media: film(1, 10)}, {Media: film(2, 10)}, {Media: film(3, 10)}}))(t)
	in := &tg.InputChannel{ChannelID: channelID}
	must(b.changeBot(otherBot, []byte(`{"rights":["post"]}`)))(t)
	_, err := do[bin.Encoder](b, otherBot, 2, &tg.ChannelsDeleteMessagesRequest{Channel: in, ID: []int{1}})
	refused(t, err, 403, "MESSAGE_DELETE_FORBIDDEN")
	b.pushed = nil
	a := must(do[*tg.MessagesAffectedMessages](b, mainBot, 2, &tg.ChannelsDeleteMessagesRequest{Channel: in, ID: []int{1, 2, 987654}}))(t)
	if a.PtsCount != 2 || a.Pts != 6 || len(b.pushed) != 4 {
		t.Errorf("channels.deleteMessages returned %v, and the server pushed %d updates, want 2 deleted posts, pts 6 and an update for each of the 4 bots",
			a, len(b.pushed))
	}
	m := must(do[*tg.MessagesChannelMessages](b, otherBot, 2,
		&tg.ChannelsGetMessagesRequest{Channel: in, ID: []tg.InputMessageClass{&tg.InputMessageID{ID: 1}, &tg.InputMessageID{ID: 3}}}))(t)
	if _, ok := m.Messages[0].(*tg.MessageEmpty); !ok || m.Messages[1].GetID() != 3 || m.Pts != 6 {
		t.Errorf("channels.getMessages returned %v, want post 1 as deleted, post 3 and pts 6", m.Messages)
	}
	d := must(do[*tg.UpdatesChannelDifference](b, otherBot, 2,
		&tg.UpdatesGetChannelDifferenceRequest{Channel: in, Filter: &tg.ChannelMessagesFilterEmpty{}, Pts: 1, Limit: 100}))(t)
	if len(d.NewMessages) != 1 || len(d.OtherUpdates) != 1 || !d.Final || d.Pts != 6 {
		t.Errorf("updates.getChannelDifference returned %v, want one post, one deletion and pts 6", d)
	}
	_, err = do[bin.Encoder](b, mainBot, 2, &tg.ChannelsGetMessagesRequest{
		Channel: &tg.InputChannel{ChannelID: channelID, AccessHash: 12345}, ID: []tg.InputMessageClass{&tg.InputMessageID{ID: 1}},
	})
	refused(t, err, 400, "CHANNEL_INVALID")
}

// TestDeleteOldPost: a bot cannot delete posts that are 48 hours old or older. A call that contains
// such a post fails and deletes nothing. With the setting skip_old_posts it succeeds, but deletes
// only newer posts.
func TestDeleteOldPost(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.post(channelID, []item{{Media: film(1, 10)}}))(t)
	b.now = b.now.Add(48 * time.Hour)
	must(b.post(channelID, []item{{Media: film(2, 10)}}))(t)
	remove := func() error {
		_, err := do[bin.Encoder](b, mainBot, 2, &tg.ChannelsDeleteMessagesRequest{Channel: &tg.InputChannel{ChannelID: channelID}, ID: []int{1, 2}})
		return err
	}
	refused(t, remove(), 403, "MESSAGE_DELETE_FORBIDDEN")
	if p := must(b.posts(channelID, 0, 10))(t); len(p.Messages) != 2 {
		t.Errorf("%d posts are left after the refused deletion, want 2", len(p.Messages))
	}
	must(b.changeSettings([]byte(`{"skip_old_posts":true}`)))(t)
	if err := remove(); err != nil {
		t.Error(err)
	}
	if p := must(b.posts(channelID, 0, 10))(t); len(p.Messages) != 1 {
		t.Errorf("after a deletion with the setting skip_old_posts, %d posts are left, want 1", len(p.Messages))
	}
}

func TestDifferenceRefused(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.post(channelID, []item{{Media: film(1, 10)}}))(t)
	channel := func(pts, limit int) bin.Encoder {
		return &tg.UpdatesGetChannelDifferenceRequest{
			Channel: &tg.InputChannel{ChannelID: channelID}, Filter: &tg.ChannelMessagesFilterEmpty{}, Pts: pts, Limit: limit,
		}
	}
	for _, c := range []struct {
		r    bin.Encoder
		want string
	}{
		{&tg.UpdatesGetDifferenceRequest{Pts: 1}, "DATE_EMPTY"},
		{&tg.UpdatesGetDifferenceRequest{Date: 1}, "PERSISTENT_TIMESTAMP_EMPTY"},
		{&tg.UpdatesGetDifferenceRequest{Pts: 2, Date: 1}, "PERSISTENT_TIMESTAMP_INVALID"},
		{channel(0, 10), "PERSISTENT_TIMESTAMP_EMPTY"}, {channel(3, 10), "PERSISTENT_TIMESTAMP_INVALID"},
		{channel(1, 0), "LIMIT_INVALID"}, {channel(1, -1), "LIMIT_INVALID"},
	} {
		_, err := do[bin.Encoder](b, mainBot, 2, c.r)
		refused(t, err, 400, c.want)
	}
}
