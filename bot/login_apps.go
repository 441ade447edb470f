package bot

import (
	"cmp"
	"context"

	"github.com/teleplay/teleplay"
)

// This file asks about the logins of other projects' apps.

// appLoginQuestion asks whether an app may log in, and with which profile.
func (b *Bot) appLoginQuestion(ctx context.Context, c teleplay.LoginCode) (teleplay.Outgoing, error) {
	profiles, err := b.o.AppLogins.Profiles(ctx, c.User)
	m := appendApp(appendCode(teleplay.Outgoing{}, cmp.Or(teleplay.DeviceName(safeText(c.DeviceName)), "A device")), c.Client)
	m.Text += wantsToLogIn(c) + loginWarning
	yes := func(text string, profile int32) {
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: text, Data: "loginapp:" + id(c.ID) + ":" + id(profile)}})
	}
	if len(profiles) == 0 {
		yes("Yes, log in", 0)
	} else {
		m.Text += "\n\nWho watches with this login? The app cannot switch to another profile."
		yes("Yes, as me", 0)
	}
	for _, p := range profiles {
		yes("Yes, as "+safeText(p.Name), p.ID)
	}
	m.Buttons = append(m.Buttons, []teleplay.Button{{Text: "Not me", Data: "loginno:" + id(c.ID)}})
	return m, err
}

func (b *Bot) approveAppLogin(ctx context.Context, user teleplay.User, code, profile int32) (teleplay.Outgoing, error) {
	names, err := b.profileNames(ctx, user)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	c, err := b.o.AppLogins.Approve(ctx, code, user.ID, profile)
	m, err := loginResult(c, err, true)
	if name, has := names[c.Profile]; has && c.State != teleplay.CodeRefused { // after two taps, the profile may differ from the last one
		m.Text += "\nProfile: "
		m = appendCode(m, name)
	}
	return m, err
}

// profileNames returns the names of a user's profiles by their ids.
func (b *Bot) profileNames(ctx context.Context, user teleplay.User) (map[int32]string, error) {
	profiles, err := b.o.AppLogins.Profiles(ctx, user.ID)
	names := map[int32]string{}
	for _, p := range profiles {
		names[p.ID] = safeText(p.Name)
	}
	return names, err
}

// appendApp adds the name of an app to that of its device, if it has one.
func appendApp(m teleplay.Outgoing, client string) teleplay.Outgoing {
	if client = safeText(client); client != "" {
		m.Text += " with the app "
		m = appendCode(m, client)
	}
	return m
}
