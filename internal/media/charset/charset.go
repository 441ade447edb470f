// Package charset decodes texts whose encoding is unknown, such as subtitles, NFO files and old tags of songs.
//
// It guesses old code pages itself, because the detectors in libraries read ordinary files wrongly: gogs/chardet those in Hebrew,
// Thai, Lithuanian and Greek, wlynxg/chardet those in Arabic, Polish, Czech and Turkish, and x/net even UTF-8 with a late first accent.
package charset

import (
	"bytes"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Hints say what is known about a file.
type Hints struct {
	Language string // "" = unknown
	Declared string // the encoding that the file names; editors leave that name when they save it as UTF-8
	MaxBytes int    // of a text that must be converted, only so many bytes are returned
}

// ErrZeroBytes is the error of DecodeFile. Its text calls the file "it".
var ErrZeroBytes = teleplay.Fail(teleplay.ErrInvalid, "",
	"It has zero bytes between its letters, so it is probably in UTF-32, or in UTF-16 without a byte order mark. Save it as UTF-8.")

// DecodeFile is Decode for a whole file. It fails with ErrZeroBytes if zero bytes follow many of its ASCII characters.
// A file with a few stray zeros, or with a block of them, is still readable.
func DecodeFile(data []byte, h Hints) (string, error) {
	text, zeros := Decode(data, h), 0
	for i := 1; i < len(text); i++ {
		if text[i] == 0 && text[i-1] >= ' ' && text[i-1] < utf8.RuneSelf {
			zeros++
		}
	}
	if zeros > 1+len(text)/200 {
		return "", ErrZeroBytes
	}
	return text, nil
}

// Decode returns a text as valid UTF-8, without its byte order mark. It reads UTF-16 only with such a mark.
func Decode(data []byte, h Hints) string {
	data = bytes.TrimPrefix(data, []byte("\ufeff")) // some programs write the mark of UTF-8 before a text in an old code page
	mayHaveMark := len(data) > 0 && data[0] >= 0xfe // UTF-8 never has these bytes
	if !mayHaveMark && isMostlyUTF8(data) {
		return strings.ToValidUTF8(string(data), "\ufffd")
	}
	old := named(h.Declared)
	if old == nil || strings.HasPrefix(strings.ToLower(h.Declared), "utf") {
		old = Guess(data, h.Language)
	}
	var text strings.Builder
	text.Grow(min(3*len(data), h.MaxBytes)) // a character has up to 3 bytes for each byte of data
	// These decoders replace what they cannot read.
	_, _ = io.CopyN(&text, transform.NewReader(bytes.NewReader(data), unicode.BOMOverride(old.NewDecoder())), int64(h.MaxBytes))
	return strings.ToValidUTF8(text.String(), "\ufffd")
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
