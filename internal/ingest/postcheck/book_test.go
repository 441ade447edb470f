package postcheck

import (
	"context"
	"errors"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/posts"
)

func TestOriginals(t *testing.T) {
	var o Book
	o.Add(teleplay.Segment{Message: 1, Document: 10})
	o.Add(teleplay.Segment{Message: 2, Document: 0})
	down, asked := errors.New("no leader"), 0
	ask := func(_ context.Context, post int32) (int64, error) {
		asked++
		return map[int32]int64{2: 20}[post], map[int32]error{4: teleplay.ErrNotFound, 5: down}[post]
	}
	for _, c := range []struct {
		post     int32
		document int64
		want     bool
		err      error
		asked    int
	}{{1, 10, true, nil, 0}, {1, 11, false, nil, 0}, {2, 21, false, nil, 1}, {2, 20, true, nil, 1}, {3, 30, true, nil, 2}, {4, 40, false, nil, 3}, {5, 50, false, down, 4}} {
		if got, err := o.IsOriginal(t.Context(), c.post, c.document, ask); got != c.want || err != c.err || asked != c.asked {
			t.Errorf("got %t and the error %v after %d questions, want %+v", got, err, asked, c)
		}
	}
	for post := range int32(2 * maxBookPosts) {
		o.Add(teleplay.Segment{Message: post, Document: 1})
	}
	if len(o.posts) != maxBookPosts {
		t.Errorf("%d posts are remembered, want %d", len(o.posts), maxBookPosts)
	}
}

func TestLocate(t *testing.T) {
	ofTicket := teleplay.Segment{Message: -7, Document: 1, Address: posts.Address{Channel: -1001, Message: 3, Tag: 1}}
	ofCatalog := teleplay.Segment{Message: -7, Document: 2, Address: posts.Address{Channel: -1002, Message: 3, Tag: 2}}
	moved := teleplay.Segment{Message: 5, Document: 3, Address: posts.Address{Channel: -1003, Message: 9}}
	var b Book
	b.Add(ofTicket, moved, teleplay.Segment{Message: 5, Document: 4})
	asked := 0
	ask := func(context.Context, posts.Key) (teleplay.Segment, error) {
		asked++
		return ofCatalog, nil
	}
	for _, c := range []struct {
		key   posts.Key
		want  teleplay.Segment
		asked int
	}{
		{posts.Key{Number: 3}, teleplay.Segment{Message: 3}, 0},
		{moved.Key(), moved, 0},
		{ofCatalog.Key(), ofCatalog, 1},
		{ofCatalog.Key(), ofCatalog, 1},
		{ofTicket.Key(), ofTicket, 1},
		{posts.Key{Number: -7}, ofCatalog, 2},
		{posts.Key{Number: -7}, ofCatalog, 3},
	} {
		if got, err := b.Locate(t.Context(), c.key, ask); got != c.want || err != nil || asked != c.asked {
			t.Errorf("got %+v and the error %v after %d questions, want %+v", got, err, asked, c)
		}
	}
}
