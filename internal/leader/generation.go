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

// openGeneration acquires the leader's lease and opens the catalog. A leader's epoch must be at least the library's generation,
// which is known only once the catalog is open. If the epoch is too low, it closes the catalog and tries again with a higher one.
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

// readGeneration returns the library's generation, and begins a new one if the library was just restored. It fails with
// backup.SupersededError if this node knows a later generation.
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

// clockTimeout is how long a new leader waits for Telegram's time.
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

// trustedTime returns Telegram's time, by which the catalog expires its trash. While this leader cannot read the pinned list of backups, it
// returns the zero time, so that nothing expires. Without the list, the leader cannot tell whether its database, and so its trash, is outdated.
func (p *ChannelParts) trustedTime() time.Time {
	if !p.Backups.KnowsList() {
		return time.Time{}
	}
	return p.Bot.ServerTime()
}

// listTimeout is how long the chat bot waits for the pinned list of backups before it starts anyway. The wait is limited, because
// the bot must also work while the storage channel is unreachable.
const listTimeout = 10 * time.Second

// watchListWithHelpers polls the pinned list of backups with the helper bots while the main bot cannot read it. The main bot may have lost its access because
// the library was restored elsewhere, with another bot or a new token. The list then names a later generation, and this function fails, which stops the leader.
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

// runChatBot runs the chat bot. It first waits until the pinned list was checked for a later generation, and until no leader of
// an earlier generation is running. Otherwise two bots would answer each message and store each file.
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

// earlierLeads reports whether a running node of the cluster still leads an earlier generation.
func (l *Leader) earlierLeads() bool { return l.o.Cluster.Generations.EarlierLeader().ID != "" }
