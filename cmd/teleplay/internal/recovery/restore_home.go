package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/posts"
)

// foundBackup describes the backup at restore.CopyPath, which is the best one so far.
type foundBackup struct {
	made       time.Time // zero = none was found yet
	generation uint64
	// These are set only for a backup from this machine.
	file     string
	storage  posts.Storage
	settings map[string]string
}

func (r *Restore) CopyPath() string { return filepath.Join(r.Dir, "copy.db") }

// candidatePath is for a backup that may be damaged or older.
func (r *Restore) candidatePath() string { return filepath.Join(r.Dir, "candidate.db") }

func (r *Restore) readCandidate(content io.Reader) error {
	return backup.Read(content, r.Settings.Key, r.candidatePath())
}

// prefers reports whether a backup of this generation and time is better than the one that was found. A former leader that
// is cut off still makes backups, so the generation comes first.
func (r *Restore) prefers(generation uint64, made, before time.Time) bool {
	order := cmp.Or(cmp.Compare(generation, r.found.generation), made.Truncate(time.Millisecond).Compare(r.found.made))
	return order > 0 && (before.IsZero() || made.Before(before))
}

func (r *Restore) takeCandidate(b foundBackup) error {
	r.found = b
	return system.Rename(r.candidatePath(), r.CopyPath())
}

func (r *Restore) readCandidateFile(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	if err := r.readCandidate(f); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return nil
}

// ReadFile reads a backup file, and takes it if it is the best one so far.
func (r *Restore) ReadFile(ctx context.Context, path string, before time.Time) error {
	if err := r.readCandidateFile(path); err != nil {
		return err
	}
	info, err := catalog.ReadCopyInfo(ctx, r.candidatePath())
	if err != nil || !r.prefers(info.Generation, info.Made, before) {
		return err
	}
	db, _, err := r.OpenCopy(ctx, r.candidatePath())
	if err != nil {
		return err
	}
	storage, err := db.Storage(ctx)
	if err = errors.Join(err, db.Close()); err != nil {
		return err
	}
	return r.takeCandidate(foundBackup{info.Made, info.Generation, path, storage, info.Settings})
}

// ReadHome takes the best backup in DATA_DIR that the key opens, if there is one.
func (r *Restore) ReadHome(ctx context.Context, before time.Time) error {
	home := homecopy.In(string(r.Settings.Settings.DataDir))
	for _, c := range home.All() {
		isNeedless := !c.Made.IsZero() && !r.prefers(r.found.generation, c.Made, before) // unless it has a later generation, which only its content tells
		switch err := r.ReadFile(ctx, home.Path(c.Name), before); {
		case isNeedless:
		case errors.Is(err, backup.ErrDamaged):
			fmt.Fprintf(r.Program.Stdout, "The backup %s is damaged.\n", home.Path(c.Name))
		case errors.Is(err, backup.ErrOtherKey):
			fmt.Fprintf(r.Program.Stdout, "The backup %s belongs to another recovery key.\n", home.Path(c.Name))
		case err != nil:
			return err
		}
	}
	return nil
}

// loginSettings returns those settings of the backup that a bot needs. The others may come from a newer backup.
func (b foundBackup) loginSettings() map[string]string {
	values := maps.Clone(b.settings)
	maps.DeleteFunc(values, func(name, _ string) bool { return telegramSettings[name] == "" && name != "TELEGRAM_PROXY" })
	return values
}
