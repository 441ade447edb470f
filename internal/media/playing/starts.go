package playing

import (
	"context"
	"time"
)

// maxStarts is how many starts a play remembers. A player opens a few streams for one seek.
const maxStarts = 8

// Start describes the first bytes of a stream, for which a player waits after a seek.
type Start struct {
	Offset int64     `json:"offset"`
	From   Cause     `json:"from"` // as for Sources.Count
	At     time.Time `json:"-"`
}

// PastStart is a Start with the node that has sent the bytes.
type PastStart struct {
	Start
	Node
	Age int64 `json:"age_ms"`
}

// UserFile names the plays of one file on all devices of one person.
type UserFile struct {
	User int32 `json:"user"`
	File int32 `json:"file"`
}

// Starts returns the last starts of a person's streams of a file, on all nodes.
func (t *Tracker) Starts(ctx context.Context, of UserFile) []PastStart {
	return t.collect(ctx, Question{StartsOf: of}).Starts
}

// startsOf returns this node's part of Starts. The caller holds Tracker.mu.
func (t *Tracker) startsOf(of UserFile) (list []PastStart) {
	for _, p := range t.plays[Who{User: of.User}] {
		if p.key.File != of.File {
			continue
		}
		for _, s := range p.streams {
			p.take(s) // the next sample would be too late
		}
		for _, s := range p.starts {
			list = append(list, PastStart{s, Node{t.o.ID, t.o.Name}, time.Since(s.At).Milliseconds()})
		}
	}
	return list
}
