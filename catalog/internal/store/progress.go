package store

import (
	"cmp"
	"context"

	"github.com/teleplay/teleplay/catalog/internal/plays"
	"github.com/teleplay/teleplay/catalog/internal/progress"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// MaxSeconds is the longest duration and the highest playback position that a file can have, in
// seconds.
const MaxSeconds = 1e9

// Plays returns the tables that hold everybody's progress.
func (t *Tx) Plays() plays.Tables {
	return plays.Tables{Tx: t, Dialect: t.DB.Dialect, ResetTimeout: t.ResetTimeout}
}

// AnnounceProgress implements plays.Tx.
func (t *Tx) AnnounceProgress(user int32, action string, files []int32) error {
	if len(files) == 0 {
		return nil
	}
	v, err := t.View(user)
	if err != nil {
		return err
	}
	seen, err := v.SeenOf(t, files)
	if err != nil {
		return err
	}
	return t.AddOwnEvents(user, "progress", action, seen...)
}

// withVersions returns the scope in which the progress of these files counts.
func withVersions(files ...teleplay.File) (s plays.Scope) {
	for _, f := range files {
		s.Files = append(s.Files, f.ID)
		if f.Work != nil && (f.Work.Kind != teleplay.WorkAlbum || f.Work.Book) {
			s.Works = append(s.Works, f.Work.ID)
		}
	}
	return s
}

// groupedFiles is VisibleFiles for a write that must know the versions of the files.
func (t *Tx) groupedFiles(user int32, ids ...int32) ([]teleplay.File, error) {
	files, err := t.VisibleFiles(user, ids)
	loose := idsWhere(files, func(f teleplay.File) bool { return f.Work == nil || f.Work.Role == "" })
	if err != nil || len(loose) == 0 {
		return files, err
	}
	waiting, err := t.Exists(`SELECT 1 FROM files WHERE role = '' AND `+t.DB.Dialect.InList("id", "$1")+` LIMIT 1`, sqldb.JSONList(loose...))
	if !waiting {
		return files, err
	}
	if err := t.CatchUp(); err != nil {
		return nil, err
	}
	return t.VisibleFiles(user, ids)
}

// writeProgress runs change in a write transaction, with a file that the user sees.
func (d *DB) writeProgress(ctx context.Context, what string, user, file int32, change func(*Tx, teleplay.File) error) error {
	return d.Write(ctx, what, func(t *Tx) error {
		files, err := t.groupedFiles(user, file)
		if err != nil || len(files) == 0 {
			return cmp.Or[error](err, teleplay.Fail(teleplay.ErrNotFound, "", NoFile))
		}
		return change(t, files[0])
	})
}

// Progress returns the user's playback position in a file. If the user has not begun the file, only
// User and File are set.
func (d *DB) Progress(ctx context.Context, user, file int32) (p teleplay.Progress, err error) {
	d.CatchUp(ctx)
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
// The report counts for all versions of the film or episode; see progress.History.Report.
func (d *DB) SaveProgress(ctx context.Context, user, file int32, u teleplay.ProgressUpdate) (p teleplay.Progress, err error) {
	for _, seconds := range []float64{u.Position, u.Duration} {
		if !(seconds >= 0 && seconds <= MaxSeconds) { // NaN is refused, too, because every comparison with NaN is false
			return p, teleplay.Fail(teleplay.ErrInvalid, "", "Position and duration must be in seconds, from 0 to 1,000,000,000.")
		}
	}
	err = d.writeProgress(ctx, "store playback position", user, file, func(t *Tx, f teleplay.File) error {
		s, changed, isClip := withVersions(f), false, false
		s.OneEpisode = f.Work != nil && f.Work.IsEpisode()
		latest, err := t.Plays().Latest(user, s.Works...)
		if err != nil {
			return err
		}
		if err := t.Plays().Change(user, s, func(h *progress.History, _ []int32) {
			changed, isClip = h.Report(file, u, latest, t.Now), h.IsClip(file)
		}); err != nil {
			return err
		}
		// A player can report too short a length at first, for example for an MP4 film in fragments.
		if changed && u.Duration > f.Duration && (f.Duration == 0 || f.Duration == progressOf(user, f).Duration) {
			if err := t.storeReportedLength(user, f, u.Duration); err != nil {
				return err
			}
		}
		f, err = t.File(user, file)
		p = progressOf(user, f)
		if err == nil && changed && p.Completed && !isClip {
			return t.Entries().Played(user, file)
		}
		return err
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

// ForgetProgress makes a file and all its versions unwatched, as if the user had never begun them.
func (d *DB) ForgetProgress(ctx context.Context, user, file int32) error {
	return d.writeProgress(ctx, "delete playback position", user, file, func(t *Tx, f teleplay.File) error {
		return t.Plays().Change(user, withVersions(f), (*progress.History).Forget)
	})
}

// Dismiss forgets the user's position in a file, and keeps all marks. The file's work stays out of Continue watching
// and Next up until the user plays it again.
func (d *DB) Dismiss(ctx context.Context, user, file int32) error {
	return d.writeProgress(ctx, "remove from the home screen", user, file, func(t *Tx, f teleplay.File) error {
		return t.Plays().Change(user, withVersions(f), func(h *progress.History, _ []int32) { h.Dismiss(file, t.Now) })
	})
}
