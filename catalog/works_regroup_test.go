package catalog_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/pressly/goose/v3"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/migrations"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/works"
)

// No request calls CatchUp here, so only Run can group the files.
func TestRunGroupsInTheBackground(t *testing.T) {
	database := sqlite(t, false)
	synctest.Test(t, func(t *testing.T) {
		tc := newTestCatalog(t, database)
		add := func(name string) { tc.file(t, tc.a, name, 0) }
		worksAfter := func(wait time.Duration) int32 {
			time.Sleep(wait) // on the simulated clock
			synctest.Wait()
			return tc.storedNumber(t, `SELECT count(*) FROM works`)
		}
		add("Heat (1995).mkv")
		ctx, stop := context.WithCancel(t.Context())
		done := make(chan error)
		go func() { done <- tc.Run(ctx) }()
		defer func() {
			stop()
			ok(t, <-done)
		}()
		equal(t, worksAfter(0), int32(1))

		worksAfter(5 * time.Second)
		add("Ran (1985).mkv")
		equal(t, worksAfter(0), int32(1)) // it collects changes first
		equal(t, worksAfter(time.Second), int32(2))

		// After a failure it tries again without a further change.
		raw := tc.openRaw(t)
		execute(t, raw, `CREATE TRIGGER refuse BEFORE INSERT ON works BEGIN SELECT RAISE(ABORT, 'refused'); END`)
		add("Up (2009).mkv")
		equal(t, worksAfter(58*time.Second), int32(2)) // the sweep of this minute has failed, too
		execute(t, raw, `DROP TRIGGER refuse`)
		equal(t, worksAfter(5*time.Second), int32(3))
	})
}

func TestLibrariesOfOlderVersionsKeepTheirProgress(t *testing.T) {
	for _, schema := range []int64{9, 14} {
		t.Run(fmt.Sprint("schema ", schema), func(t *testing.T) {
			onBothEmptyDatabases(t, func(t *testing.T, p testDatabase, dialect goose.Dialect) {
				ctx, raw := t.Context(), p.openRaw(t)
				createFirstSchema(t, p, dialect)
				fillLibrary(t, p, 7, 2, 1, 4, 1)
				execute(t, raw, `UPDATE folders SET name = 'Harbour'; UPDATE files SET file_name = 'S01E0' || (id - 2000000) || '.mkv';
					INSERT INTO watch_progress SELECT id, user_id, id, 50, 100, id = 2000001, created_at, created_at FROM files WHERE id < 2000003`)
				must(must(migrations.NewProvider(dialect, raw))(t).UpTo(ctx, schema))(t)
				tc := newTestCatalog(t, p)
				w := tc.viewOfWork(t, teleplay.File{User: 7, ID: 2000001})
				equal(t, fmt.Sprintln(w.Title, w.Episodes, w.WatchedEpisodes, w.Play.Name, w.Play.Progress.Position), "Harbour 4 1 S01E02.mkv 50\n")
			})
		})
	}
}

// Version 2 of the stored keys took raw photos for documents.
func TestStoredRawPhotosBecomePhotos(t *testing.T) {
	t.Parallel()
	tc := newTestCatalog(t, sqlite(t, true))
	f := tc.addAt(t, tc.a, "IMG_1.CR2")
	ok(t, tc.Close())
	execute(t, tc.openRaw(t), `UPDATE files SET file_type = 'document'; UPDATE stored_keys SET version = 2`)
	equal(t, must(newTestCatalog(t, tc.testDatabase).File(t.Context(), f.User, f.ID))(t).Kind, teleplay.Image)
}

