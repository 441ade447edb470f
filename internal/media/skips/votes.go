package skips

import (
	"cmp"
	"math"
	"slices"
)

const (
	// minSeconds is the length of the shortest intro or credits, and minPart that of a further part of the credits.
	minSeconds, minPart = 9.5, 5
	maxIntro            = 180
	// maxScene is the length of the longest scene or preview within or after the credits.
	maxScene = 150
	// sceneMargin is left between credits and a scene, because the edges of a match are not exact.
	sceneMargin = 0.6
	// maxCompared bounds the memory of a Comparer.
	maxCompared = 256
)

// Episode is the sound of a file.
type Episode struct {
	Name string // identifies its bytes
	*Sound
}

// Comparer finds skips, and remembers what pairs of episodes share. Its zero value is ready for one goroutine.
type Comparer struct{ compared map[pair][]match }

type pair struct {
	earlier, later string
	kind           Kind
	tracks         [2]int
	known          [2]int // of their searched frames
}

// Find returns the skips of episodes[at]. The episodes are in order, and no two are versions of each other.
func (c *Comparer) Find(episodes []Episode, at int) (list []Skip) {
	duration := episodes[at].Duration
	for _, kind := range []Kind{Intro, Credits} {
		v := vote{c, episodes, kind}
		for _, won := range v.winners(at, slices.DeleteFunc(v.candidates(at), v.isRefuted)) {
			s := Skip{kind, won.Start, won.End}
			if kind == Credits {
				s.Start, s.End = s.Start+sceneMargin, s.End-sceneMargin
			}
			s.Start, s.End = math.Round(10*s.Start)/10, math.Round(10*s.End)/10
			if s.Start < 0.5 {
				s.Start = 0
			}
			if duration-won.End < 1.5 {
				s.End = duration
			}
			if len(list) == 0 || list[len(list)-1].End <= s.Start {
				list = append(list, s)
			}
		}
	}
	return list
}

// vote decides on one kind for some neighbouring episodes.
type vote struct {
	*Comparer
	episodes []Episode
	kind     Kind
}

// matches returns what episode i shares with episode j, and can be of the kind in both.
func (v vote) matches(i, j int) (list []match) {
	if i > j {
		for _, m := range v.matches(j, i) {
			list = append(list, match{m.there, m.here, m.music})
		}
		return list
	}
	a, b := v.episodes[i], v.episodes[j]
	x, y := a.knownTrackFor(b.Sound), b.knownTrackFor(a.Sound)
	known := func(p Print) int { from, to := p.searched(v.kind); return p[from:to].known() }
	key := pair{a.Name, b.Name, v.kind, [2]int{x.Number, y.Number}, [2]int{known(x.Print), known(y.Print)}}
	if list, ok := v.compared[key]; ok {
		return list
	}
	list = slices.DeleteFunc(shared(x.Print, y.Print, v.kind), func(m match) bool { return !v.fits(m.here, a.Duration) || !v.fits(m.there, b.Duration) })
	if v.compared == nil || len(v.compared) == maxCompared {
		v.compared = map[pair][]match{}
	}
	v.compared[key] = list
	return list
}

func (v vote) fits(s Span, duration float64) bool {
	if v.kind == Intro {
		return s.Start < duration*0.55 && s.length() >= minSeconds && s.length() <= min(maxIntro, duration/2)
	}
	return s.Start > duration/2 && s.length() >= minPart
}

// witness is another episode with a match.
type witness struct {
	match
	episode int
}

// candidate is a span that an episode shares with others.
type candidate struct {
	Span
	witnesses []witness
	quoted    bool // true = it may be a recap or a preview
}

