package backup

import (
	"bytes"
	"context"
	"errors"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// fileChannel is a memoryChannel that keeps the files, and whose leader can crash at a write.
type fileChannel struct {
	*memoryChannel
	content map[int32][]byte
	// crashIn counts the moments before and after each write. The leader crashes when it reaches 0.
	crashIn   int
	crash     func()
	deleteErr error
	stuck     int32 // Delete reports this post as gone, but it stays
}

func (c *fileChannel) write(ctx context.Context, f func() error) (err error) {
	moment := func() error {
		if c.crashIn--; c.crashIn == 0 {
			c.crash()
		}
		return ctx.Err()
	}
	if err = moment(); err == nil {
		err = errors.Join(f(), moment())
	}
	return err
}

func (c *fileChannel) WriteText(ctx context.Context, id int32, text string) (post int32, err error) {
	err = c.write(ctx, func() error { post, err = c.memoryChannel.WriteText(ctx, id, text); return err })
	return post, err
}

func (c *fileChannel) WriteFile(ctx context.Context, id int32, caption, name string, content *io.SectionReader) (post int32, err error) {
	err = c.write(ctx, func() error {
		if post, err = c.memoryChannel.WriteFile(ctx, id, caption, name, content); err == nil {
			c.content[post], err = io.ReadAll(content)
		}
		return err
	})
	return post, err
}

func (c *fileChannel) Delete(ctx context.Context, ids []int32) ([]int32, error) {
	for _, id := range ids {
		if c.deleteErr != nil || id == c.stuck {
			continue
		}
		if err := c.write(ctx, func() error { _, err := c.memoryChannel.Delete(ctx, []int32{id}); return err }); err != nil {
			return nil, err
		}
	}
	return ids, c.deleteErr
}

func (c *fileChannel) PostIDBound(context.Context) (int32, error) { return c.last + 300, nil }

// opened returns the posts whose files a key opens, whatever their captions and the list say.
func (c *fileChannel) opened(t *testing.T, key Key) (ids []int32) {
	for _, id := range slices.Sorted(maps.Keys(c.posts)) {
		if Read(bytes.NewReader(c.content[id]), key, filepath.Join(t.TempDir(), "copy.db")) == nil {
			ids = append(ids, id)
		}
	}
	return ids
}

// restore returns the library of the newest copy that Find finds with a key, or nil.
func (c *fileChannel) restore(t *testing.T, key Key) *library {
	copies, list, err := Find(t.Context(), c, key, func(_, _ int32) {})
	if check(t, err); len(copies) == 0 {
		return nil
	}
	dir := t.TempDir()
	check(t, Read(bytes.NewReader(c.content[copies[0].Message]), key, filepath.Join(dir, "copy.db")))
	db, _, err := catalog.OpenCopy(t.Context(), filepath.Join(dir, "copy.db"), catalog.Options{URL: "sqlite:///" + filepath.Join(dir, "teleplay.db")})
	check(t, err)
	t.Cleanup(func() { db.Close() })
	check(t, db.SetBackupPosts(t.Context(), teleplay.BackupPosts{List: list, Copies: idsOf(copies)}))
	return &library{DB: db, t: t, channel: c.memoryChannel}
}

// clone returns another channel with the same posts.
func (c *fileChannel) clone() *fileChannel {
	return &fileChannel{memoryChannel: &memoryChannel{posts: maps.Clone(c.posts), last: c.last}, content: maps.Clone(c.content)}
}

// leadOn is like lead, with all features and this channel.
func (l *library) leadOn(channel LeaderChannel) (k *Scheduler, stop func()) {
	return l.leadWith(l.t.Context(), func(o *Options) { o.Channel, o.Secrets = channel, []string{"JWT_SECRET"} })
}

func (l *library) state() teleplay.BackupState {
	state, err := l.BackupState(l.t.Context())
	check(l.t, err)
	return state
}

// notices counts the notices that contain a text.
func (l *library) notices(text string) (n int) {
	replies, err := l.UnsentReplies(l.t.Context(), 100)
	check(l.t, err)
	for _, r := range replies {
		if r.Chat == admin && strings.Contains(r.Reply.Text, text) {
			n++
		}
	}
	return n
}

// libraryWithCopies returns a stopped library with two copies in its list, and an older one that the list lacks.
func libraryWithCopies(t *testing.T) (*library, *fileChannel) {
	c := &fileChannel{memoryChannel: &memoryChannel{posts: map[int32]teleplay.Post{}}, content: map[int32][]byte{}}
	l := newLibrary(t, c.memoryChannel)
	l.addFiles(1)
	c.last = 1
	k, stop := l.leadOn(c)
	for range 2 {
		k.CopyNow()
		pass(time.Second)
	}
	stop()
	abandoned := c.posts[2]
	abandoned.Message = 1
	c.posts[1], c.content[1] = abandoned, c.content[2]
	c.last += 450
	return l, c
}

var nextKey = Key{testKey.Channel, [16]byte{1}}

// TestCrashDuringKeyChange stops the leader before and after each write to the channel. Then it either starts
// again, or its machine is lost.
func TestCrashDuringKeyChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		first, before := libraryWithCopies(t)
		old := KeyOf(first.state())
		wantDone := func(moment int, l *library, c *fileChannel) {
			t.Helper()
			_, stop := l.leadOn(c)
			pass(time.Second)
			stop()
			if state := l.state(); state.ChangingKey || KeyOf(state) != nextKey || l.notices("JWT_SECRET") != 1 {
				t.Fatalf("moment %d: the state is %+v, with %d notices", moment, state, l.notices("JWT_SECRET"))
			}
			copies, list, err := Find(t.Context(), c, nextKey, func(_, _ int32) { t.Errorf("moment %d: Find must search the channel", moment) })
			if left := c.opened(t, old); len(left) > 0 || len(copies) == 0 || list != first.state().List || err != nil {
				t.Fatalf("moment %d: the old key opens the posts %v; the new one finds %v in the list %d: %v", moment, left, copies, list, err)
			}
		}
		for moment, crashed := 1, true; crashed; moment++ {
			c := before.clone()
			l := c.restore(t, old)
			ctx, crash := context.WithCancel(t.Context())
			k, stop := l.leadWith(ctx, func(o *Options) { o.Channel, o.Secrets = c, []string{"JWT_SECRET"} })
			pass(time.Second)
			c.crashIn, c.crash = moment, crash
			check(t, k.ChangeKey(t.Context(), nextKey))
			pass(time.Second)
			crashed, c.crashIn = ctx.Err() != nil, 0
			if stop(); !crashed && moment < 12 {
				t.Fatalf("the change has only %d moments", moment)
			}
			if lost := c.clone(); len(lost.opened(t, nextKey)) > 0 {
				wantDone(moment, lost.restore(t, nextKey), lost)
			} else if has, _, _ := HasBackups(t.Context(), lost); !has || len(lost.opened(t, old)) != 3 || KeyOf(lost.restore(t, old).state()) != old {
				t.Fatalf("moment %d: the new key has no copy, and the old one has lost some", moment)
			}
			wantDone(moment, l, c)
		}
	})
}

func TestKeyChangeThatFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, c := libraryWithCopies(t)
		old := KeyOf(l.state())
		k, _ := l.leadOn(c)
		pass(time.Second)
		c.writeErr, c.stuck = errTelegramWait.After(time.Hour), 1
		check(t, k.ChangeKey(t.Context(), nextKey))
		want := func(when string, opened int, cause string) {
			t.Helper()
			status, left := k.Status(), c.opened(t, old)
			if got := status.Cause + status.OldKeyCause; len(left) != opened || !strings.Contains(got, cause) ||
				(cause == "") != (got == "") || l.state().ChangingKey != (opened > 0) {
				t.Fatalf("%s: the old key opens the posts %v, and the status is %+v", when, left, status)
			}
		}
		pass(time.Second)
		c.writeErr = nil
		k.CopyNow()
		pass(59 * time.Minute)
		want("during a flood wait", 3, "a wait of 1h0m0s")
		c.deleteErr = teleplay.ErrDenied
		pass(2 * time.Minute)
		want("without the right to delete", 3, "denied")
		c.deleteErr = nil
		pass(retryPause)
		want("with a post that cannot be changed", 1, "delete them yourself: https://t.me/c/")
		c.memoryChannel.Delete(t.Context(), []int32{1})
		pass(retryPause)
		want("when the owner has deleted it", 0, "")
		for _, key := range []Key{old, NewKey(old.Channel - 1)} {
			if err := k.ChangeKey(t.Context(), key); !errors.Is(err, teleplay.ErrInvalid) {
				t.Errorf("ChangeKey with a former key or one of another channel returns %v", err)
			}
		}
		if check(t, k.ChangeKey(t.Context(), nextKey)); l.state().ChangingKey {
			t.Error("a repeated call has begun another change")
		}
	})
}

// TestKeyChangesInALongChannel changes the key twice. The second change is refused until the first one is complete.
func TestKeyChangesInALongChannel(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, c := libraryWithCopies(t)
		c.last = 5 * searchRequests * postsPerRequest / 2
		keys := []Key{KeyOf(l.state()), nextKey, {testKey.Channel, [16]byte{2}}}
		k, _ := l.leadOn(c)
		check(t, k.ChangeKey(t.Context(), keys[1]))
		for _, when := range []string{"at once", "during the search"} {
			if err := k.ChangeKey(t.Context(), keys[2]); !errors.Is(err, teleplay.ErrConflict) {
				t.Fatalf("a second change %s returns %v", when, err)
			}
			if pass(time.Second); !l.state().ChangingKey || !slices.Equal(c.opened(t, keys[0]), []int32{1}) {
				t.Fatalf("after the first step, the first key opens the posts %v", c.opened(t, keys[0]))
			}
		}
		pass(2 * checkInterval)
		check(t, k.ChangeKey(t.Context(), keys[2]))
		if check(t, l.RetireKeys(t.Context(), 1, []int64{admin}, "too early")); l.notices("too early") > 0 {
			t.Error("the end of a change is announced while a former key opens copies")
		}
		pass(3 * checkInterval)
		if l.state().ChangingKey || len(c.opened(t, keys[0]))+len(c.opened(t, keys[1])) > 0 || c.restore(t, keys[2]) == nil {
			t.Errorf("the state is %+v, and the channel has %v", l.state(), c.posts)
		}
	})
}

