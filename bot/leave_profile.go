package bot

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// leaveQuestion asks a user without a PIN whether a device may leave a child's profile.
func leaveQuestion(l *texts.Language, q teleplay.LeaveQuestion) teleplay.Outgoing {
	values := texts.Values{"device": asCode(deviceName(l, q.Device)), "child": asCode(safeText(q.From))}
	text := l.T("{device} wants to switch from the profile {child} to your own, which sees your whole library.", values)
	if q.To != "" {
		values["name"] = asCode(safeText(q.To))
		text = l.T("{device} wants to switch from the profile {child} to the profile {name}.", values)
	}
	m := formatted(text + "\n\n" + l.T("To switch without this question, set a PIN in the web app, under Settings, Profiles."))
	request := id(q.Session) + ":" + id(q.Number)
	m.Buttons = [][]teleplay.Button{{{Text: l.T("Allow"), Data: "leaveyes:" + request}, {Text: l.T("No"), Data: "leaveno:" + request}}}
	return m
}

func (b *Bot) answerLeave(ctx context.Context, user viewer, session, number int32, allowed bool) (teleplay.Outgoing, error) {
	answer, text := teleplay.LeaveDenied, user.T("The device stays in the child's profile.")
	if allowed {
		answer, text = teleplay.LeaveAllowed, user.T("Allowed. If the device does not switch by itself, choose the profile there again.")
	}
	return say(text), b.o.Catalog.Profiles.AnswerLeave(ctx, user.ID, session, number, answer)
}
