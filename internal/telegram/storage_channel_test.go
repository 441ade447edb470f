package telegram

import (
	"context"
	"testing"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// fixedResponse is a tg.Invoker that returns the same response to every request.
type fixedResponse struct{ bin.Encoder }

func (a fixedResponse) Invoke(_ context.Context, _ bin.Encoder, out bin.Decoder) error {
	var b bin.Buffer
	if err := a.Encode(&b); err != nil {
		return err
	}
	return out.Decode(&b)
}

// TestForbiddenChannel: if a bot was removed from the storage channel, Telegram returns the channel
// as forbidden or does not return it. In both cases the bot is paused.
func TestForbiddenChannel(t *testing.T) {
	for name, chats := range map[string][]tg.ChatClass{
		"forbidden": {&tg.ChannelForbidden{ID: 7, Title: "Films"}},
		"not there": {},
	} {
		_, err := inputChannel(t.Context(), tg.NewClient(fixedResponse{&tg.MessagesChats{Chats: chats}}), 7)
		if got := errpolicy.Decide(err); got.Action != errpolicy.ActionPauseBot {
			t.Errorf("channel %s: the error %v leads to the decision %+v, want actionPauseBot", name, err, got)
		}
	}
}
