package skips_test

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/testkit/episodes"
)

// part is a piece of an episode, and the kind as which it must be skipped.
type part struct {
	episodes.Sound
	kind skips.Kind
}

func story(s episodes.Sound) part   { return part{s, ""} }
func intro(s episodes.Sound) part   { return part{s, skips.Intro} }
func credits(s episodes.Sound) part { return part{s, skips.Credits} }

// episodeOf returns an episode of which the first seconds are known, and its true skips.
func episodeOf(number int, known float64, parts ...part) (_ skips.Episode, want []skips.Skip) {
	var all episodes.Sound
	for _, p := range parts {
		if p.kind != "" {
			want = append(want, skips.Skip{Kind: p.kind, Start: all.Seconds(), End: all.Seconds() + p.Seconds()})
		}
		all = append(all, p.Sound...)
	}
	p := skips.NewPrint(all.Seconds())
	p.Add(0, append(all, episodes.Silence(1)...).Cut(0, min(known, all.Seconds()+0.5)).Samples())
	return skips.Episode{Name: fmt.Sprint(number), Sound: &skips.Sound{Duration: all.Seconds(), Tracks: []skips.Track{{Print: p}}}}, want
}

// isRight allows an intro to be wrong by 1 s. Credits may be 2 s shorter at each end, but not longer.
func isRight(got, want skips.Skip) bool {
	late, early := got.Start-want.Start, want.End-got.End
	if want.Kind == skips.Intro {
		return got.Kind == want.Kind && max(math.Abs(late), math.Abs(early)) <= 1
	}
	return got.Kind == want.Kind && min(late, early) > -0.01 && max(late, early) <= 2
}

func TestSharedSound(t *testing.T) {
	theme, ending, cue := episodes.Music(1, 16), episodes.Music(2, 24), episodes.Music(3, 20)
	seed := uint64(100)
	speech := func(seconds float64) episodes.Sound { seed++; return episodes.Speech(seed, seconds) }
	talk := func(seconds float64) part { return story(speech(seconds)) }
	score := func(seconds float64) part { seed++; return story(episodes.Music(seed, seconds)) }
	recap, whole := talk(20), score(60)
	beeps := story(slices.Repeat(append(episodes.Tone(1000, 0.4), episodes.Silence(0.6)...), 20))
	twice := func(p part) [][]part { return [][]part{{talk(3), p, talk(20), p}, {talk(9.33), p, talk(20), p}} }
	for name, series := range map[string][][]part{
		"loud voices over the theme": {
			{intro(theme.With(speech(10), 0, 6)), talk(30)}, {talk(7.25), intro(theme.With(speech(16), 0, 3)), talk(30)},
		},
		"other music around the theme": {{score(6), intro(theme), score(40)}, {score(12), intro(theme), score(40)}},
		"one song at both ends":        {{talk(3), intro(theme), talk(25), credits(theme)}, {talk(9), intro(theme), talk(25), credits(theme)}},
		"silence":                      twice(story(episodes.Silence(20))),
		"a steady tone":                twice(story(episodes.Tone(440, 20))),
		"beeps":                        twice(beeps),
		"the same sound":               {{whole}, {talk(2), whole}},
		"music in one key":             {{score(90)}, {score(90)}},
		"music under dialogue":         {{talk(5), story(speech(20).With(cue, 0, -12)), talk(25)}, {talk(9), story(speech(20).With(cue, 0, -12)), talk(25)}},
		"music under the scene after the intro": {
			{intro(theme), story(speech(40).With(cue, 0, -14))}, {talk(4), intro(theme), story(speech(40).With(cue, 0, -14))},
		},
		"a recap":             {{talk(20), recap, talk(30)}, {recap, talk(40)}},
		"a recap and a theme": {{talk(15), intro(theme), talk(5), story(cue), talk(30)}, {story(cue), talk(4), intro(theme), talk(30)}},
		"a song in an episode without intro": {
			{intro(theme), talk(30)}, {intro(theme), talk(8), story(cue), talk(25)}, {talk(26), story(cue), talk(25)}, {talk(3), intro(theme), talk(30)},
		},
		"scenes within and after the credits": {
			{talk(45), credits(ending.Cut(0, 12)), talk(4), credits(ending.Cut(12, 24)), talk(5)},
			{talk(41), credits(ending.Cut(0, 12)), talk(4), credits(ending.Cut(12, 24))},
			{talk(35), credits(ending)},
		},
		"the credits' music continues under a scene": {
			{talk(35), credits(ending.Cut(0, 15)), story(speech(9).With(ending.Cut(15, 24), 0, -12))},
			{talk(38), credits(ending.Cut(0, 15)), story(speech(9).With(ending.Cut(15, 24), 0, -12))},
		},
	} {
		all, want := make([]skips.Episode, len(series)), make([][]skips.Skip, len(series))
		for i, parts := range series {
			all[i], want[i] = episodeOf(i, skips.MaxDuration, parts...)
		}
		var c skips.Comparer
		for i := range all {
			if got := c.Find(all, i); !slices.EqualFunc(got, want[i], isRight) {
				t.Errorf("%s: episode %d has %v, want %v", name, 1+i, got, want[i])
			}
		}
	}
}

func TestBeginningMustHaveTheWholeIntro(t *testing.T) {
	theme := intro(episodes.Music(1, 20))
	first, _ := episodeOf(1, 40, theme, story(episodes.Speech(1, 60)))
	for known, count := range map[float64]int{20: 0, 30: 1} {
		second, want := episodeOf(2, known, story(episodes.Speech(2, 5)), theme, story(episodes.Speech(3, 60)))
		if got := new(skips.Comparer).Find([]skips.Episode{first, second}, 1); !slices.EqualFunc(got, want[:count], isRight) {
			t.Errorf("the first %v s give %v, want %v", known, got, want[:count])
		}
	}
}
