package server

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/server/apiparts"
	"github.com/teleplay/teleplay/internal/server/botparts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// NewScheduler returns the scheduler for the backups of a library.
func NewScheduler(s *config.Settings, db *catalog.DB, mainBot *telegram.MainBot, log *slog.Logger) *backup.Scheduler {
	return backup.NewScheduler(backup.Options{
		Channel: backupChannel{mainBot}, Catalog: db,
		Settings: s.ForBackup(), Secrets: s.SecretsInBackup(), DataDir: string(s.DataDir), Node: s.Name(),
		Admins: func(ctx context.Context) ([]int64, error) { return Administrators(ctx, s, db) }, Now: mainBot.WaitServerTime, Log: log,
	})
}

// backupProblem says why the last backup has failed; "" = it has not.
func backupProblem(s backup.Status) string {
	return textIf(s.Failed, "The last backup of the library has failed. "+s.Cause+" The node tries again by itself.")
}

// oldKeyProblem says why a change of the recovery key is not complete; "" = nothing has failed.
func oldKeyProblem(s backup.Status) string {
	return textIf(s.OldKeyCause != "", "The old recovery key may still open backups in the storage channel. "+s.OldKeyCause+" The node tries again by itself.")
}

func (l *LeaderTasks) backupStatus(ctx context.Context) (apiparts.BackupStatus, error) {
	now := l.Backups.Status() // it is read first, so that a finished backup has its time
	state, err := l.DB.BackupState(ctx)
	s := apiparts.BackupStatus{
		RecoveryKey: backup.KeyOf(state).String(), Made: state.Made, Busy: now.Busy, ChangingKey: state.ChangingKey,
		Problem: cmp.Or(backupProblem(now), oldKeyProblem(now)),
	}
	if l.o.NodesWithBackup != nil {
		s.Nodes = l.o.NodesWithBackup(state)
	}
	if now.Yielding {
		s.Problem = "Another machine runs this library, too. This one makes no backups until you stop one of them."
	}
	return s, err
}

// backUp asks for a backup, and returns nil when the storage channel has one that was begun after the call.
func (l *LeaderTasks) backUp(ctx context.Context) error {
	backups := l.Backups
	since, err := l.bot.WaitServerTime(ctx)
	if err != nil {
		return err
	}
	backups.CopyNow()
	for backups.Status().Busy {
		if err := sleep.For(ctx, 100*time.Millisecond); err != nil {
			return err
		}
	}
	if state, err := l.DB.BackupState(ctx); err != nil || !state.Made.Before(since.Truncate(time.Millisecond)) {
		return err
	}
	return teleplay.Fail(teleplay.ErrUnavailable, "", cmp.Or(backupProblem(backups.Status()), "The storage channel has no new backup yet."))
}

// announceTimeout is how long a move waits for the old channel, which may be gone.
const announceTimeout = 3 * time.Second

// announceMove leaves the id of the next storage channel in the present one, for a restore.
func (l *LeaderTasks) announceMove(ctx context.Context, channel int64) {
	ctx, cancel := context.WithTimeout(ctx, announceTimeout)
	defer cancel()
	err := l.Backups.AnnounceMove(ctx, channel)
	if e, ok := errors.AsType[*teleplay.Error](err); ok && e.Retry > 0 && e.Retry < announceTimeout && sleep.For(ctx, e.Retry) == nil {
		err = l.Backups.AnnounceMove(ctx, channel)
	}
	if err != nil {
		l.o.Log.Warn("the old storage channel does not name the new one yet: keep its id with the recovery key", "channel", channel, "err", err)
	}
}

// announceEarlierMoves does what announceMove has not done, in each former channel in which the main bot may still edit.
func (l *LeaderTasks) announceEarlierMoves(ctx context.Context) {
	from := l.storage.First
	for _, to := range l.storage.Later {
		for pause := announceTimeout; sleep.For(ctx, pause) == nil; pause = min(4*pause, time.Hour) {
			state, err := l.DB.BackupState(ctx)
			if err == nil {
				err = l.bot.EditPinnedIn(ctx, from, func(p teleplay.Post) string { return backup.MovedText(p, state, to) })
			}
			if err == nil || l.bot.CheckIn(ctx, from).LacksRights {
				break
			}
			l.o.Log.Debug("naming the new storage channel in the old one failed, retrying", "err", err)
		}
		from = to
	}
}

