package bot

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// answerStranger handles a message from a person who may not use the bot. The person's first /start
// becomes a join request, about which the bot asks the administrators. A later /start, or an attempt to log in, gets the
// state of this request. The bot ignores everything else. requests has all stored join requests.
func (b *Bot) answerStranger(ctx context.Context, u teleplay.Update, requests []teleplay.JoinRequest) error {
	word, _, _ := parseCommand(u.Text)
	_, isCode := loginCode(u.Text)
	key := u.From.ID
	switch {
	case word == "/start":
	case u.Media == nil && (isCode || word == "/login" || word == "/web"):
		key = -key // a person who has just pressed Start gets this answer too
	default:
		return b.o.Catalog.Advance(ctx, u.Mark)
	}
	l := b.languages.of(ctx, u.From)
	own := slices.IndexFunc(requests, func(r teleplay.JoinRequest) bool { return r.Person.ID == u.From.ID })
	if own < 0 && word == "/start" && countWaiting(requests) < maxWaitingRequests {
		err := b.o.Catalog.AddJoinRequest(ctx, u, b.people().Administrators())
		if err == nil {
			b.strangerAnswers.add(key)
		}
		return err
	}
	if _, full := b.allStrangerAnswers.full(0); full || !b.strangerAnswers.add(key) {
		return b.o.Catalog.Advance(ctx, u.Mark)
	}
	b.allStrangerAnswers.add(0)
	if own < 0 && word != "/start" {
		return b.saveReply(ctx, u, say(l.T("This library is private. Send /start to ask its owner to let you in.")))
	}
	if own < 0 {
		return b.saveReply(ctx, u, say(l.T("This library is private, and too many people are waiting to join. "+
			"Ask its owner to answer them, and then send /start again. Your Telegram id is {number}.", texts.Values{"number": u.From.ID})))
	}
	return b.saveReply(ctx, u, b.ownRequest(l, requests[own]))
}

func countWaiting(requests []teleplay.JoinRequest) int {
	return slicesx.Count(requests, func(r teleplay.JoinRequest) bool { return r.State == teleplay.JoinWaiting })
}

// ownRequest returns a message that tells a person the state of the person's own join request. It
// does not name the administrators.
func (b *Bot) ownRequest(l *texts.Language, r teleplay.JoinRequest) teleplay.Outgoing {
	switch r.State {
	case teleplay.JoinAllowed:
		return withHeading(l.T("You may now use this library.")+"\n", b.welcome(l, r.Person.FirstName, false))
	case teleplay.JoinRefused:
		return say(l.T("An administrator has decided that you may not use this library. If this is a mistake, ask the owner of the library."))
	}
	return b.withAdminCodeNote(l, say(l.T(
		"This library is private. I have passed on your request to join, and I'll tell you the answer here. Your Telegram id is {number}.",
		texts.Values{"number": r.Person.ID})))
}

// joinNotice returns the message about a join request for a chat. The chat belongs to the person
// in the request, or to an administrator.
func (b *Bot) joinNotice(ctx context.Context, l *texts.Language, chat int64, r teleplay.JoinRequest) (teleplay.Outgoing, error) {
	if chat == r.Person.ID {
		_, err := b.readJoinRequests(ctx) // otherwise the bot might ignore a quick press of a new member
		return b.ownRequest(l, r), err
	}
	if r.State == teleplay.JoinAllowed && r.DecidedBy == "" {
		return admittedMessage(r), nil
	}
	if r.State != teleplay.JoinWaiting {
		return decisionMessage(r), nil
	}
	requests, err := b.readJoinRequests(ctx)
	m := personMessage(r)
	m.Text += fullNote(requests)
	return m, err
}
