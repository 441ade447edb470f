package catalog_test

import (
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest/pieces"
)

func TestBotFolders(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"own": testOwnBotFolder, "shared": testSharedBotFolder, "pieces": testPiecesInSharedBotFolder, "shares on Allow": testSharesOnAllow,
	})
}

// wantTarget sends a file of the user to the bot, and checks its owner and its folder.
func (tc *testCatalog) wantTarget(t *testing.T, user, owner, folder int32, unavailable bool) teleplay.File {
	t.Helper()
	f, c := tc.file(t, user, "sent.mp4", 0), must(tc.BotFolders().Get(t.Context(), user))(t)
	equal(t, []any{f.User, f.Folder, c.ID, c.Unavailable}, []any{owner, folder, folder, unavailable})
	must(tc.File(t.Context(), user, f.ID))(t)
	return f
}

func testOwnBotFolder(t *testing.T, tc *testCatalog) {
	ctx, choices := t.Context(), tc.BotFolders()
	ok(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
	must(tc.BackupState(ctx))(t)
	films := tc.folder(t, tc.a, "Films", 0)
	inner := tc.folder(t, tc.a, "New", films)
	tc.wantTarget(t, tc.a, tc.a, 0, false)
	ok(t, choices.Set(ctx, tc.a, inner))
	tc.wantTarget(t, tc.a, tc.a, inner, false)
	tc.wantTarget(t, tc.b, tc.b, 0, false)

	path := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.clock.Now()}))
	restored, _ := tc.restoreCopy(t, path)
	equal(t, must(restored.BotFolders().Get(ctx, tc.a))(t), teleplay.BotFolder{ID: inner, Name: "New"})
	equal(t, must(restored.AddFile(ctx, tc.upload(tc.a, "later.mp4")))(t).Folder, inner)

	ok(t, tc.TrashFolder(ctx, tc.a, films, nil))
	tc.wantTarget(t, tc.a, tc.a, 0, true)
	_, _, err := tc.Restore(ctx, tc.a, nil, []int32{films})
	ok(t, err)
	tc.wantTarget(t, tc.a, tc.a, inner, false)
	ok(t, tc.PurgeFolder(ctx, tc.a, films, nil))
	ok(t, tc.SweepTrash(ctx))
	tc.wantTarget(t, tc.a, tc.a, 0, true)

	before := must(tc.UnsavedChanges(ctx))(t)
	ok(t, choices.Set(ctx, tc.a, 0))
	tc.wantTarget(t, tc.a, tc.a, 0, false)
	equal(t, must(tc.UnsavedChanges(ctx))(t), before+1)
}

func testSharedBotFolder(t *testing.T, tc *testCatalog) {
	ctx, choices := t.Context(), tc.BotFolders()
	films := tc.folder(t, tc.a, "Films", 0)
	tc.file(t, tc.a, "private.mp4", 0) // all files of this test have the document 9
	tc.share(t, tc.a, films, teleplay.Share{Member: tc.b})
	wantErr(t, choices.Set(ctx, tc.b, films), teleplay.ErrDenied, "")
	tc.share(t, tc.a, films, teleplay.Share{Member: tc.b, CanAdd: true})
	ok(t, choices.Set(ctx, tc.b, films))
	equal(t, must(choices.Get(ctx, tc.b))(t).OwnerName, must(tc.User(ctx, tc.a))(t).Name())
	_, err := tc.Duplicate(ctx, tc.b, 9)
	wantErr(t, err, teleplay.ErrNotFound, "")

	revA, revB := tc.rev(t, tc.a), tc.rev(t, tc.b)
	f := tc.wantTarget(t, tc.b, tc.a, films, false)
	equal(t, []int32{tc.eventsSince(t, tc.a, revA)[0].ID, tc.eventsSince(t, tc.b, revB)[0].ID}, []int32{f.ID, f.ID})
	equal(t, must(tc.Duplicate(ctx, tc.b, 9))(t).ID, f.ID)

	tc.share(t, tc.a, films, teleplay.Share{Member: tc.b})
	own := tc.wantTarget(t, tc.b, tc.b, 0, true)
	tc.share(t, tc.a, films)
	tc.wantTarget(t, tc.b, tc.b, 0, true)
	equal(t, must(choices.Get(ctx, tc.b))(t), teleplay.BotFolder{Unavailable: true})

	tc.share(t, tc.a, films, teleplay.Share{CanAdd: true})
	tc.wantTarget(t, tc.b, tc.a, films, false)
	repair := tc.upload(tc.b, "sent.mp4") // a file whose post was lost stays where it is
	repair.Replaces = own.ID
	f = must(tc.AddFile(ctx, repair))(t)
	equal(t, []int32{f.ID, f.User, f.Folder, f.Message}, []int32{own.ID, tc.b, 0, repair.File.Message})
}

