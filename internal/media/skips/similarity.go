package skips

import "math/bits"

const (
	// heldFrames is for how many frames a peak must keep its pitch to count as a note.
	heldFrames = 4
	// The frequency of each pitch is counted in blocks of blockFrames, together with nearBlocks on each side.
	blockFrames, nearBlocks = 5 * perSecond, 2
)

// section is the part of a print in which a kind is searched, prepared for comparisons.
type section struct {
	frames Print
	first  int      // the number of frames[0] in the film
	last   bool     // whether it ends with the film
	notes  []uint16 // for each frame: a bit for each peak that is a note
	// usual says for each block in which share of the frames near it a pitch would find a peak.
	usual [][pitches]float32
}

func newSection(p Print, kind Kind) *section {
	from, to := p.searched(kind)
	s := &section{frames: p[from:to], first: from, last: to == len(p), notes: make([]uint16, to-from)}
	s.usual = make([][pitches]float32, len(s.frames)/blockFrames+1)
	for i := range s.frames {
		for n, k := range s.frames[i].peaks() {
			if 1+s.held(k, i, -1)+s.held(k, i, 1) >= heldFrames {
				s.notes[i] |= 1 << n
			}
		}
	}
	for block := range s.usual {
		near := s.frames[max(0, block-nearBlocks)*blockFrames : min(len(s.frames), (block+nearBlocks+1)*blockFrames)]
		for i := range near {
			for _, k := range near[i].peaks() {
				for pitch := max(0, k.pitch()-1); pitch < min(pitches, k.pitch()+2); pitch++ {
					s.usual[block][pitch] += 1 / float32(len(near))
				}
			}
		}
	}
	return s
}

// held counts the frames before or after frame i that continue a peak, up to heldFrames.
func (s *section) held(k peak, i, direction int) (n int) {
	alone := frame{count: 1, all: [maxPeaks]peak{k}}
	for i += direction; n < heldFrames && i >= 0 && i < len(s.frames); i, n = i+direction, n+1 {
		if found, _ := common(&alone, &s.frames[i]); found == 0 {
			break
		}
	}
	return n
}

// common returns a bit for each peak of a frame that the other frame has too.
func common(a, b *frame) (inA, inB uint16) {
	for i, j := uint8(0), uint8(0); i < a.count && j < b.count; {
		switch d := a.all[i].pitch() - b.all[j].pitch(); {
		case d < -1:
			i++
		case d > 1:
			j++
		default:
			inA, inB = inA|1<<i, inB|1<<j
			i, j = i+1, j+1
		}
	}
	return inA, inB
}

// similarity is near 1 if two frames have the same sound, even under different voices. It is near 0 if they have only as much
// in common as the frames around them, as with a steady tone.
func similarity(a *section, i int, b *section, j int) float64 {
	x, y := &a.frames[i], &b.frames[j]
	if x.count == 0 && y.count == 0 && x.known && y.known {
		return similar / 2 // a rest in the music does not end a run, but silence begins none
	}
	inA, inB := common(x, y)
	if inA == 0 {
		return 0
	}
	// kappa returns the agreement above chance for some peaks of a frame. doubt lowers it if they are few.
	kappa := func(f *frame, some, found uint16, usual *[pitches]float32, doubt float64) float64 {
		var chance float64
		for rest := some; rest != 0; rest &= rest - 1 {
			chance += float64(min(1, usual[f.all[bits.TrailingZeros16(rest)].pitch()]))
		}
		return (float64(bits.OnesCount16(some&found)) - chance) / (float64(bits.OnesCount16(some)) - chance + doubt)
	}
	nearA, nearB := &a.usual[i/blockFrames], &b.usual[j/blockFrames]
	notes := (kappa(x, a.notes[i], inA, nearB, 0.2) + kappa(y, b.notes[j], inB, nearA, 0.2)) / 2
	all := (kappa(x, 1<<x.count-1, inA, nearB, 0.5) + kappa(y, 1<<y.count-1, inB, nearA, 0.5)) / 2
	return min(1, max(notes, 1.3*all)) // a codec changes more of the other peaks than of the notes
}
