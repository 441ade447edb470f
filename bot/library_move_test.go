package bot_test

import (
	"context"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// moveButtons are for administrators.
var moveButtons = []string{"newchannels", "previewmove", "movelibrary"}

type testRescue struct {
	lost     bool
	obstacle error
	movedTo  int64
	trashed  int // last copies in the trash
}

func (r *testRescue) IsStorageLost(context.Context) bool { return r.lost }

func (r *testRescue) PreviewMove(context.Context, int64, int64) (move.Preview, error) {
	return move.Preview{FromHome: move.Amount{Files: 2}}, r.obstacle
}

func (r *testRescue) StartMove(_ context.Context, _, channel int64) error {
	r.movedTo = channel
	return nil
}

func (r *testRescue) SendLastCopies(context.Context, teleplay.User) (int, error) { return 2, nil }

func (r *testRescue) CountTrashedLastCopies(context.Context, int32) (int, error) {
	return r.trashed, nil
}

func TestOnlyAnAdministratorMovesALostLibraryAfterItsPreview(t *testing.T) {
	rescue := &testRescue{lost: true, obstacle: attach.ErrNoAccess}
	withBot(t, func(t *testing.T, h *testBot) {
		h.waitIdle()
		h.noError(h.running.TellStorageAlarm(t.Context(), "Lost."))
		h.noError(h.running.OfferChannel(t.Context(), person(bob), cineBay))
		h.waitIdle()
		if m := h.telegram.last(t, bob).m; dataOf(m, "attach") == "" || len(h.telegram.texts(bob)) != 1 {
			t.Errorf("a member got %q, want only the offer to attach", h.telegram.texts(bob))
		}
		_, list := h.press(ann, h.telegram.last(t, ann).m.Buttons[0][0].Data)
		_, refused := h.press(ann, dataOf(list, "previewmove"))
		rescue.obstacle = nil
		_, preview := h.press(ann, dataOf(refused, "previewmove"))
		if !strings.Contains(refused.Text, "not in this channel") || !strings.Contains(preview.Text, "from home: 2") {
			t.Errorf("the obstacle is %q, and the preview %q", refused.Text, preview.Text)
		}
		start := dataOf(preview, "movelibrary")
		for _, data := range []string{"newchannels", dataOf(list, "previewmove"), start} {
			if answer, _ := h.press(bob, data); answer != unknownButtonText {
				t.Errorf("a member's press of %s got %q", data, answer)
			}
		}
		rescue.lost = false
		h.press(ann, start)
		if rescue.movedTo != 0 {
			t.Fatal("a member or an old button has moved the library")
		}
		rescue.lost = true
		h.press(ann, start)
		if rescue.movedTo != cineBay.TelegramID {
			t.Errorf("the library has moved to %d", rescue.movedTo)
		}
	}, annAndBob, func(o *options) { o.Rescue = rescue })
}

func TestDeletingWarnsOfLastCopies(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.sendDocument(ann, 1)
		for _, data := range []string{"confirmdelfile:" + id(h.files(ann)[0].ID), "emptytrash"} {
			if _, m := h.press(ann, data); !strings.Contains(m.Text, "has last copies") {
				t.Errorf("%s answers %q", data, m.Text)
			}
		}
	}, annAndBob, func(o *options) { o.Rescue = &testRescue{trashed: 1} })
}
