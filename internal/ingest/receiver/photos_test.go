package receiver_test

import (
	"bytes"
	"context"
	"image"
	"image/jpeg"
	"io"
	"os"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// beginPhoto begins an upload of three parts. Its thumbnail can be made only from all its bytes.
func (f *fixture) beginPhoto() upload {
	u := f.beginNamed("a.jpg", 2*part+1)
	f.thumbnail = func(_ context.Context, content *io.SectionReader) (teleplay.Thumb, error) {
		if got, err := io.ReadAll(content); err != nil || !bytes.Equal(got, u.data) {
			f.Errorf("the copy has %d bytes, which differ from the photo (error %v)", len(got), err)
		}
		var b bytes.Buffer
		err := jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, 8, 8)), nil)
		return teleplay.Thumb{Bytes: b.Bytes()}, err
	}
	return u
}

// wantThumbnail sends the rest of a photo, and checks whether its post and its file have a thumbnail.
func (u upload) wantThumbnail(want bool) teleplay.File {
	u.Helper()
	file, err := u.db.File(u.Context(), u.user, u.succeeds(u.append(u.status().Offset, int64(len(u.data)))).File)
	u.must(err)
	due, err := u.db.Jobs(u.Context())
	u.must(err)
	if posted := u.tg.posts[file.Message-1].Document.Thumb; posted != want || (file.ThumbETag != "") != want || (due.Thumbs == 0) != want {
		u.Errorf("the post has a thumbnail: %v; the file has %q, and %d must be downloaded; want a thumbnail: %v", posted, file.ThumbETag, due.Thumbs, want)
	}
	if left, _ := os.ReadDir(u.tempDir); len(left) > 0 {
		u.Errorf("the copy has left %v", left)
	}
	return file
}

func TestPhotoIsPostedWithItsThumbnail(t *testing.T) {
	for name, send := range map[string]func(upload){
		"at once":         func(upload) {},
		"in small pieces": func(u upload) { u.succeeds(u.append(0, 100)); u.succeeds(u.append(100, part+100)) },
		"backwards":       func(u upload) { u.succeeds(u.put(2*part, 2*part+1)); u.succeeds(u.put(part, 2*part)) },
		"with a lost part": func(u upload) {
			u.succeeds(u.put(0, 2*part))
			u.tg.expire(0)
			u.succeeds(u.put(2*part, 2*part+1))
		},
	} {
		t.Run(name, func(t *testing.T) {
			withReceiver(t, 0, func(f *fixture) {
				u := f.beginPhoto()
				send(u)
				u.wantThumbnail(true)
			})
		})
	}
}

func TestPhotoIsPostedWithoutAThumbnail(t *testing.T) {
	failing := func(fail func()) func(upload) {
		return func(u upload) {
			u.thumbnail = func(context.Context, *io.SectionReader) (teleplay.Thumb, error) {
				fail()
				return teleplay.Thumb{}, teleplay.ErrInvalid
			}
		}
	}
	for name, trouble := range map[string]func(upload){
		"damaged":      failing(func() {}),
		"panic":        failing(func() { panic("damaged") }),
		"slow decoder": failing(func() { <-time.After(time.Minute) }),
		"no directory": func(u upload) { u.must(os.Remove(u.tempDir)) },
		"restart":      func(u upload) { u.succeeds(u.append(0, part)); u.crash() },
		"long pause":   func(u upload) { u.succeeds(u.append(0, part)); u.wait(11 * time.Minute) },
	} {
		t.Run(name, func(t *testing.T) {
			withReceiver(t, 0, func(f *fixture) {
				u := f.beginPhoto()
				trouble(u)
				u.wantThumbnail(false)
			})
		})
	}
}

func TestRoomForCopiesIsLimited(t *testing.T) {
	withReceiver(t, 0, func(f *fixture) {
		var large upload
		for range 4 {
			large = f.beginNamed("large.tif", 64<<20)
			large.succeeds(large.put(0, part))
		}
		waiting := f.beginPhoto().wantThumbnail(false)
		f.must(f.db.SetThumb(f.Context(), waiting.ID, teleplay.Thumb{}))
		large.cancel()
		f.beginPhoto().wantThumbnail(true)
	})
}
