package catalog_test

import (
	"context"
	"database/sql"
	"fmt"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/oldimport"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/ingest/photodate"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

// A statement that runs for each file or work must not walk the library, or all that waits. SQLite has no statistics here, so it
// chooses the same plans for a small library as for a large one.
func TestWorkGrowsOnlyWithNewFiles(t *testing.T) {
	const many = 12
	l := newGrowingLibrary(t)
	l.add(1) // fills the caches
	first := stepsOf(func() { l.add(1) })
	restoreOfTwo := stepsOf(l.restore)
	wantGrowth(t, "many files at once", first, stepsOf(func() { l.add(many) }), many)
	wantGrowth(t, "the same files in a larger library", first, stepsOf(func() { l.add(1) }), 1)
	wantGrowth(t, "a restore", restoreOfTwo, stepsOf(l.restore), l.portions/2)
}

func TestScreensDoNotGrowWithTheHistory(t *testing.T) {
	ctx, l := t.Context(), newGrowingLibrary(t)
	screens := func(portions int) steps {
		l.add(portions)
		songs := check.Must(l.Files(ctx, l.user, teleplay.FileQuery{Kind: teleplay.Audio, IDsOnly: true}))(t).IDs
		for _, song := range songs {
			check.Must(l.SaveProgress(ctx, l.member, song, teleplay.ProgressUpdate{Position: 100}))(t)
		}
		search := func() {
			check.Equal(t, len(check.Must(l.WorkLists.List(ctx, l.user, works.Query{Search: "baba voyage"}))(t).Works), 1)
		}
		search()
		check.Must(l.SaveProgress(ctx, l.user, songs[0], teleplay.ProgressUpdate{Position: 200}))(t)
		return stepsOf(func() {
			search()
			check.Must(l.NextUp(ctx, l.member, 20))(t)
			check.Must(l.Files(ctx, l.user, teleplay.FileQuery{Sort: "watched_at", PerPage: 1}))(t)
		})
	}
	wantGrowth(t, "the screens", screens(1), screens(5), 1)
}

func TestMoveChecksOnlyThePrivacyOfMovedWorks(t *testing.T) {
	ctx, l := t.Context(), newGrowingLibrary(t)
	child := check.Must(l.Profiles.Add(ctx, teleplay.Profile{User: l.member, Name: "Child", MaxAge: new(8), Folders: []int32{l.folderNamed("All")}}))(t).ID
	l.importFiles([]string{"Moved/notes.txt", "Private/notes.txt"})
	films := 0
	listsAfterMove := func(more int, parent int32) steps {
		var paths []string
		for ; more > 0; more, films = more-1, films+1 {
			paths = append(paths, fmt.Sprintf("All/Diary %c.mkv", 'a'+films), fmt.Sprintf("Private/Diary %c (2020).mkv", 'a'+films))
		}
		l.importFiles(paths)
		l.workUntilQuiet()
		lists := func() {
			for _, user := range []int32{l.member, child} {
				check.Equal(t, check.Must(l.WorkLists.List(ctx, user, works.Query{Limit: 1}))(t).Works[0].Year, 0)
			}
		}
		lists()
		check.OK(t, l.MoveFolders(ctx, l.user, []int32{l.folderNamed("Moved")}, parent))
		check.OK(t, l.Regroup(ctx))
		return stepsOf(lists)
	}
	wantGrowth(t, "the lists", listsAfterMove(2, l.folderNamed("Private")), listsAfterMove(20, 0), 1)
}

func (l *growingLibrary) folderNamed(name string) int32 {
	all := check.Must(l.Folders(l.t.Context(), l.user, nil))(l.t)
	return all[slices.IndexFunc(all, func(f teleplay.Folder) bool { return f.Name == name })].ID
}

// wantGrowth allows each statement half as many steps again as the factor says, and a few more.
func wantGrowth(t *testing.T, what string, before, after steps, factor int) {
	t.Helper()
	if len(before) == 0 {
		t.Fatal("no steps were counted")
	}
	for statement, n := range after {
		if limit := factor * (before[statement]*3/2 + 60); n > limit {
			t.Errorf("%s: %d steps instead of %d, want at most %d:\n%s", what, n, before[statement], limit, statement)
		}
	}
}

// growingLibrary gets portions of files that differ only in their names. A member and a child see the imported ones.
type growingLibrary struct {
	*catalog.DB
	t                   *testing.T
	user, member, child int32
	portions            int
	oldIDs              map[string]int // of the imported files and folders, by path
	posts               int32
}

var jobKinds = map[string][]teleplay.FileKind{
	"contents": {teleplay.Video}, store.TagsJob: {teleplay.Audio, teleplay.Image}, store.ThumbnailJob: nil,
}

func countedDir(t *testing.T) string { return check.Must(os.MkdirTemp(t.TempDir(), countedName))(t) }

func countedOptions(url string) catalog.Options {
	now := time.Unix(2e9, 0)
	return catalog.Options{URL: url, Rand: rand.NewChaCha8([32]byte{}), Now: func() time.Time { now = now.Add(time.Millisecond); return now }}
}

func newGrowingLibrary(t *testing.T) *growingLibrary {
	ctx, l := t.Context(), &growingLibrary{t: t, oldIDs: map[string]int{}}
	l.DB = check.Must(catalog.Open(ctx, countedOptions(check.Must(sqlitetest.Create(countedDir(t)))(t))))(t)
	t.Cleanup(func() { check.OK(t, l.Close()) })
	check.OK(t, l.Bind(ctx, 7, -1001700000001, nil))
	l.user, l.member = check.Must(l.SaveUser(ctx, teleplay.Person{ID: 1}))(t).ID, check.Must(l.SaveUser(ctx, teleplay.Person{ID: 2}))(t).ID
	l.child = check.Must(l.Profiles.Add(ctx, teleplay.Profile{User: l.user, Name: "Child", MaxAge: new(8)}))(t).ID
	for job, kinds := range jobKinds {
		check.OK(t, l.RegisterJob(ctx, job, 1, kinds))
	}
	l.importFiles([]string{"All/notes.txt"})
	check.OK(t, l.SetShares(ctx, l.user, check.Must(l.Folders(ctx, l.user, nil))(t)[0].ID, []teleplay.Share{{}}))
	return l
}

func (l *growingLibrary) add(portions int) {
	var imported, posted []string
	for range portions {
		word := fmt.Sprintf("%ca%ca", "BCDFGHJKLM"[l.portions%10], "bcdfghjklm"[l.portions/10])
		for _, format := range []string{
			"Films/%s Voyage (2001)/%[1]s Voyage (2001).mkv", "Films/%s Voyage (2001)/%[1]s Voyage (2001).en.srt", "Films/%s Voyage (2001)/movie.nfo",
			"Series/%s Coast/Season 1/%[1]s Coast S01E01.mkv", "Series/%s Coast/Season 1/%[1]s Coast S01E02.mkv",
			"Music/%s/%[1]s Tides/01 Ebb.mp3", "Music/%s/%[1]s Tides/02 Flood.mp3", "Photos/%s/IMG_0001.jpg",
		} {
			imported = append(imported, "All/"+fmt.Sprintf(format, word))
		}
		posted = append(posted, word+" Harbour (1999).mkv", word+" Bay S01E01.mkv")
		l.portions++
	}
	l.importFiles(imported)
	l.scan(posted)
	l.workUntilQuiet()
}

// importFiles imports an old library with these files, and a position in each video.
func (l *growingLibrary) importFiles(paths []string) {
	t, file := l.t, filepath.Join(l.t.TempDir(), "old.db")
	db := check.Must(sql.Open("sqlite", "file:"+file+"?_pragma=synchronous(off)"))(t)
	run := func(statement string, args ...any) { check.Must(db.Exec(statement, args...))(t) }
	run(string(check.Must(os.ReadFile("internal/oldimport/testdata/old.sql"))(t)))
	const date = "2024-01-02 03:04:05"
	run(`INSERT INTO users VALUES (1, 1, '', '', '', 0, $1, $1)`, date)
	id := func(p string) int {
		if l.oldIDs[p] == 0 && p != "." {
			l.oldIDs[p] = len(l.oldIDs) + 1
		}
		return l.oldIDs[p]
	}
	for _, p := range paths {
		for dir := path.Dir(p); dir != "."; dir = path.Dir(dir) {
			run(`INSERT OR IGNORE INTO folders VALUES ($1, 1, nullif($2, 0), $3, $4, $4)`, id(dir), id(path.Dir(dir)), path.Base(dir), date)
		}
		kind, _ := teleplay.KindByName(p)
		run(`INSERT INTO files VALUES ($1, 1, $2, '', $1, $1, $3, 1000, '', coalesce(nullif($4, ''), 'document'), 6000, 0, 0, 'x', NULL, $5, $5)`,
			id(p), id(path.Dir(p)), path.Base(p), kind, date)
	}
	run(`INSERT INTO watch_progress SELECT id, 1, id, 600, 6000, false, updated_at FROM files WHERE file_type = 'video'`)
	check.OK(t, db.Close())
	old := check.Must(oldimport.OpenOldLibrary(t.Context(), file))(t)
	defer old.Close()
	result := check.Must(l.Import(t.Context(), old, time.Hour, func(line string) { t.Error(line) }, func(int, int) {}))(t)
	check.Equal(t, result.Files.Added, len(paths))
}

// scan attaches a channel with these files. Each scan has its own, because a small folder is always grouped as a whole.
func (l *growingLibrary) scan(names []string) {
	ctx, t := l.t.Context(), l.t
	c := check.Must(l.Channels.Attach(ctx, l.user, attach.Request{TelegramID: -1001800000000 - int64(l.posts)}, names[0][:4]))(t)
	for _, name := range names {
		l.posts++
		media := &teleplay.Media{FileName: name, Document: int64(l.posts), Size: 1000, Thumb: true}
		u := teleplay.Update{Message: l.posts, Date: time.Unix(1e9+int64(l.posts), 0), Media: media}
		post := attach.Post{Update: u, File: new(ingest.NamedUpload(name, media, teleplay.Stored{Date: u.Date}))}
		check.Must(l.Channels.Posts(ctx, c.TelegramID, []attach.Span{{First: l.posts, Last: l.posts}}))(t)
		check.OK(t, l.Channels.Apply(ctx, l.user, c.ID, attach.Batch{Posts: []attach.Post{post}}))
	}
}

func (l *growingLibrary) restore() {
	ctx, t, dir, restored := l.t.Context(), l.t, countedDir(l.t), *l
	check.OK(t, l.WriteCopy(ctx, dir+"/copy", teleplay.CopyInfo{}))
	var err error
	restored.DB, _, err = catalog.OpenCopy(ctx, dir+"/copy", countedOptions("sqlite:///"+dir+"/restored"))
	check.OK(t, err)
	restored.workUntilQuiet()
	check.OK(t, restored.Close())
}

// workUntilQuiet makes the calls of a leader's background work.
func (l *growingLibrary) workUntilQuiet() {
	ctx, t := l.t.Context(), l.t
	check.OK(t, l.Regroup(ctx))
	l.lookForWork()
	for job := range jobKinds {
		for l.runTask(job) {
		}
	}
	for {
		due := check.Must(l.Unopened.ThumbsDue(ctx, nil, 1))(t)
		if len(due) == 0 {
			break
		}
		check.OK(t, l.Unopened.SetThumbs(ctx, due, [][]byte{[]byte("JPEG")}))
	}
	describer := details.New(details.Options{Catalog: l.WorkDetails, ReadFile: func(_ context.Context, f teleplay.File) ([]byte, error) {
		return fmt.Appendf(nil, "<movie><mpaa>G</mpaa><genre>Drama</genre><actor><name>Lead</name></actor><tmdbid>%d</tmdbid></movie>", f.Message), nil
	}})
	for range 2 { // the ids in NFO files make their works due again
		check.OK(t, l.Regroup(ctx))
		for worked := true; worked; {
			var err error
			worked, _, err = describer.Step(ctx)
			check.OK(t, err)
		}
	}
	l.lookForWork()
	for _, user := range []int32{l.user, l.member, l.child} {
		check.OK(t, l.Preload(ctx, user))
	}
}

func (l *growingLibrary) runTask(job string) (found bool) {
	ctx, t := l.t.Context(), l.t
	f, _, _, err := l.NextTask(ctx, job, true)
	check.OK(t, err)
	if f.ID == 0 {
		return false
	}
	check.OK(t, l.StartTask(ctx, job, f.ID, time.Hour))
	switch {
	case job == store.ThumbnailJob:
		check.OK(t, l.SetThumb(ctx, f.ID, teleplay.Thumb{Bytes: []byte("JPEG")}))
	case f.Kind == teleplay.Video:
		check.Must(l.Frames.Wanted(ctx, f.ID))(t)
		check.OK(t, l.AddDetected(ctx, f, teleplay.Detected{Duration: 5000}))
	case f.Kind == teleplay.Image:
		check.OK(t, l.Dates.Set(ctx, f.ID, photodate.Found{Taken: time.Unix(1e9, 0)}))
	default:
		check.OK(t, l.SetTags(ctx, f.ID, teleplay.FileTags{Song: teleplay.Tags{Title: f.Name, Album: fmt.Sprint("Tides ", f.Folder), Artist: "Band"}}))
	}
	check.OK(t, l.FinishTask(ctx, job, f.ID, 1, "{}"))
	_, _, _, err = l.NextTask(ctx, job, false)
	check.OK(t, err)
	return true
}

// lookForWork asks what the other parts of a leader ask after a commit.
func (l *growingLibrary) lookForWork() {
	ctx, t := l.t.Context(), l.t
	check.Must(l.UnsentReplies(ctx, 10))(t)
	check.Must(l.ChannelDeletes(ctx, 10))(t)
	check.Must(l.TypedCodes(ctx, 10))(t)
	check.Must(l.UnsavedChanges(ctx))(t)
	check.Must(l.Keeps.Files(ctx))(t)
	check.Must(l.Keeps.CareForLastCopies(ctx))(t)
	check.Must(l.PostChecks.PostsFrom(ctx, 1, 5))(t)
	_, _, err := l.Keeps.Gone(ctx)
	check.OK(t, err)
	l.Sweep(ctx)
}
