package backup

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// With the date of a fast clock, the copy would look newer than all that follow.
func TestACopyAtAnOfflineStopHasTelegramsTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const fastBy = 40 * 24 * time.Hour
		l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
		l.addFiles(1)
		k, stop := l.leadWith(t.Context(), func(o *Options) {
			o.Now = func(context.Context) (time.Time, error) { passes.Load(); return time.Now().Add(-fastBy), nil }
		})
		k.CopyNow()
		pass(time.Minute)
		p, err := l.Apps.AddPassword(t.Context(), teleplay.AppPassword{User: l.owner(), Name: "VLC", Scope: teleplay.ScopePlaylists}, []byte("hash"))
		check(t, err)
		check(t, l.DropAppPassword(t.Context(), l.owner(), p.ID))
		stop()
		k.CopyBeforeStopping(t.Context(), false)
		if made := homecopy.In(k.o.DataDir).Newest(KeyOf(l.state()).library()).Made; time.Since(made) != fastBy {
			t.Errorf("the copy is %v behind the machine's clock, want %v", time.Since(made), fastBy)
		}
	})
}
