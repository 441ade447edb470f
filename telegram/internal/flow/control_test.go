package flow

import (
	"cmp"
	"math"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/telegram/internal/plan"
)

// simulatedLine is a connection with a fixed round trip time and rate, on a simulated clock.
type simulatedLine struct {
	rtt  time.Duration
	rate float64 // rate of the simulated line in bytes/s
	free time.Time
}

// request simulates a request over the line at the time now, for a response of size bytes. The
// result is the time at which the whole response has arrived.
func (l *simulatedLine) request(now time.Time, size int) time.Time {
	if arrival := now.Add(l.rtt); arrival.After(l.free) {
		l.free = arrival
	}
	l.free = l.free.Add(time.Duration(float64(size) / l.rate * float64(time.Second)))
	return l.free
}

// transfer simulates a download over the line l until n responses have arrived. It always keeps as
// many bytes in flight as the Control p accepts. Each response has size bytes; if size is 0, p
// chooses the size of each response. took is the time until the last response, and bytes the number
// of received bytes.
func transfer(p *Control, l *simulatedLine, size, n int) (took time.Duration, bytes int) {
	type part struct {
		size        int
		sent, comes time.Time
		expected    time.Duration
	}
	start := time.Unix(1000, 0)
	now := start
	var inFlight []part
	for range n {
		for {
			size := cmp.Or(size, p.BackgroundParts(now)*teleplay.PartSize)
			if !p.Accepts(now, size, false) {
				break
			}
			inFlight = append(inFlight, part{size, now, l.request(now, size), p.ExpectedTime(now, size)})
			p.AddRequest(now, size)
		}
		first := inFlight[0]
		inFlight = inFlight[1:]
		now = first.comes
		bytes += first.size
		p.AddResponse(now, first.sent, first.size, first.expected, true)
	}
	for _, f := range inFlight {
		p.AddResponse(f.comes, f.sent, f.size, f.expected, true)
	}
	return now.Sub(start), bytes
}

func TestFlowControlLearnsRate(t *testing.T) {
	for _, l := range []simulatedLine{
		{rtt: 50 * time.Millisecond, rate: 5e6},
		{rtt: 150 * time.Millisecond, rate: 1e6},
		{rtt: 2 * time.Millisecond, rate: 100e6},
	} {
		p := Control{Route: &Route{rtt: 2 * l.rtt}} // the first estimate of the round trip time is too long, as if the first call had been slow
		for range 20 {
			transfer(&p, &simulatedLine{rtt: l.rtt, rate: l.rate}, 16<<10, 1)
		}
		transfer(&p, &simulatedLine{rtt: l.rtt, rate: l.rate}, 0, 300)
		if p.rate < 0.9*l.rate || p.rate > 1.1*l.rate {
			t.Errorf("simulated connection %+v: its rate is estimated as %.0f bytes/s, want at most 10 %% off", l, p.rate)
		}
		if rtt := p.roundTrip(); rtt < l.rtt*8/10 || rtt > l.rtt*12/10+time.Millisecond {
			t.Errorf("simulated connection %+v: its round trip time is estimated as %v, want at most 20 %% off", l, p.roundTrip())
		}
	}
}

// TestFlowControlAfterFloods: for a minute after a second flood error, background requests (for
// which no player waits) are as large as possible, also over a connection in TCP slow start.
func TestFlowControlAfterFloods(t *testing.T) {
	p := Control{Route: &Route{rtt: 50 * time.Millisecond}, rate: 5e6}
	now := time.Unix(1000, 0)
	if n := p.BackgroundParts(now); n != plan.UrgentMinParts {
		t.Errorf("background requests over an idle connection have %d parts before any flood error, want urgentMinParts", n)
	}
	p.AddFlood(now)
	p.AddFlood(now.Add(floodGap - 1))
	if n := p.BackgroundParts(now.Add(floodGap)); n != plan.UrgentMinParts {
		t.Errorf("background requests have %d parts after one flood error, want urgentMinParts", n)
	}
	now = now.Add(largePartsTime - 1)
	p.AddFlood(now)
	if n := p.BackgroundParts(now.Add(largePartsTime - 1)); n != plan.BackgroundMaxParts {
		t.Errorf("background requests have %d parts after two flood errors, want backgroundMaxParts", n)
	}
	if n := p.BackgroundParts(now.Add(largePartsTime)); n != plan.UrgentMinParts {
		t.Errorf("background requests have %d parts a minute after the second flood error, want urgentMinParts", n)
	}
}

