package telegram

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/telegram/internal/lazy"
	"github.com/teleplay/teleplay/telegram/internal/tgconv"
)

// document is the file of a storage message as one bot sees it, with the state of its file reference.
type document struct {
	tgconv.File
	version int          // documentEntry.version when the cache got this document; if the versions differ, this document is outdated
	worked  *atomic.Bool // true after a successful download with this file reference

	fetchedAt  time.Time     // when the bot read the storage message that contains this file reference
	renewAfter *atomic.Int64 // the file reference is not renewed before this time, in ns since 1970
}

// maxDocuments limits the cache in which one bot remembers where Telegram keeps files. When the
// cache is full, it forgets an arbitrary file for each new one.
const maxDocuments = 100_000

// documentCache remembers for each storage message where Telegram keeps its file, as one bot sees
// it.
type documentCache struct {
	mu      sync.Mutex
	entries map[int32]*documentEntry
}

type documentEntry struct {
	lazy.Value[*document]
	version      int       // how often the cache has replaced or removed the document of this message; guarded by documentCache.mu
	failingUntil time.Time // a refused file reference is not renewed before this time; guarded by documentCache.mu
}

func (c *documentCache) entry(message int32) *documentEntry {
	c.mu.Lock()
	defer c.mu.Unlock()
	if entry, ok := c.entries[message]; ok {
		return entry
	}
	if c.entries == nil {
		c.entries = map[int32]*documentEntry{}
	}
	if len(c.entries) >= maxDocuments {
		for old := range c.entries {
			delete(c.entries, old)
			break
		}
	}
	entry := &documentEntry{}
	c.entries[message] = entry
	return entry
}

// get returns where Telegram keeps the file of a storage message, from the cache. It returns nil if
// the bot has not read the message yet or the entry was removed.
func (c *documentCache) get(message int32) *document {
	c.mu.Lock()
	entry, ok := c.entries[message]
	c.mu.Unlock()
	if !ok {
		return nil
	}
	d, _ := entry.Peek()
	return d
}

// setDC stores that a file is in another data centre than Telegram said before.
func (c *documentCache) setDC(message int32, d *document, dc int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if entry, ok := c.entries[message]; ok && entry.version == d.version {
		moved := *d
		moved.DC = dc
		entry.Set(&moved)
	}
}

// add stores the document of a storage message, unless the cache already contains a document of
// this message, or the bot is just fetching it.
func (c *documentCache) add(message int32, d *document) {
	entry := c.entry(message)
	c.mu.Lock()
	defer c.mu.Unlock()
	d.version = entry.version
	entry.SetIfEmpty(d)
}

// replace stores fresh, a document with a new file reference, in place of d. It also does so if d
// was removed in the meantime, but not if another document has already replaced d.
func (c *documentCache) replace(message int32, d, fresh *document) {
	c.mu.Lock()
	defer c.mu.Unlock()
	entry, ok := c.entries[message]
	fresh.version = d.version + 1
	switch {
	case ok && entry.version == d.version:
		entry.version++
		entry.Set(fresh)
	case ok && entry.version == fresh.version:
		entry.SetIfEmpty(fresh)
	}
}

// resolve returns where Telegram keeps the file of a storage message, as this bot sees it. If that
// is not in the cache, the bot reads the message.
func (b *botClient) resolve(ctx context.Context, message int32) (*document, error) {
	entry := b.documents.entry(message)
	return entry.Get(ctx, func(ctx context.Context) (*document, error) {
		b.documents.mu.Lock()
		version := entry.version
		b.documents.mu.Unlock()
		d, err := b.fetchDocument(ctx, message)
		if err != nil {
			return nil, err
		}
		d.version = version
		return d, nil
	})
}

// fetchDocument reads a storage message and returns where Telegram keeps its file.
func (b *botClient) fetchDocument(ctx context.Context, message int32) (*document, error) {
	msgs, err := b.readMessages(ctx, message)
	if err != nil {
		return nil, fmt.Errorf("read storage message %d: %w", message, err)
	}
	for _, m := range msgs {
		if m.GetID() == int(message) {
			return b.connector.storedDocument(ctx, m)
		}
	}
	return nil, errpolicy.ErrNoFile
}

// storedDocument returns where Telegram keeps the file of a storage message that a bot has just
// read. It returns errpolicy.ErrNoFile also if somebody has replaced the file.
func (c *connector) storedDocument(ctx context.Context, m tg.MessageClass) (*document, error) {
	file, err := tgconv.FileOf(m)
	if err == nil {
		err = c.checkOriginal(ctx, m, file.ID)
	}
	if err != nil {
		return nil, err
	}
	return &document{File: file, worked: new(atomic.Bool), renewAfter: new(atomic.Int64), fetchedAt: time.Now()}, nil
}
