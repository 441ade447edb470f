package bot

import (
	"cmp"
	"context"
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// askAboutCode handles a login code that a device shows and that the user has sent to the bot. The
// bot always asks the user to confirm the login. Without this question an attacker could send
// people a link with the login code of the attacker's device, and would get into their accounts
// (RFC 8628 §5.4). byLink is true if the code came with /start, as it does from such a link. A pasted link counts too.
func (b *Bot) askAboutCode(ctx context.Context, user viewer, text string, byLink bool) (teleplay.Outgoing, error) {
	code, ok := loginCode(text)
	if !ok {
		return say(user.T("A login code has six digits, for example 482913. Check the code on your device and send it again.")), nil
	}
	if until, full := b.wrongCodes.full(user.TelegramID); full {
		left := max(time.Minute, until.Sub(b.o.Now()).Round(time.Minute))
		return say(user.Plural(int(left.Minutes()),
			"Too many wrong codes. Try again in {count} minute, or log in with /web.",
			"Too many wrong codes. Try again in {count} minutes, or log in with /web.")), nil
	}
	c, err := b.o.Catalog.ClaimCode(ctx, code, user.ID)
	if errors.Is(err, teleplay.ErrNotFound) {
		b.wrongCodes.add(user.TelegramID)
		return say(user.T("No device is showing this code. Codes expire after ten minutes. Get a new code on your device and send it to me.")), nil
	}
	if text, limited := rateLimit(user.Language, err); limited {
		return say(text), nil
	}
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	byLink = byLink || strings.Contains(text, linkStart)
	switch {
	case c.Kind == teleplay.AppCode && byLink: // such an app shows no link, so somebody else has made it, and one tap would let them in
		m, err := b.answerLogin(ctx, user, c.ID, -1, false)
		m.Text += "\n\n" + user.T("This app's code came in a link. I accept it only if you type the six digits yourself.")
		return m.Outgoing, err
	case c.Kind == teleplay.AppCode:
		return b.appLoginQuestion(ctx, user.Language, c)
	case c.Kind == teleplay.BareCode && byLink && c.MayBeStranger(): // no number shows that the user sees the device
		m := wantsToLogIn(user.Language, c, "")
		m.Text += "\n\n" + user.T("This code came in a link, from a device that may be outside your home. If the device is in front of you, "+
			"type the six digits from its screen and send them to me. If someone sent you the link, it is a trick: tap Not me.")
		m.Buttons = [][]teleplay.Button{{{Text: user.T("Not me"), Data: "loginno:" + id(c.ID)}}}
		return m, nil
	}
	return b.loginQuestion(user.Language, c), nil
}

// rateLimit reports whether err means that too many devices are logging in, or that the user has
// refused too many logins. The returned text explains this to the user.
func rateLimit(l *texts.Language, err error) (text string, limited bool) {
	if teleplay.CodeOf(err) == "rate_limited" {
		return errorText(l, err), true
	}
	return "", false
}

// newLoginCode makes a login code that the user types on a device. The code alone logs nobody in:
// when somebody types it, the bot asks the user to confirm the login.
func (b *Bot) newLoginCode(ctx context.Context, user viewer) (teleplay.Outgoing, error) {
	if b.o.NoCodes {
		return say(user.T("Your device shows a code with six digits. Send it to me like this: /login 482913")), nil
	}
	c, err := b.o.Catalog.AddBotCode(ctx, user.ID)
	if text, limited := rateLimit(user.Language, err); limited {
		return say(text), nil
	}
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	return say(user.T("Type this code on your device within two minutes: {code}", texts.Values{"code": texts.Verbatim(c.Code)}) + "\n\n" +
		user.T("Then I'll ask you here to confirm the login. If your device shows a code itself, send it to me like this: /login 482913")), nil
}

// askAboutTypedCodes asks users to confirm logins on devices where somebody has typed a login code
// from the bot. A question that was sent before a crash is sent again with the same random id, so
// the user gets it once.
func (b *Bot) askAboutTypedCodes(ctx context.Context) (bool, error) {
	changed := b.o.Catalog.Changed()
	typed, err := b.o.Catalog.TypedCodes(ctx, outboxBatch)
	if err != nil {
		return false, err
	}
	var failed error
	var flood time.Duration // shortest wait that Telegram demands before a message to one of these chats; 0 = none
	for _, c := range typed {
		l := b.languages.of(ctx, teleplay.Person{ID: c.Chat})
		err := b.sendMessage(ctx, c.Chat, b.loginQuestion(l, c.LoginCode), randomID("typed code", c.Chat, c.ID))
		if d := floodWait(err); d > 0 && (flood == 0 || d < flood) {
			flood = d
		} else if d == 0 {
			failed = errors.Join(failed, err)
		}
		if err != nil {
			continue
		}
		// ErrNotFound: the user has already answered the question about this login, or the code has expired.
		if _, err := b.o.Catalog.ClaimCode(ctx, c.Code, c.User); err != nil && !errors.Is(err, teleplay.ErrNotFound) {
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
func (b *Bot) loginQuestion(l *texts.Language, c teleplay.LoginCode) teleplay.Outgoing {
	m := wantsToLogIn(l, c, "")
	var full, watch []teleplay.Button
	if c.Kind != teleplay.DeviceCode {
		m.Text += loginWarning(l)
		full = []teleplay.Button{{Text: l.T("Yes, log in"), Data: "login:" + id(c.ID) + ":yes"}}
		watch = []teleplay.Button{{Text: l.T("Yes, only watch"), Data: "loginwatch:" + id(c.ID) + ":yes"}}
	} else {
		m.Text += "\n\n" + l.T("Which number does the device show?")
		for _, n := range b.numberChoices(c.Match) {
			number := strconv.Itoa(n)
			full = append(full, teleplay.Button{Text: number, Data: "login:" + id(c.ID) + ":" + number})
			watch = append(watch, teleplay.Button{Text: number + " · " + l.T("only watch"), Data: "loginwatch:" + id(c.ID) + ":" + number})
		}
	}
	m.Buttons = [][]teleplay.Button{full}
	// The bot offers this for each device, because a name does not tell whether it is a television.
	if cmp.Or(c.Scope, teleplay.ScopeAll) == teleplay.ScopeAll {
		m.Text += "\n\n" + l.T("For a television that others use too, choose \"only watch\". It can then play your files, but not change or delete them.")
		m.Buttons = append(m.Buttons, watch)
	}
	m.Buttons = append(m.Buttons, []teleplay.Button{{Text: l.T("Not me"), Data: "loginno:" + id(c.ID)}})
	return m
}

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

// runLoginButton is runButton for the answers to the question about a login.
func (b *Bot) runLoginButton(ctx context.Context, user viewer, word string, n []int32) (pressResult, error) {
	switch word {
	case "loginapp":
		return b.approveAppLogin(ctx, user, n[0], n[1])
	case "loginno":
		return b.answerLogin(ctx, user, n[0], -1, false)
	}
	return b.answerLogin(ctx, user, n[0], int(n[1]), word == "loginwatch")
}

// answerLogin handles the user's answer to the question whether a login is theirs. The parameter
// match is the number that the user chose, 0 for yes, or -1 for "Not me". "Not me" also ends a
// login that the user has confirmed by mistake. If onlyWatch is true, the login gets the scope watch.
func (b *Bot) answerLogin(ctx context.Context, user viewer, code int32, match int, onlyWatch bool) (pressResult, error) {
	answer := b.o.Catalog.AnswerCode
	if onlyWatch {
		answer = b.o.Catalog.AnswerCodeToWatch
	}
	c, err := answer(ctx, code, user.ID, match)
	if err == nil && match < 0 && c.State == teleplay.CodeSpent {
		m, err := b.endSession(ctx, user, code)
		return pressResult{Outgoing: m}, err
	}
	return loginResult(user.Language, c, err, onlyWatch)
}

// loginResult returns the message for the result of an answer about a login.
func loginResult(l *texts.Language, c teleplay.LoginCode, err error, onlyWatch bool) (pressResult, error) {
	if errors.Is(err, teleplay.ErrNotFound) || errors.Is(err, teleplay.ErrConflict) {
		return pressResult{}, teleplay.Fail(teleplay.ErrNotFound, "", "This login code has expired. Get a new code on your device.")
	}
	if err != nil {
		return pressResult{}, err
	}
	device := asCode(deviceName(l, c.DeviceName))
	if c.State == teleplay.CodeApproved || c.State == teleplay.CodeSpent {
		m := formatted(l.T("Logged in: {device}.", texts.Values{"device": device}))
		if onlyWatch || c.Scope == teleplay.ScopeWatch { // after two taps, the scope may differ from the last one
			m.Text += " " + l.Text(scopeTexts[c.Scope].granted)
		}
		m.Buttons = [][]teleplay.Button{{{Text: l.T("Log out this device"), Data: "endsession:" + id(c.ID)}}}
		return pressResult{m, l.T("Logged in")}, nil
	}
	m := formatted(l.T("Refused: {device} was not logged in. If this was not you, someone tried to get into your library. "+
		"You don't need to do anything else. If it was you, get a new code on your device, or log in with /web.", texts.Values{"device": device}))
	return pressResult{m, l.TIn("a login", "Refused")}, nil
}
