package backups_test

import (
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestOverwrite(t *testing.T) { catalogtest.Run(t, testOverwrite) }

func testOverwrite(t *testing.T, tc *catalogtest.Catalog) {
	ctx, path := t.Context(), filepath.Join(t.TempDir(), "copy")
	check.OK(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
	first := tc.NewFile(t, tc.A, "in the copy.mkv", 0)
	check.OK(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.Clock.Now()}))
	folder := tc.NewFolder(t, tc.A, "inner", tc.NewFolder(t, tc.A, "outer", 0))
	later := tc.NewFile(t, tc.A, "later.mkv", folder)
	check.OK(t, tc.SetShares(ctx, tc.A, folder, []teleplay.Share{{CanAdd: true}}))
	check.Must(tc.SaveProgress(ctx, tc.B, later.ID, teleplay.ProgressUpdate{Position: 42}))(t)
	tc.LogIn(t, tc.A)

	check.Must(tc.AddSegmented(t, tc.A, "joined.mkv", catalogtest.SegmentsFrom(1000, 2)))(t)

	reader := check.Must(catalog.OpenReader(ctx, tc.URL))(t)
	check.Equal(t, check.Must(reader.Owners(ctx))(t), map[int32]int64{first.Message: 1001, later.Message: 1001, 1000: 1001, 1001: 1001})
	check.Equal(t, check.Must(reader.CountFiles(ctx))(t), 3)
	check.OK(t, reader.Close())

	restored, _ := tc.RestoreCopy(t, path)
	check.OK(t, tc.Overwrite(ctx, restored))
	check.OK(t, tc.Close())
	tc.Open(t)
	check.Equal(t, catalogtest.FileNames(check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Search: "mkv"}))(t).Files), []string{first.Name})
	check.Equal(t, len(check.Must(tc.Folders(ctx, tc.A, nil))(t))+len(check.Must(tc.Sessions(ctx, tc.A))(t)), 0)
}
