package backup

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// withFile makes a backup file, saves it at home, and calls post with it. A failure at home is only a warning.
func (s *Scheduler) withFile(ctx context.Context, state teleplay.BackupState, made time.Time, post func(*io.SectionReader) error) error {
	dir, err := TempDir(s.o.DataDir)
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	file, err := os.Create(filepath.Join(dir, "encrypted"))
	if err != nil {
		return err
	}
	defer file.Close()
	if err := Write(ctx, file, s.o.Catalog, KeyOf(state), teleplay.CopyInfo{Made: made, Settings: s.o.Settings}, dir); err != nil {
		return err
	}
	size, err := file.Seek(0, io.SeekCurrent)
	if err != nil {
		return err
	}
	s.examined.Store(made.UnixMilli(), nil)
	content := io.NewSectionReader(file, 0, size)
	s.warn(ctx, homeFailed, homecopy.In(s.o.DataDir).Save(content, made, KeyOf(state).library(), state.FormerKeys))
	return post(content)
}

const homeFailed = "the backup cannot be saved in DATA_DIR, so the nodes keep only their older ones"

// NoteRefusal says that the channel may be lost, and returns at once. The nodes then get a backup with the newest files.
// It is not posted, so it does not count as failed.
func (s *Scheduler) NoteRefusal() { sleep.Wake(s.refused) }

// copyAtHome makes a backup that is not posted: if one was asked for, if the key has none at home, and every
// retryPause while the channel cannot be used. The leader's disk may be the next thing that is lost.
func (s *Scheduler) copyAtHome(ctx context.Context, now time.Time, asked, noChannel bool) {
	if s.outdated != nil || s.Status().Yielding || (!asked && (time.Now().Before(s.homeAt) || s.isBehind())) {
		return
	}
	state, err := s.o.Catalog.BackupState(ctx)
	newest := homecopy.In(s.o.DataDir).Newest(KeyOf(state).library())
	if err != nil || (!asked && !noChannel && newest.Name != "") {
		return
	}
	if has, _ := s.o.Catalog.HasFiles(ctx); !has && !asked { // see isDue
		return
	}
	if !now.After(newest.Made) { // without Telegram, the machine's clock may be behind
		now = newest.Made.Add(time.Millisecond)
	}
	s.homeAt = time.Now().Add(retryPause)
	s.warn(ctx, homeFailed, s.withFile(ctx, state, now, func(*io.SectionReader) error { return nil }))
}

// waitForTime returns Telegram's time. A deleted bot never learns it, so copies are made at home meanwhile.
func (s *Scheduler) waitForTime(ctx context.Context, asked bool) (now time.Time, wasAsked bool, err error) {
	for unserved := asked; ; unserved = false {
		limited, cancel := context.WithTimeout(ctx, checkInterval)
		now, err = s.o.Now(limited)
		timedOut := limited.Err() != nil
		cancel()
		if err == nil || ctx.Err() != nil {
			return now, asked, err
		}
		if len(s.asked) > 0 {
			<-s.asked
			asked, unserved = true, true
		}
		s.copyAtHome(ctx, time.Now(), unserved, true)
		if !timedOut {
			return now, asked, err
		}
	}
}
