package dial

import (
	"context"
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/clock"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
	"github.com/gotd/td/transport"
)

// Clock estimates the time of Telegram's servers. They reject messages whose time is more
// than 300 s in the past or 30 s in the future, often without a response, and the clocks of home
// servers are sometimes wrong. After a measurement Clock follows the local monotonic clock,
// so a change of the local time has no effect.
type Clock struct {
	clock.Clock
	now      func() time.Time
	measured atomic.Pointer[timePoint]
	doubted  atomic.Bool // whether the next connection must measure Telegram's time again
}

// timePoint holds the local time and Telegram's time of the same moment.
type timePoint struct{ local, server time.Time }

// Skew returns how far the local clock was behind Telegram's time at the last measurement.
// Differences below 2 s count as 0. Before the first measurement Skew returns 0.
func (c *Clock) Skew() time.Duration {
	if p := c.measured.Load(); p != nil {
		return p.server.Sub(p.local)
	}
	return 0
}

// NewClock returns a Clock that shows the local time from now until its first measurement.
func NewClock(now func() time.Time) *Clock {
	return &Clock{Clock: clock.System, now: now}
}

// Now returns the estimated time of Telegram's servers.
func (c *Clock) Now() time.Time {
	now := c.now()
	if p := c.measured.Load(); p != nil {
		return p.server.Add(now.Sub(p.local))
	}
	return now
}

// NewMessageIDs returns a generator for the message ids of one connection. A message id contains
// the time in steps of 4 ns. If the time were not rounded to these steps, gotd would give the same
// id to two messages within one step, and Telegram would ignore the second message.
func (c *Clock) NewMessageIDs() *proto.MessageIDGen {
	return proto.NewMessageIDGen(func() time.Time { return c.Now().Truncate(4 * time.Nanosecond) })
}

// maxClockDrift is how far the local wall clock and monotonic clock may drift apart before
// Telegram's time is measured again. They drift apart while a machine sleeps, because its monotonic
// clock stands still.
const maxClockDrift = 2 * time.Second

// needsMeasure reports whether the next connection has to measure Telegram's time again.
func (c *Clock) needsMeasure() bool {
	p := c.measured.Load()
	if p == nil || c.doubted.Load() {
		return true
	}
	now := c.now()
	// Round(0) removes the reading of the monotonic clock, so that wall clock times are compared.
	return (now.Round(0).Sub(p.local.Round(0)) - now.Sub(p.local)).Abs() > maxClockDrift
}

// IsMeasured reports whether a connection has measured Telegram's time.
func (c *Clock) IsMeasured() bool { return c.measured.Load() != nil }

// Doubt makes the next connection measure Telegram's time again.
func (c *Clock) Doubt() { c.doubted.Store(true) }

// measure asks Telegram for its time with a request that needs no auth key (req_pq_multi). The
// upper half of the response's message id is the server's time in seconds.
func (c *Clock) measure(ctx context.Context, conn transport.Conn, random io.Reader) error {
	nonce, err := crypto.RandInt128(random)
	if err != nil {
		return fmt.Errorf("make a random number to request Telegram's time: %w", err)
	}
	var b bin.Buffer
	if err := b.Encode(&mt.ReqPqMultiRequest{Nonce: nonce}); err != nil {
		return fmt.Errorf("encode the request for Telegram's time: %w", err)
	}
	request := proto.UnencryptedMessage{
		MessageID:   int64(proto.NewMessageID(c.now(), proto.MessageFromClient)),
		MessageData: b.Copy(),
	}
	b.Reset()
	if err := request.Encode(&b); err != nil {
		return fmt.Errorf("encode the request for Telegram's time: %w", err)
	}
	if err := conn.Send(ctx, &b); err != nil {
		return fmt.Errorf("request Telegram's time: %w", err)
	}
	b.Reset()
	if err := conn.Recv(ctx, &b); err != nil {
		return fmt.Errorf("wait for Telegram's time: %w", err)
	}
	var response proto.UnencryptedMessage
	if err := response.Decode(&b); err != nil {
		return fmt.Errorf("decode Telegram's response with its time: %w", err)
	}
	p := &timePoint{local: c.now(), server: proto.MessageID(response.MessageID).Time()}
	if p.server.Sub(p.local).Abs() < 2*time.Second {
		p.server = p.local // if the difference to Telegram's time is small, the local clock is more precise
	}
	c.measured.Store(p)
	c.doubted.Store(false)
	return nil
}
