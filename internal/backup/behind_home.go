package backup

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/sleep"
)

// homeInterval is the time between two looks into DATA_DIR/backups in a leader's first minutes, when the followers bring their copies.
const homeInterval = 2 * time.Second

// watchHome fails with a BehindError when DATA_DIR has a copy with urgent changes that the database lacks. It needs no internet.
func (s *Scheduler) watchHome(ctx context.Context) error {
	started := time.Now()
	for pause := time.Duration(0); sleep.For(ctx, pause) == nil; {
		err := s.checkHome(ctx)
		if errors.Is(err, ErrBehind) {
			return err
		}
		s.warn(ctx, "comparing the database with the backups in DATA_DIR failed", err)
		pause = homeInterval
		if err != nil || time.Since(started) > startPause {
			pause = checkInterval
		}
	}
	return nil
}

// checkHome opens each copy only once.
func (s *Scheduler) checkHome(ctx context.Context) error {
	state, err := s.o.Catalog.BackupState(ctx)
	if err != nil {
		return err
	}
	home, key := homecopy.In(s.o.DataDir), KeyOf(state)
	for _, c := range home.All() {
		if c.Key != key.library() || !c.Made.After(state.Made) {
			continue
		}
		if _, isKnown := s.examined.LoadOrStore(c.Made.UnixMilli(), nil); isKnown {
			continue
		}
		if isBehind, err := s.isBehindFile(ctx, home.Path(c.Name), key); err != nil {
			return err
		} else if isBehind {
			return BehindError{LacksAccess: true, AtHome: home.Path(c.Name)}
		}
	}
	return nil
}

func (s *Scheduler) isBehindFile(ctx context.Context, path string, key Key) (bool, error) {
	dir, err := TempDir(s.o.DataDir)
	if err != nil {
		return false, err
	}
	defer os.RemoveAll(dir)
	file, err := os.Open(path)
	if err != nil {
		return false, err
	}
	defer file.Close()
	plain := filepath.Join(dir, "copy.db")
	if err := Read(file, key, plain); err != nil {
		return false, err
	}
	return s.o.Catalog.IsBehindCopy(ctx, plain)
}
