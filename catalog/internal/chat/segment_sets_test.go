package chat_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// wantFiles compares the names and the posts of user a's files, in the order of their names.
func wantFiles(t *testing.T, tc *catalogtest.Catalog, want ...string) {
	t.Helper()
	var got []string
	for _, f := range check.Must(tc.Files(t.Context(), tc.A, teleplay.FileQuery{}))(t).Files {
		for _, s := range f.Posts() {
			f.Name += fmt.Sprint(" ", s.Message)
		}
		got = append(got, f.Name)
	}
	check.Equal(t, slices.Sorted(slices.Values(got)), want)
	check.Equal(t, len(check.Must(tc.ChannelDeletes(t.Context(), 9))(t)), 0)
}

func TestJoinPieces(t *testing.T) { catalogtest.Run(t, testJoinPieces) }

func testJoinPieces(t *testing.T, tc *catalogtest.Catalog) {
	ctx, sets := t.Context(), tc.SegmentSets
	check.OK(t, tc.RegisterJob(ctx, "films", 1, []teleplay.FileKind{teleplay.Video}))
	third := check.Must(tc.AddFile(ctx, tc.SentPiece(1, "Größe.mkv.003", 4)))(t)
	check.Must(tc.AddFile(ctx, tc.SentPiece(2, "Größe.mkv.001", 9)))(t)
	check.Equal(t, check.Must(sets.Of(ctx, tc.A, third.ID))(t).State, pieces.Incomplete)
	_, err := sets.Join(ctx, tc.A, third.ID, 2)
	check.Error(t, err, teleplay.ErrConflict, "")
	f := check.Must(tc.AddFile(ctx, tc.SentPiece(3, "Größe.mkv.002", 9)))(t)
	wantFiles(t, tc, "Größe.mkv 2 3 1")
	check.Equal(t, []any{f.Joined, f.Kind, f.MIME, f.Size}, []any{true, teleplay.Video, "video/x-matroska", int64(22)})
	f.Work = check.Must(tc.File(ctx, tc.A, f.ID))(t).Work // the list of files has grouped it
	check.Equal(t, check.Must(tc.UnsentReplies(ctx, 9))(t), []teleplay.Owed{{Chat: 1001, Message: 3, File: &f}})
	check.Equal(t, catalogtest.FileNames(check.Must(tc.Files(ctx, tc.A, teleplay.FileQuery{Search: "größe"}))(t).Files), []string{"Größe.mkv"})
	task, _, _, err := tc.NextTask(ctx, "films", false)
	check.OK(t, err)
	check.Equal(t, task.ID, f.ID)

	folder := tc.NewFolder(t, tc.A, "Films", 0)
	check.Must(tc.ChangeFile(ctx, tc.A, f.ID, teleplay.FileChange{Name: new("Other.mkv"), Folder: &folder}))(t)
	_, err = sets.Separate(ctx, tc.B, f.ID)
	check.Error(t, err, teleplay.ErrNotFound, "")
	former := check.Must(sets.Separate(ctx, tc.A, f.ID))(t)
	wantFiles(t, tc, "Größe.mkv.001 2", "Größe.mkv.002 3", "Größe.mkv.003 1")
	for _, p := range former {
		check.Equal(t, check.Must(tc.File(ctx, tc.A, p.ID))(t), p)
		check.Equal(t, []any{p.Folder, p.Document}, []any{folder, int64(p.Message)})
	}
	_, err = tc.File(ctx, tc.A, f.ID)
	check.Error(t, err, teleplay.ErrNotFound, "")
	_, err = sets.Join(ctx, tc.B, former[0].ID, 3)
	check.Error(t, err, teleplay.ErrNotFound, "")
	_, err = sets.Of(ctx, tc.B, former[0].ID)
	check.Error(t, err, teleplay.ErrNotFound, "")

	// Separated pieces stay apart even if one of them is sent again.
	check.OK(t, tc.TrashFile(ctx, tc.A, former[2].ID))
	again := tc.SentPiece(4, "Größe.mkv.003", 4)
	again.File.Folder = folder
	check.Must(tc.AddFile(ctx, again))(t)
	wantFiles(t, tc, "Größe.mkv.001 2", "Größe.mkv.002 3", "Größe.mkv.003 4")
	_, err = sets.Join(ctx, tc.A, former[0].ID, 2)
	check.Error(t, err, teleplay.ErrConflict, "")
	check.Equal(t, check.Must(sets.Join(ctx, tc.A, former[0].ID, 3))(t).Folder, folder)
	wantFiles(t, tc, "Größe.mkv 2 3 4")

	upload := tc.SentPiece(5, "Upload.mkv", 0)
	upload.File = upload.File.WithSegments([]teleplay.Segment{{Message: 5, Size: 9}, {Message: 6, Size: 4}})
	_, err = sets.Separate(ctx, tc.A, check.Must(tc.AddFile(ctx, upload))(t).ID)
	check.Error(t, err, teleplay.ErrConflict, "not_joined")
}

