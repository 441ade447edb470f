package telegram

import (
	"bytes"
	"context"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/wire"
)

// download runs a request for the file of a post through one helper bot, without the scheduler.
// It tries again as long as Pool.canRetry returns true.
func (p *Pool) download(ctx context.Context, h *botClient, post locatedPost, request func(*lane, *document) error) error {
	failures := new(botFailures)
	for {
		d, err := h.resolve(ctx, post)
		if err != nil {
			h.applyError(methodGetMessages, h.lane(0), err)
			return err
		}
		changed, sent, l := p.nextChange(), time.Now(), h.lane(d.DC)
		if end := (loginTransfer{h, d.DC}).waitEnd(); !end.IsZero() {
			return errpolicy.BusyError{Until: end}
		}
		if err = h.noteDownloadError(post, request(l, d)); err == nil {
			return nil
		}
		if p.applyError(h, l, sent, err) {
			select {
			case <-changed:
				continue
			case <-ctx.Done():
				return err
			}
		}
		p.mu.Lock()
		retry := p.canRetry(failures, h, post, d, err, time.Now())
		p.mu.Unlock()
		if !retry {
			return err
		}
	}
}

// fetchBytes sends one request for bytes of a file. length is how many the response must have.
func fetchBytes(ctx context.Context, l *lane, timeout time.Duration, request *tg.UploadGetFileRequest, length int) ([]byte, error) {
	got := make(chan []byte, 1) // this channel needs a buffer, because the response may arrive after the time limit
	decoder := &wire.PartDecoder{
		Length: length,
		Put:    func(b []byte) { got <- bytes.Clone(b) },
		Frames: &l.connector.frames,
	}
	err := l.call(ctx, timeout, request, decoder)
	if err != nil {
		return nil, err
	}
	return <-got, nil
}
