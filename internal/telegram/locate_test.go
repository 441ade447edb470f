package telegram_test

import (
	"context"
	"testing"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The post has no address and was never edited. The bot knows its file reference from the first case.
func TestEachReadComparesTheDocument(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		post := teleplay.Segment{Message: w.storeFiles(syntheticFile(1, mib))[0]}
		p := w.connectedPool(1, func(o *telegram.Options) {
			o.Locate = func(context.Context, posts.Key) (teleplay.Segment, error) { return post, nil }
		})
		media, _, err := p.Describe(t.Context(), post.Message)
		if err != nil {
			t.Fatal(err)
		}
		for i, document := range []int64{0, media.Document + 1, media.Document} {
			post.Document = document
			_, thumbErr := p.Thumb(t.Context(), post.Message)
			_, _, describeErr := p.Describe(t.Context(), post.Message)
			for name, err := range map[string]error{"chunk": readChunk(p, post.Message, 0, mib), "thumbnail": thumbErr, "details": describeErr} {
				if differs := i == 1; (differs && errorCode(err) != "file_missing") || (!differs && err != nil) {
					t.Errorf("%s of document %d, where the library has %d: error %v", name, media.Document, document, err)
				}
			}
		}
	})
}
