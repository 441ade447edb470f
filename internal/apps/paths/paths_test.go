package paths_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay/internal/apps/paths"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// folder is a paths.Reader. Files and folders get the ids 1, 2 and so on, and each change takes a second.
type folder struct {
	folders []teleplay.Folder
	files   []teleplay.File
	now     int64
}

func (f *folder) tick() time.Time {
	f.now++
	return time.Unix(f.now, 0)
}

// add adds files. A name that ends with "/" is an own folder, and one with "/s" a shared one.
func (f *folder) add(names ...string) *folder {
	for _, name := range names {
		if base, shared := strings.CutSuffix(name, "/s"); shared || strings.HasSuffix(name, "/") {
			f.folders = append(f.folders, teleplay.Folder{ID: int32(len(f.folders) + 1), Name: strings.TrimSuffix(base, "/"), Shared: shared})
			continue
		}
		file := teleplay.File{ID: int32(len(f.files) + 1), Name: name, Kind: teleplay.Document, Updated: f.tick()}
		if kind, known := teleplay.KindByName(name); known {
			file.Kind = kind
		} else if strings.HasPrefix(name, "Clip") && !strings.HasSuffix(name, ".srt") {
			file.Kind, file.MIME = teleplay.Video, "video/mp4"
		}
		f.files = append(f.files, file)
	}
	return f
}

func (f *folder) trash(id int) { f.files[id-1].Deleted = f.tick() }

func matches(q paths.Query, id int32, name string) bool {
	return q == paths.Query{} || q.ID == id || paths.Key(q.Name) == paths.Key(name)
}

func (f *folder) Folders(q paths.Query) ([]teleplay.Folder, error) {
	return slices.DeleteFunc(slices.Clone(f.folders), func(d teleplay.Folder) bool { return !matches(q, d.ID, d.Name) }), nil
}

func (f *folder) Files(q paths.Query) ([]teleplay.File, error) {
	return slices.DeleteFunc(slices.Clone(f.files), func(d teleplay.File) bool { return !matches(q, d.ID, d.Name) }), nil
}

func target(e paths.Entry) string {
	if e.Folder != nil {
		return fmt.Sprint("folder ", e.Folder.ID)
	}
	return fmt.Sprint("file ", e.File.ID)
}

// find returns the target of a name, or "".
func (f *folder) find(t *testing.T, name string) string {
	t.Helper()
	e, err := paths.Find(f, name, false)
	if errors.Is(err, teleplay.ErrNotFound) {
		return ""
	} else if err != nil {
		t.Fatal(err)
	}
	return target(e)
}

// list returns the targets of all entries by their names. It checks that the names are unique and valid, that each
// leads to its entry, and that nothing is left out.
func (f *folder) list(t *testing.T) map[string]string {
	t.Helper()
	entries, err := paths.List(f)
	if err != nil {
		t.Fatal(err)
	}
	listed, keys, targets := map[string]string{}, map[string]bool{}, map[string]bool{}
	for _, e := range entries {
		if keys[paths.Key(e.Name)] || len(e.Name) > 255 || strings.Trim(e.Name, ".") == "" ||
			strings.ContainsAny(e.Name, "/\\\x00\n") || !utf8.ValidString(e.Name) {
			t.Fatalf("the name %q is listed twice, or is not valid", e.Name)
		}
		listed[e.Name], keys[paths.Key(e.Name)], targets[target(e)] = target(e), true, true
		if got := f.find(t, e.Name); got != target(e) {
			t.Fatalf("%q is listed as %s, but leads to %q", e.Name, target(e), got)
		}
	}
	want := len(f.folders) + len(slices.DeleteFunc(slices.Clone(f.files), func(f teleplay.File) bool { return !f.Deleted.IsZero() }))
	if len(targets) != want {
		t.Fatalf("the list has %d files and folders, want %d: %v", len(targets), want, listed)
	}
	return listed
}

func TestNames(t *testing.T) {
	long := strings.Repeat("é", 125)
	for _, c := range []struct {
		names []string
		want  map[string]string
	}{
		{[]string{"Amélie #1 50% a+b & c;d?.mp4", "Amelie.mp4", "[12345678].mkv", "Films/"},
			map[string]string{"Amélie #1 50% a+b & c;d?.mp4": "file 1", "Amelie.mp4": "file 2", "[12345678].mkv": "file 3", "Films": "folder 1"}},
		{[]string{"a.mkv", "A.MKV"}, map[string]string{"a [id1].mkv": "file 1", "A [id2].MKV": "file 2"}},
		{[]string{"é.txt", "e\u0301.txt"}, map[string]string{"é [id1].txt": "file 1", "e\u0301 [id2].txt": "file 2"}},
		{[]string{"notes", "Notes/"}, map[string]string{"notes [id1]": "file 1", "Notes": "folder 1"}},
		{[]string{"Films/s", "films/"}, map[string]string{"Films [dir1]": "folder 1", "films": "folder 2"}},
		{[]string{"Films/s", "Films/s"}, map[string]string{"Films [dir1]": "folder 1", "Films [dir2]": "folder 2"}},
		{[]string{"AC/DC/", "../", ".", `a\b` + "\n.txt", "AC_DC/"},
			map[string]string{"AC_DC [dir1]": "folder 1", "__ [dir2]": "folder 2", "_ [id1]": "file 1", "a_b_ [id2].txt": "file 2", "AC_DC": "folder 3"}},
		{[]string{"a.txt", "a [id1].txt"}, map[string]string{"a.txt": "file 1", "a [id1] [id2].txt": "file 2"}},
		{[]string{"Clip v1.2", "Clip v1.2.en.srt"},
			map[string]string{"Clip v1.2 [id1].mp4": "file 1", "Clip v1.2.en.srt": "file 2", "Clip v1.2 [id1].en.srt": "file 2"}},
		{[]string{"a.mkv", "a.mkv", "A.de.srt", "ab.srt"},
			map[string]string{"a [id1].mkv": "file 1", "a [id2].mkv": "file 2", "A.de.srt": "file 3",
				"a [id1].de.srt": "file 3", "a [id2].de.srt": "file 3", "ab.srt": "file 4"}},
		{[]string{"a.mkv", "a.srt", "a.srt"}, map[string]string{"a.mkv": "file 1", "a.[id2].srt": "file 2", "a.[id3].srt": "file 3"}},
		{[]string{"a/b.mkv", "a/b.srt", "a/b.srt"},
			map[string]string{"a_b [id1].mkv": "file 1", "a_b.[id2].srt": "file 2", "a_b.[id3].srt": "file 3",
				"a_b [id1].[id2].srt": "file 2", "a_b [id1].[id3].srt": "file 3"}},
		{[]string{long + ".txt", long + ".txt"}, map[string]string{long[:244] + " [id1].txt": "file 1", long[:244] + " [id2].txt": "file 2"}},
	} {
		if diff := cmp.Diff(c.want, new(folder).add(c.names...).list(t)); diff != "" {
			t.Errorf("%q:\n%s", c.names, diff)
		}
	}
}

