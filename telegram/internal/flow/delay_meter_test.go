package flow

import (
	"testing"
	"time"
)

func TestOnlyAdditionalBytesExcuseALateResponse(t *testing.T) {
	const ms = time.Millisecond
	now := time.Unix(1, 0)
	for name, c := range map[string]struct {
		bytes    int
		lineRate int64
		want     time.Duration
	}{
		"as large":     {50_000, 1e6, 300 * ms},
		"smaller":      {10_000, 1e6, 300 * ms},
		"larger":       {250_000, 1e6, 100 * ms},
		"much larger":  {500_000, 1e6, 0},
		"unknown rate": {250_000, 0, 300 * ms},
	} {
		var m DelayMeter
		got := m.AddResponse(100*ms, 50_000, c.lineRate, now)
		for range 3 {
			got = m.AddResponse(400*ms, c.bytes, c.lineRate, now)
		}
		if got != c.want {
			t.Errorf("%s: the delay is %v, want %v", name, got, c.want)
		}
	}
}