func testFilmsWithDifferentIDs(t *testing.T, tc *testCatalog) {
	first, second := tc.addAt(t, tc.a, "A/Tide (2001) [tmdbid-1].mkv"), tc.addAt(t, tc.a, "B/Tide (2001).mkv")
	tc.addAt(t, tc.a, "A/movie.nfo")
	texts := map[string]string{"movie.nfo": "<movie><tmdbid>1</tmdbid></movie>"}
	tc.describe(t, texts)
	id := tc.workID(t, first)
	equal(t, tc.workID(t, second), id)

	tc.renameTo(t, second, "Tide (2001) [tmdbid-2].mkv")
	version := tc.addAt(t, tc.a, "C/Tide.2001.2160p.{tmdb-2}.mkv")
	tc.describe(t, texts)
	other := tc.workID(t, second)
	equal(t, []bool{tc.workID(t, first) == id, other == id, tc.workID(t, version) == other}, []bool{true, false, true})
	tc.restoreItself(t)
	equal(t, []int32{tc.workID(t, first), tc.workID(t, second)}, []int32{id, other})
}

func testNumbersOfNFOFiles(t *testing.T, tc *testCatalog) {
	var videos, nfos []teleplay.File
	texts := map[string]string{}
	for i, name := range []string{"Wind", "Kite S01E01", "Kite S01E02", "Kite S01E03"} {
		videos, nfos = append(videos, tc.addAt(t, tc.a, "Kite/Season 1/"+name+".mkv")), append(nfos, tc.addAt(t, tc.a, "Kite/Season 1/"+name+".nfo"))
		texts[name+".nfo"] = fmt.Sprintf("<episodedetails><season>%d</season><episode>%d</episode></episodedetails>", []int{1, 2, 1, 0}[i], []int{1, 5, 2, 7}[i])
	}
	numbers := func() (all []int32) {
		for _, f := range videos {
			all = append(all, tc.episodeNumber(t, f))
		}
		return all
	}
	equal(t, numbers(), []int32{100, 101, 102, 103})
	tc.describe(t, texts)
	equal(t, numbers(), []int32{101, 205, 102, 7})
	equal(t, tc.nextName(t, videos[0].ID), "Kite S01E02.mkv")
	tc.restoreItself(t)
	equal(t, numbers(), []int32{101, 205, 102, 7})

	tc.correct(t, works.Correction{Work: tc.workID(t, videos[1]), Episode: new(9)}, videos[1])
	ok(t, tc.TrashFile(t.Context(), tc.a, nfos[3].ID))
	equal(t, numbers(), []int32{101, 209, 102, 103})
}

func testSeriesTracksInCopy(t *testing.T, tc *testCatalog) {
	episode := tc.addAt(t, tc.a, "Kite/Season 1/01.mkv")
	tc.share(t, tc.a, episode.Folder, teleplay.Share{})
	choices := map[int32]playback.SeriesChoice{tc.a: {Audio: &playback.TrackName{Language: "de"}}, tc.b: {SubtitlesOff: true}}
	for user, choice := range choices {
		ok(t, tc.Languages().ChangeSeries(t.Context(), user, tc.workID(t, episode), func(c *playback.SeriesChoice) { *c = choice }))
	}
	tc.restoreItself(t)
	for user, choice := range choices {
		equal(t, must(tc.Languages().OfSeries(t.Context(), user, tc.workID(t, episode)))(t), choice)
	}
}

func testReplacedFileKeepsCorrection(t *testing.T, tc *testCatalog) {
	send := func(content string) teleplay.File {
		f := tc.send(t, tc.a, 0, local("Inbox/finale.mkv", content))
		execute(t, tc.openRaw(t), `UPDATE files SET file_type = 'video'`)
		return f
	}
	series := tc.correct(t, works.Correction{Kind: teleplay.WorkSeries, Title: "Kite", Season: new(2), Episode: new(8)}, send("1"))
	fresh := send("2")
	equal(t, []int32{tc.workID(t, fresh), tc.episodeNumber(t, fresh)}, []int32{series, 208})
}

