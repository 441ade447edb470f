package leader

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
)

func TestMoverWaitsForOtherNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, c := range []struct {
			waited    time.Duration
			inCluster bool
			silent    []inventory.Member
			want      bool
		}{
			{5 * time.Second, false, nil, true},
			{29 * time.Second, true, nil, false},
			{30 * time.Second, true, nil, true},
			{30 * time.Second, true, []inventory.Member{{ID: "attic"}}, false},
		} {
			index := inventory.New(inventory.Options{Members: func() ([]inventory.Member, <-chan struct{}) { return c.silent, nil }})
			home := homeDisks{index: index, started: time.Now().Add(-c.waited), inCluster: c.inCluster}
			if _, complete := home.Nodes(); complete != c.want {
				t.Errorf("%+v: complete is %v", c, complete)
			}
		}
	})
}
