package uploads_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// run does what a client does: it sends the files that are new or changed, and returns how many.
func run(t *testing.T, tc *catalogtest.Catalog, user int32, files ...sources.File) (sent int) {
	t.Helper()
	for i, r := range checkSources(t, tc, user, 0, files...) {
		if r.State == sources.New || r.State == sources.Changed {
			tc.Send(t, user, 0, files[i])
			sent++
		}
	}
	return sent
}

// wantPaths checks the paths of all files that a user sees.
func wantPaths(t *testing.T, tc *catalogtest.Catalog, user int32, want ...string) {
	t.Helper()
	folders := map[int32]teleplay.Folder{}
	for _, f := range check.Must(tc.Folders(t.Context(), user, nil))(t) {
		folders[f.ID] = f
	}
	var paths []string
	for _, f := range check.Must(tc.Files(t.Context(), user, teleplay.FileQuery{PerPage: 100}))(t).Files {
		for d := folders[f.Folder]; d.ID != 0; d = folders[d.Parent] {
			f.Name = d.Name + "/" + f.Name
		}
		paths = append(paths, f.Name)
	}
	check.Equal(t, slices.Sorted(slices.Values(paths)), slices.Sorted(slices.Values(want)))
}

func TestSentFilesAreNotSentAgain(t *testing.T) { catalogtest.Run(t, testSentFilesAreNotSentAgain) }

func testSentFilesAreNotSentAgain(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	files := []sources.File{catalogtest.Original("Films/moved.mkv", "1"), catalogtest.Original("Films/trashed.mkv", "1"),
		catalogtest.Original("Films/purged.mkv", "1"), catalogtest.Original("Gone/Deep/x.mkv", "1")}
	var sent []teleplay.File
	for _, f := range files {
		wantState(t, tc, tc.A, 0, f, isNew) // the same content at another path is another file
		sent = append(sent, tc.Send(t, tc.A, 0, f))
	}
	check.Must(tc.ChangeFile(ctx, tc.A, sent[0].ID, teleplay.FileChange{Name: new("other"), Folder: new(int32(0))}))(t)
	check.OK(t, tc.TrashFile(ctx, tc.A, sent[1].ID))
	check.OK(t, tc.PurgeFile(ctx, tc.A, sent[2].ID))
	check.OK(t, tc.PurgeFolder(ctx, tc.A, check.Must(tc.Folder(ctx, tc.A, sent[3].Folder))(t).Parent, nil))
	tc.Clock.Advance(72 * time.Hour)
	want := []sources.Result{present(sent[0]), isDeleted, isDeleted, isDeleted}
	check.Equal(t, checkSources(t, tc, tc.A, 0, files...), want)
	wantState(t, tc, tc.A, sent[0].Folder, catalogtest.Original("moved.mkv", "1"), want[0])
	wantState(t, tc, tc.B, 0, files[0], isNew)
	if u := check.Must(tc.AddUpload(ctx, catalogtest.UploadOf(tc.A, 0, files[0])))(t); u.File != sent[0].ID || u.Received != u.Size {
		t.Errorf("a file that is in the library got the upload %+v", u)
	}

	copied := filepath.Join(t.TempDir(), "copy")
	check.OK(t, tc.WriteCopy(ctx, copied, teleplay.CopyInfo{Made: tc.Clock.Now()}))
	wantState(t, tc, tc.A, 0, files[1], isDeleted)
	again := tc.Send(t, tc.A, 0, files[1]) // a client may insist
	wantState(t, tc, tc.A, 0, files[1], present(again))
	restored, _ := tc.RestoreCopy(t, copied)
	check.OK(t, tc.Overwrite(ctx, restored))
	check.Equal(t, checkSources(t, tc, tc.A, 0, files...), want)

	// A file that has changed since it was deleted is new. Its new folder does not hide what the old one had.
	check.Equal(t, run(t, tc, tc.A, catalogtest.Original("Films/purged.mkv", "2"), catalogtest.Original("Gone/Deep/y.mkv", "1")), 2)
	check.Equal(t, run(t, tc, tc.A, files...), 0)
	wantPaths(t, tc, tc.A, "other", "Films/purged.mkv", "Gone/Deep/y.mkv")
}