// candidates returns the spans that an episode shares, the likeliest first. They can overlap.
func (v vote) candidates(at int) (list []candidate) {
	var all []witness
	for j := range v.episodes {
		if j != at {
			for _, m := range v.matches(at, j) {
				all = append(all, witness{m, j})
			}
		}
	}
	for _, w := range all {
		var c candidate
		var starts, ends []float64
		for _, o := range all {
			counted := slices.ContainsFunc(c.witnesses, func(known witness) bool { return known.episode == o.episode })
			if !counted && o.here.overlap(w.here) > 0.75*max(o.here.length(), w.here.length()) {
				c.witnesses, starts, ends = append(c.witnesses, o), append(starts, -o.here.Start), append(ends, o.here.End)
			}
		}
		c.Span = Span{-quantile(starts, 0.5), quantile(ends, 0.5)} // of two middle values, the one that skips less
		c.quoted = len(c.witnesses) == 1 && v.mayBeQuoted(at, w)
		if !c.quoted || (w.music && v.isOnlyPair()) {
			list = append(list, c)
		}
	}
	slices.SortStableFunc(list, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(b.weight(), a.weight()), cmp.Compare(b.length(), a.length()))
	})
	return list
}

// isOnlyPair reports whether few episodes are known, and only two share anything. Music in the place of a recap is then
// likelier their theme.
func (v vote) isOnlyPair() bool {
	if len(v.episodes) != 3 {
		return len(v.episodes) == 2
	}
	return min(1, len(v.matches(0, 1)))+min(1, len(v.matches(0, 2)))+min(1, len(v.matches(1, 2))) == 1
}

// weight is higher for a likelier candidate. Two witnesses rule out a recap; then the length decides, so that a theme wins over
// the shorter jingle of a studio.
func (c candidate) weight() float64 {
	if c.quoted {
		return 0
	}
	n := float64(len(c.witnesses))
	return min(n, 2)*MaxDuration + n*c.length()
}

// mayBeQuoted reports whether a match is where a recap of the earlier episode would be, or a preview of the later one.
func (v vote) mayBeQuoted(at int, w witness) bool {
	earlier, later, first, second := w.here, w.there, v.episodes[at], v.episodes[w.episode]
	if w.episode < at {
		earlier, later, first, second = later, earlier, second, first
	}
	if v.kind == Credits {
		return (second.Duration-later.End)-(first.Duration-earlier.End) > 30
	}
	return earlier.Start-later.Start > 5 && (later.Start < 10 || (!w.music && later.Start < 90))
}

// isRefuted reports whether each witness of a candidate has its intro or its credits elsewhere. They then share something else.
func (v vote) isRefuted(c candidate) bool {
	return !slices.ContainsFunc(c.witnesses, func(w witness) bool {
		return slices.ContainsFunc(v.winners(w.episode, v.candidates(w.episode)), func(own Span) bool { return own.overlap(w.there) > 1 })
	})
}

// winners returns the intro, or the parts of the credits in order.
func (v vote) winners(at int, candidates []candidate) (list []Span) {
	duration := v.episodes[at].Duration
	scene := min(maxScene, duration/4)
	i := slices.IndexFunc(candidates, func(c candidate) bool {
		return v.kind == Intro || (c.length() >= minSeconds && duration-c.End <= scene)
	})
	if i < 0 {
		return nil
	}
	best := candidates[i]
	list = []Span{best.Span}
	for _, c := range candidates {
		isPart := v.kind == Credits && !c.quoted && len(c.witnesses) >= min(2, len(best.witnesses)) && -c.overlap(best.Span) <= scene
		isJingle := c.Start < best.Start && c.length() < minSeconds
		if isPart && !isJingle && !slices.ContainsFunc(list, func(s Span) bool { return s.overlap(c.Span) > 1 }) {
			list = append(list, c.Span)
		}
	}
	slices.SortFunc(list, func(a, b Span) int { return cmp.Compare(a.Start, b.Start) })
	for i := len(list) - 1; i > 0; i-- {
		if list[i].Start-list[i-1].End < 1 { // only the witnesses have a scene here
			list[i-1].End = list[i].End
			list = slices.Delete(list, i, i+1)
		}
	}
	return list
}
