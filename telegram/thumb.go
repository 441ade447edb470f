package telegram

import (
	"bytes"
	"context"

	"github.com/gotd/td/telegram/thumbnail"
	"github.com/gotd/td/tg"
)

// thumb is a thumbnail of a file. It has at most 640 × 640 px and 64 KiB.
type thumb struct {
	location tg.InputFileLocationClass // where to download the thumbnail; nil = the message contained it, and bytes holds it
	length   int
	bytes    []byte
}

const (
	maxThumbSide  = 640
	maxThumbBytes = 64 << 10
)

// Thumb returns the largest suitable thumbnail of the file in a storage message: a JPEG of at most
// 640 × 640 px and 64 KiB. It returns nil without an error if Telegram has none. Its errors are of
// the same kinds as those of Fetch.
func (p *Pool) Thumb(ctx context.Context, message int32) (b []byte, err error) {
	err = p.withAnyHelper(ctx, message, func(ctx context.Context, h *botClient) (err error) {
		b, err = p.thumbFrom(ctx, h, message)
		return err
	})
	return b, err
}

// thumbFrom downloads the thumbnail of a file through one helper bot.
func (p *Pool) thumbFrom(ctx context.Context, h *botClient, message int32) (b []byte, err error) {
	err = p.download(ctx, h, message, func(l *lane, d *document) (err error) {
		switch {
		case d.thumb == nil:
		case d.thumb.bytes != nil:
			b = d.thumb.bytes
		default:
			request := &tg.UploadGetFileRequest{Precise: true, Location: d.thumb.location, Limit: maxThumbBytes}
			b, err = fetchBytes(ctx, l, urgentTimeout, request, d.thumb.length)
		}
		if isJPEG(b) {
			d.worked.Store(true)
		}
		return err
	})
	if !isJPEG(b) {
		return nil, err
	}
	return b, nil
}

func bestThumb(sizes []tg.PhotoSizeClass, location func(string) tg.InputFileLocationClass) *thumb {
	var best photoSize
	for _, s := range sizes {
		p, ok := photoSizeOf(s)
		if ok && p.w <= maxThumbSide && p.h <= maxThumbSide && p.size > 0 && p.size <= maxThumbBytes && p.w*p.h > best.w*best.h {
			best = p
		}
	}
	switch {
	case best.size == 0:
		return nil
	case best.bytes != nil:
		return &thumb{bytes: best.bytes, length: best.size}
	}
	return &thumb{location: location(best.kind), length: best.size}
}

// placeholder returns the tiny JPEG that Telegram puts into a message as a preview of its picture
// or video. It returns nil if there is none.
func placeholder(sizes []tg.PhotoSizeClass) []byte {
	for _, s := range sizes {
		if s, ok := s.(*tg.PhotoStrippedSize); ok {
			if b, err := thumbnail.Expand(s.Bytes); err == nil && isJPEG(b) {
				return b
			}
		}
	}
	return nil
}

func isJPEG(b []byte) bool { return bytes.HasPrefix(b, []byte{0xFF, 0xD8, 0xFF}) }
