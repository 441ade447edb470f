package works_test

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/works"
)

// storedUnit keeps what the catalog keeps of a large unit.
type storedUnit struct {
	top     []string
	files   map[int32]works.File
	places  map[int32]works.Place
	ties    map[int32][]works.Tie
	summary works.Summary
	read    []int32
}

func newStoredUnit(top string) *storedUnit {
	return &storedUnit{top: fileAt(0, top+"x").Path, files: map[int32]works.File{}, places: map[int32]works.Place{}, ties: map[int32][]works.Tie{}}
}

func (u *storedUnit) Files(ids []int32) (files []works.File, _ error) {
	for _, id := range ids {
		if f, ok := u.files[id]; ok {
			files = append(files, f)
		}
	}
	return files, nil
}

func (u *storedUnit) Ties(ids []int32) (ties []works.Tie, _ error) {
	for _, id := range ids {
		ties, u.read = append(ties, u.ties[id]...), append(u.read, id)
	}
	return ties, nil
}

func (u *storedUnit) Tied(ties []works.Tie) (ids []int32, _ error) {
	for id, own := range u.ties {
		if slices.ContainsFunc(own, func(tie works.Tie) bool { return slices.Contains(ties, tie) }) {
			ids = append(ids, id)
		}
	}
	return ids, nil
}

// regroup compares the places after a change with those of Group, and returns how many files were grouped.
func (u *storedUnit) regroup(t *testing.T, changed ...int32) int {
	t.Helper()
	u.read = nil
	all := slices.Collect(maps.Values(u.files))
	g, err := works.Regroup(u.top, u, u.summary, changed, math.MaxInt)
	if errors.Is(err, works.ErrWholeUnit) {
		g = works.GroupWhole(u.top, all)
		clear(u.ties)
	}
	for _, id := range u.read {
		delete(u.ties, id)
	}
	maps.Copy(u.ties, g.Ties)
	u.summary = g.Summary
	for _, p := range g.Places {
		u.places[p.File] = p
	}
	for _, want := range works.Group(all) {
		if got := u.places[want.File]; got != want {
			for _, f := range all {
				t.Log(f.ID, f.Path, f.Name, "=", f.ReadsAs, f.Duration, "read:", slices.Contains(u.read, f.ID))
			}
			t.Fatalf("after a change of %v:\ngot  %+v\nwant %+v", changed, got, want)
		}
	}
	return len(g.Places)
}

// The parts of random paths. @ stands for a title, and # for a small number.
var (
	randomTops = strings.Split("||Club/|Oak/|Oak/|Oak (2001)/|Movies/|Movies/Oak (2001)/|TV/|TV/Oak/|Oak [tmdbid-1]/|Photos/|Oak/Book 2/|Oak/Other/Old/", "|")
	randomSubs = strings.Split("Season #/|Season 1 Part #/|Part #/|Subs/|Extras/|"+
		"@.S0#.1080p/|Subs/@ S01E0#/|CD#/|Specials/|@.S01E0#/|Extras/@/|Scans/|RUS Sound/|Sound/@/", "|")
	randomStem = strings.Split("@|@|@ (200#)|@ (200#)|@.200#.1080p.BluRay|@ (200#) cd#|@ [tmdbid-#]|@ 200#|@ #|@ Part #|@ - Final Cut|"+
		"@ S0# 720p|@ Season 1 Part # - 0#|@ S01 720p.part00#|@%20S01E0#|@ 10#-10#|"+
		"@ S0#E0#|@ S01E0#|@ (200#) S0#E0#|@ - 0#|@ 10#|[G] @ - 0#|@ - OVA|@ - NCOP#|@ 2011-04-1#|@ Episode #|@ 1x#|@ S01E01 part#|@ special|"+
		"0#. @ (200#)|#.@.2001.BluRay|@ (2001) #|@ 0# (2001)|@ # серия 200#|@ S01E0# - Trailer|Episode # - Sample|@ del #|@.3D.HSBS|@ - Open Matte|"+
		"S01E0#|0#|#|0# - @|Episode #|video|movie|tvshow|poster|cover|back|theme|album|trailer|season0#|IMG_000#|VTS_0#_#|en|", "|")
	randomEnds = strings.Fields(".mkv .mkv .mkv .mp4 .mp4 .mp4 .vob -trailer.mp4 -sample.mkv .srt .en.srt .mkv.de.srt .nfo .nfo " +
		".jpg .jpg -poster.jpg -thumb.jpg -#.jpg .iso .extra.zip .mp3 .mp3 .de.ac3 .mka")
)

