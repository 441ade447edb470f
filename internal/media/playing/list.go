package playing

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/media/playback"
)

// askTimeout is how long another node may take to send its List.
const askTimeout = time.Second

// answerLife is how long the last answer of a node replaces a missing one. A node with a full uplink is often late.
const answerLife = 10 * time.Second

// Question is a node's request for the List of another one.
type Question struct {
	OnlyInputs bool     `json:"only_inputs"`
	StartsOf   UserFile `json:"starts_of,omitzero"` // asks only for List.Starts
}

// A node sends its List to the other nodes. Clients must get only its Status and Stall values, which have no ids of files.
type List struct {
	Plays  []Play      `json:"plays"`
	Stalls []PastStall `json:"stalls"`
	Inputs []Input     `json:"inputs"`
	Starts []PastStart `json:"starts,omitempty"`
}

// Node is the node that sends a file.
type Node struct {
	NodeID   string `json:"node_id"`
	NodeName string `json:"node"`
}

// Play is one player with one file.
type Play struct {
	Key
	Status
	Version string        `json:"version"`
	Began   time.Time     `json:"began"`
	Idle    time.Duration `json:"idle_ns"` // since its last request to this node
}

// Status has the fields of a Play that each administrator may see. Rates are in bytes per second.
type Status struct {
	Node
	ID        string  `json:"id"`
	Converted bool    `json:"converted"`
	State     State   `json:"state"`
	Needed    *int64  `json:"needed_rate"`
	Delivered int64   `json:"delivered_rate"`
	Sources   Sources `json:"sources"`
	Stall     *Stall  `json:"stall"`
}

// Stall is a wait of a player, or several that follow each other closely.
type Stall struct {
	At      string  `json:"at"` // in UTC with milliseconds, so the texts sort like the times
	Seconds float64 `json:"seconds"`
	Cause   Cause   `json:"cause"`
	Text    string  `json:"text"`
}

// PastStall is a Stall in the list of the latest ones.
type PastStall struct {
	Who
	Node
	Stall
}

// Input says how a converter gets the file of which it makes a version.
type Input struct {
	File    int32   `json:"file"`
	Version string  `json:"version"`
	Sources Sources `json:"sources"`
	Waits   Cause   `json:"waits"`
	Flows   bool    `json:"flows"` // whether bytes have arrived within silenceTime
}

func inputOf(inputs []Input, file int32, version string) (sum Input) {
	for _, in := range inputs {
		if in.File == file && shareJob(in.Version, version) {
			sum.Sources.add(in.Sources)
			sum.Waits, sum.Flows = cmp.Or(sum.Waits, in.Waits), sum.Flows || in.Flows
		}
	}
	return sum
}

// shareJob reports whether one job makes the versions with these names.
func shareJob(a, b string) bool {
	first, err := playback.ParseVersion(a)
	second, otherErr := playback.ParseVersion(b)
	return a == b || (err == nil && otherErr == nil && first.Stored() == second.Stored())
}

func (s *stall) describe() Stall {
	return Stall{s.at.UTC().Format("2006-01-02T15:04:05.000Z"), s.length.Round(sampleTime).Seconds(), s.cause(), s.cause().Text()}
}

func (p *play) describe(node Node, now time.Time) Play {
	s := Status{Node: node, ID: fmt.Sprint(node.NodeID, "-", p.id), Converted: p.version != "", State: p.shownState(now), Sources: p.sentIn(sourcesTime)}
	measured := max(time.Second, time.Duration(len(p.latest(rateTime)))*sampleTime)
	s.Delivered = int64(float64(p.sentIn(rateTime).total()) / measured.Seconds())
	if rate := p.neededRate(); rate > 0 {
		s.Needed = new(int64(rate))
	}
	if p.stall != nil && now.Sub(p.stall.last) < shownTime {
		s.Stall = new(p.stall.describe())
	}
	return Play{p.key, s, p.version, p.began, now.Sub(p.requested)}
}

// Answer returns the List of this node.
func (t *Tracker) Answer(q Question) (l List) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if q.StartsOf != (UserFile{}) {
		return List{Starts: t.startsOf(q.StartsOf)}
	}
	for _, p := range t.plays[Who{}] {
		l.Inputs = append(l.Inputs, Input{p.key.File, p.key.Part, p.sentIn(sourcesTime), p.recentVotes().winner(), time.Since(p.sent) < silenceTime})
	}
	if q.OnlyInputs {
		return l
	}
	node, now := Node{t.o.ID, t.o.Name}, time.Now()
	for owner, list := range t.plays {
		for _, p := range list {
			if p.listed && owner != (Who{}) {
				l.Plays = append(l.Plays, p.describe(node, now))
			}
		}
	}
	for _, s := range t.stalls {
		l.Stalls = append(l.Stalls, PastStall{s.who, node, s.describe()})
	}
	return l
}

type answerKey struct {
	node     string
	question Question
}

type answer struct {
	list List
	at   time.Time
}

// ask returns the List of another node, or else its recent one, or else an empty one.
func (t *Tracker) ask(ctx context.Context, node string, q Question) List {
	l, err := t.o.Ask(ctx, node, q)
	t.mu.Lock()
	defer t.mu.Unlock()
	maps.DeleteFunc(t.answers, func(_ answerKey, a answer) bool { return time.Since(a.at) > answerLife })
	if err == nil {
		t.answers[answerKey{node, q}] = answer{l, time.Now()}
		return l
	}
	last := t.answers[answerKey{node, q}]
	last.list.Plays = slices.Clone(last.list.Plays)
	for i := range last.list.Plays {
		last.list.Plays[i].Idle += time.Since(last.at)
	}
	return last.list
}

// collect joins the Lists of all nodes.
func (t *Tracker) collect(ctx context.Context, q Question) List {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	all := t.Answer(q)
	var mu sync.Mutex
	var calls sync.WaitGroup
	for _, node := range t.o.Others() {
		calls.Go(func() {
			l := t.ask(ctx, node, q)
			mu.Lock()
			defer mu.Unlock()
			all = List{append(all.Plays, l.Plays...), append(all.Stalls, l.Stalls...), append(all.Inputs, l.Inputs...), append(all.Starts, l.Starts...)}
		})
	}
	calls.Wait()
	return all
}

// All returns the plays of all nodes, the earliest first, and the last stalls, the latest first. A player that has
// changed its node is listed at the one that it has asked last.
func (t *Tracker) All(ctx context.Context) (plays []Play, stalls []PastStall) {
	if t == nil {
		return nil, nil
	}
	all, seen := t.collect(ctx, Question{}), map[Key]bool{}
	slices.SortFunc(all.Plays, func(a, b Play) int { return cmp.Compare(a.Idle, b.Idle) })
	for _, p := range all.Plays {
		if p.Converted {
			p.Sources = inputOf(all.Inputs, p.File, p.Version).Sources
		}
		if !seen[p.Key] && p.State != Stopped {
			plays = append(plays, p)
		}
		seen[p.Key] = true
	}
	slices.SortFunc(plays, func(a, b Play) int { return cmp.Or(a.Began.Compare(b.Began), cmp.Compare(a.ID, b.ID)) })
	slices.SortStableFunc(all.Stalls, func(a, b PastStall) int { return cmp.Compare(b.At, a.At) })
	return plays, all.Stalls[:min(len(all.Stalls), maxStalls)]
}
