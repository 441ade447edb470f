package ingest_test

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// library is a catalog on a simulated clock, with a record of what jobs have done.
type library struct {
	*catalog.DB
	t       *testing.T
	user    int32
	message int32
	start   time.Time

	mu   sync.Mutex
	runs []string
}

func withLibrary(t *testing.T, test func(t *testing.T, l *library)) {
	url, err := sqlitetest.Create(t.TempDir())
	check(t, err)
	synctest.Test(t, func(t *testing.T) {
		db, err := catalog.Open(t.Context(), catalog.Options{URL: url})
		check(t, err)
		defer db.Close()
		user, err := db.SaveUser(t.Context(), teleplay.Person{ID: 1})
		check(t, err)
		test(t, &library{DB: db, t: t, user: user.ID, start: time.Now()})
	})
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (l *library) add(name string, m teleplay.Media) teleplay.File {
	l.message++
	u := ingest.NamedUpload(name, &m, teleplay.Stored{Message: l.message, Date: time.Now()})
	u.File.User, u.Chat, u.Source = l.user, 1, l.message
	f, err := l.AddFile(l.t.Context(), u)
	check(l.t, err)
	synctest.Wait()
	return f
}

func (l *library) addFilm(name string) { l.add(name, teleplay.Media{Kind: teleplay.MediaVideo}) }

// lead runs jobs until the returned function is called.
func (l *library) lead(jobs ...ingest.Job) (stop func()) {
	ctx, cancel := context.WithCancel(l.t.Context())
	var wg sync.WaitGroup
	wg.Go(func() { ingest.Run(ctx, l.DB, slog.New(slog.DiscardHandler), jobs...) })
	synctest.Wait()
	return func() { cancel(); wg.Wait() }
}

func (l *library) note(what string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.runs = append(l.runs, fmt.Sprint(what, " ", time.Since(l.start)))
}

// job notes each run. The name of a file says how its run ends.
func (l *library) job(version int) ingest.Job {
	return ingest.Job{
		Name: "job", Version: version, Kinds: []teleplay.FileKind{teleplay.Video},
		Run: func(ctx context.Context, f teleplay.File) (string, error) {
			switch l.note(f.Name); f.Name {
			case "hangs":
				<-ctx.Done()
				return "", ctx.Err()
			case "flooded":
				return "", teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "").After(30 * time.Second)
			case "panics":
				panic("damaged")
			}
			return "", map[string]error{"fails": teleplay.ErrUnavailable, "missing": teleplay.ErrNotFound}[f.Name]
		},
		GiveUp: func(_ context.Context, f teleplay.File) error { l.note("gave up " + f.Name); return nil },
	}
}

// after lets time pass, and returns what has been noted since the last call.
func (l *library) after(d time.Duration) (runs []string) {
	time.Sleep(d)
	synctest.Wait()
	l.mu.Lock()
	defer l.mu.Unlock()
	runs, l.runs = l.runs, nil
	return runs
}

func (l *library) want(d time.Duration, runs ...string) {
	l.t.Helper()
	if diff := cmp.Diff(runs, l.after(d)); diff != "" {
		l.t.Errorf("runs (-want +got):\n%s", diff)
	}
}

func TestHigherVersionRunsSlowlyAndNewFilesGoFirst(t *testing.T) {
	needs.RaceDetector(t)
	withLibrary(t, func(t *testing.T, l *library) {
		stop := l.lead(l.job(1))
		for range 3 {
			l.addFilm("old")
		}
		l.add("song", teleplay.Media{Kind: teleplay.MediaVoice})
		l.want(0, "old 0s", "old 0s", "old 0s")
		stop()
		stop = l.lead(l.job(1))
		l.want(time.Minute)
		stop()

		stop = l.lead(l.job(2))
		l.want(1500*time.Millisecond, "old 1m0s", "old 1m1s")
		l.addFilm("new")
		l.want(0, "new 1m1.5s")
		stop()
		defer l.lead(l.job(2))()
		l.want(time.Hour, "old 1m1.5s")
	})
}

func TestFailingFileBlocksNobodyAndIsGivenUp(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		stop := l.lead(l.job(1))
		for _, name := range []string{"missing", "panics", "fails", "good"} {
			l.addFilm(name)
		}
		l.want(10*time.Second, "missing 0s", "gave up missing 0s", "panics 0s", "gave up panics 0s", "fails 0s", "good 1s", "fails 2s", "fails 4s", "fails 8s")
		stop()
		defer l.lead(l.job(1))() // the next leader keeps the count and the time
		l.want(10*time.Second, "fails 16s")
		if runs := l.after(100 * time.Hour); len(runs) != 14 || runs[13] != "gave up fails 36h24m32s" {
			t.Errorf("want 13 more tries, and then no more: %q", runs)
		}
	})
}

// A leader that ends during a task stores nothing more, as after a crash.
func TestFileThatEndsEachLeaderIsGivenUp(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		l.addFilm("hangs")
		var runs []string
		for range 20 {
			l.lead(l.job(1))()
			runs = append(runs, l.after(48*time.Hour)...)
		}
		if len(runs) != 19 || runs[18] != "gave up hangs 864h0m0s" {
			t.Errorf("want 18 tries, and then no more: %q", runs)
		}
	})
}

func TestHangingFileDelaysOnlyItsJob(t *testing.T) {
	needs.RaceDetector(t)
	withLibrary(t, func(t *testing.T, l *library) {
		other := l.job(1)
		other.Name, other.Run = "other", func(_ context.Context, f teleplay.File) (string, error) { l.note("other " + f.Name); return "", nil }
		defer l.lead(l.job(1), other)()
		l.addFilm("hangs")
		l.addFilm("good")
		want := []string{"good 1m1s", "hangs 0s", "hangs 1m2s", "other good 0s", "other hangs 0s"}
		if runs := slices.Sorted(slices.Values(l.after(90 * time.Second))); !slices.Equal(runs, want) {
			t.Errorf("the runs are %q, want %q", runs, want)
		}
	})
}

func TestJobSitsOutAFloodWait(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		defer l.lead(l.job(1))()
		l.addFilm("flooded")
		l.addFilm("good")
		l.want(30*time.Second, "flooded 0s", "good 30s")
	})
}

func TestNextLeaderRepeatsWhatAnOutageHasStopped(t *testing.T) {
	needs.RaceDetector(t)
	withLibrary(t, func(t *testing.T, l *library) {
		stop := l.lead(l.job(1))
		l.addFilm("missing")
		l.addFilm("fails")
		l.after(100 * time.Hour)
		stop()
		defer l.lead(l.job(1))()
		l.want(0, "fails 100h0m0s")
	})
}

func TestOldFilesRunInTheOrderOfTheKinds(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		l.add("first.pdf", teleplay.Media{Kind: teleplay.MediaDocument})
		l.addFilm("film")
		l.add("last.ogg", teleplay.Media{Kind: teleplay.MediaVoice})
		job := l.job(1)
		job.Kinds = []teleplay.FileKind{teleplay.Video, teleplay.Audio, teleplay.Document}
		defer l.lead(job)()
		l.want(time.Minute, "film 0s", "last.ogg 1s", "first.pdf 2s")
	})
}

func TestDocumentWithExtensionIsNotRead(t *testing.T) {
	job := ingest.Contents{}.Job() // it panics if it reads a file
	if result, err := job.Run(t.Context(), teleplay.File{Kind: teleplay.Document, Name: "Manual.pdf", Size: 100}); result != "" || err != nil {
		t.Errorf("got %q and the error %v, want nothing", result, err)
	}
}
