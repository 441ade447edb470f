package bot

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
	"golang.org/x/sync/errgroup"
)

const (
	// If the bot has not handled a pressed button after pressAnswerTimeout, it answers the press
	// without a text. The answer ends the progress animation that Telegram shows on the button.
	pressAnswerTimeout = 900 * time.Millisecond
	// maxParallelPresses is how many pressed buttons the bot handles at the same time at most.
	maxParallelPresses = 8
)

// handlePresses handles pressed buttons in parallel with messages, because people wait for the
// answer to a press, and a press does not move the stored position in Telegram's updates. The bot
// ignores presses of people who may not use it.
func (b *Bot) handlePresses(ctx context.Context) error {
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(maxParallelPresses)
	for {
		select {
		case <-ctx.Done():
			return g.Wait()
		case p := <-b.o.Feed.Presses():
			if b.isAllowed(p.From) {
				g.Go(func() error { b.handlePress(ctx, p); return nil })
			}
		}
	}
}

// handlePress does what a pressed button is for. It answers the press after at most
// pressAnswerTimeout, and before it changes the message with the button. So the button's progress
// animation ends even when the rest is slow.
func (b *Bot) handlePress(ctx context.Context, p teleplay.Press) {
	answeredLate := make(chan struct{})
	timer := time.AfterFunc(pressAnswerTimeout, func() {
		defer close(answeredLate)
		b.answerPress(ctx, p, "", false)
	})
	m, err := b.runPress(ctx, p)
	text := loginOutcome(p, m)
	if e := (*teleplay.Error)(nil); errors.As(err, &e) && !errors.Is(err, teleplay.ErrUnavailable) && e.Detail != "" {
		text = e.Detail
	} else if err != nil {
		b.o.Log.Warn("handling a pressed button failed", "user", p.From.ID, "err", err)
		text = "That didn't work. Try again in a moment."
	}
	if timer.Stop() {
		b.answerPress(ctx, p, text, err != nil)
	} else {
		<-answeredLate
		if err != nil {
			b.sendLateError(ctx, p, text)
		}
	}
	if err != nil || m.Text == "" {
		return
	}
	if err := b.o.Talk.Edit(ctx, p.From.ID, p.Message, truncateMessage(m)); err != nil && ctx.Err() == nil {
		b.o.Log.Warn("changing the message with the pressed button failed", "user", p.From.ID, "err", err)
	}
}

func (b *Bot) answerPress(ctx context.Context, p teleplay.Press, text string, alert bool) {
	if err := b.o.Talk.Answer(ctx, p.Query, text, alert); err != nil && ctx.Err() == nil {
		b.o.Log.Warn("could not tell Telegram that a pressed button was handled", "user", p.From.ID, "err", err)
	}
}

// loginOutcome returns "Logged in" or "Refused" if m tells the result of a login, and "" for other
// messages. The bot shows these words at once in its answer to the press, because changing the
// message may take longer.
func loginOutcome(p teleplay.Press, m teleplay.Outgoing) string {
	if !strings.HasPrefix(p.Data, "login") { // other messages may begin with the name of a person or a file, which can be any text
		return ""
	}
	for _, word := range []string{loggedIn, refused} {
		if strings.HasPrefix(m.Text, word+": ") {
			return word
		}
	}
	return ""
}

// runPress does what a pressed button is for. It returns the message that replaces the message with
// the button; if the returned message has no text, the old message stays.
func (b *Bot) runPress(ctx context.Context, p teleplay.Press) (teleplay.Outgoing, error) {
	word, n, ok := parseData(p.Data)
	if !ok {
		return teleplay.Outgoing{}, unknownButton
	}
	user, err := b.o.Library.SaveUser(ctx, p.From)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	b.summaries.bursts.interrupt(p.From.ID)
	// A pressed button ends the bot's open question in the chat, so the person's next text is no
	// answer to this question.
	if q, err := b.o.Library.Asked(ctx, user.TelegramID); err != nil {
		return teleplay.Outgoing{}, err
	} else if q.Kind != "" {
		if err := b.o.Library.Ask(ctx, user.TelegramID, teleplay.Question{}); err != nil {
			return teleplay.Outgoing{}, err
		}
	}
	return b.runButton(ctx, user, word, n)
}

// sendLateError sends an error as a message, because Telegram accepts only one answer to each press.
func (b *Bot) sendLateError(ctx context.Context, p teleplay.Press, text string) {
	err := retrySend(ctx, func(ctx context.Context) error {
		return b.sendMessage(ctx, p.From.ID, say(text), randomID("late answer "+p.Data, p.From.ID, p.Message))
	})
	if err != nil {
		b.o.Log.Warn("could not tell a user that handling a pressed button failed", "user", p.From.ID, "err", err)
	}
}
