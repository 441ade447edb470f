package tasks_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestTags(t *testing.T) { catalogtest.Run(t, testTags) }

func testTags(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	song, photo := tc.AddTagged(t, "a.mp3", teleplay.Audio, 0, nil), tc.AddTagged(t, "b.jpg", teleplay.Image, 0, nil)
	check.OK(t, tc.SetThumb(ctx, song.ID, teleplay.Thumb{ETag: "telegram", Bytes: []byte("x")}))
	check.OK(t, tc.SetTags(ctx, song.ID, teleplay.FileTags{Song: teleplay.Tags{Title: "Tide"}, Cover: teleplay.Thumb{Bytes: []byte("y")}}))
	check.OK(t, tc.SetTags(ctx, photo.ID, teleplay.FileTags{}))
	if f := check.Must(tc.File(ctx, tc.A, song.ID))(t); f.Tags.Title != "Tide" || f.ThumbETag != "telegram" {
		t.Errorf("the song is %+v", f)
	}
}

func TestAlbums(t *testing.T) { catalogtest.Run(t, testAlbums) }

func testAlbums(t *testing.T, tc *catalogtest.Catalog) {
	ctx, party := t.Context(), tc.NewFolder(t, tc.A, "Party", 0)
	for _, s := range []struct {
		folder int32
		tags   teleplay.Tags
	}{
		{0, teleplay.Tags{Title: "third", Artist: "Ann", Album: "Hits", Disc: 2, Track: 1, Year: 2001}},
		{0, teleplay.Tags{Title: "second", Artist: "ANN", Album: "hits", Track: 10}},
		{0, teleplay.Tags{Title: "first", Artist: "Ann", Album: "Hits", Disc: 1, Track: 9}},
		{0, teleplay.Tags{Artist: "Bo", Album: "Hits"}},
		{0, teleplay.Tags{Artist: "Ann"}},
		{0, teleplay.Tags{}},
		{0, teleplay.Tags{Artist: "Bo feat. Cy", AlbumArtist: "Bo", Album: "Duets"}},
		{party, teleplay.Tags{Artist: "Bo", AlbumArtist: "Bo", Album: "Duets"}},
		{party, teleplay.Tags{Artist: "Ann", Album: "Mix"}},
		{party, teleplay.Tags{Artist: "Cy", Album: "Mix"}},
	} {
		tc.AddTagged(t, "song.mp3", teleplay.Audio, s.folder, &teleplay.FileTags{Song: s.tags})
	}
	albumsOf := func(user int32, want ...string) []teleplay.Album {
		t.Helper()
		albums, got := check.Must(tc.Albums(ctx, user))(t), []string(nil)
		for _, a := range albums {
			got = append(got, fmt.Sprintf("%s/%s %d", a.Artist, a.Name, a.Songs))
		}
		if !slices.Equal(got, want) {
			t.Fatalf("the albums are %q, want %q", got, want)
		}
		return albums
	}
	hits := albumsOf(tc.A, "Ann/Hits 3", "Ann/ 1", "Bo/Duets 2", "Bo/Hits 1", "Various artists/Mix 2", "/ 1")[0]
	album, files, err := tc.AlbumSongs(ctx, tc.A, hits.Key)
	check.OK(t, err)
	if album.Year != 2001 || album.Duration != 30 || files[0].Tags.Title+files[1].Tags.Title+files[2].Tags.Title != "firstsecondthird" {
		t.Errorf("the album is %+v with %+v", album, files)
	}
	byOldKey, _, err := tc.AlbumSongs(ctx, tc.A, "e49f28e58efe20e2") // the key from before there were works
	check.OK(t, err)
	check.Equal(t, byOldKey, album)
	for _, key := range []string{hits.Key, "e49f28e58efe20e2", "", "x"} {
		_, _, err = tc.AlbumSongs(ctx, tc.B, key)
		check.Error(t, err, teleplay.ErrNotFound, "")
	}
	albumsOf(tc.B)
	check.OK(t, tc.SetShares(ctx, tc.A, party, []teleplay.Share{{}}))
	albumsOf(tc.B, "Bo/Duets 1", "Various artists/Mix 2")
}

func TestDateTaken(t *testing.T) { catalogtest.Run(t, testDateTaken) }

func testDateTaken(t *testing.T, tc *catalogtest.Catalog) {
	for name, year := range map[string]int{"b": 1965, "a": 1950, "c": 2019} {
		tc.AddTagged(t, name, teleplay.Image, 0, &teleplay.FileTags{Taken: time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC)})
	}
	tc.AddTagged(t, "d", teleplay.Image, 0, nil)
	got, q := "", teleplay.FileQuery{Kind: teleplay.Image, Sort: "taken_at", Asc: true, PerPage: 1}
	for range 4 {
		page := check.Must(tc.Files(t.Context(), tc.A, q))(t)
		got, q.Cursor = got+page.Files[0].Name, page.NextCursor
	}
	if got != "abcd" {
		t.Errorf("the order is %s", got)
	}
}

func TestSubtitlesOfFilm(t *testing.T) { catalogtest.Run(t, testSubtitlesOfFilm) }

func testSubtitlesOfFilm(t *testing.T, tc *catalogtest.Catalog) {
	folder := tc.NewFolder(t, tc.A, "Films", 0)
	film := tc.AddTagged(t, "Film.mkv", teleplay.Video, folder, nil)
	tc.AddTagged(t, "Film.mp4", teleplay.Video, folder, nil)
	for _, name := range []string{"Film.de.srt", "Film 2.srt"} {
		tc.AddTagged(t, name, teleplay.Document, folder, nil)
	}
	check.OK(t, tc.SetShares(t.Context(), tc.A, folder, []teleplay.Share{{}}))
	if files := check.Must(tc.Subtitles(t.Context(), tc.B, film.ID))(t); len(files) != 1 || files[0].Name != "Film.de.srt" {
		t.Errorf("a member finds the subtitles %+v", files)
	}
}
