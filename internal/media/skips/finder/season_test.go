package finder

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/teleplay"
	sound "github.com/teleplay/teleplay/internal/testkit/episodes"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

var formats = []struct{ extension, args string }{
	{"mkv", "-c:a ac3 -ar 48000 -ac 6 -b:a 192k"},
	{"mp4", "-c:a aac -aac_coder fast -ar 16000 -b:a 32k"},
	{"ts", "-c:a mp2 -ar 32000 -b:a 64k"},
	{"avi", "-c:a libmp3lame -ar 22050 -b:a 32k"},
	{"mkv", "-c:a libopus -compression_level 0 -b:a 32k -af volume=0.4"},
	{"mkv", "-c:a libvorbis"},
}

// generatedEpisode returns the sound of episode n in a language, and its true skips. The theme changes at episode 16. Each
// language has its own theme and its own speech.
func generatedEpisode(n, language uint64, seconds float64) (all sound.Sound, want []skips.Skip) {
	random, seed := rand.New(rand.NewPCG(n, 0)), 1000*n+100*language
	speech := func(seconds float64) sound.Sound { seed++; return sound.Speech(seed, seconds) }
	add := func(kind skips.Kind, s sound.Sound) {
		want = append(want, skips.Skip{Kind: kind, Start: all.Seconds(), End: all.Seconds() + s.Seconds()})
		all = append(all, s...)
	}
	all = speech(random.Float64() * seconds / 4)
	if n%7 != 5 {
		theme := sound.Music(10*language+n/16, max(12, seconds/8))
		add(skips.Intro, theme.With(speech(theme.Seconds()/2), float64(n%3)*theme.Seconds()/4, 3))
	}
	story := 0.7*seconds - all.Seconds() + 5*random.Float64()
	all = append(all, speech(story).With(sound.Music(7, story/2), 0, -15).With(sound.Music(seed, story/2), story/2, -3)...)
	ending := sound.Music(8, max(20, seconds/6))
	if n%5 == 3 {
		add(skips.Credits, ending.Cut(0, 12))
		all, ending = append(all, speech(seconds/20)...), ending.Cut(12, ending.Seconds())
	}
	add(skips.Credits, ending)
	if n%3 == 1 {
		all = append(all, speech(seconds/12)...)
	}
	return all, want
}

// TestGeneratedSeason has 30 episodes of four minutes in its long variant.
func TestGeneratedSeason(t *testing.T) {
	t.Parallel()
	h, count, seconds := newHome(t), uint64(5), 80.0
	if needs.LongVariant() {
		count, seconds = 30, 250
	}
	var files []teleplay.File
	var truth [][]skips.Skip
	for n := uint64(1); n <= count; n++ {
		format := formats[int(n-1)%len(formats)]
		original, want := generatedEpisode(n, 0, seconds)
		tracks, args := []sound.Sound{original}, " -metadata:s:a:0 language=eng"
		if n%12 == 2 {
			dubbed, _ := generatedEpisode(n, 1, seconds)
			tracks, args = []sound.Sound{dubbed, original}, " -metadata:s:a:0 language=ger -metadata:s:a:1 language=eng"
		}
		path := sound.Film(t, fmt.Sprintf("Show S01E%02d.%s", n, format.extension), format.args+args, tracks...)
		files, truth = append(files, h.add(path, 1)), append(truth, want)
	}
	h.wantMostFound(files, truth)
}

// wantMostFound wants 90 % of the intros within 1 s and of the credits within 2 s, nothing invented, and no scene in any credits.
func (h *home) wantMostFound(files []teleplay.File, truth [][]skips.Skip) {
	began := time.Now()
	h.settle()
	h.t.Logf("%d episodes took %v", len(files), time.Since(began))
	for kind, tolerance := range map[skips.Kind]float64{skips.Intro: 1, skips.Credits: 2} {
		var all, right int
		var worst float64
		for i, f := range files {
			other := func(s skips.Skip) bool { return s.Kind != kind }
			got, want := slices.DeleteFunc(h.found(f), other), slices.DeleteFunc(slices.Clone(truth[i]), other)
			beyond := map[skips.Kind]float64{skips.Intro: 3, skips.Credits: 0.3}[kind] // a codec makes the film a little longer
			for _, g := range got {
				if !slices.ContainsFunc(want, func(w skips.Skip) bool { return g.Start > w.Start-beyond && g.End < w.End+beyond }) {
					h.t.Errorf("%s: %v skips a part of the story, want %v", f.Name, g, want)
				}
			}
			all += min(1, len(want))
			if slices.EqualFunc(got, want, func(g, w skips.Skip) bool {
				distance := max(math.Abs(g.Start-w.Start), math.Abs(g.End-w.End))
				worst = max(worst, distance)
				return distance <= tolerance
			}) {
				right += min(1, len(want))
			} else {
				h.t.Logf("%s has %v, want %v", f.Name, got, want)
			}
		}
		h.t.Logf("%s: %d of %d are within %v s; the largest error is %.1f s", kind, right, all, tolerance, worst)
		if 10*right < 9*all {
			h.t.Fail()
		}
	}
}