func TestPathsKeepTheirFiles(t *testing.T) {
	f := new(folder).add("Été.mkv")
	want := func(targets map[string]string) {
		t.Helper()
		for name, want := range targets {
			if got := f.find(t, name); got != want {
				t.Errorf("%q leads to %q, want %q", name, got, want)
			}
		}
	}
	want(map[string]string{"Été.mkv": "file 1", norm.NFD.String("éTÉ.MKV"): "file 1", "Été [id1].mkv": "file 1",
		"Ete.mkv": "", "Other [id1].mkv": "", "Été [id01].mkv": "", "Été [id9999999999].mkv": "", "Été [dir1]": ""})
	f.add("Été.mkv")
	want(map[string]string{"Été.mkv": "file 1", "Été [id1].mkv": "file 1", "Été [id2].mkv": "file 2"})
	f.trash(1)
	want(map[string]string{"Été.mkv": "", "Été [id1].mkv": "", "Été [id2].mkv": "file 2"})
	if got := f.list(t); got["Été [id2].mkv"] == "" {
		t.Errorf("the list is %v, want the second file still with its id", got)
	}
	f.trash(2)
	f.add("Été.mkv", "Été.mkv") // a replacement, and then a duplicate that is deleted again
	f.trash(4)
	if got := f.list(t); got["Été.mkv"] != "file 3" {
		t.Errorf("the list is %v, want the replacement without an id", got)
	}
}

func TestManySubtitlesWithOneName(t *testing.T) {
	f := new(folder)
	for range 1000 {
		f.add("video.mp4", "video.srt")
	}
	entries, err := paths.List(f)
	if len(entries) != 2000+32*1000 || err != nil ||
		!slices.ContainsFunc(entries, func(e paths.Entry) bool { return e.Name == "video [id1001].[id1002].srt" }) {
		t.Errorf("got %d entries and %v, want 32 subtitles for each video, with the one that came after it", len(entries), err)
	}
}

// After each random change, each name that was ever listed leads to the same file or to none. A name with an id still
// works. Only a file that arrives after all of its namesakes are gone may take over a name.
func TestRandomChanges(t *testing.T) {
	stems, ends := []string{"a", "A", "é", "e\u0301", "a/b", "a_b", "a [id1]", "Clip", "a.en", ".", strings.Repeat("x", 245)}, []string{
		"", ".mkv", ".mp4", ".srt", ".en.srt", ".[id2].srt",
	}
	for seed := range uint64(100) {
		r, f, known := rand.New(rand.NewPCG(seed, 1)), new(folder), map[string]int32{}
		for range 15 {
			if name := stems[r.IntN(len(stems))] + ends[r.IntN(len(ends))]; r.IntN(4) > 0 || len(f.files) == 0 {
				f.add(name[:min(len(name), 255)] + []string{"", "", "", "", "/", "/s"}[r.IntN(6)])
			} else if id := 1 + r.IntN(len(f.files)); f.files[id-1].Deleted.IsZero() {
				f.trash(id)
			}
			for name, id := range known {
				was := f.files[id-1]
				e, _ := paths.Find(f, name, false)
				switch {
				case e.File != nil && e.File.ID != id && (was.Deleted.IsZero() || e.File.Updated.Before(was.Deleted)):
					t.Fatalf("seed %d: %q was file %d and is now file %d", seed, name, id, e.File.ID)
				case e.File == nil && was.Deleted.IsZero() && strings.Count(name, "[id") == 1 && strings.Contains(name, fmt.Sprintf("[id%d]", id)):
					t.Fatalf("seed %d: %q no longer leads to its file", seed, name)
				}
			}
			for name := range f.list(t) {
				if e, _ := paths.Find(f, name, false); e.File != nil {
					known[name] = e.File.ID
				}
			}
		}
	}
}

func FuzzNames(f *testing.F) {
	f.Add("a.mkv", "A.mkv", "a.en.srt", "a [id1].en.srt")
	f.Add("a/b/", "a_b [dir1]", "..", "[ID2]")
	f.Fuzz(func(t *testing.T, a, b, c, asked string) {
		for _, name := range []string{a, b, c} {
			if name = strings.TrimSuffix(strings.TrimSuffix(name, "/s"), "/"); name == "" || len(name) > 253 || !utf8.ValidString(name) {
				t.Skip("the catalog has no such names")
			}
		}
		in := new(folder).add(a, b, c)
		in.list(t)
		in.find(t, asked)
	})
}
