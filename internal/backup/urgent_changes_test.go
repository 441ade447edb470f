package backup

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestUrgentChangeIsSavedWithinMinutes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pass(time.Until(lastNight(time.Now()).AddDate(0, 0, 1).Add(time.Hour)))
		l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
		l.addFiles(1)
		endPassword := func() {
			user, err := l.UserByTelegram(t.Context(), admin)
			check(t, err)
			p, err := l.Apps.AddPassword(t.Context(), teleplay.AppPassword{User: user.ID, Name: "VLC", Scope: teleplay.ScopePlaylists},
				[]byte(time.Now().String()))
			check(t, err)
			check(t, l.DropAppPassword(t.Context(), user.ID, p.ID))
		}
		after := func(d time.Duration, want int, why string) {
			t.Helper()
			if pass(d); l.channel.files != want {
				t.Fatalf("%s: %d copies were made, want %d", why, l.channel.files, want)
			}
		}
		_, stop := l.lead()
		after(startPause, 1, "the first copy")
		endPassword()
		after(urgentPause-time.Minute, 1, "an urgent change soon after a copy")
		after(time.Minute, 2, "an urgent change")
		after(time.Hour, 2, "no further change")
		endPassword()
		stop()
		l.channel.writeTime = 30 * time.Second
		l.lead()
		after(startPause+time.Second, 2, "while a copy is written after a restart")
		endPassword()
		after(time.Minute, 3, "an urgent change before a restart")
		after(urgentPause, 4, "an urgent change during a copy")
	})
}
