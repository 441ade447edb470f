package catalog_test

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
)

var films = []teleplay.FileKind{teleplay.Video}

// finishTasks finishes the due tasks of a job, and returns the names of their files in this order. The name is also the result.
func (tc *testCatalog) finishTasks(t *testing.T, job string, version int, slow bool) (names []string) {
	t.Helper()
	for range 20 {
		f, _, _, err := tc.NextTask(t.Context(), job, slow)
		if ok(t, err); f.ID == 0 {
			break
		}
		ok(t, tc.StartTask(t.Context(), job, f.ID, time.Second))
		ok(t, tc.FinishTask(t.Context(), job, f.ID, version, f.Name))
		names = append(names, f.Name)
	}
	return names
}

func (tc *testCatalog) fileOfKind(t *testing.T, name string, kind teleplay.FileKind, thumb bool) teleplay.File {
	u := tc.upload(tc.a, name)
	u.File.Kind, u.File.MIME, u.Thumb = kind, "", thumb
	return must(tc.AddFile(t.Context(), u))(t)
}

func testTaskVersions(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	old := tc.file(t, tc.a, "old", 0)
	ok(t, tc.RegisterJob(ctx, "job", 1, films))
	tc.file(t, tc.a, "new", 0)
	newest := tc.file(t, tc.b, "newest", 0)
	unknown := tc.fileOfKind(t, "unknown", teleplay.Document, false)
	equal(t, tc.finishTasks(t, "job", 1, false), []string{"newest", "new"})
	equal(t, must(tc.TaskResult(ctx, "job", tc.a, old.ID))(t), "")
	equal(t, tc.finishTasks(t, "job", 1, true), []string{"old"})
	equal(t, must(tc.TaskResult(ctx, "job", tc.a, old.ID))(t), "old")

	ok(t, tc.TrashFile(ctx, tc.a, unknown.ID))
	ok(t, tc.AddDetected(ctx, unknown, teleplay.Detected{MIME: "video/mp4"}))
	equal(t, tc.finishTasks(t, "job", 2, false), []string{"unknown"})
	ok(t, tc.RegisterJob(ctx, "job", 1, films))
	equal(t, tc.finishTasks(t, "job", 1, true), []string(nil))

	ok(t, tc.RegisterJob(ctx, "job", 2, films))
	ok(t, tc.PurgeFile(ctx, tc.b, newest.ID))
	equal(t, tc.finishTasks(t, "job", 2, false), []string(nil))
	ok(t, tc.StartTask(ctx, "job", old.ID, time.Second))
	ok(t, tc.FinishTask(ctx, "job", old.ID, 2, ""))
	equal(t, must(tc.TaskResult(ctx, "job", tc.a, old.ID))(t), "old")
	equal(t, tc.finishTasks(t, "job", 2, true), []string{"new"})
}

func testTaskTries(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	ok(t, tc.RegisterJob(ctx, "job", 1, films))
	f := tc.file(t, tc.a, "film", 0)
	next := func(slow bool, want ...any) {
		t.Helper()
		f, tries, wait, err := tc.NextTask(ctx, "job", slow)
		ok(t, err)
		equal(t, []any{f.Name, tries, wait}, want)
	}
	ok(t, tc.StartTask(ctx, "job", f.ID, time.Minute))
	ok(t, tc.Close())
	tc.open(t)
	next(true, "", 0, time.Minute)
	tc.clock.advance(time.Minute)
	next(false, "", 0, time.Duration(0))
	next(true, "film", 1, time.Duration(0))

	// The owner sends the file again while a try runs.
	again := tc.upload(tc.a, "film")
	again.Replaces = f.ID
	must(tc.AddFile(ctx, again))(t)
	ok(t, tc.FinishTask(ctx, "job", f.ID, 1, ""))
	next(false, "film", 0, time.Duration(0))
}

