package originals

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// ParseFolder returns the path of a folder in the library as "A/B", or "" for the top. People may type it with
// either kind of slash, also at its beginning or end.
func ParseFolder(typed string) (string, error) {
	var names []string
	for _, name := range strings.FieldsFunc(typed, func(r rune) bool { return r == '/' || r == '\\' }) {
		switch name = strings.TrimSpace(name); name {
		case "", ".":
		case "..":
			return "", fmt.Errorf("the folder %q contains \"..\": write its path from the top of the library, like Films/New", typed)
		default:
			names = append(names, libraryName(name))
		}
	}
	return strings.Join(names, "/"), nil
}

// libraryName returns a name as UTF-8. Other bytes count as Latin-1, which is right for most old disks, and
// keeps different names different.
func libraryName(name string) string {
	var b strings.Builder
	for name != "" {
		r, size := utf8.DecodeRuneInString(name)
		switch {
		case r != utf8.RuneError || size > 1:
			b.WriteRune(r)
		case name[0] >= 0xA0:
			b.WriteRune(rune(name[0]))
		default: // a control character in Latin-1
			fmt.Fprintf(&b, "%%%X", name[0])
		}
		name = name[size:]
	}
	return b.String()
}
