package catalog_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

func testDuplicates(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	add := func(user int32, name string, document int64, folder int32) teleplay.File {
		t.Helper()
		u := tc.upload(user, name)
		u.Document, u.File.Folder = document, folder
		return must(tc.AddFile(ctx, u))(t)
	}
	wanted := func(want ...[]string) {
		t.Helper()
		var got [][]string
		for page := 1; ; page++ {
			groups := must(tc.Duplicates(ctx, tc.a, page, 1))(t)
			if len(groups) == 0 {
				break
			}
			got = append(got, fileNames(groups[0]))
		}
		equal(t, got, want)
		if len(want) > 0 {
			equal(t, len(must(tc.Duplicates(ctx, tc.a, 1, 100))(t)), len(want))
		}
	}
	films := tc.folder(t, tc.a, "Films", 0)
	first := add(tc.a, "first", 5, 0)
	add(tc.a, "alone", 6, 0)
	add(tc.b, "another's", 6, 0)
	add(tc.a, "unknown", 0, 0)
	add(tc.a, "unknown too", 0, 0)
	wanted()
	add(tc.a, "second", 5, films)
	big := add(tc.a, "big", 1<<62, 0)
	add(tc.a, "big again", 1<<62, 0)
	wanted([]string{"first", "second"}, []string{"big", "big again"})

	// Duplicates does not list files in the trash.
	ok(t, tc.TrashFolder(ctx, tc.a, films, nil))
	wanted([]string{"big", "big again"})
	_, _, err := tc.Restore(ctx, tc.a, nil, []int32{films})
	ok(t, err)
	wanted([]string{"first", "second"}, []string{"big", "big again"})

	// Duplicates no longer lists a document when the user has only one file of it left. After
	// another upload of the document it is listed again.
	ok(t, tc.PurgeFile(ctx, tc.a, first.ID))
	ok(t, tc.TrashFile(ctx, tc.a, big.ID))
	ok(t, tc.EmptyTrash(ctx, tc.a))
	wanted()
	var left int
	ok(t, tc.openRaw(t).QueryRow(`SELECT count(*) FROM doubles`).Scan(&left))
	equal(t, left, 0)
	add(tc.a, "third", 5, 0)
	wanted([]string{"second", "third"})

	// Telegram's document id of an imported file is unknown until Complete stores it.
	late := add(tc.a, "imported", 0, 0)
	execute(t, tc.openRaw(t), `UPDATE files SET message_date = NULL WHERE id = $1`, late.ID)
	must(tc.Complete(ctx, tc.a, late.ID, teleplay.Media{Document: 6, DC: 2}, time.Unix(1, 0)))(t)
	wanted([]string{"second", "third"}, []string{"alone", "imported"})
	for range 30 {
		add(tc.a, "again", 5, 0)
	}
	equal(t, len(must(tc.Duplicates(ctx, tc.a, 1, 1))(t)[0]), 20)
}

// Each upload checks whether the user already has a file of the same Telegram document. The query
// for this must use an index and not read all files of the user.
func TestDocumentsAreFoundByAnIndex(t *testing.T) {
	tc := newTestCatalog(t, sqlite(t, true))
	var n int
	var plan string
	ok(t, tc.openRaw(t).QueryRow(`EXPLAIN QUERY PLAN SELECT 1 FROM files WHERE user_id = 1 AND document_id = 2`).Scan(&n, &n, &n, &plan))
	if !strings.Contains(plan, "document_id=?") {
		t.Errorf("the query for a user's file of a document does not use an index: %s", plan)
	}
}

// testDuplicateUpload checks that the catalog recognizes a file that a user sends again, and that
// the user can have it stored as a second file, but only once.
func testDuplicateUpload(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	_, err := tc.Duplicate(ctx, tc.a, 9)
	wantErr(t, err, teleplay.ErrNotFound, "")
	f := tc.file(t, tc.a, "film.mp4", tc.folder(t, tc.a, "Films", 0))
	equal(t, must(tc.Duplicate(ctx, tc.a, 9))(t), f)
	_, err = tc.Duplicate(ctx, tc.b, 9)
	wantErr(t, err, teleplay.ErrNotFound, "")
	ok(t, tc.TrashFile(ctx, tc.a, f.ID))
	equal(t, must(tc.Duplicate(ctx, tc.a, 9))(t).Deleted, tc.clock.Now())
	_, _, err = tc.Restore(ctx, tc.a, []int32{f.ID}, nil)
	ok(t, err)

	ok(t, tc.Reply(ctx, teleplay.Answer{Chat: 5, Message: 70, Twin: f.Message}))
	ok(t, tc.Reply(ctx, teleplay.Answer{Chat: 5, Message: 71}))
	for _, no := range []struct {
		user    int32
		message int32
	}{{tc.b, 70}, {tc.a, 71}, {tc.a, 72}} {
		_, err = tc.DuplicateUpload(ctx, no.user, 5, no.message)
		wantErr(t, err, teleplay.ErrNotFound, "")
	}
	u := must(tc.DuplicateUpload(ctx, tc.a, 5, 70))(t)
	equal(t, []int64{int64(u.File.ID), u.Document, int64(u.DC)}, []int64{int64(f.ID), 9, 2})
	tc.clock.advance(time.Second)
	u.File.Message, u.Random = 900, 1
	second := must(tc.AddFile(ctx, u))(t)
	equal(t, []any{second.Name, second.Folder, second.ID != f.ID}, []any{"film.mp4", f.Folder, true})
	u.File.Message = 901
	_, err = tc.AddFile(ctx, u)
	wantErr(t, err, teleplay.ErrConflict, "already_stored")
	_, err = tc.DuplicateUpload(ctx, tc.a, 5, 70)
	wantErr(t, err, teleplay.ErrNotFound, "")
	owed := must(tc.UnsentReplies(ctx, 10))(t)
	equal(t, owed[len(owed)-1].File.ID, second.ID)

	// If a folder is deleted for good inside a call of Once, the rows of its files stay until the
	// next sweep. Duplicate must not return these files. Otherwise the bot would not store a film
	// that the user sends again.
	must(tc.Once(ctx, tc.a, "delete", []byte("r"), func(ctx context.Context) ([]byte, error) {
		return []byte("{}"), tc.PurgeFolder(ctx, tc.a, f.Folder, nil)
	}))(t)
	_, err = tc.Duplicate(ctx, tc.a, 9)
	wantErr(t, err, teleplay.ErrNotFound, "")
}
