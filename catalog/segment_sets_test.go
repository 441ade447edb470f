package catalog_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest/pieces"
)

// sentPiece describes a file that user a has sent to the bot. n is its message, its post and its document.
func (tc *testCatalog) sentPiece(n int32, name string, size int64) teleplay.Upload {
	f := teleplay.File{User: tc.a, Message: n, Name: name, Size: size, Kind: teleplay.Document, Date: tc.clock.Now()}
	return teleplay.Upload{File: f, Document: int64(n), DC: 2, Chat: 1001, Source: n, Random: int64(n)}
}

// wantFiles compares the names and the posts of user a's files, in the order of their names.
func (tc *testCatalog) wantFiles(t *testing.T, want ...string) {
	t.Helper()
	var got []string
	for _, f := range must(tc.Files(t.Context(), tc.a, teleplay.FileQuery{}))(t).Files {
		for _, s := range f.Posts() {
			f.Name += fmt.Sprint(" ", s.Message)
		}
		got = append(got, f.Name)
	}
	equal(t, slices.Sorted(slices.Values(got)), want)
	equal(t, len(must(tc.ChannelDeletes(t.Context(), 9))(t)), 0)
}

func testJoinPieces(t *testing.T, tc *testCatalog) {
	ctx, sets := t.Context(), tc.SegmentSets()
	ok(t, tc.RegisterJob(ctx, "films", 1, []teleplay.FileKind{teleplay.Video}))
	third := must(tc.AddFile(ctx, tc.sentPiece(1, "Größe.mkv.003", 4)))(t)
	must(tc.AddFile(ctx, tc.sentPiece(2, "Größe.mkv.001", 9)))(t)
	equal(t, must(sets.Of(ctx, tc.a, third.ID))(t).State, pieces.Incomplete)
	_, err := sets.Join(ctx, tc.a, third.ID, 2)
	wantErr(t, err, teleplay.ErrConflict, "")
	f := must(tc.AddFile(ctx, tc.sentPiece(3, "Größe.mkv.002", 9)))(t)
	tc.wantFiles(t, "Größe.mkv 2 3 1")
	equal(t, []any{f.Joined, f.Kind, f.MIME, f.Size}, []any{true, teleplay.Video, "video/x-matroska", int64(22)})
	f.Work = must(tc.File(ctx, tc.a, f.ID))(t).Work // the list of files has grouped it
	equal(t, must(tc.UnsentReplies(ctx, 9))(t), []teleplay.Owed{{Chat: 1001, Message: 3, File: &f}})
	equal(t, fileNames(must(tc.Files(ctx, tc.a, teleplay.FileQuery{Search: "größe"}))(t).Files), []string{"Größe.mkv"})
	task, _, _, err := tc.NextTask(ctx, "films", false)
	ok(t, err)
	equal(t, task.ID, f.ID)

	folder := tc.folder(t, tc.a, "Films", 0)
	must(tc.ChangeFile(ctx, tc.a, f.ID, teleplay.FileChange{Name: ptr("Other.mkv"), Folder: &folder}))(t)
	_, err = sets.Separate(ctx, tc.b, f.ID)
	wantErr(t, err, teleplay.ErrNotFound, "")
	former := must(sets.Separate(ctx, tc.a, f.ID))(t)
	tc.wantFiles(t, "Größe.mkv.001 2", "Größe.mkv.002 3", "Größe.mkv.003 1")
	for _, p := range former {
		equal(t, must(tc.File(ctx, tc.a, p.ID))(t), p)
		equal(t, []any{p.Folder, p.Document}, []any{folder, int64(p.Message)})
	}
	_, err = tc.File(ctx, tc.a, f.ID)
	wantErr(t, err, teleplay.ErrNotFound, "")
	_, err = sets.Join(ctx, tc.b, former[0].ID, 3)
	wantErr(t, err, teleplay.ErrNotFound, "")
	_, err = sets.Of(ctx, tc.b, former[0].ID)
	wantErr(t, err, teleplay.ErrNotFound, "")

	// Separated pieces stay apart even if one of them is sent again.
	ok(t, tc.TrashFile(ctx, tc.a, former[2].ID))
	again := tc.sentPiece(4, "Größe.mkv.003", 4)
	again.File.Folder = folder
	must(tc.AddFile(ctx, again))(t)
	tc.wantFiles(t, "Größe.mkv.001 2", "Größe.mkv.002 3", "Größe.mkv.003 4")
	_, err = sets.Join(ctx, tc.a, former[0].ID, 2)
	wantErr(t, err, teleplay.ErrConflict, "")
	equal(t, must(sets.Join(ctx, tc.a, former[0].ID, 3))(t).Folder, folder)
	tc.wantFiles(t, "Größe.mkv 2 3 4")

	upload := tc.sentPiece(5, "Upload.mkv", 0)
	upload.File = upload.File.WithSegments([]teleplay.Segment{{Message: 5, Size: 9}, {Message: 6, Size: 4}})
	_, err = sets.Separate(ctx, tc.a, must(tc.AddFile(ctx, upload))(t).ID)
	wantErr(t, err, teleplay.ErrConflict, "not_joined")
}

