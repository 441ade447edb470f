package bot_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestFileNameAndKind(t *testing.T) {
	cases := []struct {
		name    string
		media   teleplay.Media
		caption string
		want    string
		kind    teleplay.FileKind
	}{
		{"video", *film(), "", "film.mp4", teleplay.Video},
		{"caption wins", *film(), "The Long Night\nseen twice", "The Long Night.mp4", teleplay.Video},
		{"audio by tags", teleplay.Media{Kind: teleplay.MediaAudio, MIME: "audio/mpeg", Title: "Steps", Performer: "The Oscillators"},
			"", "The Oscillators - Steps.mp3", teleplay.Audio},
		{"voice", teleplay.Media{Kind: teleplay.MediaVoice, MIME: "audio/ogg"}, "", "voice 2026-03-01 20-41 UTC (4).ogg", teleplay.Audio},
		{"photo", teleplay.Media{Kind: teleplay.MediaPhoto, MIME: "image/jpeg"}, "Beach", "Beach.jpg", teleplay.Image},
		{"video note", teleplay.Media{Kind: teleplay.MediaVideoNote, MIME: "video/mp4"}, "", "video note 2026-03-01 20-41 UTC (6).mp4", teleplay.Video},
		{"pdf", teleplay.Media{Kind: teleplay.MediaDocument, FileName: "tax.pdf", MIME: "application/pdf"}, "", "tax.pdf", teleplay.Document},
		{"cut name", teleplay.Media{Kind: teleplay.MediaDocument, FileName: "The_Lord_of_the_Rings_The_Rings_of_Power_2022_Extended_Editio.mkv"},
			"The Lord of the Rings The Rings of Power 2022 Extended Edition S01E03.mkv",
			"The Lord of the Rings The Rings of Power 2022 Extended Edition S01E03.mkv", teleplay.Video},
		{"cut episode", teleplay.Media{Kind: teleplay.MediaDocument, FileName: "The_Lord_of_the_Rings_The_Rings_of_Power_2022_Extended_S01E0.mkv"},
			"The Lord of the Rings The Rings of Power 2022 Extended S01E03",
			"The Lord of the Rings The Rings of Power 2022 Extended S01E03.mkv", teleplay.Video},
		{"short name is whole", teleplay.Media{Kind: teleplay.MediaDocument, FileName: "Alien.mkv"}, "Aliens 1986", "Alien.mkv", teleplay.Video},
		{"hostile name", teleplay.Media{Kind: teleplay.MediaDocument, FileName: "../../etc/\u202epass\x00wd.mp4"}, "", "passwd.mp4", teleplay.Video},
	}
	withBot(t, func(t *testing.T, h *testBot) {
		for i, c := range cases {
			c.media.Document, c.media.DC = int64(i+1), 2
			u := h.receive(teleplay.Update{From: person(ann), Message: int32(i + 1), Text: c.caption, Media: &c.media})
			files := h.files(ann)
			if len(files) != i+1 || files[0].Name != c.want || files[0].Kind != c.kind {
				t.Errorf("%s: the file is stored as %q of kind %s, want %q of kind %s", c.name, files[0].Name, files[0].Kind, c.want, c.kind)
			}
			m := h.telegram.last(t, ann).m
			if !strings.HasPrefix(m.Text, "Saved\n"+c.want) || m.ReplyTo != u.Message {
				t.Errorf("%s: the reply is %q to message %d, want Saved to message %d", c.name, m.Text, m.ReplyTo, u.Message)
			}
		}
	})
}

func TestRefusedFilesGetAReason(t *testing.T) {
	big := film()
	big.Size = teleplay.MaxFileSize + 1
	withBot(t, func(t *testing.T, h *testBot) {
		h.receive(teleplay.Update{From: person(ann), Message: 1, Media: big})
		h.receive(teleplay.Update{From: person(ann), Message: 2, Media: film(), Locked: true})
		h.telegram.fail["store"] = []error{teleplay.Fail(teleplay.ErrDenied, "channel_admin_required", "internal words")}
		h.receive(teleplay.Update{From: person(ann), Message: 3, Media: film()})
		want := []string{"4 GB", "protected", "admin"}
		texts := h.telegram.texts(ann)
		if len(texts) != len(want) {
			t.Fatalf("three refused files got the replies %q, want one reply to each", texts)
		}
		for i, w := range want {
			if !strings.HasPrefix(texts[i], "Not saved") || !strings.Contains(texts[i], w) || strings.Contains(texts[i], "internal words") {
				t.Errorf("the bot said %q, want a refusal that contains %q", texts[i], w)
			}
		}
		if len(h.files(ann)) != 0 || len(h.telegram.channel) != 0 {
			t.Error("the library or the storage channel has a file that the bot refused, want none")
		}
	})
}

// When another program uses the same bot, files are still saved, and their sender learns about the
// other program once a day. No file is deleted from the storage channel.
func TestOtherProgramNotice(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.telegram.mu.Lock()
		h.telegram.otherProgram = true
		h.telegram.mu.Unlock()
		for i := range 2 {
			m := film()
			m.Document = int64(i + 1)
			h.receive(teleplay.Update{From: person(ann), Message: int32(i + 1), Media: m})
		}
		notices := 0
		for _, text := range h.telegram.texts(ann) {
			if strings.HasPrefix(text, teleplay.OtherProgramNotice) {
				notices++
			}
		}
		files := h.files(ann)
		if len(files) != 2 || notices != 1 {
			t.Fatalf("%d files were saved, want 2; Ann got %d notices about the other program, want 1", len(files), notices)
		}
		h.noError(h.db.PurgeFile(t.Context(), files[0].User, files[0].ID))
		h.waitIdle()
		h.telegram.mu.Lock()
		defer h.telegram.mu.Unlock()
		if len(h.telegram.deleted) != 0 {
			t.Errorf("the bot deleted the messages %v from the storage channel, although another program may need them", h.telegram.deleted)
		}
	})
}

func TestForwardsAreForgottenAfterAMove(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.receive(teleplay.Update{From: person(ann), Message: 1, Media: film()})
		h.say(ann, "/help")
		if n := h.running.RememberedForwards(); n != 0 {
			t.Errorf("the bot still remembers %d forwards", n)
		}
	}, func(o *options) {
		o.StorageChannels.Later = []int64{-1001000000002}
	})
}
