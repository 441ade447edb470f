package catalog_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/posts"
)

func TestEditsOfPosts(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"links": testEditEndsLinks, "kept": testEditOfKeptFile, "sent again": testEditOfSentFile, "ended share": testEditAfterShare,
		"wrong pieces": testEditToWrongPiece, "pieces again": testPiecesPostedAgain, "kept pieces": testEditOfKeptPiece,
		"attached again": testLastCopiesAreAdopted, "another version": testPiecesOfAnotherVersion, "linked folder": testEditInLinkedFolder,
		"restored pieces": testRestoreKeepsJoinedFilesWhole, "hidden": testEditedFileStaysHidden, "incomplete version": testPiecesOfAnIncompleteVersion,
		"recovered versions": testRecoveredPiecesOfTwoVersions, "beside a missing file": testPiecesBesideAMissingFile,
	})
}

// postOfDocument is channelPost for another document with the same size.
func postOfDocument(id int32, name string, size, document int64) attach.Post {
	p := channelPost(id, name, size)
	p.Media.Document, p.File.Document = document, document
	return p
}

// wantSame checks that a file still has its name and its bytes.
func (c testChannel) wantSame(f teleplay.File, missing bool) {
	c.t.Helper()
	got := must(c.tc.File(c.t.Context(), f.User, f.ID))(c.t)
	equal(c.t, []any{got.Name, got.Posts(), !got.Missing.IsZero()}, []any{f.Name, f.Posts(), missing})
}

// moveToStorage gives a file a post of the bot.
func (c testChannel) moveToStorage(f teleplay.File, message int32) {
	ok(c.t, c.tc.Bind(c.t.Context(), 7, -1001700000001, nil))
	ok(c.t, c.part.DB.Write(c.t.Context(), "move", func(t *store.Tx) error { return t.MovePost(f.Message, message, f.Document) }))
}

func testEditEndsLinks(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	c.post(channelPost(1, "Tide (2020).mkv", 5))
	f := c.want("Tide (2020).mkv")[0]
	must(tc.AddLink(ctx, tc.link("link", tc.a, f.ID, 0)))(t)
	must(tc.ShareFile(ctx, tc.link("shared", tc.a, f.ID, 0), false))(t)
	must(tc.SaveProgress(ctx, tc.a, f.ID, teleplay.ProgressUpdate{Position: 600, Duration: 6000}))(t)
	c.post(channelPost(1, "Tide (2021).mkv", 5))
	equal(t, len(must(tc.Links(ctx, tc.a))(t)), 2)

	c.post(channelPost(1, "Gale (2006).mkv", 7))
	equal(t, c.want("Gale (2006).mkv")[0].ID, f.ID)
	equal(t, tc.viewOfWork(t, f).Title, "Gale")
	equal(t, tc.storedNumber(t, `SELECT file_id FROM watch_progress WHERE position = 600`), f.ID)
	equal(t, len(must(tc.Links(ctx, tc.a))(t)), 0)
}

func testEditOfKeptFile(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	film, tax := channelPost(1, "Wedding.mp4", 5), channelPost(1, "Tax.pdf", 7)
	c.post(film)
	f := c.want("Wedding.mp4")[0]
	tc.keep(t, tc.a, athome.Target{File: f.ID})
	must(tc.AddLink(ctx, tc.link("link", tc.a, f.ID, 0)))(t)
	c.post(tax)
	equal(t, must(tc.Link(ctx, []byte("link")))(t).File, f.ID)
	for _, before := range []func(){
		func() {},
		func() { c.post(channelPost(1, "Tax.pdf", 8)) },
		func() { tc.restoreItself(t); c.part = tc.Parts().Channels },
		func() { c.detach(); c = tc.attachChannel(t) },
	} {
		before()
		c.post(tax)
		equal(t, c.want("Tax.pdf", "Wedding.mp4")[0].Size, int64(7))
		c.wantSame(f, true)
	}
	c.post(film)
	c.want("Wedding.mp4")
	c.wantSame(f, false)
}

