package leader

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
)

// openGeneration acquires the leader's lease, opens the catalog, and returns it with the library's generation, a number that grows
// at each restore. The lease's epoch, a number that grows with each new leader, must be at least the generation. The generation is
// stored in the catalog, so if the epoch turns out too low, openGeneration closes the catalog and retries with a higher epoch.
func openGeneration(ctx context.Context, o Options, trustedTime func() time.Time) (db *catalog.DB, generation uint64, err error) {
	s := o.Settings
	for {
		db, err = catalog.Lead(ctx, catalog.Options{
			URL:         s.CatalogURL(),
			Allowed:     s.People().Allows,
			TrashLife:   time.Duration(s.TrashDays),
			TrustedTime: trustedTime,
			Holder:      cmp.Or(o.Cluster.Self, s.Name()),
			LeaseFile:   filepath.Join(string(s.DataDir), config.LeaseFile),
			KnownEpoch:  func() uint64 { return max(o.Cluster.KnownEpoch(), generation) },
			Log:         o.Log,
		})
		if err != nil {
			return nil, 0, err
		}
		db.ProcessMemory = config.MemoryLimit()
		if generation, err = readGeneration(ctx, db, o); err == nil && db.Epoch() >= generation {
			return db, generation, nil
		}
		if err := errors.Join(err, db.Close()); err != nil {
			return nil, 0, err
		}
	}
}

// readGeneration returns the library's generation, a number that grows at each restore from a backup. If the library was just restored, it
// first assigns a new number. It fails with backup.SupersededError if the database is outdated, because this node has seen a higher generation.
func readGeneration(ctx context.Context, db *catalog.DB, o Options) (uint64, error) {
	own, err := db.Lineage(ctx)
	switch latest := o.Cluster.Generations.Latest(); {
	case err != nil:
		return 0, err
	case own.Provisional:
		err = db.BeginGeneration(ctx, max(latest, o.Cluster.KnownEpoch()), telegramTime(ctx, o.Bots.Options), false)
	case own.Generation >= latest:
		return own.Generation, nil
	case own.ListKey == nil: // the database has no library yet
		err = db.AdoptGeneration(ctx, latest)
	default:
		return 0, backup.SupersededError{Generation: latest}
	}
	if err != nil {
		return 0, err
	}
	own, err = db.Lineage(ctx)
	return own.Generation, err
}

// clockTimeout is the timeout for asking Telegram for the current time.
const clockTimeout = 5 * time.Second

// telegramTime returns the time by Telegram's clock, or the zero time if Telegram does not answer. It does not fall back
// to the machine's clock, which may be years ahead.
func telegramTime(ctx context.Context, o telegram.Options) time.Time {
	ctx, cancel := context.WithTimeout(ctx, clockTimeout)
	defer cancel()
	skew, err := telegram.Skew(ctx, o)
	if err != nil {
		return time.Time{}
	}
	return time.Now().Add(skew)
}

// trustedTime returns the time by Telegram's clock, which the catalog uses to expire files in the trash. It returns the zero
// time, so that nothing expires, while this leader cannot read the list of backups pinned in the storage channel. Only that list
// shows whether the library was restored elsewhere. After such a restore, files in this leader's trash could still be in use.
func (p *ChannelParts) trustedTime() time.Time {
	if !p.Backups.KnowsList() {
		return time.Time{}
	}
	return p.Bot.ServerTime()
}

// listTimeout limits how long the chat bot and uploads wait until the storage channel's pinned list of backups has first been read.
// The wait is limited, because the bot must also work while that channel is unreachable.
const listTimeout = 10 * time.Second

// watchListWithHelpers returns an error, which stops this leader, if it finds that the library was restored elsewhere. Such a restore
// shows in the list of backups pinned in the storage channel. But if the restore uses another bot or a new token, this leader's main
// bot can lose its access to that list. So while the main bot cannot read the list, this function polls it with the helper bots.
func (p *ChannelParts) watchListWithHelpers(ctx context.Context) error {
	for pause := listTimeout; sleep.For(ctx, pause) == nil; pause = time.Minute {
		if p.Backups.KnowsList() {
			continue
		}
		state, stateErr := p.leader.DB.BackupState(ctx)
		own, err := p.leader.DB.Lineage(ctx)
		if errors.Join(stateErr, err) != nil || state.List == 0 {
			continue
		}
		if listed := backup.ListedGeneration(p.leader.o.Bots.Pool.ReadPost(ctx, p.storage.Current(), state.List), own); listed > own.Generation {
			return backup.SupersededError{Generation: listed}
		}
	}
	return nil
}

// runChatBot runs the chat bot. After a restore, the old and the new leader must not both answer messages and store files,
// so it first waits for two things. The backup scheduler must have checked that the library was not restored elsewhere;
// this wait ends after listTimeout at the latest. And any leader from before the last restore must have stopped.
func (p *ChannelParts) runChatBot(ctx context.Context) error {
	// Wait until the bot has logged in. The error is ignored, because the bot handles a failed login itself.
	_, _ = p.Bot.WaitServerTime(ctx)
	select {
	case <-p.Backups.Checked():
	case <-time.After(listTimeout):
	case <-ctx.Done():
	}
	for p.leader.earlierLeads() && ctx.Err() == nil {
		sleep.For(ctx, 200*time.Millisecond)
	}
	if ctx.Err() != nil {
		return nil
	}
	return p.chatBot.Run(ctx)
}

// earlierLeads reports whether a node of the cluster is still running as the leader with a database from before the library's last restore.
func (l *Leader) earlierLeads() bool { return l.o.Cluster.Generations.EarlierLeader().ID != "" }
