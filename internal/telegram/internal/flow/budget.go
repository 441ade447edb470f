package flow

import (
	"math"
	"time"

	"golang.org/x/time/rate"
)

// Telegram publishes no limit for calls. Comparable programs allow a bot 10 a second.
const (
	// After its first flood wait, a bot makes firstCalls a second, or nearly as many as it has fetched whole chunks.
	// Each further wait halves that, to between leastCalls and firstCalls.
	firstCalls, leastCalls = 8, 2
	// The budget doubles in each doublingTime, and ends when it reaches endlessCalls.
	doublingTime, endlessCalls = time.Hour, 128
	// The calls of burstTime may be made at once. Other requests leave all but steadyBurst of them to a seek, and plan
	// with steadyShare of the budget.
	burstTime, steadyBurst, steadyShare = 1400 * time.Millisecond, 2, 0.8
)

// Budget limits the download calls of a bot that has had a flood wait. The zero value has no limit.
type Budget struct {
	calls   float64 // a second, at waitEnd
	waitEnd time.Time
	tokens  *rate.Limiter
}

// AddWait records that the bot has a flood wait until end. It may be told of the same wait again. chunks is how many
// the bot has fetched in a second.
func (b *Budget) AddWait(end time.Time, chunks float64, now time.Time) {
	switch calls := b.rate(now); {
	case now.Before(b.waitEnd):
	case calls == 0:
		b.calls = min(max(firstCalls, 0.9*chunks), endlessCalls/2)
		b.tokens = rate.NewLimiter(rate.Limit(b.calls), b.burst())
	default:
		b.calls = min(max(calls/2, leastCalls), firstCalls)
		b.tokens.SetBurstAt(now, b.burst())
	}
	b.waitEnd = end
}

func (b *Budget) rate(now time.Time) float64 {
	if calls := b.calls * math.Exp2(max(now.Sub(b.waitEnd), 0).Hours()/doublingTime.Hours()); calls < endlessCalls {
		return calls
	}
	return 0
}

func (b *Budget) burst() int { return int(math.Round(min(b.calls, firstCalls) * burstTime.Seconds())) }

// SteadyCalls returns with how many calls a second the size of requests is planned; 0 = there is no limit.
func (b *Budget) SteadyCalls(now time.Time) float64 { return b.rate(now) * steadyShare }

// Wait returns how long the next call must wait; 0 or less = it may be made now. Only one that a player waits for may
// take the last calls.
func (b *Budget) Wait(forPlayer bool, now time.Time) time.Duration {
	calls, needed := b.rate(now), 1.0
	if calls == 0 {
		return 0
	}
	if !forPlayer {
		needed += float64(b.burst() - steadyBurst)
	}
	b.tokens.SetLimitAt(now, rate.Limit(calls))
	return time.Duration((needed - b.tokens.TokensAt(now)) / calls * float64(time.Second))
}

// Spend records a call.
func (b *Budget) Spend(now time.Time) {
	if b.rate(now) > 0 {
		b.tokens.ReserveN(now, 1)
	}
}
