package telegram_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/fake"
)

// TestFloodWaitForChannelSettings: Telegram makes the bot wait an hour for getFullChannel. The bot does not call
// it meanwhile, and everything that backups need still works.
func TestFloodWaitForChannelSettings(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		w.addFault(jsonObject{"method": "channels.getFullChannel", "count": 0, "do": errorFault(420, "FLOOD_WAIT_3600")})
		b, _ := w.runMainBot(fixedState{})
		time.Sleep(time.Second)
		if id, err := b.PinnedPost(t.Context()); id != 0 || err != nil {
			t.Errorf("without a pinned post, PinnedPost returns %d, %v", id, err)
		}
		post := w.storeFiles(syntheticFile(1, 10), syntheticFile(2, 10))[0]
		if err := b.Pin(t.Context(), post); err != nil {
			t.Fatal(err)
		}
		time.Sleep(59 * time.Minute)
		if id, err := b.PinnedPost(t.Context()); id != post || err != nil {
			t.Errorf("PinnedPost returns %d, %v, want %d", id, err, post)
		}
		if bound, err := b.PostIDBound(t.Context()); bound < 3 || err != nil { // pinning has made a post, too
			t.Errorf("PostIDBound returns %d, %v, want at least 3", bound, err)
		}
		if c := b.Check(t.Context()); c.Problem != "" || !c.AutoDeleteUnchecked {
			t.Errorf("the check of the bot returns %+v, want no problem and an unchecked Auto-Delete", c)
		}
		if n := len(w.calls("channels.getFullChannel")); n != 1 {
			t.Errorf("the bot has called getFullChannel %d times within the wait, want once", n)
		}
		if time.Sleep(15 * time.Minute); len(w.calls("channels.getFullChannel")) != 2 {
			t.Error("the bot does not ask again after the wait")
		}
	})
}

func TestFloodWaitForPosts(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		w.addFault(jsonObject{"method": "channels.getMessages", "do": errorFault(420, "FLOOD_WAIT_600")})
		for range 8 {
			if _, err := b.Posts(t.Context(), []int32{1}); errorCode(err) != "upstream_busy" {
				t.Fatalf("within the wait, Posts returns %v", err)
			}
			time.Sleep(time.Minute)
		}
		if _, err := b.WriteText(t.Context(), 0, "another method"); err != nil {
			t.Error(err)
		}
		time.Sleep(3 * time.Minute)
		if posts, err := b.Posts(t.Context(), []int32{1}); len(posts) != 1 || len(w.calls("channels.getMessages")) != 2 {
			t.Errorf("after the wait, Posts returns %v, %v with call %d", posts, err, len(w.calls("channels.getMessages")))
		}
	})
}

// TestPinnedPostAfterARefusal: the channel's settings name the pinned post, too.
func TestPinnedPostAfterARefusal(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		for _, want := range []int32{0, w.storeFiles(syntheticFile(1, 10))[0]} {
			if want != 0 {
				if err := b.Pin(t.Context(), want); err != nil {
					t.Fatal(err)
				}
			}
			for message, code := range map[string]int{"MESSAGE_ID_INVALID": 400, "NEW_ERROR": 400, "INTERNAL": 500} {
				w.addFault(jsonObject{"method": "channels.getMessages", "count": 0, "do": errorFault(code, message)})
				if id, err := b.PinnedPost(t.Context()); id != want || err != nil {
					t.Errorf("after %s, PinnedPost returns %d, %v, want %d", message, id, err, want)
				}
				w.control("DELETE", "/faults", nil, nil)
			}
		}
	})
}
