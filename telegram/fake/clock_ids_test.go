package fake

import (
	"testing"
	"time"

	"github.com/gotd/td/proto"
)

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
