package telegram_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// channelReader starts a main bot without a storage channel, as the set-up does.
func (w *testTelegram) channelReader() attach.Telegram {
	o := w.options(w.keys(1))
	o.Channel = 0
	b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
	runInBackground(w.t, "main bot", b.Run)
	return b.Channels()
}

// summaryOf gives the id and the text of each post, and whether it has a file.
func summaryOf(list []teleplay.Post) (s string) {
	for _, p := range list {
		s += fmt.Sprintf("(%d %s %t)", p.Message, p.Text, p.Media != nil)
	}
	return s
}

func TestChannelPostsAndChanges(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		ctx, c, r := t.Context(), w.newChannel(0), w.channelReader()
		film := jsonObject{"media": syntheticFile(1, 100), "text": "film"}
		c.post(film, jsonObject{"media": jsonObject{"kind": "sticker", "source": jsonObject{"seed": 1, "size": 9}}}, film)
		c.control("PATCH", "/messages/3", jsonObject{"text": "Deleted"})
		list, pts, err := r.Posts(ctx, c.Peer, []int32{4, 3, 2, 1})
		if got := summaryOf(list); got != "(1 film true)(2  false)" || pts < 3 {
			t.Fatalf("Posts gave %s, the pts %d and the error %v", got, pts, err)
		}
		w.addFault(jsonObject{"method": "channels.getMessages", "do": errorFault(400, "MESSAGE_IDS_EMPTY")})
		for _, ids := range [][]int32{{50}, nil} {
			if list, again, err := r.Posts(ctx, c.Peer, ids); list != nil || again != pts {
				t.Errorf("the ids %v gave %v, the pts %d and the error %v; want only the pts %d", ids, list, again, err, pts)
			}
		}

		c.post(film, film)
		c.control("PATCH", "/messages/4", jsonObject{"text": "edited"})
		c.control("PATCH", "/messages/1", jsonObject{"text": "Deleted"})
		c.control("DELETE", "/messages/5", nil)
		changes, err := r.Changes(ctx, c.Peer, pts)
		if summaryOf(changes.Posts) != "(4 edited true)" || !slices.Equal(changes.Deleted, []int32{1, 5}) || changes.PTS != pts+5 || changes.More {
			t.Errorf("Changes gave %+v and the error %v", changes, err)
		}
		if none, err := r.Changes(ctx, c.Peer, changes.PTS); none.PTS != changes.PTS || none.More || none.TooLong {
			t.Errorf("without events, Changes gave %+v and the error %v", none, err)
		}
		c.post(slices.Repeat([]jsonObject{{"text": "hello"}}, 201)...)
		if page, err := r.Changes(ctx, c.Peer, changes.PTS); !page.More {
			t.Errorf("Changes gave %d of 201 posts as the last page, and the error %v", len(page.Posts), err)
		}
		w.control("PATCH", "/settings", jsonObject{"channel_reach": 5}, nil)
		for _, from := range []int32{pts, 0, 1_000_000} {
			if changes, err := r.Changes(ctx, c.Peer, from); !changes.TooLong {
				t.Errorf("from the pts %d, Changes gave %+v and the error %v; want TooLong", from, changes, err)
			}
		}
	})
}

func TestChannelDescriptionAndAccess(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		ctx, group, r := t.Context(), testChannel{w: w}, w.channelReader()
		w.control("POST", "/channels", jsonObject{"title": "Club", "kind": "supergroup", "protected": true}, &group)
		for _, channel := range []int64{group.Peer, group.Peer - 99, 7} {
			var errs [4]error
			_, errs[0] = r.Describe(ctx, channel)
			_, errs[1] = r.IsAdmin(ctx, channel, w.info.Users[0].ID)
			_, _, errs[2] = r.Posts(ctx, channel, []int32{1})
			_, errs[3] = r.Changes(ctx, channel, 1)
			if slices.ContainsFunc(errs[:], func(err error) bool { return !errors.Is(err, attach.ErrNoAccess) }) {
				t.Errorf("the channel %d gave the errors %v, want ErrNoAccess", channel, errs)
			}
		}
		group.setRole(w.info.Bots[0].ID, "admin")
		for _, message := range []string{"CHANNEL_PUBLIC_GROUP_NA", "USER_BANNED_IN_CHANNEL"} {
			w.addFault(jsonObject{"method": "updates.getChannelDifference", "do": errorFault(400, message)})
			if _, err := r.Changes(ctx, group.Peer, 1); !errors.Is(err, attach.ErrNoAccess) {
				t.Errorf("%s gave the error %v, want ErrNoAccess", message, err)
			}
		}
		if d, err := r.Describe(ctx, group.Peer); d != (attach.Description{Title: "Club", IsGroup: true, Protected: true}) {
			t.Errorf("Describe gave %+v and the error %v", d, err)
		}
	})
}

