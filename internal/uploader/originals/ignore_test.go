package originals_test

import (
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/teleplay/teleplay/internal/uploader/originals"
)

var ignorable = []string{"F/a.mkv", "F/Extras/b.mkv", "F/S/Extras/c.mkv", "F/S/Amélie [4K].ISO", "F/S/extras"}

// ignoredBy returns those of ignorable that are left out if a file has this text.
func ignoredBy(t *testing.T, file, text string) []string {
	must(t, os.WriteFile(file, []byte(text), 0o600))
	sent, found := find(t, originals.Search{Paths: []string{"F"}})
	must(t, os.Remove(file))
	ignored := slices.DeleteFunc(slices.Clone(ignorable), func(name string) bool { return slices.Contains(sent, name) })
	if found.Ignored != len(ignored) || len(sent)+len(ignored) != len(ignorable) || found.Litter != 0 {
		t.Errorf("%q: found %q, and counted %d ignored files and %d others", text, sent, found.Ignored, found.Litter)
	}
	return ignored
}

func TestIgnoreFiles(t *testing.T) {
	tree(t, ignorable...)
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String("Amélie*\r\n")
	for _, c := range []struct {
		file, text string
		want       []int
	}{
		{"F/.ignore", "", []int{0, 1, 2, 3, 4}},
		{"F/S/.ignore", "\ufeff \r\n", []int{2, 3, 4}},
		{"F/S/.plexignore", "", nil},
		{"F/S/.plexignore", "*", []int{2, 3, 4}},
		{"F/.ignore", "# only a comment", nil},
		{"F/.plexignore", "\ufeff*.iso \r\n# a.mkv\r\n", []int{3}},
		{"F/.plexignore", "Extras/*", []int{1}},
		{"F/.plexignore", "*/Extras/*", []int{2}},
		{"F/.plexignore", "Amélie [4K].iso", []int{3}},
		{"F/.plexignore", utf16, []int{3}},
		{"F/.plexignore", "Am\xe9lie*", []int{3}},
		{"F/.ignore", "extras/", []int{1, 2}},
		{"F/.ignore", "/Extras", []int{1}},
		{"F/.ignore", "*.mkv\n![!ab].mkv", []int{0, 1}},
		{"F/.ignore", "S/**\n!extras", []int{2, 3}},
		{"F/S/.ignore", "**/*.mkv", []int{2}},
		{"F/.ignore", "[\n\\", nil},
	} {
		names := []string{}
		for _, i := range c.want {
			names = append(names, ignorable[i])
		}
		if got := ignoredBy(t, c.file, c.text); !slices.Equal(got, names) {
			t.Errorf("%s with %q leaves out %q, want %q", c.file, c.text, got, names)
		}
	}
}

func TestAFolderWithAnUnreadableIgnoreFileIsNotSent(t *testing.T) {
	tree(t, ignorable...)
	must(t, os.WriteFile("F/.plexignore", []byte("*\x00.\x00i\x00s\x00o\x00"), 0o600))
	if got, _ := find(t, originals.Search{Paths: []string{"F"}}); len(got) != 1 || !strings.Contains(got[0], ".plexignore are unknown: It has zero bytes") {
		t.Errorf("found %q, want only the folder's problem", got)
	}
}

func TestFurtherPatternsLeaveOutNoFewerFiles(t *testing.T) {
	tree(t, ignorable...)
	random, words := rand.New(rand.NewPCG(1, 1)), []string{"*", "**", "/", "/", "S", "Extras", ".mkv", "?", "[", "]", "\\", " "}
	for range 100 {
		var lines [2]strings.Builder
		for range 8 {
			lines[random.IntN(2)].WriteString(words[random.IntN(len(words))])
		}
		first, both := ignoredBy(t, "F/.plexignore", lines[0].String()), ignoredBy(t, "F/.plexignore", lines[0].String()+"\n"+lines[1].String())
		if slices.ContainsFunc(first, func(name string) bool { return !slices.Contains(both, name) }) {
			t.Errorf("%q leaves out %q, but together with %q only %q", &lines[0], first, &lines[1], both)
		}
	}
}

func FuzzIgnoreFile(f *testing.F) {
	f.Add("**/*.mkv\n!/S/**/\n[!a]")
	f.Fuzz(func(t *testing.T, text string) {
		tree(t, ignorable...)
		ignoredBy(t, "F/.ignore", text)
	})
}

func TestUnfinishedCopiesAreLeftOut(t *testing.T) {
	tree(t, "F/a.mkv.partial~", "F/_UNPACK_Show.S01E01/a.mkv", "F/_FAILED_Show/a.mkv", "F/Show/_unpack/a.mkv", "F/_UNPACK_.mkv")
	sent, found := find(t, originals.Search{Paths: []string{"F"}})
	if want(t, sent, "F/_UNPACK_.mkv"); found.Litter != 4 {
		t.Errorf("%d are left out, want 4", found.Litter)
	}
}

func TestNFOFilesComeFirst(t *testing.T) {
	tree(t, "S/Season 1/1.mkv", "S/Season 1/1.NFO", "S/poster.jpg", "S/tvshow.nfo", "a.mkv", "a.nfo")
	sent, _ := find(t, originals.Search{Paths: []string{"S", "a.mkv", "a.nfo"}})
	want(t, sent, "a.nfo", "S/tvshow.nfo", "S/Season 1/1.NFO", "S/Season 1/1.mkv", "S/poster.jpg", "a.mkv")
}
