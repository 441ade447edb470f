package bot_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestPurgedFileIsDeletedFromTheChannel(t *testing.T) {
	needs.RaceDetector(t)
	withBot(t, func(t *testing.T, h *testBot) {
		h.receive(teleplay.Update{From: person(ann), Message: 5, Media: film()})
		f := h.files(ann)[0]
		if err := h.db.PurgeFile(t.Context(), f.User, f.ID); err != nil {
			t.Fatal(err)
		}
		h.waitIdle()
		if len(h.telegram.channel) != 0 || h.telegram.count("delete") != 1 || len(h.telegram.deleted) != 1 || h.telegram.deleted[0] != f.Message {
			t.Errorf("the bot deleted the channel messages %v in %d calls, want message %d in one call",
				h.telegram.deleted, h.telegram.count("delete"), f.Message)
		}
	})
}

// If one message cannot be deleted from the storage channel, the bot still deletes the others.
func TestOneMessageBlocksNoOtherDeletion(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.sendFiles(ann, 120, 0)
		h.waitIdle()
		files := h.files(ann)
		h.telegram.mu.Lock()
		h.telegram.undeletable, h.telegram.deleteLimit = files[0].Message, 10
		h.telegram.mu.Unlock()
		for list := files; len(list) > 0; list = h.files(ann) {
			for _, f := range list {
				h.noError(h.db.PurgeFile(t.Context(), f.User, f.ID))
			}
		}
		h.idleTime = 15 * time.Second
		h.waitIdle()
		if n := len(h.telegram.channel); n != 1 || h.telegram.count("delete") > 100 {
			t.Errorf("%d messages are left in the channel after %d calls of Delete, want 1 message after at most 100 calls", n, h.telegram.count("delete"))
		}
		h.telegram.mu.Lock()
		h.telegram.undeletable, h.idleTime = 0, 0
		h.telegram.mu.Unlock()
		h.waitIdle()
		if due, err := h.db.ChannelDeletes(t.Context(), 10); err != nil || len(due) != 0 {
			t.Errorf("the catalog still lists the messages %v for deletion from the channel (error %v), want none", due, err)
		}
	})
}

// If Telegram deletes nothing and returns no error, the bot tries the deletion again, after pauses
// that grow to a minute.
func TestDeletionWithoutEffectIsRetried(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.sendFiles(ann, 1, 0)
		h.waitIdle()
		h.telegram.deletesNone = true
		h.noError(h.db.PurgeFile(t.Context(), h.files(ann)[0].User, h.files(ann)[0].ID))
		h.waitIdle()
		if n := h.telegram.count("delete"); n < 10 || n > 20 {
			t.Errorf("the bot tried the deletion %d times in 10 minutes, want 10 to 20 times", n)
		}
	})
}
