package fake

import (
	"bufio"
	"crypto/aes"
	"crypto/cipher"
	"fmt"
	"io"
	"slices"
)

// obfuscation has the two ciphers of an obfuscated connection, AES-CTR for each direction
// (core.telegram.org/mtproto/mtproto-transports#transport-obfuscation).
type obfuscation struct {
	in, out cipher.Stream
}

// deobfuscate reads the 64-byte header that starts an obfuscated connection: 8 random bytes, a
// 32-byte key, a 16-byte IV, and 8 encrypted bytes with the transport's tag and the DC. For the
// bytes that it sends, the server uses the same 48 bytes of key and IV in reverse order.
func deobfuscate(r *bufio.Reader) (codec, *obfuscation, error) {
	var head [64]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return nil, nil, err
	}
	back := slices.Clone(head[8:56])
	slices.Reverse(back)
	o := &obfuscation{in: ctr(head[8:40], head[40:56]), out: ctr(back[:32], back[32:])}
	var clear [64]byte
	o.in.XORKeyStream(clear[:], head[:])
	c := codecByTag([4]byte(clear[56:60]))
	if c == nil {
		return nil, nil, fmt.Errorf("%w: the client asks for an unknown MTProto transport", errFrame)
	}
	return c, o, nil
}

func ctr(key, iv []byte) cipher.Stream {
	block, err := aes.NewCipher(key)
	if err != nil {
		panic(err) // aes.NewCipher fails only if the length of the key is wrong, but this key has 32 bytes
	}
	return cipher.NewCTR(block, iv)
}

// decryptingReader decrypts the bytes that a client sends on an obfuscated connection.
type decryptingReader struct {
	r      io.Reader
	stream cipher.Stream
}

func (c decryptingReader) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	c.stream.XORKeyStream(p[:n], p[:n])
	return n, err
}
