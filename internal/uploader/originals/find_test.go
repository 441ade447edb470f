package originals_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/uploader/originals"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// tree makes files, and links as "name -> target", in a new working directory.
func tree(t *testing.T, names ...string) {
	t.Chdir(t.TempDir())
	for _, name := range names {
		name, target, isLink := strings.Cut(name, " -> ")
		must(t, os.MkdirAll(filepath.Dir(name), 0o700))
		if isLink {
			must(t, os.Symlink(target, name))
		} else {
			must(t, os.WriteFile(name, []byte("x"), 0o600))
		}
	}
}

// find returns the sources of the files, and then the problems.
func find(t *testing.T, s originals.Search) (lines []string, found originals.Found) {
	found, err := originals.Find(t.Context(), s)
	must(t, err)
	for _, f := range found.Files {
		lines = append(lines, f.Source)
	}
	for _, p := range found.Problems {
		lines = append(lines, fmt.Sprint(p.Path, ": ", p.Err))
	}
	return lines, found
}

func want(t *testing.T, got []string, want ...string) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}

func TestPathsKeepTheirLastName(t *testing.T) {
	tree(t, "a/Films/x", "a/Films/Old/y", "a/Films/lost+found/z", "b/Films/x", "b/Films/w", "Link -> a/Films/Old")
	must(t, os.Chdir("a/Films"))
	all := []string{"To/Films/Old/y", "To/Films/x"}
	for paths, sources := range map[string][]string{
		".":                      all,
		"../Films/":              all,
		"Old/.. . ../Films":      all,
		"Old/y Old . ../../Link": all,
		"x Old":                  {"To/x", "To/Old/y"},
		"../../Link":             {"To/Link/y"},
		"lost+found/z .":         append(all, "To/z"),
		". ../../b/Films":        append(all, "To/Films/w", "../../b/Films/x: x has the same place in the library: send it with another --to"),
	} {
		t.Run(paths, func(t *testing.T) {
			got, _ := find(t, originals.Search{Paths: strings.Fields(paths), Folder: "To"})
			want(t, got, sources...)
		})
	}
}

func TestLinksAndSpecialFiles(t *testing.T) {
	tree(t, "private", "Other/o", "F/a", "F/b -> a", "F/broken -> nothing", "F/c -> ../Other", "F/d/back -> ..", "F/self -> self", "F/up -> ..", "F/z")
	must(t, syscall.Mkfifo("F/pipe", 0o600))
	got, found := find(t, originals.Search{Paths: []string{"F"}})
	want(t, got, "F/a", "F/b", "F/c/o", "F/z",
		"F/broken: it is a link to something that does not exist", "F/d/back: it is a loop of links",
		"F/pipe: it is a pipe, a socket or a device, not a file", "F/self: it is a loop of links", "F/up: it is a loop of links")

	must(t, os.Rename("F/pipe", "F/z"))
	if _, err := found.Files[3].Fingerprint(); err == nil || !strings.Contains(err.Error(), "pipe") {
		t.Errorf("a pipe in the place of a file gives %v", err)
	}
}

// Root may read each folder, but nobody can open a path that is too long.
func TestUnreadableFolderIsNamed(t *testing.T) {
	tree(t, "F/z")
	root, err := os.OpenRoot("F")
	must(t, err)
	defer root.Close()
	must(t, root.MkdirAll(strings.Repeat(strings.Repeat("d", 250)+"/", 17), 0o700))
	if got, _ := find(t, originals.Search{Paths: []string{"F"}}); len(got) != 2 || got[0] != "F/z" || !strings.Contains(got[1], "it cannot be read") {
		t.Errorf("found %q, want the file and one problem", got)
	}
}

func TestLitterIsCounted(t *testing.T) {
	litter := []string{
		".DS_Store", "._a.mkv", "Thumbs.db", "Desktop.ini", "@eaDir/a/b", "#recycle/a", "$RECYCLE.BIN/a", "System Volume Information/a", ".Trash-1000/a",
		"lost+found/a", "a.mkv.part", "a.mkv.crdownload", "a.mkv.!qB", "a.mkv.download/a.mkv", ".a.mkv.Xy12Ab", "b.mkv", "b.mkv.aria2", "config/logins.json",
	}
	kept := []string{"Death.Do.Us.Part/a.mkv", "Trash (2014).mkv", "a.mkv", "a.part1.mkv", "recycle/a"}
	tree(t, slices.Concat(litter, kept)...)
	got, found := find(t, originals.Search{Paths: []string{"."}, Skip: "config"})
	for i := range got {
		_, got[i], _ = strings.Cut(got[i], "/")
	}
	if want(t, got, kept...); found.Litter != len(litter) {
		t.Errorf("counted %d as litter, want %d", found.Litter, len(litter))
	}
}

func TestNamesBecomeUTF8(t *testing.T) {
	tree(t, "F/Am\xe9lie", "F/Am\xe8lie", "F/\x80", "F/\ufffd", `F/a\b`)
	got, _ := find(t, originals.Search{Paths: []string{"F"}})
	want(t, got, "F/Amèlie", "F/Amélie", `F/a\b`, "F/%80", "F/\ufffd")
}

func TestReaderGivesOnlyOneVersion(t *testing.T) {
	tree(t, "a")
	_, found := find(t, originals.Search{Paths: []string{"a"}})
	r, err := found.Files[0].Open()
	must(t, err)
	defer r.Close()
	must(t, r.Fill(make([]byte, 1), 0))
	must(t, os.WriteFile("a", []byte("xy"), 0o600))
	if err := r.Fill(make([]byte, 1), 0); !errors.Is(err, originals.ErrChanged) {
		t.Errorf("reading a changed file gives %v", err)
	}
}

func TestParseFolder(t *testing.T) {
	for typed, want := range map[string]string{"": "", "/": "", ".": "", "Films": "Films", `\Films\New\`: "Films/New", " /Films// New /./": "Films/New"} {
		if got, err := originals.ParseFolder(typed); got != want || err != nil {
			t.Errorf("%q gives %q and %v, want %q", typed, got, err, want)
		}
	}
	words := []string{"/", `\`, ".", " ", "a", "\xe9", "\x85"}
	random := rand.New(rand.NewPCG(1, 1))
	for range 5000 {
		var typed strings.Builder
		for range random.IntN(8) {
			typed.WriteString(words[random.IntN(len(words))])
		}
		checkFolder(t, typed.String())
	}
}

// checkFolder checks that the server would take the result of ParseFolder.
func checkFolder(t *testing.T, typed string) {
	folder, _ := originals.ParseFolder(typed)
	for name := range strings.SplitSeq(folder, "/") {
		if (folder != "" && name == "") || name == "." || name == ".." || !utf8.ValidString(name) {
			t.Errorf("%q gives %q", typed, folder)
		}
	}
}

func FuzzParseFolder(f *testing.F) {
	f.Add(`\Films/ .. /New`)
	f.Fuzz(checkFolder)
}
