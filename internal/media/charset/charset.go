// Package charset decodes texts whose encoding is unknown, such as subtitles, NFO files and old tags of songs.
package charset

import (
	"bytes"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode/utf32"
)

// Hints say what is known about a file.
type Hints struct {
	Language string // "" = unknown
	Declared string // the encoding that the file names; editors leave that name when they save it as UTF-8
	Frequent byte   // an ASCII character that the format has often; zero bytes beside it show UTF-16 and UTF-32
	MaxBytes int    // of a text that must be converted, only so many bytes are returned
}

// Decode returns the text of a file as valid UTF-8. A byte order mark stays in it.
func Decode(data []byte, h Hints) string {
	e := encodingOf(data, h)
	if e == nil {
		return strings.ToValidUTF8(string(data), "\ufffd")
	}
	var text strings.Builder
	text.Grow(min(3*len(data), h.MaxBytes)) // a character has up to 3 bytes for each byte of data
	// These decoders replace what they cannot read.
	_, _ = io.CopyN(&text, e.NewDecoder().Reader(bytes.NewReader(data)), int64(h.MaxBytes))
	return strings.ToValidUTF8(text.String(), "\ufffd")
}

// encodingOf returns nil for UTF-8.
func encodingOf(data []byte, h Hints) encoding.Encoding {
	c := string(h.Frequent)
	mostly := func(form string) bool { return bytes.Count(data, []byte(form)) > bytes.Count(data, []byte(c))/2 }
	begins := func(start string) bool { return bytes.HasPrefix(data, []byte(start)) }
	switch {
	case mostly(c+"\x00\x00\x00") || mostly("\x00\x00\x00"+c):
		order := utf32.LittleEndian
		if data[0] == 0 {
			order = utf32.BigEndian
		}
		return utf32.UTF32(order, utf32.IgnoreBOM)
	case begins("\xfe\xff"), begins("\x00") && mostly("\x00"+c+"\x00"):
		return named("utf-16be")
	case begins("\xff\xfe"), mostly("\x00" + c + "\x00"):
		return named("utf-16le")
	case isMostlyUTF8(data):
		return nil
	case named(h.Declared) != nil && !strings.HasPrefix(strings.ToLower(h.Declared), "utf"):
		return named(h.Declared)
	}
	return Guess(data, h.Language)
}

// named returns nil for an unknown name.
func named(name string) encoding.Encoding {
	e, _ := htmlindex.Get(name)
	return e
}

// isMostlyUTF8 also accepts a file with a few bytes in another encoding, as in an added advertisement.
func isMostlyUTF8(data []byte) bool {
	valid, invalid := 0, 0
	for len(data) > 0 && (valid == 0 || utf8.FullRune(data)) { // a file may be cut off in its last letter
		r, n := utf8.DecodeRune(data)
		data = data[n:]
		if n > 1 {
			valid++
		} else if r == utf8.RuneError {
			invalid++
		}
	}
	return invalid*4 <= valid
}
