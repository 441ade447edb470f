package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
)

func testThumbs(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	var files []teleplay.File
	for range 3 {
		u := tc.upload(tc.a, "x")
		u.Thumb = true
		files = append(files, must(tc.AddFile(ctx, u))(t))
	}
	tc.file(t, tc.a, "none", 0)
	due := func() (ids []int32) {
		t.Helper()
		for _, f := range must(tc.ThumbsDue(ctx, 2))(t) {
			ids = append(ids, f.ID)
		}
		return ids
	}
	equal(t, due(), []int32{files[0].ID, files[1].ID})
	_, err := tc.Thumb(ctx, tc.a, files[0].ID)
	wantErr(t, err, teleplay.ErrNotFound, "")

	rev := tc.rev(t, tc.a)
	th := teleplay.Thumb{ETag: "e", Bytes: []byte("jpeg")}
	ok(t, tc.SetThumb(ctx, files[0].ID, th))
	equal(t, must(tc.Thumb(ctx, tc.a, files[0].ID))(t), th)
	equal(t, must(tc.File(ctx, tc.a, files[0].ID))(t).ThumbETag, "e")
	ok(t, tc.SetThumb(ctx, files[1].ID, teleplay.Thumb{})) // an empty thumbnail means that Telegram has none for this file
	equal(t, due(), []int32{files[2].ID})
	_, err = tc.Thumb(ctx, tc.a, files[1].ID)
	wantErr(t, err, teleplay.ErrNotFound, "")
	ok(t, tc.SetThumb(ctx, files[2].ID, teleplay.Thumb{Bytes: make([]byte, 64<<10)}))
	if must(tc.Thumb(ctx, tc.a, files[2].ID))(t).ETag == "" {
		t.Error("SetThumb stored a thumbnail without an ETag, want that it computes one")
	}
	equal(t, due(), []int32(nil))
	equal(t, len(tc.eventsSince(t, tc.a, rev)), 3)

	wantErr(t, tc.SetThumb(ctx, files[2].ID, teleplay.Thumb{Bytes: make([]byte, 64<<10+1)}), teleplay.ErrInvalid, "too_large")
	wantErr(t, tc.SetThumb(ctx, 77, th), teleplay.ErrNotFound, "")
	ok(t, tc.SetThumb(ctx, files[0].ID, teleplay.Thumb{}))
	equal(t, must(tc.Thumb(ctx, tc.a, files[0].ID))(t), th)
	ok(t, tc.TrashFile(ctx, tc.a, files[0].ID))
	_, err = tc.Thumb(ctx, tc.a, files[0].ID)
	wantErr(t, err, teleplay.ErrNotFound, "")
}

// A picture from an app never takes the place of the bot's thumbnail, and only the owner can replace it.
func testFrames(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	u := tc.upload(tc.a, "x")
	u.Thumb, u.File.Folder = true, tc.folder(t, tc.a, "Films", 0)
	tc.share(t, tc.a, u.File.Folder, teleplay.Share{})
	due, without := must(tc.AddFile(ctx, u))(t).ID, tc.file(t, tc.a, "y", u.File.Folder).ID
	send := func(user, file int32, picture string) (stored string) {
		if must(tc.AddThumb(ctx, user, file, teleplay.Thumb{Bytes: []byte(picture)}))(t).ThumbETag == "" {
			return ""
		}
		return string(must(tc.Thumb(ctx, user, file))(t).Bytes)
	}
	equal(t, send(tc.b, due, "early"), "")
	equal(t, len(must(tc.ThumbsDue(ctx, 9))(t)), 1)
	ok(t, tc.SetThumb(ctx, due, teleplay.Thumb{Bytes: []byte("Telegram's")}))
	equal(t, send(tc.a, due, "late"), "Telegram's")
	equal(t, []string{send(tc.b, without, "first"), send(tc.b, without, "second"), send(tc.a, without, "owner's")}, []string{"first", "first", "owner's"})
}
