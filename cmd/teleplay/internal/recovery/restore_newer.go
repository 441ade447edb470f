package recovery

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A file that is newer than the backup comes back from its post. If that is gone, the nodes may have its last copy, and
// only the present library or a newer backup can say which file these chunks are.

// carryOver gives the restored library db the files that only other catalogs know, and the places that hide
// files from others. made is the time of its backup, and newest that of r.newest.
func (r *Restore) carryOver(ctx context.Context, db *catalog.DB, made, newest time.Time) error {
	added, back := 0, map[posts.Key]bool{}
	carry := func(other *catalog.DB) error {
		n, err := db.CarryOver(ctx, other, made, back)
		added += n
		return err
	}
	if r.newest != nil {
		if err := r.listEnded(db.KeepOutOfSight(ctx, r.newest.DB)); err != nil {
			return err
		}
	}
	if r.newest != nil && r.ownDatabase {
		if err := carry(r.newest); err != nil {
			return err
		}
	}
	since, err := r.withPresentLibrary(ctx, func(present *catalog.DB) error {
		return errors.Join(r.listEnded(db.KeepOutOfSight(ctx, present.DB)), carry(present))
	})
	if err != nil {
		return fmt.Errorf("read the present library: %w", err)
	}
	since = teleplay.Later(since, made)
	if r.newest != nil && !r.ownDatabase && newest.Truncate(time.Millisecond).After(since) {
		err = carry(r.newest)
	}
	if err == nil {
		err = r.eachNewerBackup(ctx, since, carry)
	}
	if added > 0 {
		fmt.Fprintf(r.Program.Stdout, "Newer files that stay in the library, because the disks at home may have their last copies: %d\n", added)
	}
	return err
}

// withPresentLibrary calls f with a copy of the present library, if it has files. It returns when that library has made its
// last backup for the restore's key, because the backups up to then know nothing more.
func (r *Restore) withPresentLibrary(ctx context.Context, f func(*catalog.DB) error) (backedUp time.Time, err error) {
	if !r.Replaced.HasFiles {
		return backedUp, nil
	}
	library, err := catalog.OpenReader(ctx, r.Settings.Settings.CatalogURL())
	if err != nil {
		return backedUp, err
	}
	defer func() { err = errors.Join(err, library.Close()) }()
	if state, err := library.BackupState(ctx); err == nil && backup.KeyOf(state) == r.Settings.Key {
		backedUp = state.Made
	}
	if err := os.RemoveAll(r.candidatePath()); err != nil {
		return backedUp, err
	}
	if err := library.WriteCopy(ctx, r.candidatePath(), teleplay.CopyInfo{Made: time.Now()}); err != nil {
		return backedUp, err
	}
	return backedUp, r.withCandidate(ctx, time.Time{}, f)
}

// eachNewerBackup calls f for the whole backups of the key in DATA_DIR that were made after a time, the newest first.
func (r *Restore) eachNewerBackup(ctx context.Context, since time.Time, f func(*catalog.DB) error) error {
	home := homecopy.In(string(r.Settings.Settings.DataDir))
	for _, c := range home.All() {
		if !c.Made.IsZero() && !c.Made.After(since) {
			continue
		}
		err := r.readCandidateFile(home.Path(c.Name))
		if err == nil {
			err = r.withCandidate(ctx, since, f)
		}
		if err != nil && !errors.Is(err, backup.ErrDamaged) && !errors.Is(err, backup.ErrOtherKey) {
			return fmt.Errorf("the newer backup %s in DATA_DIR cannot be read: %w", c.Name, err)
		}
	}
	return nil
}

// withCandidate calls f with the library in the file at candidatePath, if that was made after a time.
func (r *Restore) withCandidate(ctx context.Context, since time.Time, f func(*catalog.DB) error) error {
	db, info, err := openCopyIn(ctx, filepath.Join(r.Dir, "newer"), r.candidatePath())
	if err != nil {
		return err
	}
	if info.Made.After(since) {
		err = f(db)
	}
	return errors.Join(err, db.Close())
}
