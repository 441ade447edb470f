package main

import (
	"context"
	"fmt"
	"math/rand/v2"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// filmSize is the size in bytes of films that fit into the node's cache.
	filmSize = 100_000_000
	// largeFileSize is the size in bytes of films in which viewers seek to many offsets that nobody
	// has read yet.
	largeFileSize = teleplay.MaxFileSize
)

// film is a synthetic file of the maximum size in the storage channel. nextChunk returns the film's
// chunks in random order, each only once, so that benchmarks measure chunks that nobody has read
// before.
type film struct {
	message      int32
	seed         fileSeed
	rand         *rand.Rand
	unreadChunks []int
}

const chunksPerFilm = teleplay.MaxFileSize / teleplay.ChunkSize

func (t *fakeTelegram) addFilm(ctx context.Context, seed uint32) (*film, error) {
	message, err := t.postFile(ctx, seed, teleplay.MaxFileSize)
	if err != nil {
		return nil, err
	}
	return newFilm(message, seed), nil
}

func newFilm(message int32, seed uint32) *film {
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	return &film{message, fileSeed(seed), random, random.Perm(chunksPerFilm)}
}

// nextChunk returns the id of a chunk of the film that it has not returned before. It fails when it
// has returned all chunks.
func (f *film) nextChunk() (teleplay.ChunkID, error) {
	if len(f.unreadChunks) == 0 {
		return teleplay.ChunkID{}, fmt.Errorf("the benchmark has read all %d chunks of its film: run it with a smaller load", chunksPerFilm)
	}
	last := len(f.unreadChunks) - 1
	id := teleplay.ChunkID{Message: f.message, Index: uint16(f.unreadChunks[last])}
	f.unreadChunks = f.unreadChunks[:last]
	return id, nil
}

// randomOffset returns a random offset in a chunk, for a seek. From this offset on, the chunk has
// at least 64 KiB.
func (f *film) randomOffset() int {
	return f.rand.IntN(teleplay.ChunkSize - startParts*teleplay.PartSize + 1)
}

// checkChunk returns an error if the chunk in s differs from the synthetic film.
func (f *film) checkChunk(s *chunkSink) error { return f.seed.check(s.id.Offset(), s.data) }
