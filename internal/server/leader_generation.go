package server

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
)

// openGeneration opens the catalog, with an epoch that is not below its generation.
func (l *LeaderTasks) openGeneration(ctx context.Context) error {
	for {
		if err := l.openCatalog(ctx); err != nil {
			return err
		}
		err := l.readGeneration(ctx)
		if err == nil && l.DB.Epoch() >= l.generation {
			return nil
		}
		if err := errors.Join(err, l.DB.Close()); err != nil {
			return err
		}
	}
}

// readGeneration sets l.generation. It begins one if the library was restored, and fails if this node knows a later one.
func (l *LeaderTasks) readGeneration(ctx context.Context) error {
	own, err := l.DB.Lineage(ctx)
	l.generation = own.Generation
	switch latest := l.o.Generation(); {
	case err != nil:
		return err
	case own.Provisional:
		err = l.DB.BeginGeneration(ctx, max(latest, l.o.KnownEpoch()), l.telegramTime(ctx), false)
	case own.Generation >= latest:
		return nil
	case own.ListKey == nil: // the database has no library yet
		err = l.DB.AdoptGeneration(ctx, latest)
	default:
		return backup.SupersededError{Generation: latest}
	}
	if err != nil {
		return err
	}
	own, err = l.DB.Lineage(ctx)
	l.generation = own.Generation
	return err
}

// telegramTime returns the zero time without the internet. The machine's clock is no substitute, because it may be years ahead.
func (l *LeaderTasks) telegramTime(ctx context.Context) time.Time {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	skew, err := telegram.Skew(ctx, l.o.Telegram)
	if err != nil {
		return time.Time{}
	}
	return time.Now().Add(skew)
}

// trustedTime implements catalog.Options.TrustedTime. It is unknown while this leader cannot read the list, so that no
// trash expires which the list would hold.
func (l *LeaderTasks) trustedTime() time.Time {
	if !l.Backups.KnowsList() {
		return time.Time{}
	}
	return l.bot.ServerTime()
}

// listTimeout is how long the bot waits for the pinned list. It must also answer while the channel does not.
const listTimeout = 10 * time.Second

// watchListWithHelpers fails if the list names a later generation while the main bot cannot read it. The restored library
// may have another main bot, or another token for it.
func (l *LeaderTasks) watchListWithHelpers(ctx context.Context) error {
	for pause := listTimeout; sleep.For(ctx, pause) == nil; pause = time.Minute {
		if l.Backups.KnowsList() {
			continue
		}
		state, stateErr := l.DB.BackupState(ctx)
		own, err := l.DB.Lineage(ctx)
		if errors.Join(stateErr, err) != nil || state.List == 0 {
			continue
		}
		if listed := backup.ListedGeneration(l.o.Pool.ReadPost(ctx, l.storage.Current(), state.List), own); listed > own.Generation {
			return backup.SupersededError{Generation: listed}
		}
	}
	return nil
}

// runChatBot starts the bot when the list has named no later generation, and no earlier one leads. Otherwise two bots
// would answer each message and store each file.
func (l *LeaderTasks) runChatBot(ctx context.Context) error {
	_, _ = l.bot.WaitServerTime(ctx) // the bot handles a failed login itself
	select {
	case <-l.Backups.Checked():
	case <-time.After(listTimeout):
	case <-ctx.Done():
	}
	for l.o.EarlierLeads() && ctx.Err() == nil {
		sleep.For(ctx, 200*time.Millisecond)
	}
	if ctx.Err() != nil {
		return nil
	}
	return l.chatBot.Run(ctx)
}
