package peer_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/ingest/postcheck"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/peer"
)

func TestARequestCarriesTheAddressOfItsPost(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		var nodes cluster
		var sent, received postcheck.Book
		a := nodes.add(t, "alpha", func(o *peer.Options) { o.Posts = &sent })
		b := nodes.add(t, "bravo", func(o *peer.Options) { o.Posts = &received })
		for _, key := range []posts.Key{{Number: -7, Tag: 1}, {Number: -7, Tag: 2}, {Number: 7}, {Number: 8}} {
			post := teleplay.Segment{Message: key.Number, Document: 1<<62 + 1, Address: posts.Address{Channel: -1001, Message: 3, Tag: key.Tag}}
			if key.Number == 8 {
				post.Document, post.Address = -post.Document, posts.Address{}
			}
			ch := chunk(teleplay.ChunkID{Message: key.Number, Tag: key.Tag}, part)
			sent.Add(post)
			b.store(ch)
			if err := a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil); err != nil || received.Find(key) != post {
				t.Errorf("the other node has learned %+v, want %+v; error %v", received.Find(key), post, err)
			}
		}
	})
}
