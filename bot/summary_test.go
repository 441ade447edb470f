package bot_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// chat returns the bot's messages to a person as they are after all edits.
func (h *testBot) chat(who int64) (list []teleplay.Outgoing) {
	h.telegram.mu.Lock()
	defer h.telegram.mu.Unlock()
	for _, s := range h.telegram.sent {
		if m, edited := h.telegram.edits[s.id]; s.chat == who && edited {
			list = append(list, m)
		} else if s.chat == who {
			list = append(list, s.m)
		}
	}
	return list
}

// wantChat waits until the bot is idle, and compares the beginnings of its messages to Ann.
func (h *testBot) wantChat(want ...string) {
	h.t.Helper()
	h.waitIdle()
	var got []string
	for _, m := range h.chat(ann) {
		got = append(got, m.Text)
	}
	if !slices.EqualFunc(got, want, strings.HasPrefix) {
		h.t.Fatalf("the chat has %q, want %q", got, want)
	}
	if jobs, err := h.db.Jobs(h.t.Context()); err != nil || jobs.Replies != 0 {
		h.t.Fatalf("%d replies are not sent (error %v)", jobs.Replies, err)
	}
}

func (c *fakeTelegram) change(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f()
}

func paced(o *options) { o.ReplyInterval = time.Second }

// sendAtOnce lets the updates that send makes arrive together.
func (h *testBot) sendAtOnce(send func()) {
	h.stop()
	send()
	h.run()
}

func TestBurstGetsOneSummary(t *testing.T) {
	needs.RaceDetector(t)
	withBot(t, func(t *testing.T, h *testBot) {
		h.sendAtOnce(func() { h.sendFiles(ann, 10, 1) })
		h.wantChat("Saved 10 files")
		h.sendAtOnce(func() { h.sendFiles(ann, 11, 0); h.sendFiles(bob, 1, 0) })
		h.wantChat("Saved 10 files", "Saved all 11 files")
		if texts := h.telegram.texts(bob); len(texts) != 1 || !strings.HasPrefix(texts[0], "Saved\n") {
			t.Errorf("Bob got %q, want the reply for a single file", texts)
		}
		for album := range int64(12) {
			h.sendFiles(ann, 10, 2+album)
		}
		h.wantChat("Saved 10 files", "Saved all 11 files", "Saved all 120 files")
		h.sendFiles(ann, 1, 0)
		h.wantChat("Saved 10 files", "Saved all 11 files", "Saved all 120 files", "Saved\n143.mp4")
	}, paced)
}

func TestTextEndsSummary(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.sendFiles(ann, 11, 1)
		time.Sleep(2500 * time.Millisecond)
		h.pts++
		h.telegram.updates <- teleplay.Update{From: person(ann), Message: int32(h.pts), Text: "/start"}
		h.sendFiles(ann, 1, 0)
		h.wantChat("Saved all 11 files", "Hello", "Saved\n013.mp4")
	})
}

// A person or a script that waits for each reply gets one for each file, and so does a small album some seconds later.
func TestFilesOneByOneKeepTheirReplies(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		for range 15 {
			h.sendFiles(ann, 1, 0)
			synctest.Wait()
		}
		time.Sleep(15 * time.Second)
		h.sendFiles(ann, 3, 7)
		h.wantChat(append(slices.Repeat([]string{"Saved\n"}, 15), "Saved 3 files")...)
	})
}

// The totals include the files that were answered before the bot knew of the burst.
func TestSummaryWaitsForSlowSenderAndForTelegram(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		for album := range int64(4) {
			if album == 3 {
				h.telegram.change(func() { h.telegram.fail["album"] = []error{floodError(55 * time.Second)} })
			}
			h.sendFiles(ann, 10, 1+album)
			time.Sleep(25 * time.Second)
		}
		h.wantChat("Saved 10 files", "Saved all 40 files")
	}, paced)
}

func TestSummaryIsEditedSlowlyAndObeysWaits(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.telegram.change(func() { h.telegram.fail["edit"] = []error{nil, floodError(12 * time.Second)} })
		for range 70 {
			h.sendFiles(ann, 1, 0)
			time.Sleep(510 * time.Millisecond)
		}
		if chat := h.chat(ann); !strings.HasPrefix(chat[len(chat)-1].Text, "Saving your files: 6") {
			t.Errorf("after 70 files the bot says %q, want a recent count", chat[len(chat)-1].Text)
		}
		h.wantChat(append(slices.Repeat([]string{"Saved"}, 5), "Saved all 70 files")...)
		at := h.telegram.editTimes
		if len(at) < 4 || len(at) > 7 || at[1].Sub(at[0]) < 5*time.Second || at[2].Sub(at[1]) < 12*time.Second {
			t.Errorf("the bot has edited at %v, want at least 5 s between edits, and 12 s after the second", at)
		}
	}, paced)
}

