package leader

import (
	"cmp"
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/server/botparts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// splitBrainGuard protects the storage channel while the library has two leaders. Neither deletes files, and the one that
// has started later stores none. Its bot handles them when the other leader has stopped.
type splitBrainGuard struct {
	bot     *telegram.MainBot
	backups *backup.Scheduler
}

// ErrYielding is the error of the later of two leaders.
var ErrYielding = wording.Fail(teleplay.ErrUnavailable, "other_leader", texts.New("Another machine runs this library, too.")).After(30 * time.Second)

// mayPost fails if this leader must post no file: because it is the later of two, or because the channel is full or not safe.
func (g splitBrainGuard) mayPost(ctx context.Context) error {
	if g.backups.Status().Yielding {
		return ErrYielding
	}
	return cmp.Or(g.backups.CheckRoom(ctx), g.bot.CheckSafety(ctx, 0))
}

func (g splitBrainGuard) storeFile(ctx context.Context, chat int64, f teleplay.Forward) (teleplay.Stored, error) {
	if err := g.mayPost(ctx); err != nil {
		return teleplay.Stored{}, err
	}
	return g.bot.StoreFile(ctx, chat, f)
}

// guardedStorage is the storage channel as the bot uses it.
type guardedStorage struct {
	botparts.Storage
	splitBrainGuard
	leader *Leader
}

func (s guardedStorage) StoreAlbum(ctx context.Context, chat int64, list []teleplay.Forward) (map[int64]teleplay.Stored, error) {
	if err := s.mayPost(ctx); err != nil {
		return nil, err
	}
	return s.Storage.StoreAlbum(ctx, chat, list)
}

// Delete waits until this leader knows that it is the only one. An old machine that starts again may have files in
// its trash that the other one still needs. If the catalog has dropped the deletions meanwhile, they count as done.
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

// guardedUploads is the storage channel as uploads use it.
type guardedUploads struct {
	receiver.Channel
	splitBrainGuard
}

// SaveParts refuses the first piece if the channel is full or not safe, so that nobody sends a whole file in vain.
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
	return s.Channel.PostDocument(ctx, u)
}

// guardedReposts is the storage channel as the mover uses it.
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
