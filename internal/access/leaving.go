package access

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Without a PIN, a login leaves a child's profile only after its user has allowed that in the chat with the bot. The
// client repeats its switch until then. An answer counts for one switch to one profile.

const (
	// leaveLife is how long the user can answer, and the client can use the answer.
	leaveLife = 10 * time.Minute
	// leavePause is the shortest time between two questions about one login session, so that a child cannot flood the chat.
	leavePause = time.Minute
)

var (
	errLeaveAsked = teleplay.Fail(teleplay.ErrDenied, "confirmation_required",
		"The bot has asked the owner of this account in Telegram. When they have allowed it, choose the profile again.")
	errLeaveRefused = teleplay.Fail(teleplay.ErrDenied, "forbidden", "The owner of this account has not allowed this switch.")
	errLeaveTooSoon = teleplay.Fail(teleplay.ErrUnavailable, "rate_limited", "The bot has just asked about this device. Try again in a minute.")
)

// checkLeave returns nil if the user has allowed a login session to get this profile. Otherwise it asks the user.
func (p *Profiles) checkLeave(ctx context.Context, session, to int32) error {
	r, err := p.catalog.Profiles.LeaveRequest(ctx, session)
	if err != nil {
		return err
	}
	now := p.accounts.checker.o.Now()
	same := r.To == to && now.Before(r.Expires)
	pause := r.Expires.Add(leavePause - leaveLife).Sub(now)
	switch {
	case same && r.State == teleplay.LeaveAllowed:
		return nil
	case same && r.State == teleplay.LeaveAsked:
		return errLeaveAsked
	case same && r.State == teleplay.LeaveDenied:
		return errLeaveRefused
	case r.State != "" && pause > 0:
		return errLeaveTooSoon.After(pause)
	}
	next := teleplay.LeaveRequest{Session: session, Number: r.Number + 1, To: to, Expires: now.Add(leaveLife)}
	if err := p.catalog.Profiles.AskToLeave(ctx, next); err != nil {
		return err
	}
	return errLeaveAsked
}
