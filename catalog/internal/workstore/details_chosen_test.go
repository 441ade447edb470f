package workstore_test

import (
	"math"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

func choose(t *testing.T, tc *catalogtest.Catalog, f teleplay.File, plot, poster string) {
	t.Helper()
	check.OK(t, tc.WorkDetails.Choose(t.Context(), tc.A, tc.ViewOfWork(t, f).ID, details.Choice{Plot: &plot, Poster: new([]byte(poster))}))
}

func wantChosen(t *testing.T, tc *catalogtest.Catalog, f teleplay.File) {
	t.Helper()
	w := tc.ViewOfWork(t, f)
	poster := check.Must(tc.WorkDetails.Picture(t.Context(), tc.A, w.ID, details.Poster))(t)
	outline := check.Must(tc.WorkLists.Outlines(t.Context(), tc.A, []int32{w.ID}))(t)[w.ID]
	check.Equal(t, []any{w.Plot, outline.Plot, string(poster.Bytes), w.Poster, outline.Poster, w.PosterChosen},
		[]any{"Mine.", "Mine.", "jpeg", poster.ETag, poster.ETag, true})
}

func TestChosenDetailsWin(t *testing.T) { catalogtest.Run(t, testChosenDetailsWin) }

func testChosenDetailsWin(t *testing.T, tc *catalogtest.Catalog) {
	ctx, d, texts := t.Context(), tc.WorkDetails, map[string]string{"movie.nfo": `<movie><plot>Water.</plot></movie>`}
	film := tc.AddAt(t, tc.A, "Tide (2001)/Tide (2001).mkv")
	tc.AddAt(t, tc.A, "Tide (2001)/movie.nfo")
	tc.AddAt(t, tc.A, "Tide (2001)/poster.png")
	tc.Describe(t, texts)
	before := tc.ViewOfWork(t, film)

	choose(t, tc, film, "Mine.", "jpeg")
	wantChosen(t, tc, film)
	earlierPass := details.Result{Details: details.Details{Plot: "Late."}, Pictures: []details.Picture{{Name: details.Poster, JPEG: []byte("late")}}}
	check.OK(t, d.Store(ctx, details.Task{Work: before.ID}, earlierPass))
	wantChosen(t, tc, film)
	tc.Describe(t, texts)
	wantChosen(t, tc, film)

	choose(t, tc, film, "", "")
	tc.Describe(t, texts)
	w := tc.ViewOfWork(t, film)
	check.Equal(t, []any{w.Plot, w.Poster, w.PosterChosen}, []any{"Water.", before.Poster, false})
}

func TestChosenDetailsLast(t *testing.T) { catalogtest.Run(t, testChosenDetailsLast) }

func testChosenDetailsLast(t *testing.T, tc *catalogtest.Catalog) {
	other := tc.AddAt(t, tc.A, "Fog (2005).mkv")
	film := tc.AddAt(t, tc.A, "Tide (2001).mkv")
	choose(t, tc, film, "Mine.", "jpeg")
	for _, change := range []func(){
		func() { tc.RenameTo(t, film, "Low Tide (2002).mkv") },
		func() { tc.RenameTo(t, film, "Fog (2005) 720p.mkv") },
		func() {
			check.Must(tc.DB.Correct(t.Context(), tc.A, works.Correction{Files: []int32{film.ID, other.ID}, Kind: teleplay.WorkSeries, Title: "Ebb"}))(t)
		},
		func() {
			check.Must(tc.DB.Correct(t.Context(), tc.A, works.Correction{Files: []int32{film.ID, other.ID}, Kind: teleplay.WorkFilm, Title: "Ebb"}))(t)
		},
		func() { tc.RestoreItself(t) },
	} {
		change()
		tc.Describe(t, nil)
		wantChosen(t, tc, film)
	}
}

func TestChosenDetailsForMembers(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithLibrary(testChosenDetailsForMembers))
}

func testChosenDetailsForMembers(n *catalogtest.Library) {
	const film = "Own/Tide (2001).mkv"
	t, ctx, d := n.T, n.T.Context(), n.WorkDetails
	n.Add(film)
	work := n.View(film).ID
	choose(t, n.Catalog, n.Added[film], "Mine.", "jpeg")
	check.Error(t, d.Choose(ctx, n.B, work, details.Choice{}), teleplay.ErrNotFound, "")
	n.Share(t, n.A, n.FolderAt(n.A, "Shared"), teleplay.Share{Member: n.B})
	n.AddFrom(n.B, n.A, "Shared/Tide (2001) 720p.mkv")
	check.Equal(t, check.Must(n.WorkLists.View(ctx, n.B, work))(t).Plot, "")
	n.Move(film, n.FolderAt(n.A, "Shared"))
	check.Equal(t, check.Must(n.WorkLists.View(ctx, n.B, work))(t).Plot, "Mine.")
	check.Equal(t, d.Choose(ctx, n.B, work, details.Choice{}) == teleplay.ErrOwnerOnly, true)
}

func TestAGivenWorkLosesItsChosenDetails(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		shared, film := tc.NewFolder(t, tc.B, "Shared", 0), tc.AddAt(t, tc.A, "Tide (2001).mkv")
		tc.Share(t, tc.B, shared, teleplay.Share{CanAdd: true})
		choose(t, tc, film, "Mine.", "jpeg")
		check.Must(tc.MoveFiles(t.Context(), tc.A, []int32{film.ID}, shared, true))(t)
		tc.Describe(t, nil)
		w := tc.WorkOfFile(t, tc.B, film.ID)
		check.Equal(t, w.Plot+w.Poster, "")
	})
}

func TestUnratedWorksGetAges(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testUnratedWorksGetAges))
}

func testUnratedWorksGetAges(n *catalogtest.Library) {
	const film, episode, rated, poster = "Kids/Tide (2001).mkv", "Kids/Kite/Kite S01E01.mkv", "Kids/Up (2009).mkv", "Kids/Up (2009)-poster.jpg"
	t, ctx, d := n.T, n.T.Context(), n.WorkDetails
	n.Add(film, "Kids/Tide (2001) 720p.mkv", episode, "Kids/Kite/Kite S01E02.mkv", rated, poster, "Kids/Up (2009).nfo=G", "Fog (2005).mkv")
	folders := []int32{n.FolderAt(n.A, "Kids"), n.FolderAt(n.A, "Kids/Kite")}
	check.Equal(t, check.Must(d.Unrated(ctx, n.B, folders))(t), works.Unrated{})
	n.Share(t, n.A, folders[1], teleplay.Share{Member: n.B})
	check.Equal(t, check.Must(d.Unrated(ctx, n.B, folders))(t), works.Unrated{Series: 1})

	files := []int32{n.Added[episode].ID, n.Added[poster].ID}
	_, err := d.SetAges(ctx, n.B, nil, files, 16)
	check.Equal(t, err == teleplay.ErrOwnerOnly, true)
	_, err = d.SetAges(ctx, n.A, []int32{n.View(film).ID, math.MaxInt32}, nil, 16)
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.Equal(t, check.Must(d.Unrated(ctx, n.A, folders[:1]))(t), works.Unrated{Films: 1, Series: 1})

	check.Equal(t, len(check.Must(d.SetAges(ctx, n.A, []int32{n.View(film).ID}, files, 16))(t)), 2)
	check.Equal(t, len(check.Must(d.SetAges(ctx, n.A, []int32{n.View(film).ID}, files, 0))(t)), 0)
	n.Sees(rated, poster)
	check.Equal(t, check.Must(d.Unrated(ctx, n.A, folders))(t), works.Unrated{})
}
