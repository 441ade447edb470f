package telegram

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/membership"
)

const (
	// When a file reference has expired, references to the same file that other bots fetched up to this much
	// later count as expired too.
	sameAgeTime      = time.Second
	minReferenceLife = 5 * time.Second // lowest value of Pool.referenceLife, the age at which file references are renewed
	renewRetryTime   = 5 * time.Second // wait before the next attempt after a file reference could not be renewed
)

// Telegram may refuse a file reference that the bot has just renewed, before it has worked even
// once. The bot then does not renew it again for failingTime.
const failingTime = time.Minute

// freshReferenceTime is for a file reference that the bot has just renewed and that has never
// worked. If Telegram refuses it within this time after the bot got it, another new reference would
// probably not help.
const freshReferenceTime = 10 * time.Second

// shouldRenew reports whether a file reference is so old that it should be renewed, before it
// expires, or whether the bot should confirm its access to the channel. The caller must hold p.mu.
func (p *Pool) shouldRenew(h *botClient, post locatedPost, d *document, now time.Time) bool {
	// After a file reference has expired earlier than expected, the pool renews all file references
	// at a younger age. Then this age slowly grows again.
	life := min(p.referenceLife+now.Sub(p.referenceLifeAt)/16, p.connector.MaxReferenceAge)
	due := now.Sub(d.fetchedAt) > life || h.accessTo(post) == membership.Outdated
	return due && now.UnixNano() >= d.renewAfter.Load()
}

// expiry records when a file reference was fetched, and when Telegram refused it as expired.
// Telegram will probably also refuse the references to the same file that other helper bots fetched
// at that time or earlier.
type expiry struct{ fetched, refused time.Time }

// likelyExpired reports whether a helper bot's file reference is as old as one that Telegram has
// refused as expired. Such a reference is renewed before it is used, because a request that fails
// costs a round trip.
func (p *Pool) likelyExpired(post locatedPost, d *document) bool {
	e, ok := p.expired.Lookup(post)
	return ok && d.fetchedAt.Before(e.refused) && d.fetchedAt.Before(e.fetched.Add(sameAgeTime))
}

// learnExpiry is called when Telegram refuses the file reference in d. If the reference has
// expired, the pool learns at what age it must renew references. The caller must hold p.mu.
func (p *Pool) learnExpiry(post locatedPost, d *document, err error, now time.Time) {
	if !errpolicy.IsReferenceExpired(err) {
		return
	}
	if e, ok := p.expired.Lookup(post); !ok || d.fetchedAt.After(e.fetched.Add(sameAgeTime)) || now.Sub(e.refused) > missingTime {
		p.expired.Put(post, expiry{d.fetchedAt, now})
	}
	if d.worked.Load() {
		p.referenceLife, p.referenceLifeAt = max(now.Sub(d.fetchedAt)/10*7, minReferenceLife), now
	}
}

// startResolve lets a helper bot read a post in the background, to find out where
// Telegram keeps its file. It does nothing if the bot is reading that message already. d is what
// the bot knows about the file so far, and stays in the cache until it is replaced; nil means that
// the bot knows nothing. The caller must hold p.mu.
func (p *Pool) startResolve(h *botClient, post locatedPost, d *document) {
	key := resolveKey{h, post}
	if _, ok := p.resolving[key]; ok || p.ended {
		return
	}
	p.resolving[key] = time.Now()
	p.runInBackground(func() {
		ctx, cancel := context.WithTimeout(context.Background(), urgentTimeout)
		defer cancel()
		p.connector.Keys.reads.add(h.bot, 1)
		defer p.connector.Keys.reads.add(h.bot, -1)
		var err error
		if d == nil {
			_, err = h.resolve(ctx, post)
		} else {
			var fresh *document
			if fresh, err = h.fetchDocument(ctx, post); err == nil {
				h.documents.replace(post, d, fresh)
			}
		}
		if err != nil && ctx.Err() != nil {
			err = errpolicy.ErrTimeout
		}
		if err != nil && !errors.Is(err, errpolicy.ErrUnseen) {
			h.applyError(methodGetMessages, h.lane(0), err)
		}
		p.mu.Lock()
		p.resolving[key] = time.Now() // a second opinion gets its own time before a further bot is asked
		p.mu.Unlock()
		err = p.confirmEmpty(ctx, h, post, err)
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.resolving, key)
		if d != nil && err != nil {
			// After a failed renewal, not every request for a part of this file may try to renew the reference again.
			d.renewAfter.Store(time.Now().Add(renewRetryTime).UnixNano())
		}
		p.handleResolveError(key, err)
		p.schedule(time.Now())
	})
}

// handleResolveError is called when a helper bot has tried to read a post. If the bot
// failed, the downloads of the file in that message record the error, and usually ask other helper
// bots. The caller must hold p.mu.
func (p *Pool) handleResolveError(key resolveKey, err error) {
	if err == nil || errors.Is(err, errpolicy.ErrChannelClosed) { // the scheduler leaves out a bot without access
		return
	}
	action := errpolicy.Decide(err).Action
	if action == errpolicy.ActionMarkMissing {
		p.markMissing(key.post)
		return
	}
	if errors.Is(err, errUnchecked) {
		canDownload := func(h *botClient) bool { return p.hasUsableDocument(h, key.post) }
		if canDownload(key.helper) {
			return
		}
		if !slices.ContainsFunc(p.helpers, canDownload) { // other helper bots would get the same error
			p.failDownloads(key.post, err)
			return
		}
	}
	for _, j := range p.jobs {
		if j.post != key.post {
			continue
		}
		j.lastError = err
		if action != errpolicy.ActionPauseMethod && action != errpolicy.ActionPauseBot {
			j.tried[key.helper] = true
		}
	}
}

// hasUsableDocument reports whether a helper bot can download the file of a post without
// reading the message again. The caller must hold p.mu.
func (p *Pool) hasUsableDocument(h *botClient, post locatedPost) bool {
	state, _ := h.state()
	d := h.documents.get(post)
	return state != botDisabled && d != nil && !p.likelyExpired(post, d)
}

// invalidate removes the document d from the cache because Telegram refused its file reference,
// unless d was replaced in the meantime. So when 32 chunks fail with the same file reference, a new
// one is fetched only once. invalidate returns false and removes nothing if the bot must not renew
// the reference now. This is so for failingTime (1 minute) after Telegram has refused a reference
// that was just renewed and never worked.
func (c *documentCache) invalidate(post locatedPost, d *document, now time.Time) bool {
	entry := c.entry(post)
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case entry.version != d.version:
		return true
	case now.Before(entry.failingUntil):
		return false
	case d.version > 0 && !d.worked.Load() && time.Since(d.fetchedAt) < freshReferenceTime:
		entry.failingUntil = now.Add(failingTime)
		return false
	}
	entry.version++
	entry.Forget()
	return true
}
