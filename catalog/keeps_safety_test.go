package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/move"
)

func testSafety(t *testing.T, tc *testCatalog) {
	atHome := &teleplay.PostFilter{Matches: func(f teleplay.File) bool { return f.User == tc.a }}
	add := func(user int32, folder, name string) teleplay.File {
		f := tc.file(t, user, name, tc.folder(t, user, folder, 0))
		atHome.Posts = append(atHome.Posts, f.Message)
		return f
	}
	const clip = "VID_20240101_120000.mp4"
	holiday := add(tc.a, "Holiday", clip).Folder
	tc.file(t, tc.a, "VID_20240102_120000.mp4", holiday)
	add(tc.a, "Series", "Show.S01E01.1080p.BluRay.mkv")
	add(tc.b, "Private", clip)
	tc.keep(t, tc.a, athome.Target{Folder: add(tc.a, "Kept", clip).Folder})

	amount := func(files int) move.Amount { return move.Amount{Files: files, Bytes: int64(files) << 20} }
	equal(t, must(tc.Parts().Keeps.Safety(t.Context(), tc.a, atHome))(t), move.Safety{
		All: amount(5), AtHome: amount(3), RoomNeeded: 2 << 20,
		Irreplaceable: []move.Folder{{ID: holiday, Name: "Holiday", Amount: amount(2)}},
	})
	equal(t, len(must(tc.Parts().Keeps.UnmovedChannels(t.Context()))(t)), 0)

	f, db := add(tc.a, "Lost", clip), tc.Parts()
	wantUnsent := func(err error, want bool) {
		t.Helper()
		equal(t, err, nil)
		equal(t, must(db.Keeps.HasUnsent(t.Context()))(t), want)
	}
	wantUnsent(db.Moves.Ask(t.Context(), f.ID), false)
	wantUnsent(db.Moves.Lose(t.Context(), []int32{f.Message}), false)
	wantUnsent(db.Moves.Ask(t.Context(), f.ID), true)
}
