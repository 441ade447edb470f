package backup

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestHasBackups(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		channel := &memoryChannel{posts: map[int32]teleplay.Post{}}
		want := func(when string, made time.Time) {
			t.Helper()
			last := channel.last
			has, newest, err := HasBackups(t.Context(), channel)
			if err != nil || has == made.IsZero() || !newest.Equal(made) || channel.last != last {
				t.Errorf("%s: HasBackups returns %v, %v, %v and makes %d posts; want the time %v", when, has, newest, err, channel.last-last, made)
			}
		}
		want("in an empty channel", time.Time{})
		note, _ := channel.WriteText(t.Context(), 0, "Our films")
		check(t, channel.Pin(t.Context(), note))
		want("with a pinned note", time.Time{})
		l := newLibrary(t, channel)
		k, stop := l.lead()
		for range 2 {
			k.CopyNow()
			pass(time.Second)
		}
		stop()
		copies, _ := l.find()
		for _, c := range copies {
			want("with copies", c.Made)
			channel.Delete(t.Context(), []int32{c.Message})
		}
		want("when the copies are deleted", time.Time{})
	})
}
