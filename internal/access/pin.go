package access

import (
	"context"
	"math"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/sleep"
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
)

var (
	errPINRequired = teleplay.Fail(teleplay.ErrDenied, "pin_required", "Enter the PIN to leave a child's profile.")
	errWrongPIN    = teleplay.Fail(teleplay.ErrDenied, "wrong_pin",
		"The PIN is wrong. If you have forgotten it, send /web to the bot and set a new one in Settings.")
)

// IsPIN reports whether a text has the form of a PIN.
func IsPIN(s string) bool {
	return len(s) >= minPIN && len(s) <= maxPIN && strings.Trim(s, "0123456789") == ""
}

// SetPIN stores the PIN of the viewer's user, and forgets the wrong guesses; "" removes it.
func (p *Profiles) SetPIN(ctx context.Context, v Viewer, pin string) error {
	hash, err := p.accounts.HashPassword(ctx, pin)
	if err != nil {
		return err
	}
	defer p.accounts.clearUsers()
	return p.store.SetPIN(ctx, v.User.ID, hash)
}

// checkPIN returns nil if the PIN is right. It counts the guess before it checks it, so neither parallel
// requests nor a crash give further guesses.
func (p *Profiles) checkPIN(ctx context.Context, user int32, pin string) error {
	hash, left, err := p.store.CountGuess(ctx, user, pinWait)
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
	return p.store.ForgetGuesses(ctx, user)
}

// pinWait returns how long the next guess must wait after so many wrong ones.
func pinWait(guesses int) time.Duration {
	if guesses < freeGuesses {
		return 0
	}
	return sleep.Backoff(guesses-freeGuesses, firstPINWait, maxPINWait)
}
