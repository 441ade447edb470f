package store_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestWorksInAnyOrder(t *testing.T) { catalogtest.Run(t, testWorksInAnyOrder) }

func testWorksInAnyOrder(t *testing.T, tc *catalogtest.Catalog) {
	paths := []string{"A/Doctor Who (1963) S01E01.mkv", "B/Doctor Who (2005) S01E01.mkv", "C/Doctor Who S01E02.mkv",
		"A/Dark (2017) S01E01.mkv", "D/Dark S02E01.mkv", "Alien (1979).mkv", "E/Alien.1979.2160p.BluRay.mkv"}
	for seed := range uint64(4) {
		user, random := tc.NewUser(t, 2000+int64(seed)), rand.New(rand.NewPCG(seed, 1))
		for _, i := range random.Perm(len(paths)) {
			if tc.AddAt(t, user, paths[i]); random.IntN(3) > 0 {
				tc.CatchUp(t.Context())
			}
		}
		check.Equal(t, tc.StoredWorks(t, user), map[string]string{"series Doctor Who 1963": "episode", "series Doctor Who 2005": "episode",
			"series Doctor Who 0": "episode", "series Dark 2017": "episode episode", "film Alien 1979": "version version"})
	}
	check.Equal(t, tc.StoredNumber(t, `SELECT count(*) FROM works`), int32(4*5))
}

func TestLastingWorkIDs(t *testing.T) { catalogtest.Run(t, testLastingWorkIDs) }

func testLastingWorkIDs(t *testing.T, tc *catalogtest.Catalog) {
	film := tc.AddAt(t, tc.A, "Haet (1995).mkv")
	id, rev := tc.WorkID(t, film), tc.RevOf(t, tc.A)
	check.Equal(t, rev, int64(1)) // a small change needs no further event
	tc.RenameTo(t, film, "Heat (1995).mkv")
	check.Must(tc.MoveFiles(t.Context(), tc.A, []int32{film.ID}, tc.NewFolder(t, tc.A, "Films", 0), true))(t)
	check.Equal(t, tc.WorkID(t, film), id)

	one, two, three := tc.AddAt(t, tc.A, "Dark S01E01.mkv"), tc.AddAt(t, tc.A, "Dark S01E02.mkv"), tc.AddAt(t, tc.A, "Dark S01E03.mkv")
	series := tc.WorkID(t, one)
	tc.RenameTo(t, one, "Lost S01E01.mkv")
	check.Equal(t, []bool{tc.WorkID(t, one) == series, tc.WorkID(t, two) == series}, []bool{false, true})
	lost := tc.WorkID(t, one)
	tc.RenameTo(t, two, "Lost S01E02.mkv")
	tc.RenameTo(t, three, "Lost S01E03.mkv")
	check.Equal(t, tc.WorkID(t, three), lost) // two of the three files had this id before the last change
	check.Equal(t, tc.StoredWorks(t, tc.A), map[string]string{"film Heat 1995": "version", "series Lost 0": "episode episode episode"})
	check.Equal(t, tc.StoredNumber(t, `SELECT count(*) FROM works`), int32(2))
}

func TestWorksInTrash(t *testing.T) { catalogtest.Run(t, testWorksInTrash) }

func testWorksInTrash(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	old := tc.AddAt(t, tc.A, "Films/Heat (1995).avi")
	id := tc.WorkID(t, old)
	check.OK(t, tc.TrashFolder(ctx, tc.A, old.Folder, nil))
	check.Equal(t, tc.StoredWorks(t, tc.A), map[string]string{})
	better := tc.AddAt(t, tc.A, "Heat (1995).mkv")
	check.Equal(t, tc.WorkID(t, better), id)
	_, _, err := tc.Restore(ctx, tc.A, nil, []int32{old.Folder})
	check.OK(t, err)
	check.Equal(t, tc.WorkID(t, old), id)
	check.OK(t, tc.PurgeFile(ctx, tc.A, old.ID))
	check.OK(t, tc.PurgeFile(ctx, tc.A, better.ID))
	check.OK(t, tc.Regroup(ctx))
	check.Equal(t, tc.StoredNumber(t, `SELECT (SELECT count(*) FROM works) + (SELECT count(*) FROM work_keys) + (SELECT count(*) FROM changed_folders)`),
		int32(0))

	// A year in the trash does not keep a name without a year from joining the other year.
	first, second, plain := tc.AddAt(t, tc.A, "A/Doctor Who (1963) S01E01.mkv"), tc.AddAt(t,
		tc.A, "B/Doctor Who (2005) S01E01.mkv"), tc.AddAt(t, tc.A, "C/Doctor Who S01E02.mkv")
	check.Equal(t, tc.WorkID(t, plain) == tc.WorkID(t, first), false)
	check.OK(t, tc.TrashFile(ctx, tc.A, second.ID))
	check.Equal(t, tc.WorkID(t, plain), tc.WorkID(t, first))
}

// addLargeUnit adds the first files of a library, in one folder. It returns the first one.
func addLargeUnit(t *testing.T, tc *catalogtest.Catalog, files int) teleplay.File {
	t.Helper()
	first := tc.AddAt(t, tc.A, "Flat/Show S01E01.mkv")
	catalogtest.Exec(t, tc.OpenRaw(t), fmt.Sprintf(`WITH RECURSIVE n (i) AS (SELECT 2 UNION ALL SELECT i + 1 FROM n WHERE i < %d)
		INSERT INTO files (id, user_id, folder_id, channel_message_id, file_name, name_key, name_sort, file_size, mime_type, file_type, duration, width, height, created_at, updated_at)
		SELECT i, user_id, folder_id, 9000 + i, 'Show S' || (10 + i / 50) || 'E' || (10 + i %% 50) || '.mkv', name_key, name_sort, 1, '', 'video', 0, 0, 0, created_at, updated_at FROM n, files`,
		files))
	return first
}

