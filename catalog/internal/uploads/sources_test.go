package uploads_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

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

func checkSources(t *testing.T, tc *catalogtest.Catalog, user, folder int32, files ...sources.File) []sources.Result {
	t.Helper()
	return check.Must(tc.Sources.Check(t.Context(), user, folder, files, false))(t)
}

func wantState(t *testing.T, tc *catalogtest.Catalog, user, folder int32, f sources.File, want sources.Result) {
	t.Helper()
	check.Equal(t, checkSources(t, tc, user, folder, f), []sources.Result{want})
}

// addFromBot adds a file that has no source.
func addFromBot(t *testing.T, tc *catalogtest.Catalog, user, folder int32, name, content string) teleplay.File {
	t.Helper()
	u := tc.NextUpload(user, name)
	u.File.Folder, u.File.Size = folder, int64(len(content))
	return check.Must(tc.AddFile(t.Context(), u))(t)
}

func TestFilesWithoutSource(t *testing.T) { catalogtest.Run(t, testFilesWithoutSource) }

func testFilesWithoutSource(t *testing.T, tc *catalogtest.Catalog) {
	films := tc.NewFolder(t, tc.A, "Films", 0)
	deep, longName := tc.NewFolder(t, tc.A, "Caf\u00e9  noir", films), strings.Repeat("語", 100)+".mkv"
	alien := addFromBot(t, tc, tc.A, films, "Alien.mkv", "1")
	files, want := []sources.File{catalogtest.Original("Films/Alien.mkv", "22"), catalogtest.Original("Films/Aliens.mkv", "1"),
		catalogtest.Original("Alien.mkv", "1"), catalogtest.Original("Other/Alien.mkv", "1")},
		[]sources.Result{doubted(changed(alien), sources.OtherPath), isNew, isNew, isNew}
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
		files, want = append(files, catalogtest.Original(c.source, "1")), append(want, present(addFromBot(t, tc, tc.A, c.folder, c.name, "1")))
	}
	rev := tc.RevOf(t, tc.A)
	for range 2 { // the second check finds the recorded sources
		check.Equal(t, checkSources(t, tc, tc.A, 0, files...), want)
	}
	check.Equal(t, tc.RevOf(t, tc.A), rev)
	check.Equal(t, len(check.Must(tc.Folders(t.Context(), tc.A, nil))(t)), 2)
	wantState(t, tc, tc.A, films, catalogtest.Original("Alien.mkv", "1"), present(alien))
	wantState(t, tc, tc.A, films, catalogtest.Original("Alien.mkv", "2"), doubted(changed(alien), sources.Unidentified))
	wantState(t, tc, tc.A, films, sources.File{Source: "Alien.mkv", Size: 1}, present(alien))
}

func TestSimilarNamesWithoutSource(t *testing.T) { catalogtest.Run(t, testSimilarNamesWithoutSource) }

func testSimilarNamesWithoutSource(t *testing.T, tc *catalogtest.Catalog) {
	upper := addFromBot(t, tc, tc.A, 0, "A.jpg", "1")
	check.Equal(t, checkSources(t, tc, tc.A, 0, catalogtest.Original("a.jpg", "2"), catalogtest.Original("A.jpg", "1"), catalogtest.Original("A.jpg", "1")),
		[]sources.Result{isNew, present(upper), present(upper)})
	wantState(t, tc, tc.A, 0, catalogtest.Original("a.jpg", "2"), isNew)
	addFromBot(t, tc, tc.A, 0, "B.jpg", "1")
	wantState(t, tc, tc.A, 0, catalogtest.Original("b.jpg", "22"), isNew)
}

func TestFoundFilesStayFound(t *testing.T) { catalogtest.Run(t, testFoundFilesStayFound) }

