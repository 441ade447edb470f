package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest/sources"
)

func moved(r sources.Result) sources.Result {
	r.Moved = true
	return r
}

func testRenamedOriginals(t *testing.T, tc *testCatalog) {
	o := originalOf("TV/E01 - TBA.mkv", 1)
	f, renamed := tc.sendWithoutDoubt(t, o), o.movedTo("TV/E01 - Arrival.mkv", "")
	unexplained, offered := renamed, isNew
	unexplained.MovedFrom, offered.Earlier = "", []sources.Earlier{{Source: o.Source, Path: o.Path, File: f.ID}}
	tc.wantState(t, tc.a, 0, unexplained.File, offered)
	tc.wantState(t, tc.a, 0, renamed.from(2).hashed(), isNew)
	tc.wantState(t, tc.a, 0, renamed.File, moved(needingHash(hashedPresent(f))))
	tc.wantState(t, tc.a, 0, renamed.changedBetweenSamples(1).hashed(), offered)
	equal(t, must(tc.Sources().Check(t.Context(), tc.a, 0, []sources.File{renamed.hashed()}, true))(t), []sources.Result{moved(hashedPresent(f))})
	tc.wantPaths(t, tc.a, o.Source)

	tc.wantState(t, tc.a, 0, renamed.hashed(), moved(hashedPresent(f)))
	tc.wantState(t, tc.a, 0, unexplained.File, hashedPresent(f))
	next := originalOf(o.Source, 2)
	second := tc.sendWithoutDoubt(t, next)
	tc.wantPaths(t, tc.a, o.Source, renamed.Source)

	// Both swap their names, and then one moves to a new directory.
	renamed, next = renamed.movedTo(o.Source, ""), next.movedTo(renamed.Source, "")
	equal(t, tc.check(t, tc.a, 0, renamed.hashed(), next.hashed()), []sources.Result{moved(hashedPresent(f)), moved(hashedPresent(second))})
	equal(t, must(tc.File(t.Context(), tc.a, f.ID))(t).Name, "E01 - TBA.mkv")
	tc.wantState(t, tc.a, 0, next.movedTo("Old/S1/1.mkv", "").hashed(), moved(hashedPresent(second)))
	tc.wantPaths(t, tc.a, o.Source, "Old/S1/1.mkv")
	tc.wantTrash(t)
}

func testRenamedDirectories(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	one, two := originalOf("TV/Bay/S1/1.mkv", 1), originalOf("TV/Bay/S1/2.mkv", 2)
	first, second := tc.sendWithoutDoubt(t, one), tc.sendWithoutDoubt(t, two)
	one, two = one.movedTo("TV/Bay (2021)/S1/1.mkv", "TV/Bay"), two.movedTo("TV/Bay (2021)/S1/Two.mkv", "TV/Bay")
	equal(t, tc.check(t, tc.a, 0, one.hashed(), two.hashed()), []sources.Result{moved(hashedPresent(first)), moved(hashedPresent(second))})
	equal(t, must(tc.File(ctx, tc.a, second.ID))(t).Folder, second.Folder)
	equal(t, len(must(tc.Folders(ctx, tc.a, nil))(t)), 3)
	tc.sendWithoutDoubt(t, originalOf("TV/Bay/S1/1.mkv", 3)) // a new directory with the old name
	tc.wantPaths(t, tc.a, one.Source, two.Source, "TV/Bay/S1/1.mkv")

	// A shared folder keeps its name and its files, and gets nothing from the new directory.
	photo := originalOf("Family/1.jpg", 4)
	shared := tc.sendWithoutDoubt(t, photo)
	ok(t, tc.SetShares(ctx, tc.a, shared.Folder, []teleplay.Share{{}}))
	photo = photo.movedTo("Private/1.jpg", "Family")
	tc.wantState(t, tc.a, 0, photo.hashed(), moved(hashedPresent(shared)))
	tc.sendWithoutDoubt(t, originalOf("Private/2.jpg", 5))
	tc.wantState(t, tc.a, 0, photo.File, hashedPresent(shared))
	tc.wantPaths(t, tc.b, "Family/1.jpg")
}

