package bot_test

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// The bot forwards all files of an album to the storage channel in one call and sends one reply
// about them. The reply to another person does not wait for the album.
func TestAlbumGetsOneReply(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.sendFiles(ann, 4, 77)
		synctest.Wait()
		h.sendFiles(bob, 1, 0)
		h.waitIdle()
		if texts := h.telegram.texts(ann); len(texts) != 1 || texts[0] != "Saved 4 files" || !slices.Equal(h.savedFiles(ann), fileNames(4)) {
			t.Errorf("the album of 4 files got the replies %q about the files %v, want one reply \"Saved 4 files\"", texts, h.savedFiles(ann))
		}
		if h.telegram.count("album") != 1 || !slices.Equal(h.telegram.albums, []int32{1, 2, 3, 4}) || len(h.telegram.channel) != 5 {
			t.Errorf("the album was forwarded in %d calls with the messages %v, and the channel has %d files; want 1 call, messages 1 to 4, and 5 files",
				h.telegram.count("album"), h.telegram.albums, len(h.telegram.channel))
		}
		if s := h.telegram.last(t, bob); !strings.HasPrefix(s.m.Text, "Saved\n") || s.at.Sub(h.telegram.sent[0].at) > 0 {
			t.Errorf("Bob got the reply %q, want one that begins with Saved and did not wait for Ann's album", s.m.Text)
		}
		_, m := h.press(ann, buttonData(h.telegram.last(t, ann).m)[2])
		if !strings.HasPrefix(m.Text, "003.mp4") {
			t.Errorf("the third button of the reply about the album opened %q, want the third file", m.Text)
		}
		h.sendFiles(ann, 1, 78)
		h.waitIdle()
		if s := h.telegram.last(t, ann); !strings.HasPrefix(s.m.Text, "Saved\n007.mp4") {
			t.Errorf("an album with one file got the reply %q, want the reply for a single file", s.m.Text)
		}
	})
}

// The bot forwards an album in one call, which contains only the files that need a copy in the
// storage channel. If Telegram rejects this call and asks for a wait of more than a minute, the bot
// forwards each file separately.
func TestAlbumCallContainsOnlyNewFiles(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.sendFiles(ann, 1, 0)
		h.waitIdle()
		known := film()
		known.Document = 1
		big := film()
		big.Document, big.Size = 70, teleplay.MaxFileSize+1
		for i, m := range []*teleplay.Media{
			known, big, {Kind: teleplay.MediaPhoto, Document: 71}, {Kind: teleplay.MediaPhoto, Document: 71}, {Kind: teleplay.MediaPhoto, Document: 72},
		} {
			h.pts++
			h.telegram.updates <- teleplay.Update{From: person(ann), Message: int32(10 + i), Media: m, Album: 77, Date: start, Mark: teleplay.Mark{PTS: h.pts}}
		}
		h.waitIdle()
		if !slices.Equal(h.telegram.albums, []int32{12, 14}) || len(h.files(ann)) != 3 {
			t.Errorf("the call of StoreAlbum forwarded the messages %v, and Ann has %d files; want messages 12 and 14, and 3 files",
				h.telegram.albums, len(h.files(ann)))
		}
		h.telegram.mu.Lock()
		h.telegram.fail["album"] = []error{floodError(2 * time.Minute)}
		h.telegram.mu.Unlock()
		h.pts = 100
		h.sendFiles(ann, 3, 78)
		h.waitIdle()
		if texts := h.telegram.texts(ann); len(h.files(ann)) != 6 || texts[len(texts)-1] != "Saved 3 files" {
			t.Errorf("after a call of StoreAlbum had failed, Ann has %d files and the last reply %q, want 6 files and \"Saved 3 files\"",
				len(h.files(ann)), texts[len(texts)-1])
		}
	})
}

