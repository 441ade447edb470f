package fake

import (
	"testing"
	"time"

	"github.com/gotd/td/proto"
)

// TestMsgIDTime: the time in a msg_id may be up to 300 s behind the server's clock and up to 30 s
// ahead of it.
func TestMsgIDTime(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	for at, want := range map[time.Duration]int{
		-300*time.Second - time.Millisecond: badTooLow, -300 * time.Second: 0, 0: 0,
		30 * time.Second: 0, 30*time.Second + time.Millisecond: badTooHigh,
	} {
		if code := checkMsgIDTime(int64(proto.NewMessageID(now.Add(at), proto.MessageFromClient)), now); code != want {
			t.Errorf("a msg_id that differs by %v from the server's clock got the error code %d, want %d", at, code, want)
		}
	}
}
