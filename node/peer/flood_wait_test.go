package peer

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestFloodWaitReachesTheOtherNode: a flood wait has the same code as the error of a busy node, and
// the node that has asked can tell them apart.
func TestFloodWaitReachesTheOtherNode(t *testing.T) {
	for _, flood := range []bool{false, true} {
		sent := &teleplay.Error{Kind: teleplay.ErrUnavailable, Code: "upstream_busy", Retry: time.Minute, FloodWait: flood}
		err := decodeError(encodeError(fmt.Errorf("fetch: %w", sent)))
		var got *teleplay.Error
		if !errors.As(err, &got) || got.Kind != sent.Kind || got.Code != sent.Code || got.Retry != sent.Retry || teleplay.IsFloodWait(err) != flood {
			t.Errorf("%#v arrived as %#v", sent, err)
		}
	}
}
