package machines_test

import (
	"context"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/cluster/machines/machinestest"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// leavingNode has 300 kept posts. Those that Telegram does not confirm belong to one file.
type leavingNode struct {
	machines.Catalog
	answers     func(question int) error // of Telegram
	onCopy      func(*leavingNode) error
	off         bool
	asked, held int
	removed     bool
}

func (n *leavingNode) Answers(string) bool { return !n.off }

func (*leavingNode) KeptOnlyOn(string) []posts.Key { return make([]posts.Key, 300) }

func (n *leavingNode) Evacuate(context.Context, string, teleplay.File) (bool, error) {
	if n.onCopy != nil {
		return true, n.onCopy(n)
	}
	return true, nil
}

func (n *leavingNode) releasable(_ context.Context, keys []posts.Key) ([]posts.Key, error) {
	n.asked++
	return keys, n.answers(n.asked)
}

func (n *leavingNode) irreplaceable(_ context.Context, _ int32, held []posts.Key) ([]teleplay.File, error) {
	n.held += len(held)
	return make([]teleplay.File, min(len(held), 1)), nil
}

func (n *leavingNode) AddRemoved(context.Context, machines.Removed) error {
	n.removed = true
	return nil
}

func (*leavingNode) Removed(context.Context) ([]machines.Removed, error)            { return nil, nil }
func (*leavingNode) OpenInvitations(context.Context) ([]machines.Invitation, error) { return nil, nil }

func (*leavingNode) Admit(context.Context, []string, []string) error { return nil }

func (*leavingNode) UndoReaddressings(context.Context, func([]machines.Readdressing) error) error {
	return nil
}

func TestRemoval(t *testing.T) {
	fine, down := func(int) error { return nil }, func(int) error { return teleplay.ErrUnavailable }
	flood := func(d time.Duration) func(int) error {
		return func(question int) error {
			return map[int]error{2: teleplay.Fail(teleplay.ErrUnavailable, "", "").After(d)}[question]
		}
	}
	dies, fails := func(n *leavingNode) error { n.off = true; return nil }, func(*leavingNode) error { return teleplay.ErrUnavailable }
	for name, c := range map[string]struct {
		node        leavingNode
		consent     machines.Consent
		want        machines.RemovalState
		asked, held int
	}{
		"a flood wait":        {leavingNode{answers: flood(time.Minute)}, machines.Consent{}, machines.Done, 4, 0},
		"one of a day":        {leavingNode{answers: flood(24 * time.Hour)}, machines.Consent{}, machines.Done, 2, 200},
		"Telegram is down":    {leavingNode{answers: down}, machines.Consent{}, machines.Done, 9, 300},
		"the node is off":     {leavingNode{answers: fine, off: true}, machines.Consent{}, machines.WouldLose, 3, 0},
		"that is accepted":    {leavingNode{answers: fine, off: true}, machines.Consent{Silent: true}, machines.Done, 3, 0},
		"it dies meanwhile":   {leavingNode{answers: down, onCopy: dies}, machines.Consent{}, machines.WouldLose, 9, 300},
		"a copy does not end": {leavingNode{answers: down, onCopy: fails}, machines.Consent{MayLose: 1}, machines.Failed, 9, 300},
	} {
		synctest.Test(t, func(t *testing.T) {
			n := &c.node
			s := machines.New(machines.Options{
				Cluster: machinestest.New(), Catalog: n, Disks: n, Releasable: n.releasable, Irreplaceable: n.irreplaceable,
				Log: slog.New(slog.DiscardHandler),
			})
			check.Error(t, s.Remove(1, "nas", c.consent), teleplay.ErrConflict, "")
			check.OK(t, s.Remove(1, "pi", c.consent))
			ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
			defer cancel()
			s.Run(ctx)
			state := check.Must(s.Overview(ctx, 1))(t).Removal.State
			check.Equal(t, []any{name, state, n.removed, n.asked, n.held}, []any{name, c.want, c.want == machines.Done, c.asked, c.held})
			n.off = false
			check.Equal(t, []any{name, check.Must(s.Overview(ctx, 1))(t).Removal == nil}, []any{name, c.want == machines.WouldLose})
		})
	}
}
