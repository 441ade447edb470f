package catalog_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

func (tc *testCatalog) share(t *testing.T, owner, folder int32, shares ...teleplay.Share) {
	t.Helper()
	ok(t, tc.SetShares(t.Context(), owner, folder, shares))
}

// listed returns the names of the files that a query selects for a user, sorted by name.
func (tc *testCatalog) listed(t *testing.T, user int32, q teleplay.FileQuery) []string {
	t.Helper()
	q.Sort, q.Asc, q.PerPage = "name", true, 100
	l := must(tc.Files(t.Context(), user, q))(t)
	equal(t, l.Total, len(l.Files))
	return fileNames(l.Files)
}

// A member finds a shared folder in the root folder and in every list, with own playback positions, and
// learns nothing about the folders above it and beside it.
func testMembersView(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	secret := tc.folder(t, tc.a, "Secret", 0)
	top, beside := tc.folder(t, tc.a, "Season 1", secret), tc.folder(t, tc.a, "Season 2", secret)
	below := tc.folder(t, tc.a, "Extras", top)
	tc.folder(t, tc.b, "Own", 0)
	tc.file(t, tc.b, "own.mkv", 0)
	one, two := tc.file(t, tc.a, "Kite S01E01.mkv", top), tc.file(t, tc.a, "Kite S01E02.mkv", top)
	extra := tc.file(t, tc.a, "extra.mkv", below)
	tc.file(t, tc.a, "Kite S02E01.mkv", beside)
	must(tc.ShareFile(ctx, tc.link("public", tc.a, one.ID, 0), false))(t)
	must(tc.SaveProgress(ctx, tc.a, one.ID, teleplay.ProgressUpdate{Position: 20}))(t)
	tc.share(t, tc.a, top, teleplay.Share{Member: tc.b})

	root := must(tc.FolderView(ctx, tc.b, 0, teleplay.FolderQuery{}))(t)
	equal(t, []any{folderNames(root.Subfolders), root.Folders, root.Folder.Total}, []any{[]string{"Own", "Season 1"}, 2, 4})
	f := root.Subfolders[1]
	equal(t, []any{f.User, f.Parent, f.Access, f.OwnerName, f.Shared, f.Total}, []any{tc.a, int32(0), teleplay.AccessView, "A", true, 3})
	equal(t, must(tc.Folders(ctx, tc.b, new(int32)))(t), root.Subfolders)
	equal(t, must(tc.FolderView(ctx, tc.b, below, teleplay.FolderQuery{}))(t).Path, []teleplay.Folder{f})
	equal(t, folderNames(must(tc.Folders(ctx, tc.b, nil))(t)), []string{"Extras", "Own", "Season 1"})
	own := must(tc.Folder(ctx, tc.a, top))(t)
	equal(t, []any{own.Parent, own.Access, own.OwnerName, own.Shared}, []any{secret, teleplay.AccessOwner, "", true})

	all := []string{"extra.mkv", "Kite S01E01.mkv", "Kite S01E02.mkv", "own.mkv"}
	equal(t, tc.listed(t, tc.b, teleplay.FileQuery{}), all)
	equal(t, must(tc.Files(ctx, tc.b, teleplay.FileQuery{Page: 1000, PerPage: 100}))(t).Total, 4)
	tooDeep := teleplay.FileQuery{Page: 1001, PerPage: 100}
	_, refused := tc.Files(ctx, tc.b, tooDeep)
	wantErr(t, refused, teleplay.ErrInvalid, "")
	must(tc.Files(ctx, tc.a, tooDeep))(t) // the files of this list have one owner
	equal(t, tc.listed(t, tc.b, teleplay.FileQuery{Search: "season"}), all[:3])
	equal(t, len(tc.listed(t, tc.b, teleplay.FileQuery{Search: "secret"})), 0)
	equal(t, len(tc.listed(t, tc.a, teleplay.FileQuery{Search: "secret"})), 4)
	equal(t, folderNames(must(tc.FindFolders(ctx, tc.b, "se", 9))(t)), []string{"Season 1"})
	equal(t, must(tc.Revision(ctx, tc.b))(t).FilesCreated, extra.Created)
	_, playlist, err := tc.Playlist(ctx, tc.b, 0, true, 9)
	ok(t, err)
	equal(t, fileNames(playlist), []string{"own.mkv", "Kite S01E01.mkv", "Kite S01E02.mkv", "extra.mkv"})

	seen := must(tc.File(ctx, tc.b, one.ID))(t)
	if seen.Link != nil || seen.Progress != nil || seen.Share == 0 || playlist[3].Share != seen.Share || playlist[0].Share != 0 {
		t.Errorf("the member gets the file %+v and the playlist %+v; want the share in both, but not the owner's link and position", seen, playlist)
	}
	must(tc.SaveProgress(ctx, tc.b, one.ID, teleplay.ProgressUpdate{Position: 100, Duration: 100}))(t)
	must(tc.SaveProgress(ctx, tc.b, one.ID, teleplay.ProgressUpdate{Position: 999, Duration: 999}))(t)
	owners := must(tc.File(ctx, tc.a, one.ID))(t)
	equal(t, []float64{owners.Progress.Position, owners.Duration}, []float64{20, 100})
	equal(t, fileNames(must(tc.NextUp(ctx, tc.b, 9))(t)), []string{two.Name})
	equal(t, must(tc.Next(ctx, tc.b, two.ID))(t), (*teleplay.File)(nil))
	equal(t, must(tc.Next(ctx, tc.a, two.ID))(t).Name, "Kite S02E01.mkv")

	tc.share(t, tc.a, top)
	equal(t, tc.listed(t, tc.b, teleplay.FileQuery{}), all[3:])
	equal(t, fileNames(must(tc.Files(ctx, tc.b, teleplay.FileQuery{Sort: "watched_at"}))(t).Files), all[3:])
	equal(t, len(must(tc.NextUp(ctx, tc.b, 9))(t)), 0)
	ok(t, tc.PurgeFolder(ctx, tc.a, secret, nil)) // the member's playback position does not hinder this
	equal(t, len(must(tc.Usage(ctx, tc.a))(t)), 0)
}