// A request does not group a large folder, and the folder does not delay other changes.
func TestLargeUnit(t *testing.T) { catalogtest.Run(t, testLargeUnit) }

func testLargeUnit(t *testing.T, tc *catalogtest.Catalog) {
	const files = 1100
	first := addLargeUnit(t, tc, files)
	tc.AddAt(t, tc.A, "Heat (1995).mkv")
	check.Equal(t, tc.StoredWorks(t, tc.A), map[string]string{"film Heat 1995": "version"})
	rev := tc.RevOf(t, tc.A)
	check.OK(t, tc.Regroup(t.Context()))
	check.Equal(t, tc.StoredNumber(t, `SELECT count(*) FROM files WHERE work_id = $1`, tc.WorkID(t, first)), int32(files))
	check.Equal(t, tc.RevOf(t, tc.A), rev+files) // apps have seen the files without their roles
	check.Equal(t, tc.StoredNumber(t, `SELECT count(*) FROM changed_folders`), int32(0))
}

// The marks of a large unit do not hide the folders behind them.
func TestManyMarksOfLargeUnit(t *testing.T) { catalogtest.Run(t, testManyMarksOfLargeUnit) }

func testManyMarksOfLargeUnit(t *testing.T, tc *catalogtest.Catalog) {
	tc.A, tc.B = min(tc.A, tc.B), max(tc.A, tc.B) // marks are read in the order of their owners
	subs := tc.NewFolder(t, tc.A, "Subs", addLargeUnit(t, tc, 1001).Folder)
	for i := range 200 {
		tc.NewFolder(t, tc.A, fmt.Sprint("Language ", i), subs)
	}
	catalogtest.Exec(t, tc.OpenRaw(t), `INSERT INTO changed_folders (user_id, folder_id) SELECT user_id, id FROM folders WHERE true ON CONFLICT DO NOTHING`)
	tc.AddAt(t, tc.B, "Later/Heat (1995).mkv")
	check.Equal(t, tc.StoredWorks(t, tc.B), map[string]string{"film Heat 1995": "version"})
}

func TestRegroupEndsWhileLargeUnitKeepsChanging(t *testing.T) {
	tc := catalogtest.New(t, catalogtest.SQLite(t, true))
	testManyMarksOfLargeUnit(t, tc)
	// The marks of the large unit stay, as they do if its folders change while it is grouped.
	catalogtest.Exec(t, tc.OpenRaw(t), `CREATE TRIGGER keep_marks BEFORE DELETE ON changed_folders WHEN OLD.started BEGIN SELECT RAISE(IGNORE); END`)
	check.OK(t, tc.Regroup(t.Context()))
	tc.AddAt(t, tc.B, "Later/Alien (1979).mkv")
	check.OK(t, tc.Regroup(t.Context()))
	check.Equal(t, tc.StoredNumber(t, `SELECT count(*) FROM files WHERE work_id IS NULL`), int32(0))
	check.Equal(t, tc.StoredNumber(t, `SELECT count(*) FROM changed_folders`), int32(202))
}

func TestGivenWorks(t *testing.T) { catalogtest.Run(t, testGivenWorks) }

func testGivenWorks(t *testing.T, tc *catalogtest.Catalog) {
	shared := tc.NewFolder(t, tc.A, "Shared", 0)
	tc.Share(t, tc.A, shared, teleplay.Share{CanAdd: true})
	film, one := tc.AddAt(t, tc.B, "Heat (1995).mkv"), tc.AddAt(t, tc.B, "Dark S01E01.mkv")
	tc.AddAt(t, tc.B, "Dark S01E02.mkv")
	id := tc.WorkID(t, film)
	check.Must(tc.MoveFiles(t.Context(), tc.B, []int32{film.ID, one.ID}, shared, true))(t)
	check.Equal(t, tc.StoredWorks(t, tc.A), map[string]string{"film Heat 1995": "version", "series Dark 0": "episode"})
	check.Equal(t, tc.StoredWorks(t, tc.B), map[string]string{"series Dark 0": "episode"})
	check.Equal(t, tc.WorkID(t, film), id)
}

func TestWorksInCopy(t *testing.T) { catalogtest.Run(t, testWorksInCopy) }

func testWorksInCopy(t *testing.T, tc *catalogtest.Catalog) {
	film, one, two := tc.AddAt(t, tc.A, "Heat (1995).mkv"), tc.AddAt(t, tc.A, "a.mp3"), tc.AddAt(t, tc.A, "b.mp3")
	readTags := func() {
		check.OK(t, tc.SetTags(t.Context(), one.ID, teleplay.FileTags{Song: teleplay.Tags{Album: "Blue", Artist: "Ann"}}))
		tc.CatchUp(t.Context())
		check.OK(t, tc.SetTags(t.Context(), two.ID, teleplay.FileTags{Song: teleplay.Tags{Album: "Red", Artist: "Bob"}}))
	}
	ids := func() []int32 { return []int32{tc.WorkID(t, film), tc.WorkID(t, one), tc.WorkID(t, two)} }
	readTags()
	before, roles := ids(), tc.StoredWorks(t, tc.A)
	check.Equal(t, len(roles), 3)
	tc.RestoreItself(t)
	check.Equal(t, ids(), before)
	readTags()
	check.Equal(t, ids(), before)
	check.Equal(t, tc.StoredWorks(t, tc.A), roles)
}
