package catalog_test

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"path"
	"slices"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

func TestFileTrees(t *testing.T) {
	tests, seeds := map[string]func(*testing.T, *testCatalog){"snapshots": testTreeSnapshots, "lost changes": testTreeAfterLostChanges}, uint64(1)
	if needs.LongVariant() {
		seeds = 12
	}
	for seed := range seeds {
		tests[fmt.Sprint("seed ", seed)] = func(t *testing.T, tc *testCatalog) { testTreesFollowChanges(t, tc, seed) }
	}
	onBothDatabases(t, tests)
}

// testTreesFollowChanges changes a library at random. For its owner, a member and their children, the answers from the trees
// must be those of the database, and those of trees that are read again.
func testTreesFollowChanges(t *testing.T, tc *testCatalog, seed uint64) {
	ctx, random := t.Context(), rand.New(rand.NewPCG(seed, 1))
	n := &childLibrary{testCatalog: tc, t: t, files: map[string]teleplay.File{}, texts: map[int32]string{}, fake: &lookuptest.Fake{}}
	dirs := []string{"Kids", "Open", "Open/Toons", "Kids/A", "Kids/A/B", "Open/C", "Den", "."}
	names := []string{"Up (2009).mkv", "Up (2009).nfo=G", "Up (2009).en.srt", "Fog (1980).mkv", "Fog (1980).nfo=R", "Kite S01E01.mkv", "trip.jpg", "Oak (2005).mkv"}
	var folders []int32
	add := func(dir string) { n.addFrom(tc.a, tc.a, path.Join(dir, names[random.IntN(len(names))])) }
	for _, dir := range dirs {
		folders = append(folders, n.folderAt(tc.a, dir))
		add(dir)
		add(dir)
	}
	tc.share(t, tc.a, folders[1], teleplay.Share{})
	ok(t, tc.Works().Lookups().SetSettings(ctx, lookupsOn))
	ok(t, tc.Works().Lookups().SetConsent(ctx, tc.a, lookup.Consent{Folders: []int32{folders[3]}}))
	people := []int32{tc.a, tc.b, tc.profile(t, tc.a, new(8), folders[0]), tc.profile(t, tc.b, new(8), folders[2])}
	folder := func() int32 { return folders[random.IntN(len(folders))] }
	for step := range 30 {
		files := slices.Sorted(maps.Keys(n.texts))
		file := n.files[slices.Sorted(maps.Keys(n.files))[random.IntN(len(n.files))]].ID
		var err error
		switch random.IntN(12) {
		case 0, 1:
			add(dirs[random.IntN(len(dirs))])
		case 2, 3:
			_, err = tc.MoveFiles(ctx, tc.a, []int32{file}, folder(), false)
		case 4, 5, 6:
			err = tc.MoveFolders(ctx, tc.a, []int32{folder()}, folder())
		case 7:
			err = tc.TrashFolder(ctx, tc.a, folder(), nil)
		case 8:
			_, _, err = tc.Restore(ctx, tc.a, files, folders)
		case 9:
			err = tc.PurgeFile(ctx, tc.a, file)
		case 10:
			if f, _ := tc.File(ctx, tc.a, file); f.Work != nil {
				err = tc.Works().Details().SetAge(ctx, tc.a, f.Work.ID, new(6*random.IntN(3)))
			}
		default:
			n.work()
		}
		if _, refused := errors.AsType[*teleplay.Error](err); !refused {
			ok(t, err)
		}
		q := []teleplay.FileQuery{{}, {HideCompanions: true}, {Photos: true, Sort: "taken_at"}, {Kind: teleplay.Video}, {MinSize: 1}, {}}[step%6]
		for _, user := range people {
			q.IDsOnly, q.Asc = true, true // the database sorts these
			want := must(tc.Files(ctx, user, q))(t).IDs
			slices.Reverse(want)
			q.Asc = false
			got := must(tc.Files(ctx, user, q))(t)
			equal(t, []any{step, user, got.IDs, got.Total}, []any{step, user, want, len(want)})
		}
		if step%15 == 14 {
			updated := tc.answersFromTrees(t, people)
			tc.DropCaches()
			equal(t, updated, tc.answersFromTrees(t, people))
		}
	}
}

func (tc *testCatalog) answersFromTrees(t *testing.T, people []int32) (answers []any) {
	for _, user := range people {
		answers = append(answers, must(tc.Folders(t.Context(), user, nil))(t), must(tc.Revision(t.Context(), user))(t),
			must(tc.WorkLists().List(t.Context(), user, works.Query{}))(t).Works)
	}
	return answers
}

func fileTreeIn(t *testing.T, tx *store.Tx, user, owner int32) *store.FolderTree {
	return must(must(tx.View(user))(t).FileTree(tx, owner))(t)
}

func (tc *testCatalog) fileTree(t *testing.T, user int32) (tr *store.FolderTree) {
	ok(t, tc.Works().Regroup(t.Context()))
	ok(t, tc.Parts().Read(t.Context(), "read a tree", func(tx *store.Tx) error {
		tr = fileTreeIn(t, tx, user, tc.a)
		return nil
	}))
	return tr
}

// testTreeSnapshots checks that a saved position, an undone write and a later write leave a transaction its tree.
func testTreeSnapshots(t *testing.T, tc *testCatalog) {
	ctx, ids := t.Context(), tc.addPaths(t, tc.a, "Kids/Up (2009).mkv", "Kids/Oak (2005).mkv")
	child, up, oak := tc.profile(t, tc.a, new(6), ids["Kids"]), ids["Kids/Up (2009).mkv"], ids["Kids/Oak (2005).mkv"]
	first := tc.fileTree(t, child)
	must(tc.SaveProgress(ctx, child, up, teleplay.ProgressUpdate{Position: 100}))(t)
	equal(t, tc.fileTree(t, child) == first, true)

	undone := errors.New("undone")
	equal(t, errors.Is(tc.Parts().Write(ctx, "delete a file", func(tx *store.Tx) error {
		ok(t, tx.TrashFile(tc.a, up))
		equal(t, fileTreeIn(t, tx, child, tc.a).HasFile(up), false)
		return undone
	}), undone), true)
	ok(t, tc.Parts().Read(ctx, "read a tree late", func(tx *store.Tx) error {
		must(tx.Rev(tc.a))(t)
		ok(t, tc.TrashFile(ctx, tc.a, oak))
		now := tc.fileTree(t, child)
		equal(t, []bool{now.HasFile(up), now.HasFile(oak), fileTreeIn(t, tx, child, tc.a) == first}, []bool{true, false, true})
		return nil
	}))
}

func testTreeAfterLostChanges(t *testing.T, tc *testCatalog) {
	tc.fileTree(t, tc.a)
	tc.file(t, tc.a, "first", 0)
	raw := tc.openRaw(t)
	execute(t, raw, `INSERT INTO library_changes (user_id, number, folder_id)
		WITH RECURSIVE n (i) AS (SELECT max(number) + 1 FROM library_changes UNION ALL SELECT i + 1 FROM n WHERE i < 10000) SELECT $1, i, 1 FROM n`, tc.a)
	tc.file(t, tc.a, "second", 0)
	equal(t, tc.storedNumber(t, `SELECT count(*) FROM library_changes`), int32(10_000))
	equal(t, tc.fileTree(t, tc.a).Folder(0).Total, 2)
}
