// Package position takes the place where a photo or a video was made out of its bytes. It only overwrites, so the
// size of the file and all offsets stay, and each range can be cleaned alone while it is sent.
//
// Metadata that it understands loses only its coordinates and names of places. Metadata that it does not understand,
// such as a maker's own blocks, is overwritten whole. Pictures and sound never change.
package position

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"slices"
	"sort"
	"unsafe"

	"github.com/teleplay/teleplay/internal/media/container"
)

var (
	// ErrUnknownFormat means that the file is none of JPEG, HEIC, AVIF, PNG, WebP, GIF, BMP, MP4, MOV and 3GP.
	ErrUnknownFormat = errors.New("positions cannot be found in this format")
	// ErrDamaged means that the file may have a position that cannot be overwritten.
	ErrDamaged = errors.New("not all positions can be found in this file")
)

// Patch replaces the bytes between two offsets.
type Patch struct {
	at, end int64
	data    []byte // nil stands for zeros
}

// Patches are sorted, and do not overlap.
type Patches []Patch

// Find returns the changes that take all positions out of a file, whose format it knows by its bytes. It reads a
// JPEG or a GIF whole, because metadata can follow the picture, and of other files only the headers and metadata.
// An error is ErrUnknownFormat, ErrDamaged or that of r.
func Find(r io.ReaderAt, size int64) (Patches, error) {
	f := &file{r: r, size: size}
	whole := span{0, size}
	switch head := f.peek(0, 20); {
	case bytes.HasPrefix(head, jpegStart):
		f.rest(span{f.jpeg(whole), size})
	case bytes.HasPrefix(head, pngStart):
		f.rest(span{f.png(whole), size})
	case string(head[:4]) == "RIFF" && string(head[8:12]) == "WEBP":
		f.rest(span{f.webp(whole), size})
	case string(head[:4]) == "GIF8":
		f.gif(whole)
	case string(head[:2]) == "BM" && string(head[15:18]) == "\x00\x00\x00": // a bitmap has no metadata
	case container.IsMP4(string(head[4:8])) && string(head[8:12]) != "crx ": // Canon's raw photos are in such boxes too
		f.rest(span{f.mp4(whole), size})
	default:
		f.fail(ErrUnknownFormat)
	}
	if f.err != nil {
		return nil, f.err
	}
	return tidy(f.patches)
}

// tidy sorts patches, and joins zeros that touch each other.
func tidy(found Patches) (Patches, error) {
	slices.SortFunc(found, func(a, b Patch) int { return cmp.Compare(a.at, b.at) })
	var all Patches
	for _, p := range found {
		if len(all) == 0 {
			all = append(all, p)
			continue
		}
		switch last := &all[len(all)-1]; {
		case p.at <= last.end && p.data == nil && last.data == nil:
			last.end = max(last.end, p.end)
		case p.at >= last.end:
			all = append(all, p)
		case p.at != last.at || !bytes.Equal(p.data, last.data): // two pictures may share their metadata, but only whole
			return nil, ErrDamaged
		}
	}
	return all, nil
}

// from returns the patches that end after an offset.
func (p Patches) from(off int64) Patches {
	return p[sort.Search(len(p), func(i int) bool { return p[i].end > off }):]
}

// Apply changes b, which has the bytes of the file from the offset off.
func (p Patches) Apply(b []byte, off int64) {
	end := off + int64(len(b))
	for _, patch := range p.from(off) {
		if patch.at >= end {
			return
		}
		at := max(patch.at, off)
		part := b[at-off : min(patch.end, end)-off]
		if patch.data == nil {
			clear(part)
		} else {
			copy(part, patch.data[at-patch.at:])
		}
	}
}

// Touch reports whether Apply would write to the n bytes from the offset off.
func (p Patches) Touch(off, n int64) bool {
	rest := p.from(off)
	return n > 0 && len(rest) > 0 && rest[0].at < off+n
}

// Size returns the bytes of memory that the patches take.
func (p Patches) Size() int {
	size := cap(p) * int(unsafe.Sizeof(Patch{}))
	for _, patch := range p {
		size += len(patch.data)
	}
	return size
}
