package tags

import (
	"bytes"
	"encoding/binary"
	"io"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"

	"github.com/teleplay/teleplay/internal/media/container"
)

// The Go libraries for ID3 are no longer maintained. They drop a whole tag if one frame is damaged or
// unsynchronised, and join the values of a frame.

// The encodings of texts in ID3v2. Many programs call any old encoding Latin-1.
const inLatin1, inUTF16, inUTF16BigEndian, inUTF8 = 0, 1, 2, 3

// frameStart matches what can follow a frame: the name of another one, padding, or the end of the tag.
var frameStart = regexp.MustCompile(`^(?:[A-Z][A-Z0-9]{2}[A-Z0-9 \x00]|\x00{4}|\x00*$)`)

// readID3v2 reads a tag of version 2.2, 2.3 or 2.4.
func readID3v2(r *io.SectionReader) (s song) {
	const unsynchronised, extended = 0x80, 0x40
	header := readBytes(r, 10)
	if len(header) < 10 || string(header[:3]) != "ID3" {
		return s
	}
	version, flags, b := header[3], header[5], readBytes(r, container.ID3v2Size(header[6:]))
	if flags&unsynchronised != 0 && version < 4 {
		b = synchronise(b)
	}
	if flags&extended != 0 && len(b) >= 4 && !isFrame(b) {
		size := container.ID3v2Size(b)
		if version == 3 {
			size += 4
		}
		b = b[min(size, int64(len(b))):]
	}
	var own song // frames with a name of their own, as ffmpeg writes them
	for range maxHeaders {
		var name string
		var content []byte
		switch name, content, b = cutFrame(b, version, flags&unsynchronised != 0); {
		case len(content) == 0:
		case name == "APIC", name == "PIC":
			s.addPictureFrame(name, content)
		case name == "TXXX", name == "TXX":
			description, rest := cutText(content[0], content[1:])
			own.addValues(description, content[0], rest)
		default:
			s.addValues(name, content[0], content[1:])
		}
	}
	s.complete(own)
	return s
}

func isFrame(b []byte) bool { return len(b) > 0 && b[0] != 0 && frameStart.Match(b[:min(len(b), 4)]) }

// synchronise removes the zeros that hide the bytes of a tag from old players.
func synchronise(b []byte) []byte { return bytes.ReplaceAll(b, []byte{0xff, 0}, []byte{0xff}) }

// cutFrame returns the first frame in b and the bytes after it. A compressed or encrypted frame has no content.
func cutFrame(b []byte, version byte, unsynchronised bool) (name string, content, rest []byte) {
	if version == 2 && len(b) >= 6 {
		end := min(len(b), 6+int(binary.BigEndian.Uint32(b[2:])&0xffffff))
		return string(b[:3]), b[6:end], b[end:]
	}
	if len(b) < 10 || !isFrame(b) {
		return "", nil, nil
	}
	name, flags, body := string(b[:4]), b[9], b[10:]
	fits := func(size int64) bool {
		return size <= int64(len(body)) && frameStart.Match(body[size:min(size+4, int64(len(body)))])
	}
	size := int64(binary.BigEndian.Uint32(b[4:]))
	if short := container.ID3v2Size(b[4:]); version == 4 && (size&0x80808080 == 0 && fits(short) || !fits(size)) { // iTunes wrote the sizes of version 3
		size = short
	}
	size = min(size, int64(len(body)))
	content, rest = body[:size], body[size:]
	unreadable, group, length := byte(0xc0), byte(0x20), byte(0) // flags of the frame
	if version == 4 {
		unreadable, group, length = 0x0c, 0x40, 0x01
		if unsynchronised || flags&0x02 != 0 {
			content = synchronise(content)
		}
	}
	if flags&unreadable != 0 {
		return name, nil, rest
	}
	if flags&group != 0 {
		content = content[min(1, len(content)):]
	}
	if flags&length != 0 {
		content = content[min(4, len(content)):]
	}
	return name, content, rest
}

// cutText returns the text before the first zero character, and the bytes after it. Only UTF-16 is converted.
func cutText(encoding byte, b []byte) (text string, rest []byte) {
	if encoding != inUTF16 && encoding != inUTF16BigEndian {
		before, rest, _ := bytes.Cut(b, []byte{0})
		return string(before), rest
	}
	end := 0
	for end+1 < len(b) && b[end]|b[end+1] != 0 {
		end += 2
	}
	order := unicode.LittleEndian
	if encoding == inUTF16BigEndian {
		order = unicode.BigEndian
	}
	decoded, _ := unicode.UTF16(order, unicode.UseBOM).NewDecoder().Bytes(b[:end])
	return string(decoded), b[min(len(b), end+2):]
}

// addValues adds texts between which there are zero characters.
func (s *song) addValues(name string, encoding byte, b []byte) {
	for i := 0; i < maxValues && len(b) > 0 && fieldOf(name) != 0; i++ {
		var value string
		value, b = cutText(encoding, b)
		s.add(name, value)
	}
}

// addPictureFrame adds the file in a frame. It follows an encoding, a format, a type and a description.
func (s *song) addPictureFrame(name string, content []byte) {
	b := content[min(4, len(content)):]
	if name == "APIC" {
		_, b = cutText(inLatin1, content[1:])
	}
	if len(b) > 0 {
		_, picture := cutText(content[0], b[1:])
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
		text, _ := cutText(inLatin1, field)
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
