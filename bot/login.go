package bot

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/teleplay/teleplay"
)

// askAboutCode handles a login code that a device shows and that the user has sent to the bot. The
// bot always asks the user to confirm the login. Without this question an attacker could send
// people a link with the login code of the attacker's device, and would get into their accounts
// (RFC 8628 §5.4). byLink is true if the code came with /start, as it does from such a link.
func (b *Bot) askAboutCode(ctx context.Context, user teleplay.User, text string, byLink bool) (teleplay.Outgoing, error) {
	code, ok := loginCode(text)
	if !ok {
		return say("A login code has six digits, for example 482913. Check the code on your device and send it again."), nil
	}
	if until, full := b.wrongCodes.full(user.TelegramID); full {
		left := max(time.Minute, until.Sub(b.o.Now()).Round(time.Minute))
		return say("Too many wrong codes. Try again in " + countOf(int(left.Minutes()), "minute") + ", or log in with /web."), nil
	}
	c, err := b.o.Library.ClaimCode(ctx, code, user.ID)
	if errors.Is(err, teleplay.ErrNotFound) {
		b.wrongCodes.add(user.TelegramID)
		return say("No device is showing this code. Codes expire after ten minutes. Get a new code on your device and send it to me."), nil
	}
	if text, limited := rateLimit(err); limited {
		return say(text), nil
	}
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	switch {
	case c.Kind == teleplay.AppCode && byLink: // such an app shows no link, so somebody else has made it, and one tap would let them in
		m, err := b.answerLogin(ctx, user, c.ID, -1, false)
		m.Text += "\n\nThis app's code came in a link. I accept it only if you type the six digits yourself."
		return m, err
	case c.Kind == teleplay.AppCode && !b.lacks.appLogins:
		return b.appLoginQuestion(ctx, c)
	}
	return b.loginQuestion(c), nil
}

// rateLimit reports whether err means that too many devices are logging in, or that the user has
// refused too many logins. The returned text explains this to the user.
func rateLimit(err error) (text string, limited bool) {
	if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Code == "rate_limited" {
		return e.Detail, true
	}
	return "", false
}

// newLoginCode makes a login code that the user types on a device. The code alone logs nobody in:
// when somebody types it, the bot asks the user to confirm the login.
func (b *Bot) newLoginCode(ctx context.Context, user teleplay.User) (teleplay.Outgoing, error) {
	if b.o.NoCodes {
		return say("Your device shows a code with six digits. Send it to me like this: /login 482913"), nil
	}
	c, err := b.o.Library.AddBotCode(ctx, user.ID)
	if text, limited := rateLimit(err); limited {
		return say(text), nil
	}
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	return say("Type this code on your device within two minutes: " + c.Code +
		"\n\nThen I'll ask you here to confirm the login. " +
		"If your device shows a code itself, send it to me like this: /login 482913"), nil
}

// askAboutTypedCodes asks users to confirm logins on devices where somebody has typed a login code
// from the bot. A question that was sent before a crash is sent again with the same random id, so
// the user gets it once.
func (b *Bot) askAboutTypedCodes(ctx context.Context) (bool, error) {
	changed := b.o.Library.Changed()
	typed, err := b.o.Library.TypedCodes(ctx, outboxBatch)
	if err != nil {
		return false, err
	}
	var failed error
	var flood time.Duration // shortest wait that Telegram demands before a message to one of these chats; 0 = none
	for _, c := range typed {
		err := b.sendMessage(ctx, c.Chat, b.loginQuestion(c.LoginCode), randomID("typed code", c.Chat, c.ID))
		if d := floodWait(err); d > 0 && (flood == 0 || d < flood) {
			flood = d
		} else if d == 0 {
			failed = errors.Join(failed, err)
		}
		if err != nil {
			continue
		}
		// ErrNotFound: the user has already answered the question about this login, or the code has expired.
		if _, err := b.o.Library.ClaimCode(ctx, c.Code, c.User); err != nil && !errors.Is(err, teleplay.ErrNotFound) {
			return false, err
		}
	}
	if failed == nil && flood > 0 {
		waitForCommit(ctx, flood, changed)
		return true, nil
	}
	return len(typed) == outboxBatch && failed == nil, failed
}