// A copy remembers the programs, so a restore repeats no failed task.
func testFailedTasksAreRepeated(t *testing.T, tc *testCatalog) {
	ctx, path := t.Context(), filepath.Join(t.TempDir(), "copy")
	ok(t, tc.RegisterJob(ctx, "job", 1, films))
	tc.fileOfKind(t, "failed", teleplay.Video, false)
	ok(t, tc.Frames().Store(ctx, tc.fileOfKind(t, "done", teleplay.Video, false).ID, teleplay.Thumb{Bytes: []byte("jpeg")}))
	tc.finishTasks(t, "job", 1, true)
	repeat := func(job string, program uint32, want ...string) {
		t.Helper()
		ok(t, tc.Parts().Frames.RepeatFailed(ctx, job, program))
		equal(t, [][]string{tc.finishTasks(t, "job", 1, false), tc.finishTasks(t, "job", 1, true)}, [][]string{nil, want})
	}
	repeat("other job", 1<<32-1)
	repeat("job", 1<<32-1, "failed")
	repeat("job", 1<<32-1)
	ok(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.clock.Now()}))
	restored, _ := tc.restoreCopy(t, path)
	ok(t, tc.Overwrite(ctx, restored))
	repeat("job", 1<<32-1)
	repeat("job", 2, "failed")
}

// threeFiles adds a film, a song and a photo. Only the song has no thumbnail in Telegram.
func (tc *testCatalog) threeFiles(t *testing.T) (film, song teleplay.File) {
	film, song = tc.fileOfKind(t, "film", teleplay.Video, true), tc.fileOfKind(t, "song", teleplay.Audio, false)
	tc.fileOfKind(t, "photo", teleplay.Image, true)
	ok(t, tc.SetThumb(t.Context(), film.ID, teleplay.Thumb{Bytes: []byte("jpeg")}))
	ok(t, tc.SetTags(t.Context(), song.ID, teleplay.FileTags{}))
	return film, song
}

// A copy has the results of jobs, but neither thumbnails nor tags.
func testRestoredTasks(t *testing.T, tc *testCatalog) {
	ctx, path := t.Context(), filepath.Join(t.TempDir(), "copy")
	ok(t, tc.RegisterJob(ctx, "job", 1, films))
	film, _ := tc.threeFiles(t)
	for _, job := range []string{"job", "tags", "thumbnail"} {
		tc.finishTasks(t, job, 1, true)
	}
	ok(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.clock.Now()}))
	restore := func(wantResult string) {
		t.Helper()
		restored, _ := tc.restoreCopy(t, path)
		ok(t, tc.Overwrite(ctx, restored))
		equal(t, must(tc.TaskResult(ctx, "job", tc.a, film.ID))(t), wantResult)
		equal(t, tc.finishTasks(t, "thumbnail", 1, false), []string{"film", "photo"})
		equal(t, slices.Sorted(slices.Values(tc.finishTasks(t, "tags", 1, false))), []string{"photo", "song"})
	}
	ok(t, tc.Parts().ReplaceTaskResult(ctx, "job", tc.a, film.ID, "film", "completed"))
	ok(t, tc.Parts().ReplaceTaskResult(ctx, "job", tc.a, film.ID, "film", "too late"))
	equal(t, must(tc.TaskResult(ctx, "job", tc.a, film.ID))(t), "completed")
	restore("film")
	ok(t, catalog.MakeCopyOlder(ctx, path, 16))
	restore("")
}

// An upgrade fetches nothing again, and reads the tracks of films slowly.
func testTasksAfterUpgrade(t *testing.T, tc *testCatalog) {
	tc.threeFiles(t)
	ok(t, tc.Close())
	execute(t, tc.openRaw(t), `DROP TABLE ingest_tasks; DELETE FROM goose_db_version WHERE version_id = 17`)
	tc.open(t)
	for job, c := range map[string]struct {
		kinds     []teleplay.FileKind
		now, slow []string
	}{
		"thumbnail": {nil, []string{"photo"}, nil},
		"tags":      {[]teleplay.FileKind{teleplay.Audio, teleplay.Image}, []string{"photo"}, nil},
		"contents":  {[]teleplay.FileKind{teleplay.Video, teleplay.Audio, teleplay.Image}, nil, []string{"film"}},
	} {
		ok(t, tc.RegisterJob(t.Context(), job, 1, c.kinds))
		equal(t, [][]string{tc.finishTasks(t, job, 1, false), tc.finishTasks(t, job, 1, true)}, [][]string{c.now, c.slow})
	}
}
