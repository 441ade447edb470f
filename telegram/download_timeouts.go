package telegram

import (
	"errors"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/telegram/internal/hedge"
)

const (
	urgentTimeout     = 5 * time.Second  // time limit for the response with a part of a file that a player waits for
	backgroundTimeout = 15 * time.Second // time limit for the response with a part of a file that no player waits for
)

// handleTimeouts ends downloads of chunks and requests for parts that take too long. It also sends
// second requests for parts that are late.
func (p *Pool) handleTimeouts(now time.Time) {
	for _, j := range append([]*job(nil), p.jobs...) {
		if end := later(j.lastProgress, j.raisedAt).Add(j.stallTimeout()); now.Before(end) {
			p.wakeBy(end)
		} else {
			p.finishJob(j, p.fetchError(j.id, errors.Join(errpolicy.ErrTimeout, j.lastError)))
		}
	}
	for i := 0; i < len(p.requests); i++ {
		req := p.requests[i]
		if req.timedOut {
			// The request has timed out. If no response comes within 2 × backgroundTimeout, it was
			// lost although the connection works. gotd would keep the request in memory as long as
			// the connection exists, so the lane connects again.
			if end := req.sentAt.Add(2 * backgroundTimeout); now.Before(end) {
				p.wakeBy(end)
			} else if !req.laneReplaced {
				req.laneReplaced = true
				req.lane.disconnect(errpolicy.ErrTimeout)
			}
			continue
		}
		end := req.sentAt.Add(backgroundTimeout)
		if u := req.urgentSince(); u.After(req.sentAt) || req.job.urgency == teleplay.Urgent {
			end = earlier(end, u.Add(urgentTimeout))
		}
		if now.Before(end) {
			p.wakeBy(end)
			p.hedge(req, now)
			continue
		}
		req.timedOut = true
		req.lane.Abandon(now, req.bytes)
		req.lane.markOverdue(req.responsesBefore)
		req.lane.countTimeout(req.responsesBefore)
		p.stats.TimedOut++
		req.job.plan.MarkFailed(req.parts)
		if !req.job.finished {
			p.avoidSource(req)
		}
	}
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

func earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

// urgentSince is for a request whose response a player waits for. It returns when this wait began:
// when the request was sent, or when the player began to need the chunk, whichever is later.
func (req *partRequest) urgentSince() time.Time {
	if req.job.raisedAt.After(req.sentAt) {
		return req.job.raisedAt
	}
	return req.sentAt
}

const (
	// The download of a chunk that a player waits for fails if no part arrives for
	// urgentStallTimeout. That is so short that the player gets an error before it gives up by
	// itself. Other downloads fail after backgroundStallTimeout, so that a part that timed out can
	// still be requested from another helper bot.
	urgentStallTimeout     = 10 * time.Second
	backgroundStallTimeout = 25 * time.Second
)

// stallTimeout returns after how long without a new part the download of the chunk fails.
func (j *job) stallTimeout() time.Duration {
	if j.urgency == teleplay.Urgent {
		return urgentStallTimeout
	}
	return backgroundStallTimeout
}

// resolveDelay returns how long a helper bot may take to read a storage message before another
// helper bot reads it too. Reading the first message takes two requests, each with one round trip.
func (b *botClient) resolveDelay() time.Duration {
	return max(hedge.MinDelay, 3*time.Duration(b.lane(0).firstRTT.Load()))
}
