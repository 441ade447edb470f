package backup

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// memoryChannel is a Channel for tests that last for hours of a simulated clock. The tests in cmd/teleplay
// use the fake Telegram.
type memoryChannel struct {
	mu        sync.Mutex
	posts     map[int32]teleplay.Post
	last      int32
	files     int           // how many files were written
	writeErr  error         // the error of WriteFile
	writeTime time.Duration // how long WriteFile takes
	noEdits   bool          // WriteFile refuses to edit posts
	chat      []teleplay.ChatMessage
}

func (c *memoryChannel) Posts(_ context.Context, ids []int32) (posts []teleplay.Post, _ error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, id := range ids {
		if p, ok := c.posts[id]; ok {
			posts = append(posts, p)
		}
	}
	return posts, nil
}

func (c *memoryChannel) PinnedPost(context.Context) (newest int32, _ error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for id, p := range c.posts {
		if p.Pinned {
			newest = max(newest, id)
		}
	}
	return newest, nil
}

func (c *memoryChannel) PostIDBound(context.Context) (int32, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.last, nil
}

func (c *memoryChannel) CheckUnmoved(context.Context, int64) error { return nil }

func (c *memoryChannel) ChatMessages(_ context.Context, _ int32, f func(teleplay.ChatMessage)) error {
	for _, m := range c.chat {
		f(m)
	}
	return nil
}

func (c *memoryChannel) change(id int32, f func(*teleplay.Post)) (int32, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	p, ok := c.posts[id]
	if id == 0 {
		c.last++
		p.Message = c.last
	} else if !ok {
		return 0, teleplay.ErrNotFound
	}
	f(&p)
	c.posts[p.Message] = p
	return p.Message, nil
}

func (c *memoryChannel) Pin(_ context.Context, id int32) error {
	_, err := c.change(id, func(p *teleplay.Post) { p.Pinned = true })
	return err
}

func (c *memoryChannel) WriteText(_ context.Context, id int32, text string) (int32, error) {
	return c.change(id, func(p *teleplay.Post) { p.Text = text })
}

func (c *memoryChannel) WriteFile(_ context.Context, id int32, caption, _ string, content *io.SectionReader) (int32, error) {
	time.Sleep(c.writeTime) // simulated time, in synctest
	passes.Load()
	if c.noEdits && id != 0 {
		return 0, teleplay.ErrInvalid
	}
	if c.writeErr != nil {
		return 0, c.writeErr
	}
	return c.change(id, func(p *teleplay.Post) {
		p.Text, p.Media, c.files = caption, &teleplay.Media{Size: content.Size()}, c.files+1
	})
}

func (c *memoryChannel) Delete(_ context.Context, ids []int32) ([]int32, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, id := range ids {
		delete(c.posts, id)
	}
	return ids, nil
}

// library is a real catalog with a memoryChannel.
type library struct {
	*catalog.DB
	t       *testing.T
	channel *memoryChannel
	files   int32
}

const admin = 1001

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newLibrary(t *testing.T, channel *memoryChannel) *library {
	url, err := sqlitetest.Create(t.TempDir())
	check(t, err)
	db, err := catalog.Open(t.Context(), catalog.Options{URL: url})
	check(t, err)
	t.Cleanup(func() { db.Close() })
	check(t, db.Bind(t.Context(), 1, testKey.Channel, nil))
	return &library{DB: db, t: t, channel: channel}
}

func (l *library) addFiles(n int) {
	user, err := l.SaveUser(l.t.Context(), teleplay.Person{ID: admin})
	check(l.t, err)
	for range n {
		l.files++
		_, err := l.AddFile(l.t.Context(),
			teleplay.Upload{File: teleplay.File{User: user.ID, Message: 1000 + l.files, Name: "a", Kind: teleplay.Video}, Chat: admin, Source: l.files})
		check(l.t, err)
	}
}

// lead runs a Scheduler until stop is called or the test ends.
func (l *library) lead() (k *Scheduler, stop func()) {
	return l.leadWith(l.t.Context(), func(*Options) {})
}

func (l *library) options(change func(*Options)) Options {
	o := Options{
		Channel: l.channel, Catalog: l, DataDir: l.t.TempDir(), Node: "nas", Log: slog.New(slog.DiscardHandler),
		Admins: func(context.Context) ([]int64, error) { return []int64{admin}, nil },
		Now:    func(context.Context) (time.Time, error) { passes.Load(); return time.Now(), nil },
	}
	change(&o)
	return o
}

// leadWith is like lead with changed options. The Scheduler also stops when ctx ends.
func (l *library) leadWith(ctx context.Context, change func(*Options)) (k *Scheduler, stop func()) {
	k = NewScheduler(l.options(change))
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() { _ = k.Run(ctx) })
	stop = func() { cancel(); running.Wait() }
	l.t.Cleanup(stop)
	return k, stop
}

func (l *library) find() (copies []Copy, list int32) {
	state, err := l.BackupState(l.t.Context())
	check(l.t, err)
	copies, list, err = Find(l.t.Context(), l.channel, KeyOf(state), func(_, _ int32) {})
	check(l.t, err)
	return copies, list
}