// The post of a file that was sent to the storage channel still has its second file, or gets one.
func testEditOfSentFile(t *testing.T, tc *testCatalog) {
	c := tc.attachChannel(t)
	c.post(channelPost(1, "a", 5), channelPost(2, "b", 6), channelPost(3, "c", 7))
	files := c.want("a", "b", "c")
	tc.keep(t, tc.a, athome.Target{File: files[0].ID})
	c.post(channelPost(1, "second", 8))
	for i, f := range files {
		c.moveToStorage(f, int32(i+1))
	}
	for range 2 {
		c.post(channelPost(1, "x", 9), channelPost(2, "y", 10), channelPost(3, "c", 7))
		c.want("a", "b", "c", "x", "y")
		c.detach()
		c.want("a", "b", "c")
		c = tc.attachChannel(t)
	}
}

func testEditAfterShare(t *testing.T, tc *testCatalog) {
	c, shared := tc.attachChannel(t), tc.folder(t, tc.b, "Family", 0)
	c.post(channelPost(1, "Toon.mkv", 5))
	tc.share(t, tc.b, shared, teleplay.Share{CanAdd: true})
	given := must(tc.ChangeFile(t.Context(), tc.a, c.want("Toon.mkv")[0].ID, teleplay.FileChange{Folder: &shared}))(t)
	tc.share(t, tc.b, shared)
	c.post(channelPost(1, "Rude.mkv", 5))
	c.wantSame(given, false)
	c.post(channelPost(1, "Gore.mkv", 6))
	c.wantSame(given, true)
	equal(t, c.want("Gore.mkv")[0].Folder, c.Folder)
	c.post(channelPost(1, "Toon.mkv", 5))
	c.wantSame(given, false)
	c.want()
}

func (c testChannel) postPieces() teleplay.File {
	c.t.Helper()
	c.post(postOfDocument(1, "a.mkv.001", 9000, 1), postOfDocument(2, "a.mkv.002", 9000, 2), postOfDocument(3, "a.mkv.003", 500, 3))
	return c.want("a.mkv")[0]
}

func testEditToWrongPiece(t *testing.T, tc *testCatalog) {
	c := tc.attachChannel(t)
	f := c.postPieces()
	for _, p := range []attach.Post{
		channelPost(2, "readme.txt", 7), channelPost(2, "b.mkv.002", 9000), channelPost(2, "a.mkv.002", 8000),
		channelPost(1, "a.mkv.002", 9000), channelPost(3, "a.mkv.003", 9000), channelPost(3, "a.mkv.004", 500),
	} {
		c.post(p)
		c.post(p)
		c.want("a.mkv", p.Media.FileName)
		c.wantSame(f, true)
		c.postPieces()
		c.wantSame(f, false)
	}
	c.post(channelPost(2, "readme.txt", 7))
	c.post(postOfDocument(2, "a.mkv.002", 9000, 22))
	got := c.want("a.mkv")[0]
	equal(t, []any{got.ID, got.Segments[1].Document, got.Missing.IsZero()}, []any{f.ID, int64(22), true})
}

func testPiecesPostedAgain(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	f := c.postPieces()
	must(tc.AddLink(ctx, tc.link("link", tc.a, f.ID, 0)))(t)
	wantWhole := func(links int, messages ...int32) {
		t.Helper()
		f = must(tc.File(ctx, tc.a, f.ID))(t)
		c.want("a.mkv")
		equal(t, []any{f.Missing.IsZero(), len(must(tc.Links(ctx, tc.a))(t))}, []any{true, links})
		for i, s := range f.Segments {
			equal(t, s.Address.Message, messages[i])
		}
	}
	c.post(postOfDocument(4, "a.mkv.002", 9000, 2))
	c.apply(attach.Batch{Deleted: []int32{2}})
	wantWhole(1, 1, 4, 3)

	c.apply(attach.Batch{Deleted: []int32{1, 3}, Posts: []attach.Post{postOfDocument(5, "a.mkv.003", 500, 33)}})
	c.wantSame(f, true)
	c.post(postOfDocument(6, "a.mkv.001", 9000, 11))
	wantWhole(0, 6, 4, 5)

	// The pieces of another film with this name stay together.
	c.apply(attach.Batch{Deleted: []int32{4}})
	c.post(postOfDocument(7, "a.mkv.001", 9000, 7))
	c.post(postOfDocument(8, "a.mkv.002", 9000, 8))
	c.post(postOfDocument(9, "a.mkv.003", 400, 9))
	c.want("a.mkv", "a.mkv")
	c.wantSame(f, true)
}

