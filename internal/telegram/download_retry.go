package telegram

import (
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	maxBadReferenceBots = 3 // a download fails when this many helper bots, or all if there are fewer, have tried new file references without success
	maxNewReferences    = 2 // one bot renews at most this many refused file references for one chunk or thumbnail
	maxMigrations       = 2 // one bot follows a file to another data centre at most this many times for one chunk or thumbnail
)

// handleFailure decides how the download of a chunk continues after a request for parts of it
// failed. The caller must hold p.mu.
func (p *Pool) handleFailure(req *partRequest, err error, now time.Time) {
	if errpolicy.Decide(err).Action == errpolicy.ActionSkipChannel {
		return // the scheduler leaves out a bot without access
	}
	j, h := req.job, req.helper
	j.lastError = err
	failures := j.failuresOf(h)
	switch do := errpolicy.Decide(err); {
	case do.Action == errpolicy.ActionMarkMissing:
		p.markMissing(j.post)
	case do.Action == errpolicy.ActionPauseMethod, do.Action == errpolicy.ActionPauseBot:
		// The helper bot is paused now, so other helper bots get the requests.
	case do.Action == errpolicy.ActionReportBug:
		p.connector.Log.Error("Telegram rejected a download request as invalid",
			"chunk", j.id, "part", req.parts.First, "parts", req.parts.Count, "err", err.Error())
		p.finishJob(j, err)
	case p.canRetry(failures, h, j.post, req.doc, err, now):
	case do.Action == errpolicy.ActionNewReference:
		j.tried[h], failures.badReference = true, true
		if n := j.countFailures(func(f *botFailures) bool { return f.badReference }); n >= min(maxBadReferenceBots, len(p.helpers)) {
			p.finishJob(j, p.fetchError(j.id, err))
		}
	case do.Action == errpolicy.ActionRetryLater && j.urgency != teleplay.Urgent:
		p.backOff(j, now)
		if p.otherHelperReady(j, h) {
			j.tried[h] = true
		}
	case errpolicy.IsConnectionError(err): // only this connection was lost; the helper bot's other connections may work
	default:
		j.tried[h] = true
	}
}

// applyError lets helper bot h react to the error of a download on lane l, for example with a
// pause. It returns true if the request failed only because the bot was not logged in at the data
// centre of lane l, and the login is being copied there or has just been copied. botChanged is
// called when the copy has ended.
func (p *Pool) applyError(h *botClient, l *lane, sent time.Time, err error) (wait bool) {
	if p.fixMissingLogin(h, l, sent, err) {
		return true
	}
	h.applyError(methodGetFile, l, err)
	return false
}

// canRetry reports whether the same helper bot may be asked for the file again after err, with a
// new file reference or in the data centre that Telegram named. If so, canRetry has already removed
// the refused reference from the cache, or stored the data centre. f holds the bot's earlier
// failures. Another helper bot may still be asked first, so that the player need not wait for this
// one. The caller must hold p.mu.
func (p *Pool) canRetry(f *botFailures, h *botClient, post locatedPost, d *document, err error, now time.Time) bool {
	switch do := errpolicy.Decide(err); {
	case do.Action == errpolicy.ActionNewReference:
		p.learnExpiry(post, d, err, now)
		if f.refused != d {
			f.refused = d
			f.references++
		}
		return f.references <= maxNewReferences && h.documents.invalidate(post, d, h.connector.Now())
	case do.Action == errpolicy.ActionMigrate && f.migrations < maxMigrations:
		f.migrations++
		h.documents.setDC(post, d, do.DC)
		return true
	}
	return false
}

const (
	// The download of a chunk pauses when all helper bots that could be asked have failed to
	// deliver it, and after an internal error of Telegram if no player waits for the chunk. The
	// first pause lasts minRoundBackoff. Each further one is four times as long, up to
	// maxRoundBackoff. After maxRounds pauses the download fails, unless the last error passes
	// by itself: then its time limit ends it.
	minRoundBackoff = 100 * time.Millisecond
	maxRoundBackoff = 1600 * time.Millisecond
	maxRounds       = 3
)

// backOff begins the next pause of the download of a chunk, or ends the download if it has paused
// too often. After the pause all helper bots may be asked again. The caller must hold p.mu.
func (p *Pool) backOff(j *job, now time.Time) {
	if j.retryAt.After(now) {
		return
	}
	if j.rounds >= maxRounds && !j.inTrouble() {
		p.finishJob(j, p.fetchError(j.id, errors.Join(errTried, j.lastError)))
		return
	}
	j.retryAt = now.Add(sleep.Backoff(2*min(j.rounds, maxRounds), minRoundBackoff, maxRoundBackoff))
	j.rounds++
	clear(j.tried)
	clear(j.avoidLanes)
}

// avoidSource is called when a request has timed out. The download of the chunk then asks other
// helper bots. If no other helper bot is ready, it uses other lanes.
func (p *Pool) avoidSource(req *partRequest) {
	j := req.job
	j.lastError = errpolicy.ErrTimeout
	if p.otherHelperReady(j, req.helper) {
		j.tried[req.helper] = true
	} else {
		j.avoidLanes[req.lane] = true
	}
}

// otherHelperReady reports whether another helper bot than h is ready and has not failed to deliver
// parts of j's chunk since the download last paused.
func (p *Pool) otherHelperReady(j *job, h *botClient) bool {
	for _, other := range p.helpers {
		if state, _ := other.stateFor(j.post); other != h && state == botReady && !j.tried[other] {
			return true
		}
	}
	return false
}
