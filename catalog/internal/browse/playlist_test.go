package browse_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestPlaylist(t *testing.T) { catalogtest.Run(t, testPlaylist) }

func testPlaylist(t *testing.T, tc *catalogtest.Catalog) {
	list := func(folder int32, deep bool, most int) (string, []string) {
		t.Helper()
		name, files, err := tc.Playlist(t.Context(), tc.A, folder, deep, most)
		check.OK(t, err)
		return name, catalogtest.FileNames(files)
	}
	series := tc.NewFolder(t, tc.A, "Kite", 0)
	second, first := tc.NewFolder(t, tc.A, "Season 10", series), tc.NewFolder(t, tc.A, "Season 9", series)
	tc.NewFolder(t, tc.A, "Empty", series)
	extras := tc.NewFolder(t, tc.A, "Extras", first)
	tc.AddNamed(t, series, "Trailer.mkv", "Song.mp3", "Notes.srt")
	tc.AddNamed(t, first, "E10.mkv", "E9.mkv", "E9.srt")
	tc.AddNamed(t, extras, "Cut.mkv")
	tc.AddNamed(t, second, "E1.mkv", "E2.mkv")
	tc.AddNamed(t, 0, "In the root.mkv")
	check.OK(t, tc.TrashFolder(t.Context(), tc.A, tc.NewFolder(t, tc.A, "Gone", series), nil))

	name, got := list(series, false, 100)
	check.Equal(t, name, "Kite")
	check.Equal(t, got, []string{"Song.mp3", "Trailer.mkv"})
	_, got = list(series, true, 100)
	all := []string{"Song.mp3", "Trailer.mkv", "E9.mkv", "E10.mkv", "Cut.mkv", "E1.mkv", "E2.mkv"}
	check.Equal(t, got, all)
	_, got = list(series, true, 3)
	check.Equal(t, got, all[:3])
	name, got = list(0, false, 100)
	check.Equal(t, name, "")
	check.Equal(t, got, []string{"In the root.mkv"})
	_, got = list(0, true, 100)
	check.Equal(t, got, append([]string{"In the root.mkv"}, all...))
	for _, id := range []int32{77, tc.NewFolder(t, tc.B, "another's", 0)} {
		_, _, err := tc.Playlist(t.Context(), tc.A, id, true, 100)
		check.Error(t, err, teleplay.ErrNotFound, "")
	}
}
