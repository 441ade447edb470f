package telegram

import (
	"context"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
)

// Thumb returns the largest suitable thumbnail of the file in the post with this number: a JPEG of at most
// 640 × 640 px and 64 KiB. It returns nil without an error if Telegram has none. Its errors are of
// the same kinds as those of Fetch.
func (p *Pool) Thumb(ctx context.Context, message int32) (b []byte, err error) {
	err = p.withAnyHelper(ctx, message, func(ctx context.Context, h *botClient, post locatedPost) (err error) {
		b, err = p.thumbFrom(ctx, h, post)
		return err
	})
	return b, err
}

// thumbFrom downloads the thumbnail of a file through one helper bot.
func (p *Pool) thumbFrom(ctx context.Context, h *botClient, post locatedPost) (b []byte, err error) {
	err = p.download(ctx, h, post, func(l *lane, d *document) (err error) {
		switch {
		case d.Thumb == nil:
		case d.Thumb.Bytes != nil:
			b = d.Thumb.Bytes
		default:
			request := &tg.UploadGetFileRequest{Precise: true, Location: d.Thumb.Location, Limit: tgconv.MaxThumbBytes}
			b, err = fetchBytes(ctx, l, urgentTimeout, request, d.Thumb.Length)
		}
		if tgconv.IsJPEG(b) {
			d.worked.Store(true)
		}
		return err
	})
	if !tgconv.IsJPEG(b) {
		return nil, err
	}
	return b, nil
}
