package catalog_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/ingest/sources"
)

var sourceTests = map[string]func(*testing.T, *testCatalog){
	"files without a source": testFilesWithoutSource, "similar names without a source": testSimilarNamesWithoutSource,
	"found files stay found": testFoundFilesStayFound, "members learn nothing": testMembersLearnNothing, "invalid sources": testInvalidSources,
	"sent files": testSentFilesAreNotSentAgain, "renamed folders": testSourcesFollowFolders, "similar sources": testSimilarSources,
	"changed file": testChangedFileReplaces, "what is replaced": testWhatIsReplaced, "members": testSourcesOfMembers,
	"folders": testFoldersOfSources, "fingerprint without a source": testFingerprintWithoutSource,
	"hashes": testNewDateIsComparedByHash, "no hash": testFileWithoutHash, "parts": testPartsOfUploads, "doubts": testDoubtfulFilesStayBeside,
	"two logins": testTwoLoginsKeepTheirFiles, "doubts in a row": testDoubtsInARow, "missing": testMissingFileReturnsToItsPlace,
	"renamed originals": testRenamedOriginals, "renamed directories": testRenamedDirectories, "other moves": testMovesThatChangeNothing,
	"partly moved": testFoldersThatHaveNotMovedWhole, "unproven repair": testUnprovenFileRepairsNoLastCopy, "equal dates": testVersionsWithOneDate,
}

func TestSources(t *testing.T) {
	onBothDatabases(t, sourceTests)
}

// local returns a client's file with this content.
func local(source, content string) sources.File {
	sum, _ := fingerprint.Of(strings.NewReader(content), int64(len(content)))
	return sources.File{Source: source, Size: int64(len(content)), Fingerprint: sum}
}

var (
	isNew     = sources.Result{State: sources.New}
	isDeleted = sources.Result{State: sources.Deleted}
)

func present(f teleplay.File) sources.Result {
	return sources.Result{State: sources.Present, File: f.ID}
}
func changed(f teleplay.File) sources.Result {
	return sources.Result{State: sources.Changed, File: f.ID}
}
func changedButStays(f teleplay.File) sources.Result {
	return sources.Result{State: sources.Changed, File: f.ID, Stays: true}
}

func (tc *testCatalog) check(t *testing.T, user, folder int32, files ...sources.File) []sources.Result {
	t.Helper()
	return must(tc.Sources().Check(t.Context(), user, folder, files, false))(t)
}

func (tc *testCatalog) wantState(t *testing.T, user, folder int32, f sources.File, want sources.Result) {
	t.Helper()
	equal(t, tc.check(t, user, folder, f), []sources.Result{want})
}

// fromBot adds a file that has no source.
func (tc *testCatalog) fromBot(t *testing.T, user, folder int32, name, content string) teleplay.File {
	t.Helper()
	u := tc.upload(user, name)
	u.File.Folder, u.File.Size = folder, int64(len(content))
	return must(tc.AddFile(t.Context(), u))(t)
}

func testFilesWithoutSource(t *testing.T, tc *testCatalog) {
	films := tc.folder(t, tc.a, "Films", 0)
	deep, longName := tc.folder(t, tc.a, "Caf\u00e9  noir", films), strings.Repeat("語", 100)+".mkv"
	alien := tc.fromBot(t, tc.a, films, "Alien.mkv", "1")
	files, want := []sources.File{local("Films/Alien.mkv", "22"), local("Films/Aliens.mkv", "1"), local("Alien.mkv", "1"), local("Other/Alien.mkv", "1")},
		[]sources.Result{changed(alien), isNew, isNew, isNew}
	for _, c := range []struct {
		folder       int32
		name, source string
	}{
		{0, "top.mkv", "top.mkv"},
		{films, "Heat.MKV", "FILMS/heat.mkv"},
		{deep, "\u00c4rger.mkv", " Films /Cafe\u0301 noir/A\u0308rger.mkv"},
		{deep, "\u1112\u1161\u11ab.e\u0301e\u0301", "Films/Caf\u00e9  noir/\ud55c.\u00e9\u00e9"},
		{films, longName, "Films/" + longName},
		{films, " two\nlines ", "Films/ two\nlines "},
		{films, "DC.mp3", `Films/AC\DC.mp3`},
	} {
		files, want = append(files, local(c.source, "1")), append(want, present(tc.fromBot(t, tc.a, c.folder, c.name, "1")))
	}
	rev := tc.rev(t, tc.a)
	for range 2 { // the second check finds the recorded sources
		equal(t, tc.check(t, tc.a, 0, files...), want)
	}
	equal(t, tc.rev(t, tc.a), rev)
	equal(t, len(must(tc.Folders(t.Context(), tc.a, nil))(t)), 2)
	tc.wantState(t, tc.a, films, local("Alien.mkv", "1"), present(alien))
	tc.wantState(t, tc.a, films, local("Alien.mkv", "2"), changed(alien))
	tc.wantState(t, tc.a, films, sources.File{Source: "Alien.mkv", Size: 1}, present(alien))
}

