package tgconv

import (
	"bytes"

	"github.com/gotd/td/telegram/thumbnail"
	"github.com/gotd/td/tg"
)

// Thumb is a thumbnail of a file. It has at most 640 × 640 px and 64 KiB.
type Thumb struct {
	Location tg.InputFileLocationClass // where to download the thumbnail; nil = the message contained it, and Bytes holds it
	Length   int
	Bytes    []byte
}

// A larger picture does not count as a thumbnail.
const (
	maxThumbSide  = 640
	MaxThumbBytes = 64 << 10
)

// photoSize is one size in which Telegram offers a photo or thumbnail.
type photoSize struct {
	kind       string
	w, h, size int
	bytes      []byte // content of the photo or thumbnail, if the message contained it; otherwise nil
}

func photoSizeOf(s tg.PhotoSizeClass) (photoSize, bool) {
	switch s := s.(type) {
	case *tg.PhotoSize:
		return photoSize{s.Type, s.W, s.H, s.Size, nil}, true
	case *tg.PhotoSizeProgressive:
		if n := len(s.Sizes); n > 0 {
			return photoSize{s.Type, s.W, s.H, s.Sizes[n-1], nil}, true
		}
	case *tg.PhotoCachedSize:
		return photoSize{s.Type, s.W, s.H, len(s.Bytes), s.Bytes}, true
	}
	return photoSize{}, false
}

// largest returns the largest of the sizes in which a photo can be downloaded. It ignores small
// pictures that the message itself contains.
func largest(sizes []tg.PhotoSizeClass) (best photoSize, ok bool) {
	for _, s := range sizes {
		if p, is := photoSizeOf(s); is && p.bytes == nil && (!ok || p.w*p.h > best.w*best.h) {
			best, ok = p, true
		}
	}
	return best, ok
}

func bestThumb(sizes []tg.PhotoSizeClass, location func(string) tg.InputFileLocationClass) *Thumb {
	var best photoSize
	for _, s := range sizes {
		p, ok := photoSizeOf(s)
		if ok && p.w <= maxThumbSide && p.h <= maxThumbSide && p.size > 0 && p.size <= MaxThumbBytes && p.w*p.h > best.w*best.h {
			best = p
		}
	}
	switch {
	case best.size == 0:
		return nil
	case best.bytes != nil:
		return &Thumb{Bytes: best.bytes, Length: best.size}
	}
	return &Thumb{Location: location(best.kind), Length: best.size}
}

// noLocation is for callers of bestThumb that only want to know whether a file has a thumbnail.
func noLocation(string) tg.InputFileLocationClass { return nil }

// placeholder returns the tiny JPEG that Telegram puts into a message as a preview of its picture
// or video. It returns nil if there is none.
func placeholder(sizes []tg.PhotoSizeClass) []byte {
	for _, s := range sizes {
		if s, ok := s.(*tg.PhotoStrippedSize); ok {
			if b, err := thumbnail.Expand(s.Bytes); err == nil && IsJPEG(b) {
				return b
			}
		}
	}
	return nil
}

// IsJPEG reports whether b begins like a JPEG.
func IsJPEG(b []byte) bool { return bytes.HasPrefix(b, []byte{0xFF, 0xD8, 0xFF}) }
