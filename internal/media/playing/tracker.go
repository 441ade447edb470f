// Package playing knows who plays something now, and why a player stalls.
//
//  1. Each node has a Tracker, which is told of each response with a film or song, in any protocol.
//  2. Four times a second it asks these streams what they have sent and what they wait for. So sending costs nothing more.
//  3. Our apps report their stalls. For other apps it estimates the buffer, which shrinks only while the node waits (play.go).
//  4. The source for which the node has waited longest has caused the stall. If it had the bytes, the cause is the viewer's network.
//     A converter that itself waits for the film is not to blame, on whichever node it runs.
//  5. The leader collects the lists of all nodes (list.go). They have only ids; package library adds names and titles.
package playing

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxPlays limits the plays of one person or link, and maxOwners these. Further streams are sent, but not listed.
	maxPlays, maxOwners = 32, 512
	maxStalls           = 200
	// alarmStall is how long a stall must have lasted to be a problem of the server.
	alarmStall = 3 * time.Second
	// silenceTime is how long Telegram must have sent nothing until a waiting player is told. A usual seek is shorter.
	silenceTime = 3 * time.Second
)

// Options connect a Tracker with its node. All functions are required.
type Options struct {
	ID, Name string // of this node
	// Telegram says whether any bot reaches Telegram, and whether all that do were told to wait. It returns immediately.
	Telegram func() (reachable, floodWait bool)
	// Others returns the ids of the other running nodes, and Ask the result of Answer on one of them.
	Others func() []string
	Ask    func(ctx context.Context, node string, q Question) (List, error)
}

// Tracker has the plays and the stalls of one node. It is safe for concurrent use. Add, Report, Problem and All also work
// on a nil Tracker, which tracks nothing.
type Tracker struct {
	o Options
	// These wake the two loops of Run.
	added, converterWaits chan struct{}

	mu     sync.Mutex
	plays  map[Who][]*play // by person or link; the converter's own reads are under an empty Who
	lastID int64
	stalls []*stall // the latest last
	inputs []Input  // of all nodes, while a player waits for a converter

	answers map[answerKey]answer // the last ones of the other nodes
}

// New returns a Tracker, which measures while Run runs.
func New(o Options) *Tracker {
	return &Tracker{
		o: o, added: make(chan struct{}, 1), converterWaits: make(chan struct{}, 1),
		plays: map[Who][]*play{}, answers: map[answerKey]answer{},
	}
}

func wake(loop chan struct{}) {
	select {
	case loop <- struct{}{}:
	default:
	}
}

// find returns the play with a key, which it adds if necessary; nil = there is no room.
func (t *Tracker) find(key Key, f teleplay.File) *play {
	owner := Who{User: key.User, Link: key.Link}
	list := t.plays[owner]
	if i := slices.IndexFunc(list, func(p *play) bool { return p.key == key }); i >= 0 {
		return list[i]
	}
	if len(list) == maxPlays {
		list = slices.DeleteFunc(list, func(p *play) bool { return len(p.streams) == 0 && (!p.listed || p.state == Stopped) })
	}
	if len(list) == maxPlays || (list == nil && len(t.plays) == maxOwners) {
		return nil
	}
	t.lastID++
	now := time.Now()
	p := &play{key: key, id: t.lastID, began: now, sent: now, buffer: startTime.Seconds(), bytes: float64(f.Size), seconds: f.Duration}
	t.plays[owner] = append(list, p)
	wake(t.added)
	return p
}

// Add measures a stream until end is called, maybe more than once. version is "" unless the stream is converted.
func (t *Tracker) Add(key Key, f teleplay.File, version string, s Stream) (end func()) {
	if t == nil {
		return func() {}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	p := t.find(key, f)
	if p == nil {
		return func() {}
	}
	if version == "" {
		p.bytes, p.seconds = float64(f.Size), f.Duration
	} else if version != p.version {
		p.bytes, p.seconds = 0, 0
	}
	p.version, p.requested, p.streams = version, time.Now(), append(p.streams, s)
	return func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		if i := slices.Index(p.streams, s); i >= 0 {
			p.streams = slices.Delete(p.streams, i, i+1)
			if supply := p.take(s); supply.Failed {
				p.failure = supply.Waits
			}
		}
	}
}

// AddInput is Add for a stream from which this node's converter makes a version.
func (t *Tracker) AddInput(f teleplay.File, version string, s Stream) (end func()) {
	return t.Add(Key{File: f.ID, Part: version}, f, "", s)
}

// Report records what a player says of itself. It returns FloodWait or Telegram if this node holds a request of the
// player for that reason, and otherwise "".
func (t *Tracker) Report(key Key, f teleplay.File, state State) Cause {
	if t == nil {
		return ""
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	p, now := t.find(key, f), time.Now()
	if p == nil {
		return ""
	}
	if p.report(now) != state {
		p.changed = now
	}
	p.state, p.reported, p.listed = state, now, true
	if len(p.streams) == 0 || len(p.samples) == 0 {
		return ""
	}
	silent := min(now.Sub(p.sent), now.Sub(p.changed)) >= silenceTime && !inputOf(t.inputs, key.File, p.version).Flows
	if waits := p.samples[len(p.samples)-1].waits; waits == FloodWait || (waits == Telegram && silent) {
		return waits
	}
	return ""
}

// Run measures until ctx ends. It sleeps while nothing plays.
func (t *Tracker) Run(ctx context.Context) {
	var asking sync.WaitGroup
	defer asking.Wait()
	asking.Go(func() {
		for woken(ctx, t.converterWaits) {
			t.setInputs(t.collect(ctx, Question{OnlyInputs: true}).Inputs)
			if sleep.For(ctx, time.Second) == nil && len(t.converterWaits) == 0 {
				t.setInputs(nil)
			}
		}
	})
	for woken(ctx, t.added) && sleep.For(ctx, sampleTime) == nil {
		t.measure(time.Now())
	}
}

func woken(ctx context.Context, loop chan struct{}) bool {
	select {
	case <-loop:
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

func (t *Tracker) setInputs(inputs []Input) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.inputs = inputs
}

func (t *Tracker) measure(now time.Time) {
	reachable, floodWait := t.o.Telegram()
	explain := func(p *play, c Cause) Cause {
		if c == Converter {
			wake(t.converterWaits)
			c = cmp.Or(inputOf(t.inputs, p.key.File, p.version).Waits, c)
		}
		switch {
		case c == Telegram && floodWait:
			return FloodWait
		case c == FloodWait && !reachable: // bots also rest while they are offline
			return Telegram
		}
		return c
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	for owner, list := range t.plays {
		list = slices.DeleteFunc(list, func(p *play) bool { return p.isOver(now) })
		t.plays[owner] = list
		if len(list) == 0 {
			delete(t.plays, owner)
		}
		for _, p := range list {
			p.measure(now, explain)
			if owner != (Who{}) && p.judge(now) {
				t.stalls = append(t.stalls[max(0, len(t.stalls)+1-maxStalls):], p.stall)
			}
		}
	}
	if len(t.plays) > 0 {
		wake(t.added)
	}
}

// Problem returns the text of an alarm while a player of this node stalls, or else "". It names no person and no file.
func (t *Tracker) Problem() string {
	if t == nil {
		return ""
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, s := range slices.Backward(t.stalls) {
		if s.length >= alarmStall && time.Since(s.last) < causeTime {
			return "Playback has stalled. " + s.cause().Text()
		}
	}
	return ""
}
