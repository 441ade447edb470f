package access

import (
	"crypto/rand"
	"io"
	"math/big"
	"strings"
)

// A short app password is for devices on which people type with a remote control. Its 16 letters have 75 random
// bits, and each address may try only a few wrong ones.

const shortLetters = 16

// newShortPassword returns random letters in the form abcd-efgh-ijkl-mnop.
func newShortPassword(random io.Reader) (string, error) {
	var b []byte
	for i := range shortLetters {
		n, err := rand.Int(random, big.NewInt(26))
		if err != nil {
			return "", err
		}
		if i > 0 && i%4 == 0 {
			b = append(b, '-')
		}
		b = append(b, 'a'+byte(n.Int64()))
	}
	return string(b), nil
}

// parseShortPassword returns the letters of a short app password in lower case. It ignores spaces and dashes, also
// the long dashes that the keyboards of phones insert.
func parseShortPassword(typed string) (letters string, ok bool) {
	var b [shortLetters]byte
	n := 0
	for _, r := range typed {
		switch lower := r | 0x20; {
		case lower >= 'a' && lower <= 'z' && n < len(b):
			b[n], n = byte(lower), n+1
		case !strings.ContainsRune("- \t\u00a0\u2010\u2011\u2013\u2014", r):
			return "", false
		}
	}
	return string(b[:n]), n == len(b)
}

// passwordHash returns what the catalog stores of an app password of either form.
func passwordHash(password string) []byte {
	if letters, short := parseShortPassword(password); short {
		return hash(letters)
	}
	return hash(password)
}
