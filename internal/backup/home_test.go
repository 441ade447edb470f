package backup

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

type lostChannel struct{ LeaderChannel }

func (lostChannel) PinnedPost(context.Context) (int32, error) { return 0, teleplay.ErrDenied }

func TestBackupsAreSavedAtHome(t *testing.T) {
	for name, change := range map[string]func(*Options){
		"all is well":         func(*Options) {},
		"posting fails":       func(o *Options) { o.Channel.(*memoryChannel).writeErr = teleplay.ErrDenied },
		"the channel is gone": func(o *Options) { o.Channel = lostChannel{o.Channel} },
		"the bot is gone": func(o *Options) {
			o.Now = func(ctx context.Context) (time.Time, error) { <-ctx.Done(); return time.Time{}, ctx.Err() }
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			l, data := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}}), t.TempDir()
			l.addFiles(1)
			k, _ := l.leadWith(t.Context(), func(o *Options) { o.DataDir = data; change(o) })
			home, key := homecopy.In(data), NewKey(testKey.Channel)
			if pass(startPause + checkInterval); len(home.All()) != 1 {
				t.Fatalf("%s: the node has the backups %v, want one", name, home.All())
			}
			check(t, k.ChangeKey(t.Context(), key))
			if pass(2 * checkInterval); len(home.All()) != 1 {
				t.Fatalf("%s: with a new key the node has the backups %v, want one", name, home.All())
			}
			f, err := os.Open(home.Path(home.All()[0].Name))
			check(t, err)
			defer f.Close()
			check(t, Read(f, key, filepath.Join(data, "copy.db")))
		})
	}
}

func TestRefusalGivesABackupAtHomeAndNoFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, data := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}}), t.TempDir()
		k, _ := l.leadWith(t.Context(), func(o *Options) { o.DataDir, o.Channel = data, lostChannel{o.Channel} })
		for files := range 2 {
			k.NoteRefusal()
			pass(time.Second)
			if saved := homecopy.In(data).All(); len(saved) != files || k.Status().Failed {
				t.Errorf("with %d files the node has the backups %v, and the status %+v", files, saved, k.Status())
			}
			l.addFiles(1)
		}
	})
}

func TestBackupIsPostedIfHomeTakesNone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
		k, _ := l.leadWith(t.Context(), func(o *Options) { check(t, os.WriteFile(string(homecopy.In(o.DataDir)), nil, 0o600)) })
		k.CopyNow()
		if pass(time.Second); l.channel.files != 1 || k.Status().Failed {
			t.Errorf("%d copies were posted, and the status is %+v", l.channel.files, k.Status())
		}
	})
}
