package telegram_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestPostNamesOwnerAndFile(t *testing.T) {
	const name = "The Lord of the Rings - The Rings of Power (2022) Extended Edition S01E03.mkv"
	w := newTestTelegram(t, fake.Options{Bots: 1})
	b, _ := w.runMainBot(fixedState{})
	in := newInbox(t, b)
	for i, c := range []struct{ kind, caption, kept string }{
		{"document", "Seen twice", "Seen twice\n\n"},
		{"video", strings.Repeat("🎬", 512), strings.Repeat("🎬", 400)},
		{"photo", "", "Uploaded to TelePlay"},
	} {
		media := jsonObject{"kind": c.kind, "file_name": name, "source": jsonObject{"seed": i, "size": 5000}, "width": 64, "height": 64}
		if c.kind == "photo" {
			media = jsonObject{"kind": c.kind, "source": jsonObject{"seed": i}, "width": 64, "height": 64}
		}
		w.userSends(jsonObject{"media": media, "text": c.caption})
		u := in.next(t)
		if want := "The_Lord_of_the_Rings_The_Rings_of_Power_2022_Extended_Editio.mkv"; c.kind != "photo" && u.Media.FileName != want {
			t.Errorf("Telegram calls the file %q, want %q", u.Media.FileName, want)
		}
		w.control("POST", "/references/expire", jsonObject{}, nil)
		w.addFault(jsonObject{
			"method": "messages.sendMedia", "count": 1, "do": jsonObject{"error": jsonObject{"code": 400, "message": "FILE_REFERENCE_EXPIRED"}},
		})
		stored, err := b.StoreFile(t.Context(), u.From.ID, teleplay.Forward{Message: u.Message, Random: int64(i + 1), Document: u.Media.Document, Name: name})
		if err != nil {
			t.Fatalf("%s: %v", c.kind, err)
		}
		posts, err := b.Posts(t.Context(), []int32{stored.Message})
		if err != nil || len(posts) != 1 {
			t.Fatalf("%s: the channel has the posts %v (%v)", c.kind, posts, err)
		}
		note, _ := posts[0].Note()
		want := teleplay.PostNote{Sender: u.From.ID, Document: u.Media.Document, Owner: u.From.ID, Message: u.Message, Name: name}
		if !cmp.Equal(note, want) || !strings.HasPrefix(posts[0].Text, c.kept) || !cmp.Equal(posts[0].Media, u.Media) {
			t.Errorf("%s: the post has the caption %q and the file %+v, want the note %+v and the file %+v",
				c.kind, posts[0].Text, posts[0].Media, want, u.Media)
		}
	}
}

func TestStoreFileErrors(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	b, _ := w.runMainBot(fixedState{})
	in := newInbox(t, b)
	w.userSends(jsonObject{"media": syntheticFile(1, 10)})
	u := in.next(t)
	f := teleplay.Forward{Message: u.Message, Random: 1, Document: u.Media.Document}
	if _, err := b.StoreFile(t.Context(), u.From.ID+1, f); errorCode(err) != "file_missing" {
		t.Errorf("a message of another chat gives the error %v", err)
	}
	if _, err := b.StoreFile(t.Context(), u.From.ID, teleplay.Forward{Message: u.Message, Random: 1, Document: 5}); errorCode(err) != "file_missing" {
		t.Errorf("a message that has another file by now gives the error %v", err)
	}
	w.addFault(jsonObject{
		"method": "messages.sendMedia", "count": 1, "executed": true, "do": jsonObject{"error": jsonObject{"code": 500, "message": "INTERNAL"}},
	})
	if _, err := b.StoreFile(t.Context(), u.From.ID, f); errorCode(err) != "upstream_error" {
		t.Errorf("an internal error of Telegram gives the error %v", err)
	}

	for newest, postponed := range map[int32]bool{3: false, 900: true} { // a postponed file has passed this one, or many files have
		later, _ := w.runMainBot(fixedState{newestStored: newest})
		f.Postponed = postponed
		if stored, err := later.StoreFile(t.Context(), u.From.ID, f); err != nil || stored.Message != 1 {
			t.Errorf("after post %d the file has the post %d (%v), want the one from its first attempt", newest, stored.Message, err)
		}
	}
}

func TestStoreFileDoesNotTakeThePersonsOwnPost(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	w.control("PUT", "/clock", jsonObject{"skew": "-5s"}, nil)
	own := int32(w.storeFiles(syntheticFile(1, 10))[0])
	w.control("PUT", "/clock", jsonObject{"skew": "0s"}, nil)
	b, _ := w.runMainBot(fixedState{})
	in := newInbox(t, b)
	posts, err := b.Posts(t.Context(), []int32{own})
	if err != nil {
		t.Fatal(err)
	}
	w.userSends(jsonObject{"media": jsonObject{"kind": "document", "source": jsonObject{"document_id": fmt.Sprint(posts[0].Media.Document)}}})
	u := in.next(t)
	f := teleplay.Forward{Message: u.Message, Random: 1, Document: u.Media.Document}
	duplicate := jsonObject{"error": jsonObject{"code": 500, "message": "RANDOM_ID_DUPLICATE"}}
	for _, want := range []int32{0, own + 1} {
		w.addFault(jsonObject{"method": "messages.sendMedia", "count": 1, "executed": want != 0, "do": duplicate})
		if stored, err := b.StoreFile(t.Context(), u.From.ID, f); stored.Message != want {
			t.Errorf("the file has the post %d (%v), want %d", stored.Message, err, want)
		}
	}
}
