package convert

import (
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestUsersGoBeforeGuests(t *testing.T) {
	needs.RaceDetector(t)
	onOneNode(t, func(t *testing.T, n *testNode) {
		guest, owner := n.player("guest", 1, converted), n.player("owner", 2, converted)
		guest.Guest = true
		guest.open(0).play(0, 0)
		waiting, _ := guest.ask(1)
		owner.open(7).play(7, 8)
		if err := <-waiting; !HasCode(err, ErrBusy) {
			t.Errorf("the guest's request has ended with %v", err)
		}
		guest.wantError(1, ErrBusy)
		n.want(1, 0, 7)

		n.Leave("owner")
		guest.play(1, 1)
		n.player("tv", 1, converted).play(1, 1) // a user shares the guest's run
		owner.wantError(9, ErrBusy)
	})
}
