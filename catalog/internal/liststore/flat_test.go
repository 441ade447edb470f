package liststore_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/lists"
)

func TestFlatLists(t *testing.T) { catalogtest.Run(t, testFlatLists) }

func testFlatLists(t *testing.T, tc *catalogtest.Catalog) {
	ctx, ls := t.Context(), tc.Lists
	film, first, second := tc.AddAt(t, tc.A, "Tide (2001).mkv"), tc.AddAt(t, tc.A, "Kite S01E01.mkv"), tc.AddAt(t, tc.A, "Kite S01E02.mkv")
	hidden, song := tc.AddAt(t, tc.A, "Ebb (2005).mkv"), tc.AddAt(t, tc.A, "a.mp3")
	id := tc.ListOfWorks(t, tc.A, hidden, film, first)
	check.OK(t, tc.TrashFile(ctx, tc.A, hidden.ID))
	files := func() []int32 { return check.Must(ls.Flat(ctx, tc.A, []int32{id}))(t)[0].Files }
	arrange := func(user int32, want ...int32) error {
		return ls.Arrange(ctx, user, id, func([]int32) []int32 { return want })
	}
	check.Equal(t, files(), []int32{film.ID, first.ID, second.ID})
	check.OK(t, arrange(tc.A, first.ID, second.ID, film.ID))
	tc.WantList(t, tc.A, id, "Kite", "Tide")
	third := tc.AddAt(t, tc.A, "Kite S01E03.mkv")
	check.Error(t, arrange(tc.B), teleplay.ErrNotFound, "")
	check.Error(t, arrange(tc.A, tc.AddAt(t, tc.B, "b.mp3").ID), teleplay.ErrNotFound, "")
	check.Equal(t, len(check.Must(ls.Flat(ctx, tc.B, []int32{id}))(t)), 0)
	check.Equal(t, files(), []int32{first.ID, second.ID, third.ID, film.ID})

	all, random := []int32{film.ID, first.ID, second.ID, third.ID, song.ID}, rand.New(rand.NewPCG(1, 1))
	for range 20 {
		random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		want := slices.Clone(all[random.IntN(3):])
		check.OK(t, arrange(tc.A, want...))
		check.Equal(t, files(), want)
	}
	check.OK(t, arrange(tc.A))
	_, _, err := tc.Restore(ctx, tc.A, []int32{hidden.ID}, nil)
	check.OK(t, err)
	check.Equal(t, files(), []int32{hidden.ID})

	check.Equal(t, check.Must(ls.PlaylistIDs(ctx, tc.A))(t), []int32{id})
	check.OK(t, ls.Add(ctx, tc.A, lists.WatchLater, lists.Ref{File: song.ID}))
	check.Equal(t, check.Must(ls.PlaylistIDs(ctx, tc.A))(t), []int32{lists.WatchLater, id})
}
