package catalog

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/chat"
	"github.com/teleplay/teleplay/catalog/internal/logins"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/uploads"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// sweepEvery is how often Run deletes what has expired.
const sweepEvery = time.Minute

// Run calls Sweep once a minute, groups changed files into works, and preloads indexes. It returns nil when ctx ends or
// when this process is no longer the leader.
func (d *DB) Run(ctx context.Context) error {
	var running sync.WaitGroup
	defer running.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	running.Go(func() { d.RunGrouping(ctx) })
	running.Go(func() { d.runPreloading(ctx) })
	tick := time.NewTicker(sweepEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-d.Lost():
			return nil
		case <-tick.C:
			d.Sweep(ctx)
		}
	}
}

// Sweep deletes what has expired: login codes, login links, public links, and files and folders in the trash.
// It also drops cached data of inactive users, and calls Keeps.RecordEpisodes and News.Announce. It logs its errors.
func (d *DB) Sweep(ctx context.Context) {
	d.dropIdleCaches()
	if err := d.Keeps.RecordEpisodes(ctx); err != nil && ctx.Err() == nil {
		d.Log.Warn("recording new episodes of kept series failed, retrying in a minute", "err", err)
	}
	if err := d.News.Announce(ctx); err != nil && ctx.Err() == nil {
		d.Log.Warn("announcing new episodes failed, retrying in a minute", "err", err)
	}
	if err := d.SweepCodes(ctx); err != nil && ctx.Err() == nil {
		d.Log.Warn("deleting expired login codes and links failed, retrying in a minute", "err", err)
	}
	if err := d.SweepTrash(ctx); err != nil && ctx.Err() == nil {
		d.Log.Warn("deleting expired files from the trash failed, retrying in a minute", "err", err)
	}
}

// SweepCodes marks login codes whose time has passed as expired. It deletes login codes, login
// links, hashes of used Telegram login data, questions of the bot, uploads, opened files and public links that expired at
// least 10 minutes ago, responses to requests with an Idempotency-Key after a day, and app passwords,
// logins of other apps, the ids of shares and token IDs 48 hours after their end. Run calls SweepCodes once a minute.
func (d *DB) SweepCodes(ctx context.Context) error {
	return d.Write(ctx, "delete expired login codes and links", func(t *store.Tx) error {
		if err := logins.ExpireCodes(t); err != nil {
			return err
		}
		dead := sqldb.Time(t.Now.Add(-logins.EndedCodeKept))
		for _, table := range []string{"login_codes", "one_time_keys", "used_words", "dialogs", "links", "opened_files"} {
			if _, err := t.Exec(`DELETE FROM `+table+` WHERE expires_at <= $1`, dead); err != nil {
				return err
			}
		}
		if _, err := uploads.DropUploads(t, `expires_at <= $1`, dead); err != nil {
			return err
		}
		if _, err := t.Exec(`DELETE FROM postponed_files WHERE ` + chat.IsHandled); err != nil {
			return err
		}
		if _, err := t.Exec(`DELETE FROM app_passwords WHERE revoked_at <= $1`, sqldb.Time(t.Now.Add(-logins.RevokedPasswordKept))); err != nil {
			return err
		}
		if _, err := t.Exec(`DELETE FROM ended_shares WHERE revoked_at <= $1`, sqldb.Time(t.Now.Add(-store.EndedShareKept))); err != nil {
			return err
		}
		if _, err := t.Exec(`DELETE FROM replaced_token_ids WHERE replaced_at <= $1`, sqldb.Time(t.Now.Add(-logins.ReplacedTokenIDKept))); err != nil {
			return err
		}
		const remove = `DELETE FROM sessions WHERE kind = 'app' AND coalesce(revoked_at, CASE WHEN device_hash IS NULL THEN expires_at END) <= $1`
		if _, err := t.Exec(remove, sqldb.Time(t.Now.Add(-logins.EndedAppLoginKept))); err != nil {
			return err
		}
		_, err := t.Exec(`DELETE FROM answers WHERE created_at <= $1`, sqldb.Time(t.Now.Add(-store.AnswerLifetime)))
		return err
	})
}

// SweepTrash deletes files and folders for good that have been in the trash for Options.TrashLife.
// It also deletes the remaining rows of folders that users have deleted for good. It keeps the restored
// part of each trash, and tells its owner about it. Run calls SweepTrash once a minute.
//
// The clock of a small computer may be far ahead after a start, which would make everything in the
// trash expire. So SweepTrash uses the earlier one of two clocks, Options.Now and
// Options.TrustedTime. Nothing in the trash expires until TrustedTime knows the time.
func (d *DB) SweepTrash(ctx context.Context) error {
	before := store.PurgeAtOnce
	now, trusted := d.Now(), d.TrustedNow()
	if !trusted.IsZero() {
		if err := d.ConfirmTrashTimes(ctx, trusted); err != nil {
			return err
		}
		now = teleplay.Earlier(now, trusted)
		before = teleplay.Later(before, now.Add(-d.TrashLife))
	}
	return errors.Join(d.NotifyOfRestoredTrash(ctx), d.purgeExpired(ctx, before))
}

// purgeExpired deletes for good what went to the trash up to a time, without the restored parts of the trash.
func (d *DB) purgeExpired(ctx context.Context, before time.Time) error {
	type owner struct {
		id            int32
		restoredUntil time.Time
	}
	var owners []owner
	err := d.Read(ctx, "read trash", func(t *store.Tx) (err error) {
		owners, err = store.List(t, func(s store.Scanner) (o owner, err error) {
			err = s.Scan(&o.id, (*sqldb.Time)(&o.restoredUntil))
			return o, err
		}, `SELECT user_id, deleted_until FROM (SELECT user_id, deleted_at FROM files WHERE deleted_at <= $1 AND `+store.Expires+`
			UNION SELECT user_id, deleted_at FROM folders WHERE deleted_at <= $1) due
			LEFT JOIN restored_trash USING (user_id) WHERE deleted_until IS NULL OR deleted_at > deleted_until
			OR deleted_at <= $2 GROUP BY 1, 2 ORDER BY 1`, sqldb.Time(before), sqldb.Time(store.PurgeAtOnce))
		return err
	})
	for _, o := range owners {
		var e error
		if o.restoredUntil.IsZero() {
			e = d.Purge(ctx, o.id, store.BeforeAll, before)
		} else {
			e = errors.Join(d.Purge(ctx, o.id, store.BeforeAll, store.PurgeAtOnce), d.Purge(ctx, o.id, o.restoredUntil, before))
		}
		if e != nil {
			err = errors.Join(err, fmt.Errorf("delete expired files in the trash of user %d for good: %w", o.id, e))
		}
	}
	return err
}