func testFoundFilesStayFound(t *testing.T, tc *catalogtest.Catalog) {
	ctx, films, old := t.Context(), tc.NewFolder(t, tc.A, "Films", 0), tc.NewFolder(t, tc.A, "Old", 0)
	moved, trashed := addFromBot(t, tc, tc.A, films, "moved.mkv", "1"), addFromBot(t, tc, tc.A, films, "trashed.mkv", "1")
	addFromBot(t, tc, tc.A, tc.NewFolder(t, tc.A, "Older", old), "x.mkv", "1")
	check.OK(t, tc.TrashFile(ctx, tc.A, trashed.ID))
	check.OK(t, tc.TrashFolder(ctx, tc.A, old, nil))
	files := []sources.File{catalogtest.Original("Films/moved.mkv", "1"), catalogtest.Original("Films/trashed.mkv", "1"),
		catalogtest.Original("Old/Older/x.mkv", "1"), catalogtest.Original("Films/trashed.mkv", "22")}
	want := []sources.Result{present(moved), isDeleted, isDeleted, isNew}
	check.Equal(t, checkSources(t, tc, tc.A, 0, files...), want)
	check.Must(tc.ChangeFile(ctx, tc.A, moved.ID, teleplay.FileChange{Name: new("other"), Folder: new(int32(0))}))(t)
	check.Must(tc.ChangeFolder(ctx, tc.A, films, teleplay.FolderChange{Name: new("Movies")}))(t)
	check.OK(t, tc.EmptyTrash(ctx, tc.A))
	check.Equal(t, checkSources(t, tc, tc.A, 0, files...), want)
}

func TestMembersLearnNothing(t *testing.T) { catalogtest.Run(t, testMembersLearnNothing) }

func testMembersLearnNothing(t *testing.T, tc *catalogtest.Catalog) {
	ctx, private := t.Context(), tc.NewFolder(t, tc.A, "Private", 0)
	family := tc.NewFolder(t, tc.A, "Family", private)
	film, trashed := addFromBot(t, tc, tc.A, family, "a.mkv", "1"), addFromBot(t, tc, tc.A, family, "trashed.mkv", "1")
	addFromBot(t, tc, tc.A, private, "secret.mkv", "1")
	check.OK(t, tc.TrashFile(ctx, tc.A, trashed.ID))
	wantState(t, tc, tc.B, 0, catalogtest.Original("Family/a.mkv", "1"), isNew)
	check.OK(t, tc.SetShares(ctx, tc.A, family, []teleplay.Share{{}}))
	check.Equal(t, checkSources(t, tc, tc.B, 0, catalogtest.Original("Family/a.mkv", "2"), catalogtest.Original("Family/trashed.mkv", "1"),
		catalogtest.Original("Private/secret.mkv", "1"), catalogtest.Original("Private/Family/a.mkv", "1")),
		[]sources.Result{present(film), isNew, isNew, isNew})
	other := addFromBot(t, tc, tc.A, family, "b.mkv", "1")
	wantState(t, tc, tc.B, family, catalogtest.Original("b.mkv", "22"), changedButStays(other))
	wantState(t, tc, tc.A, family, catalogtest.Original("a.mkv", "1"), present(film)) // the member's fingerprint does not count for the owner
	for _, folder := range []int32{private, 77} {
		_, err := tc.Sources.Check(ctx, tc.B, folder, nil, false)
		check.Error(t, err, teleplay.ErrNotFound, "")
	}
	check.Must(tc.ChangeFile(ctx, tc.A, film.ID, teleplay.FileChange{Folder: &private}))(t)
	check.Equal(t, checkSources(t, tc, tc.B, family, catalogtest.Original("a.mkv", "2"), catalogtest.Original("a.mkv", "33")),
		[]sources.Result{isDeleted, isNew})
}

func TestInvalidSources(t *testing.T) { catalogtest.Run(t, testInvalidSources) }

func testInvalidSources(t *testing.T, tc *catalogtest.Catalog) {
	for _, source := range []string{"", "/a", "a/", "a//b", "../a", "a/./b", "a/.."} {
		_, err := tc.Sources.Check(t.Context(), tc.A, 0, []sources.File{catalogtest.Original(source, "1")}, false)
		check.Error(t, err, teleplay.ErrInvalid, "")
	}
	addFromBot(t, tc, tc.A, tc.NewFolder(t, tc.A, "a", 0), "b", "1")
	for _, source := range []string{strings.Repeat("a/", 101) + "b", strings.Repeat("a", 5000), "a/\x00/\xff", "a/\xff\x00", `a/"',\`, " / "} {
		wantState(t, tc, tc.A, 0, catalogtest.Original(source, "1"), isNew)
	}
	check.Equal(t, len(checkSources(t, tc, tc.A, 0)), 0)
}