// The bot has just started, so it knows no access hash.
func TestChannelAdministrators(t *testing.T) {
	for _, wrote := range []bool{true, false} {
		inBubble(t, fake.Options{Bots: 1, Users: 4}, func(t *testing.T, w *testTelegram) {
			c, people := w.newChannel(0), w.info.Users // the owner, an administrator, a subscriber and a stranger
			c.setRole(people[1].ID, "admin")
			c.setRole(people[2].ID, "member")
			for _, p := range people {
				if wrote {
					w.control("POST", fmt.Sprintf("/users/%d/chats/%d/messages", p.ID, w.info.Bots[0].ID), jsonObject{"text": "hello"}, nil)
				}
			}
			r := w.channelReader()
			for _, refusal := range []string{"", "PARTICIPANT_ID_INVALID", "PEER_ID_INVALID"} {
				for i, p := range people {
					if refusal != "" {
						w.addFault(jsonObject{"method": "channels.getParticipant", "do": errorFault(400, refusal)})
					}
					if admin, err := r.IsAdmin(t.Context(), c.Peer, p.ID); admin != (i < 2) || err != nil {
						t.Errorf("person %d (has written: %t, refusal %q): IsAdmin gave %t and the error %v", i, wrote, refusal, admin, err)
					}
				}
			}
		})
	}
}

func TestChannelEvents(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 1, Users: 3}, func(t *testing.T, w *testTelegram) {
		w.userSends(jsonObject{"text": "hello"})
		b, stop := w.runMainBot(fixedState{})
		events := make(chan attach.Event, 10)
		listener := func(e attach.Event) { events <- e }
		b.Channels().Listen(listener)
		time.Sleep(time.Second)
		mark := (<-b.Updates()).Mark
		c, owner := w.newChannel(0), w.info.Users[0].ID
		want := func(after string, addedBy int64, removed bool) {
			t.Helper()
			time.Sleep(time.Second)
			if len(events) != 1 {
				t.Fatalf("%d events came after %s, want 1", len(events), after)
			}
			if e := <-events; e.Channel != c.Peer || e.AddedBy.ID != addedBy || e.Removed != removed || (addedBy != 0 && e.Title != "Classics") {
				t.Errorf("the event after %s is %+v", after, e)
			}
		}
		want("adding the bot", owner, false)
		admin, subscriber := w.info.Users[1].ID, w.info.Users[2].ID
		c.setRole(admin, "admin")
		want("a new administrator", 0, false)
		c.control("PUT", fmt.Sprint("/members/", subscriber), jsonObject{"role": "member", "actor": admin})
		c.post(jsonObject{"text": "new"})
		want("a new subscriber and a post", 0, false)
		if seen := b.SeenChannels(); seen[0].AddedBy.ID != owner {
			t.Errorf("the bot has seen %+v, want the owner as the person who added it", seen)
		}
		c.setRole(admin, "member")
		if e := <-events; !e.Demoted {
			t.Errorf("the event about a former administrator is %+v", e)
		}
		c.control("PATCH", "/messages/1", jsonObject{"text": "edited"})
		if push := (<-events).Push; push == nil || push.After != 2 || push.PTS != 3 || summaryOf(push.Posts) != "(1 edited false)" {
			t.Errorf("an edit has pushed %+v", push)
		}
		w.control("PATCH", "/settings", jsonObject{"announce_deletes": true}, nil)
		c.control("DELETE", "/messages/1", nil)
		want("a deletion", 0, false)
		c.setRole(w.info.Bots[0].ID, "none")
		want("removing the bot", 0, true)

		w.userSends(jsonObject{"text": "again"})
		u := <-b.Updates()
		if u.Text != "again" || u.Mark.PTS != mark.PTS+1 {
			t.Errorf("the next update is %+v, want the message with the pts after %d", u, mark.PTS)
		}
		stop()
		c = w.newChannel(0)
		b, _ = w.runMainBot(fixedState{mark: u.Mark, hasMark: true})
		time.Sleep(time.Second)
		b.Channels().Listen(listener)
		want("adding the bot while it was off", owner, false)
	})
}

