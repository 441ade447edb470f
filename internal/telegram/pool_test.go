package telegram

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestPickHelper checks which helper bot pickHelper chooses, and which error it returns if no
// helper bot is available.
func TestPickHelper(t *testing.T) {
	now := time.Now()
	w := &connector{Options: Options{Now: func() time.Time { return now }}}
	ready := func() *botClient { return &botClient{connector: w, ready: true} }
	coming := func() *botClient { return &botClient{connector: w} }
	shut := func() *botClient {
		return &botClient{connector: w, ready: true, noChannelUntil: now.Add(noChannelTime)}
	}
	out := func() *botClient { return &botClient{connector: w, offlineUntil: now.Add(time.Hour)} }
	flooded := func() *botClient {
		return &botClient{connector: w, ready: true, pausedUntil: map[string]time.Time{methodGetFile: now.Add(30 * time.Second)}}
	}
	over := func() *botClient { return &botClient{connector: w, disabled: true} }
	for _, c := range []struct {
		name    string
		helpers []*botClient
		want    string
	}{
		{"one ready", []*botClient{shut(), ready()}, "asked"},
		{"one is about to be ready", []*botClient{shut(), coming()}, "wait for 5m0s"},
		{"all flooded or shut", []*botClient{shut(), flooded()}, "busy for 30s"},
		{"flooded, and one whose login failed", []*botClient{out(), flooded()}, "busy for 30s"},
		{"one is out for good", []*botClient{over(), flooded()}, "busy for 30s"},
		{"flooded, and one is about to be ready", []*botClient{flooded(), coming()}, "wait for 30s"},
		{"nobody any more", []*botClient{over()}, "wait"},
	} {
		p := &Pool{connector: w, helpers: c.helpers}
		h, err := p.pickHelper(storedPost(1), nil)
		got := fmt.Sprint(err)
		var busy errpolicy.BusyError
		var none errNoHelper
		switch {
		case errors.As(err, &busy):
			got = fmt.Sprint("busy for ", busy.Until.Sub(now))
		case errors.As(err, &none) && none.until.IsZero():
			got = "wait"
		case errors.As(err, &none):
			got = fmt.Sprint("wait for ", none.until.Sub(now))
		case err == nil && h.ready && h.noChannelUntil.IsZero():
			got = "asked"
		}
		if got != c.want {
			t.Errorf("helpers %q: pickHelper returned %q, want %q", c.name, got, c.want)
		}
	}
}

// TestScheduleAppliesChangedWant: the pool's scheduler uses the new urgency of a changed Want at
// once, although the goroutine of Fetch has not seen the change yet.
func TestScheduleAppliesChangedWant(t *testing.T) {
	p := &Pool{timer: time.NewTimer(time.Hour)}
	w, change := teleplay.Want{Size: teleplay.ChunkSize, Urgency: teleplay.ReadAhead}.Changeable()
	j, _, err := p.addJob(w, storedPost(1), noSink{})
	if err != nil {
		t.Fatal(err)
	}
	for _, u := range []teleplay.Urgency{teleplay.Urgent, teleplay.ReadAhead} {
		w.Urgency = u
		change(w)
		p.tick()
		if j.urgency != u {
			t.Errorf("after a change of the Want the job has urgency %d, want %d", j.urgency, u)
		}
	}
}

// noSink is a Sink that drops all bytes, so all parts of its chunk stay missing.
type noSink struct{}

func (noSink) Missing() uint64 { return ^uint64(0) }
func (noSink) Put(int, []byte) {}
