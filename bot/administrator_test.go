package bot_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// createdBy gives the bot no settings about people, and a storage channel whose creator comes from a function.
func createdBy(creator func() (int64, error)) func(*options) {
	return func(o *options) {
		o.Allowed = []int64{}
		o.Rand = func(b []byte) { copy(b, strings.Repeat("\xab", len(b))) }
		o.Creator = func(context.Context) (teleplay.Person, error) {
			id, err := creator()
			return person(id), err
		}
	}
}

const loggedCode = "abab-abab-abab-abab"

func TestCreatorIsTheAdministrator(t *testing.T) {
	var calls atomic.Int64
	withBot(t, func(t *testing.T, h *testBot) {
		check.Equal(t, []bool{h.isServed(carol), h.isServed(ann)}, []bool{false, true})
		h.wantText(h.say(ann, "/people"), "Nobody has asked", "administrators: 777000001")
		h.wantText(h.say(carol, "/start"), "This library is private")
		h.tap(ann, h.telegram.last(t, ann).m, "Allow")
		h.press(ann, "removeperson:"+id(h.request(ann).ID))

		h.stop()
		h.run()
		check.Equal(t, []any{h.isServed(ann), h.isServed(bob), h.isServed(carol), calls.Load()}, []any{true, false, true, int64(1)})
	}, createdBy(func() (int64, error) { return ann + calls.Add(1) - 1, nil }))
}

func TestNobodyEntersWhileTelegramNamesNoCreator(t *testing.T) {
	var answers atomic.Bool
	withBot(t, func(t *testing.T, h *testBot) {
		h.wantText(h.say(carol, "/start"), "This library is private")
		h.wantText(h.say(ann, "/start"), "This library is private")
		h.receive(teleplay.Update{From: person(carol), Message: int32(h.pts + 1), Text: loggedCode})
		check.Equal(t, []bool{h.isServed(carol), h.isServed(ann)}, []bool{false, false})

		answers.Store(true)
		h.waitIdle()
		h.wantText(teleplay.Outgoing{Text: strings.Join(h.telegram.texts(ann), "\n")}, "You may now use this library", "wants to join")
		check.Equal(t, []bool{h.isServed(carol), h.isServed(ann)}, []bool{false, true})
	}, createdBy(func() (int64, error) {
		if answers.Load() {
			return ann, nil
		}
		return 0, teleplay.ErrUnavailable
	}))
}

func TestCodeChoosesTheAdministratorOfALostChannel(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.wantText(h.say(carol, "/start"), "no administrator yet")
		h.receive(teleplay.Update{From: person(ann), Message: int32(h.pts + 1), Text: loggedCode})
		check.Equal(t, []bool{h.isServed(carol), h.isServed(ann)}, []bool{false, true})
	}, createdBy(func() (int64, error) { return 0, attach.ErrNoAccess }))
}

func TestCodeChoosesTheAdministrator(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.idleTime = time.Second
		h.wantText(h.say(carol, "/start"), "This library is private", "no administrator yet")
		for range 5 {
			h.wantText(h.say(carol, "0000-0000-0000-0000"), "This code is wrong")
		}
		h.receive(teleplay.Update{From: person(carol), Message: int32(h.pts + 1), Text: loggedCode})
		check.Equal(t, h.isServed(carol), false)

		h.receive(teleplay.Update{From: person(bob), Message: int32(h.pts + 1), Text: "code=" + strings.ToUpper(loggedCode)})
		h.wantText(teleplay.Outgoing{Text: strings.Join(h.telegram.texts(bob), "\n")}, "You are now the administrator", "wants to join")
		h.receive(teleplay.Update{From: person(ann), Message: int32(h.pts + 1), Text: loggedCode})
		check.Equal(t, []bool{h.isServed(ann), h.isServed(bob), h.isServed(carol)}, []bool{false, true, false})
	}, createdBy(func() (int64, error) { return 0, nil }))
}

func TestCreatorIsNoAdministratorBesideAList(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		check.Equal(t, h.isServed(ann), false)
		h.wantText(h.say(bob, "/people"), "Nobody has asked")
	}, createdBy(func() (int64, error) { return ann, nil }), func(o *options) { o.Allowed = []int64{bob} })
}
