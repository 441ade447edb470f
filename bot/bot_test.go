package bot_test

import (
	"context"
	"testing"
	"time"

	"github.com/teleplay/teleplay/bot"
)

func TestBotDoesNotRunWithoutAllParts(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		parts := h.options
		parts.Rescue, parts.FileAdded = nil, nil
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		err := bot.New(parts).Run(ctx)
		if want := "botparts.Parts lacks Rescue, FileAdded"; err == nil || err.Error() != want {
			t.Errorf("got the error %v, want %s", err, want)
		}
	})
}
