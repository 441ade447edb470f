package tasks_test

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

var films = []teleplay.FileKind{teleplay.Video}

// finishTasks finishes the due tasks of a job, and returns the names of their files in this order. The name is also the result.
func finishTasks(t *testing.T, tc *catalogtest.Catalog, job string, version int, slow bool) (names []string) {
	t.Helper()
	for range 20 {
		f, _, _, err := tc.NextTask(t.Context(), job, slow)
		if check.OK(t, err); f.ID == 0 {
			break
		}
		check.OK(t, tc.StartTask(t.Context(), job, f.ID, time.Second))
		check.OK(t, tc.FinishTask(t.Context(), job, f.ID, version, f.Name))
		names = append(names, f.Name)
	}
	return names
}

func fileOfKind(t *testing.T, tc *catalogtest.Catalog, name string, kind teleplay.FileKind, thumb bool) teleplay.File {
	u := tc.NextUpload(tc.A, name)
	u.File.Kind, u.File.MIME, u.Thumb = kind, "", thumb
	return check.Must(tc.AddFile(t.Context(), u))(t)
}

func TestTaskVersions(t *testing.T) { catalogtest.Run(t, testTaskVersions) }

func testTaskVersions(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	old := tc.NewFile(t, tc.A, "old", 0)
	check.OK(t, tc.RegisterJob(ctx, "job", 1, films))
	tc.NewFile(t, tc.A, "new", 0)
	newest := tc.NewFile(t, tc.B, "newest", 0)
	unknown := fileOfKind(t, tc, "unknown", teleplay.Document, false)
	check.Equal(t, finishTasks(t, tc, "job", 1, false), []string{"newest", "new"})
	check.Equal(t, check.Must(tc.TaskResult(ctx, "job", tc.A, old.ID))(t), "")
	check.Equal(t, finishTasks(t, tc, "job", 1, true), []string{"old"})
	check.Equal(t, check.Must(tc.TaskResult(ctx, "job", tc.A, old.ID))(t), "old")

	check.OK(t, tc.TrashFile(ctx, tc.A, unknown.ID))
	check.OK(t, tc.AddDetected(ctx, unknown, teleplay.Detected{MIME: "video/mp4"}))
	check.Equal(t, finishTasks(t, tc, "job", 2, false), []string{"unknown"})
	check.OK(t, tc.RegisterJob(ctx, "job", 1, films))
	check.Equal(t, finishTasks(t, tc, "job", 1, true), []string(nil))

	check.OK(t, tc.RegisterJob(ctx, "job", 2, films))
	check.OK(t, tc.PurgeFile(ctx, tc.B, newest.ID))
	check.Equal(t, finishTasks(t, tc, "job", 2, false), []string(nil))
	check.OK(t, tc.StartTask(ctx, "job", old.ID, time.Second))
	check.OK(t, tc.FinishTask(ctx, "job", old.ID, 2, ""))
	check.Equal(t, check.Must(tc.TaskResult(ctx, "job", tc.A, old.ID))(t), "old")
	check.Equal(t, finishTasks(t, tc, "job", 2, true), []string{"new"})
}

func TestTaskTries(t *testing.T) { catalogtest.Run(t, testTaskTries) }

func testTaskTries(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	check.OK(t, tc.RegisterJob(ctx, "job", 1, films))
	f := tc.NewFile(t, tc.A, "film", 0)
	next := func(slow bool, want ...any) {
		t.Helper()
		f, tries, wait, err := tc.NextTask(ctx, "job", slow)
		check.OK(t, err)
		check.Equal(t, []any{f.Name, tries, wait}, want)
	}
	check.OK(t, tc.StartTask(ctx, "job", f.ID, time.Minute))
	check.OK(t, tc.Close())
	tc.Open(t)
	next(true, "", 0, time.Minute)
	tc.Clock.Advance(time.Minute)
	next(false, "", 0, time.Duration(0))
	next(true, "film", 1, time.Duration(0))

	// The owner sends the file again while a try runs.
	again := tc.NextUpload(tc.A, "film")
	again.Replaces = f.ID
	check.Must(tc.AddFile(ctx, again))(t)
	check.OK(t, tc.FinishTask(ctx, "job", f.ID, 1, ""))
	next(false, "film", 0, time.Duration(0))
}

// A copy remembers the programs, so a restore repeats no failed task.
func TestFailedTasksAreRepeated(t *testing.T) { catalogtest.Run(t, testFailedTasksAreRepeated) }

