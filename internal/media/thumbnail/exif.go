package thumbnail

import (
	"bytes"
	"encoding/binary"
	"io"
	"slices"
)

// These are tags of TIFF, which EXIF data and raw photos use too.
const (
	tagStripOffset, tagStripSize = 0x0111, 0x0117
	tagJPEGOffset, tagJPEGSize   = 0x0201, 0x0202
	tagOrientation               = 0x0112
	tagChildren                  = 0x014a // the offsets of further directories
	tagDNGVersion                = 0xc612
)

func isTIFF(head []byte) bool {
	return bytes.HasPrefix(head, []byte("II*\x00")) || bytes.HasPrefix(head, []byte("MM\x00*"))
}

func byteOrder(head []byte) binary.ByteOrder {
	if head[0] == 'I' {
		return binary.LittleEndian
	}
	return binary.BigEndian
}

// directory describes one picture of a TIFF file.
type directory struct {
	fields map[uint16]field
	next   int64 // the offset of the next directory; 0 = there is none
}

// field has one whole number, or the offset of count values.
type field struct{ value, count int64 }

// readDirectory returns as much as it can read at an offset.
func readDirectory(r io.ReaderAt, order binary.ByteOrder, offset int64) directory {
	const entrySize, maxEntries, typeShort = 12, 512, 3
	d := directory{fields: map[uint16]field{}}
	var count [2]byte
	if _, err := r.ReadAt(count[:], offset); err != nil || offset == 0 {
		return d
	}
	b := make([]byte, entrySize*min(int(order.Uint16(count[:])), maxEntries)+4)
	n, _ := r.ReadAt(b, offset+2)
	for entry := range slices.Chunk(b[:n-n%entrySize], entrySize) {
		f := field{int64(order.Uint32(entry[8:])), int64(order.Uint32(entry[4:]))}
		if order.Uint16(entry[2:]) == typeShort {
			f.value = int64(order.Uint16(entry[8:]))
		}
		d.fields[order.Uint16(entry)] = f
	}
	d.next = int64(order.Uint32(b[len(b)-4:]))
	return d
}

// number returns the value of a tag that has one whole number, or 0.
func (d directory) number(tag uint16) int64 {
	if f := d.fields[tag]; f.count == 1 {
		return f.value
	}
	return 0
}

// exifData begins like a TIFF file. It may be empty or damaged.
type exifData []byte

// first returns the directory that describes the photo itself.
func (e exifData) first() directory {
	if len(e) < 8 {
		return directory{}
	}
	return readDirectory(bytes.NewReader(e), byteOrder(e), int64(byteOrder(e).Uint32(e[4:])))
}

func (e exifData) orientation() int { return int(e.first().number(tagOrientation)) }

// preview returns the small JPEG that a camera adds to a photo, or nil.
func (e exifData) preview() []byte {
	next := e.first().next
	if next == 0 {
		return nil
	}
	d := readDirectory(bytes.NewReader(e), byteOrder(e), next)
	start, size := d.number(tagJPEGOffset), d.number(tagJPEGSize)
	if start+size > int64(len(e)) {
		return nil
	}
	return e[start : start+size]
}
