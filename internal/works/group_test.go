package works_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

func fileAt(id int, fullPath string) works.File {
	names := strings.Split(fullPath, "/")
	f := works.File{ID: int32(id), Path: names[:len(names)-1], Name: names[len(names)-1], Kind: teleplay.Document}
	if kind := filetype.Kind(f.Name); kind != "" {
		f.Kind = teleplay.FileKind(kind)
	}
	return f
}

// groupLibrary groups each unit and joins the works of all units, as the catalog does.
func groupLibrary(files []works.File) map[int32]works.Place {
	units := map[string][]works.File{}
	var order []string
	for _, f := range files {
		unit := fmt.Sprintf("%q", f.Path[:works.UnitDepth(f.Path)])
		if units[unit] == nil {
			order = append(order, unit)
		}
		units[unit] = append(units[unit], f)
	}
	var places []works.Place
	var names []works.Name
	for _, unit := range order {
		for _, p := range works.Group(units[unit]) {
			places, names = append(places, p), append(names, p.Work)
		}
	}
	byID := map[int32]works.Place{}
	for i, best := range works.Join(names) {
		p := places[i]
		p.Work = names[best]
		p.Work.Release = names[i].Release
		byID[p.File] = p
	}
	return byID
}

func titleAndYear(title string, year int) string {
	if year == 0 {
		return title
	}
	return fmt.Sprintf("%s (%d)", title, year)
}

// collection is testdata/collection.json, which a browser test also uploads. The work of a file is a title with
// its year.
type collection struct {
	Works []struct {
		Kind          teleplay.WorkKind
		Title, Artist string
		Year          int
	}
	Files []struct {
		Path, Work string
		Role       teleplay.Role
		Tags       teleplay.Tags
	}
}

func readCollection(t testing.TB) (c collection, files []works.File) {
	data, err := os.ReadFile("testdata/collection.json")
	if err == nil {
		err = json.Unmarshal(data, &c)
	}
	if err != nil || len(c.Files) < 150 {
		t.Fatalf("got %d files (%v), want at least 150", len(c.Files), err)
	}
	for i, f := range c.Files {
		files = append(files, fileAt(i+1, f.Path))
		files[i].Tags = f.Tags
	}
	return c, files
}

func TestCollectionGivesExactlyItsWorks(t *testing.T) {
	c, files := readCollection(t)
	places := groupLibrary(files)
	found := map[string]string{}
	for i, f := range c.Files {
		p := places[files[i].ID]
		w := p.Work
		if got := titleAndYear(w.Title, w.Year); got != f.Work || p.Role != f.Role {
			t.Errorf("%s: got %s of %q, want %s of %q", f.Path, p.Role, got, f.Role, f.Work)
		}
		if w.Kind != "" {
			found[fmt.Sprintln(w.Kind, w.Key, w.Year)] = fmt.Sprintln(w.Kind, w.Title, w.Year, w.Artist)
		}
	}
	var want []string
	for _, w := range c.Works {
		want = append(want, fmt.Sprintln(w.Kind, w.Title, w.Year, w.Artist))
	}
	if diff := cmp.Diff(slices.Sorted(slices.Values(want)), slices.Sorted(maps.Values(found))); diff != "" {
		t.Error(diff)
	}
}

// The files arrive in a random order, and so get other ids. Random parts of the tree stand for the moments during
// an upload.
func TestOrderOfArrivalDoesNotMatter(t *testing.T) {
	_, all := readCollection(t)
	for seed := range uint64(20) {
		random := rand.New(rand.NewPCG(seed, 1))
		tree := slices.DeleteFunc(slices.Clone(all), func(works.File) bool { return random.Uint64N(20) < seed%10 })
		want := groupLibrary(tree)
		random.Shuffle(len(tree), func(i, j int) { tree[i], tree[j] = tree[j], tree[i] })
		oldID := map[int32]int32{}
		for i := range tree {
			oldID[int32(i+1)], tree[i].ID = tree[i].ID, int32(i+1)
		}
		got := map[int32]works.Place{}
		for _, p := range groupLibrary(tree) {
			p.File, p.Of, p.AgeOf = oldID[p.File], oldID[p.Of], oldID[p.AgeOf]
			got[p.File] = p
		}
		if !maps.Equal(want, got) {
			t.Fatalf("seed %d: %s", seed, cmp.Diff(want, got))
		}
	}
}

