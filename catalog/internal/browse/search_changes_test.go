package browse_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/browse"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// TestSearchAfterFolderSwap moves one folder to the trash and restores another one with as many
// files. The number of files does not change, but the search must find the new names.
func TestSearchAfterFolderSwap(t *testing.T) { catalogtest.Run(t, testSearchAfterFolderSwap) }

func testSearchAfterFolderSwap(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	gone, back := tc.NewFolder(t, tc.A, "gone", 0), tc.NewFolder(t, tc.A, "back", 0)
	tc.NewFile(t, tc.A, "old film", gone)
	tc.NewFile(t, tc.A, "new film", back)
	check.OK(t, tc.TrashFolder(ctx, tc.A, back, nil))
	search := func(want string) {
		t.Helper()
		l := check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Search: "film"}))(t)
		check.Equal(t, catalogtest.FileNames(l.Files), []string{want})
		check.Equal(t, l.Total, 1)
	}
	search("old film")
	check.OK(t, tc.TrashFolder(ctx, tc.A, gone, nil))
	_, _, err := tc.Restore(ctx, tc.A, nil, []int32{back})
	check.OK(t, err)
	search("new film")
}

// TestSearchAfterManyChanges checks that a search is correct after many changes, and that marks and
// thumbnails neither add entries to the search index nor make it read all names again.
func TestSearchAfterManyChanges(t *testing.T) { catalogtest.Run(t, testSearchAfterManyChanges) }

func testSearchAfterManyChanges(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	var ids []int32
	for i := range 220 {
		ids = append(ids, tc.NewFile(t, tc.A, fmt.Sprint("film ", i), 0).ID)
	}
	found := func() int { return check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Search: "film"}))(t).Total }
	check.Equal(t, found(), 220)
	check.Must(tc.ChangeFile(ctx, tc.A, ids[0], teleplay.FileChange{Name: new("film")}))(t) // this leaves an outdated entry until the index is loaded again
	check.OK(t, tc.MarkFiles(ctx, tc.A, ids, teleplay.Marks{Favorite: new(true), Watched: new(true)}))
	check.OK(t, tc.SetThumb(ctx, ids[1], teleplay.Thumb{Bytes: []byte("x")}))
	check.Equal(t, found(), 220)
	check.Equal(t, len(browse.IndexEntries(tc.Parts().DB, tc.A)), 221)
	check.Must(tc.TrashFiles(ctx, tc.A, ids[:201], false))(t)
	check.Equal(t, found(), 19)
}
