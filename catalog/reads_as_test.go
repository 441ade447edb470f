package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/works"
)

func TestReadsAs(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){"film": testReadsAsOfFilm, "next": testReadsAsDecidesNext, "pieces": testReadsAsOfPieces})
}

func (tc *testCatalog) setReadsAs(t *testing.T, f teleplay.File, readsAs string) {
	t.Helper()
	tc.inTransaction(t, func(tx *store.Tx) error { return tx.SetReadsAs(f.ID, readsAs) })
}

func (tc *testCatalog) addReadAs(t *testing.T, kind teleplay.FileKind, name, readsAs string) teleplay.File {
	t.Helper()
	u := tc.upload(tc.a, name)
	u.File.Kind, u.ReadsAs = kind, readsAs
	return must(tc.AddFile(t.Context(), u))(t)
}

func testReadsAsOfFilm(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	film := tc.addReadAs(t, teleplay.Video, "rip.mp4", "Glasroad (2017).mp4")
	tc.addAt(t, tc.a, "rip.en.srt")
	id := tc.workID(t, film)
	found := func() []int {
		return []int{must(tc.Files(ctx, tc.a, teleplay.FileQuery{Search: "harbour"}))(t).Total,
			len(must(tc.WorkLists().List(ctx, tc.a, works.Query{Search: "harbour"}))(t).Works)}
	}
	equal(t, found(), []int{0, 0})
	tc.setReadsAs(t, film, "Harbour (2017).mp4")
	equal(t, found(), []int{1, 1})

	poster := tc.addReadAs(t, teleplay.Image, "photo.jpg", "Harbour (2017)-poster.jpg")
	must(tc.ChangeFile(ctx, tc.a, film.ID, teleplay.FileChange{Name: &film.Name, Folder: new(tc.folder(t, tc.a, "Club", 0)), WithSubtitles: true}))(t)
	equal(t, must(tc.File(ctx, tc.a, poster.ID))(t).Name, "photo.jpg")
	tc.restoreItself(t)
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"film Harbour 2017": "artwork subtitle version"})

	tc.renameTo(t, film, "Heat (1995).mp4")
	tc.setReadsAs(t, film, "Harbour (2018).mp4")
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"film Heat 1995": "artwork subtitle version"})
	equal(t, tc.workID(t, film), id)
	equal(t, found(), []int{0, 0})
}

func testReadsAsDecidesNext(t *testing.T, tc *testCatalog) {
	for _, names := range [][2]string{{"Dark S01E09.mp4", "Dark S02E01.mp4"}, {"Cars (2006).mp4", "Cars 2 (2011).mp4"}} {
		second, first := tc.addReadAs(t, teleplay.Video, "video.mp4", names[1]), tc.addReadAs(t, teleplay.Video, "video.mp4", names[0])
		tc.addAt(t, tc.a, names[0]+".srt")
		equal(t, must(tc.Next(t.Context(), tc.a, first.ID))(t).ID, second.ID)
		equal(t, len(must(tc.Subtitles(t.Context(), tc.a, first.ID))(t)), 1)
		equal(t, len(must(tc.Subtitles(t.Context(), tc.a, second.ID))(t)), 0)
	}
}

func testReadsAsOfPieces(t *testing.T, tc *testCatalog) {
	first := tc.sentPiece(1, "rip.mkv.001", 9)
	first.ReadsAs = "Heat (1995).mkv"
	must(tc.AddFile(t.Context(), first))(t)
	joined := must(tc.AddFile(t.Context(), tc.sentPiece(2, "rip.mkv.002", 4)))(t)
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"film Heat 1995": "version"})
	pieces := must(tc.SegmentSets().Separate(t.Context(), tc.a, joined.ID))(t)
	must(tc.SegmentSets().Join(t.Context(), tc.a, pieces[0].ID, 2))(t)
	equal(t, tc.storedWorks(t, tc.a), map[string]string{"film Heat 1995": "version"})
}

// A new caption lowers no age, and the rating of another film does not open a video to the child.
func testAgeAfterNewCaption(n *childLibrary) {
	const rated, unrated, mild = "Kids/Set (2007).mp4", "Club/Saw (2004).mp4", "Club/Bambi (1942).mkv"
	n.add(rated, "Kids/Set (2007).nfo=R", unrated, mild, "Club/Bambi (1942).nfo=G")
	for _, readsAs := range []string{"scary one.mp4", "Bambi.mp4", "Bambi (1942) 720p.mp4", ""} {
		n.setReadsAs(n.t, n.files[unrated], readsAs)
		n.sees(mild)
	}
	n.purge("Kids/Set (2007).nfo")
	n.setReadsAs(n.t, n.files[rated], "scary one.mp4")
	n.sees(mild)
	n.setReadsAs(n.t, n.files[rated], "Bambi (1942) 720p.mp4")
	n.sees() // two works that merge get the stricter age, as after a rename
}
