package node

import (
	"context"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Background returns a seekable file that reads whole chunks through the cache, less urgently than
// all players. Its reads fail when ctx ends.
func (e *Engine) Background(ctx context.Context, f teleplay.File) *seekable.File {
	return seekable.New(f, e.backgroundLoader(ctx, f))
}

// Skim is Background for reading a few bytes of each of thousands of files. It uses the chunks that
// this node has. Of other chunks it downloads only small blocks, at most limit bytes, and caches
// nothing. It asks no other node, because that node would fetch and cache the whole chunk.
// The chunks of all these files would push the films out of the caches. Only if this node's bots are not in the
// file's channel, it reads as Background does.
func (e *Engine) Skim(ctx context.Context, f teleplay.File, limit int) *seekable.File {
	source := e.source
	c, inCluster := source.(*ClusterSource)
	if inCluster {
		source = c.TelegramSource
	}
	chunks, blocks := e.backgroundLoader(ctx, f), seekable.Blocks(ctx, f, source, limit)
	return seekable.New(f, func(p []byte, offset int64) (int, error) {
		if e.has(f.ChunkAt(offset).ID) {
			return chunks(p, offset)
		}
		n, err := blocks(p, offset)
		if inCluster && attach.IsUnavailable(err) {
			return chunks(p, offset)
		}
		return n, err
	})
}

func (e *Engine) backgroundLoader(ctx context.Context, f teleplay.File) seekable.Load {
	return chunkLoader(f, func(id teleplay.ChunkID, size int) (*teleplay.Chunk, error) {
		return e.loadChunk(ctx, id, size, teleplay.Prepare)
	})
}

// chunkLoader keeps the last chunk, which the cache may not take, because parsers read a few bytes at a time.
func chunkLoader(f teleplay.File, load func(id teleplay.ChunkID, size int) (*teleplay.Chunk, error)) seekable.Load {
	var last *teleplay.Chunk
	return func(p []byte, offset int64) (_ int, err error) {
		c := f.ChunkAt(offset)
		if last == nil || last.ID != c.ID {
			if last, err = load(c.ID, c.Size); err != nil {
				return 0, err
			}
		}
		return copy(p, last.Bytes[offset-c.Start:]), nil
	}
}
