package telegram

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/lazy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
)

// document is the file of a post as one bot sees it, with the state of its file reference.
type document struct {
	tgconv.File
	version int          // documentEntry.version when the cache got this document; if the versions differ, this document is outdated
	worked  *atomic.Bool // true after a successful download with this file reference

	fetchedAt  time.Time     // when the bot read the storage message that contains this file reference
	renewAfter *atomic.Int64 // the file reference is not renewed before this time, in ns since 1970
}

// maxDocuments limits the cache in which one bot remembers where Telegram keeps files.
const maxDocuments = 100_000

// documentCache remembers for each post where Telegram keeps its file, as one bot sees
// it.
type documentCache struct {
	mu      sync.Mutex
	entries recent.Map[locatedPost, *documentEntry]

	unseenUntil atomic.Int64 // see unseenTime; in ns since 1970
}

type documentEntry struct {
	lazy.Value[*document]
	unseenUntil atomic.Int64 // until then the bot leaves the post to those that get its file; in ns since 1970

	version      int       // how often the cache has replaced or removed the document of this message; guarded by documentCache.mu
	failingUntil time.Time // a refused file reference is not renewed before this time; guarded by documentCache.mu
}

func (c *documentCache) entry(post locatedPost) *documentEntry {
	c.mu.Lock()
	defer c.mu.Unlock()
	if entry, ok := c.entries.Lookup(post); ok {
		return entry
	}
	entry := &documentEntry{}
	c.entries.Put(post, entry)
	return entry
}

// get returns where Telegram keeps the file of a post, from the cache. It returns nil if
// the bot has not read the message yet or the entry was removed.
func (c *documentCache) get(post locatedPost) *document {
	entry, ok := c.entries.Lookup(post)
	if !ok {
		return nil
	}
	d, _ := entry.Peek()
	return d
}

// setDC stores that a file is in another data centre than Telegram said before.
func (c *documentCache) setDC(post locatedPost, d *document, dc int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if entry, ok := c.entries.Lookup(post); ok && entry.version == d.version {
		moved := *d
		moved.DC = dc
		entry.Set(&moved)
	}
}

// add stores the document of a post, unless the cache already contains a document of
// this message, or the bot is just fetching it.
func (c *documentCache) add(post locatedPost, d *document) {
	entry := c.entry(post)
	c.mu.Lock()
	defer c.mu.Unlock()
	d.version = entry.version
	entry.SetIfEmpty(d)
}

// replace stores fresh, a document with a new file reference, in place of d. It also does so if d
// was removed in the meantime, but not if another document has already replaced d.
func (c *documentCache) replace(post locatedPost, d, fresh *document) {
	c.mu.Lock()
	defer c.mu.Unlock()
	entry, ok := c.entries.Lookup(post)
	fresh.version = d.version + 1
	switch {
	case ok && entry.version == d.version:
		entry.version++
		entry.Set(fresh)
	case ok && entry.version == fresh.version:
		entry.SetIfEmpty(fresh)
	}
}

// remove removes the document d, unless another one has replaced it.
func (c *documentCache) remove(post locatedPost, d *document) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if entry, ok := c.entries.Lookup(post); ok && entry.version == d.version {
		entry.version++
		entry.Forget()
	}
}

// knownDocument returns a post's document from the cache, or nil if the bot must read the post. A bot that has lost
// access to the channel forgets the document, although its file reference may still work.
func (b *botClient) knownDocument(post locatedPost) *document {
	d := b.documents.get(post)
	if d != nil && !b.accessTo(post).MayDownload() {
		b.documents.remove(post, d)
		return nil
	}
	return d
}

// resolve returns where Telegram keeps the file of a post, as this bot sees it. If that
// is not in the cache, the bot reads the post.
func (b *botClient) resolve(ctx context.Context, post locatedPost) (*document, error) {
	if d := b.knownDocument(post); d != nil {
		return d, nil
	}
	entry := b.documents.entry(post)
	if time.Now().UnixNano() < entry.unseenUntil.Load() {
		return nil, errpolicy.ErrUnseen
	}
	return entry.Get(ctx, func(ctx context.Context) (*document, error) {
		b.documents.mu.Lock()
		version := entry.version
		b.documents.mu.Unlock()
		d, err := b.fetchDocument(ctx, post)
		if err != nil {
			return nil, err
		}
		d.version = version
		return d, nil
	})
}

// fetchDocument reads a post and returns where Telegram keeps its file.
func (b *botClient) fetchDocument(ctx context.Context, post locatedPost) (*document, error) {
	list, err := b.readPosts(ctx, post)
	if err != nil {
		return nil, fmt.Errorf("read post %d: %w", post.key.Number, err)
	}
	return b.connector.documentOf(ctx, post, messageOf(post, list))
}

// messageOf returns the message of a post from a response about its channel, or nil.
func messageOf(post locatedPost, list []tg.MessageClass) tg.MessageClass {
	m, _ := slicesx.Find(list, func(m tg.MessageClass) bool { return m.GetID() == int(post.message()) })
	return m
}

// documentOf returns where Telegram keeps the file of a post whose message m a bot has just
// read. It returns errpolicy.ErrNoFile also if somebody has replaced the file.
func (c *connector) documentOf(ctx context.Context, post locatedPost, m tg.MessageClass) (*document, error) {
	file, err := tgconv.FileOf(m)
	switch {
	case err != nil:
	case post.address.IsZero() && post.document == 0:
		err = c.checkOriginal(ctx, m, file.ID)
	case file.ID != post.document:
		err = errpolicy.ErrNoFile
	}
	if err != nil {
		return nil, err
	}
	return &document{File: file, worked: new(atomic.Bool), renewAfter: new(atomic.Int64), fetchedAt: time.Now()}, nil
}
