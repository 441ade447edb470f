package catalog_test

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/png"
	"path/filepath"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup"
)

func TestWorkDetails(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"film": testDetailsOfFilm, "members": testDetailsForMembers, "ages": testAgesOfWorks, "same id": testWorksWithOneID, "due": testDueDetails,
		"same name in the trash": testDetailsBesideTrashedWork,
	})
}

// describe groups the library, and runs the worker until no work is due. Files that are not in texts are pictures.
func (tc *testCatalog) describe(t *testing.T, texts map[string]string) {
	t.Helper()
	w := details.New(details.Options{Catalog: tc.Works().Details(), ReadFile: func(_ context.Context, f teleplay.File) ([]byte, error) {
		if filepath.Ext(f.Name) == ".nfo" {
			return []byte(texts[f.Name]), nil
		}
		var b bytes.Buffer
		err := png.Encode(&b, image.NewGray(image.Rect(0, 0, len(f.Name), 3)))
		return b.Bytes(), err
	}})
	for range 50 {
		ok(t, tc.Works().Regroup(t.Context()))
		worked, _, err := w.Step(t.Context())
		if ok(t, err); !worked {
			return
		}
	}
	t.Fatal("works stay due")
}

func (tc *testCatalog) viewOfWork(t *testing.T, f teleplay.File) works.View {
	t.Helper()
	ok(t, tc.Works().Regroup(t.Context()))
	return must(tc.WorkLists().View(t.Context(), f.User, must(tc.File(t.Context(), f.User, f.ID))(t).Work.ID))(t)
}

func testDetailsOfFilm(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	film := tc.addAt(t, tc.a, "Tide (2001)/Tide (2001).mkv")
	rev := tc.rev(t, tc.a)
	tc.describe(t, nil)
	equal(t, tc.rev(t, tc.a), rev)

	nfo, poster := tc.addAt(t, tc.a, "Tide (2001)/movie.nfo"), tc.addAt(t, tc.a, "Tide (2001)/poster.png")
	texts := map[string]string{"movie.nfo": `<movie><title>Flut</title><year>2002</year><plot>Water.</plot><genre>Drama</genre><genre>Comedy</genre><mpaa>PG-13</mpaa></movie>`}
	rev = tc.rev(t, tc.a)
	tc.describe(t, texts)
	w := tc.viewOfWork(t, film)
	equal(t, fmt.Sprintln(w.Title, w.Year, w.Plot, w.Genres, w.Rating, *w.MinAge, w.Source.Provider), "Flut 2002 Water. [Drama Comedy] PG-13 13 nfo\n")
	equal(t, must(tc.Works().Details().Picture(ctx, tc.a, w.ID, "poster"))(t).ETag, w.Poster)
	equal(t, tc.rev(t, tc.a), rev+1)

	ok(t, tc.PurgeFile(ctx, tc.a, nfo.ID))
	ok(t, tc.TrashFile(ctx, tc.a, poster.ID))
	tc.addAt(t, tc.a, "Tide (2001)/Tide (2001).nfo")
	tc.describe(t, nil)
	w = tc.viewOfWork(t, film)
	equal(t, fmt.Sprintln(w.Title, w.Year, w.Plot, w.Genres, *w.MinAge, w.Poster, w.Notes), "Tide 2001  [] 13  [“Tide (2001).nfo” is not used. It is empty. Export it again.]\n")
}

func testDetailsForMembers(t *testing.T, tc *testCatalog) {
	ctx, d := t.Context(), tc.Works().Details()
	first, second := tc.addAt(t, tc.a, "Kite/Season 1/Kite S01E01.mkv"), tc.addAt(t, tc.a, "Kite/Season 2/Kite S02E01.mkv")
	for _, name := range []string{"poster.png", "Season 1/Kite S01E01-thumb.png", "Season 1/Kite S01E01.nfo", "Season 2/Kite S02E01-thumb.png"} {
		tc.addAt(t, tc.a, "Kite/"+name)
	}
	tc.describe(t, map[string]string{"Kite S01E01.nfo": "<episodedetails><title>Wind</title><plot>It flies.</plot></episodedetails>"})
	w := tc.viewOfWork(t, first)
	equal(t, w.Files[0].Work.Label+" "+w.Files[0].Plot, "Wind It flies.")
	sees := func(user int32) (names []string) {
		for _, name := range []string{"poster", details.EpisodePicture(first.ID), details.EpisodePicture(second.ID)} {
			if _, err := d.Picture(ctx, user, w.ID, name); err == nil {
				names = append(names, name)
			} else {
				wantErr(t, err, teleplay.ErrNotFound, "")
			}
		}
		return names
	}
	equal(t, len(sees(tc.a)), 3)
	equal(t, len(sees(tc.b)), 0)
	wantErr(t, d.SetAge(ctx, tc.b, w.ID, ptr(6)), teleplay.ErrNotFound, "")
	tc.share(t, tc.a, first.Folder, teleplay.Share{Member: tc.b})
	equal(t, sees(tc.b), []string{"poster", details.EpisodePicture(first.ID)})
	equal(t, d.SetAge(ctx, tc.b, w.ID, ptr(6)) == teleplay.ErrOwnerOnly, true)
	ok(t, tc.TrashFile(ctx, tc.a, first.ID)) // the member still sees its NFO file and its picture
	equal(t, len(sees(tc.b)), 0)
}

