package nodes_test

import (
	"context"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/cluster/invitation"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/cluster/machines/machinestest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// The cluster of this test has no sockets, so nothing is sent to its addresses.
func TestAnUnusedInvitationLeavesNoAddress(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		const home, typo, other = "192.168.1.10 192.168.1.11", "192.168.1.99 192.168.1.11", "192.168.1.98 192.168.1.11"
		for steps, want := range map[string]string{
			"typo -typo":                      home,
			"typo expire":                     home,
			"typo plain -typo":                typo,
			"typo plain -typo -plain":         home,
			"plain typo -typo":                home,
			"other typo -typo":                other,
			"other typo -other -typo":         home,
			"other typo -typo -other":         home,
			"typo plain +plain -typo":         typo,
			"typo comes -typo":                typo,
			"house":                           "10.9.0.1 10.9.0.2",
			"house -house":                    home,
			"typo -typo typo +typo expire":    typo,
			"typo other +other expire expire": other,
		} {
			ctx, nodes, made := t.Context(), machinestest.New(), map[string]machines.Invitation{}
			for i, n := range nodes.Nodes {
				a := nodes.Known[n.ID]
				a.VPN = []netip.Addr{netip.AddrFrom4([4]byte{10, 9, 0, byte(1 + i)})}
				nodes.Known[n.ID] = a
			}
			s := nodes.Service(tc.Nodes)
			invite := func(w machines.Wish) machines.Invitation {
				w.ChangeAddresses = true
				return check.Must(s.Invite(ctx, w))(t)
			}
			expire := func() {
				tc.Clock.Advance(24 * time.Hour)
				running, stop := context.WithCancel(ctx)
				defer stop()
				nodes.Service(oneRound{tc.Nodes, stop}).Run(running)
			}
			for step := range strings.FieldsSeq(steps) {
				switch tc.Clock.Advance(time.Second); {
				case step[0] == '-':
					check.OK(t, s.Withdraw(ctx, made[step[1:]].ID))
				case step[0] == '+':
					line := check.Must(invitation.Parse(made[step[1:]].Line))(t)
					check.Must(tc.Nodes.CheckInvitation(ctx, line.Token.Hash(""), true))(t)
				case step == "expire":
					expire()
				case step == "comes":
					nodes.Nodes = append(nodes.Nodes, machines.Machine{ID: "by settings", Running: true})
				default:
					made[step] = invite(map[string]machines.Wish{
						"typo": {Address: "192.168.1.99"}, "other": {Address: "192.168.1.98"}, "house": {Site: "cabin"},
					}[step])
				}
			}
			if got := nodes.Known["nas"].Used.String() + " " + nodes.Known["pi"].Used.String(); got != want {
				t.Errorf("after %q the addresses are %s, want %s", steps, got, want)
			}
			expire()
		}
	})
}

// oneRound stops Service.Run when it has looked at the ended invitations.
type oneRound struct {
	machines.Catalog
	stop func()
}

func (c oneRound) UndoReaddressings(ctx context.Context, undo func([]machines.Readdressing) error) error {
	defer c.stop()
	return c.Catalog.UndoReaddressings(ctx, undo)
}
