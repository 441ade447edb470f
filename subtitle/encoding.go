package subtitle

import "github.com/teleplay/teleplay/internal/media/charset"

// decode returns the text of a file in this language; "" = the language is unknown.
func decode(data []byte, language string) string {
	return charset.Decode(data, charset.Hints{Language: language, Frequent: ':', MaxBytes: maxText}) // each time has colons
}
