package nfo

import (
	"encoding/xml"
	"html"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// field is an XML element with its attributes and children. The zero value stands for a missing one.
type field struct {
	name       string
	attributes []xml.Attr
	children   []field
	text       string // with the texts of its children
}

// all returns the children with a name, also those that a child such as <actors> or <ratings> wraps.
func (f field) all(name string) (found []field) {
	for _, child := range f.children {
		switch child.name {
		case name:
			found = append(found, child)
		case name + "s":
			found = append(found, slices.DeleteFunc(slices.Clone(child.children), func(c field) bool { return c.name != name })...)
		}
	}
	return found
}

func (f field) attribute(name string) string {
	for _, a := range f.attributes {
		if a.Name.Local == name {
			return strings.TrimSpace(a.Value)
		}
	}
	return ""
}

var (
	// styleInName matches HTML and Kodi's codes.
	styleInName = regexp.MustCompile(`(?is)<(script|style)\b.*?</(script|style)>|</?[a-z][a-z\d]*(\s[^<>]*)?/?>` +
		`|\[/?([BI]|LIGHT|UPPERCASE|LOWERCASE|CAPITALIZE|COLOR([ =]\w+)?)\]`)
	styleTags = strings.Fields("a b big br div em font h1 h2 h3 i img p s script small span strong style sub sup u")
)

// plain returns the text as one line without markup. It returns "" if the field contains other fields.
func (f field) plain() string {
	if slices.ContainsFunc(f.children, func(c field) bool { return !slices.Contains(styleTags, c.name) }) {
		return ""
	}
	text := f.text
	if strings.Contains(text, ";") { // some scrapers escape twice
		text = html.UnescapeString(text)
	}
	return oneLine(norm.NFC.String(styleInName.ReplaceAllString(textBreak.ReplaceAllString(text, " "), "")))
}

// plainOf returns the plain text of the first of these children that has one.
func (f field) plainOf(names ...string) string {
	for _, name := range names {
		for _, child := range f.all(name) {
			if text := child.plain(); text != "" {
				return text
			}
		}
	}
	return ""
}
