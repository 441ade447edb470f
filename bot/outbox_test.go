package bot_test

import (
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// If Telegram rejects the format of a reply, the bot sends only the reply's text. If Telegram
// rejects the text too, or the person has blocked the bot, the bot gives up on the reply.
func TestRejectedReplyIsSentAsText(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.telegram.fail["send"] = []error{teleplay.ErrInvalid, teleplay.Fail(teleplay.ErrInvalid, "refused", "")}
		m := h.say(ann, "/start")
		if len(m.Buttons) != 0 || !strings.Contains(m.Text, "Hello Ann") || !strings.HasSuffix(m.Text, "https://tv.example") {
			t.Errorf("after Telegram had rejected a reply, the bot sent %q with %d rows of buttons, want only the text of the reply", m.Text, len(m.Buttons))
		}
		h.telegram.fail["send"] = []error{teleplay.ErrInvalid, teleplay.ErrInvalid, teleplay.ErrInvalid, teleplay.Fail(teleplay.ErrDenied, "blocked", "")}
		h.receive(teleplay.Update{From: person(bob), Message: 2, Text: "/start"})
		h.receive(teleplay.Update{From: person(bob), Message: 3, Text: "/start"})
		if len(h.telegram.texts(bob)) != 0 || h.telegram.count("send") != 7 {
			t.Errorf("Bob got the messages %q, and the bot called Send %d times in this test; want no message to Bob, and 7 calls",
				h.telegram.texts(bob), h.telegram.count("send"))
		}
		if owed, err := h.db.UnsentReplies(t.Context(), 10); err != nil || len(owed) != 0 {
			t.Errorf("the catalog still has %d unsent replies (error %v), want 0", len(owed), err)
		}
	})
}

// While Telegram accepts no messages to Ann's chat, Bob still gets his replies. Ann gets hers
// later, in the right order. If Telegram has asked the bot to wait, the bot sends nothing to Ann
// until the wait is over.
func TestBlockedChatDelaysNoOtherChat(t *testing.T) {
	needs.RaceDetector(t)
	for _, err := range []error{teleplay.ErrUnavailable, floodError(10 * time.Minute)} {
		withBot(t, func(t *testing.T, h *testBot) {
			block := func(err error) {
				h.telegram.mu.Lock()
				defer h.telegram.mu.Unlock()
				h.telegram.chatErrors = map[int64]error{ann: err}
			}
			block(err)
			if err != teleplay.ErrUnavailable {
				h.idleTime = time.Second
			}
			h.receive(teleplay.Update{From: person(ann), Message: 1, Text: "/start"})
			h.receive(teleplay.Update{From: person(ann), Message: 2, Text: "/help"})
			before := h.telegram.count("send")
			for range 3 {
				if m := h.say(bob, "/start"); !strings.Contains(m.Text, "Bob") {
					t.Errorf("Bob got the answer %q while Ann's chat accepts no messages", m.Text)
				}
			}
			if n := h.telegram.count("send") - before; n != 3 && err != teleplay.ErrUnavailable {
				t.Errorf("the bot called Send %d times while Ann's chat is limited, want only Bob's 3 messages", n)
			}
			block(nil)
			time.Sleep(10 * time.Minute)
			h.waitIdle()
			if texts := h.telegram.texts(ann); len(texts) != 2 || !strings.Contains(texts[0], "Hello") || !strings.Contains(texts[1], "/myfiles") {
				t.Errorf("Ann got the answers %q after the wait, want both in order", texts)
			}
		})
	}
}

func TestLongTextIsAnswered(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		for _, text := range []string{"/" + strings.Repeat("a", 4095), strings.Repeat("🎬", 2048), "/newfolder " + strings.Repeat("ü", 4000)} {
			m := h.say(ann, text)
			if n := len(utf16.Encode([]rune(m.Text))); n > 4096 || n == 0 {
				t.Errorf("the answer to a long text has %d UTF-16 units, want 1 to 4096", n)
			}
		}
	})
}
