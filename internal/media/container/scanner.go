// Package container finds the boxes of an MP4 file and the elements of a Matroska file. It reads only the
// parts of a file that it is asked for, and only a bounded number of them, because they come from Telegram
// and the file may be hostile. Parser libraries cannot promise that.
//
// It also has the readers for boxes and for the headers of codecs that are already in memory.
package container

import (
	"fmt"
	"io"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// MaxTables is how many bytes all calls of Scanner.Bytes may return together.
	MaxTables = 24 << 20
	// MaxText is the length of the longest name of a track or chapter, in bytes.
	MaxText = 200
	// stepsPerPart bounds the time that a hostile file costs, whose many tiny boxes are searched again and again.
	stepsPerPart = 4 * teleplay.PartSize
)

// Scanner reads a file in parts of 16 KiB, and keeps them. After a failed read, and after its last
// allowed read, the rest of the file appears to be missing, so callers check Err only at the end.
type Scanner struct {
	Size int64
	Err  error // the error of the failed read

	r      io.ReaderAt
	reads  int              // how many more parts may be read
	steps  int64            // how many more calls of ReadFull get bytes
	tables int64            // how many bytes Bytes has returned
	parts  map[int64][]byte // by their offsets
}

// NewScanner returns a scanner that reads at most this number of parts.
func NewScanner(r io.ReaderAt, size int64, reads int) *Scanner {
	return &Scanner{Size: size, r: r, reads: reads, steps: int64(reads) * stepsPerPart, parts: map[int64][]byte{}}
}

// ReadFull fills b with the bytes of the file that begin at the offset off, and returns their number.
// They are fewer than len(b) if the rest is missing.
func (s *Scanner) ReadFull(b []byte, off int64) (n int) {
	for s.steps--; n < len(b) && s.steps >= 0; {
		rest := s.load(off + int64(n))
		if len(rest) == 0 {
			break
		}
		n += copy(b[n:], rest)
	}
	return n
}

// load returns the bytes from the offset off to the end of its part.
func (s *Scanner) load(off int64) []byte {
	if off < 0 || off >= s.Size || s.Err != nil {
		return nil
	}
	at := off - off%teleplay.PartSize
	part := s.parts[at]
	if part == nil {
		if s.reads == 0 {
			return nil
		}
		s.reads--
		if part = s.read(at, min(teleplay.PartSize, s.Size-at)); part == nil {
			return nil
		}
		s.parts[at] = part
	}
	return part[off-at:]
}

func (s *Scanner) read(at, length int64) []byte {
	b := make([]byte, length)
	if n, err := s.r.ReadAt(b, at); n < len(b) {
		s.Err = fmt.Errorf("read the film at byte %d of %d: %w", at, s.Size, err)
		return nil
	}
	return b
}

// Bytes returns the bytes between two offsets, or none if they are not all there. It is for large tables,
// which it reads at once and does not keep.
func (s *Scanner) Bytes(at, end int64) []byte {
	if at < 0 || end <= at || end > s.Size || end-at > MaxTables-s.tables || s.Err != nil {
		return nil
	}
	s.tables += end - at
	return s.read(at, end-at)
}

// Head returns the bytes between two offsets, shortened to limit.
func (s *Scanner) Head(at, end, limit int64) []byte {
	b := make([]byte, max(0, min(end-at, limit)))
	return b[:s.ReadFull(b, at)]
}

// Text returns the text between two offsets, cleaned by CleanText.
func (s *Scanner) Text(at, end int64) string { return CleanText(string(s.Head(at, end, MaxText))) }

// CleanText returns valid UTF-8 of at most MaxText bytes, which ends before the first zero byte of text.
func CleanText(text string) string {
	text, _, _ = strings.Cut(text[:min(len(text), MaxText)], "\x00")
	return strings.TrimSpace(strings.ToValidUTF8(text, ""))
}
