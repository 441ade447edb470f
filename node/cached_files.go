package node

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Cached returns a seekable file that has only the chunks in the caches of this node's site. A read of another
// chunk fails with seekable.ErrNotCached. It downloads nothing, and adds nothing to this node's caches.
func (e *Engine) Cached(ctx context.Context, f teleplay.File) *seekable.File {
	return e.cachedFile(ctx, f, false)
}

// CachedAnywhere is like Cached, but also has the chunks on the disks of other sites.
func (e *Engine) CachedAnywhere(ctx context.Context, f teleplay.File) *seekable.File {
	return e.cachedFile(ctx, f, true)
}

func (e *Engine) cachedFile(ctx context.Context, f teleplay.File, allSites bool) *seekable.File {
	return seekable.New(f, chunkLoader(f, func(id teleplay.ChunkID, size int) (*teleplay.Chunk, error) {
		if ch, ok := e.cache.Peek(id); ok && len(ch.Bytes) == size {
			return ch, nil
		}
		b := new(chunkBuffer)
		b.setSize(id, size)
		if e.onDisk(id) {
			_ = e.disk.Copy(ctx, id, size, 0, b) // another node may have the parts that are damaged
		}
		if c, ok := e.source.(*ClusterSource); ok {
			c.peek(ctx, id, size, b, allSites)
		}
		switch {
		case b.complete():
			return &teleplay.Chunk{ID: id, Bytes: b.bytes}, nil
		case ctx.Err() != nil:
			return nil, context.Cause(ctx)
		}
		return nil, seekable.ErrNotCached
	}))
}

// peek asks other nodes for a chunk until b is complete, and starts no download there. The owner may have it
// only in memory, which the inventory does not list.
func (c *ClusterSource) peek(ctx context.Context, id teleplay.ChunkID, size int, b *chunkBuffer, allSites bool) {
	var holders []string
	if allSites {
		holders, _ = c.everywhere(id)
	} else if c.Inventory != nil {
		holders = c.Inventory.Holders(id)
	}
	for i, node := range append(slices.Clip(holders), c.Owners(id).Owner) {
		if !b.complete() && c.usable(node) && !slices.Contains(holders[:i], node) {
			w := teleplay.Want{ID: id, Size: size, Urgency: teleplay.Prepare, Peek: true, Listed: i < len(holders)}
			_ = c.Peers.Fetch(ctx, node, w, b, nil) // then the chunk counts as not cached there
		}
	}
}
