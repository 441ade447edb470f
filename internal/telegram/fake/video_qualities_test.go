package fake

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// qualities returns the lower qualities of a message's video. It encodes and decodes the message,
// to return what a client would get.
func qualities(t *testing.T, m *tg.Message) []*tg.Document {
	t.Helper()
	var b bin.Buffer
	if err := m.Encode(&b); err != nil {
		t.Fatal(err)
	}
	seen := &tg.Message{}
	if err := seen.Decode(&b); err != nil {
		t.Fatal(err)
	}
	list, _ := seen.Media.(*tg.MessageMediaDocument).GetAltDocuments()
	var docs []*tg.Document
	for _, d := range list {
		docs = append(docs, d.(*tg.Document))
	}
	return docs
}

// channelPost returns a message of the channel as the bot whose id is account gets it from the
// server.
func channelPost(b *testWorld, account int64, id int) *tg.Message {
	b.t.Helper()
	in := &tg.InputChannel{ChannelID: channelID}
	m := must(do[*tg.MessagesChannelMessages](b, account, 2,
		&tg.ChannelsGetMessagesRequest{Channel: in, ID: []tg.InputMessageClass{&tg.InputMessageID{ID: id}}}))(b.t)
	return m.Messages[0].(*tg.Message)
}

// videoWithQualities describes a video with two lower qualities.
func videoWithQualities(seed uint32, size int64) *media {
	m := film(seed, size)
	m.Alt = []source{seeded(seed+1, size/2), seeded(seed+2, size/4)}
	return m
}

func TestLowerQualities(t *testing.T) {
	b := newTestWorld(t, Options{})
	posts := must(b.post(channelID, []item{{Media: videoWithQualities(20, 40000)}, {Media: film(30, 5000)}, {Media: film(31, 5000)}}))(t)
	if dcs := [3]int{posts[0].Media.DC, posts[1].Media.DC, posts[2].Media.DC}; dcs != [3]int{2, 4, 2} {
		t.Errorf("the posted videos are in the DCs %v, want 2, 4 and 2, because lower qualities must not influence the DC of the next file", dcs)
	}
	mine, other := qualities(t, channelPost(b, mainBot, 1)), qualities(t, channelPost(b, otherBot, 1))
	if len(mine) != 2 || len(other) != 2 || qualities(t, channelPost(b, mainBot, 2)) != nil {
		t.Fatalf("the first post has %d lower qualities for one bot and %d for another, want 2; the second post must have none", len(mine), len(other))
	}
	for i, d := range mine {
		v := posts[0].Media.Alt[i]
		want := storedView{
			Kind: "video", Document: d.ID, Size: 20000 >> i, DC: 2, MIME: "video/mp4", Duration: 61.5,
			Width: 320 >> i, Height: 180 >> i, Source: seeded(uint32(21+i), 20000>>i),
		}
		if diff := cmp.Diff(want, v); diff != "" {
			t.Errorf("wrong lower quality of the first post (-want +got):\n%s", diff)
		}
		if diff := cmp.Diff(want, must(b.documentByID(d.ID))(t)); diff != "" {
			t.Errorf("documentByID returned a wrong document (-want +got):\n%s", diff)
		}
		video, _ := d.Attributes[0].(*tg.DocumentAttributeVideo)
		hasMeasures := video != nil && video.W == want.Width && video.H == want.Height && video.Duration == 61.5
		if !hasMeasures || d.Size != want.Size || d.DCID != 2 || d.MimeType != "video/mp4" {
			t.Errorf("quality %d of the video is the document %v, which differs from the document of the control API", i, d)
		}
		if d.ID != other[i].ID || d.AccessHash == other[i].AccessHash || string(d.FileReference) == string(other[i].FileReference) {
			t.Errorf("quality %d: two bots must get the same document id, but each its own access hash and file reference", i)
		}
		f := must(getFilePart(b, mainBot, 2, d.AsInputDocumentFileLocation(""), 4096, 4096))(t)
		for at, got := range f.Bytes {
			if got != syntheticByte(uint64(21+i), uint64(4096+at)) {
				t.Fatalf("quality %d: upload.getFile returned a wrong byte at index %d of the part", i, at)
			}
		}
		if len(f.Bytes) != min(4096, 20000>>i-4096) {
			t.Errorf("quality %d: upload.getFile returned the wrong number of bytes, %d", i, len(f.Bytes))
		}
		_, err := getFilePart(b, mainBot, 4, d.AsInputDocumentFileLocation(""), 0, 4096)
		refused(t, err, 303, "FILE_MIGRATE_2")
		_, err = getFilePart(b, otherBot, 2, d.AsInputDocumentFileLocation(""), 0, 4096)
		refused(t, err, 400, "FILE_ID_INVALID")
	}
	if n := must(b.expireReferences(mainBot, mine[0].ID))(t); n != 1 {
		t.Errorf("expireReferences ended %d file references of a lower quality, want 1", n)
	}
	_, err := getFilePart(b, mainBot, 2, mine[0].AsInputDocumentFileLocation(""), 0, 4096)
	refused(t, err, 400, "FILE_REFERENCE_EXPIRED")
	must(getFilePart(b, mainBot, 2, mine[1].AsInputDocumentFileLocation(""), 0, 4096))(t)
	must(getFilePart(b, mainBot, 2, qualities(t, channelPost(b, mainBot, 1))[0].AsInputDocumentFileLocation(""), 0, 4096))(t)
}

