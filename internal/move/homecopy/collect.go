package homecopy

import (
	"context"
	"encoding/json"
	"log/slog"
	"os"
	"time"

	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/sleep"
)

// Collect fetches from the followers the library's copies that are newer than the last one that its database has posted, until
// ctx ends. So an outdated database learns of them without the internet. call reaches Dir.HandleRead on another node.
func (l *Leader) Collect(ctx context.Context, call func(ctx context.Context, node [32]byte, body []byte) ([]byte, error), log *slog.Logger) {
	var tried recent.Map[string, bool]
	for sleep.For(ctx, askInterval) == nil {
		for node, r := range l.reports.All() {
			for _, name := range r.All {
				if tried.Get(name) {
					continue
				}
				lacks, err := l.lacks(ctx, name)
				if err != nil { // another node leads
					break
				}
				pause := 24 * time.Hour // the leader may have pruned it by then
				c, _ := parseName(name)
				if lacks {
					err = l.Dir.write(c, &pieces{read: func(offset int64) ([]byte, error) {
						body, _ := json.Marshal(request{Read: name, Offset: offset}) // texts and numbers cannot fail
						return call(ctx, node, body)
					}})
				}
				if err != nil && ctx.Err() == nil {
					pause = time.Minute
					log.Warn("fetching a newer backup from another node failed, retrying", "node", r.Node, "err", err, "retry_in", pause)
				}
				tried.PutFor(name, true, pause)
			}
		}
	}
}

func (l *Leader) lacks(ctx context.Context, name string) (bool, error) {
	state, err := l.State(ctx)
	c, ok := parseName(name)
	if err != nil || !ok || c.Key != KeyName(state.Secret) || !c.Made.After(state.Made) {
		return false, err
	}
	_, err = os.Stat(l.Dir.Path(name))
	return err != nil, nil
}
