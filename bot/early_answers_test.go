package bot_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// While a file cannot be forwarded to the storage channel, the bot answers commands of other people
// at once. It does not run these commands again when their turn in the queue comes.
func TestCommandsAreAnsweredWhileAFileWaits(t *testing.T) {
	needs.RaceDetector(t)
	withBot(t, func(t *testing.T, h *testBot) {
		h.idleTime = time.Second
		h.telegram.mu.Lock()
		h.telegram.fail["store"] = []error{floodError(5 * time.Minute)}
		h.telegram.mu.Unlock()
		h.receive(teleplay.Update{From: person(ann), Message: 1, Media: film()})
		if m := h.say(bob, "/newfolder Films"); !strings.Contains(m.Text, "Films") {
			t.Errorf("while Ann's file waits, Bob's command /newfolder Films got the answer %q, want the name Films in it", m.Text)
		}
		if len(h.files(ann)) != 0 {
			t.Error("the bot stored Ann's file although Telegram had asked it to wait, want that the file still waits")
		}
		h.say(bob, "/web")
		h.noError(h.db.Ask(t.Context(), bob, teleplay.Question{Kind: "later", Expires: time.Now().Add(time.Hour)}))
		h.receive(teleplay.Update{From: person(ann), Message: 2, Text: "a text without a command"})
		h.receive(teleplay.Update{From: person(ann), Message: 3, Text: "/help"})
		if texts := h.telegram.texts(ann); len(texts) != 1 || !strings.HasPrefix(texts[0], "Not saved yet") {
			t.Errorf("Ann got %q, want a notice about her file, and no answer to her command before that to her earlier text", texts)
		}
		time.Sleep(5 * time.Minute)
		h.waitIdle()
		if texts := h.telegram.texts(bob); len(texts) != 2 || len(h.files(ann)) != 1 {
			t.Errorf("Bob got the answers %q, want 2; Ann has %d files, want 1", texts, len(h.files(ann)))
		}
		if q, err := h.db.Asked(t.Context(), bob); err != nil || q.Kind != "later" {
			t.Errorf("the question that the bot asked Bob after his command is %+v (error %v), want it still open", q, err)
		}
		if m, ok, err := h.db.Mark(t.Context()); err != nil || !ok || m.PTS != h.pts {
			t.Errorf("the stored position in Telegram's updates is %v (error %v), want %d", m, err, h.pts)
		}
	})
}

// While a file cannot be stored, the bot answers commands and tells senders that their files will
// be saved later. If sending such a message fails, the bot soon tries again. If Telegram asks for a
// long wait before the next message to one chat, other chats still get theirs. If the bot could not
// tell a sender about the delay, it does so after a later file.
func TestEarlyAnswersAndNoticesAreRetried(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.idleTime = 4 * time.Second
		set := func(block error, send ...error) {
			h.telegram.mu.Lock()
			defer h.telegram.mu.Unlock()
			h.telegram.chatErrors, h.telegram.fail["send"] = map[int64]error{ann: block}, send
		}
		h.telegram.fail["store"] = slices.Repeat([]error{teleplay.ErrUnavailable}, 1000)
		set(nil, teleplay.ErrUnavailable, floodError(time.Second))
		h.receive(teleplay.Update{From: person(bob), Message: 1, Media: film()})
		if texts := h.telegram.texts(bob); len(texts) != 1 || !strings.HasPrefix(texts[0], "Not saved yet") {
			t.Errorf("Bob was told %q about his delayed file, want one notice", texts)
		}
		set(nil, teleplay.ErrUnavailable, floodError(time.Second))
		h.say(bob, "/login 482913")

		set(floodError(9 * time.Second))
		h.idleTime = time.Millisecond
		h.receive(teleplay.Update{From: person(ann), Message: 3, Media: film()})
		h.receive(teleplay.Update{From: person(ann), Message: 4, Text: "/help"})
		h.say(bob, "/help")
		set(nil)
		h.idleTime = time.Minute
		h.waitIdle()
		h.receive(teleplay.Update{From: person(ann), Message: 6, Media: film()})
		h.receive(teleplay.Update{From: person(ann), Message: 7, Media: film()})
		if texts := h.telegram.texts(ann); len(texts) != 1 || !strings.HasPrefix(texts[0], "Not saved yet") {
			t.Errorf("Ann was told %q about her delayed files, want one notice", texts)
		}
	})
}

// While the library is unavailable, the bot tells each sender of files once that the files will be
// saved later. People who may not use the bot get no such notice. When the library is available
// again, the bot saves all files within seconds.
func TestEachSenderGetsOneDelayNotice(t *testing.T) {
	needs.RaceDetector(t)
	withBot(t, func(t *testing.T, h *testBot) {
		h.idleTime = time.Minute
		away := h.outage()
		h.stop()
		h.options.Allowed = []int64{ann, bob}
		h.run()
		away.Store(true)
		for i, from := range []int64{ann, ann, bob, ann + 99, bob} {
			one := film()
			one.Document = int64(i + 1)
			h.receive(teleplay.Update{From: person(from), Message: int32(i + 1), Media: one})
		}
		for from, want := range map[int64]int{ann: 1, bob: 1, ann + 99: 0} {
			if texts := h.telegram.texts(from); len(texts) != want || (want > 0 && !strings.HasPrefix(texts[0], "Not saved yet")) {
				t.Errorf(
					"while the library was unavailable, the bot sent user %d the messages %q; want one notice to each sender who may use the bot, and none to others",
					from, texts)
			}
		}
		away.Store(false)
		time.Sleep(9 * time.Second)
		synctest.Wait()
		for _, from := range []int64{ann, bob} {
			if texts := h.telegram.texts(from); len(h.files(from)) != 2 || len(texts) != 3 ||
				!strings.HasPrefix(texts[1], "Saved") || !strings.HasPrefix(texts[2], "Saved") {
				t.Errorf("after the outage user %d has %d files and the replies %q, want 2 files and 3 replies", from, len(h.files(from)), texts)
			}
		}
	})
}

// With a pace of posts each file takes seconds, and no call fails.
func TestCommandsAreAnsweredBehindSlowFiles(t *testing.T) {
	needs.RaceDetector(t)
	withBot(t, func(t *testing.T, h *testBot) {
		h.idleTime = 10 * time.Second
		h.sendAtOnce(func() {
			h.telegram.updates = make(chan teleplay.Update, 200)
			h.options.StoreFile = func(ctx context.Context, chat int64, f teleplay.Forward) (teleplay.Stored, error) {
				time.Sleep(3 * time.Second)
				return h.telegram.Store(ctx, chat, f.Message, f.Document, f.Random)
			}
			h.sendFiles(ann, 120, 0)
		})
		h.say(bob, "/newfolder Films")
		h.say(bob, "/login 482913")
		h.idleTime = 0
		h.wantChat("Saved all 120 files")
		if texts := h.telegram.texts(bob); len(texts) != 2 {
			t.Errorf("Bob got the answers %q, want one for each command", texts)
		}
	})
}
