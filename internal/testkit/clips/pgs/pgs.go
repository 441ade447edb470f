// Package pgs makes subtitles in the format of Blu-ray discs for tests, because ffmpeg cannot encode them.
package pgs

import (
	"encoding/binary"
	"image"
	"math"
)

// Cue is a white box that is shown for some time.
type Cue struct {
	Start, End float64 // in seconds
	Box        image.Rectangle
}

// These are the types of the packets in a .sup file.
const palette, object, composition, window, end = 0x14, 0x15, 0x16, 0x17, 0x80

// Encode returns a .sup file for a picture of this size. The cues must be in order, and must not overlap.
func Encode(width, height int, cues []Cue) (file []byte) {
	add := func(seconds float64, kind byte, data ...byte) {
		file = binary.BigEndian.AppendUint32(append(file, "PG"...), uint32(math.Round(seconds*90_000)))
		file = append(append(append(file, 0, 0, 0, 0, kind), words(len(data))...), data...)
	}
	for i, c := range cues {
		x, y, w, h := c.Box.Min.X, c.Box.Min.Y, c.Box.Dx(), c.Box.Dy()
		screen := func(number int, rest ...byte) []byte {
			return append(append(append(words(width, height), 0x10), words(number)...), rest...)
		}
		area := append([]byte{1, 0}, words(x, y, w, h)...)
		pixels := words(w, h)
		for range h { // each line is one run of colour 1
			pixels = append(pixels, 0, 0xC0|byte(w>>8), byte(w), 1, 0, 0)
		}
		add(c.Start, composition, append(screen(2*i, 0x80, 0, 0, 1), words(0, 0, x, y)...)...) // begins an epoch with one object
		add(c.Start, window, area...)
		add(c.Start, palette, 0, 0, 1, 235, 128, 128, 255)
		add(c.Start, object, append(append([]byte{0, 0, 0, 0xC0, 0}, words(len(pixels))...), pixels...)...)
		add(c.Start, end)
		add(c.End, composition, screen(2*i+1, 0, 0, 0, 0)...)
		add(c.End, window, area...)
		add(c.End, end)
	}
	return file
}

func words(numbers ...int) (b []byte) {
	for _, n := range numbers {
		b = binary.BigEndian.AppendUint16(b, uint16(n))
	}
	return b
}
