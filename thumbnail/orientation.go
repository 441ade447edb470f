package thumbnail

import (
	"bytes"
	"encoding/binary"
	"image"
)

// jpegHeader has what package image/jpeg does not tell about a JPEG.
type jpegHeader struct {
	orientation int  // the value of the EXIF tag Orientation; 0 = none
	baseline    bool // false = the JPEG is progressive, or its header is unusual
}

// readJPEGHeader reads the segments of a JPEG up to the one that describes the frame.
func readJPEGHeader(data []byte) (h jpegHeader) {
	const baselineFrame, extendedFrame, progressiveFrame, app1 = 0xc0, 0xc1, 0xc2, 0xe1
	for rest := data[2:]; len(rest) >= 4 && rest[0] == 0xff; {
		marker, end := rest[1], 2+int(binary.BigEndian.Uint16(rest[2:]))
		hasLength := marker >= baselineFrame && marker < 0xd0 || marker > 0xda && marker < 0xff
		if !hasLength || end < 4 || end > len(rest) {
			break
		}
		if marker <= progressiveFrame {
			h.baseline = marker == baselineFrame || marker == extendedFrame
			break
		}
		if exif, ok := bytes.CutPrefix(rest[4:end], []byte("Exif\x00\x00")); ok && marker == app1 {
			h.orientation = exifOrientation(exif)
		}
		rest = rest[end:]
	}
	return h
}

// exifOrientation returns the value of the tag Orientation in the first directory of EXIF data, or 0.
func exifOrientation(exif []byte) int {
	const orientationTag, entrySize = 0x0112, 12
	if len(exif) < 8 {
		return 0
	}
	var order binary.ByteOrder = binary.BigEndian
	if exif[0] == 'I' {
		order = binary.LittleEndian
	}
	start := int64(order.Uint32(exif[4:]))
	if start+2 > int64(len(exif)) {
		return 0
	}
	entries := exif[start+2:]
	for n := order.Uint16(exif[start:]); n > 0 && len(entries) >= entrySize; n, entries = n-1, entries[entrySize:] {
		if order.Uint16(entries) == orientationTag {
			return int(order.Uint16(entries[8:]))
		}
	}
	return 0
}

// turn returns a picture as it must be shown with this EXIF orientation. The values 2 to 4 mirror it.
// The values 5 to 8 also swap its rows and columns.
func turn(from *image.RGBA, orientation int) *image.RGBA {
	if orientation < 2 || orientation > 8 {
		return from
	}
	size, swap := from.Rect.Size(), orientation >= 5
	if swap {
		size = image.Pt(size.Y, size.X)
	}
	mirror := (orientation - 1) % 4 // 1 = left and right, 2 = both, 3 = top and bottom
	to := image.NewRGBA(image.Rectangle{Max: size})
	for y := range size.Y {
		for x := range size.X {
			at := image.Pt(x, y)
			if mirror == 1 || mirror == 2 {
				at.X = size.X - 1 - x
			}
			if mirror >= 2 {
				at.Y = size.Y - 1 - y
			}
			if swap {
				at = image.Pt(at.Y, at.X)
			}
			to.SetRGBA(x, y, from.RGBAAt(at.X, at.Y))
		}
	}
	return to
}
