package health

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/ring"
)

// TestIncidents checks that each important change between two observations of the cluster becomes
// an incident, and that only the last 100 incidents are kept.
func TestIncidents(t *testing.T) {
	node := func(name string, state ring.State, share float64) ring.Member {
		return ring.Member{ID: ring.NodeID(name), Name: name, State: state, Share: share}
	}
	var h incidents
	at, total := time.Unix(0, 0), 0
	for i, step := range []struct {
		now  observation
		want []string
	}{
		{observation{members: []ring.Member{node("nas", ring.Alive, 0)}, unusable: map[int64]bool{7: false}}, []string{"node: nas is running."}},
		{observation{members: []ring.Member{node("nas", ring.Alive, 1)}, leader: currentLeader{"nas", 3}},
			[]string{"leader: nas leads now.", "ring: Nodes that store files: nas."}},
		{observation{members: []ring.Member{
			node("attic", ring.Warming, 0.1), node("nas", ring.Alive, 0.9),
		}, leader: currentLeader{"nas", 3}, unusable: map[int64]bool{7: true}},
			[]string{"node: attic is running.", "ring: Nodes that store files: attic, nas.", "bot: Bot 7 cannot be used."}},
		{observation{members: []ring.Member{
			node("attic", ring.Alive, 0.5), node("nas", ring.Alive, 0.5),
		}, leader: currentLeader{"nas", 3}, unusable: map[int64]bool{7: true}}, nil},
		{observation{members: []ring.Member{
			node("attic", ring.Suspect, 0.5), node("nas", ring.Draining, 0.5),
		}, leader: currentLeader{"attic", 4}, unusable: map[int64]bool{7: false}},
			[]string{"node: attic does not answer pings.", "node: nas is stopping.", "leader: attic leads now.", "bot: Bot 7 can be used again."}},
		{observation{members: []ring.Member{node("attic", ring.Alive, 0), node("nas", ring.Gone, 0)}},
			[]string{"node: attic answers pings again.", "node: nas is gone.", "leader: No node leads.", "ring: Nodes that store files: none."}},
	} {
		at = at.Add(time.Second)
		h.update(step.now, at)
		var got []string
		for _, e := range h.list() {
			if e.At.Equal(at) {
				got = append(got, e.Kind+": "+e.Text)
			}
		}
		slices.Reverse(got)
		if diff := cmp.Diff(step.want, got); diff != "" {
			t.Errorf("incidents after observation %d (-want +got)\n%s", i, diff)
		}
		total += len(got)
	}
	if n := len(h.list()); n != total {
		t.Errorf("%d incidents are kept, want %d", n, total)
	}
	for epoch := range uint64(maxIncidents + 50) {
		h.update(observation{leader: currentLeader{fmt.Sprint("n", epoch), 10 + epoch}}, at)
	}
	list := h.list()
	if last := fmt.Sprintf("n%d leads now.", maxIncidents+49); len(list) != maxIncidents || list[0].Text != last {
		t.Errorf("%d incidents are kept, the newest: %s", len(list), list[0].Text)
	}
}
