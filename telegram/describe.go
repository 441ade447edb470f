package telegram

import (
	"context"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/telegram/internal/tgconv"
)

// Describe returns the details of the file in a storage message, such as its name and size, and
// when the message was sent. It returns the same kinds of errors as Fetch.
func (p *Pool) Describe(ctx context.Context, message int32) (m teleplay.Media, sent time.Time, err error) {
	err = p.withAnyHelper(ctx, message, func(ctx context.Context, h *botClient) (err error) {
		m, sent, err = h.describe(ctx, message)
		return err
	})
	return m, sent, err
}

// describe reads a storage message with this bot and returns the details of its file. It also
// remembers where Telegram keeps the file, so that a later download need not read the message
// again.
func (b *botClient) describe(ctx context.Context, message int32) (teleplay.Media, time.Time, error) {
	list, err := b.readMessages(ctx, message)
	if err != nil {
		b.applyError(methodGetMessages, b.lane(0), err)
		return teleplay.Media{}, time.Time{}, err
	}
	for _, m := range list {
		msg, ok := m.(*tg.Message)
		if !ok || msg.ID != int(message) {
			continue
		}
		d, err := b.connector.storedDocument(ctx, msg)
		if err != nil {
			return teleplay.Media{}, time.Time{}, err
		}
		b.documents.add(message, d)
		return *tgconv.MediaOf(msg), time.Unix(int64(msg.Date), 0).UTC(), nil
	}
	return teleplay.Media{}, time.Time{}, errpolicy.ErrNoFile
}
