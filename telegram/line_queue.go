package telegram

import (
	"time"

	"github.com/teleplay/teleplay"
)

// Each lane limits its own requests, but on a slow line all lanes together can request more than arrives in time.
// Their parts would be requested again and take up the line twice. So the pool also limits the sum.
const (
	// The limit applies for lateBytesMemory after a part has arrived that had timed out. A long response time alone
	// is no reason: if the server is slow, fewer requests in flight would only make the download slower.
	lateBytesMemory = 10 * time.Minute
	// maxLineQueue is how long the line may need for the requests in flight. Twice this time is less than urgentTimeout,
	// because requests for players are added to those that read ahead.
	maxLineQueue = 2 * time.Second
)

// lineIsFull reports whether a request with the urgency u must wait for a response. Less urgent requests never make it wait.
func (p *Pool) lineIsFull(u teleplay.Urgency, now time.Time) bool {
	rate := p.lineRate.Rate(now)
	if rate == 0 || now.Sub(p.lateBytesAt) > lateBytesMemory {
		return false
	}
	var inFlight int
	for _, req := range p.requests {
		if !req.timedOut && !req.job.finished && req.job.urgency <= u {
			inFlight += req.bytes
		}
	}
	return float64(inFlight) >= float64(rate)*maxLineQueue.Seconds()
}

// waitForTurn keeps the download of a chunk without requests from failing, as long as Telegram responds for other chunks.
func (p *Pool) waitForTurn(j *job) {
	if len(j.requests) == 0 {
		j.lastProgress = later(j.lastProgress, p.lastBytesAt)
	}
}

// noteBytes records that Telegram has sent the bytes of a request.
func (p *Pool) noteBytes(req *partRequest, now time.Time) {
	p.lineRate.Add(req.bytes, now)
	p.lastBytesAt = now
	if req.timedOut {
		p.lateBytesAt = now
	}
}
