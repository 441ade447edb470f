package catalog_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

func (tc *testCatalog) correct(t *testing.T, c works.Correction, files ...teleplay.File) int32 {
	t.Helper()
	for _, f := range files {
		c.Files = append(c.Files, f.ID)
	}
	return must(tc.Works().Correct(t.Context(), tc.a, c))(t)
}

// episodeNumber returns 100 × the season plus the episode of a file.
func (tc *testCatalog) episodeNumber(t *testing.T, f teleplay.File) int32 {
	t.Helper()
	tc.Works().CatchUp(t.Context())
	return tc.storedNumber(t, `SELECT 100 * season + episode_number FROM files WHERE id = $1`, f.ID)
}

func testMergedSeries(t *testing.T, tc *testCatalog) {
	first, second := tc.addAt(t, tc.a, "A/Money Heist S01E01.mkv"), tc.addAt(t, tc.a, "B/La Casa de Papel S01E01.mkv")
	tc.addAt(t, tc.a, "B/La Casa de Papel S01E01.en.srt")
	series := tc.workID(t, first)
	equal(t, tc.correct(t, works.Correction{Work: series, Season: new(2)}, second), series)
	later, unnumbered := tc.addAt(t, tc.a, "B/La Casa de Papel S01E02.mkv"), tc.addAt(t, tc.a, "finale.mp4")
	tc.correct(t, works.Correction{Work: series, Season: new(2)}, unnumbered)
	equal(t, []int32{tc.episodeNumber(t, second), tc.episodeNumber(t, later), tc.episodeNumber(t, unnumbered)}, []int32{201, 202, 203})

	tc.renameTo(t, first, "Haus des Geldes S01E01.mkv")
	tc.renameTo(t, unnumbered, "Alien (1979).mkv")
	tc.restoreItself(t)
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"series Haus des Geldes 0": "episode episode episode episode subtitle"})
	equal(t, []int32{tc.workID(t, later), tc.episodeNumber(t, later)}, []int32{series, 202})

	tc.correct(t, works.Correction{Automatic: true}, first, second, later, unnumbered)
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"series Haus des Geldes 0": "episode", "series La Casa de Papel 0": "episode episode subtitle", "film Alien 1979": "version"})
	equal(t, tc.workID(t, first), series)
}

func testSplitFilm(t *testing.T, tc *testCatalog) {
	stays, other := tc.addAt(t, tc.a, "A/Heat (1995).mkv"), tc.addAt(t, tc.a, "B/Heat (1995).avi")
	id := tc.workID(t, other)
	split := tc.correct(t, works.Correction{Kind: teleplay.WorkFilm, Title: " Heat ", Year: 1986}, other)
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"film Heat 1995": "version", "film Heat 1986": "version"})
	equal(t, tc.workID(t, stays), id)
	equal(t, tc.workID(t, tc.addAt(t, tc.a, "C/Heat.1986.1080p.BluRay.mkv")), split)

	equal(t, tc.correct(t, works.Correction{Kind: teleplay.WorkFilm, Title: "HEAT", Year: 1995, Role: teleplay.RolePart}, other, stays), id)
	equal(t, tc.storedNumber(t, `SELECT part FROM files WHERE id = $1`, stays.ID), int32(2))
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"film Heat 1995": "part part", "film Heat 1986": "version"})

	extra := tc.addAt(t, tc.a, "C/Heat.1986.1080p.BluRay-trailer.mkv")
	tc.correct(t, works.Correction{Work: split}, extra)
	equal(t, tc.storedWorks(t, tc.a)["film Heat 1986"], "extra version")
	tc.correct(t, works.Correction{Kind: teleplay.WorkFilm, Title: "The Trailer", Year: 1990}, extra)
	equal(t, tc.storedWorks(t, tc.a)["film The Trailer 1990"], "version")
}

func testNotAFilm(t *testing.T, tc *testCatalog) {
	video, picture := tc.addAt(t, tc.a, "Vacation (2015)/Vacation (2015).mkv"), tc.addAt(t, tc.a, "Vacation (2015)/poster.jpg")
	subtitle := tc.addAt(t, tc.a, "Vacation (2015)/Vacation (2015).srt")
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"film Vacation 2015": "artwork subtitle version"})
	equal(t, tc.correct(t, works.Correction{NoWork: true}, picture, video), int32(0))
	tc.restoreItself(t)
	equal(t, tc.storedWorks(t, tc.a), map[string]string{})
	equal(t, tc.storedNumber(t, `SELECT count(*) FROM works`), int32(0))
	equal(t, tc.storedNumber(t, `SELECT count(*) FROM files WHERE role IN ('photo', 'clip')`), int32(2))
	equal(t, fileNames(must(tc.Subtitles(t.Context(), tc.a, video.ID))(t)), []string{subtitle.Name})
}

