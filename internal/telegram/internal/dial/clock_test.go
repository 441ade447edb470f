package dial

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestClockShowsTheLocalTimeUntilTelegramAnswers(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	c := NewClock(func() time.Time { return now })
	c.Doubt()
	now = now.Add(time.Hour)
	check.Equal(t, c.IsMeasured(), false)
	check.Equal(t, c.Skew(), time.Duration(0))
	check.Equal(t, c.Now(), now)
}

func TestSmallSkewsCountAsNone(t *testing.T) {
	local := time.Unix(1_800_000_000, 0)
	for skew, want := range map[time.Duration]time.Duration{1999 * time.Millisecond: 0, -time.Second: 0, -2 * time.Second: -2 * time.Second} {
		check.Equal(t, skewOf(local.Add(skew), local), want)
	}
}
