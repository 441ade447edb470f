package m3u_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"github.com/teleplay/teleplay/internal/works/m3u"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

func TestSavedForms(t *testing.T) {
	for name, old := range map[string]encoding.Encoding{"Café am Ufer": charmap.Windows1252, "Песня о ветре": charmap.Windows1251} {
		clean := "#EXTM3U\n#EXTINF:12 group=\"a,b\",Wind, live\nA/" + name + ".mp3\n\n# a note\n ../b.mp3 "
		want := []m3u.Entry{
			{Title: "Wind, live", Paths: []m3u.Path{{Names: []string{"A", name + ".mp3"}}}},
			{Title: "b.mp3", Paths: []m3u.Path{{Up: 1, Names: []string{"b.mp3"}}}},
		}
		for _, e := range []encoding.Encoding{unicode.UTF8, unicode.UTF8BOM, old, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
			unicode.UTF16(unicode.BigEndian, unicode.UseBOM)} {
			for _, text := range []string{
				clean, strings.NewReplacer("\n", "\r\n", "/", `\`).Replace(clean) + "\r\n\x1a", strings.ReplaceAll(clean, "\n", "\r"),
			} {
				data, err := e.NewEncoder().Bytes([]byte(text))
				if got, _, _ := m3u.Read(data); err != nil || !cmp.Equal(got, want) {
					t.Errorf("%q in %v gives %v, %v", text, e, got, err)
				}
			}
		}
	}
}

func TestPaths(t *testing.T) {
	for line, want := range map[string]string{
		`"C:\Music\a.mp3"`: "[{true 0 [C: Music a.mp3]}]", `.\x\..\..\a.mp3`: "[{false 1 [a.mp3]}]", "100%.mp3": "[{false 0 [100%.mp3]}]",
		"a%2Bb.mp3": "[{false 0 [a%2Bb.mp3]} {false 0 [a+b.mp3]}]", "Live: a.mp3": "[{false 0 [Live: a.mp3]}]",
		"https://radio.invalid/a.mp3": "[]", "/../a.mp3": "[]", "..": "[]", "/": "[]", "file:///../a.mp3": "[]", "file://": "[]",
		"file:///C:/M/a%20b.mp3": "[{true 0 [C: M a%20b.mp3]} {true 0 [C: M a b.mp3]}]", `FILE:\\nas\a.mp3`: "[{true 0 [nas a.mp3]}]",
	} {
		if got, _, _ := m3u.Read([]byte(line)); len(got) != 1 || fmt.Sprint(got[0].Paths) != want {
			t.Errorf("%s gives %v, want %s", line, got, want)
		}
	}
}

func TestLongPlaylist(t *testing.T) {
	for extra := range 2 {
		if got, more, _ := m3u.Read([]byte(strings.Repeat("a.mp3\n", m3u.MaxEntries+extra))); len(got) != m3u.MaxEntries || more != (extra > 0) {
			t.Errorf("%d lines too many give %d entries, more = %v", extra, len(got), more)
		}
	}
}

func checkEntries(t *testing.T, data []byte) {
	entries, _, _ := m3u.Read(data)
	badName := func(name string) bool {
		return name == "" || name == "." || name == ".." || strings.Contains(name, "/")
	}
	for _, e := range entries {
		if !utf8.ValidString(e.Title) ||
			slices.ContainsFunc(e.Paths, func(p m3u.Path) bool { return len(p.Names) == 0 || slices.ContainsFunc(p.Names, badName) }) {
			t.Errorf("%q gives %+v", data, e)
		}
	}
}

func TestRandomPlaylists(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	pieces := []string{"..", ".", "/", `\`, "%2F", "%2e", "%ff", "\n", "C:", "file:", "é", "a", `"`, "#EXTINF:", ",", "\x00"}
	for range 2000 {
		var data []byte
		for range r.IntN(20) {
			data = append(data, pieces[r.IntN(len(pieces))]...)
		}
		checkEntries(t, data)
	}
}

func FuzzRead(f *testing.F) {
	f.Add([]byte("#EXTINF:1,a\r\n..\\a%20b.mp3"))
	f.Fuzz(checkEntries)
}
