package follow

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// glance finds with one small request what Telegram has not pushed, and then looks. Telegram's documents forbid
// that bots poll for changes.
func (s *schedule) glance(ctx context.Context, c attach.Followed, p *plan) error {
	d, pts, err := s.telegram.Glance(ctx, c.TelegramID)
	title, err := titleOf(d, err)
	if err != nil || title != c.Title || pts != c.PTS || s.checkPosts(ctx, c) != nil {
		return s.look(ctx, c, p)
	}
	p.glanced, s.nextLook = time.Now(), time.Now().Add(lookPause)
	return nil
}

// look checks whether a channel may still be read, and stores one page of its changes.
func (s *schedule) look(ctx context.Context, c attach.Followed, p *plan) error {
	s.mu.Lock()
	n := s.news[c.TelegramID]
	p.doubted, p.demoted = p.doubted || n.woken, p.demoted || n.demoted
	n.woken, n.demoted = false, false
	s.mu.Unlock()
	defer func() { s.nextLook = time.Now().Add(lookPause) }()

	p.lookAgain = true // if this one fails
	readable, err := s.checkAccess(ctx, c, p)
	if err != nil {
		return err
	}
	p.looked, p.glanced, p.allowed, p.doubted = time.Now(), time.Now(), c.Allowed, false
	if !readable || (c.PTS == 0 && c.IsScanning()) {
		p.lookAgain = false
		return nil
	}
	if !c.IsScanning() && c.IsScanOld() { // the weekly scan finds the posts that have vanished without an event
		return s.o.Catalog.Rescan(ctx, c.User, c.ID)
	}
	more, err := s.readChanges(ctx, c, p)
	p.lookAgain = more || (err != nil && !errors.Is(err, attach.ErrNoAccess))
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
	title, err := s.inspect(ctx, c, p)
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
	if refusal != c.Refusal || c.CheckedScan < c.Scan || time.Since(s.bots.Get(c.TelegramID).asked) >= glanceInterval {
		s.askBots(ctx, c.TelegramID)
	}
	if refusal == attach.NoAccess {
		return false, s.noteRefusal(ctx, c, p, err)
	}
	return refusal == "", s.setAccess(ctx, c, cmp.Or(title, c.Title), refusal)
}

// inspect is Inspect for an attached channel. It asks less often, and works during a flood wait for one method.
func (s *schedule) inspect(ctx context.Context, c attach.Followed, p *plan) (title string, err error) {
	if err := s.checkRole(ctx, c, p); err != nil {
		return "", err
	}
	d, err := s.telegram.Describe(ctx, c.TelegramID)
	if teleplay.IsFloodWait(err) {
		if other, pts, otherErr := s.telegram.Glance(ctx, c.TelegramID); pts != 0 || otherErr != nil {
			d, err = other, otherErr
		}
	}
	return titleOf(d, err)
}

// checkRole fails if the person no longer administers the channel. During a flood wait the last answer counts,
// unless somebody has lost that role since.
func (s *schedule) checkRole(ctx context.Context, c attach.Followed, p *plan) error {
	needed := p.demoted || c.Refusal == attach.NoAccess
	if !needed && !p.doubted && c.CheckedScan == c.Scan && time.Since(p.roleChecked) < lookInterval {
		return nil
	}
	isAdmin, err := s.telegram.IsAdmin(ctx, c.TelegramID, c.Person)
	p.roleChecked = time.Time{}
	switch {
	case teleplay.IsFloodWait(err) && !needed:
		return nil
	case err != nil || !isAdmin:
		return cmp.Or[error](err, errNotAdmin)
	}
	p.roleChecked, p.demoted = time.Now(), false
	return nil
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

func (s *schedule) readChanges(ctx context.Context, c attach.Followed, p *plan) (more bool, err error) {
	if c.PTS == 0 { // older versions have lost the position after an error
		return false, s.o.Catalog.Rescan(ctx, c.User, c.ID)
	}
	changes, err := s.telegram.Changes(ctx, c.TelegramID, c.PTS)
	if err != nil {
		p.failedChanges++
		knowsNewest := !c.IsScanning() || c.IsCrawling()
		if p.failedChanges < maxFailedChanges || !knowsNewest || errors.Is(err, attach.ErrNoAccess) {
			return false, err
		}
		if p.failedChanges == maxFailedChanges {
			s.o.Log.Info("Telegram gives no changes of an attached channel, reading new posts by their ids", "channel", c.TelegramID, "err", err)
		}
		return false, s.beginCatchUp(ctx, c, p)
	}
	p.failedChanges, p.catchUp, p.catchUps = 0, catchUp{}, failures{}
	if changes.TooLong {
		p.needsScan = false
		return false, s.o.Catalog.Apply(ctx, c.User, c.ID, attach.Batch{Rescan: true}) // the scan stores a new pts
	}
	if p.needsScan && !c.IsScanning() {
		if err := s.o.Catalog.Rescan(ctx, c.User, c.ID); err != nil {
			return false, err
		}
		p.needsScan = false
	}
	if changes.PTS == c.PTS {
		if time.Since(s.bots.Get(c.TelegramID).asked) >= ownLookPause { // the event may have been about another bot
			s.askBots(ctx, c.TelegramID)
		}
		return false, nil
	}
	return changes.More, s.storeChanges(ctx, c, changes)
}
