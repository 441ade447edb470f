package postcheck

import (
	"context"
	"errors"
	"testing"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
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
	}{{1, 10, true, nil, 0}, {1, 11, false, nil, 0}, {2, 21, false, nil, 1}, {2, 20, true,
		nil, 1}, {3, 30, true, nil, 2}, {4, 40, false, nil, 3}, {5, 50, false, down, 4}} {
		if got, err := o.IsOriginal(t.Context(), c.post, c.document, ask); got != c.want || err != c.err || asked != c.asked {
			t.Errorf("got %t and the error %v after %d questions, want %+v", got, err, asked, c)
		}
	}
	for post := range int32(2 * recent.DefaultMax) {
		o.Add(teleplay.Segment{Message: post, Document: 1})
	}
	if len(o.posts.All()) != recent.DefaultMax {
		t.Errorf("%d posts are remembered, want %d", len(o.posts.All()), recent.DefaultMax)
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

func TestFormerAddressesDisplaceNoLaterOnes(t *testing.T) {
	var life []teleplay.Segment
	for _, a := range []posts.Address{
		{}, {Channel: -1, Message: 5, Attached: true}, {Channel: -1, Message: 8},
		{Channel: -1, Message: 9}, {Channel: -3, Message: 2}, {Channel: -2, Message: 1},
	} {
		life = append(life, teleplay.Segment{Message: 5, Document: 1, Address: a})
	}
	for i, one := range life {
		for j, other := range life {
			var b Book
			b.SetStorage(posts.Storage{First: -1, Later: []int64{-3}})
			b.Add(one, other)
			if got := b.Find(one.Key()); got != life[max(i, j)] {
				t.Errorf("after %v and %v the book has %v", one, other, got)
			}
			b.Relocate(t.Context(), one.Key(), func(context.Context, posts.Key) (teleplay.Segment, error) { return one, nil })
			if got := b.Find(one.Key()); got != one {
				t.Errorf("the library has said %v, but the book has %v", one, got)
			}
		}
	}
}

func TestMovedLibraryIsAskedOnceForEachPost(t *testing.T) {
	moved := teleplay.Segment{Message: 5, Address: posts.Address{Channel: -2, Message: 1}}
	for want, failure := range map[teleplay.Segment]error{moved: nil, {Message: 5}: errors.New("no leader")} {
		var b Book
		b.SetStorage(posts.Storage{First: -1, Later: []int64{-2}})
		asked := 0
		for range 2 {
			got, err := b.Locate(t.Context(), moved.Key(), func(context.Context, posts.Key) (teleplay.Segment, error) { asked++; return moved, failure })
			if got != want || err != nil || asked != 1 {
				t.Errorf("got %v and the error %v after %d questions, want %v after one", got, err, asked, want)
			}
		}
	}
}