func testCompanionsAvoidNamesInTarget(t *testing.T, tc *testCatalog) {
	film := tc.addAt(t, tc.a, "Heat/Heat.mkv")
	subtitle, poster := tc.addAt(t, tc.a, "Heat/Heat.en.srt"), tc.addAt(t, tc.a, "Heat/poster.jpg")
	var target int32
	for _, name := range []string{"heat.EN.srt", "Heat.en.2.srt", "Heat-poster.jpg", "Ran-poster2.jpg"} {
		target = tc.addAt(t, tc.a, "Films/"+name).Folder
	}
	names := func() []string {
		return []string{must(tc.File(t.Context(), tc.a, subtitle.ID))(t).Name, must(tc.File(t.Context(), tc.a, poster.ID))(t).Name}
	}
	must(tc.MoveFiles(t.Context(), tc.a, []int32{film.ID}, target, true))(t)
	equal(t, names(), []string{"Heat.en.3.srt", "Heat-poster2.jpg"})
	tc.renameTo(t, film, "Ran.mkv")
	equal(t, names(), []string{"Ran.en.3.srt", "Ran-poster3.jpg"})
}

// The files of each series are listed in the order in which they play. They are added in the opposite order.
func testLayoutsOfSeries(t *testing.T, tc *testCatalog) {
	layouts := map[string]string{
		"Cape 1981, 2 in 1":    "Cape (1981)/Cape (1981) S01E01.mkv|Cape (1981)/Cape S01E02.mkv",
		"Cape 2022, 2 in 1":    "Cape (2022)/Cape S01E01.mkv|Cape (2022)/Cape S01E02.mkv",
		"Heath 0, 4 in 2":      "Heath/Season 1/Heath - 01.mkv|Heath/Season 1/Heath - 02.mkv|Heath/Season 2/Heath - 01.mkv|Heath/Season 2/Heath - 02.mkv",
		"Harbour 0, 3 in 3":    "Harbour/Season 01/Episode 01.mkv|Harbour/S02/S02E01.mkv|Harbour/Staffel 3/01 - Title.mkv",
		"Oak 0, 2 in 1":        "Oak/Season 1/Episode S01E01.mkv|Oak/Season 1/Episode S01E02.mkv",
		"Elm 0, 1 in 1":        "Elm/Season 1/Episode S01E01.mkv",
		"River 0, 2 in 1":      "River.S01E01.1080p/River.S01E01.1080p.mkv|River.S01E02.1080p/River.S01E02.1080p.mkv",
		"Station 19 0, 2 in 2": "Station 19 Season 1/Station 19 S01E09.mkv|Station 19 Season 2/Station 19 S02E01.mkv",
		"Lake 0, 2 in 2":       "Season 1/Lake S01E09.mkv|Lake.S02.1080p/Lake.S02E01.mkv",
		"Fen 2019, 2 in 2":     "Fen/Season 1 (2019)/Fen (2019) S01E01.mkv|Fen/Season 2 (2020)/Fen (2020) S02E01.mkv",
		"Moor 0, 2 in 2":       "Moor Season 1 (2019)/01.mkv|Moor.S02.2020.1080p/Moor.2020.S02E01.mkv",
		"Pond 0, 1 in 1":       "Pond/Season 1/Pond.S01E01.mkv",
		"Dark 2017, 2 in 1":    "Dark (2017) S01E01.mkv|Dark S01E02.mkv",
	}
	tc.addAt(t, tc.a, "Pond/Specials/Pond.S00E01.mkv")
	files := map[string][]teleplay.File{}
	for _, want := range slices.Sorted(maps.Keys(layouts)) {
		for _, path := range slices.Backward(strings.Split(layouts[want], "|")) {
			files[want] = slices.Insert(files[want], 0, tc.addAt(t, tc.a, path))
		}
	}
	for want, episodes := range files {
		w := tc.viewOfWork(t, episodes[0])
		equal(t, fmt.Sprintf("%s %d, %d in %d", w.Title, w.Year, w.Episodes, w.Seasons), want)
		equal(t, w.Play.ID, episodes[0].ID)
		for i, f := range episodes[1:] {
			if next := must(tc.Next(t.Context(), tc.a, episodes[i].ID))(t); next == nil || next.ID != f.ID {
				t.Errorf("%s: the file after %s is %+v, want %s", want, episodes[i].Name, next, f.Name)
			}
		}
	}
}