// passes shows the race detector that a Scheduler, when it wakes up, comes after everything that the test
// has done before it called pass. The simulated clock guarantees that order, but the detector does not see it.
var passes atomic.Int64

// pass lets the simulated time of synctest pass; the test does not really wait.
func pass(d time.Duration) {
	passes.Add(1)
	time.Sleep(d)
	synctest.Wait()
}

func TestWhenCopiesAreMade(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pass(time.Until(lastNight(time.Now()).AddDate(0, 0, 1).Add(18 * time.Hour))) // the test begins at 21:00
		l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
		k, _ := l.lead()
		after := func(d time.Duration, want int, why string) {
			t.Helper()
			if pass(d); l.channel.files != want {
				t.Fatalf("%s: %d copies were made, want %d", why, l.channel.files, want)
			}
		}
		if after(time.Hour, 0, "an empty library"); l.channel.last != 0 {
			t.Error("an empty library has made a post")
		}
		l.addFiles(1)
		after(time.Minute, 1, "the first file")
		pass(time.Second)
		l.addFiles(bigChange)
		after(changePause-time.Minute, 1, "a big change soon after a copy")
		after(time.Minute, 2, "a big change")
		l.addFiles(bigChange - 1)
		after(4*time.Hour, 2, "a small change")
		after(time.Hour, 3, "the night")
		l.channel.writeErr = teleplay.ErrUnavailable
		k.CopyNow()
		if after(0, 3, "a failure"); !k.Status().Failed || k.Status().Busy {
			t.Errorf("after a failure the status is %+v", k.Status())
		}
		l.channel.writeErr = nil
		after(retryPause-time.Minute, 3, "soon after a failure")
		if after(2*time.Minute, 4, "the next try"); k.Status() != (Status{Alone: true, NewestPost: 1100}) {
			t.Errorf("after a copy the status is %+v", k.Status())
		}
		copies, _ := l.find()
		l.channel.Delete(t.Context(), []int32{copies[0].Message})
		after(checkInterval, 5, "the newest copy was deleted")
	})
}

func TestListComesBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		channel := &memoryChannel{posts: map[int32]teleplay.Post{}}
		l, other := newLibrary(t, channel), newLibrary(t, channel)
		k, _ := l.lead()
		for range 12 {
			k.CopyNow()
			pass(time.Second)
		}
		copies, list := l.find()
		if len(copies) != 1+dailyCopies || len(channel.posts) != len(copies)+1 {
			t.Fatalf("the channel has %d posts, of which %d are copies", len(channel.posts), len(copies))
		}
		sameCopies := func(when string) {
			t.Helper()
			if now, _ := l.find(); fmt.Sprint(now) != fmt.Sprint(copies) {
				t.Errorf("%s, Find returns %v, want %v", when, now, copies)
			}
		}
		channel.last += 250
		channel.Delete(t.Context(), []int32{list})
		sameCopies("without a list")
		pass(checkInterval)
		if pinned, _ := channel.PinnedPost(t.Context()); pinned <= list {
			t.Errorf("the pinned post is %d, want a new list", pinned)
		}
		second, _ := other.lead()
		second.CopyNow()
		pass(3 * checkInterval)
		sameCopies("after another library has pinned its list")
		if k.Status().OtherLeader || second.Status().OtherLeader {
			t.Error("two libraries in one channel count as two leaders of one")
		}
		channel.noEdits = true
		for range 3 {
			k.CopyNow()
			pass(time.Second)
		}
		if copies, _ = l.find(); len(copies) != 1+dailyCopies || channel.files != 16 {
			t.Fatalf("when posts cannot be edited, %d copies were made and the list has %d", channel.files, len(copies))
		}
	})
}

func TestSecondLeader(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
		first, stop := l.lead()
		first.CopyNow()
		pass(time.Second)
		stop()
		older, stopOlder := l.lead()
		if pass(checkInterval); older.Status().Alone {
			t.Error("a leader may delete files before it could notice a second one")
		}
		if pass(2*checkInterval + time.Second); !older.Status().Alone {
			t.Fatal("the leader before a restart counts as a second leader")
		}
		younger, _ := l.lead()
		for range 10 {
			pass(2 * checkInterval)
			if older.Status() != (Status{OtherLeader: true}) || younger.Status() != (Status{OtherLeader: true, Yielding: true}) {
				t.Fatalf("the older leader has the status %+v, the younger one %+v", older.Status(), younger.Status())
			}
		}
		l.channel.writeTime = 3 * otherLeaderGone
		older.CopyNow()
		if pass(l.channel.writeTime - time.Second); !younger.Status().Yielding {
			t.Error("the younger leader stores files while the older one makes a long backup")
		}
		younger.CopyNow()
		pass(2 * l.channel.writeTime)
		notices, err := l.UnsentReplies(t.Context(), 10)
		if check(t, err); len(notices) != 2 || notices[0].Chat != admin || l.channel.files != 2 {
			t.Errorf("there are %d copies, want 2, and the notices %+v, want one from each leader", l.channel.files, notices)
		}
		stopOlder()
		if pass(otherLeaderGone + 2*checkInterval); younger.Status() != (Status{Alone: true}) {
			t.Errorf("after the older leader has stopped, the younger one has the status %+v", younger.Status())
		}
	})
}
