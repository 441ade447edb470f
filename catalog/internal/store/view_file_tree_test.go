package store_test

import (
	"errors"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func fileTreeIn(t *testing.T, tx *store.Tx, user, owner int32) *store.FolderTree {
	return check.Must(check.Must(tx.View(user))(t).FileTree(tx, owner))(t)
}

func fileTree(t *testing.T, tc *catalogtest.Catalog, user int32) (tr *store.FolderTree) {
	check.OK(t, tc.Regroup(t.Context()))
	check.OK(t, tc.Read(t.Context(), "read a tree", func(tx *store.Tx) error {
		tr = fileTreeIn(t, tx, user, tc.A)
		return nil
	}))
	return tr
}

// TestTreeSnapshots checks that a saved position, an undone write and a later write leave a transaction its tree.
func TestTreeSnapshots(t *testing.T) { catalogtest.Run(t, testTreeSnapshots) }

func testTreeSnapshots(t *testing.T, tc *catalogtest.Catalog) {
	ctx, ids := t.Context(), tc.AddPaths(t, tc.A, "Kids/Up (2009).mkv", "Kids/Oak (2005).mkv")
	child, up, oak := tc.NewProfile(t, tc.A, new(6), ids["Kids"]), ids["Kids/Up (2009).mkv"], ids["Kids/Oak (2005).mkv"]
	first := fileTree(t, tc, child)
	check.Must(tc.SaveProgress(ctx, child, up, teleplay.ProgressUpdate{Position: 100}))(t)
	check.Equal(t, fileTree(t, tc, child) == first, true)

	undone := errors.New("undone")
	check.Equal(t, errors.Is(tc.Write(ctx, "delete a file", func(tx *store.Tx) error {
		check.OK(t, tx.TrashFile(tc.A, up))
		check.Equal(t, fileTreeIn(t, tx, child, tc.A).HasFile(up), false)
		return undone
	}), undone), true)
	check.OK(t, tc.Read(ctx, "read a tree late", func(tx *store.Tx) error {
		check.Must(tx.Rev(tc.A))(t)
		check.OK(t, tc.TrashFile(ctx, tc.A, oak))
		now := fileTree(t, tc, child)
		check.Equal(t, []bool{now.HasFile(up), now.HasFile(oak), fileTreeIn(t, tx, child, tc.A) == first}, []bool{true, false, true})
		return nil
	}))
}

func TestTreeAfterLostChanges(t *testing.T) { catalogtest.Run(t, testTreeAfterLostChanges) }

func testTreeAfterLostChanges(t *testing.T, tc *catalogtest.Catalog) {
	fileTree(t, tc, tc.A)
	tc.NewFile(t, tc.A, "first", 0)
	raw := tc.OpenRaw(t)
	catalogtest.Exec(t, raw, `INSERT INTO library_changes (user_id, number, folder_id)
		WITH RECURSIVE n (i) AS (SELECT max(number) + 1 FROM library_changes UNION ALL SELECT i + 1 FROM n WHERE i < 10000) SELECT $1, i, 1 FROM n`, tc.A)
	tc.NewFile(t, tc.A, "second", 0)
	check.Equal(t, tc.StoredNumber(t, `SELECT count(*) FROM library_changes`), int32(10_000))
	check.Equal(t, fileTree(t, tc, tc.A).Folder(0).Total, 2)
}
