package dav

import (
	"encoding/xml"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/teleplay/teleplay/internal/apps/paths"
	"github.com/teleplay/teleplay/internal/teleplay"
)

var validBodies = map[string]string{
	"":          "all",
	"\uFEFF \n": "all",
	`<propfind xmlns="DAV:"><allprop/><future><prop/></future></propfind>`:                                  "all",
	`<propfind xmlns="DAV:"><allprop/><include><x xmlns=""/></include></propfind>`:                          `all <x xmlns=""/>`,
	`<?xml version="1.0" encoding="UTF-8"?><!-- a --><a:propfind xmlns:a="DAV:"><a:propname/></a:propfind>`: "all names",
	`<propfind xmlns="DAV:" xmlns:o="a&amp;&quot;"><prop><getetag/><o:sum><deep/></o:sum><getetag/>` +
		`</prop></propfind>`: `<D:getetag/> <sum xmlns="a&amp;&#34;"/>`,
}

func TestValidBodies(t *testing.T) {
	for body, want := range validBodies {
		w, err := parsePropfind([]byte(body))
		var got []string
		if w.all {
			got = append(got, "all")
		}
		if w.onlyNames {
			got = append(got, "names")
		}
		for _, name := range w.named {
			got = append(got, emptyElement(name))
		}
		if strings.Join(got, " ") != want || err != nil {
			t.Errorf("%s asks for %q, %v; want %s", body, got, err, want)
		}
	}
}

func TestBodiesInUTF16(t *testing.T) {
	const declaration, request = `<?xml version="1.0" encoding="UTF-16"?>`, `<propfind xmlns="DAV:"><prop><größe/></prop></propfind>`
	for _, order := range []unicode.Endianness{unicode.BigEndian, unicode.LittleEndian} {
		for _, start := range []string{"", "\uFEFF", declaration, "\uFEFF" + declaration + "\r\n"} {
			body, _ := unicode.UTF16(order, unicode.IgnoreBOM).NewEncoder().Bytes([]byte(start + request))
			if w, err := parsePropfind(body); err != nil || !slices.Equal(w.named, []xml.Name{{Space: "DAV:", Local: "größe"}}) {
				t.Errorf("%q asks for %+v, %v", body, w, err)
			}
			for end := range body {
				checkBody(t, body[:end])
			}
		}
	}
}

func TestInvalidBodies(t *testing.T) {
	in := func(s string) string { return `<propfind xmlns="DAV:">` + s + `</propfind>` }
	var many strings.Builder
	for i := range maxProperties + 1 {
		fmt.Fprintf(&many, "<p%d/>", i)
	}
	for body, want := range map[string]error{
		"text": errBadXML, "<": errBadXML, in(""): errBadXML, in("<prop>"): errBadXML, in("<prop/><allprop/>"): errBadXML, in("<prop/>") + in(""): errBadXML,
		`<propfind><prop/></propfind>`: errBadXML, in("<prop>&e;</prop>"): errBadXML, in("<prop><a:1/></prop>"): errBadXML, in("<prop>\xff</prop>"): errBadXML,
		`<!DOCTYPE p [<!ENTITY e "ee">]>` + in("<prop/>"):         errBadXML,
		`<?xml version="1.0" encoding="koi8-r"?>` + in("<prop/>"): errBadXML,
		in("<prop>" + strings.Repeat("<a>", 5000)):                errBadXML,
		in("<prop>" + many.String() + "</prop>"):                  errLargeBody,
		in("<prop><" + strings.Repeat("a", 5000) + "/></prop>"):   errLargeBody,
		in("<prop/>") + strings.Repeat(" ", maxBody):              errLargeBody,
	} {
		if _, err := parsePropfind([]byte(body)); !errors.Is(err, want) {
			t.Errorf("%.80s: got %v, want %v", body, err, want)
		}
	}
}

// checkBody checks that a body is refused as invalid, or gets a short response that is XML.
func checkBody(t *testing.T, body []byte) {
	w, err := parsePropfind(body)
	if err != nil {
		if !errors.Is(err, teleplay.ErrInvalid) {
			t.Fatalf("%q: %v", body, err)
		}
		return
	}
	r := newResponder(w, func(teleplay.File) string { return `"a"` })
	for _, e := range []paths.Entry{{File: &teleplay.File{MIME: "video/a&b", Kind: teleplay.Video}}, {Folder: &teleplay.Folder{}}} {
		var got struct {
			Status []string `xml:"DAV: propstat>status"`
		}
		text := appendAll(r.appendPropstats([]byte(`<r xmlns:D="DAV:">`), e), "</r>")
		if err := xml.Unmarshal(text, &got); err != nil || len(got.Status) == 0 || len(text) > 2*maxNameBytes {
			t.Fatalf("%q gets %s: %v", body, text, err)
		}
	}
}

// checkPath checks that a path is refused as invalid, or means the same after it was escaped again.
func checkPath(t *testing.T, escaped string) {
	names, err := parsePath(escaped)
	again, _ := parsePath(strings.TrimPrefix(href(names), prefix))
	if (err != nil && !errors.Is(err, teleplay.ErrInvalid)) || !slices.Equal(names, again) ||
		slices.Contains(names, "..") || strings.ContainsAny(href(names), ` <>&"'+;?#`) {
		t.Fatalf("%q is %q, %v, and then %q", escaped, names, err, again)
	}
}

func TestRandomInput(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	pieces := []string{"<a/>", "<x:y/>", "<getetag/>", `<b xmlns="&lt;"/>`, "<", ">", "&", ":", "/", "%",
		"%2e", "%2F", "%C3%A9", "%C3", "+", ".", " ", "é", "\x00", "<![CDATA[", "<prop>", "</prop>"}
	for range 5000 {
		var s string
		for range r.IntN(5) {
			s += pieces[r.IntN(len(pieces))]
		}
		body := `<propfind xmlns="DAV:"><prop>` + s + `</prop></propfind>`
		checkBody(t, []byte(body))
		checkBody(t, []byte(body[:r.IntN(len(body))]+s))
		checkPath(t, s)
	}
}

func FuzzPropfind(f *testing.F) {
	for body := range validBodies {
		f.Add([]byte(body))
	}
	f.Fuzz(checkBody)
}

func FuzzPath(f *testing.F) {
	f.Add("a%20b/%C3%A9+%2F/../")
	f.Fuzz(checkPath)
}
