package catalog_test

import (
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/keep/athome"
)

func uploadOf(user, folder int32, f sources.File) teleplay.ResumableUpload {
	return teleplay.ResumableUpload{User: user, Folder: folder, Name: path.Base(f.Source), Size: f.Size, Fingerprint: f.Fingerprint, Source: f.Source, Replace: true}
}

func postOf(u teleplay.ResumableUpload) teleplay.Upload {
	return teleplay.Upload{File: teleplay.File{Name: u.Name, Kind: teleplay.Video, Size: u.Size, Message: u.ID, Date: time.Unix(1, 0)}}
}

func (tc *testCatalog) finish(t *testing.T, u teleplay.ResumableUpload) teleplay.File {
	t.Helper()
	tc.clock.advance(time.Second)
	return must(tc.FinishUpload(t.Context(), u, postOf(u)))(t)
}

// send uploads a file with its source, and lets it replace an earlier version.
func (tc *testCatalog) send(t *testing.T, user, folder int32, f sources.File) teleplay.File {
	t.Helper()
	u := must(tc.AddUpload(t.Context(), uploadOf(user, folder, f)))(t)
	equal(t, u.File, int32(0))
	return tc.finish(t, u)
}

// run does what a client does: it sends the files that are new or changed, and returns how many.
func (tc *testCatalog) run(t *testing.T, user int32, files ...sources.File) (sent int) {
	t.Helper()
	for i, r := range tc.check(t, user, 0, files...) {
		if r.State == sources.New || r.State == sources.Changed {
			tc.send(t, user, 0, files[i])
			sent++
		}
	}
	return sent
}

// wantPaths checks the paths of all files that a user sees.
func (tc *testCatalog) wantPaths(t *testing.T, user int32, want ...string) {
	t.Helper()
	folders := map[int32]teleplay.Folder{}
	for _, f := range must(tc.Folders(t.Context(), user, nil))(t) {
		folders[f.ID] = f
	}
	var paths []string
	for _, f := range must(tc.Files(t.Context(), user, teleplay.FileQuery{PerPage: 100}))(t).Files {
		for d := folders[f.Folder]; d.ID != 0; d = folders[d.Parent] {
			f.Name = d.Name + "/" + f.Name
		}
		paths = append(paths, f.Name)
	}
	equal(t, slices.Sorted(slices.Values(paths)), slices.Sorted(slices.Values(want)))
}

func testSentFilesAreNotSentAgain(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	files := []sources.File{local("Films/moved.mkv", "1"), local("Films/trashed.mkv", "1"), local("Films/purged.mkv", "1"), local("Gone/Deep/x.mkv", "1")}
	var sent []teleplay.File
	for _, f := range files {
		tc.wantState(t, tc.a, 0, f, isNew) // the same content at another path is another file
		sent = append(sent, tc.send(t, tc.a, 0, f))
	}
	must(tc.ChangeFile(ctx, tc.a, sent[0].ID, teleplay.FileChange{Name: ptr("other"), Folder: ptr[int32](0)}))(t)
	ok(t, tc.TrashFile(ctx, tc.a, sent[1].ID))
	ok(t, tc.PurgeFile(ctx, tc.a, sent[2].ID))
	ok(t, tc.PurgeFolder(ctx, tc.a, must(tc.Folder(ctx, tc.a, sent[3].Folder))(t).Parent, nil))
	tc.clock.advance(72 * time.Hour)
	want := []sources.Result{present(sent[0]), isDeleted, isDeleted, isDeleted}
	equal(t, tc.check(t, tc.a, 0, files...), want)
	tc.wantState(t, tc.a, sent[0].Folder, local("moved.mkv", "1"), want[0])
	tc.wantState(t, tc.b, 0, files[0], isNew)
	if u := must(tc.AddUpload(ctx, uploadOf(tc.a, 0, files[0])))(t); u.File != sent[0].ID || u.Received != u.Size {
		t.Errorf("a file that is in the library got the upload %+v", u)
	}

	copied := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(ctx, copied, teleplay.CopyInfo{Made: tc.clock.Now()}))
	tc.wantState(t, tc.a, 0, files[1], isDeleted)
	again := tc.send(t, tc.a, 0, files[1]) // a client may insist
	tc.wantState(t, tc.a, 0, files[1], present(again))
	restored, _ := tc.restoreCopy(t, copied)
	ok(t, tc.Overwrite(ctx, restored))
	equal(t, tc.check(t, tc.a, 0, files...), want)

	// A file that has changed since it was deleted is new. Its new folder does not hide what the old one had.
	equal(t, tc.run(t, tc.a, local("Films/purged.mkv", "2"), local("Gone/Deep/y.mkv", "1")), 2)
	equal(t, tc.run(t, tc.a, files...), 0)
	tc.wantPaths(t, tc.a, "other", "Films/purged.mkv", "Gone/Deep/y.mkv")
}

