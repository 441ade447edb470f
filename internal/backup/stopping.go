package backup

import (
	"context"
	"errors"
	"time"
)

// stopTimeout is how long the copy at a stop may take. Service managers and Docker kill a node that needs more than a minute.
const stopTimeout = 20 * time.Second

// CopyBeforeStopping makes a copy if the newest one lacks urgent changes. It follows a Run that has ended without an error, and
// ignores the end of ctx. Without Telegram, it saves the copy only at home.
func (s *Scheduler) CopyBeforeStopping(ctx context.Context, reachesTelegram bool) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
	defer cancel()
	if err := s.saveLastChanges(ctx, reachesTelegram); err != nil {
		s.o.Log.Warn("the newest backup in the storage channel lacks the last changes: start this node again before you restore it", "err", err)
	}
}

func (s *Scheduler) saveLastChanges(ctx context.Context, reachesTelegram bool) (err error) {
	if unsaved, err := s.o.Catalog.UnsavedChanges(ctx); err != nil || unsaved == 0 {
		return err
	}
	if s.state, err = s.o.Catalog.BackupState(ctx); err != nil || len(s.state.Copies) == 0 { // without a copy, no restore can undo them
		return err
	}
	now := time.Now()
	if !s.own.since.IsZero() { // Telegram's time is known since the login, also while the bot is offline
		if now, err = s.o.Now(ctx); err != nil {
			return err
		}
	}
	if !reachesTelegram || s.own.since.IsZero() || now.Before(s.wait) {
		s.homeAt = time.Time{}
		s.copyAtHome(ctx, now, false, true)
		return errNotPosted
	}
	s.checkList(ctx)
	if s.outdated != nil || s.IsComparing() || s.Status().Yielding || s.isBehind() {
		return nil
	}
	return s.saveChanges(ctx, func() error { return s.makeCopy(ctx, now) })
}

var errNotPosted = errors.New("the main bot cannot post now, so only DATA_DIR/backups has them")
