package main

import (
	"context"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/backup"
	"github.com/teleplay/teleplay/bot"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/upload"
)

const backupFailed = "The last backup of the library has failed, and the node tries again every 15 minutes. The log has the cause. Check the free space in DATA_DIR, and the bot's rights in the storage channel."

func (l *leaderTasks) backupStatus(ctx context.Context) (api.BackupStatus, error) {
	now := l.backups.Status() // it is read first, so that a finished backup has its time
	state, err := l.db.BackupState(ctx)
	s := api.BackupStatus{RecoveryKey: backup.KeyOf(state).String(), Made: state.Made, Busy: now.Busy}
	switch {
	case now.Yielding:
		s.Problem = "Another machine runs this library, too. This one makes no backups until you stop one of them."
	case now.Failed:
		s.Problem = backupFailed
	}
	return s, err
}

// soleStorage is the storage channel as the bot uses it. While the library has two leaders, none of them
// deletes files, and the one that has started later stores none. Its bot handles them when the other one has stopped.
type soleStorage struct {
	bot.Storage
	backups *backup.Scheduler
}

var errYielding = teleplay.Fail(teleplay.ErrUnavailable, "other_leader", "Another machine runs this library, too.").After(30 * time.Second)

func (s soleStorage) Store(ctx context.Context, chat int64, message int32, document, random int64) (teleplay.Stored, error) {
	if s.backups.Status().Yielding {
		return teleplay.Stored{}, errYielding
	}
	return s.Storage.Store(ctx, chat, message, document, random)
}

func (s soleStorage) StoreAlbum(ctx context.Context, chat int64, list []teleplay.Forward) (map[int64]teleplay.Stored, error) {
	if s.backups.Status().Yielding {
		return nil, errYielding
	}
	return s.Storage.StoreAlbum(ctx, chat, list)
}

// Delete waits until this leader knows that it is the only one. An old machine that starts again may have files in
// its trash that the other one still needs.
func (s soleStorage) Delete(ctx context.Context, messages []int32) ([]int32, error) {
	for !s.backups.Status().Alone {
		if pause(ctx, time.Second); ctx.Err() != nil {
			return nil, ctx.Err()
		}
	}
	return s.Storage.Delete(ctx, messages)
}

// soleUploads is the storage channel as uploads use it. Like soleStorage, it posts no files on the later of two leaders.
type soleUploads struct {
	upload.Channel
	backups *backup.Scheduler
}

func (s soleUploads) PostDocument(ctx context.Context, u teleplay.ResumableUpload) (teleplay.Stored, error) {
	if s.backups.Status().Yielding {
		return teleplay.Stored{}, errYielding
	}
	return s.Channel.PostDocument(ctx, u)
}
