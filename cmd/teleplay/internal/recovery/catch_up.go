package recovery

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// leaseWait is how long a node waits for PostgreSQL's lease. Another node that takes over stops too, and may catch up first.
	leaseWait = time.Minute
	// A catch-up is tried catchUpTries times, and for outageWait while Telegram is unavailable. The node serves nothing meanwhile.
	catchUpTries, catchUpPause, outageWait = 3, 10 * time.Second, 10 * time.Minute
)

// CatchUpAfter is MakeCurrent without a new generation, so that an outdated copy deposes nobody. If that fails, it suspends the
// access that the other database may have ended. gaveUp says that another try is useless. The node must not lead after an error.
func CatchUpAfter(ctx context.Context, p *cli.Program, s config.Settings, log *slog.Logger, cause backup.BehindError) (gaveUp bool, err error) {
	waiting, cancel := context.WithCancel(ctx)
	defer cancel()
	timer := time.AfterFunc(leaseWait, cancel)
	db, err := catalog.Lead(waiting, ownOptions(&s, log))
	timer.Stop()
	if err != nil && waiting.Err() != nil {
		return false, nil // the node that leads checks the database itself
	} else if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	if restored, err := db.RestoredAt(ctx); err != nil || !restored.Equal(cause.Restored) {
		return false, err // another node has caught up meanwhile
	}
	for try, began := 1, time.Now(); ; try++ {
		r := &Restore{Program: p, Log: log, catchesUp: true, target: db}
		if cause.AtHome == "" {
			err = r.fromOwnDatabase(ctx, s)
		} else {
			err = r.catchUpAtHome(ctx, s, cause.AtHome)
		}
		if err == nil || ctx.Err() != nil {
			return false, nil
		}
		mayPass := errors.Is(err, teleplay.ErrUnavailable) && time.Since(began) < outageWait
		if try >= catchUpTries && !mayPass {
			break
		}
		pause := sleep.Backoff(try-1, catchUpPause, time.Minute)
		log.Warn("catching up failed, retrying", "err", err, "retry_in", pause)
		sleep.For(ctx, pause)
	}
	log.Error("this node cannot catch up: stop it, and run teleplay restore", "err", err)
	gaveUp = !errors.Is(err, teleplay.ErrUnavailable) // otherwise the node stops again when Telegram is back
	text := "cannot catch up. Stop it, and run teleplay rebuild to add the newer files."
	if cause.LacksAccess {
		// Without the internet, nobody could log in again.
		if err := db.SuspendAccess(ctx, gaveUp && cause.AtHome == ""); err != nil {
			return true, err
		}
		text = "cannot catch up. " + suspendedText
	}
	return gaveUp, errors.Join(db.HoldDeletions(ctx), tellOfOutdated(ctx, &s, db, text))
}

const suspendedText = "All shares, links and app passwords are off, because some may have been ended. " +
	"To get the others back, stop this node, and run teleplay restore with the newest recovery key. Otherwise check the people and profiles."

// tellOfOutdated stores a notice for the administrators, because nobody may be watching the node's start.
func tellOfOutdated(ctx context.Context, s *config.Settings, db *catalog.DB, text string) error {
	admins, err := leader.Administrators(ctx, s, db)
	if err != nil {
		return err
	}
	return db.Notify(ctx, admins, fmt.Sprintf("The database of the node %s lacked the changes of another one, and %s", s.Name(), text))
}

// endCatchingUp is the last change of the restored library db.
func (r *Restore) endCatchingUp(ctx context.Context, db *catalog.DB) error {
	access := noBackupText
	if r.lacksAccess {
		if err := db.SuspendAccess(ctx, true); err != nil {
			return err
		}
		access = "It cannot read the newest backup, which is damaged or has another recovery key. " + suspendedText
	} else if r.newest != nil {
		access = fmt.Sprintf("It also has the ended access of the backup of %s.", cli.LocalTime(r.compared))
	}
	return tellOfOutdated(ctx, &r.Settings.Settings, db, fmt.Sprint("has caught up with the files in the channel. ", access, " ", ownDatabaseText))
}

// catchUpAtHome takes only the ended access from a backup file. It needs no internet, so it keeps the logins. The next leader that
// reaches Telegram compares the library with the channel.
func (r *Restore) catchUpAtHome(ctx context.Context, s config.Settings, path string) (err error) {
	r.Settings = &RestoreSettings{Settings: s, Added: map[string]string{}, messages: r.Program.Stderr}
	if r.Dir, err = backup.TempDir(string(s.DataDir)); err != nil {
		return err
	}
	defer os.RemoveAll(r.Dir)
	if err := r.readOwnDatabase(ctx); err != nil {
		return err
	}
	db, _, err := r.OpenCopy(ctx, r.CopyPath())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	if err := r.readCandidateFile(path); err != nil {
		return err
	}
	err = r.withCandidate(ctx, time.Time{}, func(later *catalog.DB) error {
		return errors.Join(r.listEnded(db.KeepAccessEnded(ctx, later.DB)), r.listEnded(db.KeepOutOfSight(ctx, later.DB)))
	})
	post, postErr := db.NewestFilePost(ctx)
	if err := errors.Join(err, postErr); err != nil {
		return err
	}
	err = errors.Join(
		db.KeepLogins(ctx, r.target.DB), db.HoldDeletions(ctx), db.AddRuns(ctx, backup.ComparedRun(time.Time{}, max(1, post))),
		tellOfOutdated(ctx, &s, db, "has taken the ended access from a backup on the nodes' disks."),
	)
	if err != nil {
		return err
	}
	return r.target.Overwrite(context.WithoutCancel(ctx), db)
}
