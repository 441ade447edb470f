package bot

import (
	"context"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// A chat gets at most one notice in otherProgramInterval that another program uses the bot.
const otherProgramInterval = 24 * time.Hour

// sendOtherProgramNotice tells the sender of a file that another program uses the same bot. The
// notice is sent to the chat, because people read it more often than the log.
func (b *Bot) sendOtherProgramNotice(ctx context.Context, l *texts.Language, u teleplay.Update) {
	if _, sent := b.otherProgramNotices.full(u.From.ID); sent {
		return
	}
	m := say(l.T("Two TelePlay programs are using this bot. Your file is saved, but each program has its own library, and they will differ. "+
		"Probably TelePlay was installed on another computer or copied to it, and still runs on the old one. One of the two computers is {name}. "+
		"Stop TelePlay on the computer that you don't need, and restart it on the other one.", texts.Values{"name": safeText(b.o.Node)}))
	if !strings.HasPrefix(m.Text, teleplay.OtherProgramNotice) { // the other program may be older, and stops deleting posts only after these words
		m = withHeading(teleplay.OtherProgramNotice+"\n", m)
	}
	err := retrySend(ctx, func(ctx context.Context) error {
		return b.sendMessage(ctx, u.From.ID, m, randomID("other program", u.From.ID, u.Message))
	})
	if err != nil {
		b.o.Log.Warn("could not tell a user that another program uses the bot", "user", u.From.ID, "err", err)
		return
	}
	b.otherProgramNotices.add(u.From.ID)
}
