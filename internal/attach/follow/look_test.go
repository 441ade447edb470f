package follow_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestChangesWithoutEvents(t *testing.T) {
	run(t, func(f *fixture) {
		c := f.attach(f.films)
		f.films.silent = true
		f.films.skipTo(250) // several pages
		id := f.films.post(film("silent.mkv"))
		pass(time.Minute)
		f.wantFiles("silent.mkv")
		f.equal(len(f.tg.times("Posts")), 1)

		f.films.post(film("too old.mkv"))
		f.films.change(func() { f.films.oldest = int32(len(f.films.log)) })
		pass(3 * time.Minute)
		f.wantFiles("silent.mkv", "too old.mkv")
		f.equal(len(f.tg.times("Posts")), 3)

		f.films.change(func() { delete(f.films.posts, id) }) // as auto-delete does
		f.restartAfter(6 * 24 * time.Hour)
		pass(soon)
		f.wantFiles("silent.mkv", "too old.mkv")
		f.films.fail("Changes", teleplay.ErrUnavailable)
		f.restartAfter(24 * time.Hour)
		pass(15 * time.Second)
		f.equal(must(f.Channel(f.ctx, f.ann, c.ID))(f).Scanned, int32(200)) // the weekly scan crawls
		pass(10 * time.Second)
		f.wantFiles("silent.mkv is missing", "too old.mkv")
		f.wantState(c, attach.Ready)
	})
}

// Each loss changes only the state, which returns by itself together with the posts that were made meanwhile.
func TestLostAccess(t *testing.T) {
	for name, loss := range map[string]struct {
		state attach.State
		set   func(f *fixture, lost bool)
	}{
		"bot":        {attach.NoAccess, func(f *fixture, lost bool) { f.tg.set(func() { f.films.noBot = lost }) }},
		"protection": {attach.Protected, func(f *fixture, lost bool) { f.tg.set(func() { f.films.Protected = lost }) }},
		"role":       {attach.NoAccess, func(f *fixture, _ bool) { f.tg.set(func() { f.films.admins[0] ^= 8 }) }},
		"library": {attach.NoAccess, func(f *fixture, lost bool) {
			f.stop()
			f.options.Allowed = func(account int64) bool { return account == 2 || (account == 1 && !lost) }
			f.start()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(f *fixture) {
				f.films.post(film("a.mkv"))
				c := f.attach(f.films)
				loss.set(f, true)
				f.films.change(func() { f.films.Title = "Secret" })
				f.films.post(film("b.mkv"))
				pass(soon)
				f.wantState(c, loss.state)
				f.rescan(c)
				f.wantState(c, loss.state)
				f.wantFiles("a.mkv")
				f.wantCode(f.db.Channels.Available(f.ctx, f.files()[0]), "channel_unavailable")
				f.equal(must(f.Channel(f.ctx, f.ann, c.ID))(f).Title == "Secret", loss.state == attach.Protected)

				loss.set(f, false)
				pass(time.Minute)
				f.wantState(c, attach.Ready)
				f.wantFiles("a.mkv", "b.mkv")
				f.ok(f.db.Channels.Available(f.ctx, f.files()[0]))
			})
		})
	}
}

func TestAnOutageIsNoLoss(t *testing.T) {
	run(t, func(f *fixture) {
		c := f.attach(f.films)
		f.tg.set(func() { f.tg.down = true })
		f.films.post(film("a.mkv"))
		pass(time.Hour)
		f.wantState(c, attach.Ready)
		f.tg.set(func() { f.tg.down = false })
		pass(2 * time.Minute)
		f.wantFiles("a.mkv")
	})
}

func TestPurgingTheFolderDetachesUnlessFilesAreLeft(t *testing.T) {
	run(t, func(f *fixture) {
		f.films.post(film("moved.mkv"), film("stays.mkv"))
		c := f.attach(f.films)
		must(f.db.ChangeFile(f.ctx, f.ann.ID, f.files()[0].ID, teleplay.FileChange{Folder: new(int32)}))(f)
		f.ok(f.db.PurgeFolder(f.ctx, f.ann.ID, c.Folder, nil))
		pass(soon)
		f.wantFiles("moved.mkv")

		f.ok(f.db.TrashFile(f.ctx, f.ann.ID, f.files()[0].ID))
		f.ok(f.db.PurgeFolder(f.ctx, f.ann.ID, must(f.Channel(f.ctx, f.ann, c.ID))(f).Folder, nil))
		pass(soon)
		f.wantFiles()
		calls := len(f.tg.times(""))
		f.films.post(film("new.mkv"))
		pass(time.Hour)
		f.equal(len(f.tg.times("")), calls)
		f.attach(f.films)
		f.wantFiles("moved.mkv", "new.mkv", "stays.mkv")
	})
}

