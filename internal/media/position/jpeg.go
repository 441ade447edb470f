package position

import (
	"bytes"
	"encoding/binary"
	"slices"
)

var (
	jpegStart = []byte("\xff\xd8\xff")
	exifStart = []byte("Exif\x00")
	xmpStart  = []byte("http://ns.adobe.com/xap/1.0/\x00")
	iptcStart = []byte("Photoshop 3.0\x00")

	// pictureSegments begin the segments that say how to show a JPEG.
	pictureSegments = []string{"JFIF\x00", "AVI1", "ICC_PROFILE\x00", "MPF\x00", "Adobe", "Ducky", "urn:iso:std:iso:ts:21496", "AROT\x00"}
)

// These markers of a JPEG follow a byte 0xFF.
const (
	firstSegment                        = 0xc0 // lower values are part of the picture's data
	firstRestart, startOfImage          = 0xd0, 0xd8
	endOfImage, startOfScan             = 0xd9, 0xda
	firstApplication, comment, fillByte = 0xe0, 0xfe, 0xff
)

// jpeg cleans the JPEG that begins a span, and returns its end.
func (f *file) jpeg(s span) int64 {
	inPicture := false
	for at := s.at + 2; f.err == nil; {
		next, marker := f.nextMarker(span{at, s.end})
		if !inPicture && next-at > 4 { // decoders skip such bytes, which a wrong length has left over
			f.zero(span{at, next})
		}
		switch {
		case next == s.end:
			return s.end
		case marker == endOfImage:
			return next + 2
		case marker == startOfImage: // this picture is cut, and another begins
			return next
		}
		length := int64(binary.BigEndian.Uint16(f.peek(next+2, 2)))
		at = min(next+2+max(length, 2), s.end)
		inPicture = inPicture || marker == startOfScan
		if marker >= firstApplication {
			f.edit(func(b []byte) { cleanSegment(marker, b) }, span{next, at}.after(4))
		}
	}
	return s.end
}

// nextMarker returns the offset and the kind of the first marker in s that is not part of the picture's data, or the end of s.
func (f *file) nextMarker(s span) (at int64, marker byte) {
	for at = s.at; at+1 < s.end && f.err == nil; {
		b := f.view(at, 2)
		b = b[:min(int64(len(b)), s.end-at)]
		i := bytes.IndexByte(b[:len(b)-1], fillByte)
		if i < 0 {
			at += int64(len(b) - 1)
			continue
		}
		at, marker = at+int64(i), b[i+1]
		restart := marker >= firstRestart && marker < startOfImage
		if marker >= firstSegment && marker != fillByte && !restart {
			return at, marker
		}
		at++
	}
	return s.end, 0
}

func cleanSegment(marker byte, b []byte) {
	begins := func(start string) bool { return bytes.HasPrefix(b, []byte(start)) }
	switch {
	case marker == comment:
		cleanText(b)
	case bytes.HasPrefix(b, exifStart):
		cleanEXIF(b)
	case bytes.HasPrefix(b, xmpStart):
		cleanXMP(b[len(xmpStart):])
	case bytes.HasPrefix(b, iptcStart):
		cleanPhotoshop(b[len(iptcStart):])
	case !slices.ContainsFunc(pictureSegments, begins):
		clear(b)
	}
}
