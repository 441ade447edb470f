package pieces_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestParse(t *testing.T) {
	for name, want := range map[string]string{
		"Film.mkv.001": "Film.mkv 1", "Film.MKV.00": "Film.MKV 0", "Film.mkv.aa": "Film.mkv 0", "Film.mkv.jv": "Film.mkv 255",
		"Film.mkv.Part12": "Film.mkv 12", "Disc.iso.256": "Disc.iso 256", "A name that was cu.002": "A name that was cu 2",
		"a.zip.rclone_chunk.001": "a.zip 1", "notes.rclone_chunk.120_4fz9": "notes 120",
		"Film.part1.rar": "archive", "Film.r00": "archive", "Film.z01": "archive",
		"Film.7z.001": "archive", "Film.zip.002": "archive", "a.tar.gz.ab": "archive",
		"Film.part1.mkv": "", "Film CD1.avi": "", "Film.mkv": "", "Film.mkv.257": "", "Film.x.264": "", "Version 1.2": "", "Readme.de": "",
		"Film.mkv.part.002": "Film.mkv 2", "Film.zip.part.001": "archive", "Dune.Part.2": "", ".part.001": "",
		".001": "", "..001": "", "": "", "Film.mkv.-1": "", "Film.mkv.٠٠١": "",
	} {
		got := ""
		if n, ok := pieces.Parse(name); ok {
			got = fmt.Sprint(n.Whole, " ", n.Number)
		}
		if pieces.IsArchive(name) {
			got += "archive"
		}
		if got != want {
			t.Errorf("%q is %q, want %q", name, got, want)
		}
	}
}

func TestStates(t *testing.T) {
	for list, want := range map[string]pieces.State{
		"a.mkv.001=9 a.mkv.002=4":                                pieces.Complete,
		"a.mkv.001=9 a.mkv.002=4 b.mkv.002=9 a.mkv.ab=9 a.mkv=1": pieces.Complete,
		"a.mkv.001=9":             pieces.Incomplete,
		"a.mkv.002=9 a.mkv.003=4": pieces.Incomplete,
		"a.mkv.001=9 a.mkv.003=4": pieces.Incomplete,
		"a.mkv.ab=9 a.mkv.ac=4":   pieces.Incomplete,
		"a.rclone_chunk.001_aaaa=9 a.rclone_chunk.002_bbbb=4":        pieces.Incomplete,
		"a.mkv.001=9 a.mkv.002=9":                                    pieces.Unsure,
		"a.mkv.001=9 a.mkv.002=9 a.mkv.003=8":                        pieces.Unsure,
		"a.mkv.001=9 a.mkv.002=8 a.mkv.003=8":                        pieces.Unsure,
		"a.mkv.001=9 a.mkv.002=8 a.mkv.003=4":                        pieces.Uneven,
		"a.mkv.001=9 a.mkv.002=11":                                   pieces.Unsure,
		"a.mkv.01=9 a.mkv.02=4":                                      pieces.Unsure,
		"cut.001=9 cut.002=4":                                        pieces.Unsure,
		"a.mkv.001=9 a.mkv.001=9 a.mkv.002=4":                        pieces.Doubled,
		"a.mkv.001=9 a.mkv.002=5 a.mkv.003=4":                        pieces.Uneven,
		"a.mkv.001=9 a.mkv.002=0":                                    pieces.Uneven,
		"a.mkv.001=68719476736 a.mkv.002=68719476736 a.mkv.003=1000": pieces.TooLarge,
	} {
		var files []teleplay.File
		for item := range strings.FieldsSeq(list) {
			var f teleplay.File
			fmt.Sscan(strings.Replace(item, "=", " ", 1), &f.Name, &f.Size)
			files = append(files, f)
		}
		n, _ := pieces.Parse(files[0].Name)
		if got := pieces.SetOf(n, files).State; got != want {
			t.Errorf("%s has the state %d, want %d", list, got, want)
		}
	}
}

// Files are split as the programs do it, and the pieces arrive in any order. The set is complete with the last
// one, and never before.
func TestSetIsCompleteOnlyWithAllPieces(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	suffixes := []func(i int) string{
		func(i int) string { return fmt.Sprintf(".%03d", i+1) },
		func(i int) string { return fmt.Sprintf(".%02d", i) },
		func(i int) string { return fmt.Sprintf(".%c%c", 'a'+i/26, 'a'+i%26) },
		func(i int) string { return fmt.Sprintf(".part%d", i+1) },
		func(i int) string { return fmt.Sprintf(".rclone_chunk.%03d_x7k2", i+1) },
	}
	words := []string{"Film", ".", " ", "001", ".part1", "Größe", "映画", ".rar", "S01E02", ".aa"}
	for run := range 300 {
		whole, count, size := "A", 2+random.IntN(12), 3+random.Int64N(1<<29-3)
		if run < len(suffixes) {
			count = teleplay.MaxSegments
		}
		for range random.IntN(6) {
			whole += words[random.IntN(len(words))]
		}
		whole += []string{".mkv", ".MP4", ".flac", ".iso"}[random.IntN(4)]
		var all, arrived []teleplay.File
		for i := range count {
			all = append(all, teleplay.File{ID: int32(i), Name: whole + suffixes[run%len(suffixes)](i), Size: size})
		}
		all[count-1].Size = 1 + random.Int64N(size-2)
		for i, next := range random.Perm(count) {
			n, ok := pieces.Parse(all[next].Name)
			if !ok || n.Whole != whole {
				t.Fatalf("%q is a piece of %q (%v), want %q", all[next].Name, n.Whole, ok, whole)
			}
			if arrived = append(arrived, all[next]); i < count-14 {
				continue
			}
			s := pieces.SetOf(n, arrived)
			if (s.State == pieces.Complete) != (len(arrived) == count) ||
				!slices.IsSortedFunc(s.Files, func(a, b teleplay.File) int { return int(a.ID - b.ID) }) {
				t.Fatalf("%d of %d pieces such as %q have the state %d and the order %v", len(arrived), count, all[next].Name, s.State, s.Files)
			}
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, name := range []string{"Film.mkv.001", "a.mkv.aa", "a.mkv.part1", "a.rclone_chunk.001_abcd", "a.7z.001", "\xff\n.mkv.1"} {
		f.Add(name)
	}
	f.Fuzz(func(t *testing.T, name string) {
		n, ok := pieces.Parse(name)
		if ok && (n.Whole == "" || n.Whole+n.Suffix != name || n.Number < 0 || n.Number > teleplay.MaxSegments || pieces.IsArchive(name)) {
			t.Errorf("%q gives %+v", name, n)
		}
		if s := pieces.SetOf(n, []teleplay.File{{Name: name, Size: 9}, {Name: name, Size: 4}}); s.State.CanJoin() {
			t.Errorf("two files with the name %q can be joined", name)
		}
	})
}
