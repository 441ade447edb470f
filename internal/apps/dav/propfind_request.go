package dav

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	maxBody = 16 << 10 // in bytes
	// Each entry of a response repeats the names of unknown properties, so their number and their bytes are limited.
	maxProperties, maxNameBytes = 64, 4 << 10

	davSpace = "DAV:"
)

var (
	errLargeBody = teleplay.Fail(teleplay.ErrInvalid, "too_large", "The request is too large. It can have 16 KiB and ask for 64 properties.")
	errBadXML    = teleplay.Fail(teleplay.ErrInvalid, "bad_request", "The body must be empty, or a propfind element in UTF-8 or UTF-16 without a DOCTYPE.")
)

// wanted lists the properties that a PROPFIND request asks for.
type wanted struct {
	all       bool       // each property that an entry has, besides named
	onlyNames bool       // without values
	named     []xml.Name // without repetitions
}

// parsePropfind reads the body of a PROPFIND request. It ignores unknown elements, as RFC 4918 §17 demands.
func parsePropfind(body []byte) (w wanted, err error) {
	if len(body) > maxBody {
		return w, errLargeBody
	}
	if body = bytes.TrimSpace(bytes.TrimPrefix(asUTF8(body), []byte("\uFEFF"))); len(body) == 0 {
		return wanted{all: true}, nil
	}
	var open []xml.Name
	roots, kinds, nameBytes := 0, 0, 0
	d := xml.NewDecoder(bytes.NewReader(body))
	d.CharsetReader = func(declared string, r io.Reader) (io.Reader, error) {
		if !strings.HasPrefix(strings.ToLower(declared), "utf-16") {
			return nil, errBadXML
		}
		return r, nil
	}
	for {
		token, err := d.Token()
		if errors.Is(err, io.EOF) && roots == 1 && kinds == 1 {
			return w, nil
		} else if err != nil {
			return wanted{}, errBadXML
		}
		switch t := token.(type) {
		case xml.Directive:
			return wanted{}, errBadXML
		case xml.EndElement:
			open = open[:len(open)-1]
		case xml.StartElement:
			switch open = append(open, t.Name); {
			case len(open) == 1:
				roots++
				if !isDAV(t.Name, "propfind") {
					return wanted{}, errBadXML
				}
			case len(open) == 2 && isDAV(t.Name, "prop", "allprop", "propname"):
				kinds, w.all, w.onlyNames = kinds+1, t.Name.Local != "prop", t.Name.Local == "propname"
			case len(open) == 3 && isDAV(open[1], "prop", "include") && !slices.Contains(w.named, t.Name):
				if !isPlainName(t.Name.Local) {
					return wanted{}, errBadXML
				}
				if w.named, nameBytes = append(w.named, t.Name), nameBytes+len(emptyElement(t.Name)); len(w.named) > maxProperties || nameBytes > maxNameBytes {
					return wanted{}, errLargeBody
				}
			}
		}
	}
}

// asUTF8 converts a body in UTF-16, which RFC 4918 §19 allows. It begins with a byte order mark or an ASCII character.
func asUTF8(body []byte) []byte {
	order := unicode.LittleEndian
	switch {
	case len(body) < 2:
		return body
	case body[0] == 0, string(body[:2]) == "\xfe\xff":
		order = unicode.BigEndian
	case body[1] != 0 && string(body[:2]) != "\xff\xfe":
		return body
	}
	body, _ = unicode.UTF16(order, unicode.IgnoreBOM).NewDecoder().Bytes(body) // it replaces what it cannot read
	return body
}

func isDAV(name xml.Name, locals ...string) bool {
	return name.Space == davSpace && slices.Contains(locals, name.Local)
}

// isPlainName reports whether a name can be an element without a prefix. The decoder also accepts "a:1" and "a:".
func isPlainName(name string) bool {
	_, err := xml.NewDecoder(strings.NewReader("<" + name + "/>")).Token()
	return err == nil && !strings.Contains(name, ":")
}

// emptyElement returns a property without a value, as XML.
func emptyElement(name xml.Name) string {
	if name.Space == davSpace {
		return "<D:" + name.Local + "/>"
	}
	var space strings.Builder
	_ = xml.EscapeText(&space, []byte(name.Space))
	return "<" + name.Local + ` xmlns="` + space.String() + `"/>`
}
