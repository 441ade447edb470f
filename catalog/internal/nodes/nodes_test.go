package nodes_test

import (
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/health/alerts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestMain(m *testing.M) { catalogtest.Main(m) }

func TestInvitations(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx, n, ids := t.Context(), tc.Nodes, map[string]int32{}
		for _, token := range []string{"used", "withdrawn", "expired"} {
			ids[token] = check.Must(n.AddInvitation(ctx, token, "cabin", time.Hour))(t).ID
		}
		var tries sync.WaitGroup
		var accepted atomic.Int32
		for range 4 {
			tries.Go(func() {
				if site, err := n.CheckInvitation(ctx, "used", true); err == nil && site == "cabin" {
					accepted.Add(1)
				}
			})
		}
		tries.Wait()
		check.Equal(t, accepted.Load(), int32(1))
		check.Error(t, n.Withdraw(ctx, ids["used"]), teleplay.ErrNotFound, "")
		check.OK(t, n.Withdraw(ctx, ids["withdrawn"]))
		check.Must(n.CheckInvitation(ctx, "expired", false))(t)
		check.Equal(t, len(check.Must(n.OpenInvitations(ctx))(t)), 1)

		tc.Clock.Advance(time.Hour)
		check.Equal(t, len(check.Must(n.OpenInvitations(ctx))(t)), 0)
		for _, token := range []string{"used", "withdrawn", "expired", "unknown"} {
			if _, err := n.CheckInvitation(ctx, token, true); !errors.Is(err, teleplay.ErrDenied) || !strings.Contains(err.Error(), token) {
				t.Errorf("the %s invitation gives %v", token, err)
			}
		}
	})
}

func TestRemovedNodes(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		removed := machines.Removed{Node: "ABC", Address: "10.0.0.2:7946"}
		for range 2 {
			check.OK(t, tc.Nodes.AddRemoved(t.Context(), removed))
		}
		check.Equal(t, check.Must(tc.Nodes.Removed(t.Context()))(t), []machines.Removed{removed})
	})
}

func TestAlertsAreStoredWithTheirMessages(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx, n := t.Context(), tc.Nodes
		check.Equal(t, check.Must(n.Alerts(ctx))(t), alerts.State{})
		for name, chats := range map[string][]int64{"attic": nil, "cellar": {7, 8}} {
			s := alerts.State{Nodes: map[string]string{"a": name}}
			check.OK(t, n.SetAlerts(ctx, s, chats, teleplay.Outgoing{Text: name}))
			check.Equal(t, check.Must(n.Alerts(ctx))(t), s)
		}
		texts := map[int64]string{}
		for _, owed := range check.Must(tc.UnsentReplies(ctx, 10))(t) {
			texts[owed.Chat] += owed.Reply.Text
		}
		check.Equal(t, texts, map[int64]string{7: "cellar", 8: "cellar"})
	})
}
