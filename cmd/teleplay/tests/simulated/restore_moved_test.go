package simulated_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/internal/backup"
)

// TestRestoreFollowsAMove: the key leads to the old channel, which still has its outdated backups.
func TestRestoreFollowsAMove(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newSimulatedLeader(t)
		l.must(l.upload(0, 0, "in the backup.zip", 1))
		key := l.backUp()
		l.must(l.upload(1, 0, "after the backup.zip", 2))
		next := proctest.MakeNextChannel(l.control, l.info.Bots[0].ID)
		l.must(l.SwitchChannel(t.Context(), next.Peer))
		l.wait(30 * time.Second)
		l.must(l.upload(2, 0, "after the move.zip", 3))
		describe := func() []string {
			return (&proctest.BackupFixture{Fixture: &proctest.Fixture{T: t, Data: l.data}}).Rows(
				`SELECT concat_ws(' ', file_name, channel_message_id, channel, message, missing_at)
				FROM files LEFT JOIN post_addresses ON number = channel_message_id ORDER BY 1`)
		}
		want := describe()
		restore := func(wantSwitch bool) {
			t.Helper()
			report := l.restoreOnNewMachine(key)
			if got := describe(); !slices.Equal(got, want) || strings.Contains(report, "channel is now") != wantSwitch {
				t.Fatalf("the files are %q, want %q; the report is: %s", got, want, report)
			}
		}
		l.backUp()
		state, err := l.DB.BackupState(t.Context())
		l.must(err)
		for _, post := range state.Copies {
			l.control("DELETE", fmt.Sprintf("/channels/%d/messages/%d", next.ID, post), nil, nil)
		}
		restore(true)
		l.backUp()
		restore(false)

		l.must(l.Current().Backups.ChangeKey(t.Context(), backup.NewKey(key.Channel)))
		l.wait(3 * time.Minute)
		state, err = l.DB.BackupState(t.Context())
		if s := l.Current().Backups.Status(); err != nil || state.ChangingKey || !s.Alone || !s.OtherLibrary.IsZero() {
			t.Errorf("after a change of the key the status is %+v (%v)", s, err)
		}
		l.stop()
		if report, err := l.tryRestore(key); !errors.Is(err, recovery.ErrNoBackup) {
			t.Errorf("the old key restores the outdated backup of the old channel (%v): %s", err, report)
		}
	})
}
