package ige

import "crypto/sha256"

// DecryptSum decrypts src into dst like Decrypt, and returns the SHA-256 hash of prefix followed by
// the plaintext. MTProto's msg_key is a part of this hash.
//
// On amd64 processors with SHA instructions DecryptSum does both in one pass, which is faster than
// one after the other.
func DecryptSum(key, iv, prefix *[32]byte, dst, src []byte) [sha256.Size]byte {
	n := blocks(dst, src) * blockSize
	return decryptSum(key, iv, prefix, dst[:n], src[:n])
}

func decryptThenSum(key, iv, prefix *[32]byte, dst, src []byte) (sum [sha256.Size]byte) {
	Decrypt(key, iv, dst, src)
	h := sha256.New()
	h.Write(prefix[:])
	h.Write(dst)
	h.Sum(sum[:0])
	return sum
}