func TestSetsThatStayApart(t *testing.T) { catalogtest.Run(t, testSetsThatStayApart) }

func testSetsThatStayApart(t *testing.T, tc *catalogtest.Catalog) {
	ctx, n := t.Context(), int32(0)
	var want []string
	send := func(name string, size int64, change func(*teleplay.Upload)) teleplay.File {
		n++
		u := tc.SentPiece(n, name, size)
		if want = append(want, fmt.Sprint(name, " ", n)); change != nil {
			change(&u)
		}
		return check.Must(tc.AddFile(ctx, u))(t)
	}
	send("a.mkv.001", 9, func(u *teleplay.Upload) { u.Chat = 1002 })
	check.Equal(t, len(check.Must(tc.SegmentSets.Of(ctx, tc.A, send("a.mkv.002", 4, nil).ID))(t).Files), 1)
	send("b.mkv.001", 9, func(u *teleplay.Upload) { u.File.Folder = tc.NewFolder(t, tc.A, "Other", 0) })
	send("b.mkv.002", 4, nil)
	send("c.mkv.001", 9, nil)
	send("c.mkv.001", 9, nil)
	send("c.mkv.002", 4, nil)
	send("d.7z.001", 9, nil)
	send("d.7z.002", 4, nil)
	send("e.mkv.001", 9, nil)
	send("e.mkv.002", 9, nil)
	trashed := check.Must(tc.AddFile(ctx, tc.SentPiece(99, "f.mkv.001", 9)))(t)
	check.OK(t, tc.TrashFile(ctx, tc.A, trashed.ID))
	send("f.mkv.002", 4, nil)
	wantFiles(t, tc, want...)
}

func TestLaterPieceExtendsFile(t *testing.T) { catalogtest.Run(t, testLaterPieceExtendsFile) }

func testLaterPieceExtendsFile(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	send := func(n int32, name string, size int64) teleplay.File {
		return check.Must(tc.AddFile(ctx, tc.SentPiece(n, name, size)))(t)
	}
	send(1, "a.mkv.001", 9)
	early := check.Must(tc.SegmentSets.Join(ctx, tc.A, send(2, "a.mkv.002", 9).ID, 2))(t)
	send(3, "a.mkv.004", 4)
	wantFiles(t, tc, "a.mkv.001 1", "a.mkv.002 2", "a.mkv.004 3")
	send(4, "a.mkv.003", 9)
	whole := send(5, "a.mkv.000", 9)
	wantFiles(t, tc, "a.mkv 5 1 2 4 3")
	check.Equal(t, whole.ID != early.ID, true)

	// A longer episode with the same name is a file of its own, in whichever order it comes.
	send(6, "b.mkv.001", 9)
	send(7, "b.mkv.002", 4)
	send(8, "b.mkv.003", 4)
	send(9, "b.mkv.002", 9)
	send(10, "b.mkv.001", 9)
	wantFiles(t, tc, "a.mkv 5 1 2 4 3", "b.mkv 10 9 8", "b.mkv 6 7")
}

func TestRecoveredPiecesAreJoined(t *testing.T) { catalogtest.Run(t, testRecoveredPiecesAreJoined) }

func testRecoveredPiecesAreJoined(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	check.Must(tc.AddFile(ctx, tc.SentPiece(1, "a.mkv.001", 9)))(t)
	var found []teleplay.Recovered
	for i, name := range []string{"a.mkv.002", "b.mkv", "b.mkv.rclone_chunk.001", "b.mkv.rclone_chunk.002"} {
		found = append(found, teleplay.Recovered{Upload: tc.SentPiece(int32(2+i), name, []int64{4, 80, 9, 4}[i]), Sender: teleplay.Person{ID: 1001}})
	}
	check.Must(tc.AddRecovered(ctx, found, 0))(t)
	wantFiles(t, tc, "a.mkv 1 2", "b.mkv 4 5")
	chat, post, err := tc.Newest(ctx)
	check.OK(t, err)
	check.Equal(t, []int32{chat, post}, []int32{5, 5})
}
