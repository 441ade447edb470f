package thumbnail

import (
	"bytes"
	"encoding/binary"
	"image/jpeg"
	"io"
	"slices"
)

// MaxRawPreview is the size in bytes of the largest JPEG that RawPreview returns.
const MaxRawPreview = 16 << 20

// RawPreview returns a JPEG that a camera has stored in a raw photo (DNG, CR2, NEF or ARW), with the photo's orientation.
// It takes the smallest one with a side of at least minSide pixels, or else the largest one. It returns nil if there is
// none, or if reading fails.
func RawPreview(photo *io.SectionReader, minSide int) []byte {
	directories := rawDirectories(photo)
	var best *io.SectionReader
	bestSide := 0
	for _, d := range directories {
		for _, place := range [][2]uint16{{tagJPEGOffset, tagJPEGSize}, {tagStripOffset, tagStripSize}} {
			start, size := d.number(place[0]), d.number(place[1])
			if size > MaxRawPreview || start+size > photo.Size() {
				continue
			}
			c, err := jpeg.DecodeConfig(io.NewSectionReader(photo, start, min(size, 2*HeadSize))) // it refuses the lossless JPEG of the sensor data
			if side := max(c.Width, c.Height); err == nil && ((bestSide < minSide && side > bestSide) || (side >= minSide && side < bestSide)) {
				best, bestSide = io.NewSectionReader(photo, start, size), side
			}
		}
	}
	if best == nil {
		return nil
	}
	preview := make([]byte, best.Size())
	if _, err := io.ReadFull(best, preview); err != nil {
		return nil
	}
	if readHeader(preview).exif.orientation() != 0 {
		return preview
	}
	// This is an EXIF section with one field, up to the last byte of its value.
	exif := []byte("\xff\xe1\x00\x22Exif\x00\x00MM\x00*\x00\x00\x00\x08\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01\x00")
	return slices.Concat(preview[:2], exif, []byte{max(1, byte(directories[0].number(tagOrientation)))}, make([]byte, 6), preview[2:])
}

// rawDirectories returns the directories of a raw photo, the main one first. It returns nil for an ordinary TIFF, whose
// other directories are further pages.
func rawDirectories(photo *io.SectionReader) (list []directory) {
	const maxDirectories = 12
	var head [10]byte
	if _, err := photo.ReadAt(head[:], 0); err != nil || !isTIFF(head[:]) {
		return nil
	}
	order := byteOrder(head[:])
	for offsets := []int64{int64(order.Uint32(head[4:]))}; len(offsets) > 0 && len(list) < maxDirectories; offsets = offsets[1:] {
		if offsets[0] == 0 {
			continue
		}
		d := readDirectory(photo, order, offsets[0])
		list, offsets = append(list, d), append(offsets, d.next)
		children := d.fields[tagChildren]
		if children.count == 1 {
			offsets = append(offsets, children.value)
			continue
		}
		table := make([]uint32, min(children.count, maxDirectories))
		if binary.Read(io.NewSectionReader(photo, children.value, 4*maxDirectories), order, table) == nil {
			for _, offset := range table {
				offsets = append(offsets, int64(offset))
			}
		}
	}
	if len(list) == 0 || (list[0].fields[tagChildren].count == 0 && list[0].fields[tagDNGVersion].count == 0 && !bytes.HasSuffix(head[:], []byte("CR"))) {
		return nil
	}
	return list
}
