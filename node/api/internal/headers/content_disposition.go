package headers

import (
	"strings"

	"github.com/teleplay/teleplay/internal/library"
)

// ContentDisposition returns the value of the Content-Disposition header (RFC 6266). It contains
// the file name twice: in ASCII for old clients, and in percent-encoded UTF-8.
// mime.FormatMediaType would leave out the ASCII form of a name with other letters, and "curl -OJ" reads only that.
func ContentDisposition(name string, inline bool) string {
	name = library.SafeFileName(name)
	kind := "attachment"
	if inline {
		kind = "inline"
	}
	var ascii, utf strings.Builder
	for _, r := range name {
		if r < 0x20 || r > 0x7e || r == '"' || r == '\\' || r == '%' {
			ascii.WriteByte('_')
		} else {
			ascii.WriteRune(r)
		}
	}
	const hex = "0123456789ABCDEF"
	for i := range len(name) {
		c := name[i]
		// These characters of a file name need no percent-encoding (RFC 8187 §3.2.1).
		isLetter := (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')
		if isLetter || strings.IndexByte("0123456789!#$&+-.^_`|~", c) >= 0 {
			utf.WriteByte(c)
		} else {
			utf.WriteByte('%')
			utf.WriteByte(hex[c>>4])
			utf.WriteByte(hex[c&15])
		}
	}
	return kind + `; filename="` + ascii.String() + `"; filename*=UTF-8''` + utf.String()
}