// loginQuestion returns a message that asks the user to confirm a login. The user chooses the
// number that the device shows, or presses a yes button if the device shows no number.
func (b *Bot) loginQuestion(c teleplay.LoginCode) teleplay.Outgoing {
	device := cmp.Or(teleplay.DeviceName(safeText(c.DeviceName)), "A device")
	what := device + wantsToLogIn(c)
	var m teleplay.Outgoing
	var full, watch []teleplay.Button
	if c.Kind != teleplay.DeviceCode {
		m.Text = what + loginWarning
		full = []teleplay.Button{{Text: "Yes, log in", Data: "login:" + id(c.ID) + ":yes"}}
		watch = []teleplay.Button{{Text: "Yes, only watch", Data: "loginwatch:" + id(c.ID) + ":yes"}}
	} else {
		m.Text = what + "\n\nWhich number does the device show?"
		for _, n := range b.numberChoices(c.Match) {
			number := strconv.Itoa(n)
			full = append(full, teleplay.Button{Text: number, Data: "login:" + id(c.ID) + ":" + number})
			watch = append(watch, teleplay.Button{Text: number + " · only watch", Data: "loginwatch:" + id(c.ID) + ":" + number})
		}
	}
	m.Buttons = [][]teleplay.Button{full}
	// The bot offers this for each device, because a name does not tell whether it is a television.
	if !b.lacks.watchLogins && cmp.Or(c.Scope, teleplay.ScopeAll) == teleplay.ScopeAll {
		m.Text += "\n\nFor a television that others use too, choose \"only watch\". It can then play your files, but not change or delete them."
		m.Buttons = append(m.Buttons, watch)
	}
	m.Buttons = append(m.Buttons, []teleplay.Button{{Text: "Not me", Data: "loginno:" + id(c.ID)}})
	return withCode(m, 0, device)
}

// wantsToLogIn returns what follows the name of the device in the question about a login.
func wantsToLogIn(c teleplay.LoginCode) string {
	address := c.Address
	if !c.KnownPlace {
		address += ", a new address for you"
	}
	return fmt.Sprintf(" wants to log in to your library.\nIP address: %s\nIf you confirm, it may %s.", address, cmp.Or(c.Scope, teleplay.ScopeAll).Allows())
}

// loginWarning is part of each question that needs no number.
const loginWarning = "\n\nConfirm only if this device is in front of you. If someone sent you this code or a link with it, it is a trick: tap Not me."

// numberChoices returns the number match, which a device shows for a login, and two other numbers
// from 10 to 99, in random order.
func (b *Bot) numberChoices(match int) []int {
	list := []int{match}
	for len(list) < 3 {
		if n := 10 + b.randomBelow(90); n != list[0] && n != list[len(list)-1] {
			list = append(list, n)
		}
	}
	for i := len(list) - 1; i > 0; i-- {
		j := b.randomBelow(i + 1)
		list[i], list[j] = list[j], list[i]
	}
	return list
}

// randomBelow returns a random number from 0 to n-1. All these numbers are equally likely. The
// parameter n must be at most 256.
func (b *Bot) randomBelow(n int) int {
	for most := 256 / n * n; ; {
		var r [1]byte
		b.o.Rand(r[:])
		if v := int(r[0]); v < most {
			return v % n
		}
	}
}

const (
	loggedIn = "Logged in"
	refused  = "Refused"
)

// answerLogin handles the user's answer to the question whether a login is theirs. The parameter
// match is the number that the user chose, 0 for yes, or -1 for "Not me". "Not me" also ends a
// login that the user has confirmed by mistake. If onlyWatch is true, the login gets the scope watch.
func (b *Bot) answerLogin(ctx context.Context, user teleplay.User, code int32, match int, onlyWatch bool) (teleplay.Outgoing, error) {
	answer := b.o.Library.AnswerCode
	if onlyWatch {
		answer = b.o.AnswerCodeToWatch
	}
	c, err := answer(ctx, code, user.ID, match)
	if err == nil && match < 0 && c.State == teleplay.CodeSpent {
		return b.endSession(ctx, user, code)
	}
	return loginResult(c, err, onlyWatch)
}

// loginResult returns the message for the result of an answer about a login.
func loginResult(c teleplay.LoginCode, err error, onlyWatch bool) (teleplay.Outgoing, error) {
	if errors.Is(err, teleplay.ErrNotFound) || errors.Is(err, teleplay.ErrConflict) {
		return teleplay.Outgoing{}, teleplay.Fail(teleplay.ErrNotFound, "", "This login code has expired. Get a new code on your device.")
	}
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	device := deviceName(c.DeviceName)
	if c.State == teleplay.CodeApproved || c.State == teleplay.CodeSpent {
		m := withCode(say(loggedIn+": "+device+"."), 0, device)
		if onlyWatch || c.Scope == teleplay.ScopeWatch { // after two taps, the scope may differ from the last one
			m.Text += " It may " + c.Scope.Allows() + "."
		}
		m.Buttons = [][]teleplay.Button{{{Text: "Log out this device", Data: "endsession:" + id(c.ID)}}}
		return m, nil
	}
	text := refused + ": " + device + " was not logged in. " +
		"If this was not you, someone tried to get into your library. " +
		"You don't need to do anything else. If it was you, get a new code on your device, or log in with /web."
	return withCode(say(text), 0, device), nil
}
