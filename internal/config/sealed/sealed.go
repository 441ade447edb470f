// Package sealed encrypts and authenticates what a node stores, with AES-256-GCM.
package sealed

import (
	"crypto/aes"
	"crypto/cipher"
	"errors"
	"fmt"
	"os"

	"github.com/teleplay/teleplay/internal/atomicfile"
)

// Cipher returns the cipher for a key of 32 bytes. It takes no nonce, but puts a random one of 12 bytes
// before everything that it encrypts.
func Cipher(key []byte) cipher.AEAD {
	block, err := aes.NewCipher(key)
	if err != nil {
		panic(err) // cannot happen: AES accepts a key of 32 bytes
	}
	c, err := cipher.NewGCMWithRandomNonce(block)
	if err != nil {
		panic(err) // cannot happen: GCM works with every AES cipher
	}
	return c
}

// ErrUnreadable means that no key decrypts a File.
var ErrUnreadable = errors.New("the file is damaged or was encrypted with another secret")

// File is an encrypted file.
type File struct {
	Path string
	Kind string   // is authenticated, so that no file can be passed off as one of another kind
	Keys [][]byte // the current key, which must be there for Write, and then former keys
}

// Write replaces the file atomically.
func (f File) Write(plain []byte) error {
	return atomicfile.Write(f.Path, Cipher(f.Keys[0]).Seal(nil, nil, plain, []byte(f.Kind)))
}

// Read returns what Write has stored with one of the keys.
func (f File) Read() ([]byte, error) {
	b, err := os.ReadFile(f.Path)
	if err != nil {
		return nil, err
	}
	for _, key := range f.Keys {
		if plain, err := Cipher(key).Open(nil, nil, b, []byte(f.Kind)); err == nil {
			return plain, nil
		}
	}
	return nil, fmt.Errorf("%s: %w", f.Path, ErrUnreadable)
}
