package store_test

import (
	"fmt"
	"math/rand/v2"
	"path"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/works"
)

// enlarge adds 1,001 documents beside a file. Their ids begin with 1.
func enlarge(t *testing.T, tc *catalogtest.Catalog, beside teleplay.File) {
	t.Helper()
	catalogtest.Exec(t, tc.OpenRaw(t), `WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1001)
		INSERT INTO files (id, user_id, folder_id, channel_message_id, file_name, name_key, name_sort, file_size, mime_type, file_type, duration, width, height, created_at, updated_at)
		SELECT i, user_id, folder_id, 90000 + i, '._' || i, name_key, name_sort, 1, '', 'document', 0, 0, 0, created_at, updated_at FROM n, files WHERE id = $1`,
		beside.ID)
	check.OK(t, tc.Regroup(t.Context()))
}

func TestChangeInLargeUnit(t *testing.T) { catalogtest.Run(t, testChangeInLargeUnit) }

func testChangeInLargeUnit(t *testing.T, tc *catalogtest.Catalog) {
	heat := tc.AddAt(t, tc.A, "Club/Heat (1995).mkv")
	tc.AddAt(t, tc.A, "Club/Ran (1985).mkv")
	subtitle := tc.AddAt(t, tc.A, "Club/Up (2009).en.srt")
	enlarge(t, tc, heat)
	raw := tc.OpenRaw(t)
	// groupsAll reports whether a change corrects the place of an unrelated file.
	groupsAll := func(change func()) bool {
		catalogtest.Exec(t, raw, `UPDATE files SET label = 'wrong' WHERE id = 1`)
		change()
		check.OK(t, tc.Regroup(t.Context()))
		return tc.StoredNumber(t, `SELECT count(*) FROM files WHERE label = 'wrong'`) == 0
	}
	check.Equal(t, groupsAll(func() {
		check.OK(t, tc.Close())
		tc.Open(t)
		up := tc.AddAt(t, tc.A, "Club/Up (2009).mkv")
		check.Equal(t, len(check.Must(tc.Subtitles(t.Context(), tc.A, up.ID))(t)), 1) // the request itself has grouped it
		id := tc.WorkID(t, up)
		tc.RenameTo(t, up, "Down (2009).mkv")
		check.Equal(t, tc.WorkID(t, subtitle), id)
	}), false)
	check.Equal(t, groupsAll(func() {
		catalogtest.Exec(t, raw, `UPDATE large_units SET slow = true`)
		tc.AddAt(t, tc.A, "Club/Alien (1979).mkv")
	}), false)
	check.Equal(t, len(tc.StoredWorks(t, tc.A)), 4)
	check.Equal(t, groupsAll(func() { tc.AddAt(t, tc.A, "Club/tvshow.nfo") }), true)
	check.Equal(t, groupsAll(func() { catalogtest.Exec(t, raw, `UPDATE folders SET name = 'Photos'`) }), true)
	check.Equal(t, groupsAll(func() { catalogtest.Exec(t, raw, `DELETE FROM files WHERE id BETWEEN 2 AND 20`) }), true)
	check.Equal(t, tc.StoredNumber(t, `SELECT (SELECT count(*) FROM large_units) + (SELECT count(*) FROM file_ties) + (SELECT count(*) FROM changed_files)`),
		int32(0))
}

// Two users make the same changes. The folder of the second is small, so it is always grouped as a whole.
func TestRandomChangesInLargeUnit(t *testing.T) {
	catalogtest.RunSeeds(t, 20, testRandomChangesInLargeUnit)
}

