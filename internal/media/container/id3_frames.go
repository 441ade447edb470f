package container

import (
	"bytes"
	"encoding/binary"
	"io"
	"iter"
	"regexp"

	"golang.org/x/text/encoding/unicode"
)

// maxID3Frames is how many frames of a tag are read.
const maxID3Frames = 4096

// These encodings of texts in ID3v2 have two bytes for a character.
const inUTF16, inUTF16BigEndian = 1, 2

// frameStart matches what can follow a frame: the name of another one, padding, or the end of the tag.
var frameStart = regexp.MustCompile(`^(?:[A-Z][A-Z0-9]{2}[A-Z0-9 \x00]|\x00{4}|\x00*$)`)

// ID3v2 has the frames of a tag.
type ID3v2 struct {
	version        byte
	unsynchronised bool
	frames         []byte
}

// ReadID3v2 reads a tag of version 2.2, 2.3 or 2.4. Anything else has no frames.
func ReadID3v2(r io.Reader) ID3v2 {
	const unsynchronised, extended = 0x80, 0x40
	header, _ := io.ReadAll(io.LimitReader(r, 10))
	if len(header) < 10 || string(header[:3]) != "ID3" {
		return ID3v2{}
	}
	version, flags := header[3], header[5]
	b, _ := io.ReadAll(io.LimitReader(r, ID3v2Size(header[6:])))
	if flags&unsynchronised != 0 && version < 4 {
		b = synchronise(b)
	}
	if flags&extended != 0 && len(b) >= 4 && !isFrame(b) {
		size := ID3v2Size(b)
		if version == 3 {
			size += 4
		}
		b = b[min(size, int64(len(b))):]
	}
	return ID3v2{version, flags&unsynchronised != 0, b}
}

// Inner returns the frames inside one of the tag's frames, such as a chapter.
func (t ID3v2) Inner(frames []byte) ID3v2 { return ID3v2{version: t.version, frames: frames} }

// Frames returns the names and contents of the frames that are readable and not empty.
func (t ID3v2) Frames() iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		for i, b := 0, t.frames; i < maxID3Frames && len(b) > 0; i++ {
			name, content, rest := cutFrame(b, t.version, t.unsynchronised)
			if len(content) > 0 && !yield(name, content) {
				return
			}
			b = rest
		}
	}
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
	if short := ID3v2Size(b[4:]); version == 4 && ((size&0x80808080 == 0 && fits(short)) || !fits(size)) { // iTunes wrote the sizes of version 3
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

// CutID3Text returns the text before the first zero character, and the bytes after it. Only UTF-16 is converted.
func CutID3Text(encoding byte, b []byte) (text string, rest []byte) {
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
