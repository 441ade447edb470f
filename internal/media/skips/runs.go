package skips

import (
	"cmp"
	"slices"
)

const (
	// similar is the similarity from which a frame adds to the score of a run.
	similar = 0.25
	// maxLoss is by how much the score of a run may fall before it ends. That takes 2 s of different sound.
	maxLoss = 2 * perSecond * similar
	// maxOffsets are compared exactly. Music that repeats itself fits at dozens of them.
	maxOffsets = 100
)

// run says that the frames of one section from start to end are similar to those of another that come offset later.
type run struct {
	start, end, offset int
	score              float64
}

// overlaps reports whether two runs have frames in common in both sections.
func (r run) overlaps(o run) bool {
	const slack = perSecond
	return min(r.end, o.end)-max(r.start, o.start) > slack && min(r.end+r.offset, o.end+o.offset)-max(r.start+r.offset, o.start+o.offset) > slack
}

func bestFirst(a, b run) int { return cmp.Compare(b.score, a.score) }

// likelyOffsets returns the offsets at which two sections have most peaks in common within about ten seconds. Peaks count
// more if they are notes, and less if they are usual.
func likelyOffsets(a, b *section) (offsets []int) {
	const step, fading = 2 * perSecond, 0.85
	var framesWith [pitches + 2][]int32
	for j := range b.frames {
		for _, k := range b.frames[j].peaks() {
			for d := range 3 {
				framesWith[k.pitch()+d] = append(framesWith[k.pitch()+d], int32(j))
			}
		}
	}
	zero := len(a.frames) // the index of the offset 0
	votes, most := make([]float32, zero+len(b.frames)), make([]float32, zero+len(b.frames))
	for i := range a.frames {
		for n, k := range a.frames[i].peaks() {
			weight := (1 - a.usual[i/blockFrames][k.pitch()]) * float32(1+3*(a.notes[i]>>n&1)) / float32(2+a.frames[i].count)
			for _, j := range framesWith[k.pitch()+1] {
				votes[zero-i+int(j)] += weight
			}
		}
		if (len(a.frames)-1-i)%step == 0 {
			for d, v := range votes {
				most[d], votes[d] = max(most[d], v), v*fading
			}
		}
	}
	for d, v := range most {
		if v > 0 && v == slices.Max(most[max(0, d-2):min(len(most), d+3)]) {
			offsets = append(offsets, d-zero)
		}
	}
	slices.SortStableFunc(offsets, func(x, y int) int { return cmp.Compare(most[zero+y], most[zero+x]) })
	return offsets[:min(len(offsets), maxOffsets)]
}

// runsAt returns the runs of at least a second at one offset.
func runsAt(a, b *section, offset int) (runs []run) {
	from, to := max(0, -offset), min(len(a.frames), len(b.frames)-offset)
	best, score := run{start: from, offset: offset}, 0.0
	for i := from; i < to; i++ {
		if score += similarity(a, i, b, i+offset) - similar; score > best.score {
			best.end, best.score = i+1, score
		}
		if score <= max(0, best.score-maxLoss) || i == to-1 {
			if best.end-best.start >= perSecond {
				runs = append(runs, best)
			}
			best, score = run{start: i + 1, offset: offset}, 0
		}
	}
	return runs
}

// trimmed returns a run without the ends that are much less similar than the frames beside them. Other music in the same key
// can prolong a run by chance.
func (r run) trimmed(a, b *section) run {
	const reach = 8 * perSecond
	values := make([]float64, r.end-r.start)
	for i := range values {
		values[i] = similarity(a, r.start+i, b, r.start+i+r.offset)
	}
	excess := func() (n int) {
		edge := values[:min(reach, len(values)/2)]
		limit, sum, lowest := 0.55*quantile(edge, 0.6), 0.0, 0.0
		for i, v := range edge {
			if sum += v - limit; sum < lowest {
				n, lowest = i+1, sum
			}
		}
		return n
	}
	r.start += excess()
	slices.Reverse(values)
	r.end -= excess()
	return r
}

// quantile returns the value that a share of the values is below, or 0 if there are none.
func quantile(values []float64, share float64) float64 {
	if len(values) == 0 {
		return 0
	}
	return slices.Sorted(slices.Values(values))[int(max(0, share)*float64(len(values)-1))]
}
