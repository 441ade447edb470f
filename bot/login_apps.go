package bot

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// This file asks about the logins of other projects' apps.

// appLoginQuestion asks whether an app may log in, and with which profile.
func (b *Bot) appLoginQuestion(ctx context.Context, l *texts.Language, c teleplay.LoginCode) (teleplay.Outgoing, error) {
	profiles, err := b.o.Catalog.Apps.Profiles(ctx, c.User)
	m := wantsToLogIn(l, c, c.Client)
	m.Text += loginWarning(l)
	yes := func(text string, profile int32) {
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: text, Data: "loginapp:" + id(c.ID) + ":" + id(profile)}})
	}
	if len(profiles) == 0 {
		yes(l.T("Yes, log in"), 0)
	} else {
		m.Text += "\n\n" + l.T("Who watches with this login? The app cannot switch to another profile.")
		yes(l.T("Yes, as me"), 0)
	}
	for _, p := range profiles {
		yes(l.T("Yes, as {name}", texts.Values{"name": safeText(p.Name)}), p.ID)
	}
	m.Buttons = append(m.Buttons, []teleplay.Button{{Text: l.T("Not me"), Data: "loginno:" + id(c.ID)}})
	return m, err
}

func (b *Bot) approveAppLogin(ctx context.Context, user viewer, code, profile int32) (pressResult, error) {
	names, err := b.profileNames(ctx, user)
	if err != nil {
		return pressResult{}, err
	}
	c, err := b.o.Catalog.Apps.Approve(ctx, code, user.ID, profile)
	m, err := loginResult(user.Language, c, err, true)
	if name, has := names[c.Profile]; has && c.State != teleplay.CodeRefused { // after two taps, the profile may differ from the last one
		m.Outgoing = appendFormatted(m.Outgoing, "\n"+user.T("Profile: {name}", texts.Values{"name": asCode(name)}))
	}
	return m, err
}

// profileNames returns the names of a user's profiles by their ids.
func (b *Bot) profileNames(ctx context.Context, user viewer) (map[int32]string, error) {
	profiles, err := b.o.Catalog.Apps.Profiles(ctx, user.ID)
	names := map[int32]string{}
	for _, p := range profiles {
		names[p.ID] = safeText(p.Name)
	}
	return names, err
}
