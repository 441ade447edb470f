package tasks_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestThumbs(t *testing.T) { catalogtest.Run(t, testThumbs) }

func testThumbs(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	var files []teleplay.File
	for range 3 {
		u := tc.NextUpload(tc.A, "x")
		u.Thumb = true
		files = append(files, check.Must(tc.AddFile(ctx, u))(t))
	}
	tc.NewFile(t, tc.A, "none", 0)
	due := func() (ids []int32) {
		t.Helper()
		for _, f := range tc.ThumbsDue(t) {
			ids = append(ids, f.ID)
		}
		return ids
	}
	check.Equal(t, due(), []int32{files[0].ID, files[1].ID, files[2].ID})
	_, err := tc.Thumb(ctx, tc.A, files[0].ID)
	check.Error(t, err, teleplay.ErrNotFound, "")

	rev := tc.RevOf(t, tc.A)
	th := teleplay.Thumb{ETag: "e", Bytes: []byte("jpeg")}
	check.OK(t, tc.SetThumb(ctx, files[0].ID, th))
	check.Equal(t, check.Must(tc.Thumb(ctx, tc.A, files[0].ID))(t), th)
	check.Equal(t, check.Must(tc.File(ctx, tc.A, files[0].ID))(t).ThumbETag, "e")
	check.OK(t, tc.SetThumb(ctx, files[1].ID, teleplay.Thumb{})) // an empty thumbnail means that Telegram has none for this file
	check.Equal(t, due(), []int32{files[2].ID})
	_, err = tc.Thumb(ctx, tc.A, files[1].ID)
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.OK(t, tc.SetThumb(ctx, files[2].ID, teleplay.Thumb{Bytes: make([]byte, 64<<10)}))
	if check.Must(tc.Thumb(ctx, tc.A, files[2].ID))(t).ETag == "" {
		t.Error("SetThumb stored a thumbnail without an ETag, want that it computes one")
	}
	check.Equal(t, due(), []int32(nil))
	check.Equal(t, len(tc.EventsSince(t, tc.A, rev)), 3)

	check.Error(t, tc.SetThumb(ctx, files[2].ID, teleplay.Thumb{Bytes: make([]byte, 64<<10+1)}), teleplay.ErrInvalid, "too_large")
	check.Error(t, tc.SetThumb(ctx, 77, th), teleplay.ErrNotFound, "")
	check.OK(t, tc.SetThumb(ctx, files[0].ID, teleplay.Thumb{}))
	check.Equal(t, check.Must(tc.Thumb(ctx, tc.A, files[0].ID))(t), th)
	check.OK(t, tc.TrashFile(ctx, tc.A, files[0].ID))
	_, err = tc.Thumb(ctx, tc.A, files[0].ID)
	check.Error(t, err, teleplay.ErrNotFound, "")
}

// A picture from an app never takes the place of the bot's thumbnail, and only the owner can replace it.
func TestFrames(t *testing.T) { catalogtest.Run(t, testFrames) }

func testFrames(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	u := tc.NextUpload(tc.A, "x")
	u.Thumb, u.File.Folder = true, tc.NewFolder(t, tc.A, "Films", 0)
	tc.Share(t, tc.A, u.File.Folder, teleplay.Share{})
	due, without := check.Must(tc.AddFile(ctx, u))(t).ID, tc.NewFile(t, tc.A, "y", u.File.Folder).ID
	send := func(user, file int32, picture string) (stored string) {
		if check.Must(tc.AddThumb(ctx, user, file, teleplay.Thumb{Bytes: []byte(picture)}))(t).ThumbETag == "" {
			return ""
		}
		return string(check.Must(tc.Thumb(ctx, user, file))(t).Bytes)
	}
	check.Equal(t, send(tc.B, due, "early"), "")
	check.Equal(t, len(tc.ThumbsDue(t)), 1)
	check.OK(t, tc.SetThumb(ctx, due, teleplay.Thumb{Bytes: []byte("Telegram's")}))
	check.Equal(t, send(tc.A, due, "late"), "Telegram's")
	check.Equal(t, []string{send(tc.B, without, "first"), send(tc.B, without, "second"), send(tc.A, without, "owner's")}, []string{"first", "first", "owner's"})
}