func TestScanAndViewersShareABot(t *testing.T) {
	needs.RaceDetector(t)
	const method, rtt = "channels.getMessages", 100 * time.Millisecond
	inBubble(t, fake.Options{Bots: 1, Network: fake.Shape{RTT: rtt}}, func(t *testing.T, w *testTelegram) {
		var l attachedLibrary
		c, o := w.newChannel(0), w.options(w.keys(1))
		l.setOptions(&o)
		b, p, film := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{}), telegram.NewPool(o, w.tokens(0, 1)), l.add(c, -1, 1)
		runInBackground(t, "main bot", b.Run)
		runInBackground(t, "pool", p.Run)
		time.Sleep(3 * time.Second)
		scan := func() error {
			_, _, err := b.Channels().Posts(t.Context(), c.Peer, []int32{1})
			return err
		}
		play := func() error {
			_, err := fetch(t.Context(), p, teleplay.ChunkID{Message: film.Message, Tag: 1}, attachedSize, 0)
			return err
		}
		for i, order := range [][]func() error{{scan, play, scan}, {play, scan, play}} {
			w.addFault(jsonObject{"method": method, "do": errorFault(420, "FLOOD_WAIT_10")})
			for _, use := range order {
				if err := use(); !teleplay.IsFloodWait(err) || len(w.calls(method)) != i+1 {
					t.Errorf("wait %d: the error is %v after %d calls, want a flood wait and no call during it", i, err, len(w.calls(method)))
				}
			}
			time.Sleep(12 * time.Second)
		}

		played := make(chan error)
		go func() { played <- play() }()
		time.Sleep(time.Millisecond)
		if err := errors.Join(scan(), <-played); err != nil {
			t.Fatal(err)
		}
		if calls := w.calls(method); calls[3].Date.Sub(calls[2].Date) < rtt {
			t.Error("the scan did not wait for the response to the viewer's read")
		}

		w.addFault(jsonObject{"method": "channels.getChannels", "do": errorFault(420, "FLOOD_WAIT_10")})
		_, err := b.Channels().Describe(t.Context(), c.Peer)
		start := time.Now()
		wantRead(t, p, w.storedSegment(), "")
		outside := p.BotsWithoutAccess(t.Context(), c.Peer)
		if calls := w.callsSince("channels.getChannels", 0, start); !teleplay.IsFloodWait(err) || outside != nil || calls != nil {
			t.Errorf("after the error %v, the pool made the calls %v and named the bots %v; want none", err, calls, outside)
		}

		w.control("POST", "/references/expire", jsonObject{}, nil)
		w.addFault(jsonObject{"method": method, "do": errorFault(420, "FLOOD_WAIT_10")})
		wantRead(t, p, film, "upstream_busy")
	})
}

func TestNumbersOfAttachedPostsAreNeverSent(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		ctx, ids := t.Context(), w.storeFiles(syntheticFile(1, 9), syntheticFile(2, 9))
		b, _ := w.runMainBot(fixedState{})
		gone, err := b.Delete(ctx, []int32{-ids[0], ids[1]})
		errs := [5]error{err, b.Pin(ctx, -1)}
		_, errs[2] = b.Keeps(ctx, -1)
		_, errs[3] = b.Posts(ctx, []int32{1, -1})
		_, errs[4] = b.WriteText(ctx, -1, "text")
		if !slices.Equal(gone, ids[1:]) || slices.ContainsFunc(errs[:], func(err error) bool { return !errors.Is(err, teleplay.ErrInvalid) }) {
			t.Errorf("the posts %v are gone, and the errors are %v; want %v and ErrInvalid", gone, errs, ids[1:])
		}
		for _, method := range []string{"channels.getMessages", "messages.editMessage", "messages.updatePinnedMessage"} {
			if len(w.calls(method)) != 0 {
				t.Errorf("the bot has called %s", method)
			}
		}
	})
}
