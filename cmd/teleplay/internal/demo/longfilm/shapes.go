package longfilm

import (
	"image"
	"math"
	"math/rand/v2"
)

const (
	sunRadius, glowRadius   = 24, 130
	boatWidth, boatHeight   = 56, 52
	digitWidth, digitHeight = 26, 42
	hillHeight              = 90
)

func disc(radius int) *image.Alpha {
	r := float64(radius)
	return shape(2*radius, 2*radius, func(x, y float64) float64 { return r - 1 - math.Hypot(x-r, y-r) })
}

func glow() *image.Alpha {
	return shape(2*glowRadius, 2*glowRadius, func(x, y float64) float64 {
		return math.Pow(max(0, 1-math.Hypot(x-glowRadius, y-glowRadius)/glowRadius), 2.2)
	})
}

// glitter is the sun's light on the water.
func glitter(height int) *image.Alpha {
	return shape(160, height, func(x, y float64) float64 {
		wave := math.Sin(22*math.Log(y+6) + math.Sin(x/9+y))
		return wave * (1 - y/float64(height)) * max(0, 1-math.Abs(x-80)/(26+y/3))
	})
}

func stars(width, height int) *image.Alpha {
	random := rand.New(rand.NewPCG(1, 2))
	return shape(width, height, func(_, y float64) float64 {
		if random.IntN(500) > 0 {
			return 0
		}
		return random.Float64() + 0.6 - y/float64(height)
	})
}

// hills returns a coast that is highest at the sides. Each phase gives another one.
func hills(width int, height, phase float64) *image.Alpha {
	return shape(width, hillHeight, func(x, y float64) float64 {
		ridge := 0.7 + 0.2*math.Sin(x/43+phase) + 0.08*math.Sin(x/17+2*phase) + 0.02*math.Sin(x/5)
		return y - hillHeight + height*ridge*(2.6*math.Abs(x/float64(width)-0.5)-0.25)
	})
}

func sails() *image.Alpha {
	return shape(boatWidth, boatHeight, func(x, y float64) float64 {
		return min(40-y, max(min(29-x, x-29+0.6*y), min(x-30, 30+0.65*(y-8)-x)))
	})
}

func hull() *image.Alpha {
	return shape(boatWidth, boatHeight, func(x, y float64) float64 { return min(y-41, 50-y, x-2-0.5*(y-41), 55-1.1*(y-41)-x) })
}

// digits returns the digits 0 to 9 as a clock with seven lines shows them, and then a colon.
func digits() (masks []*image.Alpha) {
	const left, right, top, middle, bottom = 5, 20, 4, 21, 38
	lines := map[rune][4]float64{
		'a': {left, top, right, top}, 'b': {right, top, right, middle}, 'c': {right, middle, right, bottom}, 'd': {left, bottom, right, bottom},
		'e': {left, middle, left, bottom}, 'f': {left, top, left, middle}, 'g': {left, middle, right, middle},
		'.': {13, 14, 13, 15}, ',': {13, 27, 13, 28},
	}
	for _, names := range []string{"abcdef", "bc", "abged", "abgcd", "fgbc", "afgcd", "afgedc", "abc", "abcdefg", "abcdfg", ".,"} {
		masks = append(masks, shape(digitWidth, digitHeight, func(x, y float64) (cover float64) {
			for _, name := range names {
				cover = max(cover, 2.6-distanceToLine(x, y, lines[name]))
			}
			return cover
		}))
	}
	return masks
}