// checkGroup checks what the catalog relies on, for any paths.
func checkGroup(t *testing.T, paths []string) {
	var files []works.File
	for i, p := range paths {
		f := fileAt(i+1, p)
		files = append(files, f)
		if n := len(f.Path); n > 0 {
			if depth := works.UnitDepth(f.Path); depth != n && depth != works.UnitDepth(f.Path[:n-1]) {
				t.Fatalf("%q is in the unit at depth %d, which is neither itself nor the unit of its parent", f.Path, depth)
			}
		}
	}
	places := groupLibrary(files)
	withoutWork := []teleplay.Role{teleplay.RolePhoto, teleplay.RoleClip, teleplay.RoleOther}
	for _, f := range files {
		p := places[f.ID]
		switch hasWork := p.Work.Kind != ""; {
		case p.Role == "" || (p.Role != teleplay.RoleSubtitle && hasWork == slices.Contains(withoutWork, p.Role)),
			hasWork && p.Work.Kind != teleplay.WorkAlbum && (p.Work.Key == "" || p.Work.Title == ""),
			p.Of != 0 && (files[p.Of-1].Kind != teleplay.Video || places[p.Of].Work.Key != p.Work.Key),
			p.Order < 0 || p.Season < 0 || p.Episode < 0 || p.Part < 0:
			t.Fatalf("%q in %q: got %+v", f.Name, paths, p)
		}
	}
}

func TestRandomTreesGetValidPlaces(t *testing.T) {
	_, files := readCollection(t)
	folders := []string{"VIDEO_TS", "BDMV", "CD1", "Plex Versions", "Other", "S01", "[tmdbid-1]", "Extras", "Subs"}
	for _, f := range files {
		folders = append(folders, f.Path...)
	}
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		var paths []string
		var dir []string
		for range 12 {
			if dir = dir[:random.IntN(len(dir)+1)]; random.IntN(3) > 0 {
				dir = append(dir, folders[random.IntN(len(folders))], folders[random.IntN(9)])[:len(dir)+1+random.IntN(2)]
			}
			name := files[random.IntN(len(files))].Name
			name = name[random.IntN(len(name))*random.IntN(2):]
			paths = append(paths, path.Join(append(dir, name)...), path.Join(append(dir, strings.TrimSuffix(name, path.Ext(name))+".en.srt")...))
		}
		checkGroup(t, paths)
	}
}

func FuzzGroup(f *testing.F) {
	for _, c := range slices.Concat(seriesCases, filmCases, clipCases, subtitleCases, artworkCases) {
		paths, _ := parseCase(c)
		f.Add(strings.Join(paths, "\n"))
	}
	f.Fuzz(func(t *testing.T, paths string) { checkGroup(t, strings.Split(paths, "\n")) })
}

func BenchmarkGroupFlatFolder(b *testing.B) {
	for _, n := range []int{1000, 10_000} {
		var files []works.File
		for i := range n / 4 {
			for _, form := range []string{"Film %d (2001).mkv", "Film %d (2001).en.srt", "Show %d S01E01.mkv", "IMG_%04d.jpg"} {
				files = append(files, fileAt(len(files)+1, fmt.Sprintf(form, i)))
			}
		}
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			for b.Loop() {
				works.Group(files)
			}
		})
	}
}

func TestRandomNamesGetValidPlaces(t *testing.T) {
	words := strings.Split(
		"Oak|S01E02|s00e01|S01|1x02|Season|Episode|E3|第2集|01|102|0|2011|(1995)|2011-04-17|cd1|part|a|1 of 2|trailer|sample|poster|thumb|season01|"+
			"[tmdbid-1]|tt0000001|{edition-}|[G]|OVA|NCOP|2of9|2.01|Book 1|, The|Final Cut|&|1080p|9999p|BluRay|en|English|Subs|Extras|TV|Movies|Specials|VTS_01_1|İ|K|\xff|\u0301|@|(|)|[|]|&|",
		"|")
	extensions := strings.Fields(".mkv .mkv .mp4 .vob .srt .jpg .nfo .mp3")
	random := rand.New(rand.NewPCG(3, 4))
	name := func() (s string) {
		for range 1 + random.IntN(4) {
			s += []string{"", " ", ".", "-", " - ", "_"}[random.IntN(6)*min(len(s), 1)] + words[random.IntN(len(words))]
		}
		return s
	}
	for range 200 {
		var paths []string
		dir, stem := "", name()
		for range 6 {
			if random.IntN(3) == 0 {
				dir += name() + "/"
			}
			paths = append(paths, dir+[]string{stem, name(), stem + "." + name()}[random.IntN(3)]+extensions[random.IntN(len(extensions))])
		}
		checkGroup(t, paths)
	}
}
