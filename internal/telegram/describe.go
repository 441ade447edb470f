package telegram

import (
	"context"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Describe returns the details of the file in the post with this number, such as its name and size, and
// when the message was sent. It returns the same kinds of errors as Fetch.
func (p *Pool) Describe(ctx context.Context, message int32) (m teleplay.Media, sent time.Time, err error) {
	err = p.withAnyHelper(ctx, message, func(ctx context.Context, h *botClient, post locatedPost) (err error) {
		m, sent, err = h.describe(ctx, post)
		return err
	})
	return m, sent, err
}

// describe reads a post with this bot and returns the details of its file. It also
// remembers where Telegram keeps the file, so that a later download need not read the message
// again.
func (b *botClient) describe(ctx context.Context, post locatedPost) (teleplay.Media, time.Time, error) {
	list, err := b.readPosts(ctx, post)
	if err != nil {
		b.applyError(methodGetMessages, b.lane(0), err)
		return teleplay.Media{}, time.Time{}, err
	}
	msg, ok := messageOf(post, list).(*tg.Message)
	if !ok {
		return teleplay.Media{}, time.Time{}, errpolicy.ErrEmptyPost
	}
	d, err := b.connector.documentOf(ctx, post, msg)
	if err != nil {
		return teleplay.Media{}, time.Time{}, err
	}
	b.documents.add(post, d)
	return *tgconv.MediaOf(msg), time.Unix(int64(msg.Date), 0).UTC(), nil
}
