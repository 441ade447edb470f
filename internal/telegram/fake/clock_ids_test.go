package fake

import (
	"math"
	"testing"
	"time"

	"github.com/gotd/td/proto"
)

// A msg_id is the Unix time multiplied by 2³².
func TestMsgIDHasTheRealScale(t *testing.T) {
	id := newClock(func() time.Time { return time.Unix(1_800_000_000, 750e6) }).newMsgID(proto.MessageServerResponse)
	if seconds := float64(id) / (1 << 32); math.Abs(seconds-1_800_000_000.75) > 0.002 {
		t.Errorf("the msg_id stands for the time %f, want 1800000000.75", seconds)
	}
}

// TestMsgIDsIncrease: messages that the server creates only a nanosecond apart get different
// msg_ids. A client would ignore a second response with the same msg_id.
func TestMsgIDsIncrease(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	c := newClock(func() time.Time { return now })
	var last int64
	for range 100 {
		now = now.Add(time.Nanosecond)
		id := c.newMsgID(proto.MessageServerResponse)
		if id <= last {
			t.Fatalf("the msg_id %d follows %d, want a higher one", id, last)
		}
		last = id
	}
}
