package telegram_test

import (
	"context"
	"testing"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
)

func TestKeepsComparesTheDocument(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		message := w.storeFiles(syntheticFile(1, 100))[0]
		original := w.editPost(message, jsonObject{"text": "a new caption"})
		o := w.options(w.keys(1))
		o.IsOriginal = func(_ context.Context, _ int32, document int64) (bool, error) { return document == original, nil }
		b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
		runInBackground(t, "main bot", b.Run)
		for _, want := range []bool{true, false} {
			if keeps, err := b.Keeps(t.Context(), message); keeps != want || err != nil {
				t.Errorf("Keeps returned %t and the error %v, want %t", keeps, err, want)
			}
			w.editPost(message, jsonObject{"media": syntheticFile(2, 100)})
		}
	})
}
