package telegram

import (
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// candidate is a lane of a helper bot through which a part of a chunk could be requested, with what
// the bot knows about the file.
type candidate struct {
	helper *botClient
	lane   *lane
	doc    *document
	// The lane is number place, from 0, of so many usable lanes of its bot.
	place, lanes int
}

// obstacles says why some or all helper bots cannot be asked for the parts of a chunk.
type obstacles struct {
	resolved       bool       // whether a helper bot knows where Telegram keeps the file
	tried          bool       // whether a helper bot or a connection was left out, because it has recently failed to deliver parts of this chunk
	connecting     bool       // whether a helper bot is not connected yet to Telegram or to the data centre of the file
	lockedOut      bool       // whether a helper bot may not download from the channel of the post
	pausedUntil    time.Time  // when the first paused helper bot can be used again; zero = none is paused
	resolvingSince time.Time  // when a helper bot last began to read the storage message; zero = none is reading it
	resolver       *botClient // helper bot that can read the storage message next; nil = none can
}

func (o *obstacles) notePause(until time.Time) {
	if o.pausedUntil.IsZero() || until.Before(o.pausedUntil) {
		o.pausedUntil = until
	}
}

// findCandidates fills p.candidates with the lanes on which parts of j's chunk can be requested.
// The result says why the remaining helper bots cannot be asked. If some helper bots do not know
// yet where Telegram keeps the file, findCandidates may let them read the storage message.
func (p *Pool) findCandidates(j *job, now time.Time) (o obstacles) {
	p.candidates, p.deadCandidates = p.candidates[:0], p.deadCandidates[:0]
	post := j.post
	for i := range p.helpers {
		i = (p.rotation + i) % len(p.helpers)
		h, state := p.helpers[i], p.stateOf(i, post)
		switch {
		case state.state == botDisabled:
			continue
		case state.state == botLockedOut:
			o.lockedOut = true
			continue
		case state.state == botConnecting:
			o.connecting = true
			continue
		case state.state == botPaused:
			o.notePause(state.until)
			continue
		case j.tried[h]:
			o.tried = true
			continue
		}
		d := h.knownDocument(post)
		if d == nil {
			p.noteUnresolved(&o, h, post)
			continue
		}
		if d.Size > 0 && j.id.Length(d.Size) != j.size {
			j.lastError = errpolicy.ErrSize
			j.tried[h], o.tried, j.failuresOf(h).wrongSize = true, true, true
			// One helper bot alone may be wrong about the size of the file, so two must agree if
			// there are two.
			if j.countFailures(func(f *botFailures) bool { return f.wrongSize }) >= min(2, len(p.helpers)) {
				// The file has no chunk of this size; only this download fails, and not those that expect the right size.
				p.finishJob(j, errpolicy.FileMissing())
				return o
			}
			continue
		}
		if end := (loginTransfer{h, d.DC}).waitEnd(); !end.IsZero() {
			o.notePause(end)
			continue
		}
		if p.likelyExpired(post, d) {
			if wait := h.pauseLeft(methodGetMessages); wait > 0 {
				o.notePause(p.connector.Now().Add(wait))
				continue
			}
			p.startResolve(h, post, d)
			o.resolvingSince = now
			continue
		}
		o.resolved = true
		if p.shouldRenew(h, post, d, now) {
			p.startResolve(h, post, d)
		}
		connected, first := false, len(p.candidates)
		for _, l := range h.lanes(d.DC) {
			if l.connected() {
				connected = true
				if j.avoidLanes[l] {
					o.tried = true
					continue
				}
				p.setRoute(l, now)
				if l.maybeDead() {
					p.deadCandidates = append(p.deadCandidates, candidate{helper: h, lane: l, doc: d})
				} else {
					p.candidates = append(p.candidates, candidate{helper: h, lane: l, doc: d, place: len(p.candidates) - first})
				}
			}
		}
		for k := first; k < len(p.candidates); k++ {
			p.candidates[k].lanes = len(p.candidates) - first
		}
		o.connecting = o.connecting || !connected
	}
	if len(p.candidates) == 0 {
		p.candidates = append(p.candidates, p.deadCandidates...)
	}
	p.resolveByHelpers(j, &o, now)
	return o
}

// noteUnresolved is called for a helper bot that does not know where Telegram keeps the file of a
// storage message. It records in the obstacles o why that is so, or that the bot could read the
// message now.
func (p *Pool) noteUnresolved(o *obstacles, h *botClient, post locatedPost) {
	if since, ok := p.resolving[resolveKey{h, post}]; ok {
		o.resolvingSince = teleplay.Later(o.resolvingSince, since)
		return
	}
	if wait := h.pauseLeft(methodGetMessages); wait > 0 {
		o.notePause(p.connector.Now().Add(wait))
		return
	}
	if !h.lane(0).connected() {
		o.connecting = true
		return
	}
	if o.resolver == nil || readsSooner(h, o.resolver, post) {
		o.resolver = h
	}
}

// readsSooner reports whether h will probably find a post sooner than the other helper bot.
func readsSooner(h, other *botClient, post locatedPost) bool {
	if member := h.accessTo(post).MayDownload(); member != other.accessTo(post).MayDownload() {
		return member
	}
	return h.lane(0).InFlight < other.lane(0).InFlight
}

// stateOf returns the state of the helper bot with the index i for the download of a post.
func (p *Pool) stateOf(i int, post locatedPost) (s stateSnapshot) {
	if p.connector.elsewhere(post).IsZero() {
		return p.states[i]
	}
	s.state, s.until = p.helpers[i].stateFor(post)
	return s
}

// resolveByHelpers lets helper bots read the storage message of a download. At first only one bot
// reads it, so that a message that does not exist costs only one request a minute. If that takes
// too long, another bot reads the message too, and so on. Once a bot has found the file, all others
// read the message. If none is known to be in the channel, all read it at once, so that those outside cost no time.
func (p *Pool) resolveByHelpers(j *job, o *obstacles, now time.Time) {
	post := j.post
	if o.resolver == nil {
		return
	}
	switch {
	case o.resolved, o.resolvingSince.IsZero() && !o.resolver.accessTo(post).MayDownload():
		if !o.resolved {
			p.startResolve(o.resolver, post, nil)
			o.resolvingSince = now
		}
		for i, h := range p.helpers {
			usable := p.stateOf(i, post).state == botReady && !j.tried[h]
			if usable && h.knownDocument(post) == nil && h.pauseLeft(methodGetMessages) <= 0 && h.lane(0).connected() {
				p.startResolve(h, post, nil)
			}
		}
	case o.resolvingSince.IsZero():
		p.startResolve(o.resolver, post, nil)
		o.resolvingSince = now
		p.wakeBy(now.Add(o.resolver.resolveDelay()))
	case !now.Before(o.resolvingSince.Add(o.resolver.resolveDelay())):
		p.startResolve(o.resolver, post, nil)
	default:
		p.wakeBy(o.resolvingSince.Add(o.resolver.resolveDelay()))
	}
}

// handleNoCandidate decides what the download of a chunk waits for when no lane can be asked for it.
func (p *Pool) handleNoCandidate(j *job, o obstacles, now time.Time) {
	switch {
	case !o.resolvingSince.IsZero(), j.hasOpenRequest():
		return // a response or a timeout will run the scheduler again
	case o.tried:
		p.backOff(j, now)
		if !j.finished {
			p.wakeBy(j.retryAt)
		}
	case o.connecting && !o.pausedUntil.IsZero():
		p.wakeBy(now.Add(o.pausedUntil.Sub(p.connector.Now())))
	case o.connecting:
	case !o.pausedUntil.IsZero():
		p.finishJob(j, p.fetchError(j.id, errpolicy.BusyError{Until: o.pausedUntil}))
	case o.lockedOut:
		p.finishJob(j, p.fetchError(j.id, errpolicy.ErrChannelClosed))
	}
}