func testSimilarNamesWithoutSource(t *testing.T, tc *testCatalog) {
	upper := tc.fromBot(t, tc.a, 0, "A.jpg", "1")
	equal(t, tc.check(t, tc.a, 0, local("a.jpg", "2"), local("A.jpg", "1"), local("A.jpg", "1")), []sources.Result{isNew, present(upper), present(upper)})
	tc.wantState(t, tc.a, 0, local("a.jpg", "2"), isNew)
	tc.fromBot(t, tc.a, 0, "B.jpg", "1")
	tc.wantState(t, tc.a, 0, local("b.jpg", "22"), isNew)
}

func testFoundFilesStayFound(t *testing.T, tc *testCatalog) {
	ctx, films, old := t.Context(), tc.folder(t, tc.a, "Films", 0), tc.folder(t, tc.a, "Old", 0)
	moved, trashed := tc.fromBot(t, tc.a, films, "moved.mkv", "1"), tc.fromBot(t, tc.a, films, "trashed.mkv", "1")
	tc.fromBot(t, tc.a, tc.folder(t, tc.a, "Older", old), "x.mkv", "1")
	ok(t, tc.TrashFile(ctx, tc.a, trashed.ID))
	ok(t, tc.TrashFolder(ctx, tc.a, old, nil))
	files := []sources.File{local("Films/moved.mkv", "1"), local("Films/trashed.mkv", "1"), local("Old/Older/x.mkv", "1"), local("Films/trashed.mkv", "22")}
	want := []sources.Result{present(moved), isDeleted, isDeleted, isNew}
	equal(t, tc.check(t, tc.a, 0, files...), want)
	must(tc.ChangeFile(ctx, tc.a, moved.ID, teleplay.FileChange{Name: ptr("other"), Folder: ptr[int32](0)}))(t)
	must(tc.ChangeFolder(ctx, tc.a, films, teleplay.FolderChange{Name: ptr("Movies")}))(t)
	ok(t, tc.EmptyTrash(ctx, tc.a))
	equal(t, tc.check(t, tc.a, 0, files...), want)
}

func testMembersLearnNothing(t *testing.T, tc *testCatalog) {
	ctx, private := t.Context(), tc.folder(t, tc.a, "Private", 0)
	family := tc.folder(t, tc.a, "Family", private)
	film, trashed := tc.fromBot(t, tc.a, family, "a.mkv", "1"), tc.fromBot(t, tc.a, family, "trashed.mkv", "1")
	tc.fromBot(t, tc.a, private, "secret.mkv", "1")
	ok(t, tc.TrashFile(ctx, tc.a, trashed.ID))
	tc.wantState(t, tc.b, 0, local("Family/a.mkv", "1"), isNew)
	ok(t, tc.SetShares(ctx, tc.a, family, []teleplay.Share{{}}))
	equal(t, tc.check(t, tc.b, 0, local("Family/a.mkv", "2"), local("Family/trashed.mkv", "1"), local("Private/secret.mkv", "1"), local("Private/Family/a.mkv", "1")),
		[]sources.Result{present(film), isNew, isNew, isNew})
	other := tc.fromBot(t, tc.a, family, "b.mkv", "1")
	tc.wantState(t, tc.b, family, local("b.mkv", "22"), changedButStays(other))
	tc.wantState(t, tc.a, family, local("a.mkv", "1"), present(film)) // the member's fingerprint does not count for the owner
	for _, folder := range []int32{private, 77} {
		_, err := tc.Sources().Check(ctx, tc.b, folder, nil, false)
		wantErr(t, err, teleplay.ErrNotFound, "")
	}
	must(tc.ChangeFile(ctx, tc.a, film.ID, teleplay.FileChange{Folder: &private}))(t)
	equal(t, tc.check(t, tc.b, family, local("a.mkv", "2"), local("a.mkv", "33")), []sources.Result{isDeleted, isNew})
}

func testInvalidSources(t *testing.T, tc *testCatalog) {
	for _, source := range []string{"", "/a", "a/", "a//b", "../a", "a/./b", "a/.."} {
		_, err := tc.Sources().Check(t.Context(), tc.a, 0, []sources.File{local(source, "1")}, false)
		wantErr(t, err, teleplay.ErrInvalid, "")
	}
	tc.fromBot(t, tc.a, tc.folder(t, tc.a, "a", 0), "b", "1")
	for _, source := range []string{strings.Repeat("a/", 101) + "b", strings.Repeat("a", 5000), "a/\x00/\xff", "a/\xff\x00", `a/"',\`, " / "} {
		tc.wantState(t, tc.a, 0, local(source, "1"), isNew)
	}
	equal(t, len(tc.check(t, tc.a, 0)), 0)
}
