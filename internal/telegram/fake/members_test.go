package fake

import (
	"errors"
	"slices"
	"testing"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// channelWithBot creates a channel in which the main bot is an admin without rights.
func channelWithBot(b *testWorld, r channelRequest) *tg.InputChannel {
	b.t.Helper()
	r.Title = "Films"
	id := must(b.addChannel(r))(b.t).ID
	setRole(b, id, mainBot, membership{Role: roleAdmin, Rights: []string{}})
	return &tg.InputChannel{ChannelID: id}
}

func setRole(b *testWorld, channel, account int64, m membership) {
	b.t.Helper()
	must(b.setMember(memberKey{channel, account}, memberRequest{membership: m}))(b.t)
}

func readFirstPost(b *testWorld, account int64, in *tg.InputChannel) (*tg.MessagesChannelMessages, error) {
	return do[*tg.MessagesChannelMessages](b, account, 2, &tg.ChannelsGetMessagesRequest{Channel: in, ID: []tg.InputMessageClass{&tg.InputMessageID{ID: 1}}})
}

func firstDocument(r *tg.MessagesChannelMessages) *tg.Document {
	return r.Messages[0].(*tg.Message).Media.(*tg.MessageMediaDocument).Document.(*tg.Document)
}

func TestChannelsAreSeparateAlsoAfterARestart(t *testing.T) {
	options := Options{Data: t.TempDir(), DCs: []int{2}}
	b := newTestWorld(t, options)
	in := channelWithBot(b, channelRequest{})
	must(b.post(channelID, []item{{Media: film(1, 10)}}))(t)
	b.pushed = nil
	must(b.post(in.ChannelID, []item{{Media: film(2, 20)}}))(t)
	if len(b.pushed) != 1 || b.pushed[0].u.Chats[0].GetID() != in.ChannelID {
		t.Errorf("a post caused the updates %v, want one that describes its channel", b.pushed)
	}
	if err := b.close(); err != nil {
		t.Fatal(err)
	}
	b = newTestWorld(t, options)
	stored, other := channelDocument(b, mainBot, 1), firstDocument(must(readFirstPost(b, mainBot, in))(t))
	if stored.Size != 10 || other.Size != 20 {
		t.Errorf("the first posts have %d and %d bytes, want 10 and 20", stored.Size, other.Size)
	}
	_, err := readFirstPost(b, otherBot, in)
	refused(t, err, 406, "CHANNEL_PRIVATE")
	_, err = readFirstPost(b, mainBot, &tg.InputChannel{ChannelID: in.ChannelID, AccessHash: inputChannel(b, mainBot).AccessHash})
	refused(t, err, 400, "CHANNEL_INVALID")

	must(getFilePart(b, mainBot, 2, other.AsInputDocumentFileLocation(""), 0, 4096))(t)
	setRole(b, in.ChannelID, mainBot, membership{Role: roleNone})
	_, err = getFilePart(b, mainBot, 2, other.AsInputDocumentFileLocation(""), 0, 4096)
	refused(t, err, 400, "CHANNEL_PRIVATE")
	must(getFilePart(b, mainBot, 2, stored.AsInputDocumentFileLocation(""), 0, 4096))(t)

	thumb := &tg.UploadGetFileRequest{Location: other.AsInputDocumentFileLocation("m"), Limit: 4096}
	if a := parseCallArgs(thumb.TypeID(), encoded(thumb)); a.Channel != in.ChannelID || a.Thumb != "m" {
		t.Errorf("the log has the arguments %+v, want the channel and the thumbnail's size", a)
	}
}

func TestWritingNeedsRightsInThatChannel(t *testing.T) {
	b := newTestWorld(t, Options{})
	in := channelWithBot(b, channelRequest{})
	must(b.post(in.ChannelID, []item{{Text: "by the owner"}}))(t)
	peer := &tg.InputPeerChannel{ChannelID: in.ChannelID}
	for _, test := range []struct {
		right   string
		request interface {
			bin.Encoder
			TypeID() uint32
		}
	}{
		{rightPost, &tg.MessagesSendMessageRequest{Peer: peer, Message: "new", RandomID: 1}},
		{rightEdit, &tg.MessagesEditMessageRequest{Peer: peer, ID: 1, Message: "edited"}},
		{rightEdit, &tg.MessagesUpdatePinnedMessageRequest{Peer: peer, ID: 1}},
		{rightDelete, &tg.ChannelsDeleteMessagesRequest{Channel: in, ID: []int{1}}},
	} {
		for _, rights := range [][]string{{}, {test.right}} {
			setRole(b, in.ChannelID, mainBot, membership{Role: roleAdmin, Rights: rights})
			before, allowed := b.db.boxes.rows[in.ChannelID].PTS, len(rights) > 0
			_, err := do[bin.Encoder](b, mainBot, 2, test.request)
			if changed := b.db.boxes.rows[in.ChannelID].PTS > before; changed != allowed || (err == nil) != allowed {
				t.Errorf("%T with the rights %v: changed the channel %t, error %v", test.request, rights, changed, err)
			}
		}
		if a := parseCallArgs(test.request.TypeID(), encoded(test.request)).forLog(); a == nil || a.Channel != in.ChannelID {
			t.Errorf("the log has the arguments %+v for %T, want the channel", a, test.request)
		}
	}
}

func TestAdminsAndTheirChanges(t *testing.T) {
	const owner = testUser + 1
	b := newTestWorld(t, Options{Users: 2})
	in := channelWithBot(b, channelRequest{Owner: owner})
	ask := &tg.ChannelsGetParticipantRequest{Channel: in, Participant: &tg.InputPeerUser{UserID: testUser, AccessHash: b.accessHash(mainBot, "user", testUser)}}
	_, err := do[bin.Encoder](b, mainBot, 2, ask)
	refused(t, err, 400, "USER_NOT_PARTICIPANT")
	setRole(b, in.ChannelID, testUser, membership{Role: roleAdmin})
	if p := must(do[*tg.ChannelsChannelParticipant](b, mainBot, 2, ask))(t).Participant; p.TypeID() != tg.ChannelParticipantAdminTypeID {
		t.Errorf("the user is %v, want an admin", p)
	}
	must(b.setMember(memberKey{in.ChannelID, otherBot}, memberRequest{membership{Role: roleMember}, testUser}))(t)

	list := &tg.ChannelsGetParticipantsRequest{Channel: in, Filter: &tg.ChannelParticipantsAdmins{}, Limit: 200}
	if got := must(do[*tg.ChannelsChannelParticipants](b, mainBot, 2, list))(t).Participants; len(got) != 3 ||
		got[2].TypeID() != tg.ChannelParticipantCreatorTypeID {
		t.Errorf("the admins are %v, want the bot, the user and the creator", got)
	}
	_, err = do[bin.Encoder](b, otherBot, 2, list)
	refused(t, err, 400, "CHAT_ADMIN_REQUIRED")

	var changes [][2]int64
	for _, u := range must(do[*tg.UpdatesDifference](b, mainBot, 2, &tg.UpdatesGetDifferenceRequest{Pts: 1, Date: 1}))(t).OtherUpdates {
		change := u.(*tg.UpdateChannelParticipant)
		changes = append(changes, [2]int64{change.ActorID, change.UserID})
	}
	if want := [][2]int64{{owner, mainBot}, {owner, testUser}, {testUser, otherBot}}; !slices.Equal(changes, want) {
		t.Errorf("the changes have the actors and members %v, want %v", changes, want)
	}
}

func TestKindsOfChannelsAndStickers(t *testing.T) {
	b := newTestWorld(t, Options{})
	for _, kind := range []string{kindChannel, kindSupergroup} {
		in := channelWithBot(b, channelRequest{Kind: kind, Protected: true})
		must(b.post(in.ChannelID, []item{{Media: &media{Kind: "sticker", Source: seeded(1, 10)}}}))(t)
		read := must(readFirstPost(b, mainBot, in))(t)
		c, m, group := read.Chats[0].(*tg.Channel), read.Messages[0].(*tg.Message), kind == kindSupergroup
		if !c.Noforwards || m.Noforwards || c.Megagroup != group || c.Broadcast == group || m.Post == group {
			t.Errorf("a protected %s or its post has wrong flags: %v, %v", kind, c, m)
		}
		if list := firstDocument(read).Attributes; len(tg.DocumentAttributeClassArray(list).AsDocumentAttributeSticker()) != 1 {
			t.Errorf("a sticker has the attributes %v", list)
		}
	}
}

func TestSilentChangesAreInTheDifference(t *testing.T) {
	b := newTestWorld(t, Options{})
	in := channelWithBot(b, channelRequest{})
	b.pushed = nil
	must(b.post(in.ChannelID, slices.Repeat([]item{{Text: "a"}}, 150), silently))(t)
	_, err := b.editPost(in.ChannelID, 1, postPatch{Text: new("b")}, silently)
	if err := errors.Join(err, b.deletePost(in.ChannelID, 150, silently)); err != nil || len(b.pushed) != 0 {
		t.Fatalf("silent changes caused the error %v and %d updates", err, len(b.pushed))
	}
	must(b.changeSettings([]byte(`{"channel_reach":151}`)))(t)
	since := func(pts, limit int) tg.UpdatesChannelDifferenceClass {
		r := &tg.UpdatesGetChannelDifferenceRequest{Channel: in, Filter: &tg.ChannelMessagesFilterEmpty{}, Pts: pts, Limit: limit}
		return must(do[tg.UpdatesChannelDifferenceClass](b, mainBot, 2, r))(t)
	}
	if d := since(1, 10); d.TypeID() != tg.UpdatesChannelDifferenceTooLongTypeID {
		t.Errorf("the difference beyond the reach is %T, want tooLong", d)
	}
	for _, page := range []struct{ from, limit, to, posts, others int }{{2, 10, 12, 10, 0}, {12, 1000, 112, 100, 0}, {112, 1000, 153, 38, 2}} {
		d := since(page.from, page.limit).(*tg.UpdatesChannelDifference)
		if d.Pts != page.to || len(d.NewMessages) != page.posts || len(d.OtherUpdates) != page.others || d.Final != (page.to == 153) {
			t.Errorf("a page has pts %d, %d posts, %d other updates and final %t, want %+v", d.Pts, len(d.NewMessages), len(d.OtherUpdates), d.Final, page)
		}
	}
}

func TestOnlyCopiesOutliveADeletedChannel(t *testing.T) {
	b := newTestWorld(t, Options{DCs: []int{2}})
	in := channelWithBot(b, channelRequest{})
	setRole(b, in.ChannelID, mainBot, membership{Role: roleAdmin, Rights: allRights()})
	must(b.post(channelID, []item{{Media: film(1, 10)}}))(t)
	old := channelDocument(b, mainBot, 1)
	repost := &tg.MessagesSendMediaRequest{Peer: &tg.InputPeerChannel{ChannelID: in.ChannelID}, Media: &tg.InputMediaDocument{ID: old.AsInput()}, RandomID: 1}
	must(do[bin.Encoder](b, mainBot, 2, repost))(t)
	if err := b.deleteChannel(channelID); err != nil {
		t.Fatal(err)
	}

	_, err := readFirstPost(b, mainBot, &tg.InputChannel{ChannelID: channelID})
	refused(t, err, 406, "CHANNEL_PRIVATE")
	_, err = getFilePart(b, mainBot, 2, old.AsInputDocumentFileLocation(""), 0, 4096)
	refused(t, err, 400, "CHANNEL_PRIVATE")
	repost.RandomID++
	_, err = do[bin.Encoder](b, mainBot, 2, repost)
	refused(t, err, 400, "CHANNEL_PRIVATE")
	copied := firstDocument(must(readFirstPost(b, mainBot, in))(t))
	must(getFilePart(b, mainBot, 2, copied.AsInputDocumentFileLocation(""), 0, 4096))(t)
}

func TestAnonymousCreatorIsNotListed(t *testing.T) {
	b := newTestWorld(t, Options{})
	in := channelWithBot(b, channelRequest{Owner: testUser})
	setRole(b, in.ChannelID, testUser, membership{Role: roleAdmin, Anonymous: true})
	list := &tg.ChannelsGetParticipantsRequest{Channel: in, Filter: &tg.ChannelParticipantsAdmins{}, Limit: 200}
	if got := must(do[*tg.ChannelsChannelParticipants](b, mainBot, 2, list))(t); len(got.Participants) != 1 || len(got.Users) != 1 {
		t.Errorf("the admins are %v, want only the bot", got)
	}
}
