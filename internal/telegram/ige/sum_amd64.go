//go:build !purego

package ige

import (
	"crypto/sha256"

	"golang.org/x/sys/cpu"
)

// canInterleave reports whether decryptHash can decrypt and hash in one pass. For this the
// processor needs the instructions that sum_amd64.s uses, and the state of the standard library's
// SHA-256 hash must be readable.
var canInterleave = hasAES && cpu.X86.HasSSSE3 && cpu.X86.HasSSE41 && hasSHA() && stateKnown()

func hasSHA() bool

//go:noescape
func decryptHash(keys *keySchedule, iv *[32]byte, dst, src *byte, groups int, constants *[68]uint32, state *[8]uint32)

const (
	groupSize = 64 // length of a group in bytes: one block of SHA-256 or four blocks of AES
	// lead is how many bytes are decrypted before decryptHash begins: those that complete the first
	// SHA-256 block together with prefix, and the first group to hash.
	lead = groupSize/2 + groupSize
	// interleaveMin is the length in bytes from which on decryptSum decrypts and hashes in one
	// pass.
	interleaveMin = 1 << 10
)

func decryptSum(key, iv, prefix *[32]byte, dst, src []byte) (sum [sha256.Size]byte) {
	if !canInterleave || len(src) < interleaveMin {
		return decryptThenSum(key, iv, prefix, dst, src)
	}
	var keys keySchedule
	expandKey(key, &keys)
	var nextIV [32]byte
	copy(nextIV[:], src[lead-blockSize:lead])
	decryptBlocks(&keys, iv, &dst[0], &src[0], lead/blockSize)
	copy(nextIV[blockSize:], dst[lead-blockSize:])

	h := sha256.New()
	h.Write(prefix[:])
	h.Write(dst[:groupSize/2])
	state, _ := stateOf(h)
	groups := (len(src) - lead - 1) / groupSize // at least one block remains after the last group
	done := groups * groupSize
	dst, src, clear := dst[lead:], src[lead:], dst[groupSize/2:]
	decryptHash(&keys, &nextIV, &dst[0], &src[0], groups, &shaConstants, &state)
	decryptBlocks(&keys, &nextIV, &dst[done], &src[done], (len(src)-done)/blockSize)
	_ = restore(h, &state, groupSize+done) // restore cannot fail, because canInterleave has tested that the standard library reads this format
	h.Write(clear[done:])
	h.Sum(sum[:0])
	return sum
}

// shaConstants contains the 64 constants of SHA-256, followed by a mask for the instruction PSHUFB
// that reverses the byte order of each word.
var shaConstants = [68]uint32{
	0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
	0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
	0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
	0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
	0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
	0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
	0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
	0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2,
	0x00010203, 0x04050607, 0x08090a0b, 0x0c0d0e0f,
}
