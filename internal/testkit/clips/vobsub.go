package clips

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"image"
	"slices"
	"strings"
)

// Box is a subtitle that is a white rectangle of at most 1000 lines. Its times are in milliseconds.
type Box struct {
	Start, End int
	image.Rectangle
}

// VobSub returns an .idx and a .sub file for a picture of this size. Each language has one list of boxes.
func VobSub(size string, languages []string, tracks ...[]Box) (idx, sub []byte) {
	const sector = 2048
	idx = fmt.Appendf(nil, "# VobSub index file, v7 (do not modify this line!)\r\nsize: %s\r\npalette: 000000%s\r\n", size, strings.Repeat(", ffffff", 15))
	for stream, boxes := range tracks {
		idx = fmt.Appendf(idx, "\r\nid: %s, index: %d\r\n", languages[stream], stream)
		for _, b := range boxes {
			idx = fmt.Appendf(idx, "timestamp: 00:%02d:%02d:%03d, filepos: %09x\r\n", b.Start/60_000, b.Start/1000%60, b.Start%1000, len(sub))
			packet := append([]byte{0x81, 0x80, 5, 0x21, 0, 1, 0, 1, 0x20 + byte(stream)}, b.subpicture()...)
			sub = slices.Concat(sub, []byte{0, 0, 1, 0xba, 0x44, 0, 4, 0, 4, 1, 1, 0x89, 0xc3, 0xf8, 0, 0, 1, 0xbd}, words(len(packet)), packet)
			padding := sector - (len(sub)+6)%sector
			sub = slices.Concat(sub, []byte{0, 0, 1, 0xbe}, words(padding), bytes.Repeat([]byte{0xff}, padding))
		}
	}
	return idx, sub
}

// subpicture returns the lines of the box, the commands that show it, and those that hide it.
func (b Box) subpicture() []byte {
	span := func(first, end int) []byte {
		return []byte{byte(first >> 4), byte(first<<4 | (end-1)>>8), byte(end - 1)}
	}
	lines := bytes.Repeat([]byte{0, 1}, (b.Dy()+1)/2) // colour 1 to the end of the line; both fields use them
	show := slices.Concat([]byte{1, 3, 0, 0x10, 4, 0, 0xf0, 5}, span(b.Min.X, b.Max.X), span(b.Min.Y, b.Max.Y), []byte{6, 0, 4, 0, 4, 0xff})
	hideAt := 8 + len(lines) + len(show)
	return slices.Concat(words(hideAt+6, 4+len(lines)), lines, words(0, hideAt), show, words((b.End-b.Start)*90/1024, hideAt), []byte{2, 0xff})
}

func words(numbers ...int) (b []byte) {
	for _, n := range numbers {
		b = binary.BigEndian.AppendUint16(b, uint16(n))
	}
	return b
}
