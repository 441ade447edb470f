package access

import (
	"context"
	"math"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// A PIN has few digits, so only the limit on guesses protects it. The catalog counts the guesses for each user,
// whatever login or node they come from.

const (
	minPIN, maxPIN = 4, 8 // digits
	// After freeGuesses wrong PINs, the next guess must wait firstPINWait. Each further wrong PIN doubles the wait, up to
	// maxPINWait. Trying all PINs of four digits then takes more than a year.
	freeGuesses              = 5
	firstPINWait, maxPINWait = time.Minute, time.Hour
	// newLoginLife is how long a new login session may replace the PIN without the old one. Its user has just been
	// confirmed by Telegram, so this cures a forgotten PIN.
	newLoginLife = 10 * time.Minute
)

var (
	errPINRequired    = teleplay.Fail(teleplay.ErrDenied, "pin_required", "Enter the PIN to open this profile.")
	errOldPINRequired = teleplay.Fail(teleplay.ErrDenied, "pin_required",
		"Enter the current PIN. If you have forgotten it, send /web to the bot, open its link, and set a new PIN within ten minutes.")
	errWrongPIN = teleplay.Fail(teleplay.ErrDenied, "wrong_pin",
		"The PIN is wrong. If you have forgotten it, send /web to the bot and set a new one in Settings.")
)

// IsPIN reports whether a text has the form of a PIN.
func IsPIN(s string) bool {
	return len(s) >= minPIN && len(s) <= maxPIN && strings.Trim(s, "0123456789") == ""
}

// SetPIN stores the PIN of the viewer's user, and forgets the wrong guesses; "" removes it. old is the current
// PIN, or "" if none was sent.
func (p *Profiles) SetPIN(ctx context.Context, v Viewer, pin, old string) error {
	if err := p.checkOldPIN(ctx, v, old); err != nil {
		return err
	}
	hash, err := p.accounts.HashPassword(ctx, pin)
	if err != nil {
		return err
	}
	defer p.accounts.clearUsers()
	return p.catalog.Profiles.SetPIN(ctx, v.User.ID, hash)
}

// checkOldPIN returns nil if the viewer may replace the PIN.
func (p *Profiles) checkOldPIN(ctx context.Context, v Viewer, old string) error {
	s, err := p.accounts.sessionOf(ctx, v)
	if err != nil {
		return err
	}
	user, err := p.catalog.User(ctx, s.User) // the cached user may not know of a new PIN yet
	switch {
	case err != nil || !user.HasPIN || p.accounts.checker.o.Now().Sub(s.Created) <= newLoginLife:
		return err
	case old == "":
		return errOldPINRequired
	}
	return p.checkPIN(ctx, user.ID, old)
}

// checkPIN returns nil if the PIN is right. It counts the guess before it checks it, so neither parallel
// requests nor a crash give further guesses.
func (p *Profiles) checkPIN(ctx context.Context, user int32, pin string) error {
	hash, left, err := p.catalog.Profiles.CountGuess(ctx, user, pinWait)
	switch {
	case err != nil:
		return err
	case left > 0:
		detail := texts.New("Too many wrong PINs were entered. Try again in {minutes} min.", texts.Values{"minutes": int(math.Ceil(left.Minutes()))})
		return wording.Fail(teleplay.ErrUnavailable, "rate_limited", detail).After(left)
	case hash == "":
		return nil
	}
	ok, err := p.accounts.isPassword(ctx, pin, hash)
	switch {
	case err != nil:
		return err
	case !ok:
		return errWrongPIN
	}
	return p.catalog.Profiles.ForgetGuesses(ctx, user)
}

// pinWait returns how long the next guess must wait after so many wrong ones.
func pinWait(guesses int) time.Duration {
	if guesses < freeGuesses {
		return 0
	}
	return sleep.Backoff(guesses-freeGuesses, firstPINWait, maxPINWait)
}
