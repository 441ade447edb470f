package longfilm

import (
	"encoding/binary"
	"image"
	"math/bits"
	"slices"
)

// H.264 divides a picture into square blocks, the macroblocks.
const (
	blockSize     = 16
	columns, rows = Width / blockSize, (Height + blockSize - 1) / blockSize
	frameNumBits  = 8
)

// unit is a NAL unit of H.264 that is being written. It must not contain two zero bytes in a row, because it does not escape them.
// No header here has so many zero bits, and no colour of the scene has a zero.
type unit struct {
	bytes []byte
	free  int // bits in the last byte
}

func (u *unit) bits(value, count int) {
	for i := count - 1; i >= 0; i-- {
		if u.free == 0 {
			u.bytes, u.free = append(u.bytes, 0), 8
		}
		u.free--
		u.bytes[len(u.bytes)-1] |= byte(value>>i&1) << u.free
	}
}

// numbers writes each value in the Exp-Golomb code.
func (u *unit) numbers(values ...int) {
	for _, v := range values {
		u.bits(v+1, 2*bits.Len(uint(v+1))-1)
	}
}

// pixels writes the block with this number without compression (I_PCM).
func (u *unit) pixels(p *image.YCbCr, block int) {
	u.free = 0
	x, y := block%columns*blockSize, block/columns*blockSize
	for row := range blockSize {
		u.bytes = append(u.bytes, p.Y[p.YOffset(x, y+row):][:blockSize]...)
	}
	for _, plane := range [][]byte{p.Cb, p.Cr} {
		for row := 0; row < blockSize; row += 2 {
			u.bytes = append(u.bytes, plane[p.COffset(x, y+row):][:blockSize/2]...)
		}
	}
}

func (u *unit) end() []byte {
	u.bits(1, 1)
	return u.bytes
}

// sequenceParameters returns the SPS: Constrained Baseline, level 3.1.
func sequenceParameters() []byte {
	u := unit{bytes: []byte{0x67, 66, 0xc0, 31}}
	u.numbers(0, frameNumBits-4, 2, 1) // its id; frames are shown in their order; one reference frame
	u.bits(0, 1)
	u.numbers(columns-1, rows-1)
	u.bits(0b111, 3) // not interlaced; cropped
	u.numbers(0, 0, 0, (rows*blockSize-Height)/2)
	u.bits(0, 1)
	return u.end()
}

// pictureParameters returns the PPS, in which only the control of the deblocking filter is on.
func pictureParameters() []byte {
	u := unit{bytes: []byte{0x68}}
	u.numbers(0, 0)
	u.bits(0, 2)
	u.numbers(0, 0, 0)
	u.bits(0, 3)
	u.numbers(0, 0, 0)
	u.bits(0b100, 3)
	return u.end()
}

// encoder returns frames as MP4 stores them. Each is valid until the next call.
type encoder struct {
	unit
	keyFrames, sinceKey int
}

// The types of slices and of uncompressed blocks in H.264.
const (
	keySlice, changeSlice = 7, 5
	keyBlock, changeBlock = 25, 30
)

func (e *encoder) begin(unitHeader byte, sliceType int) {
	e.unit = unit{bytes: append(e.bytes[:0], 0, 0, 0, 0, unitHeader)}
	e.numbers(0, sliceType, 0)
	e.bits(e.sinceKey, frameNumBits)
}

func (e *encoder) finish() []byte {
	frame := e.end()
	binary.BigEndian.PutUint32(frame, uint32(len(frame)-4))
	return frame
}

func (e *encoder) keyFrame(p *image.YCbCr) []byte {
	e.keyFrames, e.sinceKey = e.keyFrames+1, 0
	e.begin(0x65, keySlice)
	e.numbers(e.keyFrames % 2)
	e.bits(0, 2)
	e.numbers(0, 1) // no deblocking
	for block := range columns * rows {
		e.numbers(keyBlock)
		e.pixels(p, block)
	}
	return e.finish()
}

// changes returns a frame that repeats the previous one, except in the blocks that touch the changed areas.
func (e *encoder) changes(p *image.YCbCr, changed []image.Rectangle) []byte {
	e.sinceKey++
	e.begin(0x41, changeSlice)
	e.bits(0, 3)
	e.numbers(0, 1) // no deblocking
	repeated := 0
	for block := range columns * rows {
		area := image.Rect(0, 0, blockSize, blockSize).Add(image.Pt(block%columns, block/columns).Mul(blockSize))
		if !slices.ContainsFunc(changed, area.Overlaps) {
			repeated++
			continue
		}
		e.numbers(repeated, changeBlock)
		e.pixels(p, block)
		repeated = 0
	}
	if repeated > 0 {
		e.numbers(repeated)
	}
	return e.finish()
}
