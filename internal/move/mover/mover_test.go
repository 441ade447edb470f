package mover_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/teleplay"
)

var errOutage = teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", "Telegram does not answer.")

// on calls do at a step.
func (w *world) on(step string, do func() error) {
	w.at = func(name string) error {
		if name == step {
			return do()
		}
		return nil
	}
}

func TestCrashAtEachStepLeavesOnePostEach(t *testing.T) {
	for step, crashed := 1, true; crashed && !t.Failed(); step++ {
		inWorld(t, func(w *world) {
			trashed, plain, mixed, lost := w.add(5), w.add(2*maxPost), w.keep(w.add(7, maxPost+1, 9)), w.add(6)
			check(w.db.TrashFile(w.t.Context(), w.user, trashed.ID))
			for _, message := range []int32{mixed.Segments[1].Message, mixed.Segments[2].Message, lost.Message} {
				w.deletePost(first, message)
			}
			left := step
			w.at = func(string) error {
				if left--; left == 0 {
					w.crash()
				}
				return nil
			}
			w.start(second)
			w.wantStatus(move.Moving, 0, 4, 0)
			w.wait(time.Second)
			crashed, w.at = left <= 0, nil
			w.restart()
			w.wait(time.Second)
			w.wantStatus(move.Done, 3, 0, 1)
			w.wantPosted(trashed, plain, mixed)
			w.wantNotices(1)
			if posts := len(w.channels[second]); posts != 6 || w.now(trashed).Address.Message != 6 || w.now(lost).Missing.IsZero() {
				t.Errorf("step %d: %d posts, want 6 with the trash last, and a missing file", step, posts)
			}
		})
	}
}

func TestPurgedFileLeavesNoPost(t *testing.T) {
	for _, step := range []string{"after read", "post 1", "after post 1", "after post 2"} {
		for _, result := range []error{nil, errOutage} {
			inWorld(t, func(w *world) {
				purged, other := w.add(5, 6), w.add(7)
				w.on(step, func() error {
					w.at = nil
					check(w.db.PurgeFile(w.t.Context(), w.user, purged.ID))
					return result
				})
				w.start(second)
				w.wait(3 * time.Minute)
				w.wantStatus(move.Done, 1, 0, 0)
				w.wantPosted(other)
			})
		}
	}
}

func TestOutagesAndWaitsAreNoLoss(t *testing.T) {
	inWorld(t, func(w *world) {
		f := w.add(5)
		w.on("read", func() error { return errOutage })
		w.start(second)
		w.wait(time.Minute)
		w.wantStatus(move.Moving, 0, 1, 0)
		requests := 0
		w.on("post 1", func() error {
			requests++
			return &teleplay.Error{Kind: teleplay.ErrUnavailable, FloodWait: true, Retry: time.Hour}
		})
		w.wait(time.Hour)
		if s := w.wantStatus(move.Moving, 0, 1, 0); requests != 1 || !strings.Contains(s.Problem, "wait") {
			t.Errorf("%d requests during a flood wait, and the problem %q", requests, s.Problem)
		}
		must(w.db.ChangeFile(w.t.Context(), w.user, f.ID, teleplay.FileChange{Name: new("renamed.zip")}))
		w.on("backup", func() error { return errOutage })
		w.wait(2 * time.Minute)
		w.wantStatus(move.Moving, 1, 0, 0)
		w.at = nil
		w.wait(time.Minute)
		w.start(second)
		w.wantStatus(move.Done, 1, 0, 0)
		w.wantPosted(f)
	})
}

func TestLostFilesComeBack(t *testing.T) {
	inWorld(t, func(w *world) {
		kept, onOtherNode, damaged := w.keep(w.add(5)), w.add(6), w.keep(w.add(7, 8))
		w.disk[damaged.Segments[1].Key()][0]++
		w.refused[first], w.joining = true, true
		want := move.Preview{Title: "New", FromHome: move.Amount{Files: 2, Bytes: 20}, Lost: move.Amount{Files: 1, Bytes: 6}}
		w.mu.Unlock()
		got := must(w.Preview(w.t.Context(), second))
		w.mu.Lock()
		if got != want {
			t.Errorf("the preview is %+v, want %+v", got, want)
		}
		w.start(second)
		w.wait(time.Minute)
		w.wantStatus(move.Moving, 1, 1, 1)
		w.joining = false
		w.wait(2 * time.Second)
		w.wantStatus(move.Done, 1, 0, 2)
		w.wantPosted(kept)
		w.wantNotices(1)
		if list, total, err := w.Lost(w.t.Context(), 0, 2, 1); total != 2 || len(list) != 1 || list[0].Path != damaged.Name {
			t.Errorf("the second of %d lost files is %+v (%v)", total, list, err)
		}
		if _, total, err := w.Lost(w.t.Context(), w.user+1, 1, 1); total != 0 || err != nil {
			t.Errorf("another person has %d lost files (%v)", total, err)
		}
		w.keep(onOtherNode)
		w.nodes = []string{"back"}
		w.wait(2 * time.Second)
		w.wantStatus(move.Done, 2, 0, 1)
		w.refused[first] = false
		w.wait(2 * time.Minute)
		w.wantStatus(move.Done, 3, 0, 0)
		w.wantPosted(kept, onOtherNode, damaged)
		w.wantNotices(1)
	})
}

func TestBadFileStopsNoOtherAndTakesPartInASecondMove(t *testing.T) {
	inWorld(t, func(w *world) {
		bad := w.add(5, 6)
		w.wait(time.Second)
		good := w.add(7)
		w.on("post 2", func() error { return errOutage })
		w.start(second)
		w.wait(10 * time.Second)
		w.wantStatus(move.Moving, 1, 1, 0)
		w.at = nil
		w.start(third)
		w.wantStatus(move.Moving, 0, 2, 0)
		w.wait(time.Second)
		w.wantStatus(move.Done, 2, 0, 0)
		w.wantPosted(bad, good)
	})
}

func TestRefusedDocumentIsNotLostAndComesFromHome(t *testing.T) {
	inWorld(t, func(w *world) {
		f := w.add(5)
		w.on("post 1", func() error { return teleplay.Fail(teleplay.ErrDenied, "protected", "") })
		w.start(second)
		w.wait(5 * time.Second)
		if s := w.wantStatus(move.Moving, 0, 1, 0); !strings.Contains(s.Problem, "Restrict saving content") {
			t.Errorf("the problem is %q", s.Problem)
		}
		w.keep(f)
		w.wait(time.Minute)
		w.wantPosted(f)
	})
}

func TestSendAgainSendsOnlyWhatIsGoneAndIntact(t *testing.T) {
	inWorld(t, func(w *world) {
		f := w.add(5, 6)
		w.start(second)
		w.wait(time.Second)
		w.deletePost(second, 2)
		if err := w.SendAgain(w.t.Context(), f); !errors.Is(err, teleplay.ErrConflict) {
			t.Errorf("a file that is not at home gives the error %v", err)
		}
		w.disk[w.keep(f).Segments[1].Key()][0]++
		check(w.SendAgain(w.t.Context(), f))
		w.wait(2 * time.Second)
		w.wantNotices(2)
		w.stop()
		check(w.SendAgain(w.t.Context(), w.keep(f)))
		w.restart()
		w.wait(time.Second)
		w.wantPosted(f)
		w.wantStatus(move.Done, 1, 0, 0)
		if w.uploaded != 6 {
			t.Errorf("%d bytes were uploaded, want 6", w.uploaded)
		}
	})
}
