package tags

import (
	"context"
	"io"
	"sync"

	"github.com/teleplay/teleplay"
)

const (
	// blockSize is how many bytes one download gets. The first block has the tags of most files.
	blockSize = 128 << 10
	// These limit the downloads for one file. The rest of the file then seems to be missing. A song may have a large cover.
	maxSongBlocks, maxPhotoBlocks = 128, 6
)

// Source downloads parts of chunks; telegram.Pool implements it.
type Source interface {
	Fetch(ctx context.Context, w teleplay.Want, sink teleplay.Sink) error
}

// remoteFile reads a file in Telegram block by block.
type remoteFile struct {
	ctx    context.Context
	source Source
	file   teleplay.File

	blocks map[int64][]byte // by their offsets in the file
	err    error            // error of the failed download; nothing is downloaded after it
}

func (r *remoteFile) ReadAt(p []byte, offset int64) (n int, err error) {
	for n < len(p) {
		at := offset + int64(n)
		block := r.block(at - at%blockSize)
		if int(at%blockSize) >= len(block) {
			return n, io.EOF
		}
		n += copy(p[n:], block[at%blockSize:])
	}
	return n, nil
}

// block returns the block that begins at an offset, or nil if it is not available.
func (r *remoteFile) block(offset int64) []byte {
	most := maxSongBlocks
	if r.file.Kind == teleplay.Image {
		most = maxPhotoBlocks
	}
	if b, ok := r.blocks[offset]; ok || r.err != nil || len(r.blocks) == most || offset < 0 || offset >= r.file.Size {
		return b
	}
	id := teleplay.ChunkID{Message: r.file.Message, Index: uint16(offset / teleplay.ChunkSize)}
	from := int(offset - id.Offset())
	sink := &blockSink{first: from / teleplay.PartSize, bytes: make([]byte, min(blockSize, r.file.Size-offset))}
	sink.missing = (1<<((len(sink.bytes)+teleplay.PartSize-1)/teleplay.PartSize) - 1) << sink.first
	if r.err = r.source.Fetch(r.ctx, teleplay.Want{ID: id, Size: id.Length(r.file.Size), From: from, Urgency: teleplay.Prepare}, sink); r.err != nil {
		return nil
	}
	if r.blocks == nil {
		r.blocks = map[int64][]byte{}
	}
	r.blocks[offset] = sink.bytes
	return sink.bytes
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
