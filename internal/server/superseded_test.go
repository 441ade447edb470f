package server

import (
	"testing"

	"github.com/teleplay/teleplay/catalog"
)

func TestAStandbyReturnsWhenItsDatabaseIsCurrentAgain(t *testing.T) {
	const latest = 5000
	for _, test := range []struct {
		database catalog.Checkup
		want     bool
	}{
		{catalog.Checkup{}, false},
		{catalog.Checkup{InUse: true, Generation: 4000}, false},
		{catalog.Checkup{InUse: true, Generation: 6000, Provisional: true}, false},
		{catalog.Checkup{InUse: true, Generation: 7000}, true},
	} {
		if got := isLedAgain(test.database, latest); got != test.want {
			t.Errorf("isLedAgain(%+v) = %v", test.database, got)
		}
	}
}
