package telegram_test

import (
	"context"
	"encoding/binary"
	"sync"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// syntheticBytes returns length bytes of the synthetic file with this seed, from offset on. It
// implements the formula in internal/telegram/fake/README.md independently of the fake Telegram.
//
//go:norace
func syntheticBytes(seed uint32, offset int64, length int) []byte {
	scramble := func(x uint32) uint32 {
		x = (x ^ x>>16) * 0x7FEB352D
		x = (x ^ x>>15) * 0x846CA68B
		return x ^ x>>16
	}
	k := scramble(seed+0x9E3779B9) | 1
	first := offset / 4
	words := (offset+int64(length)+3)/4 - first
	b := make([]byte, 0, 4*words)
	for i := range words {
		b = binary.LittleEndian.AppendUint32(b, scramble(uint32(first+i+1)*k))
	}
	skip := offset % 4
	return b[skip : skip+int64(length)]
}

// chunkSink is a Sink that stores one chunk.
type chunkSink struct {
	mu      sync.Mutex
	bytes   []byte
	missing uint64
	first   int // number of the part that arrived first; −1 = no part has arrived yet
}

func newChunkSink(length int) *chunkSink {
	return &chunkSink{bytes: make([]byte, length), missing: ^uint64(0) >> (64 - teleplay.Parts(length)), first: -1}
}

func (f *chunkSink) Missing() uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.missing
}

func (f *chunkSink) Put(part int, b []byte) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.first < 0 {
		f.first = part
	}
	for i := 0; i*teleplay.PartSize < len(b); i++ {
		bit := uint64(1) << (part + i)
		if f.missing&bit != 0 {
			copy(f.bytes[(part+i)*teleplay.PartSize:], b[i*teleplay.PartSize:min(len(b), (i+1)*teleplay.PartSize)])
			f.missing &^= bit
		}
	}
}

// fetch downloads one complete chunk of a file with size bytes, as for a player. The parameter from
// is the offset in the chunk of the byte that the player waits for.
func fetch(ctx context.Context, p *telegram.Pool, id teleplay.ChunkID, size int64, from int) ([]byte, error) {
	f := newChunkSink(id.Length(size))
	if err := p.Fetch(ctx, teleplay.Want{ID: id, Size: len(f.bytes), From: from}, f); err != nil {
		return nil, err
	}
	return f.bytes, nil
}
