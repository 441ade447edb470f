package thumbnail_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"image"
	"image/jpeg"
	"image/png"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/thumbnail"
	"github.com/teleplay/teleplay/internal/teleplay"
	"golang.org/x/image/bmp"
	"golang.org/x/image/tiff"
)

var be = binary.BigEndian

// exifWith returns EXIF data with the orientation 6 and a preview.
func exifWith(preview []byte) []byte {
	entry := func(tag, kind uint16, value int) []byte {
		return be.AppendUint32(be.AppendUint32(be.AppendUint16(be.AppendUint16(nil, tag), kind), 1), uint32(value))
	}
	return slices.Concat([]byte("MM\x00*\x00\x00\x00\x08\x00\x01"), entry(0x112, 3, 6<<16), []byte{0, 0, 0, 26, 0, 2},
		entry(0x201, 4, 56), entry(0x202, 4, len(preview)), []byte{0, 0, 0, 0}, preview)
}

func withPreview(photo, preview []byte) []byte {
	exif := append([]byte("Exif\x00\x00"), exifWith(preview)...)
	return slices.Concat(photo[:2], be.AppendUint16([]byte{0xff, 0xe1}, uint16(2+len(exif))), exif, photo[2:])
}

func turnedPNG() []byte {
	var b bytes.Buffer
	png.Encode(&b, image.NewGray(image.Rect(0, 0, 64, 32)))
	chunk := append([]byte("eXIf"), exifWith(nil)...)
	const afterHeader = 33
	return slices.Insert(b.Bytes(), afterHeader, be.AppendUint32(append(be.AppendUint32(nil, uint32(len(chunk)-4)), chunk...), crc32.ChecksumIEEE(chunk))...)
}

func TestTurnedPNG(t *testing.T) {
	if size := thumbnailOf(t, turnedPNG()).Bounds().Size(); size != image.Pt(32, 64) || !thumbnail.IsTurned(turnedPNG()) {
		t.Errorf("the thumbnail has the size %v, want 32 × 64", size)
	}
}

func TestTIFFAndBMP(t *testing.T) {
	var scan, bitmap bytes.Buffer
	tiff.Encode(&scan, image.NewGray(image.Rect(0, 0, 8, 4)), nil)
	bmp.Encode(&bitmap, image.NewGray(image.Rect(0, 0, 8, 4)))
	for name, data := range map[string][]byte{"a.tif": scan.Bytes(), "a.bmp": bitmap.Bytes()} {
		if !thumbnail.IsPhoto(teleplay.File{Kind: teleplay.Image, Name: name, Size: 1}) || thumbnailOf(t, data).Bounds().Dx() != 8 {
			t.Errorf("%s gets no thumbnail", name)
		}
	}
}

// grayJPEG returns a colour JPEG whose coefficients are all 0, which is much faster than encoding one. samples says
// how many samples of brightness there are for one of each colour, across and down.
func grayJPEG(width, height int, progressive bool, samples byte) []byte {
	section := func(marker byte, data ...byte) []byte {
		return append(be.AppendUint16([]byte{0xff, marker}, uint16(2+len(data))), data...)
	}
	frame, lastCoefficient := byte(0xc0), byte(63)
	if progressive {
		frame, lastCoefficient = 0xc2, 0
	}
	oneCode := append([]byte{1}, make([]byte, 16)...)
	return slices.Concat([]byte{0xff, 0xd8}, section(0xdb, make([]byte, 65)...),
		section(frame, 8, byte(height>>8), byte(height), byte(width>>8), byte(width), 3, 1, samples, 0, 2, 0x11, 0, 3, 0x11, 0),
		section(0xc4, slices.Concat([]byte{0}, oneCode, []byte{0x10}, oneCode)...), section(0xda, 3, 1, 0, 2, 0, 3, 0, 0, lastCoefficient, 0),
		make([]byte, width*height/64), []byte{0xff, 0xd9})
}

func TestLargeJPEGs(t *testing.T) {
	const sharedColour, fullColour = 0x22, 0x11
	for _, c := range []struct {
		width, height int
		progressive   bool
		samples       byte
		thumbnail     int // its height; 0 = the photo needs too much memory, and is left to vips
	}{
		{8064, 6048, false, sharedColour, 480}, {16000, 3600, false, sharedColour, 144}, {4032, 3024, true, sharedColour, 480},
		{4032, 3024, true, fullColour, 0}, {8064, 6048, true, sharedColour, 0}, {16320, 12240, false, sharedColour, 0},
	} {
		th, err := thumbnail.FromPhoto(t.Context(), grayJPEG(c.width, c.height, c.progressive, c.samples))
		if got, _ := jpeg.DecodeConfig(bytes.NewReader(th.Bytes)); got.Height != c.thumbnail ||
			(err != nil && !strings.Contains(err.Error(), "too many pixels")) {
			t.Errorf("%+v gives a thumbnail of %d × %d pixels and the error %v", c, got.Width, got.Height, err)
		}
	}
}

func TestPreview(t *testing.T) {
	photo := whiteCorner(128, 64)
	th, err := thumbnail.FromPreview(t.Context(), withPreview(photo, whiteCorner(64, 32)), 64)
	if c, _ := jpeg.DecodeConfig(bytes.NewReader(th.Bytes)); err != nil || c.Width != 32 || c.Height != 64 {
		t.Errorf("the thumbnail has %d × %d pixels (error %v), want the turned preview", c.Width, c.Height, err)
	}
	for name, preview := range map[string][]byte{"no": nil, "a small": whiteCorner(32, 16), "an uncut": whiteCorner(64, 48)} {
		if _, err := thumbnail.FromPreview(t.Context(), withPreview(photo, preview), 64); !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("%s preview gives the error %v, want ErrInvalid", name, err)
		}
	}
}

func checkHead(t *testing.T, head []byte) {
	thumbnail.IsTurned(head)
	if preview := rawPreview(head, 1); preview != nil && !bytes.HasPrefix(preview, []byte{0xff, 0xd8}) {
		t.Errorf("the raw preview of %x is no JPEG", head)
	}
	if _, err := thumbnail.FromPreview(t.Context(), head, 1); err != nil && !errors.Is(err, teleplay.ErrInvalid) {
		t.Errorf("%x gives the error %v, want ErrInvalid", head, err)
	}
}

func TestDamagedHeads(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, whole := range [][]byte{withPreview(whiteCorner(16, 8), whiteCorner(8, 4)), turnedPNG(), exifWith(nil), rawPhotos()["DNG"]} {
		for range 300 {
			head := slices.Clone(whole)
			head[random.IntN(min(len(head), 170))] = byte(random.Uint32())
			checkHead(t, head)
			checkHead(t, head[:random.IntN(len(head))])
		}
	}
}

func FuzzHead(f *testing.F) {
	f.Add(withPreview(whiteCorner(16, 8), whiteCorner(8, 4)))
	f.Add(turnedPNG())
	f.Add(rawPhotos()["NEF"])
	f.Fuzz(checkHead)
}
