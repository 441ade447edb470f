package node

import (
	"context"
	"log/slog"
	"math"
	"time"

	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/media/length"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// prepareTimeout limits how long this node fetches the beginning and the index of one film in
	// advance. What is still missing then is fetched only when a player needs it.
	prepareTimeout = time.Minute
	// maxPreparing is how many films may be prepared at once, for example when a user sends a whole
	// season to the bot. For further films nothing is fetched in advance.
	maxPreparing = 32
)

// Prepare fetches in advance what a player of file f requests first: the beginning and the index of
// the film, which are pinned in the cache. If at is above 0, it is a position in the file in bytes.
// Then Prepare also fetches the chunk at this position, the chunk before it and the chunk after it.
// Prepare returns at once and works in the background. It does nothing if too many films are being
// prepared.
//
// The catalog does not store where the index is, because finding it in the film takes only a few
// reads.
func (e *Engine) Prepare(f teleplay.File, at int64) {
	e.PrepareAndDetect(f, at, nil)
}

// PrepareAndDetect does the same as Prepare, and also finds out the type and the length of the file
// from its bytes. Then it calls found, in the background. It does not call found if the preparation
// fails or if too many films are being prepared.
func (e *Engine) PrepareAndDetect(f teleplay.File, at int64, found func(teleplay.Detected)) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.startPreparation(f, at, math.MaxInt, found, func(int) {})
}

// startPreparation prepares a film in the background and fetches at most budget chunks for it, not
// counting the first chunk of the film. Then it calls end with the unused part of the budget. If
// found is not nil, it calls found as PrepareAndDetect does. The caller holds Engine.mu; end may be
// called with and without the lock.
func (e *Engine) startPreparation(f teleplay.File, at int64, budget int, found func(teleplay.Detected), end func(unused int)) {
	if f.Size <= 0 || e.closed || e.preparing >= maxPreparing {
		end(budget)
		return
	}
	e.preparing++
	e.wg.Go(func() {
		ctx, cancel := context.WithTimeout(context.Background(), prepareTimeout)
		defer cancel()
		prep := preparation{ctx, e, f, budget}
		err := prep.run(at)
		if err == nil && found != nil {
			var d length.Found
			if d, err = length.Find(seekable.New(f, prep.load), teleplay.File{Size: f.Size}, nil); err == nil {
				found(d.Detected)
			}
		}
		if err != nil {
			e.log.Debug("fetching the beginning and the index of a film in advance failed", slog.Int("message", int(f.Message)), slog.Any("err", err))
		}
		end(prep.budget)
		e.mu.Lock()
		defer e.mu.Unlock()
		e.preparing--
	})
}

func (prep *preparation) run(at int64) error {
	if size := prep.file.Size; at > 0 && at < size {
		around := teleplay.Range{Start: max(0, at-teleplay.ChunkSize)}
		around.Length = min(size, at+teleplay.ChunkSize+1) - around.Start
		if err := prep.eachChunk(around, func(teleplay.FileChunk, *teleplay.Chunk) {}); err != nil {
			return err
		}
	}
	ranges, err := filmindex.Index(seekable.New(prep.file, prep.load), prep.file.Size)
	if err != nil {
		return err
	}
	var added []Offer
	defer func() {
		if len(added) > 0 {
			prep.engine.onPinned(added)
		}
	}()
	for _, r := range append(ranges, teleplay.Range{Length: 1}) {
		err := prep.eachChunk(r, func(_ teleplay.FileChunk, ch *teleplay.Chunk) {
			if prep.engine.pin(ch) {
				added = append(added, Offer{ch.ID, len(ch.Bytes), true})
			}
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// pin pins a chunk in memory and on the disk. It returns whether the chunk was not pinned in memory
// before.
func (e *Engine) pin(ch *teleplay.Chunk) bool {
	if e.disk != nil {
		e.disk.Pin(ch)
	}
	return e.cache.Pin(ch)
}

// preparation fetches the beginning and the index of one film before anybody plays the film. Its
// requests for chunks are less urgent than those of all players.
type preparation struct {
	ctx    context.Context
	engine *Engine
	file   teleplay.File
	budget int // how many more chunks may be fetched to prepare this film, not counting its first chunk
}

// load is the seekable.Load of the film. It keeps to the budget.
func (prep *preparation) load(p []byte, offset int64) (n int, err error) {
	span := teleplay.Range{Start: offset, Length: int64(len(p))}
	err = prep.eachChunk(span, func(c teleplay.FileChunk, ch *teleplay.Chunk) {
		from, to := c.Trim(span)
		n += copy(p[n:], ch.Bytes[from:to])
	})
	return n, err
}

// eachChunk fetches the chunks of a range of the film one after the other, and calls use for each
// of them. It fetches nothing if more chunks are missing than prep.budget allows.
func (prep *preparation) eachChunk(r teleplay.Range, use func(teleplay.FileChunk, *teleplay.Chunk)) error {
	lacks := prep.engine.countMissing(prep.file, r)
	if lacks > prep.budget {
		return errBusy // the budget does not suffice for all missing chunks of this range; a player cannot use a part of an index, so fetch nothing
	}
	prep.budget -= lacks
	for c := range prep.file.Chunks(r) {
		ch, err := prep.engine.loadChunk(prep.ctx, c.ID, c.Size, teleplay.Prepare)
		if err != nil {
			return err
		}
		use(c, ch)
	}
	return nil
}

// countMissing returns how many chunks of a range of a file are neither cached nor being fetched.
// It does not count the first chunk of the file, which players read anyway.
func (e *Engine) countMissing(f teleplay.File, r teleplay.Range) (n int) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for c := range f.Chunks(r) {
		if _, here := e.cache.Peek(c.ID); !here && c.Number > 0 && e.fetches[c.ID] == nil && !e.onDisk(c.ID) {
			n++
		}
	}
	return n
}

// loadChunk returns a complete chunk. If the chunk is not in memory, loadChunk fetches it and waits
// for it.
func (e *Engine) loadChunk(ctx context.Context, id teleplay.ChunkID, size int, u teleplay.Urgency) (*teleplay.Chunk, error) {
	f, ch, err := e.join(id, size, 0, u)
	if f != nil {
		defer e.leave(f)
		select {
		case <-f.done:
			ch, err = f.chunk, f.err
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
	if err == nil && len(ch.Bytes) != size {
		return nil, sizeMismatch(id, size)
	}
	return ch, err
}