// Of several shares above a folder, the one that allows more counts, and only the highest is in the root.
func testNestedShares(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	outer := tc.folder(t, tc.a, "Outer", 0)
	inner := tc.folder(t, tc.a, "Inner", outer)
	tc.share(t, tc.a, outer, teleplay.Share{})
	tc.share(t, tc.a, inner, teleplay.Share{Member: tc.b, CanAdd: true}, teleplay.Share{})
	equal(t, must(tc.Shares(ctx, tc.a, inner))(t), []teleplay.Share{{}, {Member: tc.b, CanAdd: true}})
	later := tc.user(t, 1003)
	for user, access := range map[int32]teleplay.Access{tc.b: teleplay.AccessAdd, later: teleplay.AccessView} {
		equal(t, folderNames(must(tc.Folders(ctx, user, new(int32)))(t)), []string{"Outer"})
		f := must(tc.Folder(ctx, user, inner))(t)
		equal(t, []any{f.Access, f.Parent, f.Shared}, []any{access, outer, false})
	}
	_, err := tc.AddFolder(ctx, tc.b, "New", outer)
	wantErr(t, err, teleplay.ErrDenied, "")
	made := must(tc.AddFolder(ctx, tc.b, "New", inner))(t)
	equal(t, []any{made.User, made.Access}, []any{tc.a, teleplay.AccessAdd})
}

func testInvalidShares(t *testing.T, tc *testCatalog) {
	folder := tc.folder(t, tc.a, "Films", 0)
	for _, shares := range [][]teleplay.Share{{{Member: tc.a}}, {{Member: 77}}, {{}, {CanAdd: true}}, {{Member: tc.b}, {Member: tc.b}}, make([]teleplay.Share, 101)} {
		wantErr(t, tc.SetShares(t.Context(), tc.a, folder, shares), teleplay.ErrInvalid, "")
	}
	wantErr(t, tc.SetShares(t.Context(), tc.a, 0, []teleplay.Share{{}}), teleplay.ErrNotFound, "")
}

