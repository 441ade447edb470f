package simulated_test

import (
	"bytes"
	"image"
	"image/jpeg"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// turnedPhoto returns a JPEG of 800 × 400 pixels with the orientation 6, taken on 14 July 2019. Zeros make it as large as a phone's photo.
func turnedPhoto() []byte {
	var b bytes.Buffer
	jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, 800, 400)), nil)
	const exif = "Exif\x00\x00MM\x00*\x00\x00\x00\x08" +
		"\x00\x02\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00\x87\x69\x00\x04\x00\x00\x00\x01\x00\x00\x00\x26\x00\x00\x00\x00" +
		"\x00\x01\x90\x03\x00\x02\x00\x00\x00\x14\x00\x00\x00\x38\x00\x00\x00\x002019:07:14 10:20:30\x00"
	return slices.Concat(b.Bytes()[:2], []byte{0xff, 0xe1, 0, byte(2 + len(exif))}, []byte(exif), b.Bytes()[2:], make([]byte, 3<<20))
}

// downloadsOf returns how many bytes of a document and of its thumbnail the fake Telegram has sent.
func (l *simulatedLeader) downloadsOf(document int64) (n int) {
	var log struct {
		Calls []struct {
			Bytes int
			Args  struct {
				Document int64 `json:"document_id,string"`
			}
		}
	}
	l.control("GET", "/calls?method=upload.getFile", nil, &log)
	for _, c := range log.Calls {
		if c.Args.Document == document {
			n += c.Bytes
		}
	}
	return n
}

func TestUploadedPhotosAreNotDownloaded(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const head = 128 << 10
		l, ctx, photo := newSimulatedLeader(t), t.Context(), turnedPhoto()
		upload := func(name string) {
			u, err := l.DB.AddUpload(ctx, teleplay.ResumableUpload{User: l.user(0), Name: name, Size: int64(len(photo))})
			l.must(err)
			_, err = l.Current().Uploads.Append(ctx, u.User, u.ID, receiver.Piece{Length: u.Size, Body: bytes.NewReader(photo)})
			l.must(err)
			l.wait(5 * time.Second)
		}
		downloaded := map[int64]int{}
		check := func(when string, height, maxBytes int) {
			for _, stored := range l.files() {
				f, err := l.DB.File(ctx, stored.User, stored.ID)
				l.must(err)
				thumb, _ := l.DB.Thumb(ctx, f.User, f.ID)
				c, _ := jpeg.DecodeConfig(bytes.NewReader(thumb.Bytes))
				if taken := f.Taken.UTC().Format(time.DateTime); c.Width != height/2 ||
					c.Height != height || f.Placeholder == nil || taken != "2019-07-14 10:20:30" {
					t.Errorf("%s %s has a thumbnail of %d × %d pixels, a placeholder of %d bytes, and the date %s",
						when, f.Name, c.Width, c.Height, len(f.Placeholder), taken)
				}
				before := downloaded[stored.Document]
				downloaded[stored.Document] = l.downloadsOf(stored.Document)
				if n := downloaded[stored.Document] - before; n == 0 || n > maxBytes {
					t.Errorf("%s the node has downloaded %d bytes of %s, want 1 to %d", when, n, f.Name, maxBytes)
				}
			}
			if len(downloaded) != 2 {
				t.Fatalf("%s there are %d photos, want 2", when, len(downloaded))
			}
		}
		upload("before the backup.jpg")
		key := l.backUp()
		upload("after the backup.jpg")
		check("after the upload", 640, 2*head) // for the type and for the date
		l.restoreOnNewMachine(key)
		l.wait(30 * time.Second)
		check("after the restore", 320, 2*head+10_000)
	})
}
