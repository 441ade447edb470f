package store_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
)

func setReadsAs(t *testing.T, tc *catalogtest.Catalog, f teleplay.File, readsAs string) {
	t.Helper()
	tc.InTransaction(t, func(tx *store.Tx) error { return tx.SetReadsAs(f.ID, readsAs) })
}

func addReadAs(t *testing.T, tc *catalogtest.Catalog, kind teleplay.FileKind, name, readsAs string) teleplay.File {
	t.Helper()
	u := tc.NextUpload(tc.A, name)
	u.File.Kind, u.ReadsAs = kind, readsAs
	return check.Must(tc.AddFile(t.Context(), u))(t)
}

func TestReadsAsOfFilm(t *testing.T) { catalogtest.Run(t, testReadsAsOfFilm) }

func testReadsAsOfFilm(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	film := addReadAs(t, tc, teleplay.Video, "rip.mp4", "Glasroad (2017).mp4")
	tc.AddAt(t, tc.A, "rip.en.srt")
	id := tc.WorkID(t, film)
	found := func() []int {
		return []int{check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Search: "harbour"}))(t).Total,
			len(check.Must(tc.WorkLists.List(ctx, tc.A, works.Query{Search: "harbour"}))(t).Works)}
	}
	check.Equal(t, found(), []int{0, 0})
	setReadsAs(t, tc, film, "Harbour (2017).mp4")
	check.Equal(t, found(), []int{1, 1})

	poster := addReadAs(t, tc, teleplay.Image, "photo.jpg", "Harbour (2017)-poster.jpg")
	check.Must(tc.ChangeFile(ctx, tc.A, film.ID, teleplay.FileChange{Name: &film.Name, Folder: new(tc.NewFolder(t, tc.A, "Club", 0)), WithSubtitles: true}))(t)
	check.Equal(t, check.Must(tc.File(ctx, tc.A, poster.ID))(t).Name, "photo.jpg")
	tc.RestoreItself(t)
	check.Equal(t, tc.StoredWorks(t, tc.A), map[string]string{"film Harbour 2017": "artwork subtitle version"})

	tc.RenameTo(t, film, "Heat (1995).mp4")
	setReadsAs(t, tc, film, "Harbour (2018).mp4")
	check.Equal(t, tc.StoredWorks(t, tc.A), map[string]string{"film Heat 1995": "artwork subtitle version"})
	check.Equal(t, tc.WorkID(t, film), id)
	check.Equal(t, found(), []int{0, 0})
}

func TestReadsAsDecidesNext(t *testing.T) { catalogtest.Run(t, testReadsAsDecidesNext) }

func testReadsAsDecidesNext(t *testing.T, tc *catalogtest.Catalog) {
	for _, names := range [][2]string{{"Dark S01E09.mp4", "Dark S02E01.mp4"}, {"Cars (2006).mp4", "Cars 2 (2011).mp4"}} {
		second, first := addReadAs(t, tc, teleplay.Video, "video.mp4", names[1]), addReadAs(t, tc, teleplay.Video, "video.mp4", names[0])
		tc.AddAt(t, tc.A, names[0]+".srt")
		check.Equal(t, check.Must(tc.Next(t.Context(), tc.A, first.ID))(t).ID, second.ID)
		check.Equal(t, len(check.Must(tc.Subtitles(t.Context(), tc.A, first.ID))(t)), 1)
		check.Equal(t, len(check.Must(tc.Subtitles(t.Context(), tc.A, second.ID))(t)), 0)
	}
}

func TestReadsAsOfPieces(t *testing.T) { catalogtest.Run(t, testReadsAsOfPieces) }

func testReadsAsOfPieces(t *testing.T, tc *catalogtest.Catalog) {
	first := tc.SentPiece(1, "rip.mkv.001", 9)
	first.ReadsAs = "Heat (1995).mkv"
	check.Must(tc.AddFile(t.Context(), first))(t)
	joined := check.Must(tc.AddFile(t.Context(), tc.SentPiece(2, "rip.mkv.002", 4)))(t)
	check.Equal(t, tc.StoredWorks(t, tc.A), map[string]string{"film Heat 1995": "version"})
	pieces := check.Must(tc.SegmentSets.Separate(t.Context(), tc.A, joined.ID))(t)
	check.Must(tc.SegmentSets.Join(t.Context(), tc.A, pieces[0].ID, 2))(t)
	check.Equal(t, tc.StoredWorks(t, tc.A), map[string]string{"film Heat 1995": "version"})
}

// A new caption lowers no age, and the rating of another film does not open a video to the child.
func TestAgeAfterNewCaption(t *testing.T) {
	catalogtest.RunOnSQLite(t, catalogtest.WithChild(testAgeAfterNewCaption))
}

func testAgeAfterNewCaption(n *catalogtest.Library) {
	const rated, unrated, mild = "Kids/Set (2007).mp4", "Club/Saw (2004).mp4", "Club/Bambi (1942).mkv"
	n.Add(rated, "Kids/Set (2007).nfo=R", unrated, mild, "Club/Bambi (1942).nfo=G")
	for _, readsAs := range []string{"scary one.mp4", "Bambi.mp4", "Bambi (1942) 720p.mp4", ""} {
		setReadsAs(n.T, n.Catalog, n.Added[unrated], readsAs)
		n.Sees(mild)
	}
	n.Purge("Kids/Set (2007).nfo")
	setReadsAs(n.T, n.Catalog, n.Added[rated], "scary one.mp4")
	n.Sees(mild)
	setReadsAs(n.T, n.Catalog, n.Added[rated], "Bambi (1942) 720p.mp4")
	n.Sees() // two works that merge get the stricter age, as after a rename
}
