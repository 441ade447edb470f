package seekable

import (
	"context"
	"io"
	"sync"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// blockSize is how many bytes one download gets. The first block has the tags of most files.
const blockSize = 128 << 10

// Source downloads parts of chunks; telegram.Pool implements it.
type Source interface {
	Fetch(ctx context.Context, w teleplay.Want, sink teleplay.Sink) error
}

// Blocks downloads a file in small blocks, less urgently than all players. After limit bytes the rest of
// the file seems to be missing, so that a damaged file cannot cause endless downloads.
func Blocks(ctx context.Context, f teleplay.File, source Source, limit int) Load {
	blocks := map[int64][]byte{} // by their offsets in the file
	return func(p []byte, offset int64) (int, error) {
		c := f.ChunkAt(offset)
		start := offset - (offset-c.Start)%blockSize
		if blocks[start] == nil {
			if len(blocks)*blockSize >= limit {
				return 0, io.EOF
			}
			want := teleplay.Want{ID: c.ID, Size: c.Size, From: int(start - c.Start), Urgency: teleplay.Prepare}
			block, err := Download(ctx, source, want, int(min(blockSize, c.End()-start)))
			if err != nil {
				return 0, err
			}
			blocks[start] = block
		}
		return copy(p, blocks[start][offset-start:]), nil
	}
}

// Download returns so many bytes of a chunk from w.From, which must be the beginning of a part. No cache gets them.
func Download(ctx context.Context, source Source, w teleplay.Want, length int) ([]byte, error) {
	sink := &blockSink{first: w.From / teleplay.PartSize, bytes: make([]byte, length)}
	sink.missing = (1<<teleplay.Parts(length) - 1) << sink.first
	for missing := sink.Missing(); missing != 0; {
		if err := source.Fetch(ctx, w, sink); err != nil {
			return nil, err
		}
		before := missing
		if missing = sink.Missing(); missing == before {
			return nil, io.ErrNoProgress
		}
	}
	return sink.bytes, nil
}

// blockSink is a teleplay.Sink that needs only the parts of one block.
type blockSink struct {
	first int // number of the block's first part in its chunk
	bytes []byte

	mu      sync.Mutex
	missing uint64
}

func (s *blockSink) Missing() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.missing
}

func (s *blockSink) Put(part int, b []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for ; len(b) > 0; part, b = part+1, b[min(len(b), teleplay.PartSize):] {
		if s.missing&(1<<part) != 0 {
			copy(s.bytes[(part-s.first)*teleplay.PartSize:], b[:min(len(b), teleplay.PartSize)])
			s.missing &^= 1 << part
		}
	}
}