func testSourcesFollowFolders(t *testing.T, tc *testCatalog) {
	ctx, shows := t.Context(), tc.folder(t, tc.a, "Shows", 0)
	first := tc.send(t, tc.a, shows, local("Dark/S1/1.mkv", "1"))
	must(tc.ChangeFile(ctx, tc.a, first.ID, teleplay.FileChange{Name: ptr("Pilot.mkv")}))(t)
	must(tc.ChangeFolder(ctx, tc.a, shows, teleplay.FolderChange{Name: ptr("Series")}))(t)
	must(tc.ChangeFolder(ctx, tc.a, first.Folder, teleplay.FolderChange{Name: ptr("Season 1"), Parent: &shows}))(t)
	for source, folder := range map[string]int32{"Shows/Dark/S1/1.mkv": 0, "shows/Dark/S1/1.mkv": 0, "Series/Season 1/1.mkv": 0, "Dark/S1/1.mkv": shows, "1.mkv": first.Folder} {
		tc.wantState(t, tc.a, folder, local(source, "1"), present(first))
	}
	tc.send(t, tc.a, 0, local("Shows/Dark/S1/2.mkv", "1"))
	tc.send(t, tc.a, 0, local("Shows/Dark/S2/1.mkv", "1"))

	// A folder that others can see since then is not followed, and neither is one whose name another has taken.
	ok(t, tc.SetShares(ctx, tc.a, first.Folder, []teleplay.Share{{}}))
	tc.send(t, tc.a, 0, local("Shows/Dark/S1/3.mkv", "1"))
	tc.folder(t, tc.a, "Shows", 0)
	tc.send(t, tc.a, 0, local("Shows/Dark.jpg", "1"))
	tc.wantState(t, tc.a, 0, local("Shows/Dark/S1/1.mkv", "1"), present(first))
	tc.wantPaths(t, tc.a, "Series/Season 1/Pilot.mkv", "Series/Season 1/2.mkv", "Series/Dark/S2/1.mkv", "Series/Dark/S1/3.mkv", "Shows/Dark.jpg")

	// A folder that was shared at the last run is followed.
	photo := tc.send(t, tc.a, 0, local("Photos/1.jpg", "1"))
	ok(t, tc.SetShares(ctx, tc.a, photo.Folder, []teleplay.Share{{}}))
	equal(t, tc.run(t, tc.a, local("Photos/1.jpg", "1")), 0)
	must(tc.ChangeFolder(ctx, tc.a, photo.Folder, teleplay.FolderChange{Name: ptr("Family")}))(t)
	equal(t, tc.send(t, tc.a, 0, local("Photos/2.jpg", "1")).Folder, photo.Folder)
}

func testSimilarSources(t *testing.T, tc *testCatalog) {
	long := strings.Repeat("x", 300)
	var files []sources.File
	for i, source := range []string{"a.jpg", "A.jpg", "a.jpg ", "a.jpg\n", "\u00e9.jpg", "e\u0301.jpg", long + "1", long + "2", "d/x", "D/x", "d /x", "\u00e9/x", "e\u0301/x"} {
		files = append(files, local(source, string(rune('a'+i))))
		equal(t, tc.run(t, tc.a, files[i]), 1)
	}
	same := []sources.File{local("d/same", "1"), local("D/same", "1"), local("d/Same", "1")}
	equal(t, tc.run(t, tc.a, same[0]), 1)
	equal(t, tc.run(t, tc.a, same...), 2)
	files = append(files, same...)
	equal(t, tc.run(t, tc.a, files...), 0)
	files[9] = local("D/x", "changed")
	equal(t, tc.run(t, tc.a, files...), 1)
	equal(t, tc.run(t, tc.a, files...), 0)
	equal(t, must(tc.Files(t.Context(), tc.a, teleplay.FileQuery{}))(t).Total, len(files))

	// A copy of a tree may encode its accents in another way.
	tc.send(t, tc.a, 0, local("\u00dc/\u00e4.jpg", "1"))
	equal(t, tc.run(t, tc.a, local("U\u0308/a\u0308.jpg", "1")), 0)
}

