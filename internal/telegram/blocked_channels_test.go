package telegram_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestABlockedChannelRefusesTheBots(t *testing.T) {
	for shows, want := range map[string]attach.Loss{"channel": attach.BlockedFor("Copyright."), "frozen": {}} {
		inBubble(t, fake.Options{Bots: 3}, func(t *testing.T, w *testTelegram) {
			var l attachedLibrary
			p, reader, other := w.connectedPool(2, l.setOptions), w.channelReader(), w.newChannel(0, 1, 2)
			for c, film := range map[testChannel]teleplay.Segment{w.storageChannel(): w.storedSegment(), other: l.add(other, -1, 1)} {
				c.control("PUT", "/block", jsonObject{"platform": "ios"})
				wantRead(t, p, film, "")

				c.control("PUT", "/block", jsonObject{"shows": shows, "reason": "Copyright."})
				wantRead(t, p, film, "channel_unavailable")
				if _, _, err := reader.Posts(t.Context(), c.Peer, []int32{1}); !errors.Is(err, attach.ErrNoAccess) || attach.LossOf(err) != want {
					t.Errorf("%s: reading gave %v, want no access with %+v", shows, err, want)
				}
				if refused := p.BotsWithoutAccess(t.Context(), c.Peer); len(refused) != 2 || l.missing.Load() != 0 {
					t.Errorf("%s: the bots %v are refused and post %d is missing, want both and none", shows, refused, l.missing.Load())
				}

				c.control("DELETE", "/block", nil)
				p.Admitted(t.Context(), c.Peer)
				wantRead(t, p, film, "")
			}
		})
	}
}

func TestDoneAlreadyIsNoAnswerToARead(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		reader, c := w.channelReader(), w.newChannel(0)
		for method, read := range map[string]func() error{
			"channels.getMessages":         func() error { _, _, err := reader.Posts(t.Context(), c.Peer, []int32{1}); return err },
			"updates.getChannelDifference": func() error { _, err := reader.Changes(t.Context(), c.Peer, 1); return err },
			"channels.getChannels":         func() error { _, err := reader.Describe(t.Context(), c.Peer); return err },
			"channels.getParticipant":      func() error { _, err := reader.IsAdmin(t.Context(), c.Peer, w.info.Users[0].ID); return err },
		} {
			for _, message := range []string{"CHAT_NOT_MODIFIED", "MESSAGE_NOT_MODIFIED", "QUERY_ID_INVALID"} {
				w.addFault(jsonObject{"method": method, "count": 0, "do": errorFault(400, message)})
				if err := read(); !errors.Is(err, teleplay.ErrUnavailable) {
					t.Errorf("%s with %s gave %v, want a temporary error", method, message, err)
				}
				w.control("DELETE", "/faults", nil, nil)
			}
		}
	})
}

func TestOneBotsEmptyAnswerEndsNoFilm(t *testing.T) {
	for blind := range 2 {
		inBubble(t, fake.Options{Bots: 3}, func(t *testing.T, w *testTelegram) {
			var l attachedLibrary
			p, bot := w.connectedPool(2, l.setOptions), w.info.Bots[1+blind].ID
			w.storageChannel().control("PUT", "/block", jsonObject{"shows": "empty", "bot": bot})
			start := time.Now()
			for i := range 9 {
				film := w.storedSegment()
				switch i % 3 {
				case 1:
					p.PrefetchReferences([]int32{film.Message})
				case 2:
					if _, err := p.Thumb(t.Context(), film.Message); err != nil {
						t.Error(err)
					}
				}
				for range 5 {
					time.Sleep(time.Second)
					wantRead(t, p, film, "")
				}
			}
			if n := len(w.callsSince("channels.getMessages", bot, start)); n != 9 || l.missing.Load() != 0 {
				t.Errorf("the bot has read %d posts and post %d is missing, want 9 and none", n, l.missing.Load())
			}
			if checks := p.Check(t.Context()); checks[blind].Problem == "" || checks[1-blind].Problem != "" ||
				l.log.count(fmt.Sprint("bot=", bot, " seen_by")) != 1 {
				t.Errorf("the checks %+v and one line of the log must name the bot %d", checks, bot)
			}
		})
	}
}