// slowChannel removes one post for each call of Delete, and then demands a wait.
type slowChannel struct {
	*fileChannel
	wait    time.Duration
	allowed time.Time
}

func (c *slowChannel) Delete(ctx context.Context, ids []int32) (gone []int32, err error) {
	if time.Now().Before(c.allowed) {
		c.allowed = time.Now().Add(time.Hour) // the caller has not obeyed
		return nil, errTelegramWait.After(time.Hour)
	}
	c.allowed = time.Now().Add(c.wait)
	if gone, err = c.fileChannel.Delete(ctx, ids[:1]); len(ids) > 1 {
		return gone, errTelegramWait.After(c.wait)
	}
	c.allowed = time.Time{}
	return gone, err
}

func TestKeyChangeContinuesAfterWaits(t *testing.T) {
	needs.RaceDetector(t)
	for _, wait := range []time.Duration{time.Second, 3 * time.Minute} {
		synctest.Test(t, func(t *testing.T) {
			l, c := libraryWithCopies(t)
			k, _ := l.leadOn(&slowChannel{fileChannel: c, wait: wait})
			pass(time.Second)
			check(t, k.ChangeKey(t.Context(), nextKey))
			if pass(wait / 2); (k.Status().OldKeyCause != "") != (wait > time.Minute) || !l.state().ChangingKey {
				t.Errorf("during a wait of %v the status is %+v", wait, k.Status())
			}
			if pass(wait); l.state().ChangingKey || k.Status().OldKeyCause != "" {
				t.Errorf("after a wait of %v the change is not complete, and the status is %+v", wait, k.Status())
			}
		})
	}
}

func TestShortWaitsHaveAnEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, c := libraryWithCopies(t)
		c.deleteErr = errTelegramWait.After(time.Second)
		k, _ := l.leadOn(refusingChannel{c})
		check(t, k.ChangeKey(t.Context(), nextKey))
		if pass(90 * time.Second); !strings.Contains(k.Status().OldKeyCause, "a wait of 1s") {
			t.Errorf("the status is %+v", k.Status())
		}
	})
}

// refusingChannel deletes nothing.
type refusingChannel struct{ *fileChannel }

func (c refusingChannel) Delete(context.Context, []int32) ([]int32, error) { return nil, c.deleteErr }

// changingCopier changes the key just before it copies the catalog.
type changingCopier struct{ *library }

func (c changingCopier) WriteCopy(ctx context.Context, path string, info teleplay.CopyInfo) error {
	old := KeyOf(c.state())
	return errors.Join(c.ReplaceKey(ctx, old.Secret, nextKey.Secret, old.library()), c.library.WriteCopy(ctx, path, info))
}

func TestOldKeyNeverOpensTheNewOne(t *testing.T) {
	l := newLibrary(t, nil)
	var file bytes.Buffer
	if err := Write(t.Context(), &file, changingCopier{l}, KeyOf(l.state()), teleplay.CopyInfo{}, t.TempDir()); !errors.Is(err, errKeyChanged) ||
		file.Len() > 0 {
		t.Errorf("Write returns %v, and has encrypted %d bytes with the old key", err, file.Len())
	}
}

// TestSecondLeaderWithTheOldKey starts an old machine again after the new one has changed the key.
func TestSecondLeaderWithTheOldKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		oldMachine, c := libraryWithCopies(t)
		old := KeyOf(oldMachine.state())
		k, _ := c.restore(t, old).leadOn(c)
		pass(time.Second)
		check(t, k.ChangeKey(t.Context(), nextKey))
		pass(time.Second)
		late, _ := oldMachine.leadOn(c.memoryChannel)
		pass(time.Hour)
		if a, b := k.Status(), late.Status(); !a.OtherLeader || a.Yielding || !b.Yielding || len(c.posts) != 2 {
			t.Errorf("the leaders have the status %+v and %+v, and the channel has %d posts", a, b, len(c.posts))
		}
		if n := oldMachine.notices("an old recovery key again"); n != 1 || c.restore(t, nextKey) == nil {
			t.Errorf("the old machine has %d notices about its key, want 1; or the new key does not restore", n)
		}
		if err := k.ChangeKey(t.Context(), NewKey(old.Channel)); !errors.Is(err, teleplay.ErrConflict) {
			t.Errorf("ChangeKey with two leaders returns %v", err)
		}
	})
}
