// Package headstart reads ahead of a player that is starting a film.
//
// A player first examines the beginning of the film, often more than a MiB. Only then does it ask for the index, and
// after that for the place where the viewer has stopped. Each step would wait for Telegram. The node needs only the
// first bytes to find the index, so it takes the later steps while the player takes the first.
//
// A viewer waits, so these reads are as urgent as the player's. Those of node.Engine.Prepare wait for all read-ahead.
package headstart

import (
	"context"
	"io"
	"sort"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxFilms is the number of films that get a head start at once. Further players read their films alone.
	maxFilms = 4
	// timeout ends a head start that the player has probably overtaken.
	timeout = 10 * time.Second
	// maxIndex limits the bytes of an index that are requested at once.
	maxIndex = 4 * teleplay.ChunkSize
	// Players and ffmpeg read about firstSeconds of a film before its first picture. maxPictures limits their bytes.
	firstSeconds, maxPictures = 5, 2 * teleplay.ChunkSize
	// Chromium begins each range at a multiple of blockSize. The bytes of a chunk before its first read would arrive last.
	blockSize = 32 << 10
)

// Open returns a file whose reads go through the cache; see seekable.Streamed. Only one goroutine uses each result.
type Open func(context.Context, teleplay.File) io.ReaderAt

// Reader gives films a head start while Run runs.
type Reader struct {
	open   Open
	starts chan start
}

type start struct {
	film   teleplay.File
	second float64
}

// New returns a Reader.
func New(open Open) *Reader { return &Reader{open, make(chan start)} }

// Start tells the Reader that a player is starting a film at a second. It returns immediately.
func (r *Reader) Start(film teleplay.File, second float64) {
	if film.Kind != teleplay.Video || film.Size <= teleplay.ChunkSize || !(second >= 0) {
		return
	}
	select {
	case r.starts <- start{film, second}:
	default:
	}
}

// Run reads the films until ctx ends.
func (r *Reader) Run(ctx context.Context) {
	var workers sync.WaitGroup
	for range maxFilms {
		workers.Go(func() {
			for {
				select {
				case s := <-r.starts:
					r.read(ctx, s.film, s.second)
				case <-ctx.Done():
					return
				}
			}
		})
	}
	workers.Wait()
}

// read ignores errors, because the player gets them when it asks for the same bytes.
func (r *Reader) read(ctx context.Context, film teleplay.File, second float64) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	defer func() { _ = recover() }() // parsers may panic on damaged files
	load := func(from, to int64) {
		from -= from % blockSize
		_, _ = r.open(ctx, film).ReadAt(make([]byte, to-from), from)
	}
	file := &indexReader{ReaderAt: r.open(ctx, film), film: film, load: load}
	if index, _ := filmindex.Index(file, film.Size); len(index) == 0 {
		return
	}
	var keyframes []facts.Keyframe
	if second > 0 {
		if keyframes = Keyframes(file.ReaderAt, film); len(keyframes) == 0 {
			return
		}
	}
	pictures := FirstPictures(film, keyframes, second)
	load(pictures.Start, pictures.End())
}

// Keyframes returns those in the index of a film, or none if it cannot be read.
func Keyframes(r io.ReaderAt, film teleplay.File) (keyframes []facts.Keyframe) {
	defer func() { _ = recover() }() // parsers may panic on damaged files
	keyframes, _ = facts.Keyframes(r, film.Size)
	return keyframes
}

// FirstPictures returns what a player reads before it shows a second of a film. Without keyframes, that is the film's beginning.
func FirstPictures(film teleplay.File, keyframes []facts.Keyframe, second float64) teleplay.Range {
	var first facts.Keyframe
	if len(keyframes) > 0 {
		first = keyframes[sort.Search(len(keyframes)-1, func(i int) bool { return keyframes[i+1].Time > second })]
	}
	length := float64(maxPictures)
	if film.Duration > 0 {
		length = min(length, float64(film.Size)/film.Duration*(max(second-first.Time, 0)+firstSeconds))
	}
	return teleplay.Range{Start: first.Offset, Length: min(int64(length), film.Size-first.Offset)}
}

// indexReader is a film for filmindex.Index. Its first read near the end of the film is the header of the index. It loads
// the following chunks at the same time, so that they need not wait for the length in that header.
type indexReader struct {
	io.ReaderAt
	film   teleplay.File
	load   func(from, to int64)
	loaded bool
}

func (r *indexReader) ReadAt(p []byte, offset int64) (int, error) {
	if rest := r.film.Size - offset; !r.loaded && offset >= teleplay.ChunkSize && rest <= filmindex.MaxIndex {
		r.loaded = true
		var loads sync.WaitGroup
		for c := range r.film.Chunks(teleplay.Range{Start: offset, Length: min(rest, maxIndex)}) {
			loads.Go(func() { r.load(max(c.Start, offset), c.End()) })
		}
		loads.Wait()
	}
	return r.ReaderAt.ReadAt(p, offset)
}
