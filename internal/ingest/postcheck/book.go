package postcheck

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Book remembers on one node where posts are and which documents the library has in them, so that a download needs
// no leader. The zero value is ready, and any goroutine may use it.
type Book struct {
	mu       sync.Mutex
	posts    recent.Map[posts.Key, teleplay.Segment]
	answers  recent.Map[int32, answer] // apart from posts, so that thousands of thumbnails do not push out the films
	channels []int64                   // the storage channels, the current one first
}

// SetStorage tells the book in which order posts move through the channels.
func (b *Book) SetStorage(storage posts.Storage) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.channels = append([]int64{storage.First}, storage.Later...)
	slices.Reverse(b.channels)
}

// Add remembers posts, for example from a ticket. A former address of a post does not replace a later one.
func (b *Book) Add(list ...teleplay.Segment) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, s := range list {
		saysNothing := s.Address.IsZero() && (s.Document == 0 || s.Message < 0)
		if !saysNothing && !b.isFormer(s.Address, b.posts.Get(s.Key()).Address) {
			b.posts.Put(s.Key(), s)
		}
	}
}

// isFormer reports whether a post has had the address a before the known one. The caller must hold b.mu.
func (b *Book) isFormer(a, known posts.Address) bool {
	switch {
	case a.IsZero() || known.IsZero():
		return !known.IsZero()
	case a.Attached != known.Attached: // a copy is ours
		return a.Attached
	case a.Channel == known.Channel:
		return a.Message < known.Message
	}
	return slices.Index(b.channels, a.Channel) > slices.Index(b.channels, known.Channel) // a channel that is not known yet is the newest
}

// Find returns what the book knows about a post, or the zero value. The size may be missing.
func (b *Book) Find(key posts.Key) teleplay.Segment { return b.posts.Get(key) }

// Locate works as telegram.Options.Locate. It calls ask only for a post that it does not remember, and for a positive
// number only if the library has moved.
func (b *Book) Locate(ctx context.Context, key posts.Key, ask func(context.Context, posts.Key) (teleplay.Segment, error)) (teleplay.Segment, error) {
	b.mu.Lock()
	s, known := b.posts.Lookup(key)
	moved := len(b.channels) > 1
	b.mu.Unlock()
	if key.Number > 0 && !known && moved {
		return b.Relocate(ctx, key, ask), nil
	}
	if key.Number > 0 || !s.Address.IsZero() {
		s.Message = key.Number
		return s, nil
	}
	s, err := ask(ctx, key)
	if err == nil && key.Valid() { // thumbnails are fetched without a tag, and thousands of them must not push out the films
		b.Add(s)
	}
	return s, err
}

// Relocate asks where a post is now. The answer replaces each other address, because a restored library may have gone
// back to a former one. Without an answer, Relocate returns what the book knows.
func (b *Book) Relocate(ctx context.Context, key posts.Key, ask func(context.Context, posts.Key) (teleplay.Segment, error)) teleplay.Segment {
	s, err := ask(ctx, key)
	b.mu.Lock()
	defer b.mu.Unlock()
	if err != nil {
		s = b.posts.Get(key)
		s.Message = key.Number
	}
	if s.Key() == key { // also without an answer, so that not each chunk waits for a silent leader
		b.posts.Put(s.Key(), s)
	}
	return s
}

// IsOriginal reports whether a document is the one that the library has stored in a post without an address. For a post
// that it does not remember, it calls ask, which works like catalog.DB.DocumentIn. If the library does not know the
// document of its file, each document is accepted. If it has no file in the post, none is.
func (b *Book) IsOriginal(ctx context.Context, post int32, document int64, ask func(context.Context, int32) (int64, error)) (bool, error) {
	if stored := b.Find(posts.Key{Number: post}).Document; stored != 0 {
		return stored == document, nil
	}
	stored, err := ask(ctx, post)
	if errors.Is(err, teleplay.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	b.Add(teleplay.Segment{Message: post, Document: stored})
	return stored == 0 || stored == document, nil
}
