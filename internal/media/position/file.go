package position

import (
	"bytes"
	"fmt"
	"io"
	"slices"
)

const (
	windowSize = 64 << 10 // bytes of one read; a segment of a JPEG fits
	maxBlock   = 16 << 20 // bytes of one block of metadata; a larger one is overwritten whole
	maxWork    = 96 << 20 // bytes of metadata, and samples, together, which a hostile file can repeat
	maxPatches = 1 << 20  // a camera's sensors write a few pieces each second
	maxDepth   = 4        // of files inside files
	patchGap   = 32       // bytes between two changes that cost less than another patch
)

// span is the bytes of the file between two offsets.
type span struct{ at, end int64 }

func (s span) size() int64 { return s.end - s.at }

// after returns the span without its first n bytes.
func (s span) after(n int64) span { return span{min(s.at+n, s.end), s.end} }

// file collects the patches of a file. After an error all its bytes appear to be zeros, so only loops check err.
type file struct {
	r       io.ReaderAt
	size    int64
	err     error // the first one
	patches Patches

	window   []byte // the bytes of the last read
	windowAt int64
	work     int64 // see maxWork
	depth    int   // of the file that is being read
}

func (f *file) fail(err error) {
	if f.err == nil {
		f.err = err
	}
}

// spend counts work, and reports whether the search has failed.
func (f *file) spend(work int64) (failed bool) {
	if f.work += work; f.work > maxWork {
		f.fail(ErrDamaged)
	}
	return f.err != nil
}

func (f *file) readAt(b []byte, at int64) {
	if n, err := f.r.ReadAt(b, at); n < len(b) {
		f.fail(fmt.Errorf("read byte %d of %d: %w", at+int64(n), f.size, err))
	}
}

// view returns the bytes from an offset: at least n, unless the file ends. They are valid until the next call.
func (f *file) view(at, n int64) []byte {
	if at < 0 || at >= f.size || f.err != nil {
		return nil
	}
	if at < f.windowAt || min(at+n, f.size) > f.windowAt+int64(len(f.window)) {
		length := int(min(windowSize, f.size-at))
		f.window, f.windowAt = slices.Grow(f.window[:0], length)[:length], at
		f.readAt(f.window, at)
	}
	return f.window[at-f.windowAt:]
}

// peek returns a copy of n bytes, at most windowSize. Those after the end of the file are zeros.
func (f *file) peek(at, n int64) []byte {
	b := make([]byte, n)
	copy(b, f.view(at, n))
	return b
}

// load returns a copy of a block of metadata.
func (f *file) load(s span) []byte {
	if f.spend(s.size()) {
		return nil
	}
	if s.size() <= windowSize {
		return f.peek(s.at, s.size())
	}
	b := make([]byte, s.size())
	f.readAt(b, s.at)
	return b
}

// index returns the offset of the first of these marks in s, or the end of s. A mark has at most 16 bytes.
func (f *file) index(s span, marks ...[]byte) int64 {
	const longest = 16
	for at := s.at; at < s.end && f.err == nil; {
		b := f.view(at, 2*longest)
		b = b[:min(int64(len(b)), s.end-at)]
		last, found := at+int64(len(b)) == s.end, len(b)
		for _, mark := range marks {
			if i := bytes.Index(b[:min(len(b), found+len(mark))], mark); i >= 0 {
				found = min(found, i)
			}
		}
		if last || found < len(b)-longest {
			return at + int64(found)
		}
		at += int64(len(b) - longest)
	}
	return s.end
}

func (f *file) add(p Patch) {
	if len(f.patches) == maxPatches {
		f.fail(ErrDamaged)
	} else if p.at < p.end {
		f.patches = append(f.patches, p)
	}
}

// write overwrites the bytes from an offset.
func (f *file) write(at int64, data []byte) { f.add(Patch{at, at + int64(len(data)), data}) }

// zeroUnread overwrites a span with zeros, and does not read it.
func (f *file) zeroUnread(s span) {
	if n := len(f.patches); n > 0 && f.patches[n-1].data == nil && f.patches[n-1].end == s.at {
		s.at, f.patches = f.patches[n-1].at, f.patches[:n-1]
	}
	f.add(Patch{at: max(s.at, 0), end: min(s.end, f.size)})
}

// zero overwrites a span with zeros. Padding, which is zeros already, needs no patch.
func (f *file) zero(s span) {
	if s.size() > windowSize || (s.size() > 0 && len(bytes.TrimLeft(f.peek(s.at, s.size()), "\x00")) > 0) {
		f.zeroUnread(s)
	}
}

// edit lets clean change a block of metadata, which may lie in several pieces.
func (f *file) edit(clean func([]byte), pieces ...span) {
	var before []byte
	for _, s := range pieces {
		if int64(len(before))+s.size() > maxBlock {
			for _, s := range pieces {
				f.zeroUnread(s)
			}
			return
		}
		before = append(before, f.load(s)...)
	}
	if f.err != nil {
		return
	}
	after := slices.Clone(before)
	clean(after)
	for _, s := range pieces {
		f.writeChanges(s.at, before[:s.size()], after[:s.size()])
		before, after = before[s.size():], after[s.size():]
	}
}

func (f *file) writeChanges(at int64, before, after []byte) {
	for i := 0; i < len(after); i++ {
		if before[i] == after[i] {
			continue
		}
		first, last := i, i
		for ; i < len(after) && i <= last+patchGap; i++ {
			if before[i] != after[i] {
				last = i
			}
		}
		f.write(at+int64(first), slices.Clone(after[first:last+1]))
		i = last
	}
}
