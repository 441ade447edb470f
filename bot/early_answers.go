package bot

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func (b *Bot) answerAllEarly(ctx context.Context, waiting []teleplay.Update) {
	for i, u := range waiting {
		b.answerEarly(ctx, u, waiting[:i])
	}
}

// answerEarly answers the command in u at once, although earlier messages still wait. A login code
// that a person sends counts as a command. The command stays in the queue, but in its turn the bot
// does not run it again. If the bot crashes before that turn, the command may run twice. answerEarly
// does nothing if the same person has sent another text before the command that has no answer yet.
func (b *Bot) answerEarly(ctx context.Context, u teleplay.Update, before []teleplay.Update) {
	l := messageKey{u.From.ID, u.Message}
	if _, done := b.earlyAnswers[l]; done || u.Media != nil || u.Edited || !isCommandOrCode(u.Text) || !b.isAllowed(u.From) {
		return
	}
	for _, o := range before {
		if _, done := b.earlyAnswers[messageKey{o.From.ID, o.Message}]; o.From.ID == l.chat && o.Media == nil && !done {
			return
		}
	}
	ctx, cancel := context.WithTimeout(ctx, directSendTimeout)
	defer cancel()
	if seen, err := b.o.Catalog.Received(ctx, l.chat, l.message); seen || err != nil {
		return
	}
	user, err := b.saveViewer(ctx, u.From)
	if err != nil {
		return
	}
	afterFile := slices.ContainsFunc(before, func(o teleplay.Update) bool { return o.From.ID == l.chat && o.Media != nil })
	if afterFile && b.endQuestion(ctx, l.chat) != nil { // as the file will do in its turn
		return
	}
	m, question, err := b.answerText(ctx, user, u.Text)
	if err == nil {
		err = b.o.Catalog.Ask(ctx, l.chat, question)
	}
	if err != nil {
		return
	}
	b.earlyAnswers[l] = m
	for part := 0; part <= len(m.Following) && err == nil; part++ {
		if part > 0 && sleep.For(ctx, b.o.ReplyInterval) != nil {
			return
		}
		err = retrySend(ctx, func(ctx context.Context) error {
			return b.sendReply(ctx, teleplay.Owed{Chat: l.chat, Message: l.message, Reply: m}, part)
		})
	}
	if err != nil {
		b.o.Log.Debug("answer to a command could not be sent at once, sending it later", "user", l.chat, "err", err)
	}
}
