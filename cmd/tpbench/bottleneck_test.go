package main

import (
	"math"
	"testing"
	"time"
)

func TestBottleneckQueuesHalfASecondAndDropsTheRest(t *testing.T) {
	b, start := newBottleneck(0, line{12, time.Second}), time.Unix(1, 0) // a full packet takes 1 ms
	for i := range 600 {
		leaves, ok := b.down.admit(start, packetSize)
		if want := time.Duration(i+1) * time.Millisecond; ok != (i <= 500) || (ok && leaves.Sub(start) != want) {
			t.Fatalf("packet %d: admitted is %v, and it leaves after %v; want the first 501, each 1 ms after the other", i, ok, leaves.Sub(start))
		}
	}
	if got := b.down.queue(start.Add(401 * time.Millisecond)); got != 100*time.Millisecond {
		t.Errorf("after 401 ms the queue is %v long, want 100ms: dropped packets take no time", got)
	}
	later := start.Add(time.Minute)
	if leaves, _ := b.down.admit(later, packetSize); leaves.Sub(later) != time.Millisecond {
		t.Errorf("after a pause a packet takes %v, want 1ms: an idle line saves nothing up", leaves.Sub(later))
	}
	if leaves, _ := b.up.admit(start, packetSize); leaves.Sub(start) != 5*time.Millisecond {
		t.Errorf("a packet takes %v on the uplink, want 5ms", leaves.Sub(start))
	}
}

func TestSeekLimit(t *testing.T) {
	for _, c := range []struct {
		line         string
		target       float64
		otherViewers int
		want         float64
	}{
		{"8mbit/250ms", farPlace(0, 5), 0, 1.42},
		{"8mbit/250ms", farPlace(3, 7), 1, 2.16},
		{"8mbit/250ms", 100, 0, 0.44}, // a keyframe
		{"20mbit/60ms", 102.5, 0, 0.53},
	} {
		var l line
		if err := l.UnmarshalText([]byte(c.line)); err != nil || l.String() != c.line {
			t.Fatalf("%s was read as %v: %v", c.line, l, err)
		}
		if got := seekLimit(l, c.target, c.otherViewers); math.Abs(got-c.want) > 0.005 {
			t.Errorf("%+v: the limit is %.3f s", c, got)
		}
	}
}

func TestLimitsMayDependOnConditions(t *testing.T) {
	for name, want := range map[string]float64{"line_seek_of_web 8mbit/250ms seek": 0.75, "line_seek_of_web 20mbit/60ms seek": 1, "unknown 8mbit/250ms": 0} {
		if l, ok := limitOf(name); l.limit != want || ok != (want > 0) {
			t.Errorf("%s has the limit %v (found: %v), want %v", name, l.limit, ok, want)
		}
	}
}
