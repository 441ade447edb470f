package catalog

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/uploads"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// CanSwitchChannel returns the error with which SwitchChannel would refuse a channel.
func (d *DB) CanSwitchChannel(ctx context.Context, channel int64) error {
	return d.DB.Read(ctx, "check a new storage channel", func(t *store.Tx) error {
		_, err := isNewChannel(t, channel)
		return err
	})
}

// SwitchChannel makes a channel the current storage channel, unless it is that already. The files keep their posts until
// Tx.MovePost gives them new ones. Nothing may use the storage channel meanwhile, because all message ids change their meaning.
//
// It fails with ErrConflict for an earlier storage channel (former_channel) and for an attached one (channel_attached).
func (d *DB) SwitchChannel(ctx context.Context, channel int64) error {
	return d.DB.Write(ctx, "change the storage channel", func(t *store.Tx) error {
		if isNew, err := isNewChannel(t, channel); err != nil || !isNew {
			return err
		}
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		for _, statement := range leaveChannel {
			t.ResetTimeout()
			if _, err := t.Exec(statement); err != nil {
				return err
			}
		}
		if _, err := t.Exec(`DELETE FROM channel_candidates WHERE channel = $1`, channel); err != nil {
			return err
		}
		if err := uploads.ForgetPosts(t); err != nil {
			return err
		}
		return t.NoteUrgentIf(t.Exec(`INSERT INTO later_channels (id, channel) VALUES ((SELECT count(*) + 1 FROM later_channels), $1)`, channel))
	})
}

// leaveChannel forgets what is valid only in the current storage channel.
var leaveChannel = []string{
	`INSERT INTO left_posts SELECT ` + store.CurrentChannel + `, message FROM channel_deletes WHERE true ON CONFLICT DO NOTHING`,
	`DELETE FROM channel_deletes`,
	`UPDATE postponed_files SET after_post = 0`,
	`UPDATE backups SET list_post = 0, copy_posts = '[]', made_at = NULL, rebuilt_to = 0, other_list = 0`,
	`DELETE FROM post_round`,
	// If the channel is attached, that ends, and its files move like the others. A detaching that has begun continues.
	`DELETE FROM attached_channels WHERE channel = ` + store.CurrentChannel + ` AND NOT detached AND folder_id IS NOT NULL`,
	`DELETE FROM attached_posts WHERE channel = ` + store.CurrentChannel + ` AND channel NOT IN (SELECT channel FROM attached_channels)`,
}

// isNewChannel returns false for the current storage channel, and fails if the library cannot move to the channel.
func isNewChannel(t *store.Tx, channel int64) (bool, error) {
	storage, err := t.Storage()
	switch {
	case err != nil:
		return false, err
	case storage.First == 0:
		return false, teleplay.Fail(teleplay.ErrConflict, "", "The library has no storage channel yet. Start its node once.")
	case channel == storage.Current():
		return false, nil
	case storage.Has(channel):
		return false, teleplay.Fail(teleplay.ErrConflict, "former_channel", "The library has left this channel and cannot return to it. Create a new channel.")
	}
	attached, err := t.Exists(`SELECT 1 FROM attached_channels WHERE channel = $1`, channel)
	if attached {
		return false, teleplay.Fail(teleplay.ErrConflict, "channel_attached", "This channel is attached to the library. Create a new channel.")
	}
	return true, err
}