func testEditOfKeptPiece(t *testing.T, tc *testCatalog) {
	c := tc.attachChannel(t)
	f := c.postPieces()
	tc.keep(t, tc.a, athome.Target{File: f.ID})
	c.post(postOfDocument(2, "a.mkv.002", 9000, 22))
	c.want("a.mkv", "a.mkv.002")
	c.wantSame(f, true)
	c.postPieces()
	c.wantSame(f, false)
}

// Telegram confirms no post here, so all kept files outlast the detaching. One post is edited before the channel is attached again.
func testLastCopiesAreAdopted(t *testing.T, tc *testCatalog) {
	c := tc.attachChannel(t)
	c.postPieces()
	c.post(channelPost(4, "edited", 5), channelPost(5, "same", 6))
	files := c.want("a.mkv", "edited", "same")
	for _, f := range files {
		tc.keep(t, tc.a, athome.Target{File: f.ID})
	}
	c.detach()
	for _, f := range files {
		c.wantSame(f, true)
	}
	c = tc.attachChannel(t)
	c.post(postOfDocument(1, "a.mkv.001", 9000, 1))
	c.post(postOfDocument(2, "a.mkv.002", 9000, 2), postOfDocument(3, "a.mkv.003", 500, 3), channelPost(4, "new", 7), channelPost(5, "same", 6))
	equal(t, c.want("a.mkv", "edited", "new", "same")[3].Folder, c.Folder)
	for _, f := range files {
		c.wantSame(f, f.Name == "edited")
	}
}

func testPiecesOfAnotherVersion(t *testing.T, tc *testCatalog) {
	c := tc.attachChannel(t)
	c.postPieces()
	c.apply(attach.Batch{Deleted: []int32{1}})
	c.post(postOfDocument(4, "a.mkv.001", 9000, 4))
	c.post(postOfDocument(5, "a.mkv.002", 9000, 5))
	c.post(postOfDocument(6, "a.mkv.003", 500, 6))
	for i, s := range c.want("a.mkv", "a.mkv.002", "a.mkv.003")[0].Segments {
		equal(t, s.Document, int64(4+i))
	}
}

// The second piece of the new version is gone, and that of the old one must not take its place.
func testPiecesOfAnIncompleteVersion(t *testing.T, tc *testCatalog) {
	c := tc.attachChannel(t)
	f, next := c.postPieces(), []attach.Post{postOfDocument(4, "a.mkv.001", 9000, 4), postOfDocument(6, "a.mkv.003", 400, 6)}
	c.apply(attach.Batch{Deleted: []int32{1, 3}, Posts: next})
	c.wantSame(f, true)

	c.detach()
	c = tc.attachChannel(t)
	c.post(postOfDocument(2, "a.mkv.002", 9000, 2), postOfDocument(3, "a.mkv.003", 500, 3), next[0], next[1])
	c.want("a.mkv.001", "a.mkv.002", "a.mkv.003", "a.mkv.003")
}

// One batch has an old piece again, and then another version whose second piece comes last.
func testPiecesBesideAMissingFile(t *testing.T, tc *testCatalog) {
	c := tc.attachChannel(t)
	f := c.postPieces()
	c.apply(attach.Batch{Deleted: []int32{1, 2}, Posts: []attach.Post{
		postOfDocument(4, "a.mkv.002", 9000, 2), postOfDocument(5, "a.mkv.001", 9000, 50),
		postOfDocument(6, "a.mkv.003", 400, 60), postOfDocument(7, "a.mkv.002", 9000, 70),
	}})
	c.wantSame(f, true)
	equal(t, tc.storedNumber(t, `SELECT CAST(sum(document_id) AS INTEGER) FROM segments`), int32(1+2+3+50+60+70))
}

func testRecoveredPiecesOfTwoVersions(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	ok(t, tc.Bind(ctx, 7, -1001700000001, nil))
	for i, piece := range []struct {
		name string
		size int64
	}{{"a.mkv.002", 9000}, {"a.mkv.003", 500}, {"a.mkv.001", 9000}, {"a.mkv.002", 9000}, {"a.mkv.003", 400}} {
		u := *postOfDocument(int32(i+1), piece.name, piece.size, int64(i+1)).File
		u.File.Address = posts.Address{Message: int32(i + 1), Attached: true}
		must(tc.AddRecovered(ctx, []teleplay.Recovered{{Upload: u}}, 0))(t)
	}
	equal(t, tc.storedNumber(t, `SELECT CAST(sum(document_id) AS INTEGER) FROM segments`), int32(3+4+5))
}