func testSetsThatStayApart(t *testing.T, tc *testCatalog) {
	ctx, n := t.Context(), int32(0)
	var want []string
	send := func(name string, size int64, change func(*teleplay.Upload)) teleplay.File {
		n++
		u := tc.sentPiece(n, name, size)
		if want = append(want, fmt.Sprint(name, " ", n)); change != nil {
			change(&u)
		}
		return must(tc.AddFile(ctx, u))(t)
	}
	send("a.mkv.001", 9, func(u *teleplay.Upload) { u.Chat = 1002 })
	equal(t, len(must(tc.SegmentSets().Of(ctx, tc.a, send("a.mkv.002", 4, nil).ID))(t).Files), 1)
	send("b.mkv.001", 9, func(u *teleplay.Upload) { u.File.Folder = tc.folder(t, tc.a, "Other", 0) })
	send("b.mkv.002", 4, nil)
	send("c.mkv.001", 9, nil)
	send("c.mkv.001", 9, nil)
	send("c.mkv.002", 4, nil)
	send("d.7z.001", 9, nil)
	send("d.7z.002", 4, nil)
	send("e.mkv.001", 9, nil)
	send("e.mkv.002", 9, nil)
	trashed := must(tc.AddFile(ctx, tc.sentPiece(99, "f.mkv.001", 9)))(t)
	ok(t, tc.TrashFile(ctx, tc.a, trashed.ID))
	send("f.mkv.002", 4, nil)
	tc.wantFiles(t, want...)
}

func testLaterPieceExtendsFile(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	send := func(n int32, name string, size int64) teleplay.File {
		return must(tc.AddFile(ctx, tc.sentPiece(n, name, size)))(t)
	}
	send(1, "a.mkv.001", 9)
	early := must(tc.SegmentSets().Join(ctx, tc.a, send(2, "a.mkv.002", 9).ID, 2))(t)
	send(3, "a.mkv.004", 4)
	tc.wantFiles(t, "a.mkv.001 1", "a.mkv.002 2", "a.mkv.004 3")
	send(4, "a.mkv.003", 9)
	whole := send(5, "a.mkv.000", 9)
	tc.wantFiles(t, "a.mkv 5 1 2 4 3")
	equal(t, whole.ID != early.ID, true)

	// A longer episode with the same name is a file of its own, in whichever order it comes.
	send(6, "b.mkv.001", 9)
	send(7, "b.mkv.002", 4)
	send(8, "b.mkv.003", 4)
	send(9, "b.mkv.002", 9)
	send(10, "b.mkv.001", 9)
	tc.wantFiles(t, "a.mkv 5 1 2 4 3", "b.mkv 10 9 8", "b.mkv 6 7")
}

func testRecoveredPiecesAreJoined(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	must(tc.AddFile(ctx, tc.sentPiece(1, "a.mkv.001", 9)))(t)
	var found []teleplay.Recovered
	for i, name := range []string{"a.mkv.002", "b.mkv", "b.mkv.rclone_chunk.001", "b.mkv.rclone_chunk.002"} {
		found = append(found, teleplay.Recovered{Upload: tc.sentPiece(int32(2+i), name, []int64{4, 80, 9, 4}[i]), Sender: teleplay.Person{ID: 1001}})
	}
	must(tc.AddRecovered(ctx, found, 0))(t)
	tc.wantFiles(t, "a.mkv 1 2", "b.mkv 4 5")
	chat, post, err := tc.Newest(ctx)
	ok(t, err)
	equal(t, []int32{chat, post}, []int32{5, 5})
}
