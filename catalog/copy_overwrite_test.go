package catalog_test

import (
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
)

func TestOverwrite(t *testing.T) {
	t.Parallel()
	t.Run("SQLite", func(t *testing.T) { testOverwrite(t, newTestCatalog(t, sqlite(t, true))) })
	t.Run("PostgreSQL", func(t *testing.T) { testOverwrite(t, newTestCatalog(t, postgres(t, true))) })
}

func testOverwrite(t *testing.T, tc *testCatalog) {
	ctx, path := t.Context(), filepath.Join(t.TempDir(), "copy")
	ok(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
	first := tc.file(t, tc.a, "in the copy.mkv", 0)
	ok(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.clock.Now()}))
	folder := tc.folder(t, tc.a, "inner", tc.folder(t, tc.a, "outer", 0))
	later := tc.file(t, tc.a, "later.mkv", folder)
	ok(t, tc.SetShares(ctx, tc.a, folder, []teleplay.Share{{CanAdd: true}}))
	must(tc.SaveProgress(ctx, tc.b, later.ID, teleplay.ProgressUpdate{Position: 42}))(t)
	tc.login(t, tc.a)

	must(tc.addSegmented(t, tc.a, "joined.mkv", segmentsFrom(1000, 2)))(t)

	reader := must(catalog.OpenReader(ctx, tc.url))(t)
	equal(t, must(reader.Owners(ctx))(t), map[int32]int64{first.Message: 1001, later.Message: 1001, 1000: 1001, 1001: 1001})
	equal(t, must(reader.CountFiles(ctx))(t), 3)
	ok(t, reader.Close())

	restored, _ := tc.restoreCopy(t, path)
	ok(t, tc.Overwrite(ctx, restored))
	ok(t, tc.Close())
	tc.open(t)
	equal(t, fileNames(must(tc.Files(ctx, tc.a, teleplay.FileQuery{Search: "mkv"}))(t).Files), []string{first.Name})
	equal(t, len(must(tc.Folders(ctx, tc.a, nil))(t))+len(must(tc.Sessions(ctx, tc.a))(t)), 0)
}