// A share keeps its id while it lasts. When it ends, or its folder is deleted or left, the id gets into the
// list of ended logins.
func testEndedShares(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	above := tc.folder(t, tc.a, "Above", 0)
	folder := tc.folder(t, tc.a, "Films", above)
	file, bob := tc.file(t, tc.a, "film", folder).ID, teleplay.Share{Member: tc.b}
	ended := func() (ids []int32) {
		for _, s := range must(tc.Revoked(ctx, tc.clock.Now()))(t) {
			ids = append(ids, -s.ID)
		}
		return ids
	}
	tc.share(t, tc.a, folder, bob)
	id := must(tc.File(ctx, tc.b, file))(t).Share
	tc.share(t, tc.a, folder, teleplay.Share{}, teleplay.Share{Member: tc.b, CanAdd: true})
	equal(t, []any{must(tc.File(ctx, tc.b, file))(t).Share, ended()}, []any{id, []int32(nil)})
	tc.share(t, tc.a, folder, bob)
	for _, end := range []func() error{
		func() error { return tc.SetShares(ctx, tc.a, folder, nil) },
		func() error { return tc.TrashFolder(ctx, tc.a, above, nil) },
		func() error { return tc.TrashFolder(ctx, tc.b, folder, nil) },
	} {
		tc.clock.advance(time.Second)
		id := must(tc.File(ctx, tc.b, file))(t).Share
		ok(t, end())
		equal(t, ended(), []int32{id})
		_, err := tc.File(ctx, tc.b, file)
		wantErr(t, err, teleplay.ErrNotFound, "")
		for _, user := range []int32{tc.a, tc.b} {
			_, _, err = tc.Restore(ctx, user, nil, []int32{above, folder})
			ok(t, err)
		}
		tc.share(t, tc.a, folder, bob)
	}
	tc.clock.advance(48 * time.Hour)
	ok(t, tc.SweepCodes(ctx))
	equal(t, len(must(tc.Revoked(ctx, time.Time{}))(t)), 0)
}

// A member who deletes a shared folder only takes it off the own list, and can bring it back.
func testLeaveShare(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	top, own, carol := tc.folder(t, tc.a, "Films", 0), tc.folder(t, tc.b, "Own", 0), tc.user(t, 1003)
	below := tc.folder(t, tc.a, "Below", top)
	tc.file(t, tc.a, "film", below)
	tc.share(t, tc.a, top, teleplay.Share{CanAdd: true})
	count := func(user int32) int { return len(must(tc.Folders(ctx, user, nil))(t)) }
	trash := func() []teleplay.Trashed {
		items, total, err := tc.Trash(ctx, tc.b, 1, 9)
		ok(t, err)
		equal(t, total, len(items))
		return items
	}
	wantErr(t, tc.TrashFolders(ctx, tc.b, []int32{own, below}), teleplay.ErrDenied, "")
	wantErr(t, tc.TrashFolder(ctx, tc.b, top, new(int32)), teleplay.ErrDenied, "")
	equal(t, count(tc.b), 3)

	ok(t, tc.TrashFolders(ctx, tc.b, []int32{top, own}))
	equal(t, []int{count(tc.a), count(tc.b), count(carol), len(trash())}, []int{2, 0, 2, 2})
	ok(t, tc.EmptyTrash(ctx, tc.b))
	equal(t, []int{count(tc.a), count(tc.b), len(trash())}, []int{2, 0, 0})
	_, back, err := tc.Restore(ctx, tc.b, nil, []int32{top})
	ok(t, err)
	equal(t, []any{back, count(tc.b)}, []any{[]int32{top}, 2})

	ok(t, tc.TrashFolder(ctx, tc.b, top, nil))
	now := tc.clock.Now()
	equal(t, trash(), []teleplay.Trashed{{ID: top, Folder: true, Name: "Films", Files: 1, Size: 1 << 20, Deleted: now, Purge: now.AddDate(0, 0, 30), OwnerName: "A"}})
	tc.share(t, tc.a, top)
	equal(t, len(trash()), 0)
	tc.share(t, tc.a, top, teleplay.Share{Member: tc.b})
	equal(t, count(tc.b), 2)
	ok(t, tc.PurgeFolder(ctx, tc.b, top, nil))
	equal(t, []int{count(tc.a), count(tc.b), len(trash())}, []int{2, 0, 0})

	tc.share(t, tc.a, top, teleplay.Share{})
	for _, user := range []int32{tc.b, carol} {
		ok(t, tc.PurgeFolder(ctx, user, top, nil))
	}
	tc.share(t, tc.a, top, teleplay.Share{CanAdd: true}, teleplay.Share{Member: tc.b}) // only the second share is new
	equal(t, []int{count(tc.b), count(carol)}, []int{2, 0})
}

