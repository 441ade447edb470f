package flow

import (
	"testing"
	"time"
)

const idleRoundTrip = 40 * time.Millisecond

// pingFullWindow adds a ping with these delays to a window whose bytes are all in flight. It returns the new size.
func pingFullWindow(w *FillWindow, latest, lasting time.Duration, now time.Time) int {
	w.AddRequest(w.Size(now), w.Size(now), now)
	w.AddPing(idleRoundTrip+latest, latest, lasting, now)
	return w.Size(now)
}

func TestFillWindowSpreadsRequestsOverARoundTrip(t *testing.T) {
	var w FillWindow
	now := time.Unix(1000, 0)
	quarter := pingFullWindow(&w, maxPingDelay, 0, now) / 4
	if w.NextRequest().After(now) {
		t.Error("a request waits although the round trip was unknown")
	}
	w.AddRequest(quarter, quarter, now)
	if gap := w.NextRequest().Sub(now); gap != idleRoundTrip/4 {
		t.Errorf("after a quarter of the window, the next request waits %v, want %v", gap, idleRoundTrip/4)
	}
}

func TestFillWindowRegrowsAfterThreeEarlyPings(t *testing.T) {
	var w FillWindow
	now := time.Unix(1000, 0)
	if pingFullWindow(&w, 0, 0, now) <= fillWindowInitial {
		t.Error("a new window did not grow after its first early ping")
	}
	shrunk := pingFullWindow(&w, 2*maxPingDelay, 2*maxPingDelay, now)
	for i, delay := range []time.Duration{0, 0, maxPingDelay / 2, 0, 0} {
		if size := pingFullWindow(&w, delay, 0, now); size != shrunk {
			t.Fatalf("after ping %d the window has %d bytes, want still %d", i+1, size, shrunk)
		}
	}
	if pingFullWindow(&w, 0, 0, now) <= shrunk {
		t.Error("the window did not grow after three early pings")
	}
}
