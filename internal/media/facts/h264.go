package facts

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/internal/media/container"
)

// sequenceParameters returns a reader of the first sequence parameter set (SPS) of H.264 or HEVC. It is
// among the units of the configuration, or else among those of the first frame.
func sequenceParameters(units [][]byte, lengthSize int, firstFrame func() []byte, isSPS func(first byte) bool) *container.BitReader {
	find := func() int { return slices.IndexFunc(units, func(u []byte) bool { return len(u) > 0 && isSPS(u[0]) }) }
	if find() < 0 {
		for rest := firstFrame(); len(rest) > 0; {
			units, rest = cutUnits(units, rest, 1, lengthSize)
		}
	}
	if i := find(); i >= 0 {
		return &container.BitReader{Data: bytes.ReplaceAll(units[i], []byte{0, 0, 3}, []byte{0, 0})}
	}
	return &container.BitReader{}
}

// cutUnits moves n units from the beginning of b to the list.
func cutUnits(units [][]byte, b []byte, n int64, lengthSize int) (_ [][]byte, rest []byte) {
	for ; n > 0 && len(b) > 0; n-- {
		var unit []byte
		unit, b = cutSized(b, lengthSize)
		units = append(units, unit)
	}
	return units, b
}

// addH264 reads the content of a box avcC, and the SPS as in section 7.3.2.1.1 of ITU-T H.264.
func (t *Track) addH264(config []byte, firstFrame func() []byte) {
	if len(config) < 6 || config[0] != 1 {
		return
	}
	t.CodecString = fmt.Sprintf("avc1.%x", config[1:4])
	units, _ := cutUnits(nil, config[6:], int64(config[5]&31), 2)
	r := sequenceParameters(units, int(config[4]&3)+1, firstFrame, func(first byte) bool { return first&31 == 7 })
	t.setH264Profile(int(config[1]), int(config[2]), int(config[3]))
	profile, constraints, level := r.Bits(16)&0xff, r.Bits(8), r.Bits(8)
	chroma, depth := 1, 8
	r.Golomb()
	if profile != 66 && profile != 77 && profile != 88 { // Baseline, Main and Extended
		if chroma = r.Golomb() & 3; chroma == 3 {
			r.Skip(1)
		}
		depth += r.Golomb()
		r.Golomb()
		r.Skip(1)
		if r.Flag() {
			skipH264ScalingLists(r, 8+chroma/3*4)
		}
	}
	r.Golomb()
	switch r.Golomb() { // how the order of pictures is coded
	case 0:
		r.Golomb()
	case 1:
		r.Skip(1)
		r.SkipGolombs(2)
		r.SkipGolombs(r.Golomb())
	}
	references := r.Golomb()
	r.Skip(1)
	r.SkipGolombs(2)
	hasFields := !r.Flag()
	if hasFields {
		r.Skip(1)
	}
	r.Skip(1)
	if r.Flag() { // cropping
		r.SkipGolombs(4)
	}
	if !r.Failed() {
		t.Chroma, t.BitDepth, t.Interlaced, t.RefFrames = chromas[chroma], depth, hasFields, references
		t.setH264Profile(profile, constraints, level) // decoders follow the SPS if the two differ
		t.addUsability(r)
	}
}

func skipH264ScalingLists(r *container.BitReader, lists int) {
	for i := range lists {
		if !r.Flag() {
			continue
		}
		size := 16
		if i >= 6 {
			size = 64
		}
		for scale := 8; size > 0 && scale&255 != 0; size-- {
			if code := r.Golomb(); code%2 == 1 {
				scale += (code + 1) / 2
			} else {
				scale -= code / 2
			}
		}
	}
}

// pixelAspects has the shapes of pixels by their numbers in the video usability information.
var pixelAspects = []float64{
	0, 1, 12. / 11, 10. / 11, 16. / 11, 40. / 33, 24. / 11, 20. / 11, 32. / 11,
	80. / 33, 18. / 11, 15. / 11, 64. / 33, 160. / 99, 4. / 3, 3. / 2, 2,
}

// addUsability reads the beginning of the video usability information (VUI), which is the same in H.264
// and HEVC. It reports whether there is any.
func (t *Track) addUsability(r *container.BitReader) bool {
	if !r.Flag() {
		return false
	}
	if r.Flag() {
		if n := r.Bits(8); n == 255 {
			t.PixelAspect = float64(r.Bits(16)) / float64(r.Bits(16))
		} else if n < len(pixelAspects) {
			t.PixelAspect = pixelAspects[n]
		}
	}
	r.SkipIf(1)
	if r.Flag() {
		r.Skip(4)
		if r.Flag() {
			t.addTransfer(r.Bits(24) >> 8 & 0xff)
		}
	}
	return true
}
