package catalog_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works/lists"
)

func testFlatLists(t *testing.T, tc *testCatalog) {
	ctx, ls := t.Context(), tc.Parts().Lists
	film, first, second := tc.addAt(t, tc.a, "Tide (2001).mkv"), tc.addAt(t, tc.a, "Kite S01E01.mkv"), tc.addAt(t, tc.a, "Kite S01E02.mkv")
	hidden, song := tc.addAt(t, tc.a, "Ebb (2005).mkv"), tc.addAt(t, tc.a, "a.mp3")
	id := tc.listOfWorks(t, tc.a, hidden, film, first)
	ok(t, tc.TrashFile(ctx, tc.a, hidden.ID))
	files := func() []int32 { return must(ls.Flat(ctx, tc.a, []int32{id}))(t)[0].Files }
	arrange := func(user int32, want ...int32) error {
		return ls.Arrange(ctx, user, id, func([]int32) []int32 { return want })
	}
	equal(t, files(), []int32{film.ID, first.ID, second.ID})
	ok(t, arrange(tc.a, first.ID, second.ID, film.ID))
	tc.wantList(t, tc.a, id, "Kite", "Tide")
	third := tc.addAt(t, tc.a, "Kite S01E03.mkv")
	wantErr(t, arrange(tc.b), teleplay.ErrNotFound, "")
	wantErr(t, arrange(tc.a, tc.addAt(t, tc.b, "b.mp3").ID), teleplay.ErrNotFound, "")
	equal(t, len(must(ls.Flat(ctx, tc.b, []int32{id}))(t)), 0)
	equal(t, files(), []int32{first.ID, second.ID, third.ID, film.ID})

	all, random := []int32{film.ID, first.ID, second.ID, third.ID, song.ID}, rand.New(rand.NewPCG(1, 1))
	for range 20 {
		random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		want := slices.Clone(all[random.IntN(3):])
		ok(t, arrange(tc.a, want...))
		equal(t, files(), want)
	}
	ok(t, arrange(tc.a))
	_, _, err := tc.Restore(ctx, tc.a, []int32{hidden.ID}, nil)
	ok(t, err)
	equal(t, files(), []int32{hidden.ID})

	equal(t, must(ls.PlaylistIDs(ctx, tc.a))(t), []int32{id})
	ok(t, ls.Add(ctx, tc.a, lists.WatchLater, lists.Ref{File: song.ID}))
	equal(t, must(ls.PlaylistIDs(ctx, tc.a))(t), []int32{lists.WatchLater, id})
}
