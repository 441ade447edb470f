package hedge

import (
	"testing"
	"time"
)

func TestHedgeDelay(t *testing.T) {
	var h Policy
	const near, far = 2, 4
	if d := h.Delay(near, 10*time.Millisecond); d != MinDelay {
		t.Errorf("without measured response times, a second request is sent after %v, want %v", d, MinDelay)
	}
	if d := h.Delay(near, 400*time.Millisecond); d != 800*time.Millisecond {
		t.Errorf("if a response is expected after 400 ms, a second request is sent after %v, want 800 ms", d)
	}
	for i := range 1000 {
		h.Record(far, time.Duration(i%100)*10*time.Millisecond)
	}
	if d := h.Delay(far, time.Millisecond); d < 1700*time.Millisecond || d > 2*time.Second {
		t.Errorf("a second request is sent after %v, want twice the 95th percentile of the response times", d)
	}
	for range latencySamples + latencyMinSamples {
		h.Record(far, 100*time.Millisecond)
	}
	if d := h.Delay(far, time.Millisecond); d != 200*time.Millisecond {
		t.Errorf("a second request is sent after %v instead of 200 ms, so old response times still count", d)
	}
	if d := h.Delay(near, time.Millisecond); d != MinDelay {
		t.Errorf("a second request is sent after %v, so the response times of another data centre count", d)
	}
}

// TestHedgeLimit: within about two minutes, one request in ten may be hedged (sent a second time
// because its response is late), and two requests in any case.
func TestHedgeLimit(t *testing.T) {
	var h Policy
	now := time.Unix(6000, 0)
	spent := func() (n int) {
		for h.Allowed(now) {
			h.CountHedge(now)
			n++
		}
		return n
	}
	if n := spent(); n != hedgesAlwaysAllowed {
		t.Errorf("%d requests may be hedged before the first request, want hedgesAlwaysAllowed", n)
	}
	for range 100 {
		h.CountRequest(now)
	}
	if n := spent(); n != 10-hedgesAlwaysAllowed {
		t.Errorf("%d more requests may be hedged after 100 requests, want 10 together with the earlier ones", n)
	}
	now = now.Add(time.Minute)
	if n := spent(); n != 0 {
		t.Errorf("%d more requests may be hedged a minute later, want none", n)
	}
	now = now.Add(2 * time.Minute)
	if n := spent(); n != hedgesAlwaysAllowed {
		t.Errorf("%d requests may be hedged after three minutes without a request, want hedgesAlwaysAllowed", n)
	}
}
