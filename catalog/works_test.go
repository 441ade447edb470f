package catalog_test

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay"
)

func TestStoredWorks(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"any order": testWorksInAnyOrder, "lasting ids": testLastingWorkIDs, "trash": testWorksInTrash, "large folder": testLargeUnit,
		"given away": testGivenWorks, "backup": testWorksInCopy, "companions": testCompanionsFollow,
		"merged series": testMergedSeries, "split film": testSplitFilm, "not a film": testNotAFilm, "invalid corrections": testInvalidCorrections,
		"photos stay": testPhotosStay, "different names": testCompanionsGetDifferentNames, "choices": testChoicesAfterMerge, "many marks": testManyMarksOfLargeUnit,
		"names in the target": testCompanionsAvoidNamesInTarget, "different ids": testFilmsWithDifferentIDs, "numbers of NFO files": testNumbersOfNFOFiles,
		"tracks in a backup": testSeriesTracksInCopy, "replaced file": testReplacedFileKeepsCorrection, "layouts of series": testLayoutsOfSeries,
	})
}

// addAt adds a file with its folders, and returns it.
func (tc *testCatalog) addAt(t *testing.T, user int32, path string) teleplay.File {
	t.Helper()
	names := strings.Split(path, "/")
	u := tc.upload(user, names[len(names)-1])
	for _, name := range names[:len(names)-1] {
		all := must(tc.Folders(t.Context(), user, &u.File.Folder))(t)
		if i := slices.IndexFunc(all, func(d teleplay.Folder) bool { return d.Name == name }); i >= 0 {
			u.File.Folder = all[i].ID
		} else {
			u.File.Folder = tc.folder(t, user, name, u.File.Folder)
		}
	}
	if u.File.Kind, _ = teleplay.KindByName(u.File.Name); u.File.Kind == "" {
		u.File.Kind = teleplay.Document
	}
	u.File.Duration = 6000
	tc.clock.advance(time.Second)
	return must(tc.AddFile(t.Context(), u))(t)
}

// storedWorks describes the user's works that have files outside the trash, with the roles of these files.
func (tc *testCatalog) storedWorks(t *testing.T, user int32) map[string]string {
	t.Helper()
	tc.Works().CatchUp(t.Context())
	raw := tc.openRaw(t)
	defer raw.Close()
	rows := must(raw.Query(`SELECT w.id, w.kind, w.title, w.year, f.role FROM works w JOIN files f ON f.work_id = w.id
		WHERE w.user_id = $1 AND f.deleted_at IS NULL ORDER BY f.role`, user))(t)
	defer rows.Close()
	all, ids := map[string]string{}, map[string]int{}
	for rows.Next() {
		var id, year int
		var kind, title, role string
		ok(t, rows.Scan(&id, &kind, &title, &year, &role))
		name := fmt.Sprint(kind, " ", title, " ", year)
		if ids[name] != 0 && ids[name] != id {
			t.Errorf("two works are called %s", name)
		}
		all[name], ids[name] = strings.TrimSpace(all[name]+" "+role), id
	}
	ok(t, rows.Err())
	return all
}

func (tc *testCatalog) storedNumber(t *testing.T, query string, args ...any) (n int32) {
	t.Helper()
	raw := tc.openRaw(t)
	defer raw.Close()
	ok(t, raw.QueryRow(query, args...).Scan(&n))
	return n
}

// workID returns the id of a file's work, or 0.
func (tc *testCatalog) workID(t *testing.T, f teleplay.File) int32 {
	t.Helper()
	tc.Works().CatchUp(t.Context())
	return tc.storedNumber(t, `SELECT coalesce(work_id, 0) FROM files WHERE id = $1`, f.ID)
}

func (tc *testCatalog) renameTo(t *testing.T, f teleplay.File, name string) {
	t.Helper()
	must(tc.ChangeFile(t.Context(), f.User, f.ID, teleplay.FileChange{Name: &name, WithSubtitles: true}))(t)
}

func testWorksInAnyOrder(t *testing.T, tc *testCatalog) {
	paths := []string{"A/Doctor Who (1963) S01E01.mkv", "B/Doctor Who (2005) S01E01.mkv", "C/Doctor Who S01E02.mkv",
		"A/Dark (2017) S01E01.mkv", "D/Dark S02E01.mkv", "Alien (1979).mkv", "E/Alien.1979.2160p.BluRay.mkv"}
	for seed := range uint64(4) {
		user, random := tc.user(t, 2000+int64(seed)), rand.New(rand.NewPCG(seed, 1))
		for _, i := range random.Perm(len(paths)) {
			if tc.addAt(t, user, paths[i]); random.IntN(3) > 0 {
				tc.Works().CatchUp(t.Context())
			}
		}
		equal(t, tc.storedWorks(t, user), map[string]string{"series Doctor Who 1963": "episode", "series Doctor Who 2005": "episode",
			"series Doctor Who 0": "episode", "series Dark 2017": "episode episode", "film Alien 1979": "version version"})
	}
	equal(t, tc.storedNumber(t, `SELECT count(*) FROM works`), int32(4*5))
}

