package flow

import (
	"bytes"
	"io"
	"math"
	"testing"
	"testing/iotest"
	"time"
)

var start = time.Unix(1000, 0)

// TestLineFollowsOnlyAFullLineDown: a sender with little to send says nothing about the line.
func TestLineFollowsOnlyAFullLineDown(t *testing.T) {
	var l Line
	now := start
	send := func(rate int64, full bool) float64 {
		for range 50 {
			m := Mark{At: now, Full: full}
			now = now.Add(250 * time.Millisecond)
			l.Add(m, rate/4, now)
		}
		return l.Rate()
	}
	if high, idle, low := send(2e6, false), send(1e5, false), send(1e5, true); high != 2e6 || idle != 2e6 || low > 1.1e5 {
		t.Errorf("the rates are %v, %v and %v, want 2 MB/s twice and then 100 kB/s", high, idle, low)
	}
}

// steadyLine returns a full line of 1 MB/s with its route, on which one connection carries laneRate.
func steadyLine(laneRate float64) (l *Line, r *Route, now time.Time) {
	l, r, now = &Line{}, &Route{wait: 250 * time.Millisecond, leastWait: 250 * time.Millisecond, laneRate: laneRate}, start
	for range 20 {
		l.Add(Mark{At: now, Full: true}, 250e3, now.Add(250*time.Millisecond))
		now = now.Add(250 * time.Millisecond)
	}
	return l, r, now
}

// TestBytesAfterALostPacketRaiseNoRate: TCP hands over at once what has waited behind the gap.
func TestBytesAfterALostPacketRaiseNoRate(t *testing.T) {
	l, r, now := steadyLine(1e6)
	l.Add(Mark{At: now, Full: true, Span: 800 * time.Millisecond}, 750e3, now.Add(250*time.Millisecond))
	r.AddFrame(Frame{Size: 128 << 10, Began: now.Add(time.Second), Ended: now.Add(time.Second)}, now, false, l)
	if l.Rate() != 1e6 || r.LaneRate() != 1e6 {
		t.Errorf("the rates of the line and of a lane are %v and %v, want 1 MB/s as before", l.Rate(), r.LaneRate())
	}
}

func TestWaitingPlayerWinsBackALostShare(t *testing.T) {
	for laneRate, want := range map[float64]float64{1e6: 1, 1.2e6: 1, 1.5e6: 1.5, 3e6: 2} {
		l, r, now := steadyLine(laneRate)
		if got := float64(l.Window(r, 0, true, now)) / float64(l.Window(r, 0, false, now)); math.Abs(got-want) > 0.01 {
			t.Errorf("with 1 MB/s of %v, a waiting player has %.2f times the window, want %v", laneRate, got, want)
		}
	}
}

// TestSlowLine: further bots help if a connection is the limit, or the server, whose responses then arrive fast.
func TestSlowLine(t *testing.T) {
	for laneRate, want := range map[float64]bool{0: false, 2e5: false, 1e6: true, 2e6: true, 5e6: false} {
		if l, r, _ := steadyLine(laneRate); l.IsSlow(r) != want {
			t.Errorf("with 1 MB/s, and %v on a lane, the line is slow: %v, want %v", laneRate, !want, want)
		}
	}
}

func TestRequestParts(t *testing.T) {
	for _, c := range []struct {
		rate, calls float64
		want        int
	}{{60e3, 0, 1}, {1e6, 0, 8}, {2.5e6, 0, 16}, {2.5e6, 4, 64}, {125e6, 0, 64}} {
		if got := RequestParts(c.rate, c.calls); got != c.want {
			t.Errorf("RequestParts(%v, %v) = %d, want %d", c.rate, c.calls, got, c.want)
		}
	}
}

// TestRouteIgnoresOwnQueue: a window that grew with its own queue would grow without end.
func TestRouteIgnoresOwnQueue(t *testing.T) {
	var r Route
	waits := func(d time.Duration, afterSilence bool) time.Duration {
		for range 200 {
			r.AddWait(d, afterSilence)
		}
		return r.Wait().Round(10 * time.Millisecond)
	}
	const idle, queued = 100 * time.Millisecond, 600 * time.Millisecond
	waits(idle, true)
	if own, foreign, again := waits(queued, false), waits(queued, true), waits(2*queued, false); own != idle || foreign != queued || again != idle {
		t.Errorf("the waits are %v, %v and %v, want %v, %v and %v", own, foreign, again, idle, queued, idle)
	}
}

