package store_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// TestDepth checks that folders cannot be nested more than 100 levels deep, whether they are
// created, moved or restored.
func TestDepth(t *testing.T) { catalogtest.Run(t, testDepth) }

func testDepth(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	const most = 100
	chain := []int32{0}
	for n := range most {
		chain = append(chain, tc.NewFolder(t, tc.A, fmt.Sprint(n+1), chain[n]))
	}
	check.Equal(t, len(check.Must(tc.FolderView(ctx, tc.A, chain[most], teleplay.FolderQuery{}))(t).Path), most-1)
	_, err := tc.AddFolder(ctx, tc.A, "deeper", chain[most])
	check.Error(t, err, teleplay.ErrConflict, "")

	// A folder with one subfolder can move into a folder at level 98, but not into one at level 99.
	top := tc.NewFolder(t, tc.A, "top", 0)
	tc.NewFolder(t, tc.A, "inner", top)
	_, err = tc.ChangeFolder(ctx, tc.A, top, teleplay.FolderChange{Parent: &chain[99]})
	check.Error(t, err, teleplay.ErrConflict, "")
	check.Error(t, tc.MoveFolders(ctx, tc.A, []int32{top}, chain[99]), teleplay.ErrConflict, "")
	check.OK(t, tc.MoveFolders(ctx, tc.A, []int32{top}, chain[98]))

	// A restored folder moves to the root if its old parent is now nested too deep.
	check.OK(t, tc.TrashFolder(ctx, tc.A, top, nil))
	tc.Clock.Advance(time.Second)
	check.OK(t, tc.TrashFolder(ctx, tc.A, chain[99], nil))
	above := tc.NewFolder(t, tc.A, "above", 0)
	check.OK(t, tc.MoveFolders(ctx, tc.A, chain[1:2], above))
	_, _, err = tc.Restore(ctx, tc.A, nil, []int32{top, chain[99]})
	check.OK(t, err)
	for _, id := range []int32{top, chain[99]} {
		check.Equal(t, check.Must(tc.Folder(ctx, tc.A, id))(t).Parent, int32(0))
	}
	check.Equal(t, check.Must(tc.Folder(ctx, tc.A, chain[98]))(t).Parent, chain[97])
}
