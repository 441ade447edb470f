package facts

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math/bits"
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

	var units [][]byte
	for rest := config[23:]; len(rest) >= 3; {
		units, rest = cutUnits(units, rest[3:], bigEndian(rest, 1, 2), 2)
	}
	r := sequenceParameters(units, int(config[21]&3)+1, firstFrame, func(first byte) bool { return first>>1 == 33 })
	r.skip(20)
	layers := r.bits(3)
	r.skip(1 + 96) // profile, tier and level, and then those of the layers
	if layers > 0 {
		present := uint(r.bits(16))
		r.skip(88*bits.OnesCount(present&0xaaaa) + 8*bits.OnesCount(present&0x5555))
	}
	r.golomb()
	chroma := r.golomb() & 3
	if chroma == 3 {
		r.skip(1)
	}
	r.skipGolombs(2) // the size
	if r.flag() {    // cropping
		r.skipGolombs(4)
	}
	depth := 8 + r.golomb()
	r.golomb()
	orderBits := r.golomb()&15 + 4
	if r.flag() {
		r.skipGolombs(3 * layers)
	}
	r.skipGolombs(3 + 6)
	if usesLists := r.flag(); usesLists && r.flag() {
		skipHEVCScalingLists(r)
	}
	r.skip(2)
	if r.flag() { // PCM
		r.skip(8)
		r.skipGolombs(2)
		r.skip(1)
	}
	skipReferenceSets(r)
	if r.flag() { // long-term references
		r.skip(r.golomb() * (orderBits + 1))
	}
	r.skip(2)
	if r.failed() {
		return
	}
	t.Chroma, t.BitDepth = chromas[chroma], depth
	if t.addUsability(r) {
		if r.flag() {
			r.skipGolombs(2)
		}
		r.skip(1)
		t.Interlaced = r.flag()
	}
}

func skipHEVCScalingLists(r *bitReader) {
	for size, lists := range []int{6, 6, 6, 2} {
		for range lists {
			if r.flag() {
				r.skipGolombs(min(64, 16<<(2*size)) + size/2)
			} else {
				r.golomb()
			}
		}
	}
}

// skipReferenceSets skips the sets of short-term reference pictures.
func skipReferenceSets(r *bitReader) {
	pictures := 0 // in the set before
	for i := range min(r.golomb(), 64) {
		if i > 0 && r.flag() { // it is predicted from the set before
			r.skip(1)
			r.golomb()
			kept := 0
			for range pictures + 1 {
				if r.either() {
					kept++
				}
			}
			pictures = kept
			continue
		}
		pictures = min(r.golomb()+r.golomb(), 32)
		for range pictures {
			r.golomb()
			r.skip(1)
		}
	}
}
