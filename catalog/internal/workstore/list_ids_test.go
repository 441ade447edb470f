package workstore_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestWorksByIMDb(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		film, hidden := tc.AddAt(t, tc.A, "Shared/Tide (2001).mkv"), tc.AddAt(t, tc.A, "Private/Moon (2005).mkv")
		tc.AddAt(t, tc.A, "Shared/Tide (2001).nfo")
		tc.AddAt(t, tc.A, "Private/Moon (2005).nfo")
		tc.Share(t, tc.A, film.Folder, teleplay.Share{Member: tc.B, CanAdd: true})
		tc.Describe(t, map[string]string{
			"Tide (2001).nfo": "<movie><imdbid>tt0000001</imdbid></movie>", "Moon (2005).nfo": "<movie><imdbid>tt0000002</imdbid></movie>",
		})
		want := func(user int32, id string, files ...teleplay.File) {
			t.Helper()
			var ids []int32
			for _, f := range files {
				ids = append(ids, tc.WorkID(t, f))
			}
			check.Equal(t, fmt.Sprint(check.Must(tc.WorksByIMDb(t.Context(), user, teleplay.WorkFilm, id))(t)), fmt.Sprint(ids))
		}
		want(tc.B, "tt0000001", film)
		want(tc.A, "tt0000002", hidden)
		want(tc.B, "tt0000002")
		check.Equal(t, check.Must(tc.KindOfWork(t.Context(), tc.B, tc.WorkID(t, film)))(t), teleplay.WorkFilm)

		// A member who adds a file with the name of a hidden film must not learn what its NFO file says.
		guess := tc.NewFile(t, tc.A, hidden.Name, film.Folder)
		catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE files SET source_chat = (SELECT telegram_id FROM users WHERE id = $1) WHERE id = $2`, tc.B, guess.ID)
		check.Equal(t, tc.WorkID(t, guess), tc.WorkID(t, hidden))
		want(tc.B, "tt0000002")

		tc.RestoreItself(t)
		want(tc.B, "tt0000001", film)
	})
}
