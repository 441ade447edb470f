package tasks

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/posts"
)

// Sample returns the first posts of up to n files that are spread over a channel, each time the same ones. It leaves out the
// trash, and attached files that are known to be missing.
func (c PostChecks) Sample(ctx context.Context, channel int64, n int) (sample []posts.Address, err error) {
	err = c.DB.Read(ctx, "choose some posts of a channel", func(t *store.Tx) error {
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		sample, err = store.List(t, func(s store.Scanner) (a posts.Address, err error) {
			a.Channel = channel
			err = s.Scan(&a.Message, &a.Attached)
			return a, err
		}, `SELECT message, attached FROM (
			SELECT channel_message_id AS message, attached FROM files WHERE `+store.FirstChannel+` = $1 AND NOT addressed AND deleted_at IS NULL
			UNION ALL SELECT a.message, a.attached FROM post_addresses a CROSS JOIN files f
				WHERE a.channel = $1 AND f.channel_message_id = a.number AND f.deleted_at IS NULL AND (NOT f.attached OR f.missing_at IS NULL)
			) p WHERE message > 0 ORDER BY message % 10007 * 6185 % 10007, message`+store.Limit(0, n), channel)
		return err
	})
	return sample, err
}