func TestBudget(t *testing.T) {
	var b Budget
	burst := func(forPlayer bool, now time.Time) (n int) {
		for ; n < 1000 && b.Wait(forPlayer, now) <= 0; n++ {
			b.Spend(now)
		}
		return n
	}
	if n := burst(false, start); n != 1000 {
		t.Errorf("a bot without a flood wait may make only %d calls", n)
	}
	end := start.Add(2 * time.Second)
	b.AddWait(end, 1, start)
	b.AddWait(end, 1, start.Add(time.Second))
	if others, seek := burst(false, end), burst(true, end); others != 2 || seek != 9 || b.rate(end) != firstCalls {
		t.Errorf("after a wait, others may make %d calls, a seek %d, and then %v a second", others, seek, b.rate(end))
	}
	if hour, day := b.rate(end.Add(time.Hour)), b.rate(end.Add(24*time.Hour)); hour != 2*firstCalls || day != 0 {
		t.Errorf("the budget is %v after an hour and %v after a day, want twice the first and none", hour, day)
	}
	if b.AddWait(end.Add(time.Second), 100, end); b.rate(end) != firstCalls/2 {
		t.Errorf("the budget is %v after a second wait, want %v", b.rate(end), firstCalls/2)
	}
}

func TestDelayMeterForgetsAShorterRoute(t *testing.T) {
	var m DelayMeter
	m.Delay(50*time.Millisecond, start)
	for i, want := range []time.Duration{30 * time.Millisecond, 30 * time.Millisecond, 0} {
		if got := m.Delay(80*time.Millisecond, start.Add(time.Duration(i)*(delayPeriod+time.Second))); got != want {
			t.Errorf("after %d periods the delay is %v, want %v", i, got, want)
		}
	}
}

func TestLaneMeter(t *testing.T) {
	l, sent := LaneMeter{Line: new(Meter)}, bytes.Repeat([]byte("frame"), 100)
	got := make([]byte, len(sent))
	if err := l.Read(iotest.DataErrReader(iotest.HalfReader(bytes.NewReader(sent))), got); err != nil || !bytes.Equal(got, sent) {
		t.Fatalf("Read gave %q and the error %v", got, err)
	}
	if arrived, _ := l.Arrived(); arrived != len(sent) || l.Take().Size != len(sent) || l.Take().Size != 0 {
		t.Errorf("%d bytes have arrived, want a frame of %d that can be taken once", arrived, len(sent))
	}
	err := l.Read(bytes.NewReader(sent[:7]), got)
	if arrived, _ := l.Arrived(); err != io.EOF || arrived != 0 {
		t.Errorf("a cut frame gave the error %v and left %d bytes", err, arrived)
	}
}

func TestLaneTakesAnEarlierTime(t *testing.T) {
	l := Lane{Route: &Route{wait: 10 * time.Millisecond}}
	l.AddRequest(start, 1<<20)
	if earlier := start.Add(-time.Second); l.SoonBytes(earlier) != l.SoonBytes(start) || !l.NeedsSlowStart(earlier, 1) {
		t.Error("a time before the request must count as that of the request")
	}
}

// TestSmallResponsesHardlyAdvanceSlowStart: otherwise a seek would expect too much of a lane that has fetched thumbnails.
func TestSmallResponsesHardlyAdvanceSlowStart(t *testing.T) {
	l, now := Lane{Route: &Route{wait: 50 * time.Millisecond, laneRate: 5e6}}, start
	answer := func(size int) {
		l.AddRequest(now, size)
		now = now.Add(l.ExpectedTime(now, 0))
		l.InFlight -= size
		l.AddResponse(now, size)
	}
	for range 20 {
		answer(4 << 10)
	}
	if !l.NeedsSlowStart(now, 16<<10) {
		t.Error("small responses have ended slow start")
	}
	if answer(1 << 20); l.NeedsSlowStart(now, 1<<20) || !l.NeedsSlowStart(now.Add(idleTime), 16<<10) {
		t.Error("a large response must end slow start until the lane is idle")
	}
}
