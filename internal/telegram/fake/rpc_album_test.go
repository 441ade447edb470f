package fake

import (
	"slices"
	"strings"
	"testing"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// uploadFile uploads a file as the main bot, without sending a message, and returns its document.
// The file contains its own name.
func uploadFile(b *testWorld, file int64, name string) *tg.Document {
	b.t.Helper()
	must(do[*tg.BoolTrue](b, mainBot, 2, &tg.UploadSaveFilePartRequest{FileID: file, Bytes: []byte(name)}))(b.t)
	m := must(do[tg.MessageMediaClass](b, mainBot, 2, &tg.MessagesUploadMediaRequest{Peer: &tg.InputPeerSelf{}, Media: uploadedMedia(file, name)}))(b.t)
	return m.(*tg.MessageMediaDocument).Document.(*tg.Document)
}

func uploadedMedia(file int64, name string) *tg.InputMediaUploadedDocument {
	return &tg.InputMediaUploadedDocument{File: &tg.InputFile{ID: file, Parts: 1, Name: name}, MimeType: "text/plain",
		Attributes: []tg.DocumentAttributeClass{&tg.DocumentAttributeFilename{FileName: name}}}
}

func albumItem(d *tg.Document, random int64, text string) tg.InputSingleMedia {
	return tg.InputSingleMedia{Media: &tg.InputMediaDocument{ID: d.AsInput()}, RandomID: random, Message: text}
}

// TestUserAlbum: the messages of an album that a user sends have the same grouped_id. If a bot
// forwards them together, the copies form a new album.
func TestUserAlbum(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.sendToBot(testUser, mainBot, userMessage{Album: []item{{Media: film(1, 10), Text: "one"}, {Media: film(2, 20)}, {Media: film(3, 30)}}}))(t)
	var group int64
	for i, p := range b.pushed {
		u := p.u.Updates[0].(*tg.UpdateNewMessage)
		m := u.Message.(*tg.Message)
		if group == 0 {
			group = m.GroupedID
		}
		if m.ID != i+1 || u.Pts != i+2 || u.PtsCount != 1 || m.GroupedID != group || group == 0 || (m.Message == "one") != (i == 0) {
			t.Errorf(
				"update %d of the album has message %d, grouped_id %d and pts %d, want consecutive messages and pts, and one grouped_id; only the first may have the caption",
				i, m.ID, m.GroupedID, u.Pts)
		}
	}
	if len(b.pushed) != 3 {
		t.Fatalf("the bot got %d updates of the album, want 3", len(b.pushed))
	}
	r := forwardCall(b, 1, 5)
	r.ID, r.RandomID = []int{1, 2, 3}, []int64{5, 6, 7}
	var copies []int64
	for _, u := range must(do[*tg.Updates](b, mainBot, 2, r))(t).Updates {
		if u, ok := u.(*tg.UpdateNewChannelMessage); ok {
			copies = append(copies, u.Message.(*tg.Message).GroupedID)
		}
	}
	if len(copies) != 3 || copies[0] == 0 || copies[0] == group || copies[1] != copies[0] || copies[2] != copies[0] {
		t.Errorf("the forwarded copies have the grouped_ids %d, want one new grouped_id; the album has %d", copies, group)
	}
}

// TestSendAlbum: a bot uploads files one by one and sends them as one album. Each file has its own
// caption and random_id. Sending the same random_ids again fails.
func TestSendAlbum(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.sendToBot(testUser, mainBot, userMessage{Text: "/start"}))(t)
	x, y := uploadFile(b, 1, "x.txt"), uploadFile(b, 2, "y.txt")
	r := &tg.MessagesSendMultiMediaRequest{Peer: toPerson(), MultiMedia: []tg.InputSingleMedia{albumItem(x, 11, "one"), albumItem(y, 12, "")}}
	u := must(do[*tg.Updates](b, mainBot, 2, r))(t)
	var list []*tg.Message
	for i, up := range u.Updates {
		if id, ok := up.(*tg.UpdateMessageID); ok {
			if id.RandomID != int64(11+i) || id.ID != i+2 {
				t.Errorf("the message with random_id %d got the id %d, want ids in the order of the files", id.RandomID, id.ID)
			}
			continue
		}
		list = append(list, up.(*tg.UpdateNewMessage).Message.(*tg.Message))
	}
	if len(list) != 2 || list[0].GroupedID == 0 || list[0].GroupedID != list[1].GroupedID || list[0].Message != "one" || list[1].Message != "" {
		t.Fatalf("the album was sent as the messages %v, want two with the same grouped_id and their own captions", list)
	}
	for i, d := range []*tg.Document{x, y} {
		if got := list[i].Media.(*tg.MessageMediaDocument).Document.GetID(); got != d.ID {
			t.Errorf("message %d has document %d, want %d", list[i].ID, got, d.ID)
		}
	}
	if again := must(do[*tg.Updates](b, mainBot, 2, r))(t).Updates[3].(*tg.UpdateNewMessage); again.Message.GetID() != list[1].ID || again.PtsCount != 0 {
		t.Errorf("the repeated call returned %v, want the second message with pts_count 0", again)
	}
	must(b.changeSettings([]byte(`{"random_id_duplicate":"error"}`)))(t)
	_, err := do[bin.Encoder](b, mainBot, 2, r)
	refused(t, err, 500, "RANDOM_ID_DUPLICATE")
	alone := &tg.MessagesSendMultiMediaRequest{Peer: toPerson(), MultiMedia: []tg.InputSingleMedia{albumItem(x, 13, "")}}
	m := must(do[*tg.Updates](b, mainBot, 2, alone))(t).Updates[1].(*tg.UpdateNewMessage).Message.(*tg.Message)
	if m.ID != 4 || m.GroupedID != 0 {
		t.Errorf("an album with a single file became message %d with grouped_id %d, want message 4 without grouped_id", m.ID, m.GroupedID)
	}
}

