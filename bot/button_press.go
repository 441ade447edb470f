package bot

import (
	"context"
	"errors"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

const (
	// If the bot has not handled a pressed button after pressAnswerTimeout, it answers the press
	// without a text. The answer ends the progress animation that Telegram shows on the button.
	pressAnswerTimeout = 900 * time.Millisecond
	// maxParallelPresses is how many pressed buttons the bot handles at the same time at most.
	maxParallelPresses = 8
	// maxToastLength is the longest text that Telegram accepts in the answer to a press, in UTF-16 code units.
	maxToastLength = 200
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
	l := b.languages.of(ctx, p.From)
	result, err := b.runPress(ctx, l, p)
	m, text := result.Outgoing, result.toast
	if e := (*teleplay.Error)(nil); errors.As(err, &e) && !errors.Is(err, teleplay.ErrUnavailable) && e.Detail != "" {
		text = errorText(l, err)
	} else if err != nil {
		b.o.Log.Warn("handling a pressed button failed", "user", p.From.ID, "err", err)
		text = l.T("That didn't work. Try again in a moment.")
	}
	toast, inTime := withDirection(l, say(text)).Text, timer.Stop()
	if inTime {
		b.answerPress(ctx, p, truncateText(toast, maxToastLength), err != nil)
	} else {
		<-answeredLate
	}
	if err != nil && (!inTime || utf16Len(toast) > maxToastLength) {
		b.sendLateError(ctx, p, text)
	}
	if err != nil || m.Text == "" {
		return
	}
	if err := b.sender.replace(ctx, p.From.ID, p.Message, m); err != nil && ctx.Err() == nil {
		b.o.Log.Warn("changing the message with the pressed button failed", "user", p.From.ID, "err", err)
	}
}

func (b *Bot) answerPress(ctx context.Context, p teleplay.Press, text string, alert bool) {
	if err := b.o.Talk.Answer(ctx, p.Query, text, alert); err != nil && ctx.Err() == nil {
		b.o.Log.Warn("could not tell Telegram that a pressed button was handled", "user", p.From.ID, "err", err)
	}
}

// pressResult is what a person sees after a press.
type pressResult struct {
	teleplay.Outgoing        // replaces the message with the button, unless it has no text
	toast             string // appears at once, while changing the message may take longer
}

// runPress does what a pressed button is for.
func (b *Bot) runPress(ctx context.Context, l *texts.Language, p teleplay.Press) (pressResult, error) {
	word, n, ok := parseData(p.Data)
	if !ok {
		return pressResult{}, unknownButton
	}
	user, err := b.o.Catalog.SaveUser(ctx, p.From)
	if err != nil {
		return pressResult{}, err
	}
	b.summaries.bursts.interrupt(p.From.ID)
	if err := b.endQuestion(ctx, user.TelegramID); err != nil {
		return pressResult{}, err
	}
	if strings.HasPrefix(word, "login") {
		return b.runLoginButton(ctx, viewer{user, l}, word, n)
	}
	m, err := b.runButton(ctx, viewer{user, l}, word, n)
	return pressResult{Outgoing: m}, err
}

// sendLateError sends an error as a message, because Telegram accepts only one short answer to each press.
func (b *Bot) sendLateError(ctx context.Context, p teleplay.Press, text string) {
	err := retrySend(ctx, func(ctx context.Context) error {
		return b.sendMessage(ctx, p.From.ID, say(text), randomID("late answer "+p.Data, p.From.ID, p.Message))
	})
	if err != nil {
		b.o.Log.Warn("could not tell a user that handling a pressed button failed", "user", p.From.ID, "err", err)
	}
}
