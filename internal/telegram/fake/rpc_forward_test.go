package fake

import (
	"testing"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

func inputChannel(b *testWorld, account int64) *tg.InputPeerChannel {
	return &tg.InputPeerChannel{ChannelID: channelID, AccessHash: b.accessHash(account, "channel", channelID)}
}

// forwardCall returns the request with which the main bot forwards message id of its chat with the
// test user to the channel, without the sender's name.
func forwardCall(b *testWorld, id int, random int64) *tg.MessagesForwardMessagesRequest {
	return &tg.MessagesForwardMessagesRequest{
		DropAuthor: true, Silent: true, FromPeer: &tg.InputPeerUser{UserID: testUser, AccessHash: b.accessHash(mainBot, "user", testUser)},
		ID: []int{id}, RandomID: []int64{random}, ToPeer: inputChannel(b, mainBot),
	}
}

func TestForward(t *testing.T) {
	b := newTestWorld(t, Options{})
	sent := must(b.sendToBot(testUser, mainBot, userMessage{Media: film(7, 5000), Text: "caption"}))(t)
	b.pushed = nil
	u := must(do[*tg.Updates](b, mainBot, 2, forwardCall(b, 1, 99)))(t)
	id, news := u.Updates[0].(*tg.UpdateMessageID), u.Updates[1].(*tg.UpdateNewChannelMessage)
	m := news.Message.(*tg.Message)
	isSilentPost := m.Out && m.Post && m.Silent
	if id.RandomID != 99 || id.ID != m.ID || news.Pts != 2 || !isSilentPost || m.Message != "caption" {
		t.Errorf("messages.forwardMessages returned %v, want the random_id and the silent copy in the channel", u)
	}
	if doc := m.Media.(*tg.MessageMediaDocument).Document.(*tg.Document); doc.ID != sent.Messages[0].Media.Document {
		t.Errorf("the copy of a message with document %d has document %d, want the same one", sent.Messages[0].Media.Document, doc.ID)
	}
	if len(b.pushed) != 4 || b.pushed[0].except != 5 {
		t.Fatalf("the server sent %d updates about the new post, want one for each of the 4 bots, except to the session that made the call", len(b.pushed))
	}
	for _, p := range b.pushed {
		seen := p.u.Updates[0].(*tg.UpdateNewChannelMessage).Message.(*tg.Message)
		if hash := p.u.Chats[0].(*tg.Channel).AccessHash; seen.Out != (p.account == mainBot) || hash != b.accessHash(p.account, "channel", channelID) {
			t.Errorf("bot %d got the new post with out = %v and the channel's access hash %d, want out only for the sender, and the bot's own access hash",
				p.account, seen.Out, hash)
		}
	}
	again := must(do[*tg.Updates](b, mainBot, 2, forwardCall(b, 1, 99)))(t)
	if again.Updates[0].(*tg.UpdateMessageID).ID != id.ID || again.Updates[1].(*tg.UpdateNewChannelMessage).PtsCount != 0 {
		t.Errorf("the repeated call returned %v, want the first copy with pts_count 0", again)
	}
	must(b.changeSettings([]byte(`{"random_id_duplicate":"error"}`)))(t)
	_, err := do[*tg.Updates](b, mainBot, 2, forwardCall(b, 1, 99))
	refused(t, err, 500, "RANDOM_ID_DUPLICATE")
	page := must(b.posts(channelID, 0, 10))(t)
	if len(page.Messages) != 1 || page.Messages[0].PostedBy != mainBot || page.Messages[0].ForwardHeader || page.Messages[0].Random != 99 {
		t.Errorf("the channel has the posts %+v, want one by the main bot with random_id 99 and without a forward header", page)
	}
	header := forwardCall(b, 1, 100)
	header.DropAuthor = false
	m = must(do[*tg.Updates](b, mainBot, 2, header))(t).Updates[1].(*tg.UpdateNewChannelMessage).Message.(*tg.Message)
	if f, ok := m.GetFwdFrom(); !ok || f.FromID.(*tg.PeerUser).UserID != testUser {
		t.Errorf("without drop_author the copy has the forward header %v, want the test user as the sender", m.FwdFrom)
	}
}

func TestDuplicateRandomID(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.sendToBot(testUser, mainBot, userMessage{Media: film(7, 5000)}))(t)
	must(b.sendToBot(testUser, mainBot, userMessage{Media: film(8, 5000)}))(t)
	f := forwardCall(b, 1, 5)
	f.ID, f.RandomID = []int{1, 2}, []int64{5, 5}
	_, err := do[bin.Encoder](b, mainBot, 2, f)
	refused(t, err, 500, "RANDOM_ID_DUPLICATE")
	if last := b.db.boxes.rows[channelID].Last; last != 0 {
		t.Errorf("%d messages were forwarded although two had the same random_id, want none", last)
	}
}

func TestInvalidForwards(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.sendToBot(testUser, mainBot, userMessage{Media: film(7, 5000), Protected: true}))(t)
	must(b.sendToBot(testUser, mainBot, userMessage{Media: film(7, 5000)}))(t)
	_, err := do[bin.Encoder](b, mainBot, 2, forwardCall(b, 1, 1))
	refused(t, err, 400, "CHAT_FORWARDS_RESTRICTED")
	_, err = do[bin.Encoder](b, mainBot, 2, forwardCall(b, 3, 1))
	refused(t, err, 400, "MESSAGE_ID_INVALID")
	_, err = do[bin.Encoder](b, mainBot, 2, forwardCall(b, 2, 0))
	refused(t, err, 400, "RANDOM_ID_EMPTY")
	for patch, want := range map[string]struct {
		code int
		text string
	}{
		`{"rights":["edit"]}`: {400, "CHAT_ADMIN_REQUIRED"}, `{"channel_role":"member"}`: {400, "CHAT_ADMIN_REQUIRED"},
		`{"channel_role":"none"}`: {406, "CHANNEL_PRIVATE"},
	} {
		must(b.changeBot(mainBot, []byte(`{"rights":null,"channel_role":null}`)))(t)
		must(b.changeBot(mainBot, []byte(patch)))(t)
		_, err = do[bin.Encoder](b, mainBot, 2, forwardCall(b, 2, 1))
		refused(t, err, want.code, want.text)
	}
	if last := b.db.boxes.rows[channelID]; last.Last != 0 || last.PTS != 1 {
		t.Errorf("refused calls have changed the channel's message box: %+v", last)
	}
}

// TestProtectedPost: if a bot sends a message to the channel with the flag noforwards, nobody can
// forward it.
func TestProtectedPost(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.sendToBot(testUser, mainBot, userMessage{Text: "/start"}))(t)
	post := &tg.MessagesSendMessageRequest{Peer: inputChannel(b, mainBot), Message: "x", RandomID: 1, Noforwards: true}
	if m := must(do[*tg.Updates](b, mainBot, 2, post))(t).Updates[1].(*tg.UpdateNewChannelMessage).Message.(*tg.Message); !m.Noforwards {
		t.Errorf("the message was sent with noforwards, but does not have this flag: %v", m)
	}
	_, err := do[bin.Encoder](b, mainBot, 2, &tg.MessagesForwardMessagesRequest{
		FromPeer: inputChannel(b, mainBot), ToPeer: toPerson(), ID: []int{1}, RandomID: []int64{2},
	})
	refused(t, err, 400, "CHAT_FORWARDS_RESTRICTED")
}