// keyChanger lets the API change the recovery key.
type keyChanger struct {
	settings *config.Settings
	backups  *backup.Scheduler
}

func (c keyChanger) NewKey() (key string, secrets []string) {
	return backup.NewKey(int64(c.settings.Channel)).String(), c.settings.SecretsInBackup()
}

func (c keyChanger) ChangeKey(ctx context.Context, text string) error {
	key, err := backup.ParseKey(text)
	if err != nil {
		return err
	}
	return c.backups.ChangeKey(ctx, key)
}

// soleStorage is the storage channel as the bot uses it. While the library has two leaders, none of them
// deletes files, and the one that has started later stores none. Its bot handles them when the other one has stopped.
type soleStorage struct {
	botparts.Storage
	leader *LeaderTasks
}

var ErrYielding = wording.Fail(teleplay.ErrUnavailable, "other_leader", texts.New("Another machine runs this library, too.")).After(30 * time.Second)

// mayPost fails if this leader must post no file: because it is the later of two, or because the channel is full or not safe.
func mayPost(ctx context.Context, b *telegram.MainBot, backups *backup.Scheduler) error {
	if backups.Status().Yielding {
		return ErrYielding
	}
	return cmp.Or(backups.CheckRoom(ctx), b.CheckSafety(ctx, 0))
}

func (s soleStorage) StoreAlbum(ctx context.Context, chat int64, list []teleplay.Forward) (map[int64]teleplay.Stored, error) {
	if err := mayPost(ctx, s.leader.bot, s.leader.Backups); err != nil {
		return nil, err
	}
	return s.Storage.StoreAlbum(ctx, chat, list)
}

// soleStoreFile returns MainBot.StoreFile with the checks of soleStorage.
func soleStoreFile(b *telegram.MainBot, backups *backup.Scheduler) func(context.Context, int64, teleplay.Forward) (teleplay.Stored, error) {
	return func(ctx context.Context, chat int64, f teleplay.Forward) (teleplay.Stored, error) {
		if err := mayPost(ctx, b, backups); err != nil {
			return teleplay.Stored{}, err
		}
		return b.StoreFile(ctx, chat, f)
	}
}

// Delete waits until this leader knows that it is the only one. An old machine that starts again may have files in
// its trash that the other one still needs. If the catalog has dropped the deletions meanwhile, they count as done.
func (s soleStorage) Delete(ctx context.Context, messages []int32) ([]int32, error) {
	l := s.leader
	for !l.Backups.Status().Alone || l.o.EarlierLeads() {
		if sleep.For(ctx, time.Second) != nil {
			return nil, ctx.Err()
		}
	}
	if err := l.Backups.CheckBeforeDeleting(ctx); err != nil {
		return nil, err
	}
	due, err := l.DB.ChannelDeletes(ctx, len(messages))
	if err != nil {
		return nil, err
	} else if len(due) == 0 {
		return messages, nil
	}
	return s.Storage.Delete(ctx, due)
}

// soleUploads is the storage channel as uploads use it. Like soleStorage, it posts no files on the later of two leaders.
type soleUploads struct {
	receiver.Channel
	bot     *telegram.MainBot
	backups *backup.Scheduler
}

// SaveParts refuses the first piece if the channel is full or not safe, so that nobody sends a whole file in vain.
func (s soleUploads) SaveParts(ctx context.Context, u teleplay.ResumableUpload, data []byte) error {
	if u.Received == 0 {
		if err := cmp.Or(s.backups.CheckRoom(ctx), s.bot.CheckSafety(ctx, time.Minute)); err != nil {
			return err
		}
	}
	return s.Channel.SaveParts(ctx, u, data)
}

func (s soleUploads) PostDocument(ctx context.Context, u teleplay.ResumableUpload) (teleplay.Stored, error) {
	if err := mayPost(ctx, s.bot, s.backups); err != nil {
		return teleplay.Stored{}, err
	}
	return s.Channel.PostDocument(ctx, u)
}