func TestSourcesFollowFolders(t *testing.T) { catalogtest.Run(t, testSourcesFollowFolders) }

func testSourcesFollowFolders(t *testing.T, tc *catalogtest.Catalog) {
	ctx, shows := t.Context(), tc.NewFolder(t, tc.A, "Shows", 0)
	first := tc.Send(t, tc.A, shows, catalogtest.Original("Dark/S1/1.mkv", "1"))
	check.Must(tc.ChangeFile(ctx, tc.A, first.ID, teleplay.FileChange{Name: new("Pilot.mkv")}))(t)
	check.Must(tc.ChangeFolder(ctx, tc.A, shows, teleplay.FolderChange{Name: new("Series")}))(t)
	check.Must(tc.ChangeFolder(ctx, tc.A, first.Folder, teleplay.FolderChange{Name: new("Season 1"), Parent: &shows}))(t)
	for source, folder := range map[string]int32{
		"Shows/Dark/S1/1.mkv": 0, "shows/Dark/S1/1.mkv": 0, "Series/Season 1/1.mkv": 0, "Dark/S1/1.mkv": shows, "1.mkv": first.Folder,
	} {
		wantState(t, tc, tc.A, folder, catalogtest.Original(source, "1"), present(first))
	}
	tc.Send(t, tc.A, 0, catalogtest.Original("Shows/Dark/S1/2.mkv", "1"))
	tc.Send(t, tc.A, 0, catalogtest.Original("Shows/Dark/S2/1.mkv", "1"))

	// A folder that others can see since then is not followed, and neither is one whose name another has taken.
	check.OK(t, tc.SetShares(ctx, tc.A, first.Folder, []teleplay.Share{{}}))
	tc.Send(t, tc.A, 0, catalogtest.Original("Shows/Dark/S1/3.mkv", "1"))
	tc.NewFolder(t, tc.A, "Shows", 0)
	tc.Send(t, tc.A, 0, catalogtest.Original("Shows/Dark.jpg", "1"))
	wantState(t, tc, tc.A, 0, catalogtest.Original("Shows/Dark/S1/1.mkv", "1"), present(first))
	wantPaths(t, tc, tc.A, "Series/Season 1/Pilot.mkv", "Series/Season 1/2.mkv", "Series/Dark/S2/1.mkv", "Series/Dark/S1/3.mkv", "Shows/Dark.jpg")

	// A folder that was shared at the last run is followed.
	photo := tc.Send(t, tc.A, 0, catalogtest.Original("Photos/1.jpg", "1"))
	check.OK(t, tc.SetShares(ctx, tc.A, photo.Folder, []teleplay.Share{{}}))
	check.Equal(t, run(t, tc, tc.A, catalogtest.Original("Photos/1.jpg", "1")), 0)
	check.Must(tc.ChangeFolder(ctx, tc.A, photo.Folder, teleplay.FolderChange{Name: new("Family")}))(t)
	check.Equal(t, tc.Send(t, tc.A, 0, catalogtest.Original("Photos/2.jpg", "1")).Folder, photo.Folder)
}

func TestSimilarSources(t *testing.T) { catalogtest.Run(t, testSimilarSources) }