func TestSummaryNamesWhatWasNotSaved(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.sendAtOnce(func() { h.sendFiles(ann, 8, 1) })
		h.waitIdle()
		first := h.files(ann)[slices.IndexFunc(h.files(ann), func(f teleplay.File) bool { return f.Name == "001.mp4" })]
		h.noError(h.db.TrashFile(t.Context(), first.User, first.ID))
		h.sendAtOnce(func() {
			for i := range 12 {
				h.pts++
				m := &teleplay.Media{Kind: teleplay.MediaDocument, Document: int64(i + 1), FileName: fmt.Sprintf("%c.txt", 'a'+i)}
				h.telegram.updates <- teleplay.Update{From: person(ann), Message: int32(h.pts), Media: m, Locked: i == 11, Mark: teleplay.Mark{PTS: h.pts}}
			}
		})
		h.wantChat("Saved 8 files", `Saved 3 of 12 files

Not saved: this message is protected, so I can't forward it. Download the file and send it to me yourself. (1 file)
• l.txt

Restored from your trash (1 file)
• a.txt

Already in your library (7 files)
• b.txt
• c.txt
• d.txt
• e.txt
• f.txt
• and 2 more`)
	})
}

// The bot restarts at each second of a burst, and loses a response from Telegram.
func TestSummarySurvivesRestarts(t *testing.T) {
	for _, second := range []time.Duration{0, 1, 4, 6, 7, 8} {
		for _, lost := range []int{-1, 0, 1} { // the number of the message whose response is lost
			withBot(t, func(t *testing.T, h *testBot) {
				h.idleTime = time.Minute
				h.sendAtOnce(func() {
					h.telegram.hidesIDs = true
					if lost >= 0 {
						h.telegram.loseResponse["send"] = append(make([]error, lost), teleplay.ErrUnavailable)
					}
					h.sendFiles(ann, 11, 0)
				})
				time.Sleep(1500 * time.Millisecond)
				h.pts = 5000 // the next file comes after the bot's message
				h.sendFiles(ann, 1, 0)
				time.Sleep(second*time.Second + time.Millisecond)
				h.stop()
				h.run()
				if lost == 0 { // the bot cannot edit a message without its id
					h.wantChat("Saving your files", "Saved all 12 files")
				} else {
					h.wantChat("Done. The totals are below", "Saved all 12 files")
				}
			})
		}
	}
}

func TestTotalsGetANewMessageIfTheProgressWasDeleted(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.sendAtOnce(func() {
			h.telegram.fail["edit"] = slices.Repeat([]error{teleplay.ErrNotFound}, 9)
			h.sendFiles(ann, 11, 0)
		})
		h.wantChat("Saving your files", "Saved all 11 files")
	})
}

func TestMoveAll(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.sendFiles(ann, 1, 0)
		h.waitIdle()
		h.sendAtOnce(func() { h.sendFiles(ann, 11, 0) })
		h.wantChat("Saved\n", "Saved all 11 files")
		h.say(bob, "/start")
		other, err := h.db.UserByTelegram(t.Context(), bob)
		h.noError(err)
		private, err := h.db.AddFolder(t.Context(), other.ID, "Private", 0)
		h.noError(err)
		folder, err := h.db.AddFolder(t.Context(), h.files(ann)[0].User, "Trip", 0)
		h.noError(err)
		_, choice := h.press(ann, buttonData(h.chat(ann)[1])[0])
		data := buttonData(choice)
		if choice.Text != "Move 11 files to which folder?" || len(data) != 3 {
			t.Fatalf("the bot asks %q with the buttons %q", choice.Text, data)
		}
		for _, d := range append(data, "moveall:2:12", "moveallto:2:12:"+id(private.ID)) {
			if answer, _ := h.press(bob, d); answer != "These files are no longer in your library." {
				t.Errorf("Bob has pressed %s and got %q", d, answer)
			}
		}
		if answer, _ := h.press(ann, "moveallto:2:12:"+id(private.ID)); answer != "There is no such folder." {
			t.Errorf("Ann has chosen Bob's folder and got %q", answer)
		}
		if _, m := h.press(ann, data[2]); m.Text != "Saved all 11 files" {
			t.Errorf("Cancel shows %q, want the totals", m.Text)
		}
		if _, m := h.press(ann, data[1]); m.Text != "Moved 11 files to Trip.\n\nSaved all 11 files" {
			t.Errorf("after the move the bot says %q", m.Text)
		}
		for _, f := range h.files(ann) {
			if (f.Folder == folder.ID) == (f.Name == "001.mp4") {
				t.Errorf("%s is in folder %d, want all files but the first in %d", f.Name, f.Folder, folder.ID)
			}
		}
	})
}
