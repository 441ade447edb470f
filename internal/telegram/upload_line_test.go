package telegram

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Two parts share the line, and land almost together. So one is nearly sent when the next one starts.
func TestUplinkCountsNoBytesFromBeforeAPart(t *testing.T) {
	const rate, tick = 200_000, 10 * time.Millisecond
	u := &uploadLanes{client: &botClient{connector: &connector{}}}
	now, left := time.Unix(0, 0), map[*partTurn]int{}
	for range time.Minute / tick {
		if len(u.flights) < 2 {
			part := &partTurn{size: teleplay.UploadPartSize}
			u.launch(part, now)
			left[part] = part.size
		}
		now = now.Add(tick)
		share := int(rate*tick.Seconds()) / len(u.flights)
		for _, part := range u.flights {
			n, _ := u.nextPiece(min(share, left[part]), nil, now)
			left[part] -= n
		}
		if left[u.flights[0]] == 0 {
			u.land(u.flights[0], true, now)
		}
	}
	if got := u.line.Rate(); got < 0.95*rate || got > 1.01*rate {
		t.Errorf("a line of %d bytes/s counts as one of %.0f", rate, got)
	}
}
