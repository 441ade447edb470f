package catalog_test

import (
	"errors"
	"path/filepath"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
)

// restoreCopy makes a library from a copy, as teleplay restore does.
func (tc *testCatalog) restoreCopy(t *testing.T, path string) (*catalog.DB, teleplay.CopyInfo) {
	t.Helper()
	o := tc.options
	o.URL = sqlite(t, false).url
	db, info, err := catalog.OpenCopy(t.Context(), path, o)
	ok(t, err)
	t.Cleanup(func() { db.Close() })
	return db, info
}

func testCopy(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	ok(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
	var deepest int32
	for range 8 { // with random ids, some folders have lower ids than their parents
		deepest = tc.folder(t, tc.a, "Série", deepest)
	}
	film, trashed := tc.file(t, tc.a, "Ärger S01E02.mkv", deepest), tc.file(t, tc.b, "old.mkv", 0)
	ok(t, tc.SetThumb(ctx, film.ID, teleplay.Thumb{Bytes: []byte("jpeg"), Placeholder: []byte("tiny")}))
	ok(t, tc.SetShares(ctx, tc.a, deepest, []teleplay.Share{{CanAdd: true}}))
	must(tc.SaveProgress(ctx, tc.b, film.ID, teleplay.ProgressUpdate{Position: 42.5}))(t)
	link := tc.link("imported", tc.a, film.ID, 0)
	link.Salt, link.Expires = []byte{}, tc.clock.Now().Add(99*24*time.Hour)
	must(tc.AddLink(ctx, link))(t)
	ok(t, tc.TrashFile(ctx, tc.b, trashed.ID))
	tc.login(t, tc.a)
	state, rev := must(tc.BackupState(ctx))(t), must(tc.Rev(ctx, tc.a))(t)

	path, info := filepath.Join(t.TempDir(), "copy"), teleplay.CopyInfo{Made: tc.clock.Now(), Settings: map[string]string{"A": "b"}}
	ok(t, tc.WriteCopy(ctx, path, info))
	tc.clock.advance(40 * 24 * time.Hour)
	restored, gotInfo := tc.restoreCopy(t, path)
	equal(t, gotInfo, info)
	equal(t, errors.Is(tc.Replace(ctx, restored), catalog.ErrHasFiles), true)
	ok(t, tc.PurgeFile(ctx, tc.a, film.ID))
	ok(t, tc.PurgeFile(ctx, tc.b, trashed.ID))
	ok(t, tc.Replace(ctx, restored))
	ok(t, tc.Close())
	tc.open(t)

	found := must(tc.Files(ctx, tc.b, teleplay.FileQuery{Search: "arger"}))(t).Files
	equal(t, fileNames(found), []string{film.Name})
	equal(t, []any{found[0].ID, found[0].Date, found[0].Progress.Position, found[0].ThumbETag, len(found[0].Placeholder)}, []any{film.ID, film.Date, 42.5, "", 0})
	equal(t, must(tc.Folder(ctx, tc.a, deepest))(t).Files, 1)
	equal(t, must(tc.Link(ctx, link.Hash))(t).File, film.ID)
	equal(t, must(tc.ThumbsDue(ctx, 9))(t)[0].ID, film.ID)
	equal(t, must(tc.BackupState(ctx))(t), state)
	equal(t, must(tc.User(ctx, tc.a))(t).Version > 1000, true)
	equal(t, len(must(tc.Sessions(ctx, tc.a))(t)), 0)
	equal(t, len(must(tc.UnsentReplies(ctx, 9))(t)), 0)
	ok(t, tc.SweepTrash(ctx))
	if _, total, err := tc.Trash(ctx, tc.b, 1, 9); err != nil || total != 1 {
		t.Errorf("the trash has %d files (error %v): the restored trash has expired", total, err)
	}
	if _, complete, err := tc.Events(ctx, tc.a, rev, 9); err != nil || complete {
		t.Errorf("an app is not told to read the library again (error %v)", err)
	}
	if chat, _, err := tc.Newest(ctx); err != nil || chat != tc.lastMessage {
		t.Errorf("the last handled message is %d (error %v), want %d", chat, err, tc.lastMessage)
	}

	execute(t, rawSQLite(t, path), `UPDATE copy_info SET schema_version = 9999`)
	if _, _, err := catalog.OpenCopy(ctx, path, catalog.Options{URL: sqlite(t, false).url}); !errors.Is(err, teleplay.ErrConflict) {
		t.Errorf("a copy from a newer version gives the error %v", err)
	}
}

func testRecoverPosts(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	kept, lost, purged := tc.file(t, tc.a, "kept", 0), tc.file(t, tc.b, "lost", 0), tc.file(t, tc.a, "purged", 0)
	ok(t, tc.PurgeFile(ctx, tc.a, purged.ID))
	post := func(id int32) teleplay.Post {
		return teleplay.Post{Update: teleplay.Update{Message: id, Media: &teleplay.Media{Placeholder: []byte("tiny")}}}
	}
	unknown := must(tc.ComparePosts(ctx, 501, 600, []teleplay.Post{post(kept.Message), post(purged.Message), post(599)}))(t)
	equal(t, unknown, []teleplay.Post{post(599)})
	equal(t, must(tc.File(ctx, tc.a, kept.ID))(t).Placeholder, []byte("tiny"))
	equal(t, fileNames(must(tc.MissingFiles(ctx))(t)), []string{"lost"})

	recovered := func(message int32, document, sender int64) teleplay.Recovered {
		f := teleplay.File{Message: message, Name: "new", Kind: teleplay.Video, Date: tc.clock.Now()}
		return teleplay.Recovered{Upload: teleplay.Upload{File: f, Document: document, Chat: sender, Source: int32(sender)}, Sender: teleplay.Person{ID: sender}}
	}
	isNew := must(tc.AddRecovered(ctx, []teleplay.Recovered{recovered(597, 9, 0), recovered(598, 10, 0), recovered(599, 11, 0), recovered(600, 12, 1003)}, 1001))(t)
	equal(t, isNew, []bool{false, true, true, true})
	equal(t, len(must(tc.MissingFiles(ctx))(t)), 0)
	equal(t, must(tc.File(ctx, tc.b, lost.ID))(t).Message, int32(597))
	folders := must(tc.Folders(ctx, tc.a, nil))(t)
	equal(t, []any{folderNames(folders), folders[0].Files}, []any{[]string{teleplay.RecoveredFolder}, 2})
	equal(t, fileNames(must(tc.Files(ctx, must(tc.UserByTelegram(ctx, 1003))(t).ID, teleplay.FileQuery{}))(t).Files), []string{"new"})
	equal(t, must(tc.Received(ctx, 1003, 1003))(t), true)
}

func TestReaderWithoutALibrary(t *testing.T) {
	for _, path := range []string{"teleplay.db", "no directory/teleplay.db"} {
		if _, err := catalog.OpenReader(t.Context(), "sqlite:///"+filepath.Join(t.TempDir(), path)); !errors.Is(err, teleplay.ErrNotFound) {
			t.Errorf("%s: OpenReader returns the error %v, want ErrNotFound", path, err)
		}
	}
}
