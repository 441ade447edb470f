package bot

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// showSessions returns a message that lists the devices on which the user is logged in. Each device
// has a button that logs it out.
func (b *Bot) showSessions(ctx context.Context, user viewer, page int) (teleplay.Outgoing, error) {
	all, err := b.o.Catalog.Sessions(ctx, user.ID)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	if len(all) == 0 {
		return say(user.T("You are not logged in on any device. Use /login or /web to log in.")), nil
	}
	profiles, err := b.profileNames(ctx, user)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m := say(user.T("You are logged in on these devices. Tap one to log it out.") + "\n")
	from, to, more := pageBounds(len(all), page)
	for i, s := range all[from:to] {
		m = appendFormatted(m, fmt.Sprintf("\n%d. %s", from+i+1, sessionLine(user.Language, s, profiles, b.o.Now())))
		label := user.T("Log out device {number}: {device}", texts.Values{"number": from + i + 1, "device": shortName(deviceName(user.Language, s.DeviceName))})
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: label, Data: "endsession:" + id(s.ID)}})
	}
	m.Buttons = append(m.Buttons, pageButtons(user.Language, "page:sessions", page, more)...)
	return m, nil
}

// endSession logs the user out on one device. If the user has confirmed a login code, but the
// device has not logged in with it yet, endSession makes the code invalid. A session has the same
// id as its login code.
func (b *Bot) endSession(ctx context.Context, user viewer, session int32) (teleplay.Outgoing, error) {
	err := b.o.Catalog.EndSession(ctx, user.ID, session)
	if errors.Is(err, teleplay.ErrNotFound) {
		c, answered := b.o.Catalog.AnswerCode(ctx, session, user.ID, -1)
		switch {
		case answered == nil && c.State == teleplay.CodeSpent: // the device has just logged in with this code, or its session has already ended
			err = b.o.Catalog.EndSession(ctx, user.ID, session)
		case answered == nil:
			err = nil
		case !errors.Is(answered, teleplay.ErrNotFound):
			err = answered
		}
	}
	if err != nil && !errors.Is(err, teleplay.ErrNotFound) {
		return teleplay.Outgoing{}, err
	}
	if err != nil {
		return teleplay.Outgoing{}, teleplay.Fail(teleplay.ErrNotFound, "", "This device is already logged out.")
	}
	m, err := b.showSessions(ctx, user, 1)
	return withHeading(user.T("Logged out."), m), err
}

// withPasswordOffer adds to a message that the user has app passwords, if so, and a button that logs
// out everywhere and deletes them.
func (b *Bot) withPasswordOffer(ctx context.Context, user viewer, m teleplay.Outgoing) (teleplay.Outgoing, error) {
	passwords, err := b.o.Catalog.AppPasswords(ctx, user.ID)
	if len(passwords) > 0 {
		m.Text += "\n\n" + user.Plural(len(passwords),
			"You have {count} app password for players and other programs. An app password works until you delete it.",
			"You have {count} app passwords for players and other programs. An app password works until you delete it.")
		m.Buttons = slices.Insert(m.Buttons, 0, []teleplay.Button{{Text: user.T("Log out and delete app passwords"), Data: "logout_all_passwords"}})
	}
	return m, err
}

// askLogOutAll returns a message that asks the user to confirm /logout_all.
func (b *Bot) askLogOutAll(ctx context.Context, user viewer) (teleplay.Outgoing, error) {
	return b.withPasswordOffer(ctx, user, teleplay.Outgoing{
		Text:    user.T("Log out everywhere, in every browser and on every TV?"),
		Buttons: [][]teleplay.Button{{{Text: user.T("Log out everywhere"), Data: "logout_all_confirm"}, {Text: user.T("Cancel"), Data: "logout_all_cancel"}}},
	})
}

func (b *Bot) logOutAll(ctx context.Context, user viewer) (teleplay.Outgoing, error) {
	if err := b.o.Catalog.EndSessions(ctx, user.ID); err != nil {
		return teleplay.Outgoing{}, err
	}
	return b.withPasswordOffer(ctx, user, say(user.T("You are logged out everywhere. Use /login or /web to log in again.")))
}

// logOutAllWithPasswords also deletes the user's app passwords. The sessions end first, so that none
// of them can make a new password.
func (b *Bot) logOutAllWithPasswords(ctx context.Context, user viewer) (teleplay.Outgoing, error) {
	if err := b.o.Catalog.EndSessions(ctx, user.ID); err != nil {
		return teleplay.Outgoing{}, err
	}
	passwords, err := b.o.Catalog.AppPasswords(ctx, user.ID)
	for _, p := range passwords {
		if err := b.o.Catalog.DropAppPassword(ctx, user.ID, p.ID); err != nil && !errors.Is(err, teleplay.ErrNotFound) {
			return teleplay.Outgoing{}, err
		}
	}
	return say(user.T("You are logged out everywhere, and your app passwords are deleted. Use /login or /web to log in again.")), err
}

// stolenLoginNotice returns a message that tells a user that a login session has ended because two
// clients used its refresh token.
func stolenLoginNotice(l *texts.Language, s teleplay.Session) teleplay.Outgoing {
	return formatted(l.T("I logged out {device} ({address}) because someone used a copy of its login. "+
		"This can happen when you restore a device from a backup, but also when the login was stolen. "+
		"Log in on this device again. "+
		"If you can't explain the copy, check your other logins with /sessions, or log out everywhere with /logout_all.",
		texts.Values{"device": asCode(deviceName(l, s.DeviceName)), "address": s.Address}))
}