func testSimilarSources(t *testing.T, tc *catalogtest.Catalog) {
	long := strings.Repeat("x", 300)
	var files []sources.File
	for i, source := range []string{
		"a.jpg", "A.jpg", "a.jpg ", "a.jpg\n", "\u00e9.jpg", "e\u0301.jpg", long + "1", long + "2", "d/x", "D/x", "d /x", "\u00e9/x", "e\u0301/x",
	} {
		files = append(files, catalogtest.Original(source, string(rune('a'+i))))
		check.Equal(t, run(t, tc, tc.A, files[i]), 1)
	}
	same := []sources.File{catalogtest.Original("d/same", "1"), catalogtest.Original("D/same", "1"), catalogtest.Original("d/Same", "1")}
	check.Equal(t, run(t, tc, tc.A, same[0]), 1)
	check.Equal(t, run(t, tc, tc.A, same...), 2)
	files = append(files, same...)
	check.Equal(t, run(t, tc, tc.A, files...), 0)
	files[9] = catalogtest.Original("D/x", "changed")
	check.Equal(t, run(t, tc, tc.A, files...), 1)
	check.Equal(t, run(t, tc, tc.A, files...), 0)
	check.Equal(t, check.Must(tc.Files(t.Context(), tc.A, teleplay.FileQuery{}))(t).Total, len(files)+1) // the changed file stays

	// A copy of a tree may encode its accents in another way.
	tc.Send(t, tc.A, 0, catalogtest.Original("\u00dc/\u00e4.jpg", "1"))
	check.Equal(t, run(t, tc, tc.A, catalogtest.Original("U\u0308/a\u0308.jpg", "1")), 0)
}

func TestChangedFileReplaces(t *testing.T) { catalogtest.Run(t, testChangedFileReplaces) }

func testChangedFileReplaces(t *testing.T, tc *catalogtest.Catalog) {
	ctx, family := t.Context(), tc.NewFolder(t, tc.A, "Family", 0)
	const source = "Inbox/film.mkv"
	v1, v2, v3 := catalogtest.Original(source, "1"), catalogtest.Original(source, "2"), catalogtest.Original(source, "3")
	sorted := func(f teleplay.File) sources.Result { return doubted(changed(f), sources.Sorted) }
	old := tc.Send(t, tc.A, 0, v1)
	check.Must(tc.ChangeFile(ctx, tc.A, old.ID, teleplay.FileChange{Name: new("Alien.mkv"), Folder: &family}))(t)
	check.OK(t, tc.PurgeFolder(ctx, tc.A, old.Folder, nil))
	check.OK(t, tc.SetShares(ctx, tc.A, family, []teleplay.Share{{}}))
	check.Must(tc.AddLink(ctx, tc.SampleLink("film", tc.A, old.ID, 0)))(t)
	for i, user := range []int32{tc.A, tc.B} {
		check.Must(tc.SaveProgress(ctx, user, old.ID, teleplay.ProgressUpdate{Position: float64(40 + i)}))(t)
		check.OK(t, tc.MarkFiles(ctx, user, []int32{old.ID}, teleplay.Marks{Favorite: new(true)}))
	}
	tc.Keep(t, tc.B, athome.Target{File: old.ID})
	wantState(t, tc, tc.A, 0, v2, sorted(old))
	asked := catalogtest.UploadOf(tc.A, 0, v2)
	asked.Confirmed = true
	u, rev := check.Must(tc.AddUpload(ctx, asked))(t), tc.RevOf(t, tc.B)
	check.Must(tc.File(ctx, tc.A, old.ID))(t) // it stays until the new one is complete
	fresh := tc.Finish(t, u)
	check.Equal(t, tc.EventsSince(t, tc.B, rev), []teleplay.Event{{Kind: "file", Action: "removed", ID: old.ID}, {Kind: "file", Action: "added", ID: fresh.ID}})
	for i, user := range []int32{tc.A, tc.B} {
		if f := check.Must(tc.File(ctx, user, fresh.ID))(t); !f.Favorite || f.Progress == nil || f.Progress.Position != float64(40+i) {
			t.Errorf("user %d sees the new version as %+v", i, f)
		}
	}
	check.Equal(t, check.Must(tc.Links(ctx, tc.A))(t)[0].File, fresh.ID)
	check.Equal(t, check.Must(tc.Keeps.Files(ctx))(t)[0].ID, fresh.ID)
	wantPaths(t, tc, tc.A, "Family/Alien.mkv")
	check.Equal(t, len(check.Must(tc.Folders(ctx, tc.A, nil))(t)), 1)
	wantState(t, tc, tc.A, 0, v1, sorted(fresh)) // the client may return to the first version

	// The user prefers the old version.
	_, _, err := tc.Restore(ctx, tc.A, []int32{old.ID}, nil)
	check.OK(t, err)
	check.Equal(t, checkSources(t, tc, tc.A, 0, v1, v2, v3), []sources.Result{present(old), present(fresh), sorted(fresh)})
	check.OK(t, tc.TrashFile(ctx, tc.A, fresh.ID))
	check.Equal(t, checkSources(t, tc, tc.A, 0, v1, v2, v3), []sources.Result{present(old), isDeleted, sorted(old)})
}

