package follow_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/attach/follow"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestScanContinuesAfterAFloodWaitAndARestart(t *testing.T) {
	run(t, func(f *fixture) {
		must(f.db.SaveUser(f.ctx, teleplay.Person{ID: f.ann.TelegramID, Language: "ru"}))(f)
		animation := film("wave.mp4")
		animation.Media.Kind = teleplay.MediaAnimation
		f.films.post(film("first.mkv"), teleplay.Update{}, animation, file("empty.mkv", 0, ""))
		f.films.skipTo(3900)
		f.films.post(film("last.mkv"))
		c := f.attach(f.films)
		f.wantState(c, attach.Scanning)

		f.tg.set(func() { f.tg.flood = time.Minute })
		pass(time.Second)
		calls := len(f.tg.times("Posts"))
		f.restartAfter(0)
		f.films.post(film("new.mkv"))
		f.wantCandidates(f.ann, "Storage")
		pass(59 * time.Second)
		f.equal(len(f.tg.times("Posts")), calls)
		f.wantFiles("first.mkv", "new.mkv")

		pass(20 * time.Second)
		f.wantState(c, attach.Ready)
		f.wantFiles("first.mkv", "last.mkv", "new.mkv")
		f.equal(len(f.tg.times("Posts")), 20+1)
		f.equal(f.files()[0].Created, postDate)

		f.rescan(c)
		f.wantState(c, attach.Scanning)
		pass(20 * time.Second)
		replies := must(f.db.UnsentReplies(f.ctx, 9))(f)
		f.equal(len(replies), 1)
		f.equal(replies[0].Reply.Text, "Films: 3 in ru")
	})
}

func TestNewPostsArriveDuringLongScans(t *testing.T) {
	needs.RaceDetector(t)
	run(t, func(f *fixture) {
		channels := []*channel{f.films, f.newChannel("B"), f.newChannel("C")}
		for _, c := range channels {
			c.skipTo(10_000)
			f.attach(c)
		}
		for _, c := range channels {
			c.post(film(c.Title + ".mkv"))
		}
		pass(2 * time.Second)
		f.wantFiles("B.mkv", "C.mkv", "Films.mkv")
		times := f.tg.times("Posts")
		for i := 1; i < len(times); i++ {
			f.equal(times[i].Sub(times[i-1]), time.Second)
		}
	})
}

func TestStorageChannel(t *testing.T) {
	run(t, func(f *fixture) {
		note, _ := teleplay.PostNote{Sender: 1, Owner: 1, Document: 5}.Caption("")
		f.storage.post(file("uncommitted.mkv", 5, note), file("check.bin", 6, teleplay.LiveCheckHeading), film("by hand.mkv"))
		f.storage.skipTo(500)
		f.storage.post(film("later.mkv"))
		f.tg.flood = time.Minute
		f.equal(must(follow.Count(f.ctx, f.tg, f.storage.id, nil))(f), 2)
		times := f.tg.times("Posts")
		f.equal([]any{len(times), times[3].Sub(times[0])}, []any{4, 62 * time.Second})

		f.films.post(file("forwarded.mkv", 5, note))
		f.attach(f.storage)
		f.attach(f.films)
		f.wantFiles("by hand.mkv", "forwarded.mkv", "later.mkv")
	})
}

func TestAScanThatKeepsFailingIsAProblem(t *testing.T) {
	run(t, func(f *fixture) {
		f.films.fail("Posts", teleplay.ErrInvalid)
		c := f.attach(f.films)
		f.wantProblem(c, "")
		pass(2 * time.Minute)
		f.wantProblem(c, attach.ScanFailing)
		f.films.fail("", nil)
		pass(time.Minute)
		f.wantProblem(c, "")
		f.wantState(c, attach.Ready)
	})
}

func TestAScanSkipsNoReadablePost(t *testing.T) {
	for name, test := range map[string]struct{ other, outOfReach int32 }{
		"a million ids": {1_010_000, 10_000}, "many edits": {600_000, 0},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(f *fixture) {
				f.films.edit(test.outOfReach+300, film("oldest.mkv"))
				f.films.edit(test.other, film("newest.mkv"))
				f.films.log = make([]int32, 1_010_000)
				c := f.attach(f.films)
				f.wantFiles("oldest.mkv")
				f.films.edit(test.other, film("newest.mkv"))
				pass(soon)
				f.restartAfter(0)
				f.equal(must(f.Channel(f.ctx, f.ann, c.ID))(f).OutOfReach, test.outOfReach)
			})
		})
	}
}
