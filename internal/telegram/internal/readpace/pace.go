// Package readpace learns from flood waits how many posts a bot may read in a minute. A wait stops all reads of a bot,
// also those for viewers. So each read counts, viewers never wait, and background work gets the rest.
package readpace

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	minRate = 60 // ids a minute
	// fewIDs is the most that never waits for a turn. The smallest page must wait.
	fewIDs = minRate/4 - 1
	// rateLife is how long a wait slows the reads. It may have had another cause, such as a node with the same bot.
	rateLife = 6 * time.Hour
	// Other work begins headStart after a scan could. When it has waited for patience, it begins that much before the scan.
	headStart, patience = time.Second, time.Minute
	maxWait             = 5 * time.Minute
)

// Pace is one pace for all bots of a node. The zero value is ready, and any goroutine may use it.
type Pace struct {
	mu      sync.Mutex
	bots    map[int64]*reads
	rate    int       // ids a minute for each bot; 0 = no limit is known
	waitEnd time.Time // of the flood wait that has set rate
	claimed time.Time // the end of the last turn that Await has given
}

type reads struct {
	recent []read    // those of the last minute
	paid   time.Time // when the rate has allowed all reads so far
}

type read struct {
	at  time.Time
	ids int
}

// Count notes that a bot asks for so many ids now.
func (p *Pace) Count(bot int64, ids int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	r, now := p.readsOf(bot), time.Now()
	r.recent = append(r.recent, read{now, ids})
	debt := min(max(r.paid.Sub(now), 0), time.Minute) // older reads no longer count for Telegram
	r.paid = now.Add(debt + p.cost(ids))
}

// Slow notes that Telegram has answered a counted request with a flood wait. The rate becomes half of what the bot has asked for
// in the last minute. That sum includes the refused page, and a minute can have one page, surveys and viewers on top of the rate.
func (p *Pace) Slow(bot int64, wait time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	asked := 0
	for _, r := range p.readsOf(bot).recent {
		asked += r.ids
	}
	if time.Now().Before(p.waitEnd) || asked < min(attach.MaxIDs, cmp.Or(p.currentRate(), attach.MaxIDs)) {
		return // the same excess has caused both waits, or the pace is not the cause
	}
	p.rate, p.waitEnd = max(min(asked, cmp.Or(p.currentRate(), asked))/2, minRate), time.Now().Add(wait)
}

// Next returns when a scan may read, and how much. A page is a quarter of the rate, so that no minute has much more than the rate.
func (p *Pace) Next() attach.Turn {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.currentRate() == 0 {
		return attach.Turn{IDs: attach.MaxIDs}
	}
	return attach.Turn{At: p.free(), IDs: min(p.rate/4, attach.MaxIDs)}
}

// Await implements attach.Telegram.AwaitTurn.
func (p *Pace) Await(ctx context.Context, ids int) {
	if end, ok := ctx.Deadline(); ids <= fewIDs || (ok && time.Until(end) < maxWait) {
		return
	}
	for began := time.Now(); time.Since(began) < maxWait; {
		offset := headStart
		if time.Since(began) >= patience {
			offset = -headStart
		}
		if wait := p.claim(ids, offset); wait <= 0 || sleep.For(ctx, wait) != nil {
			return
		}
	}
}

// claim takes the next turn, or returns how long it is until then.
func (p *Pace) claim(ids int, offset time.Duration) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	if wait := time.Until(p.free().Add(offset)); wait > 0 && p.currentRate() > 0 {
		return wait
	}
	p.claimed = time.Now().Add(p.cost(ids))
	return 0
}

// The callers of the methods below must hold p.mu.

func (p *Pace) free() time.Time {
	at := p.claimed
	for _, r := range p.bots {
		if r.paid.After(at) {
			at = r.paid
		}
	}
	return at
}

func (p *Pace) currentRate() int {
	if time.Since(p.waitEnd) >= rateLife {
		return 0
	}
	return p.rate
}

func (p *Pace) cost(ids int) time.Duration {
	if p.currentRate() == 0 {
		return 0
	}
	return time.Duration(ids) * time.Minute / time.Duration(p.rate)
}

func (p *Pace) readsOf(bot int64) *reads {
	if p.bots == nil {
		p.bots = map[int64]*reads{}
	}
	r := cmp.Or(p.bots[bot], &reads{})
	for len(r.recent) > 0 && time.Since(r.recent[0].at) > time.Minute {
		r.recent = r.recent[1:]
	}
	p.bots[bot] = r
	return r
}