func testInvalidCorrections(t *testing.T, tc *testCatalog) {
	film, song, foreign := tc.addAt(t, tc.a, "A/Heat (1995).mkv"), tc.addAt(t, tc.a, "Blue/a.mp3"), tc.addAt(t, tc.b, "B/Alien (1979).mkv")
	id, ids := tc.workID(t, film), []int32{film.ID}
	try := func(c works.Correction) error {
		_, err := tc.Works().Correct(t.Context(), tc.a, c)
		return err
	}
	for _, c := range []works.Correction{
		{Files: []int32{song.ID}, Work: id}, {Files: ids, Work: tc.workID(t, song)}, {Files: ids, Work: id, Role: teleplay.RoleEpisode}, {Files: ids, Work: id, Season: new(1)},
		{Files: ids, Kind: teleplay.WorkAlbum, Title: "A"}, {Files: ids, Kind: teleplay.WorkFilm, Title: " "}, {Files: ids, Kind: teleplay.WorkFilm, Title: "A\nB"},
		{Files: ids, Kind: teleplay.WorkSeries, Title: "A", Episode: new(-1)}, {Files: ids, Kind: teleplay.WorkSeries, Title: "A", Role: teleplay.RolePart},
		{Files: ids, NoWork: true, Role: teleplay.RoleExtra},
	} {
		wantErr(t, try(c), teleplay.ErrInvalid, "")
	}
	equal(t, try(works.Correction{Files: ids, Work: tc.workID(t, foreign)}).Error(), try(works.Correction{Files: ids, Work: 77}).Error())
	wantErr(t, try(works.Correction{Files: []int32{film.ID, foreign.ID}, NoWork: true}), teleplay.ErrNotFound, "")
	tc.share(t, tc.b, foreign.Folder, teleplay.Share{CanAdd: true})
	equal(t, try(works.Correction{Files: []int32{foreign.ID}, NoWork: true}) == teleplay.ErrOwnerOnly, true)
	equal(t, []int32{tc.workID(t, film), tc.storedNumber(t, `SELECT count(*) FROM works`)}, []int32{id, 3})
}

func testCompanionsFollow(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	film := tc.addAt(t, tc.a, "Heat (1995)/Heat (1995).mkv")
	for _, name := range []string{"Heat (1995).de.srt", "Heat (1995)-fanart.jpg", "poster.jpg", "movie.nfo", "Subs/2_English.srt", "notes.txt"} {
		tc.addAt(t, tc.a, "Heat (1995)/"+name)
	}
	other := tc.addAt(t, tc.a, "Other/Heat (1995).avi")
	subtitles := func(f teleplay.File) []string { return fileNames(must(tc.Subtitles(ctx, tc.a, f.ID))(t)) }
	equal(t, subtitles(film), []string{"2_English.srt", "Heat (1995).de.srt"})
	equal(t, len(subtitles(other)), 0)

	tc.renameTo(t, film, "Heat (1995) 4K.mkv")
	equal(t, tc.listed(t, tc.a, teleplay.FileQuery{Folder: &film.Folder}), []string{"Heat (1995) 4K.mkv", "Heat (1995) 4K.de.srt", "Heat (1995) 4K-fanart.jpg", "movie.nfo", "notes.txt", "poster.jpg"})
	flat := tc.addAt(t, tc.a, "Films/Alien (1979).mkv").Folder
	equal(t, len(must(tc.MoveFiles(ctx, tc.a, []int32{film.ID}, flat, true))(t).Changed), 6)
	equal(t, subtitles(film), []string{"Heat (1995) 4K.2_English.srt", "Heat (1995) 4K.de.srt"})
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"film Alien 1979": "version", "film Heat 1995": "artwork artwork nfo subtitle subtitle version version"})
	equal(t, len(must(tc.TrashFiles(ctx, tc.a, []int32{film.ID}, true))(t).Changed), 6)
	equal(t, len(must(tc.TrashedSubtitles(ctx, tc.a, film.ID))(t)), 5)

	// The poster of a series stays, and so does a subtitle that another copy of the episode needs.
	small, large := tc.addAt(t, tc.a, "Dark/Dark S01E01 720p.mkv"), tc.addAt(t, tc.a, "Dark/Dark S01E01 2160p.mkv")
	tc.addAt(t, tc.a, "Dark/poster.jpg")
	tc.addAt(t, tc.a, "Dark/Dark S01E01.en.srt")
	equal(t, append(subtitles(small), subtitles(large)...), []string{"Dark S01E01.en.srt", "Dark S01E01.en.srt"})
	equal(t, len(must(tc.TrashFiles(ctx, tc.a, []int32{small.ID}, true))(t).Changed), 1)
	equal(t, len(must(tc.TrashFiles(ctx, tc.a, []int32{large.ID}, true))(t).Changed), 2)
}

