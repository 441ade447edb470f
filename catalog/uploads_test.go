package catalog_test

import (
	"errors"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

func testUploads(t *testing.T, tc *testCatalog) {
	ctx, wanted := t.Context(), teleplay.ResumableUpload{User: tc.a, Name: "a.mkv", Size: 9, Fingerprint: "1"}
	u := must(tc.AddUpload(ctx, wanted))(t)
	u.Received, u.Document = 5, teleplay.UploadedDocument{ID: 7, Reference: []byte{0, 1}}
	must(tc.SaveUpload(ctx, u))(t)
	if again := must(tc.AddUpload(ctx, wanted))(t); again.ID != u.ID || again.Received != 5 || len(again.Document.Reference) != 2 {
		t.Errorf("the same file got the upload %+v", again)
	}
	f := must(tc.FinishUpload(ctx, u, teleplay.Upload{File: teleplay.File{Name: u.Name, Kind: teleplay.Video, Size: 9, Message: 90, Date: time.Unix(1, 0)}}))(t)
	if again := must(tc.AddUpload(ctx, wanted))(t); again.File != f.ID || again.Received != 9 {
		t.Errorf("a finished file got the upload %+v", again)
	}
	if _, storage, err := tc.Newest(ctx); err != nil || storage != 0 {
		t.Errorf("the bot would search its forwards only after post %d (%v)", storage, err)
	}
	ok(t, tc.TrashFile(ctx, tc.a, f.ID))
	if again := must(tc.AddUpload(ctx, wanted))(t); again.ID == u.ID {
		t.Error("a deleted file cannot be uploaded again")
	}
	later := must(tc.FinishUpload(ctx, u, teleplay.Upload{File: teleplay.File{Name: "b", Kind: teleplay.Video, Size: 9, Message: 2500, Date: time.Unix(1, 0)}}))(t)
	ok(t, tc.PurgeFile(ctx, tc.a, later.ID))
	if _, storage, err := tc.Newest(ctx); err != nil || storage != 2000 {
		t.Errorf("after uploads were deleted for good, the bot would search from post %d (%v)", storage, err)
	}
	wanted.Fingerprint = ""
	for range 101 {
		must(tc.AddUpload(ctx, wanted))(t)
	}
	if n := len(must(tc.UnfinishedUploads(ctx, tc.a))(t)); n != 100 {
		t.Errorf("%d uploads are unfinished, want 100", n)
	}
}

func testFinishUpload(t *testing.T, tc *testCatalog) {
	ctx, folder := t.Context(), tc.folder(t, tc.a, "Holidays", 0)
	wanted := teleplay.ResumableUpload{User: tc.b, Folder: folder, Name: "a.jpg", Size: 9}
	finish := func(u teleplay.ResumableUpload) teleplay.File {
		return must(tc.FinishUpload(ctx, u, teleplay.Upload{File: teleplay.File{Name: u.Name, Kind: teleplay.Image, Size: 9, Message: u.ID, Date: time.Unix(1, 0)}}))(t)
	}
	ok(t, tc.SetShares(ctx, tc.a, folder, []teleplay.Share{{CanAdd: true}}))
	first, second := must(tc.AddUpload(ctx, wanted))(t), must(tc.AddUpload(ctx, wanted))(t)
	if f := finish(first); f.User != tc.a || f.Folder != folder {
		t.Errorf("a member's upload became %+v", f)
	}
	ok(t, tc.SetShares(ctx, tc.a, folder, []teleplay.Share{{}}))
	if f := finish(second); f.User != tc.b || f.Folder != 0 {
		t.Errorf("after the right to add has ended, the upload became %+v", f)
	}
	if _, err := tc.AddUpload(ctx, wanted); !errors.Is(err, teleplay.ErrDenied) {
		t.Errorf("a member who may only watch began an upload: %v", err)
	}
}