func TestAChannelThatHasLostItsPositionIsScannedAgain(t *testing.T) {
	run(t, func(f *fixture) {
		c := f.attach(f.films)
		f.ok(f.db.Channels.Apply(f.ctx, f.ann.ID, c.ID, attach.Batch{}))
		f.films.post(film("New.mkv"))
		pass(soon)
		f.wantFiles("New.mkv")
	})
}

func (f *fixture) wantProblem(c attach.Channel, want attach.Problem) {
	f.t.Helper()
	f.equal(must(f.Channel(f.ctx, f.ann, c.ID))(f).Problem, want)
	f.equal(f.Failing() == 1, want != "")
}

func TestPushesNeedNoRequestAndLooksAreRare(t *testing.T) {
	run(t, func(f *fixture) {
		f.attach(f.films)
		f.tg.set(func() { f.tg.calls = nil })
		id := f.films.post(film("a.mkv"), film("b.mkv"))
		pass(soon)
		f.films.delete(id)
		pass(soon)
		f.wantFiles("a.mkv", "b.mkv is missing")
		f.equal(len(f.tg.times("")), 0)
		pass(time.Hour)
		f.equal([]int{len(f.tg.times("Changes")), len(f.tg.times("IsAdmin")), len(f.tg.times("Glance"))}, []int{4, 4, 56})

		f.films.skipTo(500) // more pushes than can wait
		f.films.post(film("c.mkv"))
		pass(2 * soon)
		f.wantFiles("a.mkv", "b.mkv is missing", "c.mkv")
	})
}

func TestOnlyAGapThatStaysNeedsARequest(t *testing.T) {
	for name, isLost := range map[string]bool{"overtaken": false, "lost": true} {
		t.Run(name, func(t *testing.T) {
			run(t, func(f *fixture) {
				f.attach(f.films)
				before, deliver := len(f.tg.times("Changes")), f.tg.listener
				var first attach.Event
				f.tg.listener = func(e attach.Event) { first = e }
				f.films.post(film("a.mkv"))
				f.tg.listener = deliver
				f.films.post(film("b.mkv"))
				pass(500 * time.Millisecond)
				if !isLost {
					deliver(first)
				}
				pass(soon)
				f.wantFiles("a.mkv", "b.mkv")
				f.equal(len(f.tg.times("Changes")) > before, isLost)
			})
		})
	}
}

func TestACatchUpFindsNewPostsAndALaterScanTheRest(t *testing.T) {
	run(t, func(f *fixture) {
		id := f.films.post(film("a.mkv"))
		f.films.skipTo(500)
		c := f.attach(f.films)
		f.films.fail("Changes", teleplay.ErrUnavailable)
		f.films.silent = true
		f.films.delete(id)
		f.films.post(film("b.mkv"))
		f.films.silent = false
		f.films.post(film("c.mkv"))
		pass(2 * soon)
		f.wantFiles("a.mkv", "b.mkv", "c.mkv")
		f.equal(must(f.db.Channels.Followed(f.ctx))(f)[0].PTS, int32(len(f.films.log)))
		pass(10 * time.Minute)
		f.wantProblem(c, "")
		f.films.fail("", nil)
		pass(time.Minute + soon)
		f.wantFiles("a.mkv is missing", "b.mkv", "c.mkv")
	})
}

func TestAFloodWaitForRolesStopsOnlyAChannelWhoseRolesHaveChanged(t *testing.T) {
	run(t, func(f *fixture) {
		other := f.newChannel("Other")
		c := f.attach(f.films)
		f.attach(other)
		f.tg.set(func() { f.tg.flood, f.tg.calls = 10*time.Minute, nil })
		f.tg.listener(attach.Event{Channel: f.films.id, Demoted: true})
		pass(soon)
		f.films.post(film("secret.mkv"))
		f.LookAt(other.id)
		other.post(film("a.mkv"))
		pass(soon)
		f.wantFiles("a.mkv")
		pass(2 * time.Minute)
		f.wantProblem(c, attach.NotFollowed)

		f.ok(f.Detach(f.ctx, f.ann, c.ID))
		f.stop()
		other.post(film("b.mkv"))
		f.start()
		pass(3 * time.Minute)
		f.wantFiles("a.mkv", "b.mkv")
		f.equal(len(f.tg.times("IsAdmin")), 1)
	})
}
