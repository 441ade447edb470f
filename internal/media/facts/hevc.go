package facts

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math/bits"

	"github.com/teleplay/teleplay/internal/media/container"
)

// addHEVC reads the content of a box hvcC, and the SPS as in section 7.3.2.2 of ITU-T H.265.
func (t *Track) addHEVC(config []byte, firstFrame func() []byte) {
	if len(config) < 23 {
		return
	}
	t.CodecString = fmt.Sprintf("hvc1.%s%d.%X.%c%d", []string{"", "A", "B", "C"}[config[1]>>6], config[1]&31,
		bits.Reverse32(binary.BigEndian.Uint32(config[2:])), "LH"[config[1]>>5&1], config[12])
	for _, constraint := range bytes.TrimRight(config[6:12], "\x00") {
		t.CodecString += fmt.Sprintf(".%X", constraint)
	}
	t.Chroma, t.BitDepth = chromas[config[16]&3], 8+int(config[17]&7)
	t.setProfile(int(config[1] & 31))
	t.Level = int(config[12])

	var units [][]byte
	for rest := config[23:]; len(rest) >= 3; {
		units, rest = cutUnits(units, rest[3:], bigEndian(rest, 1, 2), 2)
	}
	r := sequenceParameters(units, int(config[21]&3)+1, firstFrame, func(first byte) bool { return first>>1 == 33 })
	r.Skip(20)
	layers := r.Bits(3)
	profile := r.Bits(1+8) & 31
	r.Skip(80)
	level := r.Bits(8)
	if layers > 0 { // their profiles and levels
		present := uint(r.Bits(16))
		r.Skip(88*bits.OnesCount(present&0xaaaa) + 8*bits.OnesCount(present&0x5555))
	}
	r.Golomb()
	chroma := r.Golomb() & 3
	if chroma == 3 {
		r.Skip(1)
	}
	r.SkipGolombs(2) // the size
	if r.Flag() {    // cropping
		r.SkipGolombs(4)
	}
	depth := 8 + r.Golomb()
	r.Golomb()
	orderBits := r.Golomb()&15 + 4
	if r.Flag() {
		r.SkipGolombs(3 * layers)
	}
	r.SkipGolombs(3 + 6)
	if usesLists := r.Flag(); usesLists && r.Flag() {
		skipHEVCScalingLists(r)
	}
	r.Skip(2)
	if r.Flag() { // PCM
		r.Skip(8)
		r.SkipGolombs(2)
		r.Skip(1)
	}
	skipReferenceSets(r)
	if r.Flag() { // long-term references
		r.Skip(r.Golomb() * (orderBits + 1))
	}
	r.Skip(2)
	if r.Failed() {
		return
	}
	t.Chroma, t.BitDepth, t.Level = chromas[chroma], depth, level
	t.setProfile(profile)
	if t.addUsability(r) {
		if r.Flag() {
			r.SkipGolombs(2)
		}
		r.Skip(1)
		t.Interlaced = r.Flag()
	}
}

func skipHEVCScalingLists(r *container.BitReader) {
	for size, lists := range []int{6, 6, 6, 2} {
		for range lists {
			if r.Flag() {
				r.SkipGolombs(min(64, 16<<(2*size)) + size/2)
			} else {
				r.Golomb()
			}
		}
	}
}

// skipReferenceSets skips the sets of short-term reference pictures.
func skipReferenceSets(r *container.BitReader) {
	pictures := 0 // in the set before
	for i := range min(r.Golomb(), 64) {
		if i > 0 && r.Flag() { // it is predicted from the set before
			r.Skip(1)
			r.Golomb()
			kept := 0
			for range pictures + 1 {
				if r.Either() {
					kept++
				}
			}
			pictures = kept
			continue
		}
		pictures = min(r.Golomb()+r.Golomb(), 32)
		for range pictures {
			r.Golomb()
			r.Skip(1)
		}
	}
}
