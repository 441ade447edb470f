// Package ige implements AES-256 in infinite garble extension (IGE) mode. MTProto encrypts its
// messages in this mode.
//
// In IGE mode each block depends on the result of the previous one, for encryption and for
// decryption. So the speed of one core is limited by the latency of the fourteen AES rounds, and
// the assembly code for amd64 does all other work in the meantime. Other processors, and those
// without AES instructions, use crypto/aes.
package ige

// blockSize is the block size of AES in bytes.
const blockSize = 16

// Encrypt encrypts src into dst. For the first block, the first half of iv takes the place of the
// previous ciphertext block, and the second half that of the previous plaintext block. Encrypt
// processes the whole blocks that fit into both dst and src, and leaves the rest of dst unchanged.
// dst and src may be the same memory, but must not overlap otherwise.
func Encrypt(key, iv *[32]byte, dst, src []byte) {
	if n := blocks(dst, src); n > 0 {
		encrypt(key, iv, dst[:n*blockSize], src[:n*blockSize])
	}
}

// Decrypt reverses Encrypt, with the same rules for iv, dst and src.
func Decrypt(key, iv *[32]byte, dst, src []byte) {
	if n := blocks(dst, src); n > 0 {
		decrypt(key, iv, dst[:n*blockSize], src[:n*blockSize])
	}
}

func blocks(dst, src []byte) int { return min(len(dst), len(src)) / blockSize }