// TestInvalidAlbums: if one file of an album is invalid, the server sends none of them.
func TestInvalidAlbums(t *testing.T) {
	b := newTestWorld(t, Options{})
	sent := must(b.sendToBot(testUser, mainBot, userMessage{Media: film(7, 5000)}))(t)
	x := uploadFile(b, 1, "x.txt")
	v := must(do[*tg.MessagesMessages](b, mainBot, 2,
		&tg.MessagesGetMessagesRequest{ID: []tg.InputMessageClass{&tg.InputMessageID{ID: int(sent.Messages[0].ID)}}}))(t).
		Messages[0].(*tg.Message).Media.(*tg.MessageMediaDocument).Document.(*tg.Document)
	raw := albumItem(x, 5, "")
	raw.Media = uploadedMedia(1, "x.txt")
	stale := albumItem(x, 6, "")
	stale.Media.(*tg.InputMediaDocument).ID.(*tg.InputDocument).FileReference = []byte{1}
	for want, list := range map[string][]tg.InputSingleMedia{
		"MEDIA_EMPTY":            {},
		"MULTI_MEDIA_TOO_LONG":   slices.Repeat([]tg.InputSingleMedia{albumItem(x, 1, "")}, 11),
		"MEDIA_INVALID":          {albumItem(x, 1, ""), raw},
		"MEDIA_GROUPED_INVALID":  {albumItem(x, 1, ""), albumItem(v, 2, "")},
		"FILE_REFERENCE_INVALID": {albumItem(x, 1, ""), stale},
		"MEDIA_CAPTION_TOO_LONG": {albumItem(x, 1, ""), albumItem(x, 2, strings.Repeat("a", maxCaption+1))},
		"RANDOM_ID_EMPTY":        {albumItem(x, 1, ""), albumItem(x, 0, "")},
	} {
		_, err := do[bin.Encoder](b, mainBot, 2, &tg.MessagesSendMultiMediaRequest{Peer: toPerson(), MultiMedia: list})
		refused(t, err, 400, want)
	}
	_, err := do[bin.Encoder](b, mainBot, 2,
		&tg.MessagesSendMultiMediaRequest{Peer: toPerson(), MultiMedia: []tg.InputSingleMedia{albumItem(x, 1, ""), albumItem(x, 1, "")}})
	refused(t, err, 500, "RANDOM_ID_DUPLICATE")
	if last := b.db.boxes.rows[mainBot].Last; last != 1 {
		t.Errorf("the bot's message box has %d messages after refused albums, want 1, the one that the user sent", last)
	}
	if !canFormAlbum([]string{"photo", "video"}) || canFormAlbum([]string{"audio", "document"}) ||
		canFormAlbum([]string{"voice", "voice"}) || !canFormAlbum([]string{"voice"}) {
		t.Error(
			"canFormAlbum returned a wrong result, want that it allows photos with videos and a single voice message, but not audio with documents or two voice messages")
	}
}

// TestEditMedia: a bot replaces the file of its message; the message keeps its id. The edit uses up
// the uploaded parts of the new file, but a refused edit does not.
func TestEditMedia(t *testing.T) {
	b := newTestWorld(t, Options{})
	must(b.sendToBot(testUser, mainBot, userMessage{Media: film(7, 5000)}))(t)
	x := uploadFile(b, 1, "x.txt")
	must(do[*tg.Updates](b, mainBot, 2,
		&tg.MessagesSendMediaRequest{Peer: toPerson(), RandomID: 1, Message: "old", Media: &tg.InputMediaDocument{ID: x.AsInput()}}))(t)
	must(do[*tg.BoolTrue](b, mainBot, 2, &tg.UploadSaveFilePartRequest{FileID: 2, Bytes: []byte("new")}))(t)
	edit := func(id int) (*tg.Updates, error) {
		r := &tg.MessagesEditMessageRequest{Peer: toPerson(), ID: id}
		r.SetMessage("another")
		r.SetMedia(uploadedMedia(2, "new.txt"))
		return do[*tg.Updates](b, mainBot, 2, r)
	}
	_, err := edit(1) // the bot cannot edit message 1, because the user sent it
	refused(t, err, 403, "MESSAGE_AUTHOR_REQUIRED")
	m := must(edit(2))(t).Updates[0].(*tg.UpdateEditMessage).Message.(*tg.Message)
	d := m.Media.(*tg.MessageMediaDocument).Document.(*tg.Document)
	if f := must(getFilePart(b, mainBot, 2, d.AsInputDocumentFileLocation(""), 0, 4096))(t); m.ID != 2 || m.Message != "another" || string(f.Bytes) != "new" {
		t.Errorf("after the edit, message %d has the text %q and the file %q, want message 2 with \"another\" and \"new\"", m.ID, m.Message, f.Bytes)
	}
	_, err = edit(2)
	refused(t, err, 400, "FILE_PART_0_MISSING")
}
