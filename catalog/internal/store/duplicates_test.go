package store_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestDuplicates(t *testing.T) { catalogtest.Run(t, testDuplicates) }

func testDuplicates(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	add := func(user int32, name string, document int64, folder int32) teleplay.File {
		t.Helper()
		u := tc.NextUpload(user, name)
		u.Document, u.File.Folder = document, folder
		return check.Must(tc.AddFile(ctx, u))(t)
	}
	wanted := func(want ...[]string) {
		t.Helper()
		var got [][]string
		for page := 1; ; page++ {
			groups := check.Must(tc.Duplicates(ctx, tc.A, page, 1))(t)
			if len(groups) == 0 {
				break
			}
			got = append(got, catalogtest.FileNames(groups[0]))
		}
		check.Equal(t, got, want)
		if len(want) > 0 {
			check.Equal(t, len(check.Must(tc.Duplicates(ctx, tc.A, 1, 100))(t)), len(want))
		}
	}
	films := tc.NewFolder(t, tc.A, "Films", 0)
	first := add(tc.A, "first", 5, 0)
	add(tc.A, "alone", 6, 0)
	add(tc.B, "another's", 6, 0)
	add(tc.A, "unknown", 0, 0)
	add(tc.A, "unknown too", 0, 0)
	wanted()
	add(tc.A, "second", 5, films)
	big := add(tc.A, "big", 1<<62, 0)
	add(tc.A, "big again", 1<<62, 0)
	wanted([]string{"first", "second"}, []string{"big", "big again"})

	// Duplicates does not list files in the trash.
	check.OK(t, tc.TrashFolder(ctx, tc.A, films, nil))
	wanted([]string{"big", "big again"})
	_, _, err := tc.Restore(ctx, tc.A, nil, []int32{films})
	check.OK(t, err)
	wanted([]string{"first", "second"}, []string{"big", "big again"})

	// Duplicates no longer lists a document when the user has only one file of it left. After
	// another upload of the document it is listed again.
	check.OK(t, tc.PurgeFile(ctx, tc.A, first.ID))
	check.OK(t, tc.TrashFile(ctx, tc.A, big.ID))
	check.OK(t, tc.EmptyTrash(ctx, tc.A))
	wanted()
	var left int
	check.OK(t, tc.OpenRaw(t).QueryRow(`SELECT count(*) FROM doubles`).Scan(&left))
	check.Equal(t, left, 0)
	add(tc.A, "third", 5, 0)
	wanted([]string{"second", "third"})

	// Telegram's document id of an imported file is unknown until Complete stores it.
	late := add(tc.A, "imported", 0, 0)
	catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE files SET message_date = NULL WHERE id = $1`, late.ID)
	check.Must(tc.Complete(ctx, tc.A, late.ID, teleplay.Media{Document: 6, DC: 2}, time.Unix(1, 0)))(t)
	wanted([]string{"second", "third"}, []string{"alone", "imported"})
	for range 30 {
		add(tc.A, "again", 5, 0)
	}
	check.Equal(t, len(check.Must(tc.Duplicates(ctx, tc.A, 1, 1))(t)[0]), 20)
}

// Each upload checks whether the user already has a file of the same Telegram document. The query
// for this must use an index and not read all files of the user.
func TestDocumentsAreFoundByAnIndex(t *testing.T) {
	tc := catalogtest.New(t, catalogtest.SQLite(t, true))
	var n int
	var plan string
	check.OK(t, tc.OpenRaw(t).QueryRow(`EXPLAIN QUERY PLAN SELECT 1 FROM files WHERE user_id = 1 AND document_id = 2`).Scan(&n, &n, &n, &plan))
	if !strings.Contains(plan, "document_id=?") {
		t.Errorf("the query for a user's file of a document does not use an index: %s", plan)
	}
}

// TestDuplicateUpload checks that the catalog recognizes a file that a user sends again, and that
// the user can have it stored as a second file, but only once.
func TestDuplicateUpload(t *testing.T) { catalogtest.Run(t, testDuplicateUpload) }

func testDuplicateUpload(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	_, err := tc.Duplicate(ctx, tc.A, 9)
	check.Error(t, err, teleplay.ErrNotFound, "")
	f := tc.NewFile(t, tc.A, "film.mp4", tc.NewFolder(t, tc.A, "Films", 0))
	check.Equal(t, check.Must(tc.Duplicate(ctx, tc.A, 9))(t), f)
	_, err = tc.Duplicate(ctx, tc.B, 9)
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.OK(t, tc.TrashFile(ctx, tc.A, f.ID))
	check.Equal(t, check.Must(tc.Duplicate(ctx, tc.A, 9))(t).Deleted, tc.Clock.Now())
	_, _, err = tc.Restore(ctx, tc.A, []int32{f.ID}, nil)
	check.OK(t, err)

	check.OK(t, tc.Reply(ctx, teleplay.Answer{Chat: 5, Message: 70, Twin: f.Message}))
	check.OK(t, tc.Reply(ctx, teleplay.Answer{Chat: 5, Message: 71}))
	for _, no := range []struct {
		user    int32
		message int32
	}{{tc.B, 70}, {tc.A, 71}, {tc.A, 72}} {
		_, err = tc.DuplicateUpload(ctx, no.user, 5, no.message)
		check.Error(t, err, teleplay.ErrNotFound, "")
	}
	u := check.Must(tc.DuplicateUpload(ctx, tc.A, 5, 70))(t)
	check.Equal(t, []int64{int64(u.File.ID), u.Document, int64(u.DC)}, []int64{int64(f.ID), 9, 2})
	tc.Clock.Advance(time.Second)
	u.File.Message, u.Random = 900, 1
	second := check.Must(tc.AddFile(ctx, u))(t)
	check.Equal(t, []any{second.Name, second.Folder, second.ID != f.ID}, []any{"film.mp4", f.Folder, true})
	u.File.Message = 901
	_, err = tc.AddFile(ctx, u)
	check.Error(t, err, teleplay.ErrConflict, "already_stored")
	_, err = tc.DuplicateUpload(ctx, tc.A, 5, 70)
	check.Error(t, err, teleplay.ErrNotFound, "")
	owed := check.Must(tc.UnsentReplies(ctx, 10))(t)
	check.Equal(t, owed[len(owed)-1].File.ID, second.ID)

	// If a folder is deleted for good inside a call of Once, the rows of its files stay until the
	// next sweep. Duplicate must not return these files. Otherwise the bot would not store a film
	// that the user sends again.
	check.Must(tc.Once(ctx, tc.A, "delete", []byte("r"), func(ctx context.Context) ([]byte, error) {
		return []byte("{}"), tc.PurgeFolder(ctx, tc.A, f.Folder, nil)
	}))(t)
	_, err = tc.Duplicate(ctx, tc.A, 9)
	check.Error(t, err, teleplay.ErrNotFound, "")
}
