package dial

import (
	"testing"
	"time"

	"github.com/gotd/td/proto"
)

// TestMessageIDsIncrease: messages that are created only a nanosecond apart get different ids.
// Telegram would ignore a second request with the same id.
func TestMessageIDsIncrease(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	ids := NewClock(func() time.Time { return now }).NewMessageIDs()
	var last int64
	for range 100 {
		now = now.Add(time.Nanosecond)
		id := ids.New(proto.MessageFromClient)
		if id <= last {
			t.Fatalf("the message id %d follows %d, want a higher one", id, last)
		}
		last = id
	}
}
