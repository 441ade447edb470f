package store_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestRemoveFolder(t *testing.T) { catalogtest.Run(t, testRemoveFolder) }

func testRemoveFolder(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	type folders struct{ top, sub, target int32 }
	create := func() (b folders, in, deep, trashed teleplay.File) {
		b.top = tc.NewFolder(t, tc.A, "top", 0)
		b.sub = tc.NewFolder(t, tc.A, "sub", b.top)
		b.target = tc.NewFolder(t, tc.A, "aside "+tc.Clock.Now().String(), 0)
		in, deep, trashed = tc.NewFile(t, tc.A, "in", b.top), tc.NewFile(t, tc.A, "deep", b.sub), tc.NewFile(t, tc.A, "trashed", b.sub)
		check.OK(t, tc.TrashFile(ctx, tc.A, trashed.ID))
		return
	}
	wantMissing := func(files ...teleplay.File) {
		t.Helper()
		for _, f := range files {
			_, err := tc.File(ctx, tc.A, f.ID)
			check.Error(t, err, teleplay.ErrNotFound, "")
		}
	}

	b, in, deep, trashed := create()
	rev := tc.RevOf(t, tc.A)
	check.OK(t, tc.TrashFolder(ctx, tc.A, b.top, nil))
	wantMissing(in, deep)
	for _, id := range []int32{b.top, b.sub} {
		_, err := tc.FolderView(ctx, tc.A, id, teleplay.FolderQuery{})
		check.Error(t, err, teleplay.ErrNotFound, "")
		check.Error(t, tc.TrashFolder(ctx, tc.A, id, nil), teleplay.ErrNotFound, "")
	}
	check.Equal(t, tc.EventsSince(t, tc.A, rev), []teleplay.Event{{Kind: "folder", Action: "removed", ID: b.top}})
	check.Equal(t, check.Must(tc.ChannelDeletes(ctx, 10))(t), []int32(nil))
	check.Must(tc.SaveProgress(ctx, tc.A, tc.NewFile(t, tc.A, "else", 0).ID, teleplay.ProgressUpdate{}))(t)
	check.OK(t, tc.PurgeFolder(ctx, tc.A, b.top, nil))
	check.Equal(t, check.Must(tc.ChannelDeletes(ctx, 10))(t), []int32{in.Message, deep.Message, trashed.Message})
	check.OK(t, tc.ChannelDeleted(ctx, []int32{in.Message, deep.Message, trashed.Message}))
	check.Error(t, tc.PurgeFolder(ctx, tc.A, b.top, nil), teleplay.ErrNotFound, "")

	b, in, deep, trashed = create()
	check.Error(t, tc.TrashFolder(ctx, tc.A, b.top, &b.sub), teleplay.ErrConflict, "folder_cycle")
	check.Error(t, tc.PurgeFolder(ctx, tc.A, b.top, &b.top), teleplay.ErrConflict, "folder_cycle")
	check.Error(t, tc.TrashFolder(ctx, tc.A, b.top, new(int32(77))), teleplay.ErrNotFound, "")
	rev = tc.RevOf(t, tc.A)
	check.OK(t, tc.TrashFolder(ctx, tc.A, b.top, &b.target))
	check.Equal(t, check.Must(tc.File(ctx, tc.A, in.ID))(t).Folder, b.target)
	check.Equal(t, check.Must(tc.File(ctx, tc.A, deep.ID))(t).Folder, b.target)
	wantMissing(trashed)
	events := tc.EventsSince(t, tc.A, rev)
	check.Equal(t, len(events), 3)
	check.Equal(t, events[2], teleplay.Event{Kind: "folder", Action: "removed", ID: b.top})

	b, in, deep, trashed = create()
	check.Must(tc.SaveProgress(ctx, tc.A, in.ID, teleplay.ProgressUpdate{Position: 3}))(t)
	check.OK(t, tc.SetThumb(ctx, in.ID, teleplay.Thumb{Bytes: []byte("jpeg")}))
	check.OK(t, tc.PurgeFolder(ctx, tc.A, b.top, new(int32(0))))
	check.Equal(t, check.Must(tc.File(ctx, tc.A, in.ID))(t).Folder, int32(0))
	check.Equal(t, check.Must(tc.File(ctx, tc.A, deep.ID))(t).Folder, int32(0))
	check.Equal(t, len(check.Must(tc.ChannelDeletes(ctx, 10))(t)), 0)

	b, in, _, _ = create()
	check.Must(tc.SaveProgress(ctx, tc.A, in.ID, teleplay.ProgressUpdate{Position: 3}))(t)
	check.OK(t, tc.SetThumb(ctx, in.ID, teleplay.Thumb{Bytes: []byte("jpeg")}))
	check.OK(t, tc.PurgeFolder(ctx, tc.A, b.top, nil))
	check.Error(t, tc.TrashFolder(ctx, tc.A, 0, nil), teleplay.ErrNotFound, "")
	check.Error(t, tc.PurgeFolder(ctx, tc.A, 0, nil), teleplay.ErrNotFound, "")
}

// TrashFolder can move thousands of files out of a folder before it moves the folder to the trash,
// all in one transaction. Each moved file gets an event of its own.
func TestRemoveLargeFolder(t *testing.T) { catalogtest.Run(t, testRemoveLargeFolder) }

func testRemoveLargeFolder(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	const files = 2_100
	catalogtest.FillLibrary(t, tc.Database, tc.A, 1, 1, files, 1)
	check.OK(t, catalogtest.RefreshKeys(t.Context(), tc.DB))
	check.OK(t, tc.TrashFolder(ctx, tc.A, 1000001, new(int32(0))))
	check.Equal(t, check.Must(tc.FolderView(ctx, tc.A, 0, teleplay.FolderQuery{}))(t).Folder.Files, files)
	check.Equal(t, tc.RevOf(t, tc.A), int64(files+1))
	events, complete, err := tc.Events(ctx, tc.A, 0, files+1)
	check.OK(t, err)
	if !complete || len(events) != files+1 {
		t.Fatalf("Events returned %d events and complete = %v, want one event for each file and one for the folder", len(events), complete)
	}
	for i, e := range events[:files] {
		if want := (teleplay.Event{User: tc.A, Rev: int64(i + 1), Kind: "file", Action: "changed", ID: int32(2000001 + i)}); e != want {
			t.Fatalf("Events returned the event %+v, want %+v", e, want)
		}
	}
}
