package ige

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/subtle"
)

// portableEncrypt and portableDecrypt use crypto/aes instead of this package's assembly code. dst
// must be at least as long as src.

func portableEncrypt(key, iv *[32]byte, dst, src []byte) {
	portable(block(key).Encrypt, iv[:blockSize], iv[blockSize:], dst, src)
}

func portableDecrypt(key, iv *[32]byte, dst, src []byte) {
	portable(block(key).Decrypt, iv[blockSize:], iv[:blockSize], dst, src)
}

// portable encrypts or decrypts in IGE mode: out[i] = crypt(in[i] ⊕ out[i-1]) ⊕ in[i-1]. crypt
// encrypts or decrypts one block. lastOut and lastIn stand for out[-1] and in[-1], the blocks
// before the first one.
func portable(crypt func(dst, src []byte), lastOut, lastIn, dst, src []byte) {
	var state, in, before [blockSize]byte
	copy(state[:], lastOut)
	copy(before[:], lastIn)
	for len(src) >= blockSize {
		copy(in[:], src) // copy the input block first, because dst may be src
		subtle.XORBytes(state[:], state[:], in[:])
		crypt(state[:], state[:])
		subtle.XORBytes(state[:], state[:], before[:])
		copy(dst, state[:])
		before = in
		dst, src = dst[blockSize:], src[blockSize:]
	}
}

func block(key *[32]byte) cipher.Block {
	b, err := aes.NewCipher(key[:])
	if err != nil {
		panic(err) // this never happens, because aes.NewCipher accepts all keys of 32 bytes
	}
	return b
}
