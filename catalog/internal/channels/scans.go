package channels

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// Rescan asks for a new scan of a user's channel, which replaces one that has not ended.
func (cs *Channels) Rescan(ctx context.Context, user, id int32) error {
	return cs.DB.Write(ctx, "ask for a scan", func(t *store.Tx) error {
		if _, err := channelOf(t, user, id); err != nil {
			return err
		}
		return rescan(t, id)
	})
}

func rescan(t *store.Tx, id int32) error {
	_, err := t.Exec(`UPDATE attached_channels SET scan = scan + 1, scanned = 0, scan_end = 0,
		folder_name = (SELECT name FROM folders WHERE id = folder_id) WHERE id = $1`, id)
	return err
}

// advance stores how far a channel has been read after a batch.
func advance(t *store.Tx, c channel, b attach.Batch) error {
	if b.Reread.First > 0 {
		_, err := t.Exec(`UPDATE attached_channels SET outdated_posts = $2 WHERE id = $1`, c.ID, b.Reread.First-1)
		return err
	}
	if b.PTS != c.PTS {
		if _, err := t.Exec(`UPDATE attached_channels SET pts = $2 WHERE id = $1`, c.ID, b.PTS); err != nil {
			return err
		}
	}
	if b.Rescan {
		return rescan(t, c.ID)
	}
	if b.Scan != c.Scan {
		return nil
	}
	_, err := t.Exec(`UPDATE attached_channels SET scanned = $2, scan_end = $3 WHERE id = $1`, c.ID, b.Scanned, b.ScanEnd)
	if err != nil || b.Scanned < b.ScanEnd {
		return err
	}
	_, err = t.Exec(`UPDATE attached_channels SET ended_scan = scan, scanned_at = $2 WHERE id = $1`, c.ID, sqldb.Time(t.Now))
	if err != nil || c.EndedScan > 0 || b.Summary == nil {
		return err
	}
	scanned, err := counted(t, c.User, c.ID)
	if err != nil {
		return err
	}
	return t.NotifyViewer(c.Person, func(l *texts.Language) teleplay.Outgoing { return b.Summary(l, scanned) })
}