func TestWhatIsReplaced(t *testing.T) { catalogtest.Run(t, testWhatIsReplaced) }

func testWhatIsReplaced(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	addFromBot(t, tc, tc.A, 0, "bot.mkv", "1")
	check.Equal(t, run(t, tc, tc.A, catalogtest.Original("bot.mkv", "22")), 1)
	tc.Send(t, tc.A, 0, catalogtest.Original("kept.mkv", "1"))
	keep := catalogtest.UploadOf(tc.A, 0, catalogtest.Original("kept.mkv", "2"))
	first := check.Must(tc.AddUpload(ctx, keep))(t)
	keep.Replace = false
	second := check.Must(tc.AddUpload(ctx, keep))(t)
	check.Equal(t, second.ID, first.ID)
	tc.Finish(t, second)
	moved := tc.Send(t, tc.A, 0, catalogtest.Original("Camera/moved.jpg", "1"))
	check.Must(tc.ChangeFile(ctx, tc.A, moved.ID, teleplay.FileChange{Folder: new(int32(0))}))(t)
	wantState(t, tc, tc.A, 0, catalogtest.Original("moved.jpg", "2"), isNew)
	tc.Send(t, tc.A, 0, catalogtest.Original("moved.jpg", "2"))
	wantPaths(t, tc, tc.A, "bot.mkv", "bot (2).mkv", "kept.mkv", "kept (2).mkv", "moved.jpg", "moved.jpg")
}

func TestSourcesOfMembers(t *testing.T) { catalogtest.Run(t, testSourcesOfMembers) }

func testSourcesOfMembers(t *testing.T, tc *catalogtest.Catalog) {
	ctx, private := t.Context(), tc.NewFolder(t, tc.A, "Private", 0)
	family := tc.NewFolder(t, tc.A, "Family", private)
	check.OK(t, tc.SetShares(ctx, tc.A, family, []teleplay.Share{{}}))
	v1, v2 := catalogtest.Original("Family/Trip/1.jpg", "1"), catalogtest.Original("Family/Trip/1.jpg", "2")
	_, err := tc.AddUpload(ctx, catalogtest.UploadOf(tc.B, 0, v1))
	check.Equal(t, err == teleplay.ErrViewOnly, true)
	check.OK(t, tc.SetShares(ctx, tc.A, family, []teleplay.Share{{CanAdd: true}}))
	late := check.Must(tc.AddUpload(ctx, catalogtest.UploadOf(tc.B, 0, catalogtest.Original("Family/late.jpg", "1"))))(t)
	photo := tc.Send(t, tc.B, 0, v1)
	check.Equal(t, photo.User, tc.A)

	// The owner has another photo with this name and size, and the member changes hers. Nobody deletes one.
	wantState(t, tc, tc.A, family, catalogtest.Original("Trip/1.jpg", "3"), changedButStays(photo))
	wantState(t, tc, tc.B, 0, v2, changedButStays(photo))
	for _, want := range []int{1, 0} {
		check.Equal(t, run(t, tc, tc.A, catalogtest.Original("Private/Family/Trip/1.jpg", "3")), want)
		check.Equal(t, run(t, tc, tc.B, v2), want)
	}
	wantPaths(t, tc, tc.B, v1.Source, v1.Source, v1.Source)

	// The member's own folder has the name of the share.
	own := tc.NewFolder(t, tc.B, "Family", 0)
	check.Equal(t, tc.Send(t, tc.B, 0, catalogtest.Original("Family/own.jpg", "1")).Folder, own)
	check.Equal(t, tc.Send(t, tc.B, family, catalogtest.Original("shared.jpg", "1")).Folder, family)
	check.OK(t, tc.PurgeFolder(ctx, tc.B, own, nil))

	check.OK(t, tc.SetShares(ctx, tc.A, family, []teleplay.Share{{}}))
	if f := tc.Finish(t, late); f.User != tc.B || f.Folder != 0 {
		t.Errorf("after the right to add has ended, the upload became %+v", f)
	}
	check.OK(t, tc.SetShares(ctx, tc.A, family, nil))
	wantState(t, tc, tc.B, 0, v2, isDeleted)
	check.Equal(t, tc.Send(t, tc.B, 0, v2).User, tc.B)
}