// If the bot restarts after it has forwarded an album, but before the library has the files, each
// file is still stored exactly once. The storage channel gets the copies in the order in which
// people sent the files.
func TestAlbumIsForwardedOnceAndInOrder(t *testing.T) {
	needs.RaceDetector(t)
	withBot(t, func(t *testing.T, h *testBot) {
		h.idleTime = time.Minute
		noNewFiles := dbtest.FailWhile(t, h.db, "add file")
		noNewFiles.Store(true)
		h.sendFiles(ann, 3, 77)
		h.waitIdle()
		if len(h.telegram.channel) != 3 || len(h.files(ann)) != 0 || h.telegram.count("store") != 0 {
			t.Errorf("while the library adds no files: %d files in the channel, %d in the library, %d forwarded separately; want 3, 0 and 0",
				len(h.telegram.channel), len(h.files(ann)), h.telegram.count("store"))
		}
		h.stop()
		h.run()
		h.pts = 0
		h.sendFiles(ann, 3, 77) // Telegram delivers messages again that the bot had not finished before its restart
		h.waitIdle()
		if n := h.telegram.count("store"); n != 1 {
			t.Errorf("after a restart the bot called Store %d times for the first file, want 1", n)
		}
		noNewFiles.Store(false)
		h.waitIdle()
		if len(h.telegram.channel) != 3 || len(h.files(ann)) != 3 {
			t.Errorf("after a restart the channel has %d files and the library %d, want 3 and 3", len(h.telegram.channel), len(h.files(ann)))
		}
		h.telegram.mu.Lock()
		h.telegram.fail["store"], h.telegram.albums = []error{floodError(30 * time.Second)}, nil
		h.telegram.mu.Unlock()
		h.sendFiles(bob, 1, 0) // Telegram makes the bot wait before it forwards Bob's file, so the files after it wait, too
		h.sendFiles(ann, 2, 78)
		h.sendFiles(bob, 1, 0)
		h.sendFiles(ann, 2, 78)
		h.waitIdle()
		if !slices.Equal(h.telegram.albums, []int32{5, 6, 8, 9}) || len(h.files(ann)) != 7 || len(h.files(bob)) != 2 {
			t.Errorf("the calls of StoreAlbum forwarded the messages %v, Ann has %d files and Bob %d; want messages 5, 6, 8 and 9, 7 files and 2 files",
				h.telegram.albums, len(h.files(ann)), len(h.files(bob)))
		}
		files := append(h.files(ann), h.files(bob)...)
		slices.SortFunc(files, func(a, b teleplay.File) int { return int(a.Message - b.Message) })
		if !slices.IsSortedFunc(files, func(a, b teleplay.File) int { return strings.Compare(a.Name, b.Name) }) {
			t.Errorf("the copies in the channel are not in the order in which the files were sent: %+v", files)
		}
		if texts := h.telegram.texts(ann); texts[len(texts)-1] != "Saved 4 files" {
			t.Errorf("Ann got the replies %q, want the last one to be \"Saved 4 files\"", texts)
		}
		if d := h.telegram.last(t, ann).at.Sub(h.files(ann)[0].Created); d >= 2*time.Second {
			t.Errorf("the reply about the last album came %v after its last file, want less than 2 s", d)
		}
	})
}

