package longfilm

import (
	"image"
	"image/color"
	"math"
)

// light has the colours of one time of the day, as for rgb.
type light struct{ sky, horizon, sun, hills, sea uint32 }

// day has the times from the first frame to the last, at equal distances.
var day = []light{
	{0x2a2a5e, 0xf2906b, 0xffd9a0, 0x2b2147, 0x1d1f45},
	{0x4a7cc0, 0xffd29a, 0xfff2cc, 0x3c5570, 0x1f4b7a},
	{0x2b7fd6, 0xbfe6f7, 0xfffdf0, 0x2f6b62, 0x0e5d94},
	{0x3577c4, 0xe6e6cf, 0xfff6d6, 0x44634e, 0x145488},
	{0x5a4b9c, 0xffa357, 0xffe2a6, 0x4a2f4f, 0x2c2a5c},
	{0x1c1a48, 0xc2476b, 0xff9a6b, 0x1c1533, 0x130f30},
	{0x060a1e, 0x1b2a55, 0x4a4a80, 0x090d1f, 0x050818},
}

// sunset is the part of the film after which the sun is behind the sea.
const sunset = 0.8

// scene draws the frames. Between two key frames only the boat and the clock change.
type scene struct {
	picture, background *image.YCbCr
	horizon             int

	sun, glow, glitter, stars, farHills, nearHills, sails, hull *image.Alpha

	digits []*image.Alpha
}

func newScene(width, height int) *scene {
	size, horizon := image.Rect(0, 0, width, height), height*5/8
	return &scene{
		picture: image.NewYCbCr(size, image.YCbCrSubsampleRatio420), background: image.NewYCbCr(size, image.YCbCrSubsampleRatio420), horizon: horizon,
		sun: disc(sunRadius), glow: glow(), glitter: glitter(height - horizon), stars: stars(width, horizon),
		farHills: hills(width, 85, 1), nearHills: hills(width, 45, 4), sails: sails(), hull: hull(), digits: digits(),
	}
}

// drawAll draws the whole frame with this number.
func (s *scene) drawAll(frame int) {
	part := float64(frame) / (Seconds * frameRate)
	step, between := math.Modf(part * float64(len(day)-1))
	now, next := day[int(step)], day[int(step)+1]
	colour := func(from, to uint32) color.YCbCr { return mix(rgb(from), rgb(to), between) }
	sky, horizon, sun := colour(now.sky, next.sky), colour(now.horizon, next.horizon), colour(now.sun, next.sun)
	hills, sea := colour(now.hills, next.hills), colour(now.sea, next.sea)

	p, size, way := s.background, s.background.Rect.Size(), part/sunset
	centre := image.Pt(int(float64(size.X)*(0.36+0.28*way)), s.horizon-int(0.75*float64(s.horizon)*math.Sin(math.Pi*way)))
	fade(p, 0, s.horizon, sky, horizon)
	paint(p, s.stars, image.Point{}, rgb(0xffffff), min(1, max(0, 6*(part-0.75))))
	paint(p, s.glow, centre.Sub(image.Pt(glowRadius, glowRadius)), sun, 0.8)
	paint(p, s.sun, centre.Sub(image.Pt(sunRadius, sunRadius)), sun, 1)
	paint(p, s.farHills, image.Pt(0, s.horizon-hillHeight), mix(hills, horizon, 0.35), 1)
	paint(p, s.nearHills, image.Pt(0, s.horizon-hillHeight), hills, 1)
	fade(p, s.horizon, size.Y, mix(sea, horizon, 0.5), sea)
	paint(p, s.glitter, image.Pt(centre.X-s.glitter.Rect.Dx()/2, s.horizon), sun, 0.9)
	copyArea(s.picture, p, p.Rect)
	s.drawBoat(frame)
	s.drawClock(frame / frameRate)
}

// drawChanges turns the previous frame into that with this number, and returns the areas that it has drawn.
func (s *scene) drawChanges(frame int) []image.Rectangle {
	if frame%frameRate == 0 {
		return []image.Rectangle{s.drawBoat(frame), s.drawClock(frame / frameRate)}
	}
	return []image.Rectangle{s.drawBoat(frame)}
}

// drawBoat always returns the same number of blocks, so that each second of the film has the same size.
func (s *scene) drawBoat(frame int) image.Rectangle {
	const width, height = 6 * blockSize, 5 * blockSize
	right := s.picture.Rect.Dx()
	x := (frame+right/3)%(right+boatWidth) - boatWidth
	corner := image.Pt(min(max(0, x-blockSize), right-width), s.horizon-blockSize).Div(blockSize).Mul(blockSize)
	area := image.Rect(0, 0, width, height).Add(corner)
	at := image.Pt(x, corner.Y+16+int(math.Round(1.5*math.Sin(float64(frame)/7))))
	copyArea(s.picture, s.background, area)
	paint(s.picture, s.sails, at, rgb(0xfff4e4), 0.9)
	paint(s.picture, s.hull, at, rgb(0x23141c), 1)
	return area
}

// drawClock shows the second of the film.
func (s *scene) drawClock(second int) image.Rectangle {
	const colon = 10
	area := image.Rect(0, 0, 5*digitWidth, digitHeight).Add(image.Pt(3*blockSize, 4*blockSize))
	copyArea(s.picture, s.background, area)
	for i, digit := range []int{second / 600, second / 60 % 10, colon, second % 60 / 10, second % 10} {
		paint(s.picture, s.digits[digit], area.Min.Add(image.Pt(i*digitWidth, 0)), rgb(0xffffff), 0.92)
	}
	return area
}
