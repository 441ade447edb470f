package chat_test

import (
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// wantTarget sends a file of the user to the bot, and checks its owner and its folder.
func wantTarget(t *testing.T, tc *catalogtest.Catalog, user, owner, folder int32, unavailable bool) teleplay.File {
	t.Helper()
	f, c := tc.NewFile(t, user, "sent.mp4", 0), check.Must(tc.BotFolders.Get(t.Context(), user))(t)
	check.Equal(t, []any{f.User, f.Folder, c.ID, c.Unavailable}, []any{owner, folder, folder, unavailable})
	check.Must(tc.File(t.Context(), user, f.ID))(t)
	return f
}

func TestOwnBotFolder(t *testing.T) { catalogtest.Run(t, testOwnBotFolder) }

func testOwnBotFolder(t *testing.T, tc *catalogtest.Catalog) {
	ctx, choices := t.Context(), tc.BotFolders
	check.OK(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
	check.Must(tc.BackupState(ctx))(t)
	films := tc.NewFolder(t, tc.A, "Films", 0)
	inner := tc.NewFolder(t, tc.A, "New", films)
	wantTarget(t, tc, tc.A, tc.A, 0, false)
	check.OK(t, choices.Set(ctx, tc.A, inner))
	wantTarget(t, tc, tc.A, tc.A, inner, false)
	wantTarget(t, tc, tc.B, tc.B, 0, false)

	path := filepath.Join(t.TempDir(), "copy")
	check.OK(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.Clock.Now()}))
	restored, _ := tc.RestoreCopy(t, path)
	check.Equal(t, check.Must(restored.BotFolders.Get(ctx, tc.A))(t), teleplay.BotFolder{ID: inner, Name: "New"})
	check.Equal(t, check.Must(restored.AddFile(ctx, tc.NextUpload(tc.A, "later.mp4")))(t).Folder, inner)

	check.OK(t, tc.TrashFolder(ctx, tc.A, films, nil))
	wantTarget(t, tc, tc.A, tc.A, 0, true)
	_, _, err := tc.Restore(ctx, tc.A, nil, []int32{films})
	check.OK(t, err)
	wantTarget(t, tc, tc.A, tc.A, inner, false)
	check.OK(t, tc.PurgeFolder(ctx, tc.A, films, nil))
	check.OK(t, tc.SweepTrash(ctx))
	wantTarget(t, tc, tc.A, tc.A, 0, true)

	before := check.Must(tc.UnsavedChanges(ctx))(t)
	check.OK(t, choices.Set(ctx, tc.A, 0))
	wantTarget(t, tc, tc.A, tc.A, 0, false)
	check.Equal(t, check.Must(tc.UnsavedChanges(ctx))(t), before+1)
}

func TestSharedBotFolder(t *testing.T) { catalogtest.Run(t, testSharedBotFolder) }

func testSharedBotFolder(t *testing.T, tc *catalogtest.Catalog) {
	ctx, choices := t.Context(), tc.BotFolders
	films := tc.NewFolder(t, tc.A, "Films", 0)
	tc.NewFile(t, tc.A, "private.mp4", 0) // all files of this test have the document 9
	tc.Share(t, tc.A, films, teleplay.Share{Member: tc.B})
	check.Error(t, choices.Set(ctx, tc.B, films), teleplay.ErrDenied, "")
	tc.Share(t, tc.A, films, teleplay.Share{Member: tc.B, CanAdd: true})
	check.OK(t, choices.Set(ctx, tc.B, films))
	check.Equal(t, check.Must(choices.Get(ctx, tc.B))(t).OwnerName, check.Must(tc.User(ctx, tc.A))(t).Name())
	_, err := tc.Duplicate(ctx, tc.B, 9)
	check.Error(t, err, teleplay.ErrNotFound, "")

	revA, revB := tc.RevOf(t, tc.A), tc.RevOf(t, tc.B)
	f := wantTarget(t, tc, tc.B, tc.A, films, false)
	check.Equal(t, []int32{tc.EventsSince(t, tc.A, revA)[0].ID, tc.EventsSince(t, tc.B, revB)[0].ID}, []int32{f.ID, f.ID})
	check.Equal(t, check.Must(tc.Duplicate(ctx, tc.B, 9))(t).ID, f.ID)

	tc.Share(t, tc.A, films, teleplay.Share{Member: tc.B})
	own := wantTarget(t, tc, tc.B, tc.B, 0, true)
	tc.Share(t, tc.A, films)
	wantTarget(t, tc, tc.B, tc.B, 0, true)
	check.Equal(t, check.Must(choices.Get(ctx, tc.B))(t), teleplay.BotFolder{Unavailable: true})

	tc.Share(t, tc.A, films, teleplay.Share{CanAdd: true})
	wantTarget(t, tc, tc.B, tc.A, films, false)
	repair := tc.NextUpload(tc.B, "sent.mp4") // a file whose post was lost stays where it is
	repair.Replaces = own.ID
	f = check.Must(tc.AddFile(ctx, repair))(t)
	check.Equal(t, []int32{f.ID, f.User, f.Folder, f.Message}, []int32{own.ID, tc.B, 0, repair.File.Message})
}

