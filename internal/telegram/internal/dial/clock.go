package dial

import (
	"sync/atomic"
	"time"

	"github.com/gotd/td/clock"
	"github.com/gotd/td/mtproto"
)

// Clock estimates the time of Telegram's servers, because the clocks of home servers are sometimes wrong. gotd learns that time
// from each received message. In between, Clock follows the local monotonic clock, so a change of the local time has no effect.
type Clock struct {
	clock.Clock
	local    steadyClock
	server   atomic.Pointer[mtproto.ServerTime]
	wasKnown atomic.Bool // whether an earlier value of server had Telegram's time
}

// steadyClock shows the local time of its start, plus the monotonic time since.
type steadyClock struct {
	clock.Clock
	now   func() time.Time
	start time.Time
}

func (c steadyClock) Now() time.Time { return c.start.Add(c.now().Sub(c.start)) }

// NewClock returns a Clock that shows the local time until a message from Telegram arrives.
func NewClock(now func() time.Time) *Clock {
	c := &Clock{Clock: clock.System, local: steadyClock{clock.System, now, now()}}
	c.server.Store(mtproto.NewServerTime(c.local, 0))
	return c
}

// ServerTime returns the estimate that a new connection uses and corrects.
func (c *Clock) ServerTime() *mtproto.ServerTime { return c.server.Load() }

// Doubt lets the next connection's first message set the time. Otherwise gotd would keep an estimate that is more than 300 s
// ahead for ever, because it ignores all messages as too old, also those that report the mistake.
func (c *Clock) Doubt() {
	if old := c.server.Load(); old.Known() {
		c.wasKnown.Store(true)
		c.server.CompareAndSwap(old, mtproto.NewServerTime(c.local, old.Offset()))
	}
}

// IsMeasured reports whether a connection has learned Telegram's time.
func (c *Clock) IsMeasured() bool { return c.server.Load().Known() || c.wasKnown.Load() }

// Skew returns how far the local clock is behind Telegram's time, or 0 if that time is unknown.
func (c *Clock) Skew() time.Duration {
	if !c.IsMeasured() {
		return 0
	}
	return skewOf(c.server.Load().Now(), c.local.now())
}

// Now returns the estimated time of Telegram's servers.
func (c *Clock) Now() time.Time {
	if c.Skew() == 0 {
		return c.local.now()
	}
	return c.server.Load().Now()
}

// skewOf counts differences below 2 s as 0, because the local clock is then more precise than a message that has crossed the network.
func skewOf(server, local time.Time) time.Duration {
	if skew := server.Round(0).Sub(local); skew.Abs() >= 2*time.Second { // Round(0) makes Sub compare the wall clocks
		return skew
	}
	return 0
}
