package store_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
)

// No request calls CatchUp here, so only Run can group the files.
func TestRunGroupsInTheBackground(t *testing.T) {
	database := catalogtest.SQLite(t, true)
	synctest.Test(t, func(t *testing.T) {
		tc := catalogtest.New(t, database)
		add := func(name string) { tc.NewFile(t, tc.A, name, 0) }
		worksAfter := func(wait time.Duration) int32 {
			time.Sleep(wait) // on the simulated clock
			synctest.Wait()
			return tc.StoredNumber(t, `SELECT count(*) FROM works`)
		}
		add("Heat (1995).mkv")
		ctx, stop := context.WithCancel(t.Context())
		done := make(chan error)
		go func() { done <- tc.Run(ctx) }()
		defer func() {
			stop()
			check.OK(t, <-done)
		}()
		check.Equal(t, worksAfter(0), int32(1))

		worksAfter(5 * time.Second)
		add("Ran (1985).mkv")
		check.Equal(t, worksAfter(0), int32(1)) // it collects changes first
		check.Equal(t, worksAfter(time.Second), int32(2))

		// After a failure it tries again without a further change.
		raw := tc.OpenRaw(t)
		catalogtest.Exec(t, raw, `CREATE TRIGGER refuse BEFORE INSERT ON works BEGIN SELECT RAISE(ABORT, 'refused'); END`)
		add("Up (2009).mkv")
		check.Equal(t, worksAfter(58*time.Second), int32(2)) // the sweep of this minute has failed, too
		catalogtest.Exec(t, raw, `DROP TRIGGER refuse`)
		check.Equal(t, worksAfter(5*time.Second), int32(3))
	})
}

// Version 2 of the stored keys took raw photos for documents.
func TestStoredRawPhotosBecomePhotos(t *testing.T) {
	t.Parallel()
	tc := catalogtest.New(t, catalogtest.SQLite(t, true))
	f := tc.AddAt(t, tc.A, "IMG_1.CR2")
	check.OK(t, tc.Close())
	catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE files SET file_type = 'document'; UPDATE stored_keys SET version = 2`)
	check.Equal(t, check.Must(catalogtest.New(t, tc.Database).File(t.Context(), f.User, f.ID))(t).Kind, teleplay.Image)
}

func TestFilmsWithDifferentIDs(t *testing.T) { catalogtest.Run(t, testFilmsWithDifferentIDs) }

func testFilmsWithDifferentIDs(t *testing.T, tc *catalogtest.Catalog) {
	first, second := tc.AddAt(t, tc.A, "A/Tide (2001) [tmdbid-1].mkv"), tc.AddAt(t, tc.A, "B/Tide (2001).mkv")
	tc.AddAt(t, tc.A, "A/movie.nfo")
	texts := map[string]string{"movie.nfo": "<movie><tmdbid>1</tmdbid></movie>"}
	tc.Describe(t, texts)
	id := tc.WorkID(t, first)
	check.Equal(t, tc.WorkID(t, second), id)

	tc.RenameTo(t, second, "Tide (2001) [tmdbid-2].mkv")
	version := tc.AddAt(t, tc.A, "C/Tide.2001.2160p.{tmdb-2}.mkv")
	tc.Describe(t, texts)
	other := tc.WorkID(t, second)
	check.Equal(t, []bool{tc.WorkID(t, first) == id, other == id, tc.WorkID(t, version) == other}, []bool{true, false, true})
	tc.RestoreItself(t)
	check.Equal(t, []int32{tc.WorkID(t, first), tc.WorkID(t, second)}, []int32{id, other})
}

func TestNumbersOfNFOFiles(t *testing.T) { catalogtest.Run(t, testNumbersOfNFOFiles) }

func testNumbersOfNFOFiles(t *testing.T, tc *catalogtest.Catalog) {
	var videos, nfos []teleplay.File
	texts := map[string]string{}
	for i, name := range []string{"Wind", "Kite S01E01", "Kite S01E02", "Kite S01E03"} {
		videos, nfos = append(videos, tc.AddAt(t, tc.A, "Kite/Season 1/"+name+".mkv")), append(nfos, tc.AddAt(t, tc.A, "Kite/Season 1/"+name+".nfo"))
		texts[name+".nfo"] = fmt.Sprintf("<episodedetails><season>%d</season><episode>%d</episode></episodedetails>",
			[]int{1, 2, 1, 0}[i], []int{1, 5, 2, 7}[i])
	}
	numbers := func() (all []int32) {
		for _, f := range videos {
			all = append(all, tc.EpisodeNumber(t, f))
		}
		return all
	}
	check.Equal(t, numbers(), []int32{100, 101, 102, 103})
	tc.Describe(t, texts)
	check.Equal(t, numbers(), []int32{101, 205, 102, 7})
	check.Equal(t, tc.NextName(t, videos[0].ID), "Kite S01E02.mkv")
	tc.RestoreItself(t)
	check.Equal(t, numbers(), []int32{101, 205, 102, 7})

	tc.Correct(t, works.Correction{Work: tc.WorkID(t, videos[1]), Episode: new(9)}, videos[1])
	check.OK(t, tc.TrashFile(t.Context(), tc.A, nfos[3].ID))
	check.Equal(t, numbers(), []int32{101, 209, 102, 103})
}

func TestSeriesTracksInCopy(t *testing.T) { catalogtest.Run(t, testSeriesTracksInCopy) }

func testSeriesTracksInCopy(t *testing.T, tc *catalogtest.Catalog) {
	episode := tc.AddAt(t, tc.A, "Kite/Season 1/01.mkv")
	tc.Share(t, tc.A, episode.Folder, teleplay.Share{})
	choices := map[int32]playback.SeriesChoice{tc.A: {Audio: &playback.TrackName{Language: "de"}}, tc.B: {SubtitlesOff: true}}
	for user, choice := range choices {
		check.OK(t, tc.Languages.ChangeSeries(t.Context(), user, tc.WorkID(t, episode), func(c *playback.SeriesChoice) { *c = choice }))
	}
	tc.RestoreItself(t)
	for user, choice := range choices {
		check.Equal(t, check.Must(tc.Languages.OfSeries(t.Context(), user, tc.WorkID(t, episode)))(t), choice)
	}
}

func TestReplacedFileKeepsCorrection(t *testing.T) {
	catalogtest.Run(t, testReplacedFileKeepsCorrection)
}

func testReplacedFileKeepsCorrection(t *testing.T, tc *catalogtest.Catalog) {
	send := func(content string) teleplay.File {
		u := catalogtest.UploadOf(tc.A, 0, catalogtest.Original("Inbox/finale.mkv", content))
		u.Confirmed = true // the name identifies no episode
		f := tc.Finish(t, check.Must(tc.AddUpload(t.Context(), u))(t))
		catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE files SET file_type = 'video'`)
		return f
	}
	series := tc.Correct(t, works.Correction{Kind: teleplay.WorkSeries, Title: "Kite", Season: new(2), Episode: new(8)}, send("1"))
	fresh := send("2")
	check.Equal(t, []int32{tc.WorkID(t, fresh), tc.EpisodeNumber(t, fresh)}, []int32{series, 208})
}

