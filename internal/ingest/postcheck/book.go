package postcheck

import (
	"context"
	"errors"
	"sync"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/posts"
)

// maxBookPosts is how many posts a Book remembers. When it is full, it forgets an arbitrary one.
const maxBookPosts = 10_000

// Book remembers on one node where posts are and which documents the library has in them, so that a download needs
// no leader. The zero value is ready, and any goroutine may use it.
type Book struct {
	mu    sync.Mutex
	posts map[posts.Key]teleplay.Segment
}

// Add remembers posts, for example from a ticket. A post without an address never replaces one that has it.
func (b *Book) Add(list ...teleplay.Segment) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.posts == nil {
		b.posts = map[posts.Key]teleplay.Segment{}
	}
	for _, s := range list {
		before, known := b.posts[s.Key()]
		if s.Address.IsZero() && (s.Document == 0 || s.Message < 0 || !before.Address.IsZero()) {
			continue
		}
		if !known && len(b.posts) >= maxBookPosts {
			for old := range b.posts {
				delete(b.posts, old)
				break
			}
		}
		b.posts[s.Key()] = s
	}
}

// Find returns what the book knows about a post, or the zero value. The size may be missing.
func (b *Book) Find(key posts.Key) teleplay.Segment {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.posts[key]
}

// Locate works as telegram.Options.Locate. It calls ask only for a negative number that it does not remember.
func (b *Book) Locate(ctx context.Context, key posts.Key, ask func(context.Context, posts.Key) (teleplay.Segment, error)) (teleplay.Segment, error) {
	if s := b.Find(key); key.Number > 0 || !s.Address.IsZero() {
		s.Message = key.Number
		return s, nil
	}
	s, err := ask(ctx, key)
	if err == nil && key.Valid() { // thumbnails are fetched without a tag, and thousands of them must not push out the films
		b.Add(s)
	}
	return s, err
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
