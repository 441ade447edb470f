package teleplay

import (
	"iter"

	"github.com/teleplay/teleplay/internal/posts"
)

const (
	// MaxSegments is the largest number of posts that one file can have.
	MaxSegments = 256
	// SegmentSize is the size of the segments of an upload that is too large for one post.
	SegmentSize = 512 << 20
	// MaxSegmentedSize is the size of the largest file: 128 GiB.
	MaxSegmentedSize = MaxSegments * SegmentSize
)

// Segment is one of the posts that hold the bytes of a file. Each segment has its own
// chunks, so the last chunk of any segment may be short.
type Segment struct {
	Message  int32 // the post's number
	Document int64 // Telegram's id of the segment's content; 0 = unknown
	Size     int64
	Address  posts.Address `json:",omitzero"`
}

// Key returns the key of the segment's post.
func (s Segment) Key() posts.Key { return posts.Key{Number: s.Message, Tag: s.Address.Tag} }

// SegmentPlace says to which file a post belongs. The zero value means that the post has a whole file.
type SegmentPlace struct {
	Number int   // 1 = the first segment
	Count  int   // number of the file's segments
	Set    int64 // random and above 0; the same for all segments of the file
}

// Posts returns the segments of the file. A file with one post has one.
func (f File) Posts() []Segment {
	if len(f.Segments) > 0 {
		return f.Segments
	}
	return []Segment{{f.Message, f.Document, f.Size, f.Address}}
}

// PostNumbers returns the numbers of the posts of some segments.
func PostNumbers(segments []Segment) (numbers []int32) {
	for _, s := range segments {
		numbers = append(numbers, s.Message)
	}
	return numbers
}

// WithSegments returns the file with these segments, of which there must be at least one. It sets Message,
// Document, Address, Size and Segments.
func (f File) WithSegments(segments []Segment) File {
	f.Message, f.Document, f.Address = segments[0].Message, segments[0].Document, segments[0].Address
	f.Size, f.Segments = 0, nil
	for _, s := range segments {
		f.Size += s.Size
	}
	if len(segments) > 1 {
		f.Segments = segments
	}
	return f
}

// CheckSegments fails with ErrInvalid if no file can consist of these segments.
func CheckSegments(segments []Segment) error {
	var size int64
	seen := map[int32]bool{}
	for _, s := range segments {
		if !s.Key().Valid() || seen[s.Message] || s.Size <= 0 || s.Size > MaxFileSize {
			return Fail(ErrInvalid, "", "Each segment of a file needs a post of its own, with 1 byte to 4 GiB.")
		}
		seen[s.Message], size = true, size+s.Size
	}
	if len(segments) == 0 || len(segments) > MaxSegments || size > MaxSegmentedSize {
		return Fail(ErrInvalid, "", "A file can have 1 to 256 segments, with at most 128 GiB together.")
	}
	return nil
}

// FileChunk is a chunk, and its place in a file.
type FileChunk struct {
	ID     ChunkID
	Number int   // counted through all segments; 0 = the first chunk of the file
	Start  int64 // offset in the file of the chunk's first byte
	Size   int
}

// End returns the offset in the file of the first byte after the chunk.
func (c FileChunk) End() int64 { return c.Start + int64(c.Size) }

// Trim returns which bytes of the chunk are in a range of its file, as Range.Trim does.
func (c FileChunk) Trim(r Range) (from, to int) {
	lo, hi := max(r.Start, c.Start), min(r.End(), c.End())
	if hi <= lo {
		return 0, 0
	}
	return int(lo - c.Start), int(hi - c.Start)
}

// ChunkAt returns the chunk that has the byte at this offset, which must be in the file. Everything that reads a
// file finds its chunks with ChunkAt or Chunks.
func (f File) ChunkAt(offset int64) (c FileChunk) {
	segment := Segment{Message: f.Message, Size: f.Size, Address: f.Address}
	for _, segment = range f.Segments {
		if offset < c.Start+segment.Size {
			break
		}
		c.Start, c.Number = c.Start+segment.Size, c.Number+int((segment.Size+ChunkSize-1)/ChunkSize)
	}
	id := ChunkID{Message: segment.Message, Index: uint16((offset - c.Start) / ChunkSize), Tag: segment.Address.Tag}
	return FileChunk{id, c.Number + int(id.Index), c.Start + id.Offset(), id.Length(segment.Size)}
}

// Chunks returns the chunks of the file that overlap the range, in order.
func (f File) Chunks(r Range) iter.Seq[FileChunk] {
	return func(yield func(FileChunk) bool) {
		for offset := max(r.Start, 0); offset < min(r.End(), f.Size); {
			c := f.ChunkAt(offset)
			if c.End() <= offset || !yield(c) { // the first is true only if Size is more than the file's posts can have
				return
			}
			offset = c.End()
		}
	}
}

// Has reports whether the range is inside the file, and the file's posts can have so many bytes.
func (f File) Has(r Range) bool {
	var stored int64
	for _, s := range f.Posts() {
		if s.Size < 0 || s.Size > MaxFileSize {
			return false
		}
		stored += s.Size
	}
	return stored == f.Size && r.Start >= 0 && r.Length >= 0 && r.Length <= f.Size-r.Start
}
