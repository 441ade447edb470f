package catalog_test

import (
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/details"
)

func TestChoicesAndClipsOfAnOlderLibrary(t *testing.T) {
	catalogtest.RunOnSQLite(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx, path := t.Context(), filepath.Join(t.TempDir(), "copy")
		film, u := tc.NewFile(t, tc.A, "Tide (2001) 720p.mkv", 0), tc.NextUpload(tc.A, "Tide (2001) 1080p.mkv")
		u.File.Size = 1000
		clip := check.Must(tc.AddFile(ctx, u))(t)
		tc.Keep(t, tc.A, athome.Target{File: film.ID, OneVersion: true})
		check.OK(t, tc.WorkDetails.Choose(ctx, tc.A, tc.WorkID(t, film), details.Choice{Plot: new("Mine."), Poster: new([]byte("jpeg"))}))
		tc.WatchUntil(t, tc.A, film.ID, 50)
		tc.WatchUntil(t, tc.A, clip.ID, 100)
		catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE watch_progress SET completed = true, position = 100`) // the clip had passed its mark on
		check.OK(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.Clock.Now()}))
		check.OK(t, catalogtest.MakeCopyOlder(ctx, path, 82))
		restored, _ := tc.RestoreCopy(t, path)
		check.OK(t, tc.Overwrite(ctx, restored))
		check.OK(t, tc.Close())
		tc.Open(t)

		p := check.Must(tc.Progress(ctx, tc.A, film.ID))(t)
		check.Equal(t, []any{p.Position, p.Completed}, []any{50.0, false})
		check.OK(t, tc.PurgeFile(ctx, tc.A, film.ID))
		check.OK(t, tc.PurgeFile(ctx, tc.A, clip.ID))
		tc.Describe(t, nil)
		better := tc.NewFile(t, tc.A, "Tide (2001) 2160p.mkv", 0)
		tc.Describe(t, nil)
		w := tc.ViewOfWork(t, better)
		check.Equal(t, []any{w.Plot, w.PosterChosen}, []any{"Mine.", true})
		tc.WantKept(t, better.Name)
	})
}
