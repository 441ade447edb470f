//go:build !purego

package ige

import "golang.org/x/sys/cpu"

// hasAES reports whether the processor has the instructions that ige_amd64.s uses.
var hasAES = cpu.X86.HasAES && cpu.X86.HasSSE2

// keySchedule holds the round keys of AES-256 for encryption.
type keySchedule [15 * blockSize]byte

//go:noescape
func expandKey(key *[32]byte, keys *keySchedule)

//go:noescape
func encryptBlocks(keys *keySchedule, iv *[32]byte, dst, src *byte, blocks int)

//go:noescape
func decryptBlocks(keys *keySchedule, iv *[32]byte, dst, src *byte, blocks int)

// encrypt and decrypt require that dst and src have the same length, which is at least one block of
// 16 bytes.

func encrypt(key, iv *[32]byte, dst, src []byte) {
	if !hasAES {
		portableEncrypt(key, iv, dst, src)
		return
	}
	var keys keySchedule
	expandKey(key, &keys)
	encryptBlocks(&keys, iv, &dst[0], &src[0], len(src)/blockSize)
}

func decrypt(key, iv *[32]byte, dst, src []byte) {
	if !hasAES {
		portableDecrypt(key, iv, dst, src)
		return
	}
	var keys keySchedule
	expandKey(key, &keys)
	decryptBlocks(&keys, iv, &dst[0], &src[0], len(src)/blockSize)
}
