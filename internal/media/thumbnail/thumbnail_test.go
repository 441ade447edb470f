package thumbnail_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"image"
	"image/color"
	"image/draw"
	"image/gif"
	"image/jpeg"
	"image/png"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/media/thumbnail"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// whiteCorner returns a black JPEG whose top left quarter is white.
func whiteCorner(width, height int) []byte {
	picture := image.NewGray(image.Rect(0, 0, width, height))
	draw.Draw(picture, image.Rect(0, 0, width/2, height/2), image.White, image.Point{}, draw.Src)
	var b bytes.Buffer
	jpeg.Encode(&b, picture, nil)
	return b.Bytes()
}

// withOrientation adds EXIF data with the tag Orientation to a JPEG.
func withOrientation(photo []byte, orientation byte, littleEndian bool) []byte {
	exif := []byte{'M', 'M', 0, 42, 0, 0, 0, 8, 0, 1, 1, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation, 0, 0}
	if littleEndian {
		exif = []byte{'I', 'I', 42, 0, 8, 0, 0, 0, 1, 0, 0x12, 1, 3, 0, 1, 0, 0, 0, orientation, 0, 0, 0}
	}
	return slices.Concat(photo[:2], []byte{0xff, 0xe1, 0, byte(8 + len(exif))}, []byte("Exif\x00\x00"), exif, photo[2:])
}

func thumbnailOf(t *testing.T, photo []byte) image.Image {
	t.Helper()
	th, err := thumbnail.FromPhoto(t.Context(), photo)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := jpeg.Decode(bytes.NewReader(th.Placeholder)); err != nil || len(th.Placeholder) > 2000 ||
		len(th.Bytes) > 64<<10 || bytes.Contains(th.Bytes, []byte("Exif")) {
		t.Errorf("the thumbnail has %d bytes and its placeholder %d (error %v); want two small JPEGs without EXIF data",
			len(th.Bytes), len(th.Placeholder), err)
	}
	picture, err := jpeg.Decode(bytes.NewReader(th.Bytes))
	if err != nil {
		t.Fatal(err)
	}
	return picture
}

func isWhite(c color.Color) bool { return color.GrayModel.Convert(c).(color.Gray).Y > 200 }

func TestOrientation(t *testing.T) {
	// For the orientations 1 to 8, corners has a point in the corner where the first pixel must be shown.
	corners := []image.Point{{2, 2}, {61, 2}, {61, 29}, {2, 29}, {2, 2}, {29, 2}, {29, 61}, {2, 61}}
	for i, corner := range corners {
		picture, size := thumbnailOf(t, withOrientation(whiteCorner(64, 32), byte(i+1), i%2 == 0)), image.Pt(64, 32)
		if i >= 4 {
			size = image.Pt(32, 64)
		}
		if picture.Bounds().Size() != size || !isWhite(picture.At(corner.X, corner.Y)) {
			t.Errorf("orientation %d: the thumbnail has the size %v; want %v with a white corner at %v", i+1, picture.Bounds().Size(), size, corner)
		}
	}
}

func TestFormatsAndSizes(t *testing.T) {
	if size := thumbnailOf(t, whiteCorner(1400, 70)).Bounds().Size(); size != image.Pt(640, 32) {
		t.Errorf("the thumbnail of a wide photo has the size %v, want 640 × 32", size)
	}
	var transparent, noisy, animation bytes.Buffer
	png.Encode(&transparent, image.NewNRGBA(image.Rect(0, 0, 8, 8)))
	if !isWhite(thumbnailOf(t, transparent.Bytes()).At(4, 4)) {
		t.Error("a transparent picture does not get a white background")
	}
	noise := image.NewGray(image.Rect(0, 0, 500, 500))
	rand.NewChaCha8([32]byte{}).Read(noise.Pix)
	png.Encode(&noisy, noise)
	gif.Encode(&animation, image.NewGray(image.Rect(0, 0, 8, 8)), nil)
	webp, _ := base64.StdEncoding.DecodeString("UklGRhoAAABXRUJQVlA4TA0AAAAvAAAAEAcQERGIiP4HAA==") // one pixel
	for _, photo := range [][]byte{noisy.Bytes(), animation.Bytes(), webp} {
		thumbnailOf(t, photo)
	}
}

func TestBadPicturesAreRefused(t *testing.T) {
	photo := withOrientation(whiteCorner(16, 16), 6, true)
	for n := range len(photo) - 2 {
		if _, err := thumbnail.FromPhoto(t.Context(), photo[:n]); !errors.Is(err, teleplay.ErrInvalid) {
			t.Fatalf("the first %d bytes of a photo give the error %v, want ErrInvalid", n, err)
		}
	}
	for i := 12; i < 34; i++ { // wrong EXIF data does not make the photo unusable
		changed := slices.Clone(photo)
		changed[i] = 0xff
		thumbnailOf(t, changed)
	}
	huge := slices.Clone(photo)
	copy(huge[bytes.Index(huge, []byte{0xff, 0xc0})+5:], []byte{0xea, 0x60, 0xea, 0x60}) // 60,000 × 60,000 pixels
	if _, err := thumbnail.FromPhoto(t.Context(), huge); err == nil || err.Error() != "This picture has too many pixels for a thumbnail." {
		t.Errorf("a huge photo gives the error %v", err)
	}
	if _, err := thumbnail.FromFrame(t.Context(), whiteCorner(1921, 8)); !errors.Is(err, teleplay.ErrInvalid) {
		t.Errorf("a frame that is too wide gives the error %v, want ErrInvalid", err)
	}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := thumbnail.FromPhoto(ended, photo); err == nil {
		t.Error("a photo is decoded although the time is over")
	}
}