func testEditInLinkedFolder(t *testing.T, tc *testCatalog) {
	c, public := tc.attachChannel(t), tc.folder(t, tc.a, "Public", 0)
	c.post(channelPost(1, "Wedding.mp4", 5))
	f := must(tc.ChangeFile(t.Context(), tc.a, c.want("Wedding.mp4")[0].ID, teleplay.FileChange{Folder: &public}))(t)
	must(tc.AddLink(t.Context(), tc.link("link", tc.a, 0, public)))(t)
	c.post(channelPost(1, "Tax.pdf", 7))
	c.wantSame(f, true)
	equal(t, c.want("Tax.pdf", "Wedding.mp4")[0].Folder, c.Folder)
}

// One backup has only the first piece, and the other has the whole file with an earlier second piece.
func testRestoreKeepsJoinedFilesWhole(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	ok(t, tc.Bind(ctx, 7, -1001700000001, nil))
	c.post(postOfDocument(1, "a.mkv.001", 9000, 1))
	backups := []*catalog.DB{tc.restoredCopy(t)}
	c.postPieces()
	backups = append(backups, tc.restoredCopy(t))
	c.post(postOfDocument(2, "a.mkv.002", 9000, 22))
	f := c.want("a.mkv")[0]
	tc.keep(t, tc.a, athome.Target{File: f.ID})
	present := tc.restoredCopy(t)
	for _, restored := range backups {
		must(restored.Parts().CarryOver(ctx, present.Parts(), time.Time{}, map[posts.Key]bool{}))(t)
		files := must(restored.Files(ctx, tc.a, teleplay.FileQuery{}))(t).Files
		equal(t, []any{fileNames(files), files[0].Segments}, []any{[]string{"a.mkv"}, f.Segments})
	}
}

// Neither a new name, nor a move to the same folder, nor a restore approves what an edit has put into a child's folder.
func testEditedFileStaysHidden(t *testing.T, tc *testCatalog) {
	ctx, c, kids := t.Context(), tc.attachChannel(t), tc.folder(t, tc.a, "Kids", 0)
	ok(t, tc.Bind(ctx, 7, -1001700000001, nil))
	child := tc.profile(t, tc.a, nil, kids)
	seen := func(db *catalog.DB) int { return len(must(db.Files(ctx, child, teleplay.FileQuery{}))(t).Files) }
	c.post(channelPost(1, "Toon.mkv", 5))
	f := must(tc.ChangeFile(ctx, tc.a, c.want("Toon.mkv")[0].ID, teleplay.FileChange{Folder: &kids}))(t)
	restored := tc.restoredCopy(t)
	c.post(channelPost(1, "Gore.mkv", 6))
	must(tc.ChangeFile(ctx, tc.a, f.ID, teleplay.FileChange{Name: new("Not for children.mkv")}))(t)
	must(tc.MoveFiles(ctx, tc.a, []int32{f.ID}, kids, true))(t)
	equal(t, seen(tc.DB), 0)

	c.moveToStorage(c.want("Not for children.mkv")[0], 9)
	ok(t, restored.Parts().Write(ctx, "recover the new post", func(t *store.Tx) error {
		back := teleplay.File{ID: f.ID + 1, User: tc.a, Folder: kids, Message: 9, Document: 6, Size: 6, Name: "Gore.mkv", Kind: teleplay.Video}
		back.Date, back.Created, back.Updated = t.Now, t.Now, t.Now
		_, err := t.InsertFile(back, teleplay.Upload{Document: 6})
		return err
	}))
	equal(t, seen(restored), 2)
	must(restored.Parts().CarryOver(ctx, tc.restoredCopy(t).Parts(), time.Time{}, map[posts.Key]bool{}))(t)
	_, err := restored.File(ctx, child, f.ID+1)
	wantErr(t, err, teleplay.ErrNotFound, "")
}