// The sender of pieces may join them, although they belong to the owner of the folder.
func TestPiecesInSharedBotFolder(t *testing.T) { catalogtest.Run(t, testPiecesInSharedBotFolder) }

func testPiecesInSharedBotFolder(t *testing.T, tc *catalogtest.Catalog) {
	ctx, sets := t.Context(), tc.SegmentSets
	films := tc.NewFolder(t, tc.B, "Films", 0)
	tc.Share(t, tc.B, films, teleplay.Share{CanAdd: true})
	check.OK(t, tc.BotFolders.Set(ctx, tc.A, films))
	check.Must(tc.AddFile(ctx, tc.SentPiece(1, "Dune.mkv.rclone_chunk.001", 9)))(t)
	f := check.Must(tc.AddFile(ctx, tc.SentPiece(2, "Dune.mkv.rclone_chunk.002", 4)))(t)
	check.Equal(t, []any{f.Name, f.User, f.Folder}, []any{"Dune.mkv", tc.B, films})
	check.Equal(t, check.Must(sets.IsMetadata(ctx, tc.A, "Dune.mkv", 50))(t), true)

	check.Must(tc.AddFile(ctx, tc.SentPiece(3, "Kite.mkv.001", 9)))(t)
	piece := check.Must(tc.AddFile(ctx, tc.SentPiece(4, "Kite.mkv.002", 9)))(t)
	check.Equal(t, check.Must(sets.Of(ctx, tc.B, piece.ID))(t).State, pieces.Unsure)
	other := tc.NewUser(t, 1003)
	check.OK(t, tc.BotFolders.Set(ctx, other, films))
	_, err := sets.Join(ctx, other, piece.ID, 2)
	check.Error(t, err, teleplay.ErrDenied, "")
	f = check.Must(sets.Join(ctx, tc.A, piece.ID, 2))(t)
	check.Equal(t, []any{f.Name, f.User, f.Folder}, []any{"Kite.mkv", tc.B, films})

	burst := teleplay.Summary{Chat: 1001, First: 1, Last: 4}
	check.Equal(t, catalogtest.FileNames(check.Must(tc.Summaries.Files(ctx, burst))(t)), []string{"Dune.mkv", "Kite.mkv"})
	check.Equal(t, check.Must(tc.Summaries.Move(ctx, burst, 0))(t), 0)
	tc.Share(t, tc.B, films)
	check.Equal(t, len(check.Must(tc.Summaries.Files(ctx, burst))(t)), 0)
}

func TestSharesOnAllow(t *testing.T) { catalogtest.Run(t, testSharesOnAllow) }

func testSharesOnAllow(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	films, photos, foreign := tc.NewFolder(t, tc.A, "Films", 0), tc.NewFolder(t, tc.A, "Photos", 0), tc.NewFolder(t, tc.B, "Foreign", 0)
	tc.Share(t, tc.A, films, teleplay.Share{Member: tc.B})
	allow := teleplay.JoinDecision{Request: tc.AskToJoin(t, 9).ID, From: teleplay.JoinWaiting, To: teleplay.JoinAllowed, Owner: tc.A}
	allow.Shares = map[int32]bool{films: false, foreign: false}
	_, _, err := tc.DecideJoinRequest(ctx, allow)
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.Equal(t, []any{check.Must(tc.JoinRequests(ctx))(t)[0].State, len(check.Must(tc.OtherUsers(ctx, tc.A))(t))}, []any{teleplay.JoinWaiting, 1})

	allow.Shares = map[int32]bool{films: false}
	_, _, err = tc.DecideJoinRequest(ctx, allow)
	check.OK(t, err)
	allow.Shares = map[int32]bool{photos: true} // the shares of a second answer count, too
	_, _, err = tc.DecideJoinRequest(ctx, allow)
	check.OK(t, err)
	member := check.Must(tc.UserByTelegram(ctx, 9))(t).ID
	check.Equal(t, []any{check.Must(tc.Folder(ctx, member, films))(t).Access,
		check.Must(tc.Folder(ctx, member, photos))(t).Access, check.Must(tc.Folder(ctx, tc.B, films))(t).Access},
		[]any{teleplay.AccessView, teleplay.AccessAdd, teleplay.AccessView})

	refuse := teleplay.JoinDecision{Request: tc.AskToJoin(t, 10).ID, From: teleplay.JoinWaiting, To: teleplay.JoinRefused}
	_, _, err = tc.DecideJoinRequest(ctx, refuse)
	check.OK(t, err)
	allow.Request = refuse.Request
	_, _, err = tc.DecideJoinRequest(ctx, allow)
	check.OK(t, err)
	_, err = tc.UserByTelegram(ctx, 10)
	check.Error(t, err, teleplay.ErrNotFound, "")
}
