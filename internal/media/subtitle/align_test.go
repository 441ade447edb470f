package subtitle

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// generatedFilms returns two translations of each film. They leave out different lines, and begin the others at slightly different times.
func generatedFilms(random *rand.Rand) (films [][][]cue) {
	for _, minutes := range []int64{12, 25, 130} {
		film := make([][]cue, 2)
		for ms := int64(20_000); ms < minutes*60_000; ms += 1000 + random.Int64N(3000) {
			if random.IntN(20) == 0 {
				ms += random.Int64N(30_000)
			}
			for i := range film {
				if start := ms + random.Int64N(250); random.IntN(5) > 0 {
					film[i] = append(film[i], cue{start, start + 700 + random.Int64N(1500), "a"})
				}
			}
		}
		films = append(films, film)
	}
	return films
}

// realFilms reads a folder that has a folder for each film, with subtitle files that all fit it.
func realFilms(t *testing.T, folder string) (films [][][]cue) {
	for _, film := range check.Must(filepath.Glob(filepath.Join(folder, "*")))(t) {
		films = append(films, slicesx.Map(check.Must(filepath.Glob(filepath.Join(film, "*")))(t), func(name string) []cue {
			return parse(check.Must(Decode(name, check.Must(os.ReadFile(name))(t)))(t), 0)
		}))
	}
	return films
}

// startsOfTrack returns what the index of a film tells about a track. That of PGS also lists the ends.
func startsOfTrack(cues []cue, isPGS bool) Starts {
	var times []int64
	for _, c := range cues {
		times = append(times, c.start)
		if isPGS {
			times = append(times, c.end)
		}
	}
	return NewStarts(times)
}

// worstError writes a file with moved times, converts it for a track, and returns how far its cues then are from their true times.
func worstError(cues []cue, move func(int64) int64, track Starts, styled bool) (ms int64, timing Timing) {
	text, format := []byte(nil), "%s --> %s\n%d\n\n"
	if styled {
		text, format = []byte(assHead), "Dialogue: 0,%s,%s,A,,0,0,0,,%d\n"
	}
	for _, c := range cues {
		if start := move(c.start); start >= 0 {
			text = fmt.Appendf(text, format, formatTime(start), formatTime(start+300), c.start)
		}
	}
	timing = Align(StartsOf(string(text), 0), []Starts{track})
	for _, c := range parse(string(Convert(string(text), Options{Styled: styled, Timing: timing})), 0) {
		var want int64
		_, _ = fmt.Sscan(c.text, &want)
		ms = max(ms, c.start-want, want-c.start)
	}
	return ms, timing
}

// With TELEPLAY_SUBTITLES, the test takes the films of realFilms from that folder.
func TestAligning(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	films := generatedFilms(random)
	if folder := os.Getenv("TELEPLAY_SUBTITLES"); folder != "" {
		films = realFilms(t, folder)
	}
	good, all := map[string]int{}, map[string]int{}
	count := func(kind string, isGood bool) {
		all[kind]++
		if isGood {
			good[kind]++
		}
	}
	try := func(file []cue, track Starts, name string) {
		count("right files unchanged"+name, Align(startsOfTrack(file, false), []Starts{track}) == Timing{})
		for _, rate := range rates {
			offset := random.Int64N(120_001) - 60_000
			move := func(ms int64) int64 { return ms*million/rate + offset }
			ms, timing := worstError(file, move, track, random.IntN(2) == 0)
			count("shifted files within 0.5 s"+name, ms <= 500)
			count("shifted files right or unchanged"+name, ms <= 500 || timing == Timing{})

			at, scene := file[len(file)*(15+random.IntN(70))/100].start, int64(2000<<random.IntN(7))
			cut := slicesx.Map(file, func(c cue) int64 { return move(c.start + scene*min(c.start/at, 1)) })
			count("other cuts unchanged"+name, Align(NewStarts(cut), []Starts{track}) == Timing{})
		}
	}
	for i, film := range films {
		for a, inner := range film {
			for _, name := range []string{"", " with PGS"} {
				track := startsOfTrack(inner, name != "")
				for _, file := range slices.Delete(slices.Clone(film), a, a+1) {
					try(file, track, name)
				}
				for _, file := range slices.Concat(slices.Delete(slices.Clone(films), i, i+1)...) {
					count("wrong films unchanged"+name, Align(startsOfTrack(file, false), []Starts{track}) == Timing{})
				}
			}
		}
	}
	for _, kind := range slices.Sorted(maps.Keys(all)) {
		t.Logf("%s: %d of %d", kind, good[kind], all[kind])
		if good[kind] < all[kind] && (!strings.Contains(kind, "within") || 100*good[kind] < 95*all[kind]) {
			t.Fail()
		}
	}
}

func TestAFileThatFitsOneTrackStays(t *testing.T) {
	film := generatedFilms(rand.New(rand.NewPCG(3, 4)))[0]
	file, right := startsOfTrack(film[0], false), startsOfTrack(film[1], false)
	late := Starts(slicesx.Map(file, func(ms int64) int64 { return ms*1_042_708/million + 2550 }))
	check.Equal(t, Align(file, []Starts{nil, late}).String(), "offset=2.55; rate=1.042708")
	check.Equal(t, Align(file, []Starts{late, right}).String(), "")
	check.Equal(t, Align(NewStarts(file[:minStarts-1]), []Starts{late}).String(), "")
}

// In quick talk, lines that are two seconds late still meet many others.
func TestAShortFilmWithAnotherOpeningStays(t *testing.T) {
	for seed := range uint64(20) {
		random, track := rand.New(rand.NewPCG(seed, 5)), Starts{20_000}
		for len(track) < 78 {
			gap := 3000 + random.Int64N(5000)
			if len(track)%5 < 2 {
				gap = 2000
			}
			track = append(track, track[len(track)-1]+gap)
		}
		cut := slicesx.Map(track, func(ms int64) int64 { return ms + 9000 + 2000*min(ms/track[12], 1) })
		if got := Align(cut, []Starts{track}); got != (Timing{}) {
			t.Errorf("seed %d: another cut got %s", seed, got)
		}
	}
}

func BenchmarkAlign(b *testing.B) {
	film := generatedFilms(rand.New(rand.NewPCG(1, 2)))[2]
	file := NewStarts(slicesx.Map(film[0], func(c cue) int64 { return c.start + 5000 }))
	tracks := []Starts{startsOfTrack(film[1], false)}
	b.ReportAllocs()
	for b.Loop() {
		Align(file, tracks)
	}
	b.ReportMetric(float64(len(file)), "cues")
}
