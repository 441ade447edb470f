package subtitle

import (
	"fmt"
	"math"
	"slices"
)

// Aligning counts in whole milliseconds and millionths, so that each machine finds the same Timing.
const (
	million = 1_000_000
	// maxOffset is the largest shift that is found, and offsetStep its precision.
	maxOffset, offsetStep = 75_000, 50
	// reach is how many steps two starts may be apart to count as the same moment. The nearer they are, the more they count.
	reach = 12
	// minGap is the least time between two Starts. The layers and frames of a sign are nearer.
	minGap = 400
	// minStarts are needed to tell a fit from chance. maxStarts bounds the work: a long film has 3,000.
	minStarts, maxStarts = 20, 10_000
	// minScore is the least score of a fit. 1 means the same starts, and 0 is what chance gives.
	minScore = 0.35
	// minError is the least error that is corrected. Below closeScore, two translators have timed the film by themselves,
	// and both may be right although they differ by looseError.
	minError, looseError, closeScore = 300, 600, 0.9
	// maxDisagreement is how far a third of a file may be from the whole.
	maxDisagreement = 500
	// minPart is how many starts a part of a file needs to show that it does not fit.
	minPart = 12
)

// rates are those between films with 23.976, 24 and 25 frames a second. The first one changes nothing.
var rates = []int64{million, 1_001_000, 999_001, 1_041_667, 960_000, 1_042_708, 959_041}

// Timing corrects the times of a subtitle file. The zero value changes nothing.
type Timing struct{ offset, rate int64 }

// String returns a text such as "offset=-2.5; rate=1.042708", or "" for the zero value. People's delays are stored with it.
func (t Timing) String() string {
	if t.rate == 0 {
		return ""
	}
	return fmt.Sprintf("offset=%g; rate=%g", float64(t.offset)/1000, float64(t.rate)/million)
}

func (t Timing) apply(ms int64) int64 {
	if t.rate == 0 {
		return ms
	}
	return ms*t.rate/million + t.offset
}

// Starts are the sorted milliseconds at which the subtitles of a track or a file appear.
type Starts []int64

// NewStarts sorts times in place, and keeps the last one of each quick row. It returns nil if they are too few or too many to align.
func NewStarts(times []int64) (s Starts) {
	slices.Sort(times)
	for i, t := range times {
		if i+1 == len(times) || times[i+1]-t >= minGap {
			s = append(s, t)
		}
	}
	if len(s) < minStarts || len(s) > maxStarts {
		return nil
	}
	return s
}

// Align returns the Timing that makes a file fit the tracks inside a film. It changes nothing if the file fits one of
// them already, or if it belongs to another film or another cut.
func Align(file Starts, tracks []Starts) Timing {
	if len(file) == 0 {
		return Timing{}
	}
	var best fit
	for _, track := range tracks {
		f := bestFit(file, track, million)
		plain := f.score
		for _, rate := range rates[1:] {
			if other := bestFit(file, track, rate); other.score > max(f.score, 1.05*plain) { // in a short film, the nearest rates fit as well
				f = other
			}
		}
		if f.score < max(minScore, chanceScore(min(len(file), len(track)))) {
			continue
		} else if d := f.distance(Timing{}, file); d < minError || (d <= looseError && f.score < closeScore) {
			return Timing{}
		} else if f.score > best.score && f.holdsThroughout(file, track) {
			best = f
		}
	}
	return best.Timing
}

// fit is a Timing with its score.
type fit struct {
	Timing
	score float64
}

// chanceScore is above the scores that so many starts reach with the best Timing for another film.
func chanceScore(starts int) float64 { return 2.4 / math.Sqrt(float64(starts)) }

// distance returns by how many milliseconds two timings differ at most for some starts.
func (t Timing) distance(other Timing, s Starts) int64 {
	first, last := t.apply(s[0])-other.apply(s[0]), t.apply(s[len(s)-1])-other.apply(s[len(s)-1])
	return max(first, -first, last, -last)
}

// holdsThroughout reports whether each third of a file has the same offset by itself, and smaller parts fit with it, and not clearly with another.
func (f fit) holdsThroughout(file, track Starts) bool {
	for _, parts := range []int{3, 6, 12} {
		var all []float64
		for i := range parts {
			part := file[i*len(file)/parts : (i+1)*len(file)/parts]
			byOffset := scores(part, track, f.rate)
			score, own := byOffset[(f.offset+maxOffset)/offsetStep], bestOf(byOffset, f.rate)
			isClear := own.score > max(2*score, chanceScore(len(part)))
			if own.distance(f.Timing, part) > maxDisagreement && (parts == 3 || isClear) {
				return false
			}
			all = append(all, score)
		}
		slices.Sort(all)
		if len(file) >= parts*minPart && all[0] < all[parts/2]/3 {
			return false
		}
	}
	return true
}

// bestFit returns the offset at which the most starts of a file meet those of a track.
func bestFit(file, track Starts, rate int64) fit { return bestOf(scores(file, track, rate), rate) }

func bestOf(all []float64, rate int64) fit {
	best := slices.Max(all)
	return fit{Timing{int64(slices.Index(all, best))*offsetStep - maxOffset, rate}, best}
}

// scores returns the score of each offset from -maxOffset on.
func scores(file, track Starts, rate int64) []float64 {
	const steps = 2*maxOffset/offsetStep + 1
	var pairs, weights [steps]int64
	for _, start := range file {
		earliest := start*rate/million - maxOffset
		i, _ := slices.BinarySearch(track, earliest)
		for ; i < len(track) && track[i] <= earliest+2*maxOffset; i++ {
			pairs[(track[i]-earliest+offsetStep/2)/offsetStep]++
		}
	}
	var chance int64 // the sum of all weights, so steps times a usual one
	for i := reach; i < steps-reach; i++ {
		for d := 1 - reach; d < reach; d++ {
			weights[i] += pairs[i+d] * int64(reach*reach-d*d)
		}
		chance += weights[i]
	}
	all, perfect := make([]float64, steps), int64(min(len(file), len(track)))*reach*reach*steps
	for i := 0; i < steps && perfect > 2*chance; i++ { // starts that are denser fit everywhere
		all[i] = float64(weights[i]*steps-chance) / float64(perfect-chance)
	}
	return all
}
