package homecopy

import (
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"os"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

// A follower asks the leader every askInterval. After each failure with the same copy it waits twice as long before it
// fetches that one again, up to maxPause.
const askInterval, maxPause = 2 * time.Second, 15 * time.Minute

// Follower fetches the leader's newest copy.
type Follower struct {
	Dir  Dir
	Node string // the name of this node
	// Call reaches Leader.Handle. It fails if no other node leads.
	Call func(ctx context.Context, body []byte) ([]byte, error)
	Log  *slog.Logger
}

// Run fetches copies until ctx ends.
func (f Follower) Run(ctx context.Context) {
	var has, failed string
	var retryAt time.Time
	for pause := askInterval; ctx.Err() == nil; sleep.For(ctx, askInterval) {
		var o offer
		if b, err := f.call(ctx, f.report(has)); err != nil || json.Unmarshal(b, &o) != nil {
			continue
		}
		c, ok := parseName(o.Name)
		if !ok || (c.Name == failed && time.Now().Before(retryAt)) {
			continue
		}
		switch err := f.fetch(ctx, c, o); {
		case ctx.Err() != nil:
		case err != nil:
			pause = sleep.NextBackoff(pause, askInterval, maxPause)
			if c.Name != failed {
				pause = askInterval
			}
			has, failed, retryAt = "", c.Name, time.Now().Add(pause)
			f.Log.Warn("this node cannot save the newest backup in DATA_DIR, and keeps its older ones", "err", err, "retry_in", pause)
		case has != c.Name:
			has = c.Name
			_, _ = f.call(ctx, f.report(has)) // the next round says it again
		}
	}
}

func (f Follower) report(has string) request {
	r := request{Node: f.Node, Has: has}
	for _, c := range f.Dir.All() {
		if c.Key != "" {
			r.All = append(r.All, c.Name)
		}
	}
	return r
}

func (f Follower) call(ctx context.Context, r request) ([]byte, error) {
	body, _ := json.Marshal(r) // texts and numbers cannot fail
	return f.Call(ctx, body)
}

// fetch makes sure that the directory has the offered copy, and none that it replaces.
func (f Follower) fetch(ctx context.Context, c Copy, o offer) error {
	if info, err := os.Stat(f.Dir.Path(c.Name)); err != nil || info.Size() != o.Size {
		content := &pieces{read: func(offset int64) ([]byte, error) { return f.call(ctx, request{Read: c.Name, Offset: offset}) }}
		if err := f.Dir.write(c, io.LimitReader(content, o.Size)); err != nil {
			return err
		}
	}
	return f.Dir.prune(c, o.FormerKeys)
}

// pieces reads a file of another node.
type pieces struct {
	read   func(offset int64) ([]byte, error)
	offset int64
	rest   []byte
}

func (p *pieces) Read(b []byte) (n int, err error) {
	if len(p.rest) == 0 {
		if p.rest, err = p.read(p.offset); err != nil {
			return 0, err
		} else if len(p.rest) == 0 {
			return 0, io.EOF
		}
	}
	n = copy(b, p.rest)
	p.rest, p.offset = p.rest[n:], p.offset+int64(n)
	return n, nil
}
