package mover_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestSurvivingPostsOfALostFileMove(t *testing.T) {
	for gone := range 2 {
		inWorld(t, func(w *world) {
			f := w.add(5, 6, 7)
			w.deletePost(first, f.Segments[gone].Message)
			w.on("after post 3", func() error { return errOutage })
			w.start(second)
			w.wait(10 * time.Second)
			w.wantStatus(move.Done, 0, 0, 1)
			for i, s := range w.now(f).Segments {
				if moved := s.Address.Channel == second; moved == (i == gone) {
					t.Errorf("segment %d is gone, and segment %d is at %+v", gone, i, s.Address)
				}
			}
			w.keep(f)
			w.refused[first], w.nodes = true, []string{"back"}
			w.wait(2 * time.Second)
			w.wantStatus(move.Done, 1, 0, 0)
			w.wantPosted(f)
		})
	}
}

func TestRefusedUploadIsSentWithoutItsTypeOrGivenUp(t *testing.T) {
	inWorld(t, func(w *world) {
		refusal := teleplay.Fail(teleplay.ErrInvalid, "refused", "")
		refuseAll := func(step string) error {
			if strings.HasPrefix(step, "join") {
				return refusal
			}
			return nil
		}
		f := w.keep(w.add(5))
		w.refused[first], w.at = true, refuseAll
		w.start(second)
		w.wait(time.Second)
		w.wantStatus(move.Done, 0, 0, 1)

		w.on("join"+f.MIME, func() error { return refusal })
		check(w.SendAgain(w.t.Context(), f))
		w.wait(2 * time.Second)
		w.wantPosted(f)
		w.wantNotices(1)

		w.deletePost(second, 1)
		w.at = refuseAll
		check(w.SendAgain(w.t.Context(), f))
		w.wait(time.Minute)
		w.wantNotices(2)
	})
}

func TestNewPostsRepeatTasksThatMayHaveFailed(t *testing.T) {
	inWorld(t, func(w *world) {
		ctx, db := w.t.Context(), w.db
		// finish does the due tasks of a job, and returns their files.
		finish := func(job string, version int) (files []int32) {
			for {
				f, _, _, err := db.NextTask(ctx, job, true)
				if check(err); f.ID == 0 {
					return slices.Sorted(slices.Values(files))
				}
				check(db.StartTask(ctx, job, f.ID, time.Hour))
				check(db.FinishTask(ctx, job, f.ID, version, ""))
				files = append(files, f.ID)
			}
		}
		healthy, missing, fromHome := w.add(5), w.add(6), w.keep(w.add(7, 8))
		for job, version := range map[string]int{"done": 1, "given up": 0, "thumbnail": 1} {
			check(db.RegisterJob(ctx, job, 1, []teleplay.FileKind{"document"}))
			finish(job, version)
		}
		check(db.Moves.Lose(ctx, []int32{missing.Message}))
		w.deletePost(first, fromHome.Message)
		w.start(second)
		w.wait(time.Second)
		all := []int32{healthy.ID, missing.ID, fromHome.ID}
		for job, want := range map[string][]int32{"done": all[1:], "given up": all, "thumbnail": all} {
			if got := finish(job, 1); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
				t.Errorf("the job %q reads the files %v again, want %v", job, got, want)
			}
		}
	})
}

func TestPreviewOfAChannelThatAnswersWithoutItsFiles(t *testing.T) {
	inWorld(t, func(w *world) {
		w.add(5)
		w.keep(w.add(7))
		w.emptied = []int64{first}
		w.mu.Unlock()
		p := must(w.Preview(w.t.Context(), second))
		w.mu.Lock()
		if p.Reposted.Files != 0 || p.Lost.Bytes != 5 || p.FromHome.Bytes != 7 {
			t.Errorf("the preview is %+v", p)
		}
	})
}
