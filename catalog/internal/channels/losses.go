package channels

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// TellLoss stores the alarm for the person who has attached a channel, unless they have got one since the last EndLoss.
func (cs *Channels) TellLoss(ctx context.Context, c attach.Followed, write func(*texts.Language) teleplay.Outgoing) error {
	return cs.DB.Write(ctx, "tell a person about a lost channel", func(t *store.Tx) error {
		n, err := t.Exec(`UPDATE attached_channels SET loss_told = true WHERE id = $1 AND NOT loss_told AND NOT detached`, c.ID)
		if err != nil || n == 0 {
			return err
		}
		return t.NotifyViewer(c.Person, write)
	})
}

// EndLoss stores that a channel can be read again.
func (cs *Channels) EndLoss(ctx context.Context, id int32) error {
	return store.Exec(ctx, cs.DB, "end the alarm about a channel", `UPDATE attached_channels SET loss_told = false WHERE id = $1`, id)
}