// The sender of pieces may join them, although they belong to the owner of the folder.
func testPiecesInSharedBotFolder(t *testing.T, tc *testCatalog) {
	ctx, sets := t.Context(), tc.SegmentSets()
	films := tc.folder(t, tc.b, "Films", 0)
	tc.share(t, tc.b, films, teleplay.Share{CanAdd: true})
	ok(t, tc.BotFolders().Set(ctx, tc.a, films))
	must(tc.AddFile(ctx, tc.sentPiece(1, "Dune.mkv.rclone_chunk.001", 9)))(t)
	f := must(tc.AddFile(ctx, tc.sentPiece(2, "Dune.mkv.rclone_chunk.002", 4)))(t)
	equal(t, []any{f.Name, f.User, f.Folder}, []any{"Dune.mkv", tc.b, films})
	equal(t, must(sets.IsMetadata(ctx, tc.a, "Dune.mkv", 50))(t), true)

	must(tc.AddFile(ctx, tc.sentPiece(3, "Kite.mkv.001", 9)))(t)
	piece := must(tc.AddFile(ctx, tc.sentPiece(4, "Kite.mkv.002", 9)))(t)
	equal(t, must(sets.Of(ctx, tc.b, piece.ID))(t).State, pieces.Unsure)
	other := tc.user(t, 1003)
	ok(t, tc.BotFolders().Set(ctx, other, films))
	_, err := sets.Join(ctx, other, piece.ID, 2)
	wantErr(t, err, teleplay.ErrDenied, "")
	f = must(sets.Join(ctx, tc.a, piece.ID, 2))(t)
	equal(t, []any{f.Name, f.User, f.Folder}, []any{"Kite.mkv", tc.b, films})

	burst := teleplay.Summary{Chat: 1001, First: 1, Last: 4}
	equal(t, fileNames(must(tc.Summaries().Files(ctx, burst))(t)), []string{"Dune.mkv", "Kite.mkv"})
	equal(t, must(tc.Summaries().Move(ctx, burst, 0))(t), 0)
	tc.share(t, tc.b, films)
	equal(t, len(must(tc.Summaries().Files(ctx, burst))(t)), 0)
}

func testSharesOnAllow(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	films, photos, foreign := tc.folder(t, tc.a, "Films", 0), tc.folder(t, tc.a, "Photos", 0), tc.folder(t, tc.b, "Foreign", 0)
	tc.share(t, tc.a, films, teleplay.Share{Member: tc.b})
	allow := teleplay.JoinDecision{Request: tc.askToJoin(t, 9).ID, From: teleplay.JoinWaiting, To: teleplay.JoinAllowed, Owner: tc.a}
	allow.Shares = map[int32]bool{films: false, foreign: false}
	_, _, err := tc.DecideJoinRequest(ctx, allow)
	wantErr(t, err, teleplay.ErrNotFound, "")
	equal(t, []any{must(tc.JoinRequests(ctx))(t)[0].State, len(must(tc.OtherUsers(ctx, tc.a))(t))}, []any{teleplay.JoinWaiting, 1})

	allow.Shares = map[int32]bool{films: false}
	_, _, err = tc.DecideJoinRequest(ctx, allow)
	ok(t, err)
	allow.Shares = map[int32]bool{photos: true} // the shares of a second answer count, too
	_, _, err = tc.DecideJoinRequest(ctx, allow)
	ok(t, err)
	member := must(tc.UserByTelegram(ctx, 9))(t).ID
	equal(t, []any{must(tc.Folder(ctx, member, films))(t).Access, must(tc.Folder(ctx, member, photos))(t).Access, must(tc.Folder(ctx, tc.b, films))(t).Access},
		[]any{teleplay.AccessView, teleplay.AccessAdd, teleplay.AccessView})

	refuse := teleplay.JoinDecision{Request: tc.askToJoin(t, 10).ID, From: teleplay.JoinWaiting, To: teleplay.JoinRefused}
	_, _, err = tc.DecideJoinRequest(ctx, refuse)
	ok(t, err)
	allow.Request = refuse.Request
	_, _, err = tc.DecideJoinRequest(ctx, allow)
	ok(t, err)
	_, err = tc.UserByTelegram(ctx, 10)
	wantErr(t, err, teleplay.ErrNotFound, "")
}
