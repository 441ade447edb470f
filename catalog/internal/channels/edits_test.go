package channels_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// postOfDocument is ChannelPost for another document with the same size.
func postOfDocument(id int32, name string, size, document int64) attach.Post {
	p := catalogtest.ChannelPost(id, name, size)
	p.Media.Document, p.File.Document = document, document
	return p
}

func TestEditEndsLinks(t *testing.T) { catalogtest.Run(t, testEditEndsLinks) }

func testEditEndsLinks(t *testing.T, tc *catalogtest.Catalog) {
	ctx, c := t.Context(), tc.AttachChannel(t)
	c.Post(catalogtest.ChannelPost(1, "Tide (2020).mkv", 5))
	f := c.Want("Tide (2020).mkv")[0]
	check.Must(tc.AddLink(ctx, tc.SampleLink("link", tc.A, f.ID, 0)))(t)
	check.Must(tc.ShareFile(ctx, tc.SampleLink("shared", tc.A, f.ID, 0), false))(t)
	check.Must(tc.SaveProgress(ctx, tc.A, f.ID, teleplay.ProgressUpdate{Position: 600, Duration: 6000}))(t)
	c.Post(catalogtest.ChannelPost(1, "Tide (2021).mkv", 5))
	check.Equal(t, len(check.Must(tc.Links(ctx, tc.A))(t)), 2)

	c.Post(catalogtest.ChannelPost(1, "Gale (2006).mkv", 7))
	check.Equal(t, c.Want("Gale (2006).mkv")[0].ID, f.ID)
	check.Equal(t, tc.ViewOfWork(t, f).Title, "Gale")
	check.Equal(t, tc.StoredNumber(t, `SELECT file_id FROM watch_progress WHERE position = 600`), f.ID)
	check.Equal(t, len(check.Must(tc.Links(ctx, tc.A))(t)), 0)
}

func TestEditOfKeptFile(t *testing.T) { catalogtest.Run(t, testEditOfKeptFile) }

