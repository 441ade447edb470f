package bot

import (
	"context"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// ChannelAlarm is the one message about the loss of an attached channel.
func ChannelAlarm(l *texts.Language, c attach.Channel) teleplay.Outgoing {
	m := formatted(l.T("I can no longer read the channel {title}.", texts.Values{"title": asCode(c.Title)}))
	if c.Loss.Cause == attach.Blocked {
		m.Text += " " + l.T("Telegram has blocked this channel.")
	} else {
		m.Text += " " + l.T("If it still exists, check that you and I are its administrators.")
	}
	if c.Loss.Reason != "" {
		m = appendFormatted(m, "\n"+l.Isolate(asCode(c.Loss.Reason)))
	}
	m.Text += "\n\n" + l.T("Files that are wholly at home still play. These may be their last copies, so send them to the storage channel.")
	m.Buttons = [][]teleplay.Button{{{Text: l.T("Send the last copies"), Data: "sendcopies"}}}
	return m
}

func (b *Bot) sendLastCopies(ctx context.Context, user viewer) (teleplay.Outgoing, error) {
	if b.o.Rescue == nil {
		return teleplay.Outgoing{}, unknownButton
	}
	n, err := b.o.Rescue.SendLastCopies(ctx, user.User)
	if err == nil && n == 0 { // the alarm and its button stay
		err = teleplay.Fail(teleplay.ErrConflict, "not_at_home", "The disks at home have no last copy of your files now.")
	}
	return say(user.T("I'm sending your last copies to the storage channel. Files: {number}", texts.Values{"number": n})), err
}
