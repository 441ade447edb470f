package channels

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// SetAccess stores the fields Title, Refusal and CheckedScan of a channel. It changes no file.
func (cs *Channels) SetAccess(ctx context.Context, c attach.Followed) error {
	return cs.DB.Write(ctx, "store the state of an attached channel", func(t *store.Tx) error {
		if err := noteRefusal(t, c); err != nil {
			return err
		}
		_, err := t.Exec(`UPDATE attached_channels SET title = $2, refusal = $3, checked_scan = $4 WHERE id = $1`,
			c.ID, c.Title, string(c.Refusal), c.CheckedScan)
		return err
	})
}

// noteRefusal remembers since when a channel is lost, and whether it has forbidden saving until then.
func noteRefusal(t *store.Tx, c attach.Followed) error {
	_, err := t.Exec(`UPDATE attached_channels SET lost_at = CASE WHEN $2 THEN coalesce(lost_at, $3) END,
		forbids_saving = ($4 OR $2 AND forbids_saving) WHERE id = $1`, c.ID, c.Refusal == attach.NoAccess, sqldb.Time(t.Now), c.Refusal == attach.Protected)
	return err
}

// Available fails as whereabouts.Map.CheckPlaying does. It must be fast, because each request for a part of a film calls it.
// Nothing forbids reading a stored file, so its download says whether its channel refuses it.
func (cs *Channels) Available(ctx context.Context, f teleplay.File) error {
	if !f.Address.Attached {
		return nil
	}
	m, err := cs.DB.Whereabouts(ctx)
	if err != nil {
		return err
	}
	return m.CheckPlaying(f)
}

// FloodWait returns what SetFloodWait has stored last; zero = nothing.
func (cs *Channels) FloodWait(ctx context.Context) (w attach.FloodWait, err error) {
	err = cs.DB.Read(ctx, "read the flood wait for channels", func(t *store.Tx) error {
		return t.Row(`SELECT (SELECT ends_at FROM channel_flood_wait), EXISTS (SELECT 1 FROM channel_flood_wait WHERE for_posts)`).
			Scan((*sqldb.Time)(&w.End), &w.ForPosts)
	})
	return w, err
}

// SetFloodWait stores a wait for the next leader.
func (cs *Channels) SetFloodWait(ctx context.Context, w attach.FloodWait) error {
	return store.Exec(ctx, cs.DB, "store the flood wait for channels", `INSERT INTO channel_flood_wait VALUES (1, $1, $2)
		ON CONFLICT (id) DO UPDATE SET ends_at = excluded.ends_at, for_posts = excluded.for_posts`, sqldb.Time(w.End), w.ForPosts)
}
