package workstore_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/workstore"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/items"
)

func TestOlderSnapshotKeepsTargetOfMoveComplete(t *testing.T) {
	ctx := t.Context()
	ok := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	db, err := catalog.Open(ctx, catalog.Options{URL: catalogtest.SQLite(t, true).URL})
	ok(err)
	defer db.Close()
	user, err := db.SaveUser(ctx, teleplay.Person{ID: 1, FirstName: "A"})
	ok(err)
	target, err := db.AddFolder(ctx, user.ID, "Target", 0)
	ok(err)
	add := func(message int32, name string, folder int32) int32 {
		f := teleplay.File{User: user.ID, Folder: folder, Message: message, Size: 1, Date: time.Unix(1e9, 0), Name: name, Kind: teleplay.Image}
		f, err := db.AddFile(ctx, teleplay.Upload{File: f, Chat: 1, Source: message, Random: int64(message), Document: 9, DC: 2})
		ok(err)
		return f.ID
	}
	wantItems := func(from items.Source, want int) {
		t.Helper()
		page, err := db.WorkLists.Items(ctx, user.ID, from, items.Query{Types: items.Photo, Limit: 10})
		ok(err)
		if len(page.Entries) != want {
			t.Fatalf("got %d items, want %d", len(page.Entries), want)
		}
	}
	moved := add(1, "oak.jpg", 0)
	add(2, "elm.jpg", target.ID)
	ok(db.Regroup(ctx))

	ok(db.Read(ctx, "read a folder late", func(older *store.Tx) error {
		_, err := older.Rev(user.ID) // the first query takes the snapshot
		ok(err)
		_, err = db.ChangeFile(ctx, user.ID, moved, teleplay.FileChange{Folder: &target.ID})
		ok(err)
		wantItems(items.Source{Folder: new(int32), Recursive: true, Search: "oak"}, 1) // reads the file, but not its new folder
		_, err = workstore.CountFilesIn(older, user.ID, 0)
		return err
	}))
	wantItems(items.Source{Folder: &target.ID}, 2)
}
