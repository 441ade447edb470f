package position

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"regexp"
)

var (
	// placeName matches the names of fields that tell a place, or that hold other metadata or a whole photo as text.
	placeName = regexp.MustCompile(`(?i)gps|latitude|longt?itude|altitude|location|xyz|geo(tag|:)|address|CiAdr|\bcity|(?-i:City)|` +
		`:(lat|lon|lng|state|country\w*)$|^GImage:Data$|^Raw profile|^(exif|xmp)$`)
	// coordinates matches a position in free text: after a name, as in "geo:lat=48.1", or in the form of ISO 6709.
	coordinates = regexp.MustCompile(`(?i)(?:\b|_)(?:lat|lon|lng|\w*latitude|\w*longt?itude)"?\s*[:=]\s*"?[-+]?\d+\.\d+|[-+]\d{2,6}\.\d+[-+]\d{3,7}\.\d+`)
	attribute   = regexp.MustCompile(`([^\s=<]+)\s*=\s*("[^"]*"|'[^']*')`)
)

func blank(b []byte) {
	for i := range b {
		b[i] = ' '
	}
}

// cleanText overwrites the coordinates that programs write into comments and keywords. What people wrote stays.
func cleanText(b []byte) {
	for _, found := range coordinates.FindAll(b, -1) {
		for i, c := range found {
			if c >= '0' && c <= '9' {
				found[i] = '0'
			}
		}
	}
}

// cleanXMP replaces each property that tells a place by spaces. It overwrites a block whole if that is not XML in UTF-8.
func cleanXMP(b []byte) {
	b = bytes.TrimRight(b, "\x00")
	decoder := xml.NewDecoder(bytes.NewReader(bytes.Clone(b)))
	inPlace := 0 // how many elements are open, from the one that tells a place
	for {
		at := decoder.InputOffset()
		token, err := decoder.RawToken()
		if errors.Is(err, io.EOF) && inPlace == 0 && bytes.ContainsRune(b, '<') {
			return
		} else if err != nil {
			blank(b)
			return
		}
		text := b[at:decoder.InputOffset()]
		start, begins := token.(xml.StartElement)
		if begins && (inPlace > 0 || placeName.MatchString(start.Name.Space+":"+start.Name.Local)) {
			inPlace++
		}
		switch {
		case inPlace > 0:
			blank(text)
		case begins:
			cleanAttributes(text)
		default:
			cleanText(text)
		}
		if _, ends := token.(xml.EndElement); ends && inPlace > 0 {
			inPlace--
		}
	}
}

func cleanAttributes(tag []byte) {
	for _, found := range attribute.FindAllSubmatch(tag, -1) {
		if placeName.Match(found[1]) && !bytes.HasPrefix(found[1], []byte("xmlns")) {
			blank(found[0])
		} else {
			cleanText(found[2])
		}
	}
}