func testFailedTasksAreRepeated(t *testing.T, tc *catalogtest.Catalog) {
	ctx, path := t.Context(), filepath.Join(t.TempDir(), "copy")
	check.OK(t, tc.RegisterJob(ctx, "job", 1, films))
	fileOfKind(t, tc, "failed", teleplay.Video, false)
	check.OK(t, tc.Frames.Store(ctx, fileOfKind(t, tc, "done", teleplay.Video, false).ID, teleplay.Thumb{Bytes: []byte("jpeg")}))
	finishTasks(t, tc, "job", 1, true)
	repeat := func(job string, program uint32, want ...string) {
		t.Helper()
		check.OK(t, tc.Frames.RepeatFailed(ctx, job, program))
		check.Equal(t, [][]string{finishTasks(t, tc, "job", 1, false), finishTasks(t, tc, "job", 1, true)}, [][]string{nil, want})
	}
	repeat("other job", 1<<32-1)
	repeat("job", 1<<32-1, "failed")
	repeat("job", 1<<32-1)
	check.OK(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.Clock.Now()}))
	restored, _ := tc.RestoreCopy(t, path)
	check.OK(t, tc.Overwrite(ctx, restored))
	repeat("job", 1<<32-1)
	repeat("job", 2, "failed")
}

// threeFiles adds a film, a song and a photo. Only the song has no thumbnail in Telegram.
func threeFiles(t *testing.T, tc *catalogtest.Catalog) (film, song teleplay.File) {
	film, song = fileOfKind(t, tc, "film", teleplay.Video, true), fileOfKind(t, tc, "song", teleplay.Audio, false)
	fileOfKind(t, tc, "photo", teleplay.Image, true)
	check.OK(t, tc.SetThumb(t.Context(), film.ID, teleplay.Thumb{Bytes: []byte("jpeg")}))
	check.OK(t, tc.SetTags(t.Context(), song.ID, teleplay.FileTags{}))
	return film, song
}

// A copy has the results of jobs, but neither thumbnails nor tags.
func TestRestoredTasks(t *testing.T) { catalogtest.Run(t, testRestoredTasks) }

func testRestoredTasks(t *testing.T, tc *catalogtest.Catalog) {
	ctx, path := t.Context(), filepath.Join(t.TempDir(), "copy")
	check.OK(t, tc.RegisterJob(ctx, "job", 1, films))
	film, _ := threeFiles(t, tc)
	for _, job := range []string{"job", "tags", "thumbnail"} {
		finishTasks(t, tc, job, 1, true)
	}
	check.OK(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.Clock.Now()}))
	restore := func(wantResult string) {
		t.Helper()
		restored, _ := tc.RestoreCopy(t, path)
		check.OK(t, tc.Overwrite(ctx, restored))
		check.Equal(t, check.Must(tc.TaskResult(ctx, "job", tc.A, film.ID))(t), wantResult)
		check.Equal(t, finishTasks(t, tc, "thumbnail", 1, false), []string{"film", "photo"})
		check.Equal(t, slices.Sorted(slices.Values(finishTasks(t, tc, "tags", 1, false))), []string{"photo", "song"})
	}
	check.OK(t, tc.ReplaceTaskResult(ctx, "job", tc.A, film.ID, "film", "completed"))
	check.OK(t, tc.ReplaceTaskResult(ctx, "job", tc.A, film.ID, "film", "too late"))
	check.Equal(t, check.Must(tc.TaskResult(ctx, "job", tc.A, film.ID))(t), "completed")
	restore("film")
	check.OK(t, catalogtest.MakeCopyOlder(ctx, path, 16))
	restore("")
}

// An upgrade fetches nothing again, and reads the tracks of films slowly.
func TestTasksAfterUpgrade(t *testing.T) { catalogtest.Run(t, testTasksAfterUpgrade) }

func testTasksAfterUpgrade(t *testing.T, tc *catalogtest.Catalog) {
	threeFiles(t, tc)
	check.OK(t, tc.Close())
	catalogtest.Exec(t, tc.OpenRaw(t), `DROP TABLE ingest_tasks; DELETE FROM goose_db_version WHERE version_id = 17`)
	tc.Open(t)
	for job, c := range map[string]struct {
		kinds     []teleplay.FileKind
		now, slow []string
	}{
		"thumbnail": {nil, []string{"photo"}, nil},
		"tags":      {[]teleplay.FileKind{teleplay.Audio, teleplay.Image}, []string{"photo"}, nil},
		"contents":  {[]teleplay.FileKind{teleplay.Video, teleplay.Audio, teleplay.Image}, nil, []string{"film"}},
	} {
		check.OK(t, tc.RegisterJob(t.Context(), job, 1, c.kinds))
		check.Equal(t, [][]string{finishTasks(t, tc, job, 1, false), finishTasks(t, tc, job, 1, true)}, [][]string{c.now, c.slow})
	}
}
