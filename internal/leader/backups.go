package leader

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api"
)

// NewScheduler returns the scheduler for the backups of a library.
func NewScheduler(s *config.Settings, db *catalog.DB, mainBot *telegram.MainBot, log *slog.Logger) *backup.Scheduler {
	return backup.NewScheduler(backup.Options{
		Channel: backupChannel{mainBot}, Catalog: db,
		Settings: s.ForBackup(), Secrets: s.SecretsInBackup(), DataDir: string(s.DataDir), Node: s.Name(),
		Admins: func(ctx context.Context) ([]int64, error) { return Administrators(ctx, s, db) }, Now: mainBot.WaitServerTime, Log: log,
	})
}

func (p *ChannelParts) backupStatus(ctx context.Context) (api.BackupStatus, error) {
	// Read the status before the state. Otherwise a backup could finish in between, and appear neither as running nor as made.
	now := p.Backups.Status()
	state, err := p.leader.DB.BackupState(ctx)
	s := api.BackupStatus{
		RecoveryKey: backup.KeyOf(state).String(), Made: state.Made, Busy: now.Busy, ChangingKey: state.ChangingKey,
		Problem: cmp.Or(health.BackupProblem(now), health.OldKeyProblem(now)),
		Nodes:   p.leader.homeBackups.Nodes(state),
	}
	if now.Yielding {
		s.Problem = "Another machine runs this library, too. This one makes no backups until you stop one of them."
	}
	return s, err
}

// backUp starts a backup and waits for it. It returns nil only if the storage channel then has a backup that began after the call.
func (p *ChannelParts) backUp(ctx context.Context) error {
	backups := p.Backups
	since, err := p.Bot.WaitServerTime(ctx)
	if err != nil {
		return err
	}
	backups.CopyNow()
	for backups.Status().Busy {
		if err := sleep.For(ctx, 100*time.Millisecond); err != nil {
			return err
		}
	}
	if state, err := p.leader.DB.BackupState(ctx); err != nil || !state.Made.Before(since.Truncate(time.Millisecond)) {
		return err
	}
	return teleplay.Fail(teleplay.ErrUnavailable, "", cmp.Or(health.BackupProblem(backups.Status()), "The storage channel has no new backup yet."))
}

// announceTimeout is the timeout of announceMove. It is short, because the storage channel that the library leaves may have been deleted.
const announceTimeout = 3 * time.Second

// announceMove writes the id of the next storage channel into the list of backups that is pinned in the current one. A
// restore that starts from the old channel can then find the new one.
func (p *ChannelParts) announceMove(ctx context.Context, channel int64) {
	ctx, cancel := context.WithTimeout(ctx, announceTimeout)
	defer cancel()
	err := p.Backups.AnnounceMove(ctx, channel)
	if e, ok := errors.AsType[*teleplay.Error](err); ok && e.Retry > 0 && e.Retry < announceTimeout && sleep.For(ctx, e.Retry) == nil {
		err = p.Backups.AnnounceMove(ctx, channel)
	}
	if err != nil {
		p.leader.o.Log.Warn("the old storage channel does not name the new one yet: keep its id with the recovery key", "channel", channel, "err", err)
	}
}

// announceEarlierMoves edits the pinned list of backups in each former storage channel, so that it names the next channel.
// announceMove tries that during a move, but may fail. A failed edit is retried with backoff, unless the main bot has lost its rights there.
func (p *ChannelParts) announceEarlierMoves(ctx context.Context) {
	from := p.storage.First
	for _, to := range p.storage.Later {
		for pause := announceTimeout; sleep.For(ctx, pause) == nil; pause = min(4*pause, time.Hour) {
			state, err := p.leader.DB.BackupState(ctx)
			if err == nil {
				err = p.Bot.EditPinnedIn(ctx, from, func(list teleplay.Post) string { return backup.MovedText(list, state, to) })
			}
			if err == nil || p.Bot.CheckIn(ctx, from).LacksRights {
				break
			}
			p.leader.o.Log.Debug("naming the new storage channel in the old one failed, retrying", "err", err)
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

// runBackups runs the backup scheduler until ctx ends. On a normal shutdown, it then makes a last backup if the newest one lacks urgent changes.
func (p *ChannelParts) runBackups(ctx context.Context) error {
	err := p.Backups.Run(ctx)
	if behind, ok := errors.AsType[backup.BehindError](err); ok {
		behind.Restored = p.restored
		return behind
	} else if err != nil {
		return err
	}
	l, cause := p.leader, context.Cause(ctx)
	select {
	case <-l.DB.Lost():
		return nil
	default:
	}
	continues := errors.Is(cause, errSwitched) || errors.Is(cause, api.ErrRestart)
	isOutdated := errors.Is(cause, backup.ErrSuperseded) || l.o.Cluster.Generations.Latest() > l.Generation
	if !continues && !isOutdated {
		p.Backups.CopyBeforeStopping(ctx, p.Bot.Ready())
	}
	return nil
}