func testLastingWorkIDs(t *testing.T, tc *testCatalog) {
	film := tc.addAt(t, tc.a, "Haet (1995).mkv")
	id, rev := tc.workID(t, film), tc.rev(t, tc.a)
	equal(t, rev, int64(1)) // a small change needs no further event
	tc.renameTo(t, film, "Heat (1995).mkv")
	must(tc.MoveFiles(t.Context(), tc.a, []int32{film.ID}, tc.folder(t, tc.a, "Films", 0), true))(t)
	equal(t, tc.workID(t, film), id)

	one, two, three := tc.addAt(t, tc.a, "Dark S01E01.mkv"), tc.addAt(t, tc.a, "Dark S01E02.mkv"), tc.addAt(t, tc.a, "Dark S01E03.mkv")
	series := tc.workID(t, one)
	tc.renameTo(t, one, "Lost S01E01.mkv")
	equal(t, []bool{tc.workID(t, one) == series, tc.workID(t, two) == series}, []bool{false, true})
	lost := tc.workID(t, one)
	tc.renameTo(t, two, "Lost S01E02.mkv")
	tc.renameTo(t, three, "Lost S01E03.mkv")
	equal(t, tc.workID(t, three), lost) // two of the three files had this id before the last change
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"film Heat 1995": "version", "series Lost 0": "episode episode episode"})
	equal(t, tc.storedNumber(t, `SELECT count(*) FROM works`), int32(2))
}

func testWorksInTrash(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	old := tc.addAt(t, tc.a, "Films/Heat (1995).avi")
	id := tc.workID(t, old)
	ok(t, tc.TrashFolder(ctx, tc.a, old.Folder, nil))
	equal(t, tc.storedWorks(t, tc.a), map[string]string{})
	better := tc.addAt(t, tc.a, "Heat (1995).mkv")
	equal(t, tc.workID(t, better), id)
	_, _, err := tc.Restore(ctx, tc.a, nil, []int32{old.Folder})
	ok(t, err)
	equal(t, tc.workID(t, old), id)
	ok(t, tc.PurgeFile(ctx, tc.a, old.ID))
	ok(t, tc.PurgeFile(ctx, tc.a, better.ID))
	ok(t, tc.Works().Regroup(ctx))
	equal(t, tc.storedNumber(t, `SELECT (SELECT count(*) FROM works) + (SELECT count(*) FROM work_keys) + (SELECT count(*) FROM changed_folders)`), int32(0))

	// A year in the trash does not keep a name without a year from joining the other year.
	first, second, plain := tc.addAt(t, tc.a, "A/Doctor Who (1963) S01E01.mkv"), tc.addAt(t, tc.a, "B/Doctor Who (2005) S01E01.mkv"), tc.addAt(t, tc.a, "C/Doctor Who S01E02.mkv")
	equal(t, tc.workID(t, plain) == tc.workID(t, first), false)
	ok(t, tc.TrashFile(ctx, tc.a, second.ID))
	equal(t, tc.workID(t, plain), tc.workID(t, first))
}

// addLargeUnit adds the first files of a library, in one folder. It returns the first one.
func (tc *testCatalog) addLargeUnit(t *testing.T, files int) teleplay.File {
	t.Helper()
	first := tc.addAt(t, tc.a, "Flat/Show S01E01.mkv")
	execute(t, tc.openRaw(t), fmt.Sprintf(`WITH RECURSIVE n (i) AS (SELECT 2 UNION ALL SELECT i + 1 FROM n WHERE i < %d)
		INSERT INTO files (id, user_id, folder_id, channel_message_id, file_name, name_key, name_sort, file_size, mime_type, file_type, duration, width, height, created_at, updated_at)
		SELECT i, user_id, folder_id, 9000 + i, 'Show S' || (10 + i / 50) || 'E' || (10 + i %% 50) || '.mkv', name_key, name_sort, 1, '', 'video', 0, 0, 0, created_at, updated_at FROM n, files`, files))
	return first
}

// A request does not group a large folder, and the folder does not delay other changes.
func testLargeUnit(t *testing.T, tc *testCatalog) {
	const files = 1100
	first := tc.addLargeUnit(t, files)
	tc.addAt(t, tc.a, "Heat (1995).mkv")
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"film Heat 1995": "version"})
	rev := tc.rev(t, tc.a)
	ok(t, tc.Works().Regroup(t.Context()))
	equal(t, tc.storedNumber(t, `SELECT count(*) FROM files WHERE work_id = $1`, tc.workID(t, first)), int32(files))
	equal(t, tc.rev(t, tc.a), rev+files) // apps have seen the files without their roles
	equal(t, tc.storedNumber(t, `SELECT count(*) FROM changed_folders`), int32(0))
}