func testMovesThatChangeNothing(t *testing.T, tc *testCatalog) {
	ctx, seen := t.Context(), tc.folder(t, tc.a, "Seen", 0)
	arranged, deleted := originalOf("Films/a.mkv", 1), originalOf("Films/b.mkv", 2)
	f := tc.sendWithoutDoubt(t, arranged)
	must(tc.ChangeFile(ctx, tc.a, f.ID, teleplay.FileChange{Name: ptr("Alien.mkv"), Folder: &seen}))(t)
	ok(t, tc.PurgeFile(ctx, tc.a, tc.sendWithoutDoubt(t, deleted).ID))
	arranged, deleted = arranged.movedTo("New/A/x.mkv", ""), deleted.movedTo("New/B/y.mkv", "")
	want := []sources.Result{hashedPresent(f), {State: sources.Deleted, HasHash: true}}
	equal(t, tc.check(t, tc.a, 0, arranged.hashed(), deleted.hashed()), []sources.Result{moved(want[0]), moved(want[1])})
	equal(t, tc.check(t, tc.a, 0, arranged.File, deleted.File), want)
	tc.wantPaths(t, tc.a, "Seen/Alien.mkv")
	equal(t, len(must(tc.Folders(ctx, tc.a, nil))(t)), 2)

	// The file keeps its kind in the library, so one that becomes another kind is sent.
	tc.wantState(t, tc.a, 0, arranged.movedTo("New/A/x.jpg", "").hashed(), isNew)

	// A member cannot rename what belongs to the folder's owner.
	ok(t, tc.SetShares(ctx, tc.a, seen, []teleplay.Share{{CanAdd: true}}))
	ofMember := originalOf("Seen/c.mkv", 3)
	f, _ = tc.sendOriginal(t, tc.b, ofMember)
	tc.wantState(t, tc.b, 0, ofMember.movedTo("Seen/d.mkv", "").hashed(), moved(hashedPresent(f)))
	tc.wantPaths(t, tc.a, "Seen/Alien.mkv", "Seen/c.mkv")
}

func testFoldersThatHaveNotMovedWhole(t *testing.T, tc *testCatalog) {
	// Another download has the same small file.
	note := originalOf("Alien/note.txt", 1).with([]byte("thanks"), 1)
	tc.sendWithoutDoubt(t, originalOf("Alien/1.mkv", 1))
	tc.wantState(t, tc.a, 0, note.movedTo("Heat/note.txt", "Alien").File, isNew)
	tc.sendWithoutDoubt(t, note)
	tc.check(t, tc.a, 0, note.movedTo("Heat/note.txt", "Alien").File)
	tc.sendWithoutDoubt(t, originalOf("Heat/1.mkv", 2))
	tc.wantPaths(t, tc.a, "Alien/1.mkv", "Heat/note.txt", "Heat/1.mkv")

	// Another login, or another disk of this one, still has the old directory.
	for login, dir := range map[int32]string{2: "Bay", 1: "Cove"} {
		film, other := originalOf(dir+"/1.mkv", 3), originalOf(dir+"/2.mkv", 4).with([]byte("short"), 4).from(login)
		tc.sendWithoutDoubt(t, film)
		f := tc.sendWithoutDoubt(t, other)
		tc.check(t, tc.a, 0, film.movedTo(dir+" (2021)/1.mkv", dir).hashed())
		equal(t, tc.check(t, tc.a, 0, other.File)[0].File, f.ID)
		tc.wantState(t, tc.a, 0, other.File, hashedPresent(f))
	}
	tc.wantPaths(t, tc.a, "Alien/1.mkv", "Heat/note.txt", "Heat/1.mkv", "Bay (2021)/1.mkv", "Bay/2.mkv", "Cove (2021)/1.mkv", "Cove (2021)/2.mkv")
}
