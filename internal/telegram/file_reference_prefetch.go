package telegram

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	prefetchDelay      = 250 * time.Millisecond // wait after a call of PrefetchReferences, so that one request reads the messages of several calls
	prefetchInterval   = time.Second            // minimum time between two requests of one helper bot that prefetch in the same channel
	prefetchQueueMax   = 1000                   // maximum number of storage messages in the prefetch queue; beyond it the oldest are dropped
	messagesPerRequest = 100                    // how many messages one request reads; Telegram allows 200
)

// PrefetchReferences is called when users may soon open the files of the posts with these numbers. In the
// background all helper bots that are ready read the messages and store the file references. They
// do so only while no player waits for data. Up to 1,000 messages can wait; beyond that the oldest
// are dropped.
func (p *Pool) PrefetchReferences(messages []int32) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, m := range messages {
		if m != 0 {
			p.prefetchQueue = append(p.prefetchQueue, m)
		}
	}
	p.prefetchQueue = p.prefetchQueue[max(0, len(p.prefetchQueue)-prefetchQueueMax):]
	sleep.Wake(p.prefetchSignal)
}

// prefetchLoop fetches the file references of the storage messages in prefetchQueue, until ctx
// ends. One request reads up to 100 messages.
func (p *Pool) prefetchLoop(ctx context.Context) {
	for {
		select {
		case <-p.prefetchSignal:
		case <-ctx.Done():
			return
		}
		for more := true; more && sleep.For(ctx, prefetchDelay) == nil; {
			if !slices.ContainsFunc(p.helpers, (*botClient).canReadPosts) || p.playerWaits() {
				continue
			}
			var page []int32
			page, more = p.nextPage()
			for _, list := range p.locateByChannel(ctx, page) {
				p.prefetchByAll(ctx, list)
				if sleep.For(ctx, prefetchInterval-prefetchDelay) != nil {
					return
				}
			}
		}
	}
}

// canReadPosts reports whether the bot can now read posts in the channels that it is in.
func (b *botClient) canReadPosts() bool {
	state, _ := b.stateWith(false)
	return state == botReady && b.pauseLeft(methodGetMessages) <= 0
}

// locateByChannel groups the posts with these numbers. It leaves out those that it cannot locate in time.
func (p *Pool) locateByChannel(ctx context.Context, numbers []int32) map[posts.Address][]locatedPost {
	ctx, cancel := context.WithTimeout(ctx, urgentTimeout)
	defer cancel()
	byChannel := map[posts.Address][]locatedPost{}
	for _, number := range numbers {
		if post, err := p.locate(ctx, posts.Key{Number: number}); err == nil {
			group := posts.Address{Channel: post.channel, Attached: post.address.Attached}
			byChannel[group] = append(byChannel[group], post)
		}
	}
	return byChannel
}

// prefetchByAll lets all helper bots that are ready read posts of one channel. Only one reads them first, so that at
// most one other bot reads those that do not exist.
func (p *Pool) prefetchByAll(ctx context.Context, list []locatedPost) {
	var all sync.WaitGroup
	first := true
	for _, h := range p.helpers {
		switch state, _ := h.stateFor(list[0]); {
		case state != botReady || !h.canReadPosts():
		case first:
			p.prefetchPage(ctx, h, list)
			first = false
		default:
			all.Go(func() { p.prefetchPage(ctx, h, list) })
		}
	}
	all.Wait()
}

func (p *Pool) playerWaits() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.ContainsFunc(p.jobs, func(j *job) bool { return j.urgency == teleplay.Urgent })
}

// nextPage removes up to 100 storage messages from prefetchQueue, the newest first, and returns
// them. more says whether the queue contains further messages.
func (p *Pool) nextPage() (page []int32, more bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	seen := map[int32]bool{}
	for len(p.prefetchQueue) > 0 && len(page) < messagesPerRequest {
		last := len(p.prefetchQueue) - 1
		if m := p.prefetchQueue[last]; !seen[m] {
			seen[m] = true
			page = append(page, m)
		}
		p.prefetchQueue = p.prefetchQueue[:last]
	}
	return page, len(p.prefetchQueue) > 0
}

// prefetchPage lets one helper bot read up to 100 posts of a channel with one request. It skips the
// messages for which the bot already has a recent file reference.
func (p *Pool) prefetchPage(ctx context.Context, h *botClient, page []locatedPost) {
	var wanted []locatedPost
	previous := map[locatedPost]*document{}
	now := time.Now()
	p.mu.Lock()
	for _, post := range page {
		d := h.knownDocument(post)
		if !p.isMissing(post) && (d == nil || p.shouldRenew(h, post, d, now)) {
			wanted, previous[post] = append(wanted, post), d
		}
	}
	p.mu.Unlock()
	if len(wanted) == 0 {
		return
	}
	msgs, err := h.readPosts(ctx, wanted...)
	if err != nil {
		h.applyError(methodGetMessages, h.lane(0), err)
		return
	}
	var empty, replaced []locatedPost
	for _, post := range wanted {
		m, before := messageOf(post, msgs), previous[post]
		if m == nil {
			continue
		}
		d, err := p.connector.documentOf(ctx, post, m)
		switch {
		case errors.Is(err, errUnchecked): // a download reads the message again
		case errors.Is(err, errpolicy.ErrEmptyPost):
			empty = append(empty, post)
		case err != nil:
			replaced = append(replaced, post)
		case before != nil:
			h.documents.replace(post, before, d)
		default:
			h.documents.add(post, d)
		}
	}
	for _, post := range append(replaced, p.emptyForOthers(ctx, h, empty...)...) {
		p.mu.Lock()
		p.markMissing(post)
		p.mu.Unlock()
	}
	p.botChanged() // downloads that waited for these file references can continue now
}