// TestFlowControlSlowStart: small responses over an idle connection hardly advance TCP slow start,
// even if there are many. If Control assumed otherwise, it would expect the next responses too
// early, and they would count as late.
func TestFlowControlSlowStart(t *testing.T) {
	const rtt, part = 50 * time.Millisecond, 16 << 10
	p := Control{Route: &Route{rtt: rtt}, rate: 5e6}
	now := time.Unix(1000, 0)
	answer := func(size int) {
		p.AddRequest(now, size)
		took := rtt + time.Duration(float64(size)/p.rate*float64(time.Second))
		p.AddResponse(now.Add(took), now, size, took, true)
		now = now.Add(2 * took)
	}
	expect := func(what string, rounds int, rest float64) {
		t.Helper()
		want := time.Duration(rounds)*rtt + time.Duration(rest/p.rate*float64(time.Second))
		if got := p.ExpectedTime(now, 256<<10); got.Round(time.Microsecond) != want.Round(time.Microsecond) {
			t.Errorf("%s: a response of 256 KiB is expected after %v, want %v", what, got, want)
		}
	}
	expect("after a rest", 1+4, 256<<10-15*tcpInitialWindow)
	for range 10 {
		answer(1000)
	}
	expect("after ten small answers", 1+4, 256<<10-15*tcpInitialWindow)
	answer(part)
	expect("after a part", 1+3, 256<<10-7*(tcpInitialWindow+part))
	for range 4 {
		answer(256 << 10)
	}
	expect("on an open line", 1, 256<<10)
}

func TestFlowControlWindow(t *testing.T) {
	p := Control{Route: &Route{rtt: 10 * time.Millisecond}, rate: 1e6, window: 256 << 10}
	now := time.Unix(1000, 0)
	if !p.Accepts(now, 1<<20, false) {
		t.Error("a connection with nothing in flight refused a request for 1 MiB, want that it accepts any size")
	}
	p.AddRequest(now, 128<<10)
	if !p.Accepts(now, 128<<10, false) || p.Accepts(now, 129<<10, false) {
		t.Error("for background requests, the connection accepts more or fewer bytes in flight than its window, want exactly 256 KiB")
	}
	if !p.Accepts(now, windowMax-128<<10, true) || p.Accepts(now, windowMax-127<<10, true) {
		t.Error("for the first small requests for a player, the connection has another limit for the bytes in flight, want exactly windowMax")
	}
	p.AddResponse(now.Add(time.Second), now, 128<<10, 100*time.Millisecond, true)
	if p.window != 128<<10 {
		t.Errorf("the connection's window is %d bytes after a late response, want 128 KiB", p.window)
	}
	p.AddRequest(now, 1000)
	p.AddResponse(now.Add(1010*time.Millisecond), now.Add(time.Second), 1000, 100*time.Millisecond, true)
	if p.window != 256<<10 {
		t.Errorf("the connection's window is %d bytes after a response in time, want 256 KiB", p.window)
	}
	for range 100 {
		p.AddRequest(now, 1)
		p.AddResponse(now, now, 1, time.Second, true)
	}
	if p.window != windowMax {
		t.Errorf("the connection's window is %d bytes after many responses in time, want windowMax", p.window)
	}
	for i := range 100 {
		p.halveWindow(now.Add(time.Duration(i) * time.Minute))
	}
	if p.window != windowMin || p.InFlight != 0 {
		t.Errorf("the connection's window is %d bytes after many late responses, want windowMin; %d bytes are in flight, want 0", p.window, p.InFlight)
	}
}

// TestFlowControlInSlowStart: over an idle connection, at most as many bytes are requested at once
// as TCP slow start delivers in three round trips. Responses may arrive in any order, so the part
// that the player needs next may be the last one.
func TestFlowControlInSlowStart(t *testing.T) {
	now := time.Unix(1000, 0)
	f := &Control{Route: &Route{rtt: 50 * time.Millisecond, rate: 5e6}, rate: 5e6, window: windowMax, lastUsed: now.Add(-idleTime)}
	for size := f.BackgroundParts(now) * teleplay.PartSize; f.Accepts(now, size, false); size = f.BackgroundParts(now) * teleplay.PartSize {
		f.AddRequest(now, size)
	}
	if want := (1 + 2 + 4) * tcpInitialWindow; f.InFlight > want || f.InFlight < want/2 {
		t.Errorf("%d bytes were requested at once over an idle connection, want at most %d and at least half of that", f.InFlight, want)
	}
}

// TestSlowStartAfterAShortPause: the pause is a little shorter than idleTime for the node, but not for the
// server. A response that is slow for this reason must not count as late.
func TestSlowStartAfterAShortPause(t *testing.T) {
	const rtt = 50 * time.Millisecond
	now := time.Unix(1000, 0)
	for pause, want := range map[time.Duration]bool{math.MaxInt64: true, idleTime - rtt/2: true, idleTime - 2*rtt: false} {
		f := &Control{Route: &Route{rtt: rtt, rate: 5e6}, rate: 5e6, firstRound: slowStartDone, lastUsed: now.Add(-pause)}
		if got := f.NeedsSlowStart(now, 512<<10); got != want {
			t.Errorf("after a pause of %v NeedsSlowStart returns %v, want %v", pause, got, want)
		}
	}
}
