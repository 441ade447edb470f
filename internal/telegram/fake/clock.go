package fake

import (
	"sync"
	"time"

	"github.com/gotd/td/proto"
)

// clock is the fake server's clock, as clients see it. Message ids, dates, salts and file
// references follow it. By the control API, a test can set this clock to a wrong time. The call
// log, measured durations, limits and faults use the true time.
type clock struct {
	trueTime func() time.Time

	mu   sync.Mutex
	skew time.Duration
	ids  *proto.MessageIDGen // creates the server's msg_ids, which always increase until the clock is set again
}

func newClock(base func() time.Time) *clock {
	c := &clock{trueTime: base}
	c.set(0)
	return c
}

// maxSkew is how far a test can set the server's clock ahead or behind. The limit keeps all dates
// within 32 bits.
const maxSkew = 366 * 24 * time.Hour

// set sets the clock that clients see ahead of the true time by skew, or behind it if skew is
// negative.
func (c *clock) set(skew time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.skew = skew
	c.ids = proto.NewMessageIDGen(func() time.Time { return c.trueTime().Add(skew) })
}

func (c *clock) now() time.Time {
	c.mu.Lock()
	skew := c.skew
	c.mu.Unlock()
	return c.trueTime().Add(skew)
}

func (c *clock) newMsgID(t proto.MessageType) int64 {
	c.mu.Lock()
	ids := c.ids
	c.mu.Unlock()
	return ids.New(t)
}

// clockView is the response to GET and PUT /clock.
type clockView struct {
	Time jsonTime     `json:"time"`
	Skew jsonDuration `json:"skew"`
}

func (c *clock) view() clockView {
	c.mu.Lock()
	skew := c.skew
	c.mu.Unlock()
	return clockView{jsonTime{c.trueTime().Add(skew)}, jsonDuration(skew)}
}
