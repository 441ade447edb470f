// Package alerts decides when the bot tells administrators that a problem has begun or ended. It runs on the leader.
//
// It counts looks and not time, so what happens while the leader sleeps or is offline is never told afterwards.
// The catalog stores each message together with the State, so the next leader repeats nothing.
package alerts

import (
	"context"
	"log/slog"
	"maps"
	"reflect"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

const lookInterval = 30 * time.Second

// Problem is one problem of one node.
type Problem struct {
	Key  string // equal for the same problem on several nodes
	Node string // id
	Text string
	Told bool // another part has told the administrators, so only its end is news
}

// Look has the nodes and the problems that the leader sees at one moment.
type Look struct {
	Problems  []Problem         // without those of nodes that do not answer
	Answering map[string]string // the names of the nodes that have reported their problems, by id
	Left      []string          // ids of nodes that were shut down or removed
	Partial   bool              // one problem hides others, so a problem that is absent may not have ended
}

// Item is a problem in a message.
type Item struct {
	Nodes []string // names
	Text  string
}

// News is the content of one message.
type News struct{ Begun, Ended []Item }

// IsEmpty reports whether there is nothing to tell.
func (n News) IsEmpty() bool { return len(n.Begun)+len(n.Ended) == 0 }

// Options configure Run. All are required.
type Options struct {
	// Look returns false while the bot cannot send a message.
	Look func(context.Context) (Look, bool)
	Load func(context.Context) (State, error)
	// Save stores the state and the message about the news, both or neither.
	Save func(context.Context, State, News) error
	Log  *slog.Logger
}

// Run watches the problems until ctx ends.
func Run(ctx context.Context, o Options) {
	counts := streaks{}
	for last := time.Now(); sleep.For(ctx, lookInterval) == nil; last = time.Now() {
		look, online := o.Look(ctx)
		if slept := time.Since(last.Round(0)) > 3*lookInterval; slept || !online { // only the wall clock runs while a machine sleeps
			clear(counts)
		} else if err := o.take(ctx, look, counts); err != nil && ctx.Err() == nil {
			o.Log.Warn("telling the administrators about problems failed, retrying", "err", err, "retry_in", lookInterval)
		}
	}
}

// take reads the state each time, because a commit that has failed may still have been made.
func (o Options) take(ctx context.Context, look Look, counts streaks) error {
	ctx, cancel := context.WithTimeout(ctx, lookInterval)
	defer cancel()
	before, err := o.Load(ctx)
	if err != nil {
		return err
	}
	s := before.clone()
	news := s.update(look, counts, time.Now())
	if reflect.DeepEqual(s, before.clone()) {
		return nil
	}
	return o.Save(ctx, s, news)
}

func (s State) clone() State {
	c := State{Nodes: map[string]string{}, Problems: map[string]Record{}}
	maps.Copy(c.Nodes, s.Nodes)
	maps.Copy(c.Problems, s.Problems)
	return c
}
