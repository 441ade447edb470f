package workstore_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func chooseForFilm(t *testing.T, tc *catalogtest.Catalog, user int32, f teleplay.File) {
	t.Helper()
	check.OK(t, tc.Languages.ChangeFilm(t.Context(), user, f.ID, func(c *playback.SeriesChoice) { c.SubtitlesOff = true }))
	check.OK(t, tc.Languages.SetDelay(t.Context(), user, f.ID, 6000, playback.NamedDelay{Delay: playback.Delay{Seconds: 2}}))
}

// wantRemembered checks whether a file with a length has the tracks and the delay of chooseForFilm.
func wantRemembered(t *testing.T, tc *catalogtest.Catalog, f teleplay.File, length float64, tracks, delay bool) {
	t.Helper()
	c := check.Must(tc.Languages.OfFilm(t.Context(), tc.A, f.ID, length))(t)
	if c.Tracks.SubtitlesOff != tracks || (len(c.Delays) > 0) != delay {
		t.Errorf("the file that was added as %q has %+v, want tracks: %v, a delay: %v", f.Name, c, tracks, delay)
	}
}

func TestChoicesFollowTheirFilm(t *testing.T) { catalogtest.Run(t, testChoicesFollowTheirFilm) }

func testChoicesFollowTheirFilm(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	add := func(name string) teleplay.File { return tc.AddAt(t, tc.A, name) }
	want := func(f teleplay.File) { t.Helper(); wantRemembered(t, tc, f, 6000, true, true) }
	first := add("IMG_0012.mkv")
	chooseForFilm(t, tc, tc.A, first)
	for _, name := range []string{"Pond (1999).mkv", "IMG_0013.mkv", "Boat (2020).mkv"} {
		tc.RenameTo(t, first, name)
		want(first)
	}
	second := add("Boat (2020) - 4K.mkv")
	want(second)
	wantRemembered(t, tc, second, 7000, true, false)
	wantRemembered(t, tc, add("Pond (1999).mkv"), 6000, false, false)

	check.OK(t, tc.TrashFile(ctx, tc.A, first.ID))
	want(second)
	tc.RenameTo(t, second, "Reef (2021) - 4K.mkv")
	want(second)
	tc.RestoreItself(t)
	want(second)
	check.OK(t, tc.PurgeFile(ctx, tc.A, first.ID))
	want(second)

	check.OK(t, tc.PurgeFile(ctx, tc.A, second.ID))
	check.OK(t, tc.Regroup(ctx))
	wantRemembered(t, tc, add("Reef (1950).mkv"), 6000, false, false)
	third := add("Reef (2021) - 8K.mkv")
	want(third)
	tc.RenameTo(t, third, "Shore (2021).mkv")
	want(third)
	wantRemembered(t, tc, add("Shore (2021)-trailer.mkv"), 6000, false, false)
}

func TestPartsShareOnlyTheirTracks(t *testing.T) {
	catalogtest.RunOnSQLite(t, func(t *testing.T, tc *catalogtest.Catalog) {
		first, second := tc.AddAt(t, tc.A, "Boat (2020) cd1.avi"), tc.AddAt(t, tc.A, "Boat (2020) cd2.avi")
		chooseForFilm(t, tc, tc.A, first)
		wantRemembered(t, tc, second, 6000, true, false)
	})
}

func TestFilmChoicesAreBounded(t *testing.T) { catalogtest.Run(t, testFilmChoicesAreBounded) }

func testFilmChoicesAreBounded(t *testing.T, tc *catalogtest.Catalog) {
	old, film, profile := tc.AddAt(t, tc.A, "Pond (1999).mkv"), tc.AddAt(t, tc.A, "Boat (2020).mkv"), tc.NewProfile(t, tc.A, nil)
	rows := func() int { return int(tc.StoredNumber(t, `SELECT count(*) FROM film_choices`)) }
	for range 2 {
		chooseForFilm(t, tc, profile, old)
		chooseForFilm(t, tc, tc.A, old)
	}
	check.Equal(t, rows(), 4)
	catalogtest.Exec(t, tc.OpenRaw(t), fmt.Sprintf(`WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 4998)
		INSERT INTO film_choices (id, user_id, item, slot, length, choice) SELECT 100 + i, %d, '', '', 0, '{}' FROM n`, tc.A))
	chooseForFilm(t, tc, tc.A, film)
	wantRemembered(t, tc, film, 6000, true, true)
	wantRemembered(t, tc, old, 6000, false, false)
	check.Equal(t, rows(), 5002)
	check.OK(t, tc.Profiles.Delete(t.Context(), tc.A, profile))
	check.Equal(t, rows(), 5000)
}

func TestSubtitleOfAnAttachedFilm(t *testing.T) {
	catalogtest.RunOnSQLite(t, func(t *testing.T, tc *catalogtest.Catalog) {
		c, boat, pond := tc.AttachChannel(t), catalogtest.ChannelPost(1, "video.mp4", 1<<30), catalogtest.ChannelPost(2, "video.mp4", 1<<29)
		c.Post(boat, pond)
		films := c.Want("video.mp4", "video.mp4")
		for i, title := range []string{"Boat (2020)", "Pond (1999)"} {
			check.OK(t, tc.SetReadsAs(t.Context(), films[i].ID, title+".mp4"))
		}
		name := check.Must(tc.NameForSubtitle(t.Context(), tc.A, films[0].ID, "de", ".srt"))(t)
		added := tc.AddAt(t, tc.A, name)
		check.Must(tc.ChangeFile(t.Context(), tc.A, added.ID, teleplay.FileChange{Folder: &films[0].Folder}))(t)
		check.Equal(t, catalogtest.FileNames(check.Must(tc.Subtitles(t.Context(), tc.A, films[0].ID))(t)), []string{"Boat (2020).de.srt"})
		check.Equal(t, len(check.Must(tc.Subtitles(t.Context(), tc.A, films[1].ID))(t)), 0)
	})
}
