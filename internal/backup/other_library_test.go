package backup

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestNewLibraryNoticesTheOldOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		old, c := libraryWithCopies(t)
		state, l := old.state(), newLibrary(t, c.memoryChannel)
		for start := range 3 {
			k, stop := l.leadOn(c)
			if pass(time.Second); !k.Status().OtherLibrary.Equal(c.newestOf(t, state)) || l.notices("teleplay restore") != 1 {
				t.Fatalf("start %d: the status is %+v, with %d notices", start, k.Status(), l.notices("teleplay restore"))
			}
			k.CopyNow()
			pass(time.Second)
			stop()
		}
		restored := c.restore(t, KeyOf(state))
		if restored == nil || len(c.opened(t, KeyOf(state))) != 3 {
			t.Fatal("the old library has lost backups")
		}
		k, _ := l.leadOn(c)
		back, stop := restored.leadOn(c.memoryChannel)
		if pass(time.Second); !back.Status().OtherLibrary.IsZero() {
			t.Error("the restored library warns of the newer one")
		}
		stop()
		c.change(state.List, func(p *teleplay.Post) { p.Pinned = false })
		if pass(checkInterval); !k.Status().OtherLibrary.IsZero() || l.state().OtherList != 0 {
			t.Errorf("after the old list was unpinned, the status is %+v", k.Status())
		}
	})
}

func (c *fileChannel) newestOf(t *testing.T, state teleplay.BackupState) time.Time {
	copies, err := readCopies(t.Context(), c, state.Copies, KeyOf(state))
	check(t, err)
	return copies[0].Made
}
