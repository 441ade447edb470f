package uploads_test

import (
	"errors"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestUploads(t *testing.T) { catalogtest.Run(t, testUploads) }

func testUploads(t *testing.T, tc *catalogtest.Catalog) {
	ctx, wanted := t.Context(), teleplay.ResumableUpload{User: tc.A, Name: "a.mkv", Size: 9, Fingerprint: "1"}
	u := check.Must(tc.AddUpload(ctx, wanted))(t)
	u.Received, u.Document = 5, teleplay.UploadedDocument{ID: 7, Reference: []byte{0, 1}}
	check.Must(tc.SaveUpload(ctx, u))(t)
	if again := check.Must(tc.AddUpload(ctx, wanted))(t); again.ID != u.ID || again.Received != 5 || len(again.Document.Reference) != 2 {
		t.Errorf("the same file got the upload %+v", again)
	}
	f := check.Must(tc.FinishUpload(ctx, u,
		teleplay.Upload{File: teleplay.File{Name: u.Name, Kind: teleplay.Video, Size: 9, Message: 90, Date: time.Unix(1, 0)}}))(t)
	if again := check.Must(tc.AddUpload(ctx, wanted))(t); again.File != f.ID || again.Received != 9 {
		t.Errorf("a finished file got the upload %+v", again)
	}
	if _, storage, err := tc.Newest(ctx); err != nil || storage != 0 {
		t.Errorf("the bot would search its forwards only after post %d (%v)", storage, err)
	}
	check.OK(t, tc.TrashFile(ctx, tc.A, f.ID))
	if again := check.Must(tc.AddUpload(ctx, wanted))(t); again.ID == u.ID {
		t.Error("a deleted file cannot be uploaded again")
	}
	later := check.Must(tc.FinishUpload(ctx, u,
		teleplay.Upload{File: teleplay.File{Name: "b", Kind: teleplay.Video, Size: 9, Message: 2500, Date: time.Unix(1, 0)}}))(t)
	check.OK(t, tc.PurgeFile(ctx, tc.A, later.ID))
	if _, storage, err := tc.Newest(ctx); err != nil || storage != 2000 {
		t.Errorf("after uploads were deleted for good, the bot would search from post %d (%v)", storage, err)
	}
	wanted.Fingerprint = ""
	for range 101 {
		check.Must(tc.AddUpload(ctx, wanted))(t)
	}
	if n := len(check.Must(tc.UnfinishedUploads(ctx, tc.A))(t)); n != 100 {
		t.Errorf("%d uploads are unfinished, want 100", n)
	}
}

func TestFinishUpload(t *testing.T) { catalogtest.Run(t, testFinishUpload) }

func testFinishUpload(t *testing.T, tc *catalogtest.Catalog) {
	ctx, folder := t.Context(), tc.NewFolder(t, tc.A, "Holidays", 0)
	wanted := teleplay.ResumableUpload{User: tc.B, Folder: folder, Name: "a.jpg", Size: 9}
	finish := func(u teleplay.ResumableUpload) teleplay.File {
		return check.Must(tc.FinishUpload(ctx, u,
			teleplay.Upload{File: teleplay.File{Name: u.Name, Kind: teleplay.Image, Size: 9, Message: u.ID, Date: time.Unix(1, 0)}}))(t)
	}
	check.OK(t, tc.SetShares(ctx, tc.A, folder, []teleplay.Share{{CanAdd: true}}))
	first, second := check.Must(tc.AddUpload(ctx, wanted))(t), check.Must(tc.AddUpload(ctx, wanted))(t)
	if f := finish(first); f.User != tc.A || f.Folder != folder {
		t.Errorf("a member's upload became %+v", f)
	}
	check.OK(t, tc.SetShares(ctx, tc.A, folder, []teleplay.Share{{}}))
	if f := finish(second); f.User != tc.B || f.Folder != 0 {
		t.Errorf("after the right to add has ended, the upload became %+v", f)
	}
	if _, err := tc.AddUpload(ctx, wanted); !errors.Is(err, teleplay.ErrDenied) {
		t.Errorf("a member who may only watch began an upload: %v", err)
	}
}
