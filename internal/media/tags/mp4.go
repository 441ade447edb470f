package tags

import (
	"encoding/binary"
	"io"
	"strconv"

	"github.com/teleplay/teleplay/internal/media/container"
)

// audiobookKind is the "media kind" of a book in iTunes.
const audiobookKind = 2

// readMP4 reads the tags that iTunes has introduced. Each has a box "data" for each of its values.
func readMP4(r *io.SectionReader) (s song) {
	scanner := container.NewScanner(r, r.Size(), maxScannerReads)
	meta := scanner.Find(container.Span{End: r.Size()}, "moov", "udta", "meta")
	if binary.BigEndian.Uint32(scanner.Content(meta, 4)) == 0 { // QuickTime leaves this version out
		meta.Data += 4
	}
	for name, item := range scanner.Boxes(scanner.Find(meta, "ilst")) {
		for kind, data := range scanner.Boxes(item) {
			data.Data += 8 // after a type and a locale
			switch {
			case kind != "data":
			case name == "covr":
				if s.cover == nil {
					s.addPicture(otherPicture, scanner.Bytes(data.Data, data.End))
				}
			case name == "trkn", name == "disk":
				s.add(name, strconv.Itoa(int(binary.BigEndian.Uint16(scanner.Content(data, 4)[2:]))))
			case name == "gnre": // the number in ID3v1, plus 1
				s.add("genre", strconv.Itoa(int(scanner.Content(data, 2)[1]-1)))
			case name == "stik" && scanner.Content(data, 1)[0] == audiobookKind:
				s.add("genre", "Audiobook")
			case name == "cpil":
				s.add(name, strconv.Itoa(int(scanner.Content(data, 1)[0])))
			case fieldOf(name) != 0:
				s.add(name, string(scanner.Head(data.Data, data.End, 4*maxText)))
			}
		}
	}
	return s
}
