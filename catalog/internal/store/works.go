package store

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/works"
)

// Package works decides to which film, series or album a file belongs. The catalog stores the result:
//
//  1. A write only marks its folders in the table changed_folders. Triggers do that.
//  2. The units of these folders are grouped again, and each file gets its role and the name of its
//     work (works_regroup.go). People's corrections replace what the names say (works_choices.go).
//  3. The names are joined across units, and each work gets its id (works_regroup_ids.go).
//
// RunGrouping does steps 2 and 3 in the background. A call that needs roles first does them itself for small
// units and small changes in large ones (works_regroup_large.go), so that people see their own changes at once.

const (
	// regroupFiles and regroupFolders are how many files and changed folders one transaction groups.
	// They also limit how long CatchUp delays a request.
	regroupFiles, regroupFolders = 1000, 200
	// regroupDelay is how long RunGrouping collects changes before it groups them.
	regroupDelay = time.Second
	// regroupRest is how many times longer RunGrouping rests than it has worked. So it leaves time for
	// requests while files keep arriving.
	regroupRest = 4
	// maxRegroupPause is the longest rest, and the pause after a failure.
	maxRegroupPause = time.Minute
)

// regroupState has the state of grouping that lasts from one transaction to the next.
type regroupState struct {
	running chan struct{} // has an element while Regroup runs
	// behind is true from when changes had to wait until none is left. Apps may have read old roles in this
	// time, so they get events. Otherwise the event of the change itself is enough.
	behind atomic.Bool
	// inBulk is true while Regroup works through many batches, as after a restore. A request would only wait for one more of them.
	inBulk atomic.Bool
}

// CatchUp groups changed files, as many as one transaction may. If that fails, the caller reads the works
// as they were, and RunGrouping tries again.
func (d *DB) CatchUp(ctx context.Context) {
	if d.largeWrite.Load() != nil { // the request would wait for all of it
		d.regroup.behind.Store(true)
	} else if !d.regroup.inBulk.Load() {
		d.groupBatch(ctx)
	}
}

func (d *DB) groupBatch(ctx context.Context) {
	var due backlog
	err := d.Read(ctx, "look for files to group", func(t *Tx) (err error) {
		if due, err = t.groupingBacklog(); d.Dialect.TableLocked(err) {
			return errors.New("the files are locked") // the caller's own read waits for them
		}
		return err
	})
	if err == nil && due.hasBatch() {
		err = d.Write(ctx, "group files", func(t *Tx) error { return t.CatchUp() })
	}
	if err != nil && ctx.Err() == nil {
		d.regroup.behind.Store(true)
		d.Log.Debug("grouping files for a request failed", "err", err)
	}
}

// Regroup groups all changed files, in several transactions. It may leave changes that are made meanwhile.
func (d *DB) Regroup(ctx context.Context) error {
	select {
	case d.regroup.running <- struct{}{}:
		defer func() { <-d.regroup.running }()
	case <-ctx.Done():
		return ctx.Err()
	}
	defer d.regroup.inBulk.Store(false)
	var done []FolderRef // a large unit is grouped only once, even if it keeps changing
	for first := true; ; first = false {
		due, err := Read(ctx, d, "look for files to group", (*Tx).groupingBacklog)
		if err != nil {
			return err
		}
		d.regroup.inBulk.Store(due.more && !first)
		if due.hasBatch() {
			if err := d.Write(ctx, "group files", func(t *Tx) error { return t.CatchUp() }); err != nil {
				return err
			}
		} else if len(due.large) == 0 {
			d.regroup.behind.Store(false)
		}
		large := slices.DeleteFunc(due.large, func(u unit) bool { return slices.Contains(done, u.top) })
		for _, u := range large {
			d.regroup.inBulk.Store(false) // only requests group small units meanwhile
			if err := d.regroupLarge(ctx, u.top); err != nil {
				return err
			}
			done = append(done, u.top)
		}
		if !due.more && len(large) == 0 && (len(due.partial) == 0 || !first) { // CatchUp may have left a partial unit
			return nil
		}
	}
}