func testChangedFileReplaces(t *testing.T, tc *testCatalog) {
	ctx, family := t.Context(), tc.folder(t, tc.a, "Family", 0)
	v1, v2, v3 := local("Inbox/film.mkv", "1"), local("Inbox/film.mkv", "2"), local("Inbox/film.mkv", "3")
	old := tc.send(t, tc.a, 0, v1)
	must(tc.ChangeFile(ctx, tc.a, old.ID, teleplay.FileChange{Name: ptr("Alien.mkv"), Folder: &family}))(t)
	ok(t, tc.PurgeFolder(ctx, tc.a, old.Folder, nil))
	ok(t, tc.SetShares(ctx, tc.a, family, []teleplay.Share{{}}))
	must(tc.AddLink(ctx, tc.link("film", tc.a, old.ID, 0)))(t)
	for i, user := range []int32{tc.a, tc.b} {
		must(tc.SaveProgress(ctx, user, old.ID, teleplay.ProgressUpdate{Position: float64(40 + i)}))(t)
		ok(t, tc.MarkFiles(ctx, user, []int32{old.ID}, teleplay.Marks{Favorite: ptr(true)}))
	}
	tc.keep(t, tc.b, athome.Target{File: old.ID})
	tc.wantState(t, tc.a, 0, v2, changed(old))
	u, rev := must(tc.AddUpload(ctx, uploadOf(tc.a, 0, v2)))(t), tc.rev(t, tc.b)
	must(tc.File(ctx, tc.a, old.ID))(t) // it stays until the new one is complete
	fresh := tc.finish(t, u)
	equal(t, tc.eventsSince(t, tc.b, rev), []teleplay.Event{{Kind: "file", Action: "removed", ID: old.ID}, {Kind: "file", Action: "added", ID: fresh.ID}})
	for i, user := range []int32{tc.a, tc.b} {
		if f := must(tc.File(ctx, user, fresh.ID))(t); !f.Favorite || f.Progress == nil || f.Progress.Position != float64(40+i) {
			t.Errorf("user %d sees the new version as %+v", i, f)
		}
	}
	equal(t, must(tc.Links(ctx, tc.a))(t)[0].File, fresh.ID)
	equal(t, must(tc.Keeps().Files(ctx))(t)[0].ID, fresh.ID)
	tc.wantPaths(t, tc.a, "Family/Alien.mkv")
	equal(t, len(must(tc.Folders(ctx, tc.a, nil))(t)), 1)
	tc.wantState(t, tc.a, 0, v1, changed(fresh)) // the client may return to the first version

	// The user prefers the old version.
	_, _, err := tc.Restore(ctx, tc.a, []int32{old.ID}, nil)
	ok(t, err)
	equal(t, tc.check(t, tc.a, 0, v1, v2, v3), []sources.Result{present(old), present(fresh), changed(fresh)})
	ok(t, tc.TrashFile(ctx, tc.a, fresh.ID))
	equal(t, tc.check(t, tc.a, 0, v1, v2, v3), []sources.Result{present(old), isDeleted, changed(old)})
}

func testWhatIsReplaced(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	tc.fromBot(t, tc.a, 0, "bot.mkv", "1")
	equal(t, tc.run(t, tc.a, local("bot.mkv", "22")), 1)
	tc.send(t, tc.a, 0, local("kept.mkv", "1"))
	keep := uploadOf(tc.a, 0, local("kept.mkv", "2"))
	first := must(tc.AddUpload(ctx, keep))(t)
	keep.Replace = false
	second := must(tc.AddUpload(ctx, keep))(t)
	equal(t, second.ID, first.ID)
	tc.finish(t, second)
	moved := tc.send(t, tc.a, 0, local("Camera/moved.jpg", "1"))
	must(tc.ChangeFile(ctx, tc.a, moved.ID, teleplay.FileChange{Folder: ptr[int32](0)}))(t)
	tc.wantState(t, tc.a, 0, local("moved.jpg", "2"), isNew)
	tc.send(t, tc.a, 0, local("moved.jpg", "2"))
	tc.wantPaths(t, tc.a, "bot.mkv", "kept.mkv", "kept.mkv", "moved.jpg", "moved.jpg")
}

