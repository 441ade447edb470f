package skips

import (
	"encoding/binary"
	"errors"
	"iter"
	"math"
)

const (
	// SampleRate is that of the sound for a Print, in Hz.
	SampleRate = 8000
	// perSecond is the number of frames in a second.
	perSecond = 10
	hop       = SampleRate / perSecond
	// Overhang is how much sound after a span its last frames need, in seconds.
	Overhang = float64(windowSize) / SampleRate
	// maxPeaks leaves room for the tones of music beside those of a voice.
	maxPeaks = 12

	// headSeconds and tailSeconds are how much of an episode is searched for the intro and for the credits.
	headSeconds, tailSeconds = 12 * 60, 6 * 60
	// MaxDuration bounds the memory of a Print, in seconds.
	MaxDuration = 4 * 60 * 60
)

// peak is a tone: 11 bits for its pitch in steps of about 2 Hz, and 5 bits for its level in steps of 3 dB.
type peak uint16

const pitches = 1 << 11

func (p peak) pitch() int     { return int(p >> 5) }
func (p peak) power() float64 { return float64(uint32(1) << (p & 31)) }

// frame has the peaks of a moment, sorted by pitch. Silence has none.
type frame struct {
	known bool
	count uint8
	all   [maxPeaks]peak
}

func (f *frame) peaks() []peak { return f.all[:f.count] }

// Print is the fingerprint of one sound track. It has a frame for each moment of the film, but knows only those that were added.
type Print []frame

// Span is a part of a film.
type Span struct{ Start, End float64 }

func (s Span) length() float64 { return s.End - s.Start }

// overlap returns how long both spans run together. It is negative if there is a gap between them.
func (s Span) overlap(o Span) float64 { return min(s.End, o.End) - max(s.Start, o.Start) }

func frames(seconds float64) int { return int(math.Round(seconds * perSecond)) }
func seconds(frames int) float64 { return float64(frames) / perSecond }

// NewPrint returns the print of a film of which nothing is known yet.
func NewPrint(duration float64) Print { return make(Print, max(0, frames(min(duration, MaxDuration)))) }

// searched returns the frames in which a kind is searched.
func (p Print) searched(kind Kind) (from, to int) {
	if kind == Intro {
		return 0, min(headSeconds*perSecond, len(p)*3/4)
	}
	return max(len(p)-tailSeconds*perSecond, len(p)*2/5), len(p)
}

// Missing returns the first span from a time on that is searched but not known.
func (p Print) Missing(from float64) (_ Span, found bool) {
	_, head := p.searched(Intro)
	tail, _ := p.searched(Credits)
	for start, end := range stretches(len(p), func(i int) bool { return i >= frames(from) && !p[i].known && (i < head || i >= tail) }) {
		return Span{seconds(start), seconds(end)}, true
	}
	return Span{}, false
}

// Add takes the mono sound from a time on, and returns the time up to which it has given frames.
func (p Print) Add(start float64, samples []int16) (end float64) {
	s, i := newSpectrum(), frames(start)
	for ; i < len(p) && len(samples) >= windowSize; i, samples = i+1, samples[hop:] {
		p[i] = s.frame(samples)
	}
	return seconds(i)
}

// MarshalBinary writes a byte for each frame, which is 0 if it is unknown and else 1 + its number of peaks. The peaks follow it.
func (p Print) MarshalBinary() (b []byte, _ error) {
	for _, f := range p {
		if !f.known {
			b = append(b, 0)
			continue
		}
		b = append(b, 1+f.count)
		for _, k := range f.peaks() {
			b = binary.BigEndian.AppendUint16(b, uint16(k))
		}
	}
	return b, nil
}

// UnmarshalBinary reads what MarshalBinary has written.
func (p *Print) UnmarshalBinary(b []byte) error {
	for *p = nil; len(b) > 0; {
		f := frame{known: b[0] > 0, count: max(b[0], 1) - 1}
		if f.count > maxPeaks || len(b) <= 2*int(f.count) || len(*p) == MaxDuration*perSecond {
			return errDamaged
		}
		for i := range f.peaks() {
			f.all[i] = peak(binary.BigEndian.Uint16(b[1+2*i:]))
		}
		*p, b = append(*p, f), b[1+2*f.count:]
	}
	return nil
}

var errDamaged = errors.New("the fingerprint is damaged")

// stretches returns the start and the end of each stretch of the numbers below n that meet a condition.
func stretches(n int, meets func(int) bool) iter.Seq2[int, int] {
	return func(yield func(start, end int) bool) {
		for i := 0; i < n; i++ {
			start := i
			for i < n && meets(i) {
				i++
			}
			if i > start && !yield(start, i) {
				return
			}
		}
	}
}
