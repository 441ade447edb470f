package convert

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"image/png"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// redPhoto returns a red photo of 800 × 200 pixels. name may end with options of vips.
func redPhoto(t *testing.T, name, options string) []byte {
	t.Helper()
	needs.Program(t, "vips")
	red, dir := image.NewRGBA(image.Rect(0, 0, 800, 200)), t.TempDir()
	draw.Draw(red, red.Rect, image.NewUniform(color.RGBA{R: 255, A: 255}), image.Point{}, draw.Src)
	var b bytes.Buffer
	png.Encode(&b, red)
	save := exec.Command("vips", "copy", "stdin", filepath.Join(dir, name)+options)
	save.Stdin = &b
	if out, err := save.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	photo, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		t.Fatal(err)
	}
	return photo
}

// withGainMap lets the EXIF data of a HEIC describe an item that is no ordinary picture, as in the photos of iOS 18.
func withGainMap(heic []byte) []byte {
	heic[bytes.Index(heic, []byte("cdsc"))+9] = 99
	copy(heic[binary.BigEndian.Uint32(heic)-4:], "tmap") // the last brand
	return heic
}

// thumbnailWithVips asks a node that has the real vips and no ffmpeg. Downloads fail behind the bytes of photo.
func thumbnailWithVips(t *testing.T, photo []byte, size int) ([]byte, error) {
	t.Helper()
	vips, err := ffmpeg.FindVips(ffmpeg.Options{})
	if err != nil {
		t.Fatal(err)
	}
	s := Open(Options{Dir: t.TempDir(), ScalePhoto: vips.Scale, Background: func(_ context.Context, f teleplay.File) *seekable.File {
		return seekable.New(f, func(p []byte, offset int64) (int, error) {
			if offset >= int64(len(photo)) {
				return 0, errNoTelegram
			}
			return copy(p, photo[offset:]), nil
		})
	}})
	defer s.Close()
	return s.ThumbnailOf(t.Context(), teleplay.File{ID: 1, Message: 1, Size: int64(size)})
}

var errNoTelegram = teleplay.Fail(teleplay.ErrUnavailable, "", "Telegram does not answer.")

func TestPhotosInOtherFormatsAreScaled(t *testing.T) {
	for name, photo := range map[string][]byte{
		"an iPhone's HEIC": withGainMap(redPhoto(t, "a.heic", "")), "an AVIF": redPhoto(t, "a.avif", "[effort=0]"),
		"a TIFF": redPhoto(t, "a.tiff", "[compression=jpeg]"), "a progressive JPEG": redPhoto(t, "a.jpg", "[interlace]"),
	} {
		b, err := thumbnailWithVips(t, photo, len(photo))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		picture, err := jpeg.Decode(bytes.NewReader(b))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if c := colourAt(picture, 0.5, 0.5); picture.Bounds().Size() != image.Pt(640, 160) || c[0] < 245 || c[1] > 10 || bytes.Contains(b, []byte("Exif")) {
			t.Errorf("%s becomes a picture of %v in the colour %v, want a red one of 640 × 160 without EXIF data", name, picture.Bounds().Size(), c)
		}
	}
}

func TestColourProfileOfAPhotoIsApplied(t *testing.T) {
	needs.Program(t, "vips")
	convert := exec.Command("vips", "icc_transform", "stdin", ".jpg", "p3", "--input-profile", "srgb") // the red now has the values 234, 51, 35
	convert.Stdin = bytes.NewReader(redPhoto(t, "a.png", ""))
	photo, err := convert.Output()
	if err == nil {
		photo, err = thumbnailWithVips(t, photo, len(photo))
	}
	if err != nil {
		t.Fatal(err)
	}
	if picture, err := jpeg.Decode(bytes.NewReader(photo)); err != nil || colourAt(picture, 0.5, 0.5)[1] > 30 {
		t.Errorf("the photo has lost its colour, or gives the error %v", err)
	}
}

func TestPhotosThatAreNotScaled(t *testing.T) {
	photo := redPhoto(t, "a.jpg", "")
	if _, err := thumbnailWithVips(t, photo[:len(photo)-100], len(photo)); !errors.Is(err, errNoTelegram) {
		t.Errorf("a failed download gives the error %v", err)
	}
	if _, err := thumbnailWithVips(t, append(photo, make([]byte, 1<<20)...), maxPhotoBytes+1); err != errLargePhoto {
		t.Errorf("a huge photo gives the error %v", err)
	}
	photo = redPhoto(t, "a.jpg", "[strip]")
	copy(photo[bytes.Index(photo, []byte{0xff, 0xc0})+5:], []byte{0x75, 0x30, 0x75, 0x30})
	if _, err := thumbnailWithVips(t, photo, len(photo)); err != errLargePhoto {
		t.Errorf("a photo of 30,000 × 30,000 pixels gives the error %v", err)
	}
	for _, bad := range []string{"", "\x00\x00\x00\x18ftypheic", `<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>`} {
		if _, err := thumbnailWithVips(t, []byte(bad), len(bad)); err != errBadPhoto {
			t.Errorf("%q gives the error %v", bad, err)
		}
	}
	withoutVips := Open(Options{Dir: t.TempDir()})
	defer withoutVips.Close()
	if _, err := withoutVips.Get(t.Context(), Request{Kind: Photo}); err != errNoVips {
		t.Errorf("a node without vips gives the error %v", err)
	}
}

func TestPhotosGoToTheNodeWithVips(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		withVips := func(_ *testNode, o *Options) {
			o.ScalePhoto = func(context.Context, io.Reader, int) ([]byte, error) { return []byte(o.Name), nil }
			o.Background = func(_ context.Context, f teleplay.File) *seekable.File { return seekable.New(f, nil) }
		}
		c := &testCluster{t: t}
		leader := c.add("leader")
		want := func(node string) {
			t.Helper()
			if b, err := leader.ThumbnailOf(t.Context(), teleplay.File{ID: 1}); string(b) != node || err != nil || leader.ScalesPhotos() != (node != "") {
				t.Errorf("the thumbnail comes from %q (error %v), want %q; ScalesPhotos returns %v", b, err, node, leader.ScalesPhotos())
			}
		}
		want("")
		c.add("cabin", elsewhere, withVips)
		want("cabin")
		pi := c.add("pi", withoutFFmpeg, withVips)
		want("pi")
		pi.kill(false)
		want("cabin")
	})
}

func TestRawPhotoIsShownByItsPreview(t *testing.T) {
	preview := redPhoto(t, "a.jpg", "[strip]")
	raw := slices.Concat([]byte("MM\x00*\x00\x00\x00\x0aCR\x00\x03"), // three fields: the orientation 6, and the offset and size of the preview
		[]byte{1, 0x12, 0, 3, 0, 0, 0, 1, 0, 6, 0, 0}, []byte{1, 0x11, 0, 4, 0, 0, 0, 1, 0, 0, 0, 52},
		binary.BigEndian.AppendUint32([]byte{1, 0x17, 0, 4, 0, 0, 0, 1}, uint32(len(preview))), make([]byte, 4), preview)
	b, err := thumbnailWithVips(t, raw, 2*maxPhotoBytes)
	if c, _ := jpeg.DecodeConfig(bytes.NewReader(b)); err != nil || c.Width != 160 || c.Height != 640 {
		t.Errorf("the picture has %d × %d pixels (error %v), want the turned preview", c.Width, c.Height, err)
	}
}
