package follow

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
)

// look checks whether a channel may still be read, and stores one page of its changes.
func (s *schedule) look(ctx context.Context, c attach.Followed, p *plan) error {
	s.mu.Lock()
	s.woken[c.TelegramID] = false
	s.mu.Unlock()
	defer func() { s.nextLook = time.Now().Add(lookPause) }()

	p.lookAgain = true // if this one fails
	readable, err := s.checkAccess(ctx, c, p)
	if err != nil {
		return err
	}
	p.looked, p.allowed = time.Now(), c.Allowed
	if !readable || c.PTS == 0 && c.IsScanning() {
		p.lookAgain = false
		return nil
	}
	more, err := s.readChanges(ctx, c)
	p.lookAgain = more || err != nil && !errors.Is(err, attach.ErrNoAccess)
	switch {
	case errors.Is(err, attach.ErrNoAccess):
		c.Refusal = "" // checkAccess has stored that
		return s.noteRefusal(ctx, c, p, err)
	case err != nil:
		return err
	}
	return s.endLoss(ctx, c, p)
}

func (s *schedule) checkAccess(ctx context.Context, c attach.Followed, p *plan) (readable bool, err error) {
	if !c.Allowed {
		return false, s.setAccess(ctx, c, c.Title, attach.NoAccess)
	}
	var refusal attach.State
	title, err := Inspect(ctx, s.telegram, c.TelegramID, c.Person)
	if err == nil {
		err = s.checkPosts(ctx, c)
	}
	switch {
	case isRefusal(err):
		refusal = attach.NoAccess
	case errors.Is(err, errProtected):
		refusal = attach.Protected
	case err != nil:
		return false, err
	}
	if refusal != c.Refusal || c.CheckedScan < c.Scan || time.Since(s.bots.Get(c.TelegramID).asked) >= lookInterval {
		s.askBots(ctx, c.TelegramID)
	}
	if refusal == attach.NoAccess {
		return false, s.noteRefusal(ctx, c, p, err)
	}
	return refusal == "", s.setAccess(ctx, c, cmp.Or(title, c.Title), refusal)
}

func (s *Service) setAccess(ctx context.Context, c attach.Followed, title string, refusal attach.State) error {
	if refusal != c.Refusal {
		s.o.Log.Info("the access to an attached channel has changed", "channel", c.TelegramID, "state", cmp.Or(refusal, attach.Ready))
	} else if title == c.Title && c.CheckedScan == c.Scan {
		return nil
	}
	c.Title, c.Refusal, c.CheckedScan = title, refusal, c.Scan
	return s.o.Catalog.SetAccess(ctx, c)
}

// readChanges also asks for the weekly scan, which finds the posts that have vanished without an event.
func (s *Service) readChanges(ctx context.Context, c attach.Followed) (more bool, err error) {
	if c.PTS == 0 { // older versions have lost the position after an error
		return false, s.o.Catalog.Rescan(ctx, c.User, c.ID)
	}
	changes, err := s.telegram.Changes(ctx, c.TelegramID, c.PTS)
	if err != nil {
		return false, err
	}
	if changes.TooLong {
		return false, s.o.Catalog.Apply(ctx, c.User, c.ID, attach.Batch{Rescan: true}) // the scan stores a new pts
	}
	rescan := !c.IsScanning() && time.Since(c.ScannedAt).Abs() >= rescanInterval
	if changes.PTS == c.PTS && !rescan {
		if time.Since(s.bots.Get(c.TelegramID).asked) >= ownLookPause { // the event may have been about another bot
			s.askBots(ctx, c.TelegramID)
		}
		return false, nil
	}
	b, err := s.batchOf(ctx, c, changes.Posts, changes.Deleted)
	if err != nil {
		return false, err
	}
	b.PTS, b.Rescan = changes.PTS, rescan
	return changes.More, s.o.Catalog.Apply(ctx, c.User, c.ID, b)
}
