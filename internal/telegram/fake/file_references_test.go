package fake

import (
	"bytes"
	"testing"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

func TestReferencesAndHashes(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.post(channelID, []item{{Media: film(7, 5000)}}))(t)
	mine, other := channelDocument(b, mainBot, 1), channelDocument(b, otherBot, 1)
	if mine.ID != other.ID || mine.AccessHash == other.AccessHash || bytes.Equal(mine.FileReference, other.FileReference) {
		t.Fatal("two bots must see the same document id, but different access hashes and file references")
	}
	at := func(change func(*tg.InputDocumentFileLocation)) error {
		l := mine.AsInputDocumentFileLocation("")
		change(l)
		_, err := getFilePart(b, mainBot, mine.DCID, l, 0, 4096)
		return err
	}
	if err := at(func(*tg.InputDocumentFileLocation) {}); err != nil {
		t.Fatal(err)
	}
	refused(t, at(func(l *tg.InputDocumentFileLocation) { l.FileReference = other.FileReference }), 400, "FILE_REFERENCE_INVALID")
	refused(t, at(func(l *tg.InputDocumentFileLocation) { l.FileReference = make([]byte, 25) }), 400, "FILE_REFERENCE_INVALID")
	refused(t, at(func(l *tg.InputDocumentFileLocation) { l.FileReference = nil }), 400, "FILE_REFERENCE_EMPTY")
	refused(t, at(func(l *tg.InputDocumentFileLocation) { l.AccessHash = other.AccessHash }), 400, "FILE_ID_INVALID")
	refused(t, at(func(l *tg.InputDocumentFileLocation) { l.ID++ }), 400, "FILE_ID_INVALID")
	refused(t, at(func(l *tg.InputDocumentFileLocation) { l.ThumbSize = "m" }), 400, "LOCATION_INVALID")

	b.now = b.now.Add(time.Hour)
	refused(t, at(func(*tg.InputDocumentFileLocation) {}), 400, "FILE_REFERENCE_EXPIRED")
	mine = channelDocument(b, mainBot, 1)
	if n := must(b.expireReferences(0, 0))(t); n != 4 {
		t.Errorf("expireReferences ended the references of %d accounts, want 4, one for each bot", n)
	}
	refused(t, at(func(*tg.InputDocumentFileLocation) {}), 400, "FILE_REFERENCE_EXPIRED")
	// The new file reference is valid, although the server has issued it in the same second as the
	// one that has expired.
	mine = channelDocument(b, mainBot, 1)
	if err := at(func(*tg.InputDocumentFileLocation) {}); err != nil {
		t.Fatal(err)
	}
	if n := must(b.expireReferences(otherBot, 0))(t); n != 0 {
		t.Errorf("expireReferences ended %d references of the other bot again, want none", n)
	}
	if err := at(func(*tg.InputDocumentFileLocation) {}); err != nil {
		t.Error(err)
	}
}

// TestRemovedFromChannel: a bot that is removed from the channel gets an update about that. It can
// no longer read the channel or download its files, not even with file references that it had
// before.
func TestRemovedFromChannel(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.post(channelID, []item{{Media: film(7, 5000), Text: "a"}}))(t)
	in := channelDocument(b, otherBot, 1).AsInputDocumentFileLocation("")
	must(getFilePart(b, otherBot, 2, in, 0, 4096))(t)
	b.pushed = nil
	must(b.changeBot(otherBot, []byte(`{"channel_role":"none"}`)))(t)
	if len(b.pushed) != 1 || b.pushed[0].account != otherBot {
		t.Fatalf("the server pushed the updates %+v, want one for the bot that was removed from the channel", b.pushed)
	}
	if _, ok := b.pushed[0].u.Updates[0].(*tg.UpdateChannel); !ok {
		t.Errorf("the removed bot got the update %v, want updateChannel", b.pushed[0].u)
	}
	if _, ok := b.pushed[0].u.Chats[0].(*tg.ChannelForbidden); !ok {
		t.Errorf("the update for the removed bot describes the channel as %v, want channelForbidden", b.pushed[0].u.Chats)
	}
	_, err := getFilePart(b, otherBot, 2, in, 0, 4096)
	refused(t, err, 400, "CHANNEL_PRIVATE")
	_, err = do[bin.Encoder](b, otherBot, 2, &tg.ChannelsGetChannelsRequest{ID: []tg.InputChannelClass{&tg.InputChannel{ChannelID: channelID}}})
	refused(t, err, 406, "CHANNEL_PRIVATE")
	must(b.changeBot(otherBot, []byte(`{"channel_role":"admin"}`)))(t)
	must(getFilePart(b, otherBot, 2, in, 0, 4096))(t)
}