func testAgesOfWorks(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	film := tc.addAt(t, tc.a, "Tide (2001)/Tide (2001).mkv")
	id := tc.viewOfWork(t, film).ID
	ok(t, tc.Bind(ctx, 7000001, -1001700000001, nil)) // without it, no change is urgent
	ok(t, tc.Works().Details().SetAge(ctx, tc.a, id, ptr(6)))
	tc.addAt(t, tc.a, "Tide (2001)/movie.nfo")
	tc.addAt(t, tc.a, "Tide (2001)/poster.png")
	texts := map[string]string{"movie.nfo": "<movie><mpaa>GB:15 / R</mpaa></movie>"}
	tc.describe(t, texts)
	equal(t, tc.viewOfWork(t, film).MinAge, ptr(6))
	equal(t, must(tc.UnsavedChanges(ctx))(t) > 0, true)

	backup := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(t.Context(), backup, teleplay.CopyInfo{Made: tc.clock.Now()}))
	restored, _ := tc.restoreCopy(t, backup)
	ok(t, tc.Overwrite(t.Context(), restored))
	ok(t, tc.Close())
	tc.open(t)
	equal(t, tc.viewOfWork(t, film).Poster, "")
	ok(t, tc.Works().Details().SetAge(ctx, tc.a, id, nil))
	equal(t, tc.viewOfWork(t, film).MinAge, ptr(17)) // the NFO file is not read yet
	ok(t, tc.Works().Details().SetAge(ctx, tc.a, id, ptr(6)))
	tc.describe(t, texts)
	w := tc.viewOfWork(t, film)
	equal(t, fmt.Sprint(*w.MinAge, w.Poster != ""), "6 true")
	ok(t, tc.Works().Details().SetAge(ctx, tc.a, id, nil))
	equal(t, tc.viewOfWork(t, film).MinAge, ptr(17))
	ok(t, tc.Works().Lookups().SetSettings(ctx, lookup.Settings{Language: "en", Country: "CA"}))
	tc.describe(t, texts)
	equal(t, tc.viewOfWork(t, film).MinAge, ptr(18))
}

func testWorksWithOneID(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	a, b := tc.addAt(t, tc.a, "Tide (2001)/Tide (2001).mkv"), tc.addAt(t, tc.a, "Flut (2001)/Flut (2001).mkv")
	tc.addAt(t, tc.a, "Tide (2001)/Tide (2001) - 720p.mkv") // this work has more files, and keeps its id
	ok(t, tc.Works().Details().SetAge(ctx, tc.a, tc.viewOfWork(t, b).ID, ptr(6)))
	tc.addAt(t, tc.a, "Tide (2001)/movie.nfo")
	tc.addAt(t, tc.a, "Flut (2001)/movie.nfo")
	tc.describe(t, map[string]string{"movie.nfo": "<movie><title>Tide</title><mpaa>R</mpaa><tmdbid>7</tmdbid></movie>"})
	equal(t, tc.viewOfWork(t, a).ID, tc.viewOfWork(t, b).ID)
	equal(t, tc.viewOfWork(t, a).MinAge, ptr(17)) // the person has lowered only the other file
}

func testDueDetails(t *testing.T, tc *testCatalog) {
	ctx, d := t.Context(), tc.Works().Details()
	next := func(onlyChanged bool) (details.Task, time.Duration) {
		ok(t, tc.Works().Regroup(ctx))
		task, wait, err := d.Next(ctx, onlyChanged)
		ok(t, err)
		return task, wait
	}
	film := tc.addAt(t, tc.a, "Tide (2001)/Tide (2001).mkv")
	old, _ := next(false)
	tc.addAt(t, tc.a, "Tide (2001)/poster.png")
	ok(t, tc.Works().Regroup(ctx))
	ok(t, d.Store(ctx, old, details.Result{Details: details.Details{Title: "Flut", MinAge: ptr(12)}}))
	task, _ := next(true)
	equal(t, len(task.Files), 2) // the work has changed during the task

	ok(t, d.Store(ctx, task, details.Result{Partial: true, Again: time.Hour, Memo: details.Memo{Failures: 1}}))
	w := tc.viewOfWork(t, film)
	equal(t, fmt.Sprint(w.Title, *w.MinAge), "Flut12")
	task, wait := next(false)
	equal(t, fmt.Sprint(task.Work, wait), "0 1h0m0s")
	tc.clock.advance(time.Hour)
	task, _ = next(true)
	equal(t, task.Work, int32(0))
	task, _ = next(false)
	equal(t, task.Memo.Failures, 1)

	tc.addAt(t, tc.a, "Tide (2001)/fanart.png")
	task, _ = next(true)
	ok(t, d.Postpone(ctx, task, time.Minute))
	_, wait = next(false)
	equal(t, wait, time.Minute)

	ok(t, tc.PurgeFolder(ctx, tc.a, film.Folder, nil))
	ok(t, tc.Works().Regroup(ctx))
	ok(t, d.Postpone(ctx, task, time.Minute))
	ok(t, d.Store(ctx, task, details.Result{Details: details.Details{Genres: []string{"Drama"}}}))
}

// The ids of a work in the trash do not keep another work with its name due.
func testDetailsBesideTrashedWork(t *testing.T, tc *testCatalog) {
	old, other := tc.addAt(t, tc.a, "A/Heat (1995).mkv"), tc.addAt(t, tc.a, "B/Ronin (1998).mkv")
	tc.addAt(t, tc.a, "A/Heat (1995).nfo")
	texts := map[string]string{"Heat (1995).nfo": `<movie><uniqueid type="tmdb">949</uniqueid></movie>`}
	tc.describe(t, texts)
	must(tc.TrashFiles(t.Context(), tc.a, []int32{old.ID}, true))(t)
	tc.describe(t, texts)
	tc.renameTo(t, other, "Heat (1995).mkv")
	tc.describe(t, texts)
	equal(t, tc.storedNumber(t, `SELECT count(*) FROM works WHERE matched LIKE '%949%'`), int32(1))
}
