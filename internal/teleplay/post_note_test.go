package teleplay_test

import (
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func postWith(caption string, document int64) teleplay.Post {
	return teleplay.Post{Update: teleplay.Update{Text: caption, Media: &teleplay.Media{Document: document}}}
}

// Later versions must read these texts.
func TestPostNoteFormat(t *testing.T) {
	upload := teleplay.PostNote{Sender: 2, Document: -5, Owner: 1,
		Folders: []teleplay.FolderName{{ID: 7, Name: "Films"}, {ID: 8, Name: "A: B"}}, Shared: true, Name: "Alien: Romulus.mkv"}
	const uploadText = "Uploaded to TelePlay by 2, document -5, owner 1, message 0\nFolder 7: Films\nFolder 8: A: B\nShared: yes\nName: Alien: Romulus.mkv"
	hash := "h1:" + strings.Repeat("0a", 32)
	sent := teleplay.PostNote{Sender: 2, Document: -5, Owner: 2, Message: 9, Name: "a.mkv"}
	const sentText = "Uploaded to TelePlay by 2, document -5, owner 2, message 9\nName: a.mkv"
	for _, c := range []struct {
		note      teleplay.PostNote
		own, want string
		uploader  int64
	}{
		{upload, "", uploadText, 2},
		{teleplay.PostNote{Sender: 2, Document: -5, Owner: 2, Hash: hash}, "", "Uploaded to TelePlay by 2, document -5, owner 2, message 0\nHash: " + hash, 2},
		{teleplay.PostNote{Sender: 2, Document: -5, Owner: 2, Key: posts.Key{Number: -7, Tag: 9}},
			"", "Uploaded to TelePlay by 2, document -5, owner 2, message 0\nPost: -7_9", 2},
		{sent, "Seen twice 🎬", "Seen twice 🎬\n\n" + sentText, 0},
		{sent, "A post\n\n" + uploadText, "A post\n\n" + sentText, 0},
		{sent, uploadText, sentText, 0},
	} {
		caption, _ := c.note.Caption(c.own)
		note, ok := postWith(caption, -5).Note()
		if caption != c.want || !ok || !reflect.DeepEqual(note, c.note) || postWith(caption, -5).Uploader() != c.uploader {
			t.Errorf("the caption is %q with the note %+v, want %q", caption, note, c.want)
		}
		if _, ok := postWith(caption, 6).Note(); ok {
			t.Errorf("the caption %q counts for another document", caption)
		}
	}
	old := postWith("Uploaded to TelePlay by 2, document 5", 5)
	if _, ok := old.Note(); ok || old.Uploader() != 2 {
		t.Errorf("the caption of an earlier version has the uploader %d, want 2 and no note", old.Uploader())
	}
}

func checkCaption(t *testing.T, n teleplay.PostNote, own string) {
	t.Helper()
	caption, kept := n.Caption(own)
	units := utf16.Encode([]rune(caption))
	if len(units) > 1024 || !utf8.ValidString(caption) || !strings.HasPrefix(own, string(utf16.Decode(units[:kept]))) {
		t.Fatalf("the caption %q has %d units, and %d of them should be from %q", caption, len(units), kept, own)
	}
	got, ok := postWith(caption, n.Document).Note()
	if n.Folders = n.Folders[len(n.Folders)-len(got.Folders):]; len(n.Folders) == 0 {
		n.Folders = nil
	}
	if !ok || !reflect.DeepEqual(got, n) {
		t.Fatalf("the caption %q has the note %+v, want %+v", caption, got, n)
	}
}

func TestRandomPostNotes(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	text := func(maxBytes int, more ...string) (s string) {
		pieces := append([]string{"a", "é", "🎬", ": ", "Name: ", "Folder 3: ", "%d", "Uploaded to TelePlay by 9, document 5, owner 9, message 1"}, more...)
		for n := random.IntN(maxBytes); ; {
			next := pieces[random.IntN(len(pieces))]
			if len(s)+len(next) > n {
				return s + "x"
			}
			s += next
		}
	}
	for range 2000 {
		n := teleplay.PostNote{Sender: 1 + random.Int64N(1<<52), Document: 5, Owner: 1 + random.Int64N(1<<52),
			Message: random.Int32(), Shared: random.IntN(2) == 0, Name: text(255)}
		n.Key = posts.NewKey(n.Sender, n.Message, n.Owner, 0)
		for range random.IntN(8) {
			n.Folders = append(n.Folders, teleplay.FolderName{ID: 1 + random.Int32N(1<<30), Name: text(255)})
		}
		checkCaption(t, n, text(2000, "\n", "\n"))
		caption, _ := n.Caption("")
		if got, _ := postWith(caption, 5).Note(); len(got.Folders) < min(2, len(n.Folders)) {
			t.Fatalf("the caption %q has lost the file's folder or the one above it", caption)
		}
	}
}

func FuzzPostNote(f *testing.F) {
	f.Add("Hello\n\nUploaded to TelePlay by 2, document 5, owner 1, message 0\nFolder 7: Films\nName: a.mkv")
	f.Fuzz(func(t *testing.T, caption string) {
		if n, ok := postWith(caption, 5).Note(); ok && (n.Sender <= 0 || n.Owner <= 0 || n.Document != 5) {
			t.Fatalf("the caption %q has the invalid note %+v", caption, n)
		}
		checkCaption(t, teleplay.PostNote{Sender: 3, Document: 5, Owner: 3, Message: 4, Name: "b.mkv"}, strings.ToValidUTF8(caption, ""))
	})
}
