package main

import (
	"bytes"
	"encoding/binary"
	"fmt"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// fileSeed is the seed of a synthetic file. The seed determines each byte of the file, by the
// formula in internal/telegram/fake/README.md. The methods of fileSeed implement the formula a second time,
// independently of the fake Telegram, to check the bytes that arrive.
type fileSeed uint32

// mix is the function of that name in the formula for the bytes of synthetic files
// (internal/telegram/fake/README.md).
func mix(x uint32) uint32 {
	x = (x ^ x>>16) * 0x7FEB352D
	x = (x ^ x>>15) * 0x846CA68B
	return x ^ x>>16
}

// check returns an error if b differs from the bytes of the synthetic file from offset on.
func (s fileSeed) check(offset int64, b []byte) error {
	if n := s.countWrong(offset, b); n > 0 {
		return fmt.Errorf("%d of %d bytes at offset %d of the synthetic file with seed %d are wrong", n, len(b), offset, uint32(s))
	}
	return nil
}

// countWrong returns how many bytes of b differ from the bytes of the synthetic file from offset
// on.
func (s fileSeed) countWrong(offset int64, b []byte) (n int64) {
	var part [teleplay.PartSize]byte
	for len(b) > 0 {
		want := part[:min(len(b), len(part))]
		s.fill(offset, want)
		if !bytes.Equal(b[:len(want)], want) {
			for i, v := range want {
				if b[i] != v {
					n++
				}
			}
		}
		offset, b = offset+int64(len(want)), b[len(want):]
	}
	return n
}

// fill fills b with the bytes of the synthetic file from offset on.
func (s fileSeed) fill(offset int64, b []byte) {
	k := mix(uint32(s)+0x9E3779B9) | 1
	word := uint32(offset/4) + 1
	if skip := int(offset % 4); skip > 0 {
		var w [4]byte
		binary.LittleEndian.PutUint32(w[:], mix(word*k))
		b = b[copy(b, w[skip:]):]
		word++
	}
	for ; len(b) >= 4; word++ {
		binary.LittleEndian.PutUint32(b, mix(word*k))
		b = b[4:]
	}
	if len(b) > 0 {
		var w [4]byte
		binary.LittleEndian.PutUint32(w[:], mix(word*k))
		copy(b, w[:])
	}
}