// Each seed uses only some of the forms, so that its files often meet, and its folder often lacks a kind of file.
func TestRegroupGivesThePlacesOfTheWholeUnit(t *testing.T) {
	seeds, grouped, all := uint64(60), 0, 0
	if needs.LongVariant() {
		seeds = 6000
	}
	for seed := range seeds {
		random := rand.New(rand.NewPCG(seed, 5))
		pick := func(from []string) string { return from[random.IntN(len(from))] }
		some := func(from []string, most int) (chosen []string) {
			for range 2 + random.IntN(most) {
				chosen = append(chosen, pick(from))
			}
			return chosen
		}
		titles := []string{"Oak", "Elm", "ash", "Oak Elm", "Yew", "Fir", "Pine", "Teak", "Lime"}[:2+random.IntN(8)]
		fill := func(form string) string {
			for strings.Contains(form, "#") {
				form = strings.Replace(form, "#", fmt.Sprint(1+random.IntN(3)), 1)
			}
			return strings.ReplaceAll(form, "@", pick(titles))
		}
		top, stems, ends := pick(randomTops), some(randomStem, 8), some(randomEnds, 8)
		u := newStoredUnit(top)
		change := func() int32 {
			f := fileAt(1+random.IntN(30), top+fill(pick(stems)+pick(ends)))
			if f.Kind == teleplay.Audio && seed%2 == 1 && f.ID%5 > 0 {
				f.Message = f.ID
			}
			if below := fileAt(0, top+fill(pick(randomSubs))).Path; seed%3 == 0 && random.IntN(8) == 0 && works.UnitDepth(below) == len(u.top) {
				f.Path = below
			}
			if random.IntN(6) == 0 {
				f.ReadsAs = fill(pick(stems) + pick(ends))
			}
			if path.Ext(f.Name) == ".nfo" {
				f.Numbers = works.Numbers{Season: random.IntN(3), Episode: random.IntN(5)}
			}
			f.Duration = []float64{0, 60, 1500, 6000}[random.IntN(4)]
			f.Tags = teleplay.Tags{Album: fill(pick([]string{"", "@", "@"})), Artist: pick([]string{"", "Elm", "Ann"}), Track: random.IntN(4)}
			if u.files[f.ID] = f; random.IntN(4) == 0 {
				delete(u.files, f.ID)
			}
			return f.ID
		}
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			for range random.IntN(60) {
				change()
			}
			for range 15 {
				changed := []int32{change()}
				for random.IntN(3) == 0 {
					changed = append(changed, change())
				}
				grouped, all = grouped+u.regroup(t, changed...), all+len(u.files)
			}
		})
	}
	if grouped > all*9/10 {
		t.Errorf("%d of %d files were grouped, so the test shows little", grouped, all)
	}
}

// Common names, bare numbers and videos that take the name of their folder do not make relatives of all files.
func TestRegroupReadsFewFiles(t *testing.T) {
	forms := []string{"The Film %d (2001).mkv", "The Film %d (2001).en.srt", "Show %d S01E01.mkv", "Show %d S01E02.mkv", "IMG_1%04d.jpg",
		"VID_20240101_10%04d.mp4", "video.mp4=Tale %d (2002).mp4", "photo.jpg=Tale %d (2002)-poster.jpg", "The Book %d.pdf", "Advert %d.jpg"}
	for _, top := range []string{"", "Cinema Club/"} {
		u := newStoredUnit(top)
		add := func(name string) int32 {
			f := postedAt(len(u.files)+1, top+name)
			u.files[f.ID] = f
			return f.ID
		}
		for _, name := range []string{"01.pdf", "S05E05.mkv", "Lake.S02.1080p/Lake.S02E01.mkv"} {
			add(name)
		}
		for i := range 40 * len(forms) {
			add(fmt.Sprintf(forms[i%len(forms)], 100+i/len(forms)))
		}
		u.regroup(t)
		for _, form := range forms {
			if n := u.regroup(t, add(fmt.Sprintf(form, 200))); n > 35 {
				t.Errorf("%s%s: %d files were grouped, want at most 35", top, form, n)
			}
		}
	}
}
