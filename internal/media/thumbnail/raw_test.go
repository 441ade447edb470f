package thumbnail_test

import (
	"bytes"
	"image"
	"io"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/media/thumbnail"
)

// rawPhoto returns a TIFF file. Its directory number i is at the offset 100 * i, and its picture number i at 10,000 * i, both
// counted from 1. A directory is the offset of the next one, followed by a tag, a count and a value for each field.
func rawPhoto(mark string, directories [][]int, pictures ...[]byte) []byte {
	b := make([]byte, 10_000*(len(pictures)+1))
	copy(b, "MM\x00*\x00\x00\x00\x64"+mark)
	copy(b[20:], []byte{0, 0, 0, 200, 0, 0, 1, 44}) // a table with the second and third directory
	for i, d := range directories {
		entries := be.AppendUint16(nil, uint16(len(d)/3))
		for f := range slices.Chunk(d[1:], 3) {
			entries = be.AppendUint32(be.AppendUint32(be.AppendUint32(entries, uint32(f[0])<<16|4), uint32(f[1])), uint32(f[2]))
		}
		copy(b[100*(i+1):], be.AppendUint32(entries, uint32(d[0])))
	}
	for i, picture := range pictures {
		copy(b[10_000*(i+1):], picture)
	}
	return b
}

// rawPhotos returns photos with the orientation 6 in the layouts of four formats. Each has a preview of 32 × 16 pixels and
// one of 128 × 64.
func rawPhotos() map[string][]byte {
	small, large, sensor := whiteCorner(32, 16), whiteCorner(128, 64), whiteCorner(96, 48)
	sensor[bytes.Index(sensor, []byte{0xff, 0xc0})+1] = 0xc3 // lossless
	strip := func(picture int) []int { return []int{0x111, 1, 10_000 * picture, 0x117, 1, 9000} }
	jpeg := func(picture int) []int { return []int{0x201, 1, 10_000 * picture, 0x202, 1, 9000} }
	turned, join := []int{0x112, 1, 6}, slices.Concat[[]int]
	return map[string][]byte{
		"DNG": rawPhoto("", [][]int{join([]int{0}, strip(1), turned, []int{0x14a, 2, 20, 0xc612, 4, 1}), join([]int{0}, strip(3)), join([]int{0}, strip(2))},
			small, withOrientation(large, 6, true), sensor),
		"CR2": rawPhoto("CR", [][]int{join([]int{200}, strip(2), turned), join([]int{300}, jpeg(1)), join([]int{0}, strip(3))}, small, large, sensor),
		"NEF": rawPhoto("", [][]int{join([]int{0}, turned, []int{0x14a, 2, 20}), join([]int{0}, jpeg(2)), join([]int{0}, jpeg(1))}, small, large),
		// with a loop
		"ARW": rawPhoto("", [][]int{join([]int{200}, turned, []int{0x14a, 1, 300}, jpeg(2)), join([]int{100}, jpeg(1)), join([]int{0}, strip(3))},
			small, large, sensor),
	}
}

func rawPreview(photo []byte, minSide int) []byte {
	return thumbnail.RawPreview(io.NewSectionReader(bytes.NewReader(photo), 0, int64(len(photo))), minSide)
}

func TestRawPreview(t *testing.T) {
	for format, photo := range rawPhotos() {
		for minSide, want := range map[int]image.Point{32: {16, 32}, 33: {64, 128}, 2560: {64, 128}} {
			if size := thumbnailOf(t, rawPreview(photo, minSide)).Bounds().Size(); size != want {
				t.Errorf("%s: the preview for %d pixels has the size %v, want %v", format, minSide, size, want)
			}
		}
	}
	pages := rawPhoto("", [][]int{{200}, {0, 0x111, 1, 10_000, 0x117, 1, 9000}}, whiteCorner(32, 16))
	if rawPreview(pages, 1) != nil {
		t.Error("the second page of a TIFF counts as its preview")
	}
}
