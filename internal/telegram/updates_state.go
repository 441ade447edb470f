package telegram

import (
	"context"
	"sync"

	"github.com/gotd/td/telegram/updates"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// updatesState is the storage that gotd's updates manager uses for its position in the updates. It
// holds two positions: the manager's own, and the Mark of the last update that was delivered to the
// bot. The manager's position is never written to the database, because it also moves when an
// update was not delivered.
type updatesState struct {
	mu          sync.Mutex
	hasMark     bool
	managerMark teleplay.Mark
	emittedMark teleplay.Mark
	// restarted says whether Telegram has restarted the numbering of updates, so that the next delivered Mark
	// must replace the stored one even if that is higher.
	restarted bool
}

// markRestarted records that Telegram has restarted the numbering of the updates.
func (s *updatesState) markRestarted() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.restarted = true
}

func (s *updatesState) set(m teleplay.Mark, known bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.managerMark, s.emittedMark, s.hasMark = m, m, known
}

// rewind sets the position of gotd's updates manager back to the last update that was delivered to
// the bot. During the previous login the manager may have moved past updates that were never
// delivered.
func (s *updatesState) rewind() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.managerMark = s.emittedMark
}

func (s *updatesState) setEmitted(m teleplay.Mark) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if m.Anew { // only the first Mark after a restart of the numbering has to say so (Anew)
		s.restarted, m.Anew = false, false
	}
	s.emittedMark, s.hasMark = m, true
}

// markForPTS returns the Mark of an update with the number pts. An update without a number (pts is
// 0 or less) gets the Mark of the last delivered update.
func (s *updatesState) markForPTS(pts int) teleplay.Mark {
	s.mu.Lock()
	defer s.mu.Unlock()
	if pts <= 0 {
		return s.emittedMark
	}
	return teleplay.Mark{PTS: pts, QTS: s.managerMark.QTS, Date: s.managerMark.Date, Seq: s.managerMark.Seq, Anew: s.restarted}
}

// markForState converts a position in the updates that Telegram has sent to a Mark.
func (s *updatesState) markForState(u tg.UpdatesState) teleplay.Mark {
	s.mu.Lock()
	defer s.mu.Unlock()
	return teleplay.Mark{PTS: u.Pts, QTS: u.Qts, Date: u.Date, Seq: u.Seq, Anew: s.restarted}
}

func (s *updatesState) GetState(context.Context, int64) (updates.State, bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return updates.State{Pts: s.managerMark.PTS, Qts: s.managerMark.QTS, Date: s.managerMark.Date, Seq: s.managerMark.Seq}, s.hasMark, nil
}

func (s *updatesState) SetState(_ context.Context, _ int64, u updates.State) error {
	return s.edit(func(m *teleplay.Mark) { *m = teleplay.Mark{PTS: u.Pts, QTS: u.Qts, Date: u.Date, Seq: u.Seq} })
}

func (s *updatesState) SetPts(_ context.Context, _ int64, pts int) error {
	return s.edit(func(m *teleplay.Mark) { m.PTS = pts })
}

func (s *updatesState) SetQts(_ context.Context, _ int64, qts int) error {
	return s.edit(func(m *teleplay.Mark) { m.QTS = qts })
}

func (s *updatesState) SetDate(_ context.Context, _ int64, date int) error {
	return s.edit(func(m *teleplay.Mark) { m.Date = date })
}

func (s *updatesState) SetSeq(_ context.Context, _ int64, seq int) error {
	return s.edit(func(m *teleplay.Mark) { m.Seq = seq })
}

func (s *updatesState) SetDateSeq(_ context.Context, _ int64, date, seq int) error {
	return s.edit(func(m *teleplay.Mark) { m.Date, m.Seq = date, seq })
}

func (s *updatesState) edit(change func(*teleplay.Mark)) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	change(&s.managerMark)
	return nil
}

// gotd's updates manager does not follow the updates of channels, so no position in them is stored.

func (s *updatesState) GetChannelPts(context.Context, int64, int64) (int, bool, error) {
	return 0, false, nil
}

func (s *updatesState) SetChannelPts(context.Context, int64, int64, int) error { return nil }

func (s *updatesState) ForEachChannels(context.Context, int64, func(context.Context, int64, int) error) error {
	return nil
}