func TestCompanionsAvoidNamesInTarget(t *testing.T) {
	catalogtest.Run(t, testCompanionsAvoidNamesInTarget)
}

func testCompanionsAvoidNamesInTarget(t *testing.T, tc *catalogtest.Catalog) {
	film := tc.AddAt(t, tc.A, "Heat/Heat.mkv")
	subtitle, poster := tc.AddAt(t, tc.A, "Heat/Heat.en.srt"), tc.AddAt(t, tc.A, "Heat/poster.jpg")
	var target int32
	for _, name := range []string{"heat.EN.srt", "Heat.en.2.srt", "Heat-poster.jpg", "Ran-poster2.jpg"} {
		target = tc.AddAt(t, tc.A, "Films/"+name).Folder
	}
	names := func() []string {
		return []string{check.Must(tc.File(t.Context(), tc.A, subtitle.ID))(t).Name, check.Must(tc.File(t.Context(), tc.A, poster.ID))(t).Name}
	}
	check.Must(tc.MoveFiles(t.Context(), tc.A, []int32{film.ID}, target, true))(t)
	check.Equal(t, names(), []string{"Heat.en.3.srt", "Heat-poster2.jpg"})
	tc.RenameTo(t, film, "Ran.mkv")
	check.Equal(t, names(), []string{"Ran.en.3.srt", "Ran-poster3.jpg"})
}

// The files of each series are listed in the order in which they play. They are added in the opposite order.
func TestLayoutsOfSeries(t *testing.T) { catalogtest.Run(t, testLayoutsOfSeries) }

func testLayoutsOfSeries(t *testing.T, tc *catalogtest.Catalog) {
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
	tc.AddAt(t, tc.A, "Pond/Specials/Pond.S00E01.mkv")
	files := map[string][]teleplay.File{}
	for _, want := range slices.Sorted(maps.Keys(layouts)) {
		for _, path := range slices.Backward(strings.Split(layouts[want], "|")) {
			files[want] = slices.Insert(files[want], 0, tc.AddAt(t, tc.A, path))
		}
	}
	for want, episodes := range files {
		w := tc.ViewOfWork(t, episodes[0])
		check.Equal(t, fmt.Sprintf("%s %d, %d in %d", w.Title, w.Year, w.Episodes, w.Seasons), want)
		check.Equal(t, w.Play.ID, episodes[0].ID)
		for i, f := range episodes[1:] {
			if next := check.Must(tc.Next(t.Context(), tc.A, episodes[i].ID))(t); next == nil || next.ID != f.ID {
				t.Errorf("%s: the file after %s is %+v, want %s", want, episodes[i].Name, next, f.Name)
			}
		}
	}
}
