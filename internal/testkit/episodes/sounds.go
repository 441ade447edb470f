// Package episodes makes the sound of series for tests, and films with it. Equal seeds give equal sound.
package episodes

import (
	"math"
	"math/cmplx"
	"math/rand/v2"
	"slices"
)

// Rate is the number of samples in a second.
const Rate = 8000

// Sound is mono sound. Music, Speech, Noise and Tone are equally loud.
type Sound []float64

// Silence returns no sound for some seconds.
func Silence(seconds float64) Sound { return make(Sound, int(seconds*Rate)) }

// Seconds returns the length of s.
func (s Sound) Seconds() float64 { return float64(len(s)) / Rate }

// Cut returns the sound between two times.
func (s Sound) Cut(from, to float64) Sound { return s[int(from*Rate):int(to*Rate)] }

// With returns s with another sound mixed in from a time on, louder by some decibels.
func (s Sound) With(other Sound, at, decibels float64) Sound {
	s = slices.Clone(s)
	gain, rest := math.Pow(10, decibels/20), s[int(at*Rate):]
	for i := range min(len(rest), len(other)) {
		rest[i] += gain * other[i]
	}
	return s
}

// Samples returns s with 16 bits.
func (s Sound) Samples() []int16 {
	out := make([]int16, len(s))
	for i, v := range s {
		out[i] = int16(max(-1, min(v, 1)) * math.MaxInt16)
	}
	return out
}

func (s Sound) normalized() Sound {
	var power float64
	for _, v := range s {
		power += v * v / float64(len(s))
	}
	for i := range s {
		s[i] *= 0.05 / math.Sqrt(power)
	}
	return s
}

// addTone adds a sine wave that fades by the factor e in 1/fading seconds.
func (s Sound) addTone(hertz, level, fading float64) {
	wave, step := complex(level, 0), cmplx.Rect(math.Exp(-fading/Rate), 2*math.Pi*hertz/Rate)
	for i := range s {
		s[i] += imag(wave) * min(1, float64(min(i, len(s)-i))/80)
		wave *= step
	}
}

// Tone returns a steady tone.
func Tone(hertz, seconds float64) Sound {
	s := Silence(seconds)
	s.addTone(hertz, 1, 0)
	return s.normalized()
}

// Music returns three voices. All pieces have the same key and tempo, so that they share many notes by chance.
func Music(seed uint64, seconds float64) Sound {
	s, random := Silence(seconds), rand.New(rand.NewPCG(seed, 2))
	scale := []float64{0, 2, 3, 5, 7, 8, 10, 12}
	for voice, lowest := range []float64{440, 220, 110} {
		for note := range slices.Chunk(s, Rate*3/10<<voice) {
			hertz := lowest * math.Exp2(scale[random.IntN(len(scale))]/12)
			for overtone := 1.0; overtone <= 3; overtone++ {
				note.addTone(overtone*hertz, 1/overtone, 1.5)
			}
		}
	}
	return s.normalized()
}

// Speech returns syllables with a gliding pitch and three formants, with hisses and pauses between them.
func Speech(seed uint64, seconds float64) Sound {
	s, random := Silence(seconds), rand.New(rand.NewPCG(seed, 3))
	between := func(low, high float64) float64 { return low + (high-low)*random.Float64() }
	for rest := s; len(rest) > 0; {
		syllable := rest[:min(len(rest), int(between(0.12, 0.35)*Rate))]
		rest = rest[len(syllable):]
		kind := random.IntN(7)
		if kind == 0 && len(rest) > 0 {
			continue
		}
		var formants, ringing [3]complex128
		for i, hertz := range []float64{between(300, 800), between(900, 2200), between(2300, 3200)} {
			formants[i] = cmplx.Rect(0.96, 2*math.Pi*hertz/Rate)
		}
		pitch, glide, phase := between(100, 220), between(-0.2, 0.2), 0.0
		for i := range syllable {
			progress, pulse := float64(i)/float64(len(syllable)), 0.0
			phase += pitch * (1 + glide*progress) / Rate
			if kind == 1 {
				pulse = between(-0.1, 0.1)
			} else if phase >= 1 {
				phase, pulse = phase-1, 1
			}
			for n := range ringing {
				ringing[n] = ringing[n]*formants[n] + complex(pulse, 0)
				syllable[i] += imag(ringing[n]) * progress * (1 - progress) / float64(1+n)
			}
		}
	}
	return s.normalized()
}
