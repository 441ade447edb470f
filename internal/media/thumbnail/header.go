package thumbnail

import (
	"bytes"
	"encoding/binary"
)

// header has what package image does not tell about a picture.
type header struct {
	exif exifData
	// The other fields are zero unless the picture is a JPEG with a usual header.
	width, height int
	progressive   bool
	samples       float64 // for each pixel: 1.5 if four pixels share their colour, 3 if none do
}

// readHeader reads a picture, or only its beginning.
func readHeader(data []byte) (h header) {
	switch {
	case bytes.HasPrefix(data, []byte("\xff\xd8")):
		return readJPEGHeader(data)
	case bytes.HasPrefix(data, []byte("\x89PNG\r\n\x1a\n")):
		for rest := data[8:]; len(rest) >= 12; { // a chunk has a length, a name, its data and a checksum
			end := 12 + int64(binary.BigEndian.Uint32(rest))
			if end > int64(len(rest)) {
				break
			}
			if string(rest[4:8]) == "eXIf" {
				h.exif = rest[8 : end-4]
			}
			rest = rest[end:]
		}
	case isTIFF(data):
		h.exif = data
	}
	return h
}

// readJPEGHeader reads the sections of a JPEG up to the one that describes the frame. The specification
// calls them marker segments.
func readJPEGHeader(data []byte) (h header) {
	const baselineFrame, progressiveFrame, app1 = 0xc0, 0xc2, 0xe1
	for rest := data[2:]; len(rest) >= 4 && rest[0] == 0xff; {
		marker, end := rest[1], 2+int(binary.BigEndian.Uint16(rest[2:]))
		hasLength := (marker >= baselineFrame && marker < 0xd0) || (marker > 0xda && marker < 0xff)
		if !hasLength || end < 4 || end > len(rest) {
			break
		}
		section := rest[4:end]
		if marker <= progressiveFrame {
			if len(section) >= 9 {
				h.height, h.width = int(binary.BigEndian.Uint16(section[1:])), int(binary.BigEndian.Uint16(section[3:]))
				h.progressive, h.samples = marker == progressiveFrame, samplesPerPixel(section[6:])
			}
			break
		}
		if exif, ok := bytes.CutPrefix(section, []byte("Exif\x00\x00")); ok && marker == app1 && h.exif == nil {
			h.exif = exif
		}
		rest = rest[end:]
	}
	return h
}

// samplesPerPixel reads the components of a JPEG. Each has an id, its samples across and down in one byte, and a table.
func samplesPerPixel(components []byte) float64 {
	if len(components) == 9 && components[4] == 0x11 && components[7] == 0x11 {
		switch components[1] {
		case 0x22:
			return 1.5
		case 0x21, 0x12:
			return 2
		}
	}
	return float64(len(components) / 3)
}
