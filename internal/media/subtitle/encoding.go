package subtitle

import "github.com/teleplay/teleplay/internal/media/charset"

// Decode returns the text of a subtitle file. Its name may tell the language, which helps to find an old encoding.
// It fails with charset.ErrZeroBytes.
func Decode(name string, data []byte) (string, error) {
	return charset.DecodeFile(data, charset.Hints{Language: charset.LanguageAtEnd(name, Language), MaxBytes: maxText})
}
