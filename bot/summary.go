package bot

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

const (
	// summaryTick is how often the bot looks at unfinished summaries.
	summaryTick = time.Second
	// progressInterval is the shortest time between two edits of a summary's progress.
	progressInterval = 5 * time.Second
	// unknownMessage is Summary.ShownIn if the bot cannot edit the progress, because Telegram's response with its id was lost.
	unknownMessage = -1
)

// summaries reports a burst of files in one message, which shows the progress and then the totals.
type summaries struct {
	*Bot
	bursts bursts
	shown  map[int64]shownProgress // only send uses this map
}

type shownProgress struct {
	last int32 // Summary.Last at that time
	at   time.Time
}

// setWaiting tells which updates the bot has read and not finished.
func (s *summaries) setWaiting(updates []teleplay.Update) {
	files := slicesx.Filter(updates, s.addsFile)
	s.bursts.setWaiting(files, s.o.Now())
}

// count is called before the bot stores or refuses the file in u. It begins a summary if the file belongs to a burst.
func (s *summaries) count(ctx context.Context, u teleplay.Update) error {
	if s.retrying != nil {
		return nil
	}
	return s.bursts.add(u, s.groups.hasUnsent(u.From.ID), s.o.Now(), func(first int32) (bool, error) {
		return s.o.Catalog.Summaries.Begin(ctx, u.From.ID, first)
	})
}

// send does the next step of each unfinished summary; see processOutbox. If one chat has to wait, the others continue.
func (s *summaries) send(ctx context.Context) (more bool, err error) {
	all, err := s.o.Catalog.Summaries.Unfinished(ctx)
	if err != nil || len(all) == 0 {
		return false, err
	}
	for _, m := range all {
		if e := s.step(ctx, m); floodWait(e) == 0 {
			err = errors.Join(err, e)
		}
	}
	if err != nil {
		return false, err
	}
	return true, sleep.For(ctx, summaryTick)
}

func (s *summaries) step(ctx context.Context, m teleplay.Summary) error {
	now := s.o.Now()
	s.groups.forget(m.Chat, m.Last)
	if !m.Ended && s.bursts.isOver(m.Chat, now) { // the next step reads the summary again, because a file may just have joined it
		m.Ended = true
		defer s.bursts.forget(m.Chat)
		return s.o.Catalog.Summaries.Update(ctx, m)
	}
	if err := s.sender.floodWaits.check(m.Chat, now); err != nil {
		return err
	}
	l, err := s.languages.read(ctx, teleplay.Person{ID: m.Chat})
	if err != nil {
		return err
	}
	if m.Ended {
		return s.finish(ctx, l, m)
	}
	if old := s.shown[m.Chat]; m.Last < m.First || m.Last == old.last || m.ShownIn == unknownMessage || now.Sub(old.at) < progressInterval {
		return nil
	}
	saved, skipped, err := s.o.Catalog.Summaries.Totals(ctx, m)
	if err != nil {
		return err
	}
	progress := progressMessage(l, m, saved+len(skipped))
	if m.ShownIn != 0 {
		_, err = s.edit(ctx, m, progress)
	} else if m.ShownIn, err = s.sender.send(ctx, m.Chat, progress, randomID("progress", m.Chat, m.First)); err == nil {
		m.ShownIn = cmp.Or(m.ShownIn, unknownMessage)
		err = s.o.Catalog.Summaries.Update(ctx, m)
	}
	if err == nil {
		s.shown[m.Chat] = shownProgress{m.Last, s.o.Now()}
	}
	return err
}

// finish puts the totals in the place of the progress. If files follow that message, nobody would see them there, so they
// get a new message; Unanswered also needs them behind the last file. Each step can be repeated after a crash.
func (s *summaries) finish(ctx context.Context, l *texts.Language, m teleplay.Summary) error {
	totals, err := s.totals(ctx, l, m)
	done := totals.Text == ""
	if err == nil && !done && m.ShownIn > m.Last {
		done, err = s.edit(ctx, m, totals)
	}
	if err == nil && !done {
		if err = s.sendMessage(ctx, m.Chat, totals, randomID("totals", m.Chat, m.Last)); err == nil && m.ShownIn > 0 {
			_, err = s.edit(ctx, m, say(l.T("Done. The totals are below your last file.")))
		}
	}
	if err != nil {
		return err
	}
	delete(s.shown, m.Chat)
	return s.o.Catalog.Summaries.Finish(ctx, m.Chat)
}

func (s *summaries) edit(ctx context.Context, m teleplay.Summary, text teleplay.Outgoing) (done bool, err error) {
	return s.sender.edit(ctx, m.Chat, m.ShownIn, text)
}
