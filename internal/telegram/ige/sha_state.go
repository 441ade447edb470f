//go:build amd64 && !purego

package ige

import (
	"crypto/sha256"
	"encoding"
	"encoding/binary"
	"errors"
	"hash"
)

// The standard library encodes the state of a SHA-256 hash as the four bytes of stateHead, eight
// words of state, the bytes of the unfinished block, and the number of bytes hashed so far.
const (
	stateHead = "sha\x03"
	stateLen  = len(stateHead) + 4*8 + sha256.BlockSize + 8
)

// stateKnown reports whether the standard library encodes the state of a SHA-256 hash in the format
// that stateOf and restore expect.
func stateKnown() bool {
	h := sha256.New()
	state, ok := stateOf(h)
	return ok && state[0] == 0x6a09e667 && restore(h, &state, 0) == nil
}

// stateOf returns the eight words of state of a SHA-256 hash that has received only whole blocks.
// ok is false if the standard library uses another format.
func stateOf(h hash.Hash) (state [8]uint32, ok bool) {
	m, ok := h.(encoding.BinaryMarshaler)
	if !ok {
		return state, false
	}
	b, err := m.MarshalBinary()
	if err != nil || len(b) != stateLen || string(b[:len(stateHead)]) != stateHead {
		return state, false
	}
	for i := range state {
		state[i] = binary.BigEndian.Uint32(b[len(stateHead)+4*i:])
	}
	return state, true
}

// restore gives the SHA-256 hash h the state of a hash that has received size bytes. These bytes
// must be whole blocks.
func restore(h hash.Hash, state *[8]uint32, size int) error {
	u, ok := h.(encoding.BinaryUnmarshaler)
	if !ok {
		return errors.ErrUnsupported
	}
	b := append(make([]byte, 0, stateLen), stateHead...)
	for _, w := range state {
		b = binary.BigEndian.AppendUint32(b, w)
	}
	return u.UnmarshalBinary(binary.BigEndian.AppendUint64(b[:stateLen-8], uint64(size)))
}
