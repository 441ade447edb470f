package fingerprint

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"hash"
	"slices"
)

const (
	// PartSize is the size of the parts of a file that have a Sum each. The last part may be shorter.
	PartSize = 512 << 10

	hashPrefix = "h1:" // names the method
	// zeroBlock is how many zero bytes in a row count as a hole. Disks lose at least so many at a time.
	zeroBlock = 4 << 10
)

// Sum is the SHA-256 of a part, or of a short message.
type Sum [sha256.Size]byte

// SumOf returns the Sum of some bytes.
func SumOf(b []byte) Sum { return sha256.Sum256(b) }

// Checksum returns the first 16 hex digits, which are enough to notice damage on the way.
// Each part has its own checksum, because Telegram gets a part before the client's request has ended.
func (s Sum) Checksum() string { return hex.EncodeToString(s[:8]) }

// Part is what a node notes about a part that it has received.
type Part struct {
	Index int // 0 = the first part of the file
	Sum   Sum
	Zeros int // how many of its bytes are in holes
}

// PartOf examines the bytes of the part at an offset.
func PartOf(offset int64, data []byte) Part {
	p := Part{Index: int(offset / PartSize), Sum: SumOf(data)}
	var hole [zeroBlock]byte
	for block := range slices.Chunk(data, zeroBlock) {
		if bytes.Equal(block, hole[:len(block)]) {
			p.Zeros += len(block)
		}
	}
	return p
}

// Hash returns the hash of a file from the sums of its parts: "h1:" and the SHA-256 of these sums in hex digits. So
// the parts can arrive in any order, and on different days.
func Hash(sums []Sum) string {
	h := sha256.New()
	for i := range sums {
		h.Write(sums[i][:])
	}
	return hashPrefix + hex.EncodeToString(h.Sum(nil))
}

// ValidHash reports whether a text has the form of a result of Hash.
func ValidHash(text string) bool { return hasForm(text, hashPrefix, 2*sha256.Size) }

// Hasher computes the hash of the bytes that are written to it. Its zero value is ready.
type Hasher struct {
	sums    []Sum
	part    hash.Hash // nil = the next byte begins a part
	written int       // bytes in part
}

// Write never fails.
func (h *Hasher) Write(b []byte) (int, error) {
	for rest := b; len(rest) > 0; {
		if h.part == nil {
			h.part, h.written = sha256.New(), 0
		}
		n, _ := h.part.Write(rest[:min(len(rest), PartSize-h.written)])
		rest = rest[n:]
		h.written += n
		if h.written == PartSize {
			h.endPart()
		}
	}
	return len(b), nil
}

func (h *Hasher) endPart() {
	if h.part != nil {
		h.sums, h.part = append(h.sums, Sum(h.part.Sum(nil))), nil
	}
}

// Hash returns the hash of all bytes. Nothing may be written afterwards.
func (h *Hasher) Hash() string {
	h.endPart()
	return Hash(h.sums)
}
