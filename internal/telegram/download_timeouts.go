package telegram

import (
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/hedge"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	urgentTimeout     = 5 * time.Second  // after this silence, the parts that a player waits for are requested again
	backgroundTimeout = 15 * time.Second // the same for other parts
	lostTimeout       = 40 * time.Second // after this time, a request that was given up counts as lost

	// A download fails without a new part for troubleTimeout. It fails sooner if Telegram answers nothing at all,
	// neither with an error nor to a ping: for a player after urgentStallTimeout, which is before the player gives up,
	// and otherwise after backgroundStallTimeout, so that another helper bot can still be asked.
	troubleTimeout         = 30 * time.Second
	urgentStallTimeout     = 10 * time.Second
	backgroundStallTimeout = 25 * time.Second
)

// handleTimeouts ends downloads of chunks and requests for parts that take too long. It also sends
// second requests for parts that are late.
func (p *Pool) handleTimeouts(now time.Time) {
	for _, j := range append([]*job(nil), p.jobs...) {
		if j.hasOpenRequest() {
			j.noteLineIsBusy(p.lastBytesAt)
		}
		if end := j.deadline(); now.Before(end) {
			p.wakeBy(end)
		} else {
			p.finishJob(j, p.fetchError(j.id, errors.Join(errpolicy.ErrTimeout, j.lastError)))
		}
	}
	for i := 0; i < len(p.requests); i++ {
		req := p.requests[i]
		since := p.lateSince(req)
		if req.timedOut {
			// gotd would keep a lost request in memory as long as the connection exists, so the lane connects again.
			if end := since.Add(lostTimeout); now.Before(end) {
				p.wakeBy(end)
			} else if !req.laneReplaced {
				req.laneReplaced = true
				req.lane.disconnect(errpolicy.ErrTimeout)
			}
			continue
		}
		end := since.Add(backgroundTimeout)
		if req.job.urgency == teleplay.Urgent {
			end = teleplay.Earlier(end, teleplay.Later(since, req.job.raisedAt).Add(urgentTimeout))
		}
		if now.Before(end) {
			p.wakeBy(end)
			p.hedge(req, now)
			continue
		}
		p.giveUp(req)
		req.lane.markOverdue(req.responsesBefore)
		req.lane.checkAlive(func() {
			p.mu.Lock()
			defer p.mu.Unlock()
			req.lane.route.heardAt = time.Now()
		})
		p.stats.TimedOut++
		if !req.job.finished {
			p.avoidSource(req)
		}
	}
}

// deadline returns when the download of the chunk fails if no new part arrives.
func (j *job) deadline() time.Time {
	since, silence := teleplay.Later(j.lastProgress, j.raisedAt), backgroundStallTimeout
	if j.urgency == teleplay.Urgent {
		silence = urgentStallTimeout
	}
	if j.route == nil {
		return since.Add(silence)
	}
	return teleplay.Earlier(since.Add(troubleTimeout), teleplay.Later(since, j.route.heardAt).Add(silence))
}

// resolveDelay returns how long a helper bot may take to read a storage message before another
// helper bot reads it too. Reading the first message takes two requests, each with one round trip.
func (b *botClient) resolveDelay() time.Duration {
	return max(hedge.MinDelay, 3*time.Duration(b.lane(0).firstRTT.Load()))
}
