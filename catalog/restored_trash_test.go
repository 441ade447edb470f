package catalog_test

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
)

// backUp writes a copy of the library. The function that it returns replaces the library by this copy.
func (tc *testCatalog) backUp(t *testing.T) (restore func()) {
	ok(t, tc.Bind(t.Context(), 7000001, -1001700000001, nil))
	path := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(t.Context(), path, teleplay.CopyInfo{Made: tc.clock.Now()}))
	return func() {
		tc.clock.advance(time.Hour)
		restored, _ := tc.restoreCopy(t, path)
		execute(t, tc.openRaw(t), `DELETE FROM links`)
		execute(t, tc.openRaw(t), `DELETE FROM files`)
		ok(t, tc.Replace(t.Context(), restored))
		ok(t, tc.Close())
		tc.open(t)
	}
}

// trashAfter lets time pass, and returns the sorted names in a user's trash. Those from a backup end with a star.
func (tc *testCatalog) trashAfter(t *testing.T, d time.Duration, user int32) (names []string) {
	t.Helper()
	tc.clock.advance(d)
	ok(t, tc.SweepTrash(t.Context()))
	items, _, err := tc.Trash(t.Context(), user, 1, 99)
	ok(t, err)
	for _, i := range items {
		if i.Restored {
			equal(t, i.Purge.After(tc.clock.Now()), true)
			i.Name += "*"
		}
		names = append(names, i.Name)
	}
	slices.Sort(names)
	return names
}

func (tc *testCatalog) trashNotices(t *testing.T) (chats []int64) {
	for _, o := range must(tc.UnsentReplies(t.Context(), 99))(t) {
		if o.RestoredTrash {
			chats = append(chats, o.Chat)
		}
	}
	return chats
}

const year = 365 * 24 * time.Hour

func testRestoredTrash(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	films := tc.folder(t, tc.a, "Films", 0)
	rescued := tc.folder(t, tc.a, "Rescued", films)
	tc.file(t, tc.a, "in the folder", rescued)
	single, later := tc.file(t, tc.a, "single", films), tc.file(t, tc.a, "later", films)
	again := tc.upload(tc.b, "again.mkv")
	again.Document = 77
	sentAgain := must(tc.AddFile(ctx, again))(t)
	subtitle := tc.upload(tc.b, "again.en.srt")
	subtitle.File.Kind = teleplay.Document
	must(tc.AddFile(ctx, subtitle))(t)
	ok(t, tc.TrashFolder(ctx, tc.a, rescued, nil))
	ok(t, tc.TrashFile(ctx, tc.a, single.ID))
	must(tc.TrashFiles(ctx, tc.b, []int32{sentAgain.ID}, true))(t)
	tc.backUp(t)()

	sent := func(person, document int64) teleplay.Update {
		return teleplay.Update{From: teleplay.Person{ID: person}, Media: &teleplay.Media{Document: document}}
	}
	ok(t, tc.RestoreSentAgain(ctx, []teleplay.Update{sent(1002, 77), sent(1002, 78), sent(4004, 9)}))
	equal(t, len(must(tc.Files(ctx, tc.b, teleplay.FileQuery{}))(t).Files), 2)
	equal(t, must(tc.RestoredTrashFiles(ctx))(t), 2)
	equal(t, must(tc.RestoredAt(ctx))(t).Equal(tc.clock.Now()), true)

	ok(t, tc.TrashFolder(ctx, tc.a, films, nil))
	equal(t, tc.trashAfter(t, time.Minute, tc.a), []string{"Films", "Rescued*", "single*"})
	equal(t, tc.trashAfter(t, year, tc.a), []string{"Rescued*", "single*"})
	equal(t, must(tc.ChannelDeletes(ctx, 9))(t), []int32{later.Message})
	equal(t, tc.trashNotices(t), []int64{1001})

	tc.backUp(t)() // a second restore before the owner has decided
	equal(t, tc.trashAfter(t, year, tc.a), []string{"Rescued*", "single*"})
	_, _, err := tc.Restore(ctx, tc.a, nil, []int32{rescued})
	ok(t, err)
	equal(t, must(tc.Folder(ctx, tc.a, rescued))(t).Files, 1)
	ok(t, tc.TrashFolder(ctx, tc.a, rescued, nil))
	equal(t, tc.trashAfter(t, year, tc.a), []string{"single*"})
	ok(t, tc.EmptyTrash(ctx, tc.a))
	equal(t, len(tc.trashAfter(t, 0, tc.a)), 0)
	equal(t, len(must(tc.ChannelDeletes(ctx, 9))(t)), 3)
}

// A copy of schema 14 has neither the later tables nor the later columns of the table backups.
func testRestoredTrashOfSchema14(t *testing.T, tc *testCatalog) {
	ctx, path := t.Context(), filepath.Join(t.TempDir(), "copy")
	ok(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
	ok(t, tc.TrashFile(ctx, tc.a, tc.file(t, tc.a, "film", 0).ID))
	ok(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.clock.Now()}))
	ok(t, catalog.MakeCopyOlder(ctx, path, 14))
	state := must(tc.BackupState(ctx))(t)
	tc.DB, _ = tc.restoreCopy(t, path)
	equal(t, tc.trashAfter(t, year, tc.a), []string{"film*"})
	equal(t, must(tc.BackupState(ctx))(t).Secret, state.Secret)
}

