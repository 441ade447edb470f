package receiver

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	partSize = teleplay.UploadPartSize
	// The build fails unless the parts of the hash are those that go to Telegram.
	_ = uint(partSize-fingerprint.PartSize) + uint(fingerprint.PartSize-partSize)
	// partsLife is the pause after which the parts of an upload count as lost. Telegram keeps each part for
	// minutes to hours, and names only one missing part at a time.
	partsLife = 2 * time.Hour
	// maxExpired is how many parts of a segment are asked for again before the whole segment is.
	maxExpired = 3
)

// state is an upload whose Segments are filled in, and whose Parts are those that the catalog lacks. Offsets are those in the whole file.
type state struct{ teleplay.ResumableUpload }

func newState(stored teleplay.ResumableUpload) *state {
	u := &state{stored}
	u.Segments, u.Parts = cloneSegments(stored.Segments), nil
	if len(u.Segments) == 0 {
		for i := range (u.Size-1)/u.segmentSize() + 1 {
			u.Segments = append(u.Segments, teleplay.UploadSegment{Random: u.Random + 2*i})
		}
		u.Segments[0].Document = u.Document
		for offset := int64(0); offset+partSize <= u.Received && u.File == 0; offset += partSize {
			u.add(offset)
		}
	}
	for i, s := range u.Segments {
		if u.Idle > partsLife && s.Document.ID == 0 && len(s.Parts) > 0 {
			u.restart(i)
		}
	}
	return u
}

func cloneSegments(segments []teleplay.UploadSegment) []teleplay.UploadSegment {
	segments = slices.Clone(segments)
	for i := range segments {
		segments[i].Parts = slices.Clone(segments[i].Parts)
	}
	return segments
}

// snapshot returns a copy of the upload for the catalog.
func (u *state) snapshot() teleplay.ResumableUpload {
	c := u.status().ResumableUpload
	c.Segments, c.Parts = cloneSegments(u.Segments), slices.Clone(u.Parts)
	if len(c.Segments) == 1 {
		c.Random, c.Document = c.Segments[0].Random, c.Segments[0].Document
	}
	return c
}

func (u *state) segmentSize() int64 { return cmp.Or(u.SegmentSize, u.Size) }

// segmentAt returns the index of the segment with a byte.
func (u *state) segmentAt(offset int64) int { return int(offset / u.segmentSize()) }

func (u *state) segmentRange(i int) teleplay.Range {
	start := int64(i) * u.segmentSize()
	return teleplay.Range{Start: start, Length: min(u.segmentSize(), u.Size-start)}
}

// bit returns the segment with a byte, and the place of the byte's part in Parts.
func (u *state) bit(offset int64) (s *teleplay.UploadSegment, index int, mask byte) {
	part := offset % u.segmentSize() / partSize
	return &u.Segments[u.segmentAt(offset)], int(part / 8), 1 << (part % 8)
}

// has reports whether Telegram has the part with a byte.
func (u *state) has(offset int64) bool {
	s, index, mask := u.bit(offset)
	return u.File != 0 || s.Document.ID != 0 || (index < len(s.Parts) && s.Parts[index]&mask != 0)
}

// add records that Telegram has a part.
func (u *state) add(offset int64) {
	if u.has(offset) {
		return
	}
	s, index, mask := u.bit(offset)
	s.Parts = append(s.Parts, make([]byte, max(0, index+1-len(s.Parts)))...)
	s.Parts[index] |= mask
}

// expire records that Telegram asks for a part of segment i again.
func (u *state) expire(i, part int) {
	in := u.segmentRange(i)
	if u.Segments[i].Expired >= maxExpired || u.Segments[i].Document.ID != 0 || part < 0 || int64(part) > (in.Length-1)/partSize {
		u.restart(i)
		return
	}
	s, index, mask := u.bit(in.Start + int64(part)*partSize)
	s.Parts[index] &^= mask
	s.Expired++
}

// restart forgets all parts of segment i. Telegram accepts a random id only once, so the segment gets one that no
// other segment has had. It stays odd, and so never becomes 0.
func (u *state) restart(i int) {
	u.Segments[i] = teleplay.UploadSegment{Random: u.Segments[i].Random + 2*int64(len(u.Segments))}
}

// isFull reports whether Telegram has all parts of segment i.
func (u *state) isFull(i int) bool {
	in := u.segmentRange(i)
	for offset := in.Start; offset < in.End(); offset += partSize {
		if !u.has(offset) {
			return false
		}
	}
	return true
}

// next returns a segment that can be joined or else one that can be posted, because only parts expire; -1 = there
// is none.
func (u *state) next() int {
	for i, s := range u.Segments {
		if s.Document.ID == 0 && u.isFull(i) {
			return i
		}
	}
	return slices.IndexFunc(u.Segments, func(s teleplay.UploadSegment) bool { return s.Document.ID != 0 && s.Message == 0 })
}

func (u *state) postsLeft() int {
	return slicesx.Count(u.Segments, func(s teleplay.UploadSegment) bool { return s.Message == 0 && u.File == 0 })
}

// hasWork reports whether a segment can be joined or posted, or the file can be added.
func (u *state) hasWork() bool { return u.File == 0 && (u.postsLeft() == 0 || u.next() >= 0) }

func (u *state) status() Status {
	s := Status{ResumableUpload: u.ResumableUpload, Offset: u.Size, PostsLeft: u.postsLeft()}
	lacks := func(start, end int64) {
		if n := len(s.Missing); n > 0 && s.Missing[n-1].End() == start {
			s.Missing[n-1].Length += end - start
		} else {
			s.Missing = append(s.Missing, teleplay.Range{Start: start, Length: end - start})
		}
	}
	for i, segment := range u.Segments {
		in := u.segmentRange(i)
		switch {
		case u.File != 0 || segment.Document.ID != 0:
		case len(segment.Parts) == 0:
			lacks(in.Start, in.End())
		default:
			for offset := in.Start; offset < in.End(); offset += partSize {
				if !u.has(offset) {
					lacks(offset, min(offset+partSize, u.Size))
				}
			}
		}
	}
	if len(s.Missing) > 0 {
		s.Offset = s.Missing[0].Start
	} else if u.File == 0 {
		s.Offset--
	}
	s.Received, s.Segments, s.Parts = s.Offset, nil, nil
	if u.File == 0 {
		s.Received -= s.Received % partSize
	}
	return s
}

// segment returns segment i as an upload of its own, for the Channel.
func (u *state) segment(i int) teleplay.ResumableUpload {
	c := u.ResumableUpload
	c.Size, c.Received, c.Random, c.Document = u.segmentRange(i).Length, 0, u.Segments[i].Random, u.Segments[i].Document
	c.SegmentSize, c.Segments, c.Parts = 0, nil, nil
	if count := len(u.Segments); count > 1 {
		c.Name, c.MIME = fmt.Sprintf("%s.%03d", u.Name, i+1), ""
		c.Segment = teleplay.SegmentPlace{Number: i + 1, Count: count, Set: u.Random}
	}
	return c
}

// partKey names a part of an upload. A segment that begins again gets other keys.
type partKey struct{ random, offset int64 }

// partKey returns the key of the part that begins at an offset.
func (u *state) partKey(offset int64) partKey {
	return partKey{u.Segments[u.segmentAt(offset)].Random, offset}
}
