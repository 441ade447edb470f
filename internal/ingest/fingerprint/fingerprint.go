// Package fingerprint computes the texts by which a client and the server recognize the content of a file.
//
// The fingerprint needs at most 320 KiB of a file, so it does not notice a change between its samples that keeps the
// size. The hash (hash.go) covers all bytes. The web app computes the same texts, and tests them with testdata/vectors.json.
package fingerprint

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"strings"
)

const (
	prefix     = "s1:"    // names the method
	digits     = 32       // hex digits after the prefix
	samples    = 5        // the first is at the beginning of the file, and the last at its end
	sampleSize = 64 << 10 // bytes
)

// Of returns the fingerprint of a file with this size: "s1:" and the first 32 hex digits of a SHA-256
// of five evenly spaced samples, or of all bytes of a small file. It fails with io.ErrUnexpectedEOF if the
// file is shorter than size.
func Of(file io.ReaderAt, size int64) (string, error) {
	parts := []io.Reader{io.NewSectionReader(file, 0, size)}
	if !CoversAll(size) {
		parts = nil
		for i := range int64(samples) {
			parts = append(parts, io.NewSectionReader(file, i*(size-sampleSize)/(samples-1), sampleSize))
		}
	}
	hash := sha256.New()
	if _, err := io.CopyN(hash, io.MultiReader(parts...), min(size, samples*sampleSize)); err == io.EOF {
		return "", io.ErrUnexpectedEOF
	} else if err != nil {
		return "", err
	}
	return prefix + hex.EncodeToString(hash.Sum(nil))[:digits], nil
}

// OfZeros returns the fingerprint of a file whose samples have only zeros.
func OfZeros(size int64) string {
	size = min(size, samples*sampleSize)
	sum, _ := Of(bytes.NewReader(make([]byte, size)), size)
	return sum
}

// CoversAll reports whether the fingerprint of a file with this size is computed from all its bytes.
func CoversAll(size int64) bool { return size <= samples*sampleSize }

// Valid reports whether a text has the form of a result of Of.
func Valid(text string) bool { return hasForm(text, prefix, digits) }

func hasForm(text, prefix string, digits int) bool {
	sum, ok := strings.CutPrefix(text, prefix)
	return ok && len(sum) == digits && strings.Trim(sum, "0123456789abcdef") == ""
}