func testSourcesOfMembers(t *testing.T, tc *testCatalog) {
	ctx, private := t.Context(), tc.folder(t, tc.a, "Private", 0)
	family := tc.folder(t, tc.a, "Family", private)
	ok(t, tc.SetShares(ctx, tc.a, family, []teleplay.Share{{}}))
	v1, v2 := local("Family/Trip/1.jpg", "1"), local("Family/Trip/1.jpg", "2")
	_, err := tc.AddUpload(ctx, uploadOf(tc.b, 0, v1))
	equal(t, err == teleplay.ErrViewOnly, true)
	ok(t, tc.SetShares(ctx, tc.a, family, []teleplay.Share{{CanAdd: true}}))
	late := must(tc.AddUpload(ctx, uploadOf(tc.b, 0, local("Family/late.jpg", "1"))))(t)
	photo := tc.send(t, tc.b, 0, v1)
	equal(t, photo.User, tc.a)

	// The owner has another photo with this name and size, and the member changes hers. Nobody deletes one.
	tc.wantState(t, tc.a, family, local("Trip/1.jpg", "3"), changedButStays(photo))
	tc.wantState(t, tc.b, 0, v2, changedButStays(photo))
	for _, want := range []int{1, 0} {
		equal(t, tc.run(t, tc.a, local("Private/Family/Trip/1.jpg", "3")), want)
		equal(t, tc.run(t, tc.b, v2), want)
	}
	tc.wantPaths(t, tc.b, v1.Source, v1.Source, v1.Source)

	// The member's own folder has the name of the share.
	own := tc.folder(t, tc.b, "Family", 0)
	equal(t, tc.send(t, tc.b, 0, local("Family/own.jpg", "1")).Folder, own)
	equal(t, tc.send(t, tc.b, family, local("shared.jpg", "1")).Folder, family)
	ok(t, tc.PurgeFolder(ctx, tc.b, own, nil))

	ok(t, tc.SetShares(ctx, tc.a, family, []teleplay.Share{{}}))
	if f := tc.finish(t, late); f.User != tc.b || f.Folder != 0 {
		t.Errorf("after the right to add has ended, the upload became %+v", f)
	}
	ok(t, tc.SetShares(ctx, tc.a, family, nil))
	tc.wantState(t, tc.b, 0, v2, isDeleted)
	equal(t, tc.send(t, tc.b, 0, v2).User, tc.b)
}

func testFoldersOfSources(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	var uploads []teleplay.ResumableUpload
	for i := range 8 {
		uploads = append(uploads, must(tc.AddUpload(ctx, uploadOf(tc.a, 0, local(fmt.Sprintf("A/B%d/%d", i%2, i/2), "1"))))(t))
	}
	equal(t, len(must(tc.Folders(ctx, tc.a, nil))(t)), 0)
	uploads[0].Document.ID = 7
	if folders := must(tc.SaveUpload(ctx, uploads[0]))(t).Folders; len(folders) != 2 || folders[1].Name != "B0" {
		t.Errorf("the post would name the folders %v", folders)
	}
	var all sync.WaitGroup
	for _, u := range uploads {
		all.Go(func() {
			if _, err := tc.FinishUpload(ctx, u, postOf(u)); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	tc.wantPaths(t, tc.a, "A/B0/0", "A/B0/1", "A/B0/2", "A/B0/3", "A/B1/0", "A/B1/1", "A/B1/2", "A/B1/3")
	equal(t, len(must(tc.Folders(ctx, tc.a, nil))(t)), 3)

	top := tc.folder(t, tc.a, "Top", 0)
	must(tc.AddUpload(ctx, uploadOf(tc.a, top, local(strings.Repeat("a/", 99)+"b", "1"))))(t)
	for _, source := range []string{"../a", "a//b", strings.Repeat("a/", 100) + "b", strings.Repeat("a/", 1000) + "b", strings.Repeat("a", 4097)} {
		_, err := tc.AddUpload(ctx, uploadOf(tc.a, top, local(source, "1")))
		wantErr(t, err, teleplay.ErrInvalid, "")
	}
	odd := local(" /a\x00\xff/b\xff", "1")
	tc.wantState(t, tc.a, 0, odd, present(tc.send(t, tc.a, 0, odd)))
}

func testFingerprintWithoutSource(t *testing.T, tc *testCatalog) {
	wanted := uploadOf(tc.a, tc.folder(t, tc.a, "Photos", 0), local("a.jpg", "1"))
	wanted.Source, wanted.Replace = "", false
	f := tc.finish(t, must(tc.AddUpload(t.Context(), wanted))(t))
	tc.clock.advance(72 * time.Hour)
	equal(t, must(tc.AddUpload(t.Context(), wanted))(t).File, f.ID)
	wanted.Fingerprint = local("", "2").Fingerprint
	equal(t, must(tc.AddUpload(t.Context(), wanted))(t).File, int32(0))
}
