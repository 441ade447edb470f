// Package fingerprint computes a short text by which a client and the server recognize the content of a
// file. It reads at most 320 KiB of a file, so it does not notice a change between its samples that keeps
// the size. The web app computes the same text, and tests it with testdata/vectors.json.
package fingerprint

import (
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
	if size > samples*sampleSize {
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

// Valid reports whether a text has the form of a result of Of.
func Valid(text string) bool {
	sum, ok := strings.CutPrefix(text, prefix)
	return ok && len(sum) == digits && strings.Trim(sum, "0123456789abcdef") == ""
}
