package store

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// completedPart is the part of a film after which the film counts as watched to its end. The rest
// is mostly credits.
const completedPart = 0.9

// shortestResumedAudio is the length in seconds below which audio counts as a song.
const shortestResumedAudio = 600

// startPosition returns the position at which apps start a file next. That is the position p, except
// for a file that was watched to the end or only opened, for a clip of less than 5 minutes, and for
// audio of less than 10 minutes, which is usually a song. Audiobooks and mixes are longer. The
// parameter length is the duration of the file if p does not have it; 0 = unknown.
func startPosition(kind teleplay.FileKind, length float64, p teleplay.Progress) float64 {
	length = cmp.Or(p.Duration, length)
	shortest := 300.0
	if kind == teleplay.Audio {
		shortest = shortestResumedAudio
	}
	if p.Completed || p.Position < 10 || length > 0 && length < shortest {
		return 0
	}
	return p.Position
}

// MaxSeconds is the longest duration and the highest playback position that a file can have, in
// seconds.
const MaxSeconds = 1e9

// insertProgress and orUpdateProgress are the SQL before and after the rows of playback positions to store.
const (
	insertProgress   = `INSERT INTO watch_progress (id, user_id, file_id, position, duration, completed, client_at, updated_at) VALUES `
	orUpdateProgress = ` ON CONFLICT (user_id, file_id) DO UPDATE SET position = excluded.position, duration = excluded.duration,
		completed = excluded.completed, client_at = excluded.client_at, updated_at = excluded.updated_at`
)

// Progress returns the user's playback position in a file. If the user has not begun the file, only
// User and File are set.
func (d *DB) Progress(ctx context.Context, user, file int32) (p teleplay.Progress, err error) {
	err = d.Read(ctx, "read playback position", func(t *Tx) error {
		f, err := t.File(user, file)
		if err == nil {
			p = progressOf(user, f)
		}
		return err
	})
	return p, err
}

func progressOf(user int32, f teleplay.File) teleplay.Progress {
	if f.Progress != nil {
		return *f.Progress
	}
	return teleplay.Progress{User: user, File: f.ID}
}

// SaveProgress stores the playback position that a player reports, and returns what is stored then.
// If the length of the file is unknown or has grown, it also stores the length that the owner's player reports.
// The file counts as watched to its end if the player says so, or if the position is at least 90 %
// of the duration. The next report for which neither is true makes the file unwatched again. If the
// duration is unknown, it does so only if the position has gone back. SaveProgress ignores a report
// that was made before the stored one.
func (d *DB) SaveProgress(ctx context.Context, user, file int32, u teleplay.ProgressUpdate) (p teleplay.Progress, err error) {
	for _, seconds := range []float64{u.Position, u.Duration} {
		if !(seconds >= 0 && seconds <= MaxSeconds) { // NaN is refused, too, because every comparison with NaN is false
			return p, teleplay.Fail(teleplay.ErrInvalid, "", "Position and duration must be in seconds, from 0 to 1,000,000,000.")
		}
	}
	err = d.Write(ctx, "store playback position", func(t *Tx) error {
		f, err := t.File(user, file)
		if err != nil {
			return err
		}
		p = progressOf(user, f)
		at := u.At.Truncate(time.Millisecond)
		if u.At.IsZero() || at.After(t.Now) { // use this node's time if the client's clock is ahead, so that later reports still count
			at = t.Now
		}
		var stored sqldb.Time
		err = t.Row(`SELECT client_at FROM watch_progress WHERE user_id = $1 AND file_id = $2`, user, file).Scan(&stored)
		switch {
		case errors.Is(err, sql.ErrNoRows):
			if p.ID, err = t.NewID("watch_progress"); err != nil {
				return err
			}
		case err != nil:
			return err
		case at.Before(time.Time(stored)) && !time.Time(stored).After(t.Now):
			// Ignore a position that is older than the stored one, unless the stored time is in the future and so
			// came from a wrong clock.
			return nil
		}
		// A player can report too short a length at first, for example for an MP4 film in fragments.
		grown := f.Duration == p.Duration && u.Duration > f.Duration
		p = applyUpdate(p, u, f.Duration)
		p.Updated, p.Start = t.Now, startPosition(f.Kind, f.Duration, p)
		if grown || f.Duration == 0 && u.Duration > 0 {
			if err := t.storeReportedLength(user, f, u.Duration); err != nil {
				return err
			}
		}
		if _, err := t.Exec(insertProgress+`($1, $2, $3, $4, $5, $6, $7, $8)`+orUpdateProgress,
			p.ID, user, file, p.Position, p.Duration, p.Completed, sqldb.Time(at), sqldb.Time(p.Updated)); err != nil {
			return err
		}
		return t.AddOwnEvents(user, "progress", "changed", file)
	})
	return p, err
}

// storeReportedLength stores the length of a file if the user is its owner, or an adult's profile of the owner.
func (t *Tx) storeReportedLength(user int32, f teleplay.File, length float64) error {
	if v, err := t.View(user); err != nil || !v.Owns(f.User) {
		return err
	}
	if _, err := t.Exec(`UPDATE files SET duration = $2 WHERE id = $1`, f.ID, length); err != nil {
		return err
	}
	return t.Announce(f.User, "file", "changed", f.ID)
}

// applyUpdate returns the user's new playback position after the report u of a player. The
// parameter length is the duration of the file; 0 = unknown.
func applyUpdate(p teleplay.Progress, u teleplay.ProgressUpdate, length float64) teleplay.Progress {
	before := p
	p.Position, p.Duration = u.Position, cmp.Or(u.Duration, p.Duration, length)
	reported := u.Completed != nil && *u.Completed
	if p.Duration > 0 {
		p.Position = min(p.Position, p.Duration)
		p.Completed = reported || p.Position >= completedPart*p.Duration
	} else {
		p.Completed = reported || before.Completed && p.Position >= before.Position
	}
	return p
}

// ForgetProgress deletes the user's playback position in a file, as if the user had never begun the
// file.
func (d *DB) ForgetProgress(ctx context.Context, user, file int32) error {
	return d.Write(ctx, "delete playback position", func(t *Tx) error {
		f, err := t.File(user, file)
		if err != nil {
			return err
		}
		return t.forgetProgress(user, []teleplay.File{f})
	})
}

func (t *Tx) forgetProgress(user int32, files []teleplay.File) error {
	ids := idsWhere(files, func(f teleplay.File) bool { return f.Progress != nil })
	if _, err := t.Exec(`DELETE FROM watch_progress WHERE user_id = $1 AND `+t.DB.Dialect.InList("file_id", "$2"), user, sqldb.JSONList(ids...)); err != nil {
		return err
	}
	return t.AddOwnEvents(user, "progress", "removed", ids...)
}