func testRandomChangesInLargeUnit(t *testing.T, tc *catalogtest.Catalog, seed uint64) {
	ctx, top := t.Context(), []string{"Oak/", "", "Club/"}[seed%3]
	// Trailers have years, so that none becomes a film while its film is in the trash. It could keep the id of that film
	// if the restore has to wait for the background.
	forms := strings.Split("@ (200#).mkv|@ (200#).mp4|@.mkv|@ S01E0#.mkv|@ S01E0#.mkv|@ - 0#.mp4|@ (200#).en.srt|@ S01E0#.srt|@ (200#)-poster.jpg|"+
		"@ (200#)-trailer.mp4|@.iso|@.nfo|fanart.jpg", "|")
	steps := 30
	if needs.LongVariant() {
		steps = 150
	}
	var stories [2][][]string
	for i, user := range []int32{tc.A, tc.B} {
		random, count := rand.New(rand.NewPCG(seed, 6)), 0
		used := map[string]bool{} // of two files with one name, their random ids would decide
		name := func(extension string) string {
			for range 100 {
				title := strings.Fields("Oak Elm Ash Yew Fir Pine Teak Lime")[random.IntN(8)]
				n := strings.NewReplacer("@", title, "#", fmt.Sprint(1+random.IntN(3))).Replace(forms[random.IntN(len(forms))])
				if strings.HasSuffix(n, extension) && !used[n] {
					used[n] = true
					return n
				}
			}
			count++
			return fmt.Sprint("Other ", count, extension)
		}
		var files []teleplay.File
		for range 25 {
			files = append(files, tc.AddAt(t, user, top+name("")))
		}
		folders := []int32{files[0].Folder, files[0].Folder, tc.NewFolder(t, user, "Away", 0), tc.NewFolder(t, user, "Subs", files[0].Folder)}
		if user == tc.A {
			enlarge(t, tc, files[0])
		}
		check.OK(t, tc.Regroup(ctx))
		numbers := map[string]int{}
		for range steps {
			id := files[random.IntN(len(files))].ID
			f, err := tc.File(ctx, user, id)
			switch action := random.IntN(9); {
			case err != nil:
				_, _, err = tc.Restore(ctx, user, []int32{id}, nil)
			case action == 0:
				_, err = tc.ChangeFile(ctx, user, id, teleplay.FileChange{Name: new(name(path.Ext(f.Name)))})
			case action == 1:
				_, err = tc.MoveFiles(ctx, user, []int32{id}, folders[random.IntN(len(folders))], false)
			case action == 2:
				err = tc.TrashFile(ctx, user, id)
			case action == 3:
				setReadsAs(t, tc, f, name(path.Ext(f.Name)))
			case action == 4 && f.Work != nil && works.IsMain(f.Work.Role):
				err = tc.WorkDetails.SetAge(ctx, user, f.Work.ID, new(random.IntN(19)))
			case action <= 6 && f.Kind == teleplay.Video:
				c := []works.Correction{{NoWork: true}, {Automatic: true}, {Kind: teleplay.WorkFilm, Title: "One"}, {Kind: teleplay.WorkFilm, Title: "Two"},
					{Kind: teleplay.WorkSeries, Title: "Three"}}[random.IntN(5)]
				c.Files = []int32{id}
				_, err = tc.DB.Correct(ctx, user, c)
			default:
				files = append(files, tc.AddAt(t, user, top+name("")))
			}
			check.OK(t, err)
			check.OK(t, tc.Regroup(ctx))
			stories[i] = append(stories[i], storedPlaces(t, tc, user, numbers))
		}
	}
	for step := 0; step < steps && !t.Failed(); step++ {
		check.Equal(t, stories[0][step], stories[1][step])
	}
}

// storedPlaces describes the place and the age of each file. numbers counts the ids of the works in the order in which they appear.
func storedPlaces(t *testing.T, tc *catalogtest.Catalog, user int32, numbers map[string]int) (places []string) {
	tc.InTransaction(t, func(tx *store.Tx) (err error) {
		places, err = store.List(tx, func(s store.Scanner) (string, error) {
			var work, place string
			err := s.Scan(&work, &place)
			if numbers[work] == 0 {
				numbers[work] = len(numbers) + 1
			}
			return fmt.Sprint("work ", numbers[work], ": ", place), err
		}, `SELECT coalesce(f.work_id, 0), concat_ws('|', f.file_name, f.reads_as, f.work_name, f.role, f.label, f.season, f.episode_number, f.part, f.work_order,
				(SELECT file_name FROM files WHERE id = f.companion_of), f.correction, f.min_age, f.age_basis)
			FROM files f WHERE f.user_id = $1 AND f.channel_message_id < 90000 ORDER BY f.channel_message_id`, user)
		return err
	})
	return places
}
