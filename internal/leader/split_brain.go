package leader

import (
	"cmp"
	"context"
	"time"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// splitBrainGuard protects the storage channel during a split brain, that is, while the library has two leaders. Neither leader deletes
// files then. The leader that started later also posts no files. Files that people send to its bot wait until the other leader has stopped.
type splitBrainGuard struct {
	bot     *telegram.MainBot
	backups *backup.Scheduler
}

// ErrYielding is returned during a split brain by the leader that started later, which must not post files.
var ErrYielding = wording.Fail(teleplay.ErrUnavailable, "other_leader", texts.New("Another machine runs this library, too.")).After(30 * time.Second)

// mayPost returns an error if this leader must not post files. That is so if another leader of the library started earlier
// and is still running, or if the storage channel is full, is public or has auto-delete on.
func (g splitBrainGuard) mayPost(ctx context.Context) error {
	// At the start, the backup scheduler checks whether another copy of the catalog has posted files that this catalog lacks.
	// It looks only at posts after this catalog's newest file, so a post before that check would hide those files.
	select {
	case <-g.backups.Checked():
	case <-time.After(listTimeout):
	case <-ctx.Done():
	}
	if g.backups.IsComparing() {
		return cluster.ErrStarting
	}
	if g.backups.Status().Yielding {
		return ErrYielding
	}
	return cmp.Or(g.backups.CheckRoom(ctx), g.bot.CheckSafety(ctx, 0))
}

// confirmed takes the result of posting files, and returns it unchanged unless the library may have been restored on another machine.
// In that case it returns an error, because the restored library could lack the new files.
func confirmed[T any](ctx context.Context, backups *backup.Scheduler, stored T, err error) (none T, _ error) {
	if err != nil {
		return stored, err
	}
	if err := backups.CheckAfterPosting(ctx); err != nil {
		return none, err
	}
	return stored, nil
}

func (g splitBrainGuard) storeFile(ctx context.Context, chat int64, f teleplay.Forward) (teleplay.Stored, error) {
	if err := g.mayPost(ctx); err != nil {
		return teleplay.Stored{}, err
	}
	stored, err := g.bot.StoreFile(ctx, chat, f)
	return confirmed(ctx, g.backups, stored, err)
}

// guardedStorage wraps the chat bot's access to the storage channel with the checks of splitBrainGuard.
type guardedStorage struct {
	bot.Storage
	splitBrainGuard
	leader *Leader
}

func (s guardedStorage) StoreAlbum(ctx context.Context, chat int64, list []teleplay.Forward) (map[int64]teleplay.Stored, error) {
	if err := s.mayPost(ctx); err != nil {
		return nil, err
	}
	stored, err := s.Storage.StoreAlbum(ctx, chat, list)
	return confirmed(ctx, s.backups, stored, err)
}

// Delete deletes posts from the storage channel.
// It first waits until this node is certainly the only leader, because an outdated leader could delete files that the other leader still needs.
// If the catalog has cancelled all pending deletions during the wait, Delete deletes nothing but reports the given messages as deleted.
func (s guardedStorage) Delete(ctx context.Context, messages []int32) ([]int32, error) {
	for !s.backups.Status().Alone || s.leader.earlierLeads() {
		if sleep.For(ctx, time.Second) != nil {
			return nil, ctx.Err()
		}
	}
	if err := s.backups.CheckBeforeDeleting(ctx); err != nil {
		return nil, err
	}
	due, err := s.leader.DB.ChannelDeletes(ctx, len(messages))
	if err != nil {
		return nil, err
	} else if len(due) == 0 {
		return messages, nil
	}
	return s.Storage.Delete(ctx, due)
}

// guardedUploads wraps the uploads' access to the storage channel with the checks of splitBrainGuard.
type guardedUploads struct {
	receiver.Channel
	splitBrainGuard
}

// SaveParts rejects an upload at its first piece if the channel is full, public or auto-deleting, so that nobody sends a whole file in vain.
func (s guardedUploads) SaveParts(ctx context.Context, u teleplay.ResumableUpload, data []byte) error {
	if u.Received == 0 {
		if err := cmp.Or(s.backups.CheckRoom(ctx), s.bot.CheckSafety(ctx, time.Minute)); err != nil {
			return err
		}
	}
	return s.Channel.SaveParts(ctx, u, data)
}

func (s guardedUploads) PostDocument(ctx context.Context, u teleplay.ResumableUpload) (teleplay.Stored, error) {
	if err := s.mayPost(ctx); err != nil {
		return teleplay.Stored{}, err
	}
	stored, err := s.Channel.PostDocument(ctx, u)
	return confirmed(ctx, s.backups, stored, err)
}

// guardedReposts wraps the mover's access to the storage channel with the checks of splitBrainGuard.
type guardedReposts struct {
	repost.Telegram
	splitBrainGuard
}

func (s guardedReposts) Post(ctx context.Context, d repost.Draft, caption string) (int32, error) {
	if err := s.mayPost(ctx); err != nil {
		return 0, err
	}
	return s.Telegram.Post(ctx, d, caption)
}