// TestQualitiesAreKept: a video keeps its lower qualities when a bot forwards it, when a bot or
// user sends it again by its id, and after a restart.
func TestQualitiesAreKept(t *testing.T) {
	dir := t.TempDir()
	b := newTestWorld(t, Options{Data: dir})
	sent := must(b.sendToBot(testUser, mainBot, userMessage{Media: videoWithQualities(20, 40000)}))(t).Messages[0].Media
	must(do[*tg.Updates](b, mainBot, 2, forwardCall(b, 1, 99)))(t)
	video := channelDocument(b, mainBot, 1)
	in := &tg.InputMediaDocument{ID: &tg.InputDocument{ID: video.ID, AccessHash: video.AccessHash, FileReference: video.FileReference}}
	must(do[*tg.Updates](b, mainBot, 2, &tg.MessagesSendMediaRequest{Peer: inputChannel(b, mainBot), Media: in, RandomID: 100}))(t)
	again := source{Document: sent.Document}
	must(b.sendToBot(testUser, mainBot, userMessage{Media: &media{Kind: "video", Source: again}}))(t)
	if err := b.close(); err != nil {
		t.Fatal(err)
	}
	after := newTestWorld(t, Options{Data: dir})
	for id := 1; id <= 2; id++ {
		list := qualities(t, channelPost(after, otherBot, id))
		if len(list) != 2 || list[0].ID != sent.Alt[0].Document || list[1].ID != sent.Alt[1].Document {
			t.Errorf("post %d has the lower qualities %v, want those of the original video", id, list)
		}
	}
	for _, m := range must(after.chat(t.Context(), testUser, mainBot, 0, 0))(t).Messages {
		if diff := cmp.Diff(sent, m.Media); diff != "" {
			t.Errorf("the video of message %d differs from the original one:\n%s", m.ID, diff)
		}
	}
}

// TestExistingQuality: the field alt can name a stored video as a lower quality, which stays
// unchanged. The server refuses lower qualities that are not videos, and lower qualities for files
// that are not videos.
func TestExistingQuality(t *testing.T) {
	b := newTestWorld(t, Options{})
	small := film(1, 5000)
	small.Width, small.Height, small.DC = 426, 240, 4
	first := must(b.post(channelID, []item{{Media: small}, {Media: &media{Kind: "document", Source: seeded(1, 10)}}}))(t)
	m := film(2, 9000)
	m.DC, m.Alt = 2, []source{{Document: first[0].Media.Document}}
	second := must(b.post(channelID, []item{{Media: m}}))(t)
	if diff := cmp.Diff([]storedView{*first[0].Media}, second[0].Media.Alt); diff != "" {
		t.Errorf("wrong lower qualities of the second video (-want +got):\n%s", diff)
	}
	for name, bad := range map[string]struct {
		media media
		want  error
	}{
		"of another kind":   {media{Kind: "video", Source: seeded(1, 10), Alt: []source{{Document: first[1].Media.Document}}}, teleplay.ErrConflict},
		"unknown":           {media{Kind: "video", Source: seeded(1, 10), Alt: []source{{Document: 5}}}, teleplay.ErrNotFound},
		"without a source":  {media{Kind: "video", Source: seeded(1, 10), Alt: []source{{}}}, teleplay.ErrInvalid},
		"of a document":     {media{Kind: "document", Source: seeded(1, 10), Alt: []source{seeded(2, 5)}}, teleplay.ErrInvalid},
		"of a stored video": {media{Kind: "video", Source: source{Document: first[0].Media.Document}, Alt: []source{seeded(2, 5)}}, teleplay.ErrInvalid},
	} {
		if _, err := b.post(channelID, []item{{Media: &bad.media}}); !errors.Is(err, bad.want) {
			t.Errorf("a post with a lower quality %s returned error %v, want %v", name, err, bad.want)
		}
	}
	if n := len(must(b.posts(channelID, 0, 10))(t).Messages); n != 3 {
		t.Errorf("the channel has %d posts, want the 3 valid ones", n)
	}
}