// Only pictures with a clear name of artwork follow a video, and those without its name only from its own folder.
func testPhotosStay(t *testing.T, tc *testCatalog) {
	for _, c := range []struct {
		video        string
		follow, stay []string
	}{
		{"Movies/Wedding/Wedding.mp4", []string{"Movies/Wedding/poster.jpg"}, []string{"Movies/Wedding/Anna and Tom.jpg"}},
		{"Party/Party.mkv", []string{"Party/Party.jpg"}, []string{"Party/Party-1.jpg", "Party/Party-40.jpg", "Party/Artwork/Drawing.jpg"}},
		{"Heat (1995).mkv", []string{"Heat (1995)-fanart.jpg"}, []string{"logo.png", "background.jpg", "poster.jpg"}},
		{"Mixed/Ran (1985).mkv", nil, []string{"Mixed/cover.jpg", "Mixed/Ran (1985)-1.jpg"}},
		{"Up.2009.BluRay/Up.2009.BluRay.mkv", []string{"Up.2009.BluRay/extrafanart/fanart1.jpg"}, []string{"Up.2009.BluRay/Anna.jpg"}},
	} {
		want := []int32{tc.addAt(t, tc.a, c.video).ID}
		for _, path := range c.follow {
			want = append(want, tc.addAt(t, tc.a, path).ID)
		}
		for _, path := range c.stay {
			tc.addAt(t, tc.a, path)
		}
		if got := must(tc.TrashFiles(t.Context(), tc.a, want[:1], true))(t).Changed; !slices.Equal(got, slices.Sorted(slices.Values(want))) {
			t.Errorf("%s: the files %v are in the trash, want %v", c.video, got, want)
		}
	}
}

func testCompanionsGetDifferentNames(t *testing.T, tc *testCatalog) {
	film := tc.addAt(t, tc.a, "Heat/Heat.mkv")
	var files []teleplay.File
	names := [][2]string{{"folder.jpg", "Heat-poster2.jpg"}, {"poster.jpg", "Heat-poster.jpg"}, {"extrafanart/fanart1.jpg", "Heat-backdrop2.jpg"}, {"fanart.jpg", "Heat-backdrop.jpg"},
		{"Subs/Heat.srt", "Heat.und.2.srt"}, {"Heat.srt", "Heat.srt"}, {"Subs/Heat.en.srt", "Heat.en.2.srt"}, {"Heat.en.srt", "Heat.en.srt"}}
	for _, name := range names {
		files = append(files, tc.addAt(t, tc.a, "Heat/"+name[0]))
	}
	must(tc.MoveFiles(t.Context(), tc.a, []int32{film.ID}, 0, true))(t)
	for i, f := range files {
		equal(t, must(tc.File(t.Context(), tc.a, f.ID))(t).Name, names[i][1])
	}
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"film Heat 0": "artwork artwork artwork artwork subtitle subtitle subtitle subtitle version"})
}

// The chosen age and tracks of a series reach the series that gets its last episode.
func testChoicesAfterMerge(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	for i, c := range []struct{ trash, correct bool }{{}, {trash: true}, {correct: true}, {trash: true, correct: true}} {
		var files []teleplay.File
		old, other := "Dark"+string(rune('a'+i)), "Lost"+string(rune('a'+i))
		for n := range 3 {
			files = append(files, tc.addAt(t, tc.a, fmt.Sprintf("%s S01E0%d.mkv", old, n+1)))
		}
		id := tc.workID(t, files[0])
		ok(t, tc.Works().Details().SetAge(ctx, tc.a, id, new(16)))
		execute(t, tc.openRaw(t), fmt.Sprintf(`INSERT INTO series_choices (user_id, work_id, choice) VALUES (%d, %d, '{}')`, tc.a, id))
		if c.trash {
			ok(t, tc.TrashFile(ctx, tc.a, files[2].ID))
			files = files[:2]
		}
		for n, f := range files {
			if c.correct {
				tc.correct(t, works.Correction{Kind: teleplay.WorkSeries, Title: other}, f)
			} else {
				tc.renameTo(t, f, fmt.Sprintf("%s S01E0%d.mkv", other, n+1))
			}
		}
		merged := tc.workID(t, files[0])
		const chosen = `SELECT count(*) FROM works w JOIN series_choices c ON c.work_id = w.id WHERE w.id = $1 AND w.age_chosen AND w.min_age = $2`
		if merged == id || tc.storedNumber(t, chosen, merged, 16) != 1 || c.trash && tc.storedNumber(t, chosen, id, 16) != 1 {
			t.Errorf("%+v: series %d, which was %d, lacks its choices, or the series in the trash does", c, merged, id)
		}
	}
}
