package skips

import "math/bits"

const (
	// turnedDown is the share of its usual power below which music has made room for a scene: 9 dB less.
	turnedDown = 1.0 / 8
	// audible is the share of all power that a theme has even under a loud voice.
	audible = 0.25
)

// mix has, for each frame of a run in one episode, the power of the peaks that the other episode has too, and of all peaks.
type mix struct{ shared, all []float64 }

func (m *mix) add(f *frame, shared uint16) {
	m.shared, m.all = append(m.shared, f.power(shared)), append(m.all, f.power(allPeaks))
}

const allPeaks = 1<<maxPeaks - 1

func (f *frame) power(some uint16) (sum float64) {
	for n, k := range f.peaks() {
		sum += k.power() * float64(some>>n&1)
	}
	return sum
}

func (r run) mixes(a, b *section) (m [2]mix) {
	for i := r.start; i < r.end; i++ {
		x, y := &a.frames[i], &b.frames[i+r.offset]
		inA, inB := common(x, y)
		m[0].add(x, inA)
		m[1].add(y, inB)
	}
	return m
}

// around returns the values up to reach places from i.
func around[T any](values []T, i, reach int) []T {
	return values[max(0, i-reach):min(len(values), i+reach+1)]
}

// withoutScenes returns the parts of a run in which neither episode turns the shared sound down for something else.
func (r run) withoutScenes(a, b *section) (parts []run) {
	const shortest, loudest = 2 * perSecond, 8 * perSecond
	scene := make([]bool, r.end-r.start)
	for _, m := range r.mixes(a, b) {
		levels := make([]float64, len(scene))
		for i := range levels {
			levels[i] = quantile(around(m.shared, i, perSecond), 0.5)
		}
		usual := quantile(levels, max(0.5, 1-loudest/float64(len(levels))))
		for from, to := range stretches(len(levels), func(i int) bool { return levels[i] < turnedDown*usual }) {
			covered := to-from >= shortest && mean(m.shared[from:to]) < 0.7*mean(m.all[from:to])
			for i := from; covered && i < to; i++ {
				scene[i] = true
			}
		}
	}
	for from, to := range stretches(len(scene), func(i int) bool { return !scene[i] }) {
		if to-from >= shortest {
			parts = append(parts, run{r.start + from, r.start + to, r.offset, r.score})
		}
	}
	return parts
}

// isBackground reports whether the shared sound of a run is much quieter than the other sound in most of it.
func (r run) isBackground(a, b *section) bool {
	for _, m := range r.mixes(a, b) {
		shares := make([]float64, len(m.all))
		for i := range shares {
			shares[i] = quantile(around(m.shared, i, 2*perSecond), 0.6) / (1 + mean(around(m.all, i, 2*perSecond)))
		}
		if quantile(shares, 0.7) < audible {
			return true
		}
	}
	return false
}

// tones returns which share of the power of a run's shared peaks is in notes, and how many pitches are their loudest for a while.
func (r run) tones(a, b *section) (notes float64, variety int) {
	var all float64
	leading := map[int]int{}
	for i := r.start; i < r.end; i++ {
		f := &a.frames[i]
		shared, _ := common(f, &b.frames[i+r.offset])
		notes, all = notes+f.power(shared&a.notes[i]), all+f.power(shared)
		for rest := shared; rest != 0; rest &= rest - 1 {
			if k := f.all[bits.TrailingZeros16(rest)]; k.power() >= f.power(shared)/10 {
				leading[k.pitch()/8]++
			}
		}
	}
	for _, n := range leading {
		if n >= perSecond/2 {
			variety++
		}
	}
	return notes / (1 + all), variety
}