// The bot forwards an album in one call, even if commands, edited messages or updates without a
// message arrive between its files, and even if the call fails at first. Meanwhile the bot answers
// commands, and the Mark (the stored position in Telegram's updates) does not move.
func TestAlbumIsNotSplit(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.telegram.fail["album"] = []error{teleplay.ErrUnavailable, floodError(2 * time.Second), floodError(50 * time.Second)}
		for _, between := range []teleplay.Update{
			{From: person(bob), Message: 50, Text: "/help"}, {}, {From: person(bob), Message: 49, Media: film(), Edited: true},
		} {
			h.sendFiles(ann, 2, 77)
			h.pts++
			between.Mark.PTS = h.pts
			h.telegram.updates <- between
		}
		h.sendFiles(ann, 1, 77)
		time.Sleep(10 * time.Second)
		synctest.Wait()
		m, _, err := h.db.Mark(t.Context())
		h.telegram.mu.Lock()
		copies := len(h.telegram.channel)
		h.telegram.mu.Unlock()
		if n := len(h.telegram.texts(bob)); err != nil || n != 1 || m.PTS != 0 || copies != 0 {
			t.Errorf(
				"before the album is forwarded: Bob got %d answers (want 1), the stored position in Telegram's updates is %d (want 0, error %v), the channel has %d files (want 0)",
				n, m.PTS, err, copies)
		}
		h.waitIdle()
		if !slices.Equal(h.telegram.albums, []int32{1, 2, 4, 5, 7, 8, 10}) || h.telegram.count("store") != 0 {
			t.Errorf("the calls of StoreAlbum forwarded the messages %v, and %d files were forwarded separately; want all 7 in one album and none separately",
				h.telegram.albums, h.telegram.count("store"))
		}
		if texts := h.telegram.texts(ann); len(texts) != 1 || texts[0] != "Saved 7 files" || len(h.telegram.texts(bob)) != 1 {
			t.Errorf("Ann got the replies %q and Bob %q, want \"Saved 7 files\" and one answer", texts, h.telegram.texts(bob))
		}
		if m, _, err := h.db.Mark(t.Context()); err != nil || m.PTS != h.pts {
			t.Errorf("the stored position in Telegram's updates is %d (error %v), want %d", m.PTS, err, h.pts)
		}
	})
}

// A caption of a whole album names none of its files. If several files of an album have their own
// captions, each caption belongs to its file.
func TestNamesInAlbum(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		for album, c := range []struct{ names, captions, want []string }{
			{[]string{"IMG_1.MOV", "IMG_2.MOV"}, []string{"Beach", ""}, []string{"IMG_1.MOV", "IMG_2.MOV"}},
			{[]string{"S01E01.mkv", "S01E02.mkv"}, []string{"", "Dark S01E02"}, []string{"S01E01.mkv", "S01E02.mkv"}},
			{[]string{"IMG_1.MOV", "IMG_2.MOV"}, []string{"Beach", "Beach"}, []string{"IMG_1.MOV", "IMG_2.MOV"}},
			{[]string{"IMG_1.MOV", "IMG_2.MOV", "IMG_3.MOV"}, []string{"Beach", "Dinner", ""}, []string{"Beach.MOV", "Dinner.MOV", "IMG_3.MOV"}},
			{[]string{"Dune.mkv.001", "Dune.mkv.002"}, []string{"Dune", "Dune 2"}, []string{"Dune.mkv.001", "Dune.mkv.002"}},
		} {
			for i, name := range c.names {
				h.pts++
				m := &teleplay.Media{Kind: teleplay.MediaDocument, Document: int64(h.pts), FileName: name}
				h.telegram.updates <- teleplay.Update{From: person(ann), Message: int32(h.pts), Text: c.captions[i],
					Media: m, Album: int64(album + 1), Date: start, Mark: teleplay.Mark{PTS: h.pts}}
			}
			h.waitIdle()
			var got []string
			for _, f := range h.files(ann)[:len(c.names)] {
				got = append(got, f.Name)
			}
			if slices.Sort(got); !slices.Equal(got, c.want) {
				t.Errorf("an album with the files %q and the captions %q is stored as %q, want %q", c.names, c.captions, got, c.want)
			}
		}
		if m := h.telegram.last(t, ann).m; !strings.HasPrefix(m.Text, "Saved 2 files\n\nDune.mkv: I have 2 pieces.") {
			t.Errorf("two pieces of a file got the reply %q, want that they are pieces", m.Text)
		}
		h.pts++
		piece := &teleplay.Media{Kind: teleplay.MediaDocument, FileName: "Film.mkv.003", Size: 10, Document: 999}
		h.telegram.updates <- teleplay.Update{From: person(ann), Message: int32(h.pts), Media: piece, Date: start, Mark: teleplay.Mark{PTS: h.pts}}
		h.waitIdle()
		if m := h.telegram.last(t, ann).m; !strings.Contains(m.Text, "can't be played") {
			t.Errorf("one piece of a file got the reply %q, want that it cannot be played", m.Text)
		}
	})
}
