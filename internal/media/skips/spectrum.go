package skips

import (
	"cmp"
	"math"
	"math/bits"
	"math/cmplx"
	"slices"
)

const (
	// A window lasts 256 ms. A note keeps its pitch for so long and gives a sharp peak, which a voice rarely does.
	windowBits = 11
	windowSize = 1 << windowBits
	// Peaks are between 90 and 3,600 Hz.
	lowestBin, highestBin = 23, 920
	// surroundings is the number of bins on each side from which a peak must stand out.
	surroundings = 12
	// Levels are binary logarithms of power, so 1 is 3 dB. The loudest possible tone has 30. Codecs add peaks of their own
	// below lowestLevel, and more than levelRange below the loudest peak.
	lowestLevel, levelRange = 6, 13
)

// spectrum finds the peaks of one window after the other.
type spectrum struct {
	hann   [windowSize]float64
	roots  [windowSize / 2]complex128
	bins   [windowSize]complex128
	levels [highestBin + surroundings + 1]float64
}

func newSpectrum() *spectrum {
	s := new(spectrum)
	for i := range s.hann {
		s.hann[i] = (1 - math.Cos(2*math.Pi*float64(i)/windowSize)) * 2 / windowSize
	}
	for i := range s.roots {
		s.roots[i] = cmplx.Rect(1, -2*math.Pi*float64(i)/windowSize)
	}
	return s
}

// transform sets the levels with a fast Fourier transform.
func (s *spectrum) transform(samples []int16) {
	for i, weight := range &s.hann {
		s.bins[bits.Reverse16(uint16(i))>>(16-windowBits)] = complex(weight*float64(samples[i]), 0)
	}
	for half, step := 1, windowSize/2; half < windowSize; half, step = 2*half, step/2 {
		for k := range half {
			root := s.roots[k*step]
			for i := k; i < windowSize; i += 2 * half {
				even, odd := s.bins[i], s.bins[i+half]*root
				s.bins[i], s.bins[i+half] = even+odd, even-odd
			}
		}
	}
	for i, c := range s.bins[:len(s.levels)] {
		s.levels[i] = math.Log(1+real(c)*real(c)+imag(c)*imag(c)) / math.Ln2
	}
}

// frame returns the peaks that stand out most in the first window of the samples.
func (s *spectrum) frame(samples []int16) frame {
	s.transform(samples)
	type ranked struct {
		peak
		rank float64
	}
	found := make([]ranked, 0, 256)
	floor := max(lowestLevel, slices.Max(s.levels[lowestBin:highestBin])-levelRange)
	for i := lowestBin; i < highestBin; i++ {
		before, level, after := s.levels[i-1], s.levels[i], s.levels[i+1]
		if level < floor || level <= before || level < after || level < slices.Max(s.levels[i-3:i+4]) {
			continue
		}
		top := float64(i) + (before-after)/(before-2*level+after)/2 // of the parabola through the three bins
		p := peak(math.Round(2*top))<<5 | peak(min(math.Round(level), 31))
		found = append(found, ranked{p, level - 0.7*mean(s.levels[i-surroundings:i+surroundings+1])})
	}
	slices.SortFunc(found, func(a, b ranked) int { return cmp.Compare(b.rank, a.rank) })
	f := frame{known: true, count: uint8(min(len(found), maxPeaks))}
	for i := range f.peaks() {
		f.all[i] = found[i].peak
	}
	slices.Sort(f.peaks())
	return f
}

func mean(values []float64) (sum float64) {
	for _, v := range values {
		sum += v
	}
	return sum / float64(max(len(values), 1))
}