func TestFoldersOfSources(t *testing.T) { catalogtest.Run(t, testFoldersOfSources) }

func testFoldersOfSources(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	var uploads []teleplay.ResumableUpload
	for i := range 8 {
		uploads = append(uploads, check.Must(tc.AddUpload(ctx, catalogtest.UploadOf(tc.A, 0, catalogtest.Original(fmt.Sprintf("A/B%d/%d", i%2, i/2), "1"))))(t))
	}
	check.Equal(t, len(check.Must(tc.Folders(ctx, tc.A, nil))(t)), 0)
	uploads[0].Document.ID = 7
	if folders := check.Must(tc.SaveUpload(ctx, uploads[0]))(t).Folders; len(folders) != 2 || folders[1].Name != "B0" {
		t.Errorf("the post would name the folders %v", folders)
	}
	var all sync.WaitGroup
	for _, u := range uploads {
		all.Go(func() {
			if _, err := tc.FinishUpload(ctx, u, catalogtest.PostOf(u)); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	wantPaths(t, tc, tc.A, "A/B0/0", "A/B0/1", "A/B0/2", "A/B0/3", "A/B1/0", "A/B1/1", "A/B1/2", "A/B1/3")
	check.Equal(t, len(check.Must(tc.Folders(ctx, tc.A, nil))(t)), 3)

	top := tc.NewFolder(t, tc.A, "Top", 0)
	check.Must(tc.AddUpload(ctx, catalogtest.UploadOf(tc.A, top, catalogtest.Original(strings.Repeat("a/", 99)+"b", "1"))))(t)
	for _, source := range []string{"../a", "a//b", strings.Repeat("a/", 100) + "b", strings.Repeat("a/", 1000) + "b", strings.Repeat("a", 4097)} {
		_, err := tc.AddUpload(ctx, catalogtest.UploadOf(tc.A, top, catalogtest.Original(source, "1")))
		check.Error(t, err, teleplay.ErrInvalid, "")
	}
	odd := catalogtest.Original(" /a\x00\xff/b\xff", "1")
	wantState(t, tc, tc.A, 0, odd, present(tc.Send(t, tc.A, 0, odd)))
}

func TestFingerprintWithoutSource(t *testing.T) { catalogtest.Run(t, testFingerprintWithoutSource) }

func testFingerprintWithoutSource(t *testing.T, tc *catalogtest.Catalog) {
	wanted := catalogtest.UploadOf(tc.A, tc.NewFolder(t, tc.A, "Photos", 0), catalogtest.Original("a.jpg", "1"))
	wanted.Source, wanted.Replace = "", false
	f := tc.Finish(t, check.Must(tc.AddUpload(t.Context(), wanted))(t))
	tc.Clock.Advance(72 * time.Hour)
	check.Equal(t, check.Must(tc.AddUpload(t.Context(), wanted))(t).File, f.ID)
	wanted.Fingerprint = catalogtest.Original("", "2").Fingerprint
	check.Equal(t, check.Must(tc.AddUpload(t.Context(), wanted))(t).File, int32(0))
}