// A new bot cannot write to a person who has not written to it.
func testRestoredTrashWithNewBot(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	ok(t, tc.TrashFile(ctx, tc.a, tc.file(t, tc.a, "film", 0).ID))
	tc.backUp(t)()
	ok(t, tc.Bind(ctx, 7000002, -1001700000001, func() error { return nil }))
	equal(t, tc.trashAfter(t, year, tc.a), []string{"film*"})
	equal(t, len(tc.trashNotices(t)), 0)
	ok(t, tc.Reply(ctx, teleplay.Answer{Chat: 1001, Message: 1}))
	tc.trashAfter(t, time.Minute, tc.a)
	equal(t, tc.trashNotices(t), []int64{1001})
}

// A follower that has kept running refuses the tickets of what has ended since the backup.
func testRestoredIDs(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	folder := tc.folder(t, tc.a, "Films", 0)
	film := tc.file(t, tc.a, "film", folder)
	ok(t, tc.SetShares(ctx, tc.a, folder, []teleplay.Share{{Member: tc.b}}))
	must(tc.AddScopedAppPassword(ctx, tc.a, "VLC", teleplay.ScopeUpload, []byte("hash")))(t)
	ids := func() []int32 {
		return []int32{-must(tc.File(ctx, tc.b, film.ID))(t).Share, -must(tc.AppPassword(ctx, []byte("hash")))(t).ID}
	}
	before := ids()
	tc.backUp(t)()
	var ended []int32
	for _, s := range must(tc.Revoked(ctx, time.Time{}))(t) {
		ended = append(ended, s.ID)
	}
	equal(t, ended, before)
	equal(t, must(tc.AppPassword(ctx, []byte("hash")))(t).Scope, teleplay.ScopeUpload)
	if after := ids(); after[0] == before[0] || after[1] == before[1] {
		t.Errorf("the share and the app password had the ids %v, and have %v", before, after)
	}
}

func testRecoveredFolders(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	films, trashed, foreign := tc.folder(t, tc.a, "Films", 0), tc.folder(t, tc.a, "Trashed", 0), tc.folder(t, tc.b, "Foreign", 0)
	ok(t, tc.TrashFolder(ctx, tc.a, trashed, nil))
	ok(t, tc.SetShares(ctx, tc.a, films, []teleplay.Share{{CanAdd: true}}))
	alien := tc.folder(t, tc.a, "Alien", films)
	u := must(tc.AddUpload(ctx, teleplay.ResumableUpload{User: tc.b, Folder: alien, Name: "a.mkv", Size: 9}))(t)
	u.Document.ID = 5
	u = must(tc.SaveUpload(ctx, u))(t)
	equal(t, []any{u.Sender, u.Owner, u.Shared, u.Folders}, []any{int64(1002), int64(1001), true, []teleplay.FolderName{{ID: films, Name: "Films"}, {ID: alien, Name: "Alien"}}})

	type path = []teleplay.FolderName
	for i, c := range []struct {
		named path
		want  string
	}{
		{u.Folders, "/Films/Alien"},
		{path{{ID: films, Name: "Old name"}, {ID: 11, Name: "New"}, {ID: 12, Name: "Newer"}}, "/Films/New/Newer"},
		{path{{ID: films, Name: "Old name"}, {ID: 11, Name: "New"}}, "/Films/New"},
		{path{{ID: 13, Name: "Films"}}, "/Films (2)"}, // the folder with this name is shared
		{path{{ID: trashed, Name: "Trashed"}}, ""},
		{path{{ID: foreign, Name: "Foreign"}, {ID: 14, Name: "Own"}}, "/Own"},
		{path{{ID: 15, Name: ""}, {ID: 15, Name: "Twice"}}, "/Twice"},
		{path{{ID: films, Name: "Films"}, {ID: alien, Name: "Alien"}, {ID: 16, Name: "Private"}}, "/Private"}, // the share had ended
	} {
		f := teleplay.File{Message: int32(i + 1), Name: "new", Kind: teleplay.Video, Date: tc.clock.Now()}
		r := teleplay.Recovered{Upload: teleplay.Upload{File: f, Document: int64(i + 1)}, Sender: teleplay.Person{ID: 1002}, Owner: 1001, Folders: c.named, Shared: c.want != "/Private"}
		must(tc.AddRecovered(ctx, []teleplay.Recovered{r}, 0))(t)
		got := ""
		for id := must(tc.Duplicate(ctx, tc.a, r.Document))(t).Folder; id != 0; {
			folder := must(tc.Folder(ctx, tc.a, id))(t)
			got, id = "/"+folder.Name+got, folder.Parent
		}
		equal(t, got, c.want)
	}
}
