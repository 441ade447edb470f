package browse_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// TestView checks that FolderView returns all subfolders and then all files of a folder, in order
// and with any page size, even if folders and files are added before the current position.
func TestView(t *testing.T) { catalogtest.Run(t, testView) }

func testView(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	top := tc.NewFolder(t, tc.A, "top", 0)
	var want []string
	for i := 8; i < 12; i++ { // numbers in folder names are sorted by value, so Season 9 comes before Season 10
		tc.NewFolder(t, tc.A, fmt.Sprint("Season ", i), top)
		want = append(want, fmt.Sprint("Season ", i))
	}
	for i := 8; i < 13; i++ {
		tc.NewFile(t, tc.A, fmt.Sprint("extra ", i), top)
		want = append(want, fmt.Sprint("extra ", i))
	}
	for size := range 11 { // page size 0 means the largest page, which has room for all folders and files of this test
		var got []string
		q := teleplay.FolderQuery{PerPage: size}
		for {
			v := check.Must(tc.FolderView(ctx, tc.A, top, q))(t)
			check.Equal(t, []any{v.Folder.Name, v.Folders, v.Folder.Files}, []any{"top", 4, 5 + size})
			got = append(append(got, catalogtest.FolderNames(v.Subfolders)...), catalogtest.FileNames(v.Files)...)
			if q.Cursor = v.NextCursor; q.Cursor == "" {
				break
			}
			if len(v.Subfolders)+len(v.Files) != size {
				t.Fatalf("a page that must have %d folders and files has %d", size, len(v.Subfolders)+len(v.Files))
			}
		}
		check.Equal(t, got, want)
		name := fmt.Sprint("a ", 20-size) // the new file gets a name that is sorted before those of all other files in the folder
		tc.NewFile(t, tc.A, name, top)
		want = slices.Insert(want, 4, name)
	}

	// New folders and files before the cursor do not change the next page.
	first := check.Must(tc.FolderView(ctx, tc.A, top, teleplay.FolderQuery{PerPage: 6}))(t)
	tc.NewFolder(t, tc.A, "A", top)
	tc.NewFile(t, tc.A, "a 1", top)
	next := check.Must(tc.FolderView(ctx, tc.A, top, teleplay.FolderQuery{PerPage: 6, Cursor: first.NextCursor}))(t)
	check.Equal(t, catalogtest.FileNames(next.Files), want[6:12])

	l := check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Folder: &top, PerPage: 1}))(t) // FolderView does not accept a cursor that Files has returned
	v := check.Must(tc.FolderView(ctx, tc.A, top, teleplay.FolderQuery{PerPage: 1}))(t)
	for _, q := range []teleplay.FolderQuery{{Cursor: "x"}, {Cursor: l.NextCursor}, {PerPage: -1}, {PerPage: 5001}} {
		_, err := tc.FolderView(ctx, tc.A, top, q)
		check.Error(t, err, teleplay.ErrInvalid, "")
	}
	_, err := tc.Files(ctx, tc.A, teleplay.FileQuery{Cursor: v.NextCursor})
	check.Error(t, err, teleplay.ErrInvalid, "")
}

// TestManyFolders checks that a response with many folders shows fewer preview files for each
// folder, and that the newest of them comes first.
func TestManyFolders(t *testing.T) { catalogtest.Run(t, testManyFolders) }

func testManyFolders(t *testing.T, tc *catalogtest.Catalog) {
	const folders = 1334 // one more than can have three previews each
	catalogtest.FillLibrary(t, tc.Database, tc.A, folders, 1001, 1000+3*folders, 1)
	check.OK(t, catalogtest.RefreshKeys(t.Context(), tc.DB))
	all := check.Must(tc.Folders(t.Context(), tc.A, nil))(t)
	check.Equal(t, len(all), folders)
	shown := 0
	for _, f := range all {
		shown += len(f.Preview)
		if f.Total < 3 || len(f.Preview) != 2 || f.Preview[0].Created.Before(f.Preview[1].Created) || (f.Files == f.Total && f.Preview[0].Folder != f.ID) {
			t.Fatalf("folder %d with %d files has the previews %v, want two of its files, the newer one first", f.ID, f.Total, catalogtest.FileNames(f.Preview))
		}
	}
	check.Equal(t, shown, 2*folders)

	catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE folders SET parent_id = NULL`)
	tc.Clock.Advance(time.Hour)
	tc.NewFile(t, tc.A, "newest", 0)
	root := check.Must(tc.FolderView(t.Context(), tc.A, 0, teleplay.FolderQuery{}))(t).Folder
	if len(root.Preview) < 2 || root.Preview[0].Name != "newest" || root.Preview[1].Name == "newest" {
		t.Errorf("the root folder has the previews %v, want the file named newest first, then older files", catalogtest.FileNames(root.Preview))
	}
}
