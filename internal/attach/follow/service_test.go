package follow_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestOnlyAdministratorsLearnWhyAChannelIsRefused(t *testing.T) {
	run(t, func(f *fixture) {
		try := func(user teleplay.User, id int64) error {
			_, err := f.Attach(f.ctx, user, attach.Request{TelegramID: id})
			return err
		}
		group, protected := f.newChannel("Group"), f.newChannel("Protected")
		group.IsGroup, protected.Protected = true, true
		f.equal(f.attach(f.films).BotsWithoutAccess, []int64{8})
		for c, code := range map[*channel]string{group: "not_a_channel", protected: "channel_protected", f.films: "already_attached"} {
			f.wantCode(try(f.ann, c.id), code)
			f.wantCode(try(f.bob, c.id), "not_channel_admin")
		}
		f.wantCode(try(f.ann, -1_000_000_000_099), "bot_not_in_channel")
		f.wantCode(try(f.ann, -55), "not_a_channel")
	})
}

func (f *fixture) wantCandidates(user teleplay.User, want ...string) {
	f.t.Helper()
	_, candidates, err := f.List(f.ctx, user)
	f.ok(err)
	var titles []string
	for _, c := range candidates {
		titles = append(titles, c.Title)
	}
	f.equal(titles, want)
}

func TestCandidates(t *testing.T) {
	needs.RaceDetector(t)
	run(t, func(f *fixture) {
		group := f.newChannel("Group")
		group.IsGroup = true
		f.newChannel("Of a stranger").addBot(99)
		pass(0)
		f.equal(len(f.tg.times("")), 0)
		for _, c := range []*channel{group, f.films, f.films, f.storage} {
			c.addBot(1)
		}
		pass(0)
		f.equal(len(f.offers), 1)
		f.equal(<-f.offers, "Films")

		f.restartAfter(0)
		calls := len(f.tg.times(""))
		for range 30 {
			f.wantCandidates(f.ann, "Storage", "Films")
			f.wantCandidates(f.bob)
			pass(time.Second)
		}
		f.equal(len(f.tg.times(""))-calls, 3*2+1)

		c := f.attach(f.films)
		f.wantCandidates(f.ann, "Storage")
		f.ok(f.Detach(f.ctx, f.ann, c.ID))
		pass(time.Minute)
		f.tg.set(func() { f.tg.down = true })
		began := time.Now()
		f.wantCandidates(f.ann, "Storage", "Films")
		f.equal(time.Since(began), 2*time.Second)

		f.tg.set(func() { f.tg.down, f.films.admins = false, nil })
		pass(soon)
		f.wantCandidates(f.ann, "Storage")
	})
}
