package store_test

import (
	"errors"
	"maps"
	"math/rand/v2"
	"path"
	"slices"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

// TestTreesFollowChanges changes a library at random. For its owner, a member and their children, the answers from the trees
// must be those of the database, and those of trees that are read again.
func TestTreesFollowChanges(t *testing.T) { catalogtest.RunSeeds(t, 12, testTreesFollowChanges) }

func testTreesFollowChanges(t *testing.T, tc *catalogtest.Catalog, seed uint64) {
	ctx, random := t.Context(), rand.New(rand.NewPCG(seed, 1))
	n := &catalogtest.Library{Catalog: tc, T: t, Added: map[string]teleplay.File{}, Texts: map[int32]string{}, Fake: &lookuptest.Fake{}}
	dirs := []string{"Kids", "Open", "Open/Toons", "Kids/A", "Kids/A/B", "Open/C", "Den", "."}
	names := []string{"Up (2009).mkv", "Up (2009).nfo=G", "Up (2009).en.srt", "Fog (1980).mkv", "Fog (1980).nfo=R", "Kite S01E01.mkv", "trip.jpg", "Oak (2005).mkv"}
	var folders []int32
	add := func(dir string) { n.AddFrom(tc.A, tc.A, path.Join(dir, names[random.IntN(len(names))])) }
	for _, dir := range dirs {
		folders = append(folders, n.FolderAt(tc.A, dir))
		add(dir)
		add(dir)
	}
	tc.Share(t, tc.A, folders[1], teleplay.Share{})
	check.OK(t, tc.Works().Lookups().SetSettings(ctx, catalogtest.LookupsOn))
	check.OK(t, tc.Works().Lookups().SetConsent(ctx, tc.A, lookup.Consent{Folders: []int32{folders[3]}}))
	people := []int32{tc.A, tc.B, tc.NewProfile(t, tc.A, new(8), folders[0]), tc.NewProfile(t, tc.B, new(8), folders[2])}
	folder := func() int32 { return folders[random.IntN(len(folders))] }
	for step := range 30 {
		files := slices.Sorted(maps.Keys(n.Texts))
		file := n.Added[slices.Sorted(maps.Keys(n.Added))[random.IntN(len(n.Added))]].ID
		var err error
		switch random.IntN(12) {
		case 0, 1:
			add(dirs[random.IntN(len(dirs))])
		case 2, 3:
			_, err = tc.MoveFiles(ctx, tc.A, []int32{file}, folder(), false)
		case 4, 5, 6:
			err = tc.MoveFolders(ctx, tc.A, []int32{folder()}, folder())
		case 7:
			err = tc.TrashFolder(ctx, tc.A, folder(), nil)
		case 8:
			_, _, err = tc.Restore(ctx, tc.A, files, folders)
		case 9:
			err = tc.PurgeFile(ctx, tc.A, file)
		case 10:
			if f, _ := tc.File(ctx, tc.A, file); f.Work != nil {
				err = tc.Works().Details().SetAge(ctx, tc.A, f.Work.ID, new(6*random.IntN(3)))
			}
		default:
			n.Settle()
		}
		if _, refused := errors.AsType[*teleplay.Error](err); !refused {
			check.OK(t, err)
		}
		q := []teleplay.FileQuery{{}, {HideCompanions: true}, {Photos: true, Sort: "taken_at"}, {Kind: teleplay.Video}, {MinSize: 1}, {}}[step%6]
		for _, user := range people {
			q.IDsOnly, q.Asc = true, true // the database sorts these
			want := check.Must(tc.Files(ctx, user, q))(t).IDs
			slices.Reverse(want)
			q.Asc = false
			got := check.Must(tc.Files(ctx, user, q))(t)
			check.Equal(t, []any{step, user, got.IDs, got.Total}, []any{step, user, want, len(want)})
		}
		if step%15 == 14 {
			updated := answersFromTrees(t, tc, people)
			tc.DropCaches()
			check.Equal(t, updated, answersFromTrees(t, tc, people))
		}
	}
}

func answersFromTrees(t *testing.T, tc *catalogtest.Catalog, people []int32) (answers []any) {
	for _, user := range people {
		answers = append(answers, check.Must(tc.Folders(t.Context(), user, nil))(t), check.Must(tc.Revision(t.Context(), user))(t),
			check.Must(tc.WorkLists().List(t.Context(), user, works.Query{}))(t).Works)
	}
	return answers
}

func fileTreeIn(t *testing.T, tx *store.Tx, user, owner int32) *store.FolderTree {
	return check.Must(check.Must(tx.View(user))(t).FileTree(tx, owner))(t)
}

func fileTree(t *testing.T, tc *catalogtest.Catalog, user int32) (tr *store.FolderTree) {
	check.OK(t, tc.Works().Regroup(t.Context()))
	check.OK(t, tc.Parts().Read(t.Context(), "read a tree", func(tx *store.Tx) error {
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
	check.Equal(t, errors.Is(tc.Parts().Write(ctx, "delete a file", func(tx *store.Tx) error {
		check.OK(t, tx.TrashFile(tc.A, up))
		check.Equal(t, fileTreeIn(t, tx, child, tc.A).HasFile(up), false)
		return undone
	}), undone), true)
	check.OK(t, tc.Parts().Read(ctx, "read a tree late", func(tx *store.Tx) error {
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
