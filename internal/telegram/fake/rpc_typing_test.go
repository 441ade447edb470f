package fake

import (
	"testing"

	"github.com/gotd/td/tg"
)

// TestSetTyping: messages.setTyping succeeds only if the bot may send messages to the chat.
func TestSetTyping(t *testing.T) {
	b := newTestWorld(t, Options{})
	typing := func() error {
		_, err := do[*tg.BoolTrue](b, mainBot, 2, &tg.MessagesSetTypingRequest{Peer: toPerson(), Action: &tg.SendMessageTypingAction{}})
		return err
	}
	refused(t, typing(), 400, "PEER_ID_INVALID")
	must(b.sendToBot(testUser, mainBot, userMessage{Text: "/start"}))(t)
	if err := typing(); err != nil {
		t.Error(err)
	}
	if err := b.block(testUser, mainBot, true); err != nil {
		t.Fatal(err)
	}
	refused(t, typing(), 400, "USER_IS_BLOCKED")
}
