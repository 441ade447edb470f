package tags

import (
	"io"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/media/container"
)

// The Go libraries for ID3 are no longer maintained. They drop a whole tag if one frame is damaged or
// unsynchronised, and join the values of a frame.

// These are encodings of texts in ID3v2. Many programs call any old encoding Latin-1.
const inLatin1, inUTF8 = 0, 3

// readID3v2 reads a tag of version 2.2, 2.3 or 2.4.
func readID3v2(r *io.SectionReader) (s song) {
	var own song // frames with a name of their own, as ffmpeg writes them
	for name, content := range container.ReadID3v2(r).Frames() {
		switch name {
		case "APIC", "PIC":
			s.addPictureFrame(name, content)
		case "TXXX", "TXX":
			description, rest := container.CutID3Text(content[0], content[1:])
			own.addValues(description, content[0], rest)
		default:
			s.addValues(name, content[0], content[1:])
		}
	}
	s.complete(own)
	return s
}

// addValues adds texts between which there are zero characters.
func (s *song) addValues(name string, encoding byte, b []byte) {
	for i := 0; i < maxValues && len(b) > 0 && fieldOf(name) != 0; i++ {
		var value string
		value, b = container.CutID3Text(encoding, b)
		s.add(name, value)
	}
}

// addPictureFrame adds the file in a frame. It follows an encoding, a format, a type and a description.
func (s *song) addPictureFrame(name string, content []byte) {
	b := content[min(4, len(content)):]
	if name == "APIC" {
		_, b = container.CutID3Text(inLatin1, content[1:])
	}
	if len(b) > 0 {
		_, picture := container.CutID3Text(content[0], b[1:])
		s.addPicture(int(b[0]), picture)
	}
}

const id3v1Size = 128

// readID3v1 reads the tag in the last bytes of a file, and reports whether there is one.
func readID3v1(r *io.SectionReader) (s song, found bool) {
	b := readBytes(io.NewSectionReader(r, max(0, r.Size()-id3v1Size), id3v1Size), id3v1Size)
	if len(b) < id3v1Size || string(b[:3]) != "TAG" {
		return s, false
	}
	for name, field := range map[string][]byte{"title": b[3:33], "artist": b[33:63], "album": b[63:93], "year": b[93:97]} {
		text, _ := container.CutID3Text(inLatin1, field)
		whole := strings.ToValidUTF8(text, "")
		onlyEndIsInvalid := strings.HasPrefix(text, whole) && len(text)-len(whole) < utf8.UTFMax
		if onlyEndIsInvalid && utf8.RuneCountInString(whole) < len(whole) {
			text = whole // the field has ended inside a character of UTF-8
		}
		s.add(name, text)
	}
	if b[125] == 0 && b[126] != 0 {
		s.add("track", strconv.Itoa(int(b[126])))
	}
	s.add("genre", strconv.Itoa(int(b[127])))
	return s, true
}