// RunGrouping groups changed files in the background until ctx ends.
func (d *DB) RunGrouping(ctx context.Context) {
	for {
		changed, began := d.Changed(), time.Now()
		err := d.Regroup(ctx)
		pause := max(regroupDelay, min(regroupRest*time.Since(began), maxRegroupPause))
		if err != nil && ctx.Err() == nil {
			d.Log.Warn("grouping files into films, series and albums failed, retrying", "retry_in", maxRegroupPause, "err", err)
			pause = maxRegroupPause
		} else {
			select {
			case <-changed:
			case <-ctx.Done():
			}
		}
		if sleep.For(ctx, pause) != nil {
			return
		}
	}
}

// markAllAfterUpgrade marks all folders as changed if another version of the rules has grouped their files.
func (d *DB) markAllAfterUpgrade(ctx context.Context) error {
	stored, err := ReadValue[int](ctx, d, "read the version of the stored works", `SELECT works_version FROM stored_keys`)
	if err != nil || stored == works.Version {
		return err
	}
	return d.Write(ctx, "mark all folders for grouping", func(t *Tx) error {
		if _, err := t.Exec(`UPDATE stored_keys SET works_version = $1`, works.Version); err != nil {
			return err
		}
		if _, err := t.Exec(`UPDATE large_units SET summary = NULL`); err != nil {
			return err
		}
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		_, err := t.Exec(`INSERT INTO changed_folders (user_id, folder_id) SELECT user_id, folder_id FROM shelves WHERE true ON CONFLICT DO NOTHING`)
		return err
	})
}

// RaiseWorksRevision tells caches that the owner's works or the roles of their files have changed. Most of these changes have no event.
func (t *Tx) RaiseWorksRevision(owner int32) error {
	_, err := t.Exec(`INSERT INTO work_revisions AS r VALUES ($1, 1) ON CONFLICT (user_id) DO UPDATE SET rev = r.rev + 1`, owner)
	return err
}

// giveWorks is for files that the user has just given to owner. A work whose files were all given follows
// them. The other files leave their works. All keep their ages, but the user's choice opens nothing to the owner's children.
func (t *Tx) giveWorks(user, owner int32, files []int32) error {
	for batch := range slices.Chunk(files, BatchSize) {
		given := t.DB.Dialect.InList("id", "$3")
		ofGiven := `user_id + 0 = $1 AND work_id IN (SELECT w.id FROM files f CROSS JOIN works w WHERE ` + t.DB.Dialect.InList("f.id", "$3") + `
			AND w.id = f.work_id AND w.user_id + 0 = $2)`
		for _, statement := range []string{
			`UPDATE works SET user_id = $2, age_chosen = false, chosen_plot = NULL, chosen_poster = NULL, details_due = details_due + 1
				WHERE id IN (SELECT work_id FROM files WHERE ` + given + `)
				AND NOT EXISTS (SELECT 1 FROM files f WHERE f.work_id = works.id AND f.user_id = $1)`,
			`DELETE FROM work_choices AS o WHERE ` + hasChosenDescription + ` AND ` + ofGiven,
			`UPDATE work_choices SET user_id = $2 WHERE ` + ofGiven,
			`UPDATE files SET work_id = NULL, work_name = NULL, correction = NULL, role = '' WHERE user_id = $2 AND ` + given + `
				AND EXISTS (SELECT 1 FROM works w WHERE w.id = files.work_id AND w.user_id = $1)`,
			`UPDATE files SET age_basis = '' WHERE age_basis <> '' AND user_id + 0 IN ($1, $2) AND ` + given,
		} {
			if _, err := t.Exec(statement, user, owner, sqldb.JSONList(batch...)); err != nil {
				return err
			}
		}
		t.ResetTimeout()
	}
	return t.RaiseWorksRevision(user)
}