func testEditOfKeptFile(t *testing.T, tc *catalogtest.Catalog) {
	ctx, c := t.Context(), tc.AttachChannel(t)
	film, tax := catalogtest.ChannelPost(1, "Wedding.mp4", 5), catalogtest.ChannelPost(1, "Tax.pdf", 7)
	c.Post(film)
	f := c.Want("Wedding.mp4")[0]
	tc.Keep(t, tc.A, athome.Target{File: f.ID})
	check.Must(tc.AddLink(ctx, tc.SampleLink("link", tc.A, f.ID, 0)))(t)
	c.Post(tax)
	check.Equal(t, check.Must(tc.Link(ctx, []byte("link")))(t).File, f.ID)
	for _, before := range []func(){
		func() {},
		func() { c.Post(catalogtest.ChannelPost(1, "Tax.pdf", 8)) },
		func() { tc.RestoreItself(t); c.Part = tc.Channels },
		func() { c.Detach(); c = tc.AttachChannel(t) },
	} {
		before()
		c.Post(tax)
		check.Equal(t, c.Want("Tax.pdf", "Wedding.mp4")[0].Size, int64(7))
		c.WantSame(f, true)
	}
	catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE noted_machines SET reported = true`) // since the restore, each file has counted as kept
	c.Post(film)
	c.Want("Wedding.mp4")
	c.WantSame(f, false)
}

// The post of a file that was sent to the storage channel still has its second file, or gets one.
func TestEditOfSentFile(t *testing.T) { catalogtest.Run(t, testEditOfSentFile) }

func testEditOfSentFile(t *testing.T, tc *catalogtest.Catalog) {
	c := tc.AttachChannel(t)
	c.Post(catalogtest.ChannelPost(1, "a", 5), catalogtest.ChannelPost(2, "b", 6), catalogtest.ChannelPost(3, "c", 7))
	files := c.Want("a", "b", "c")
	tc.Keep(t, tc.A, athome.Target{File: files[0].ID})
	c.Post(catalogtest.ChannelPost(1, "second", 8))
	for i, f := range files {
		c.MoveToStorage(f, int32(i+1))
	}
	for range 2 {
		c.Post(catalogtest.ChannelPost(1, "x", 9), catalogtest.ChannelPost(2, "y", 10), catalogtest.ChannelPost(3, "c", 7))
		c.Want("a", "b", "c", "x", "y")
		c.Detach()
		c.Want("a", "b", "c")
		c = tc.AttachChannel(t)
	}
}

func TestEditAfterShare(t *testing.T) { catalogtest.Run(t, testEditAfterShare) }

func testEditAfterShare(t *testing.T, tc *catalogtest.Catalog) {
	c, shared := tc.AttachChannel(t), tc.NewFolder(t, tc.B, "Family", 0)
	c.Post(catalogtest.ChannelPost(1, "Toon.mkv", 5))
	tc.Share(t, tc.B, shared, teleplay.Share{CanAdd: true})
	given := check.Must(tc.ChangeFile(t.Context(), tc.A, c.Want("Toon.mkv")[0].ID, teleplay.FileChange{Folder: &shared}))(t)
	tc.Share(t, tc.B, shared)
	c.Post(catalogtest.ChannelPost(1, "Rude.mkv", 5))
	c.WantSame(given, false)
	c.Post(catalogtest.ChannelPost(1, "Gore.mkv", 6))
	c.WantSame(given, true)
	check.Equal(t, c.Want("Gore.mkv")[0].Folder, c.Folder)
	c.Post(catalogtest.ChannelPost(1, "Toon.mkv", 5))
	c.WantSame(given, false)
	c.Want()
}

func postPieces(c catalogtest.Attached) teleplay.File {
	c.T.Helper()
	c.Post(postOfDocument(1, "a.mkv.001", 9000, 1), postOfDocument(2, "a.mkv.002", 9000, 2), postOfDocument(3, "a.mkv.003", 500, 3))
	return c.Want("a.mkv")[0]
}

func TestEditToWrongPiece(t *testing.T) { catalogtest.Run(t, testEditToWrongPiece) }

func testEditToWrongPiece(t *testing.T, tc *catalogtest.Catalog) {
	c := tc.AttachChannel(t)
	f := postPieces(c)
	for _, p := range []attach.Post{
		catalogtest.ChannelPost(2, "readme.txt", 7), catalogtest.ChannelPost(2, "b.mkv.002", 9000), catalogtest.ChannelPost(2, "a.mkv.002", 8000),
		catalogtest.ChannelPost(1, "a.mkv.002", 9000), catalogtest.ChannelPost(3, "a.mkv.003", 9000), catalogtest.ChannelPost(3, "a.mkv.004", 500),
	} {
		c.Post(p)
		c.Post(p)
		c.Want("a.mkv", p.Media.FileName)
		c.WantSame(f, true)
		postPieces(c)
		c.WantSame(f, false)
	}
	c.Post(catalogtest.ChannelPost(2, "readme.txt", 7))
	c.Post(postOfDocument(2, "a.mkv.002", 9000, 22))
	got := c.Want("a.mkv")[0]
	check.Equal(t, []any{got.ID, got.Segments[1].Document, got.Missing.IsZero()}, []any{f.ID, int64(22), true})
}

func TestPiecesPostedAgain(t *testing.T) { catalogtest.Run(t, testPiecesPostedAgain) }

func testPiecesPostedAgain(t *testing.T, tc *catalogtest.Catalog) {
	ctx, c := t.Context(), tc.AttachChannel(t)
	f := postPieces(c)
	check.Must(tc.AddLink(ctx, tc.SampleLink("link", tc.A, f.ID, 0)))(t)
	wantWhole := func(links int, messages ...int32) {
		t.Helper()
		f = check.Must(tc.File(ctx, tc.A, f.ID))(t)
		c.Want("a.mkv")
		check.Equal(t, []any{f.Missing.IsZero(), len(check.Must(tc.Links(ctx, tc.A))(t))}, []any{true, links})
		for i, s := range f.Segments {
			check.Equal(t, s.Address.Message, messages[i])
		}
	}
	c.Post(postOfDocument(4, "a.mkv.002", 9000, 2))
	c.Apply(attach.Batch{Deleted: []int32{2}})
	wantWhole(1, 1, 4, 3)

	c.Apply(attach.Batch{Deleted: []int32{1, 3}, Posts: []attach.Post{postOfDocument(5, "a.mkv.003", 500, 33)}})
	c.WantSame(f, true)
	c.Post(postOfDocument(6, "a.mkv.001", 9000, 11))
	wantWhole(0, 6, 4, 5)

	// The pieces of another film with this name stay together.
	c.Apply(attach.Batch{Deleted: []int32{4}})
	c.Post(postOfDocument(7, "a.mkv.001", 9000, 7))
	c.Post(postOfDocument(8, "a.mkv.002", 9000, 8))
	c.Post(postOfDocument(9, "a.mkv.003", 400, 9))
	c.Want("a.mkv", "a.mkv")
	c.WantSame(f, true)
}

func TestEditOfKeptPiece(t *testing.T) { catalogtest.Run(t, testEditOfKeptPiece) }

func testEditOfKeptPiece(t *testing.T, tc *catalogtest.Catalog) {
	c := tc.AttachChannel(t)
	f := postPieces(c)
	tc.Keep(t, tc.A, athome.Target{File: f.ID})
	c.Post(postOfDocument(2, "a.mkv.002", 9000, 22))
	c.Want("a.mkv", "a.mkv.002")
	c.WantSame(f, true)
	postPieces(c)
	c.WantSame(f, false)
}

// Telegram confirms no post here, so all kept files outlast the detaching. One post is edited before the channel is attached again.
func TestLastCopiesAreAdopted(t *testing.T) { catalogtest.Run(t, testLastCopiesAreAdopted) }

func testLastCopiesAreAdopted(t *testing.T, tc *catalogtest.Catalog) {
	c := tc.AttachChannel(t)
	postPieces(c)
	c.Post(catalogtest.ChannelPost(4, "edited", 5), catalogtest.ChannelPost(5, "same", 6))
	files := c.Want("a.mkv", "edited", "same")
	for _, f := range files {
		tc.Keep(t, tc.A, athome.Target{File: f.ID})
	}
	c.Detach()
	for _, f := range files {
		c.WantSame(f, true)
	}
	c = tc.AttachChannel(t)
	c.Post(postOfDocument(1, "a.mkv.001", 9000, 1))
	c.Post(postOfDocument(2, "a.mkv.002", 9000, 2), postOfDocument(3, "a.mkv.003", 500, 3),
		catalogtest.ChannelPost(4, "new", 7), catalogtest.ChannelPost(5, "same", 6))
	check.Equal(t, c.Want("a.mkv", "edited", "new", "same")[3].Folder, c.Folder)
	for _, f := range files {
		c.WantSame(f, f.Name == "edited")
	}
}

func TestPiecesOfAnotherVersion(t *testing.T) { catalogtest.Run(t, testPiecesOfAnotherVersion) }

func testPiecesOfAnotherVersion(t *testing.T, tc *catalogtest.Catalog) {
	c := tc.AttachChannel(t)
	postPieces(c)
	c.Apply(attach.Batch{Deleted: []int32{1}})
	c.Post(postOfDocument(4, "a.mkv.001", 9000, 4))
	c.Post(postOfDocument(5, "a.mkv.002", 9000, 5))
	c.Post(postOfDocument(6, "a.mkv.003", 500, 6))
	for i, s := range c.Want("a.mkv", "a.mkv.002", "a.mkv.003")[0].Segments {
		check.Equal(t, s.Document, int64(4+i))
	}
}

// The second piece of the new version is gone, and that of the old one must not take its place.
func TestPiecesOfAnIncompleteVersion(t *testing.T) {
	catalogtest.Run(t, testPiecesOfAnIncompleteVersion)
}

func testPiecesOfAnIncompleteVersion(t *testing.T, tc *catalogtest.Catalog) {
	c := tc.AttachChannel(t)
	f, next := postPieces(c), []attach.Post{postOfDocument(4, "a.mkv.001", 9000, 4), postOfDocument(6, "a.mkv.003", 400, 6)}
	c.Apply(attach.Batch{Deleted: []int32{1, 3}, Posts: next})
	c.WantSame(f, true)

	c.Detach()
	c = tc.AttachChannel(t)
	c.Post(postOfDocument(2, "a.mkv.002", 9000, 2), postOfDocument(3, "a.mkv.003", 500, 3), next[0], next[1])
	c.Want("a.mkv.001", "a.mkv.002", "a.mkv.003", "a.mkv.003")
}

// One batch has an old piece again, and then another version whose second piece comes last.
func TestPiecesBesideAMissingFile(t *testing.T) { catalogtest.Run(t, testPiecesBesideAMissingFile) }

func testPiecesBesideAMissingFile(t *testing.T, tc *catalogtest.Catalog) {
	c := tc.AttachChannel(t)
	f := postPieces(c)
	c.Apply(attach.Batch{Deleted: []int32{1, 2}, Posts: []attach.Post{
		postOfDocument(4, "a.mkv.002", 9000, 2), postOfDocument(5, "a.mkv.001", 9000, 50),
		postOfDocument(6, "a.mkv.003", 400, 60), postOfDocument(7, "a.mkv.002", 9000, 70),
	}})
	c.WantSame(f, true)
	check.Equal(t, tc.StoredNumber(t, `SELECT CAST(sum(document_id) AS INTEGER) FROM segments`), int32(1+2+3+50+60+70))
}

func TestRecoveredPiecesOfTwoVersions(t *testing.T) {
	catalogtest.Run(t, testRecoveredPiecesOfTwoVersions)
}

func testRecoveredPiecesOfTwoVersions(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	check.OK(t, tc.Bind(ctx, 7, -1001700000001, nil))
	for i, piece := range []struct {
		name string
		size int64
	}{{"a.mkv.002", 9000}, {"a.mkv.003", 500}, {"a.mkv.001", 9000}, {"a.mkv.002", 9000}, {"a.mkv.003", 400}} {
		u := *postOfDocument(int32(i+1), piece.name, piece.size, int64(i+1)).File
		u.File.Address = posts.Address{Message: int32(i + 1), Attached: true}
		check.Must(tc.AddRecovered(ctx, []teleplay.Recovered{{Upload: u}}, 0))(t)
	}
	check.Equal(t, tc.StoredNumber(t, `SELECT CAST(sum(document_id) AS INTEGER) FROM segments`), int32(3+4+5))
}

func TestEditInLinkedFolder(t *testing.T) { catalogtest.Run(t, testEditInLinkedFolder) }

func testEditInLinkedFolder(t *testing.T, tc *catalogtest.Catalog) {
	c, public := tc.AttachChannel(t), tc.NewFolder(t, tc.A, "Public", 0)
	c.Post(catalogtest.ChannelPost(1, "Wedding.mp4", 5))
	f := check.Must(tc.ChangeFile(t.Context(), tc.A, c.Want("Wedding.mp4")[0].ID, teleplay.FileChange{Folder: &public}))(t)
	check.Must(tc.AddLink(t.Context(), tc.SampleLink("link", tc.A, 0, public)))(t)
	c.Post(catalogtest.ChannelPost(1, "Tax.pdf", 7))
	c.WantSame(f, true)
	check.Equal(t, c.Want("Tax.pdf", "Wedding.mp4")[0].Folder, c.Folder)
}

// One backup has only the first piece, and the other has the whole file with an earlier second piece.
func TestRestoreKeepsJoinedFilesWhole(t *testing.T) {
	catalogtest.Run(t, testRestoreKeepsJoinedFilesWhole)
}

func testRestoreKeepsJoinedFilesWhole(t *testing.T, tc *catalogtest.Catalog) {
	ctx, c := t.Context(), tc.AttachChannel(t)
	check.OK(t, tc.Bind(ctx, 7, -1001700000001, nil))
	c.Post(postOfDocument(1, "a.mkv.001", 9000, 1))
	backups := []*catalog.DB{tc.RestoredCopy(t)}
	postPieces(c)
	backups = append(backups, tc.RestoredCopy(t))
	c.Post(postOfDocument(2, "a.mkv.002", 9000, 22))
	f := c.Want("a.mkv")[0]
	tc.Keep(t, tc.A, athome.Target{File: f.ID})
	present := tc.RestoredCopy(t)
	for _, restored := range backups {
		check.Must(restored.CarryOver(ctx, present, time.Time{}, map[posts.Key]bool{}))(t)
		files := check.Must(restored.Files(ctx, tc.A, teleplay.FileQuery{}))(t).Files
		check.Equal(t, []any{catalogtest.FileNames(files), files[0].Segments}, []any{[]string{"a.mkv"}, f.Segments})
	}
}

// Only the catalogs know which document a post has, because the restore cannot read its channel.
func TestRestoreMarksReplacedDocuments(t *testing.T) {
	catalogtest.Run(t, testRestoreMarksReplacedDocuments)
}

func testRestoreMarksReplacedDocuments(t *testing.T, tc *catalogtest.Catalog) {
	ctx, c := t.Context(), tc.AttachChannel(t)
	check.OK(t, tc.Bind(ctx, 7, -1001700000001, nil))
	first := catalogtest.ChannelPost(1, "First.mkv", 5)
	c.Post(first)
	backups := []*catalog.DB{tc.RestoredCopy(t), tc.RestoredCopy(t)}
	wantMissing := func(restored *catalog.DB, want map[string]bool, newestFirst ...*catalog.DB) {
		t.Helper()
		for _, other := range newestFirst {
			check.Must(restored.CarryOver(ctx, other, time.Time{}, map[posts.Key]bool{}))(t)
		}
		missing := map[string]bool{}
		for _, f := range check.Must(restored.Files(ctx, tc.A, teleplay.FileQuery{}))(t).Files {
			missing[f.Name] = !f.Missing.IsZero()
		}
		check.Equal(t, missing, want)
	}
	c.Post(catalogtest.ChannelPost(1, "Second.mkv", 6))
	keep := tc.Keep(t, tc.A, athome.Target{File: c.Want("Second.mkv")[0].ID})
	withSecond := tc.RestoredCopy(t)
	check.OK(t, tc.Keeps.Remove(ctx, tc.A, keep.ID, false))
	c.Post(catalogtest.ChannelPost(1, "Third.mkv", 7))
	tc.Keep(t, tc.A, athome.Target{File: c.Want("Third.mkv")[0].ID})
	wantMissing(backups[0], map[string]bool{"First.mkv": true, "Second.mkv": true, "Third.mkv": false}, tc.RestoredCopy(t), withSecond)

	c.Post(first) // edited back
	wantMissing(backups[1], map[string]bool{"First.mkv": false, "Third.mkv": true}, tc.RestoredCopy(t))
}

// Neither a new name, nor a move to the same folder, nor a restore approves what an edit has put into a child's folder.
func TestEditedFileStaysHidden(t *testing.T) { catalogtest.Run(t, testEditedFileStaysHidden) }

func testEditedFileStaysHidden(t *testing.T, tc *catalogtest.Catalog) {
	ctx, c, kids := t.Context(), tc.AttachChannel(t), tc.NewFolder(t, tc.A, "Kids", 0)
	check.OK(t, tc.Bind(ctx, 7, -1001700000001, nil))
	child := tc.NewProfile(t, tc.A, nil, kids)
	seen := func(db *catalog.DB) int { return len(check.Must(db.Files(ctx, child, teleplay.FileQuery{}))(t).Files) }
	c.Post(catalogtest.ChannelPost(1, "Toon.mkv", 5))
	f := check.Must(tc.ChangeFile(ctx, tc.A, c.Want("Toon.mkv")[0].ID, teleplay.FileChange{Folder: &kids}))(t)
	restored := tc.RestoredCopy(t)
	c.Post(catalogtest.ChannelPost(1, "Gore.mkv", 6))
	check.Must(tc.ChangeFile(ctx, tc.A, f.ID, teleplay.FileChange{Name: new("Not for children.mkv")}))(t)
	check.Must(tc.MoveFiles(ctx, tc.A, []int32{f.ID}, kids, true))(t)
	check.Equal(t, seen(tc.DB), 0)

	c.MoveToStorage(c.Want("Not for children.mkv")[0], 9)
	check.OK(t, restored.Write(ctx, "recover the new post", func(t *store.Tx) error {
		back := teleplay.File{ID: f.ID + 1, User: tc.A, Folder: kids, Message: 9, Document: 6, Size: 6, Name: "Gore.mkv", Kind: teleplay.Video}
		back.Date, back.Created, back.Updated = t.Now, t.Now, t.Now
		_, err := t.InsertFile(back, teleplay.Upload{Document: 6})
		return err
	}))
	check.Equal(t, seen(restored), 2)
	check.Must(restored.CarryOver(ctx, tc.RestoredCopy(t), time.Time{}, map[posts.Key]bool{}))(t)
	_, err := restored.File(ctx, child, f.ID+1)
	check.Error(t, err, teleplay.ErrNotFound, "")
}
