package bot_test

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// failingFiles makes StoreFile fail for some documents, and records all calls.
type failingFiles struct {
	mu     sync.Mutex
	errors map[int64]error
	calls  []teleplay.Forward
}

func (h *testBot) restartWith(errors map[int64]error) *failingFiles {
	f := &failingFiles{errors: errors}
	h.stop()
	h.options.StoreFile = func(ctx context.Context, chat int64, forward teleplay.Forward) (teleplay.Stored, error) {
		f.mu.Lock()
		defer f.mu.Unlock()
		if f.calls = append(f.calls, forward); f.errors[forward.Document] != nil {
			return teleplay.Stored{}, f.errors[forward.Document]
		}
		return h.telegram.Store(ctx, chat, forward.Message, forward.Document, forward.Random)
	}
	h.run()
	return f
}

func (h *testBot) sendDocument(from, document int64) {
	m := film()
	m.Document = document
	h.receive(teleplay.Update{From: person(from), Message: int32(h.pts + 1), Media: m})
}

func (h *testBot) wantReplies(person int64, beginnings ...string) {
	h.t.Helper()
	if texts := h.telegram.texts(person); !slices.EqualFunc(texts, beginnings, strings.HasPrefix) {
		h.t.Fatalf("the bot has said %q, want replies that begin with %q", texts, beginnings)
	}
}

func TestFailingFileBlocksNobody(t *testing.T) {
	failure := teleplay.Fail(teleplay.ErrUnavailable, "upstream_error", "")
	withBot(t, func(t *testing.T, h *testBot) {
		h.restartWith(map[int64]error{1: failure, 2: failure})
		h.idleTime = 4 * time.Second
		h.sendDocument(ann, 1)
		h.sendDocument(ann, 2)
		h.sendDocument(bob, 3)
		h.wantReplies(ann, "Not saved yet: Telegram reports an error", "Not saved yet: Telegram reports an error")
		h.wantReplies(bob, "Saved")

		files := h.restartWith(map[int64]error{2: failure})
		h.idleTime = time.Minute
		h.waitIdle()
		h.wantReplies(ann, "Not saved yet", "Not saved yet", "Saved")
		h.idleTime = 25 * time.Hour
		h.waitIdle()
		h.wantReplies(ann, "Not saved yet", "Not saved yet", "Saved", "Not saved: Telegram has reported an error for this file for a whole day")
		if first := files.calls[0]; len(files.calls) > 40 || !first.Postponed || first.Name != "film.mp4" || len(h.files(ann)) != 1 {
			t.Errorf("Ann has %d files after %d attempts, the first of them %+v; want 1 file and at most 40 attempts",
				len(h.files(ann)), len(files.calls), first)
		}
	})
}

func TestFileThatTelegramIsStillPosting(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		files := h.restartWith(map[int64]error{1: teleplay.Fail(teleplay.ErrUnavailable, "still_posting", "").After(2 * time.Second)})
		h.idleTime = time.Minute
		h.sendDocument(ann, 1)
		h.sendDocument(bob, 2)
		h.wantReplies(bob, "Saved")
		files.mu.Lock()
		clear(files.errors)
		files.mu.Unlock()
		time.Sleep(10 * time.Minute)
		h.wantReplies(ann, "Not saved yet", "Saved")
	})
}

func TestFilesDeletedBeforeARestoreAreSkipped(t *testing.T) {
	gone := teleplay.Fail(teleplay.ErrUnavailable, "copy_not_found", "").After(2 * time.Second)
	withBot(t, func(t *testing.T, h *testBot) {
		h.stop()
		h.options.Restored = start.Add(time.Hour)
		files := h.restartWith(map[int64]error{1: gone, 4: teleplay.Fail(teleplay.ErrUnavailable, "still_posting", "")})
		h.idleTime = time.Millisecond
		for range 3 {
			h.sendDocument(ann, 1)
			h.sendDocument(ann, 4)
		}
		h.sendDocument(bob, 2)
		if len(files.calls) != 7 || len(h.files(bob)) != 1 {
			t.Errorf("Bob has %d files after %d attempts, want 1 after 7", len(h.files(bob)), len(files.calls))
		}
		h.wantReplies(ann)

		h.idleTime = time.Minute
		h.telegram.fail["store"] = []error{teleplay.ErrUnavailable, gone} // the response is lost, and the post appears late
		h.sendDocument(ann, 3)
		h.receive(teleplay.Update{From: person(ann), Message: 99, Date: start.Add(2 * time.Hour), Media: &teleplay.Media{Document: 1}})
		if texts := strings.Join(h.telegram.texts(ann), "\n"); len(h.files(ann)) != 1 || !strings.Contains(texts, "Please send the file again") {
			t.Errorf("Ann has %d files and the replies %q, want 1 file, and a refusal of the file from after the restore", len(h.files(ann)), texts)
		}
	})
}
