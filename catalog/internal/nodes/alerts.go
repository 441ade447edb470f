package nodes

import (
	"context"
	"encoding/json"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/health/alerts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Alerts returns what SetAlerts has stored last, or the zero value.
func (n Nodes) Alerts(ctx context.Context) (s alerts.State, err error) {
	text, err := store.ReadValue[string](ctx, n.DB, "read the known problems", `SELECT COALESCE((SELECT state FROM alerts), '{}')`)
	if err == nil {
		err = json.Unmarshal([]byte(text), &s)
	}
	return s, err
}

// SetAlerts stores the state, and a message that the bot must send to these chats.
func (n Nodes) SetAlerts(ctx context.Context, s alerts.State, chats []int64, m teleplay.Outgoing) error {
	text, err := json.Marshal(s)
	if err != nil {
		return err
	}
	return n.DB.Write(ctx, "store the known problems", func(t *store.Tx) error {
		for _, chat := range chats {
			if err := t.AddNotice(chat, store.StoredReply{Reply: &m}); err != nil {
				return err
			}
		}
		_, err := t.Exec(`INSERT INTO alerts VALUES (1, $1) ON CONFLICT (id) DO UPDATE SET state = excluded.state`, string(text))
		return err
	})
}
