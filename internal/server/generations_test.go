package server

import (
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/backup"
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

func TestNoTrashExpiresBeforeTheListIsRead(t *testing.T) {
	l := &LeaderTasks{Backups: backup.NewScheduler(backup.Options{})} // it has no bot, so asking for Telegram's time would panic
	if now := l.trustedTime(); !now.IsZero() {
		t.Errorf("the catalog gets the time %v", now)
	}
}
