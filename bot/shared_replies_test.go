package bot_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// sendFiles sends n files of one person to the bot without a pause. The parameter album is the id
// of the album that contains the files; 0 = no album.
func (h *testBot) sendFiles(who int64, n int, album int64) {
	for range n {
		h.pts++
		m := film()
		m.Document, m.FileName = int64(h.pts), fmt.Sprintf("%03d.mp4", h.pts)
		h.telegram.updates <- teleplay.Update{From: person(who), Message: int32(h.pts), Media: m, Album: album, Date: start, Mark: teleplay.Mark{PTS: h.pts}}
	}
}

// savedFiles returns the sorted names of all files that the bot's replies to a person report as
// saved. A file that the bot has reported twice occurs twice.
func (h *testBot) savedFiles(who int64) (files []string) {
	h.telegram.mu.Lock()
	defer h.telegram.mu.Unlock()
	for _, s := range h.telegram.sent {
		if s.chat != who || !strings.HasPrefix(s.m.Text, "Saved") {
			continue
		}
		if name, _, one := strings.Cut(strings.TrimPrefix(s.m.Text, "Saved\n"), "\n"); one {
			files = append(files, name)
			continue
		}
		for _, row := range s.m.Buttons {
			if name, ok := strings.CutPrefix(row[0].Text, "🎬 "); ok {
				files = append(files, name)
			}
		}
	}
	slices.Sort(files)
	return files
}

// fileNames returns the names that sendFiles gives to the first n files of a test.
func fileNames(n int) (list []string) {
	for i := range n {
		list = append(list, fmt.Sprintf("%03d.mp4", i+1))
	}
	return list
}

// If a person sends many files in a short time, the bot sends only a few replies, at least a second
// apart. The replies mention each file once. A command after the files is answered within a second,
// before the last reply about files. That is for files that get no summary.
func TestManyFilesShareReplies(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		dbtest.Fail(t, h.db, "begin a summary of many files", dbtest.ErrSkip)
		for range 30 {
			h.sendFiles(ann, 1, 0)
			time.Sleep(250 * time.Millisecond)
		}
		h.pts++
		asked := time.Now()
		h.telegram.updates <- teleplay.Update{From: person(ann), Message: int32(h.pts), Text: "/help", Mark: teleplay.Mark{PTS: h.pts}}
		h.waitIdle()
		if !slices.Equal(h.savedFiles(ann), fileNames(30)) {
			t.Errorf("the replies mention the files %v, want each of the 30 once", h.savedFiles(ann))
		}
		sent := h.telegram.sent
		if len(sent) != 7 {
			t.Errorf("the bot sent %d messages: %q; want 5 replies about one file each, the answer to /help and one shared reply",
				len(sent), h.telegram.texts(ann))
		}
		for i := range sent[1:] {
			if d := sent[i+1].at.Sub(sent[i].at); d < time.Second {
				t.Errorf("two messages to one chat came within %v, want at least a second", d)
			}
		}
		if d := sent[5].at.Sub(asked); !strings.Contains(sent[5].m.Text, "/myfiles") || d > time.Second {
			t.Errorf("%v after /help the bot said %q, want the help within a second", d, sent[5].m.Text)
		}
	}, func(o *options) { o.ReplyInterval = time.Second })
}

// Even if Telegram's responses are lost and the bot restarts, the bot's replies mention each saved
// file exactly once.
func TestSharedRepliesMentionEachFileOnce(t *testing.T) {
	for _, album := range []int64{0, 77} {
		for _, n := range []int{0, 2} { // number of replies that succeed before Telegram's responses to two replies are lost
			withBot(t, func(t *testing.T, h *testBot) {
				h.telegram.mu.Lock()
				h.telegram.loseResponse["send"] = append(make([]error, n), teleplay.ErrUnavailable, teleplay.ErrUnavailable)
				h.telegram.mu.Unlock()
				h.sendFiles(ann, 5, album)
				time.Sleep(1100 * time.Millisecond)
				h.stop()
				h.run()
				h.sendFiles(ann, 5, album)
				h.waitIdle()
				if !slices.Equal(h.savedFiles(ann), fileNames(10)) {
					t.Errorf("album %d, %d successful calls before the failures: the replies mention the files %v, want each of the 10 once",
						album, n, h.savedFiles(ann))
				}
				if owed, err := h.db.UnsentReplies(t.Context(), 10); err != nil || len(owed) != 0 {
					t.Errorf("the catalog still has the unsent replies %v (error %v)", owed, err)
				}
			}, func(o *options) { o.ReplyInterval = time.Second })
		}
	}
}
