package telegram

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// Telegram can give one bot an empty answer about a post that exists. So a second bot reads it before it counts as missing.

const (
	// unseenTime is how long Check reports a bot that has got such an answer.
	unseenTime = 15 * time.Minute
	// witnessTimeout is how long the other bots may take together. After it, the first answer counts.
	witnessTimeout = 3 * time.Second
)

// confirmEmpty returns the error with which h has read a post, or errpolicy.ErrUnseen if only h gets no file there.
func (p *Pool) confirmEmpty(ctx context.Context, h *botClient, post locatedPost, err error) error {
	if errors.Is(err, errpolicy.ErrEmptyPost) && len(p.emptyForOthers(ctx, h, post)) == 0 {
		return errpolicy.ErrUnseen
	}
	return err
}

// emptyForOthers takes posts of one channel that are empty for h, and leaves out those whose files a second bot finds.
func (p *Pool) emptyForOthers(ctx context.Context, h *botClient, list ...locatedPost) []locatedPost {
	if len(list) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, witnessTimeout)
	defer cancel()
	for _, witness := range p.witnesses(h, list[0]) {
		messages, err := witness.readPosts(ctx, list...)
		if ctx.Err() != nil {
			break
		} else if err != nil {
			witness.applyError(methodGetMessages, witness.lane(0), err)
			continue
		}
		return slices.DeleteFunc(list, func(post locatedPost) bool {
			d, err := p.connector.documentOf(ctx, post, messageOf(post, messages))
			if err == nil {
				witness.documents.add(post, d)
				witness.documents.entry(post).unseenUntil.Store(0)
				h.noteUnseen(post, witness)
			}
			return !errors.Is(err, errpolicy.ErrNoFile)
		})
	}
	return list
}

// witnesses returns the other bots that can read a post now. Those that have missed posts themselves come last.
func (p *Pool) witnesses(h *botClient, post locatedPost) []*botClient {
	var first, last []*botClient
	for _, other := range p.helpers {
		switch state, _ := other.stateFor(post); {
		case other == h, state == botLockedOut, !other.loggedIn(), other.pauseLeft(methodGetMessages) > 0:
		case state != botReady, other.missesPosts():
			last = append(last, other)
		default:
			first = append(first, other)
		}
	}
	return append(first, last...)
}

func (b *botClient) noteUnseen(post locatedPost, witness *botClient) {
	if d := b.documents.get(post); d != nil {
		b.documents.remove(post, d)
	}
	now := time.Now()
	until := now.Add(unseenTime).UnixNano()
	b.documents.entry(post).unseenUntil.Store(now.Add(missingTime).UnixNano())
	if b.documents.unseenUntil.Swap(until) <= now.UnixNano() {
		b.connector.Log.Warn("Telegram hides a post from one bot, so the others download it", "bot", b.bot, "seen_by", witness.bot, "post", post.key.Number)
	}
}

func (b *botClient) missesPosts() bool { return time.Now().UnixNano() < b.documents.unseenUntil.Load() }
