package channels

import (
	"context"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// SetAccess stores the fields Title, Refusal and CheckedScan of a channel. It changes no file.
func (cs *Channels) SetAccess(ctx context.Context, c attach.Followed) error {
	return cs.DB.Write(ctx, "store the state of an attached channel", func(t *store.Tx) error {
		_, err := t.Exec(`UPDATE attached_channels SET title = $2, refusal = $3, checked_scan = $4 WHERE id = $1`,
			c.ID, c.Title, string(c.Refusal), c.CheckedScan)
		return err
	})
}

var refusalTexts = map[attach.State]texts.Message{
	attach.NoAccess: texts.New(
		"This file is in a Telegram channel that TelePlay can no longer read. " +
			"The bot and the person who has attached the channel must be administrators there."),
	attach.Protected: texts.New(
		"This file is in a Telegram channel that forbids saving its content. The channel's owner can turn off \"Restrict Saving Content\"."),
}

// Available fails with ErrUnavailable channel_unavailable while the channel of an attached file is lost or protected.
func (cs *Channels) Available(ctx context.Context, f teleplay.File) error {
	return cs.AvailableOr(ctx, f, func() bool { return false })
}

// AvailableOr is Available, but a lost channel is no obstacle if playsFromHome returns true.
// It must be fast, because each request for a part of a film calls it.
func (cs *Channels) AvailableOr(ctx context.Context, f teleplay.File, playsFromHome func() bool) error {
	if !f.Address.Attached {
		return nil
	}
	refusal, err := cs.refusals.Read(ctx, cs.DB, "read the state of a file's channel", f.Address, func(t *store.Tx) (s attach.State, err error) {
		err = t.Row(`SELECT coalesce(max(c.refusal), '') FROM attached_channels c JOIN attached_posts p ON p.channel = c.channel
			WHERE c.channel = $1 AND p.message = $2 AND p.number <> 0`, f.Address.Channel, f.Address.Message).Scan(&s)
		return s, err
	})
	if err != nil || refusal == "" || refusal == attach.NoAccess && playsFromHome() {
		return err
	}
	return wording.Fail(teleplay.ErrUnavailable, attach.ErrUnavailable.Code, refusalTexts[refusal]).After(time.Minute)
}

// FloodWait returns what SetFloodWait has stored last; zero = nothing.
func (cs *Channels) FloodWait(ctx context.Context) (w attach.FloodWait, err error) {
	err = cs.DB.Read(ctx, "read the flood wait for channels", func(t *store.Tx) error {
		return t.Row(`SELECT (SELECT ends_at FROM channel_flood_wait), EXISTS (SELECT 1 FROM channel_flood_wait WHERE for_posts)`).
			Scan((*sqldb.Time)(&w.End), &w.ForPosts)
	})
	return w, err
}

// SetFloodWait stores until when no channel may be read.
func (cs *Channels) SetFloodWait(ctx context.Context, w attach.FloodWait) error {
	return cs.DB.Write(ctx, "store the flood wait for channels", func(t *store.Tx) error {
		_, err := t.Exec(`INSERT INTO channel_flood_wait VALUES (1, $1, $2)
			ON CONFLICT (id) DO UPDATE SET ends_at = excluded.ends_at, for_posts = excluded.for_posts`, sqldb.Time(w.End), w.ForPosts)
		return err
	})
}
