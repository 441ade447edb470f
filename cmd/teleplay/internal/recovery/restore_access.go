package recovery

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// keepAccessEnded takes from the restored library db the access that the newest backup or the present library lacks, and lists it.
// It describes the newest backup, because its settings say who is allowed, and may have replaced a leaked secret.
func (r *Restore) keepAccessEnded(ctx context.Context, db *catalog.DB, info teleplay.CopyInfo) (later teleplay.CopyInfo, err error) {
	if r.ownDatabase { // the settings of this machine stay
		return info, r.endAsInOtherDatabase(ctx, db, info)
	}
	if r.newest, later, err = r.openNewest(ctx, info.Made, info.Generation); r.newest == nil {
		later = info
	} else {
		err = r.listEnded(db.KeepAccessEnded(ctx, r.newest.DB))
	}
	if err == nil && r.Replaced.Generation >= later.Generation { // a former leader lacks what was shared after its time
		_, err = r.withPresentLibrary(ctx, func(present *catalog.DB) error { return r.listEnded(db.KeepAccessEnded(ctx, present.DB)) })
	}
	return later, err
}

// endAsInOtherDatabase is keepAccessEnded for the node's own database. It says up to which time it knows the other one.
func (r *Restore) endAsInOtherDatabase(ctx context.Context, db *catalog.DB, own teleplay.CopyInfo) (err error) {
	if r.catchesUp {
		own = teleplay.CopyInfo{}
	}
	var other teleplay.CopyInfo
	if r.newest, other, err = r.openNewest(ctx, own.Made, own.Generation); err != nil {
		return err
	}
	newest := r.compared.Truncate(time.Millisecond)
	r.lacksAccess = newest.After(r.ownBackup) && newest.After(other.Made)
	if r.newest == nil {
		fmt.Fprintln(r.Program.Stdout, noBackupText)
		return nil
	}
	fmt.Fprintf(r.Program.Stdout, "The other database has made its last backup on %s. Access that was ended there later works again.\n",
		cli.LocalTime(other.Made))
	if !r.catchesUp && other.Generation > own.Generation {
		return r.listEnded(db.KeepEndedSinceRestore(ctx, r.newest.DB))
	}
	return r.listEnded(db.KeepAccessEnded(ctx, r.newest.DB))
}

func (r *Restore) listEnded(ended []string, err error) error {
	for _, what := range ended {
		fmt.Fprintf(r.Program.Stdout, "Ended since the backup, and not restored: %s\n", cli.Printable(what))
	}
	return err
}

// openNewest opens the newest readable backup in DATA_DIR and the channels. It returns nil if none is later than a time and a generation.
// It leaves out those of an earlier generation than the latest, because a former leader that is cut off still makes backups.
func (r *Restore) openNewest(ctx context.Context, after time.Time, generation uint64) (_ *catalog.DB, none teleplay.CopyInfo, err error) {
	type source struct {
		made time.Time
		read func() error // to candidatePath
	}
	var all []source
	home := homecopy.In(string(r.Settings.Settings.DataDir))
	for _, c := range home.All() {
		if !r.catchesUp { // otherwise the outdated database may have made it without the internet
			all = append(all, source{c.Made, func() error { return r.readCandidateFile(home.Path(c.Name)) }})
		}
	}
	for _, c := range slices.Backward(r.channels) {
		if c.refusal != nil {
			continue
		}
		if err = r.connect(ctx, c.ID); err == nil && r.OnlyFile && c.copies == nil {
			c.copies, _, err = backup.Find(ctx, r.Bot, r.Settings.Key, cli.ProgressLines(r.Program.Stderr, searchProgress))
		}
		if err != nil {
			return nil, none, err
		}
		for _, b := range c.copies {
			if b.Generation > generation {
				generation, after = b.Generation, time.Time{}
			}
			all = append(all, source{b.Made, func() error { return r.Bot.Download(ctx, b.File, r.readCandidate) }})
		}
		if len(c.copies) > 0 {
			r.compared = c.copies[0].Made
			break
		}
	}
	all = slices.DeleteFunc(all, func(b source) bool { return !b.made.Truncate(time.Millisecond).After(after) })
	slices.SortStableFunc(all, func(a, b source) int { return b.made.Compare(a.made) })
	for _, b := range all {
		if err := b.read(); isUnreadable(err) {
			continue
		} else if err != nil {
			return nil, none, fmt.Errorf("read the newest backup: %w", err)
		}
		if info, err := catalog.ReadCopyInfo(ctx, r.candidatePath()); err == nil && info.Generation < generation {
			continue
		}
		if db, info, err := openCopyIn(ctx, filepath.Join(r.Dir, "newest"), r.candidatePath()); !errors.Is(err, teleplay.ErrConflict) { // of a later version
			return db, info, err
		}
	}
	return nil, none, nil
}

const searchProgress = "looking for the backups: read %d of %d posts"

func isUnreadable(err error) bool {
	return errors.Is(err, backup.ErrDamaged) || errors.Is(err, backup.ErrOtherKey) || errors.Is(err, teleplay.ErrNotFound)
}