// The marks of a large unit do not hide the folders behind them.
func testManyMarksOfLargeUnit(t *testing.T, tc *testCatalog) {
	tc.a, tc.b = min(tc.a, tc.b), max(tc.a, tc.b) // marks are read in the order of their owners
	subs := tc.folder(t, tc.a, "Subs", tc.addLargeUnit(t, 1001).Folder)
	for i := range 200 {
		tc.folder(t, tc.a, fmt.Sprint("Language ", i), subs)
	}
	execute(t, tc.openRaw(t), `INSERT INTO changed_folders (user_id, folder_id) SELECT user_id, id FROM folders WHERE true ON CONFLICT DO NOTHING`)
	tc.addAt(t, tc.b, "Later/Heat (1995).mkv")
	equal(t, tc.storedWorks(t, tc.b), map[string]string{"film Heat 1995": "version"})
}

func TestRegroupEndsWhileLargeUnitKeepsChanging(t *testing.T) {
	tc := newTestCatalog(t, sqlite(t, true))
	testManyMarksOfLargeUnit(t, tc)
	// The marks of the large unit stay, as they do if its folders change while it is grouped.
	execute(t, tc.openRaw(t), `CREATE TRIGGER keep_marks BEFORE DELETE ON changed_folders WHEN OLD.started BEGIN SELECT RAISE(IGNORE); END`)
	ok(t, tc.Works().Regroup(t.Context()))
	tc.addAt(t, tc.b, "Later/Alien (1979).mkv")
	ok(t, tc.Works().Regroup(t.Context()))
	equal(t, tc.storedNumber(t, `SELECT count(*) FROM files WHERE work_id IS NULL`), int32(0))
	equal(t, tc.storedNumber(t, `SELECT count(*) FROM changed_folders`), int32(202))
}

func testGivenWorks(t *testing.T, tc *testCatalog) {
	shared := tc.folder(t, tc.a, "Shared", 0)
	tc.share(t, tc.a, shared, teleplay.Share{CanAdd: true})
	film, one := tc.addAt(t, tc.b, "Heat (1995).mkv"), tc.addAt(t, tc.b, "Dark S01E01.mkv")
	tc.addAt(t, tc.b, "Dark S01E02.mkv")
	id := tc.workID(t, film)
	must(tc.MoveFiles(t.Context(), tc.b, []int32{film.ID, one.ID}, shared, true))(t)
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"film Heat 1995": "version", "series Dark 0": "episode"})
	equal(t, tc.storedWorks(t, tc.b), map[string]string{"series Dark 0": "episode"})
	equal(t, tc.workID(t, film), id)
}

// restoreItself replaces the library by a backup of it.
func (tc *testCatalog) restoreItself(t *testing.T) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(t.Context(), path, teleplay.CopyInfo{Made: tc.clock.Now()}))
	restored, _ := tc.restoreCopy(t, path)
	ok(t, tc.Overwrite(t.Context(), restored))
	ok(t, tc.Close())
	tc.open(t)
}

func testWorksInCopy(t *testing.T, tc *testCatalog) {
	film, one, two := tc.addAt(t, tc.a, "Heat (1995).mkv"), tc.addAt(t, tc.a, "a.mp3"), tc.addAt(t, tc.a, "b.mp3")
	readTags := func() {
		ok(t, tc.SetTags(t.Context(), one.ID, teleplay.FileTags{Song: teleplay.Tags{Album: "Blue", Artist: "Ann"}}))
		tc.Works().CatchUp(t.Context())
		ok(t, tc.SetTags(t.Context(), two.ID, teleplay.FileTags{Song: teleplay.Tags{Album: "Red", Artist: "Bob"}}))
	}
	ids := func() []int32 { return []int32{tc.workID(t, film), tc.workID(t, one), tc.workID(t, two)} }
	readTags()
	before, roles := ids(), tc.storedWorks(t, tc.a)
	equal(t, len(roles), 3)
	tc.restoreItself(t)
	equal(t, ids(), before)
	readTags()
	equal(t, ids(), before)
	equal(t, tc.storedWorks(t, tc.a), roles)
}

func TestOldLibraryIsGrouped(t *testing.T) {
	onBothEmptyDatabases(t, func(t *testing.T, p testDatabase, dialect goose.Dialect) {
		createFirstSchema(t, p, dialect)
		fillLibrary(t, p, 7, 2, 1, 2, 1)
		execute(t, p.openRaw(t), `UPDATE files SET file_name = 'Dark S01E0' || (id - 2000000) || '.mkv'`)
		tc := newTestCatalog(t, p)
		equal(t, tc.storedWorks(t, tc.a), map[string]string{"series Dark 0": "episode episode"})

		// Another version of the rules has stored other roles.
		ok(t, tc.Close())
		execute(t, p.openRaw(t), `UPDATE stored_keys SET works_version = -1; UPDATE files SET role = 'extra'`)
		tc.open(t)
		equal(t, tc.storedWorks(t, tc.a), map[string]string{"series Dark 0": "episode episode"})
	})
}