// A member gets an event for each change of what the member sees, and none for other changes.
func testMembersEvents(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	above := tc.folder(t, tc.a, "Above", 0)
	top, file := tc.folder(t, tc.a, "Films", above), tc.file(t, tc.a, "film", 0).ID
	rev := int64(0)
	want := func(events ...teleplay.Event) {
		t.Helper()
		equal(t, append([]teleplay.Event(nil), tc.eventsSince(t, tc.b, rev)...), events)
		rev = tc.rev(t, tc.b)
	}
	event := func(kind, action string, id int32) teleplay.Event {
		return teleplay.Event{Kind: kind, Action: action, ID: id}
	}
	tc.share(t, tc.a, top, teleplay.Share{})
	want(event("folder", "added", top))
	must(tc.ChangeFolder(ctx, tc.a, above, teleplay.FolderChange{Name: ptr("Private")}))(t)
	must(tc.ChangeFile(ctx, tc.a, file, teleplay.FileChange{Name: ptr("private")}))(t)
	want()
	must(tc.MoveFiles(ctx, tc.a, []int32{file}, top, false))(t)
	must(tc.ChangeFile(ctx, tc.a, file, teleplay.FileChange{Name: ptr("shared")}))(t)
	want(event("file", "added", file), event("file", "changed", file))
	ok(t, tc.MarkFiles(ctx, tc.a, []int32{file}, teleplay.Marks{Favorite: ptr(true), Watched: ptr(true)}))
	want()
	must(tc.ChangeFile(ctx, tc.a, file, teleplay.FileChange{Folder: &above}))(t)
	below := tc.folder(t, tc.a, "Below", top)
	sent := tc.file(t, tc.a, "sent", below).ID
	ok(t, tc.PurgeFile(ctx, tc.a, sent))
	want(event("file", "removed", file), event("folder", "added", below), event("file", "added", sent), event("file", "removed", sent))
	ok(t, tc.TrashFolder(ctx, tc.a, above, nil))
	_, _, err := tc.Restore(ctx, tc.a, nil, []int32{above})
	ok(t, err)
	tc.share(t, tc.a, top)
	want(event("folder", "removed", top), event("folder", "added", top), event("folder", "removed", top))
}

// Members can no longer give files to an owner whom an administrator has removed.
func testSharesOfRemovedOwner(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	films, other, file := tc.folder(t, tc.a, "Films", 0), tc.folder(t, tc.b, "Other", 0), tc.file(t, tc.b, "film", 0).ID
	tc.share(t, tc.a, films, teleplay.Share{CanAdd: true})
	tc.share(t, tc.b, other, teleplay.Share{CanAdd: true})
	request, rev := tc.askToJoin(t, 1001).ID, tc.rev(t, tc.b)
	decide := func(from, to teleplay.JoinState) teleplay.Access {
		_, _, err := tc.DecideJoinRequest(ctx, teleplay.JoinDecision{Request: request, From: from, To: to})
		ok(t, err)
		return must(tc.Folder(ctx, tc.b, films))(t).Access
	}
	equal(t, decide(teleplay.JoinWaiting, teleplay.JoinAllowed), teleplay.AccessAdd)
	equal(t, decide(teleplay.JoinAllowed, teleplay.JoinRefused), teleplay.AccessView)
	_, err := tc.MoveFiles(ctx, tc.b, []int32{file}, films, false)
	wantErr(t, err, teleplay.ErrDenied, "")
	equal(t, tc.eventsSince(t, tc.b, rev), []teleplay.Event{{Kind: "folder", Action: "changed", ID: films}})
	equal(t, must(tc.Shares(ctx, tc.b, other))(t), []teleplay.Share{{CanAdd: true}})
}

// When many files change at once, a member gets an event for the shared folder instead of one for each file.
func testMembersEventsForManyFiles(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	top, carol := tc.folder(t, tc.a, "Films", 0), tc.user(t, 1003)
	below := tc.folder(t, tc.a, "Below", top)
	fillLibrary(t, tc.testDatabase, tc.a, 0, 1, 201, 1)
	ids := must(tc.Files(ctx, tc.a, teleplay.FileQuery{IDsOnly: true}))(t).IDs
	tc.share(t, tc.a, top, teleplay.Share{Member: tc.b})
	for _, folder := range []int32{below, 0} {
		owners, members := tc.rev(t, tc.a), tc.rev(t, tc.b)
		must(tc.MoveFiles(ctx, tc.a, ids, folder, false))(t)
		equal(t, tc.eventsSince(t, tc.b, members), []teleplay.Event{{Kind: "folder", Action: "changed", ID: top}})
		equal(t, []int64{tc.rev(t, tc.a) - owners, tc.rev(t, carol)}, []int64{201, 0})
	}
}
