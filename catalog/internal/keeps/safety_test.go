package keeps_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestSafety(t *testing.T) { catalogtest.Run(t, testSafety) }

func testSafety(t *testing.T, tc *catalogtest.Catalog) {
	atHome := &teleplay.PostFilter{Matches: func(f teleplay.File) bool { return f.User == tc.A }}
	add := func(user int32, folder, name string) teleplay.File {
		f := tc.NewFile(t, user, name, tc.NewFolder(t, user, folder, 0))
		atHome.Posts = append(atHome.Posts, f.Message)
		return f
	}
	const clip = "VID_20240101_120000.mp4"
	holiday := add(tc.A, "Holiday", clip).Folder
	tc.NewFile(t, tc.A, "VID_20240102_120000.mp4", holiday)
	add(tc.A, "Series", "Show.S01E01.1080p.BluRay.mkv")
	add(tc.B, "Private", clip)
	tc.Keep(t, tc.A, athome.Target{Folder: add(tc.A, "Kept", clip).Folder})

	amount := func(files int) move.Amount { return move.Amount{Files: files, Bytes: int64(files) << 20} }
	check.Equal(t, check.Must(tc.Keeps.Safety(t.Context(), tc.A, atHome))(t), move.Safety{
		All: amount(5), AtHome: amount(3), RoomNeeded: 2 << 20,
		Irreplaceable: []move.Folder{{ID: holiday, Name: "Holiday", Amount: amount(2)}},
	})
	check.Equal(t, len(check.Must(tc.Keeps.UnmovedChannels(t.Context()))(t)), 0)

	f, db := add(tc.A, "Lost", clip), tc.DB
	wantUnsent := func(err error, want bool) {
		t.Helper()
		check.Equal(t, err, nil)
		check.Equal(t, check.Must(db.Keeps.HasUnsent(t.Context()))(t), want)
	}
	wantUnsent(db.Moves.Enqueue(t.Context(), f.ID), false)
	wantUnsent(db.Moves.Lose(t.Context(), []int32{f.Message}), false)
	wantUnsent(db.Moves.Enqueue(t.Context(), f.ID), true)
}
