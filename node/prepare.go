package node

import (
	"cmp"
	"context"
	"log/slog"
	"math"
	"time"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/media/headstart"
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
	// maxLikelyChunks limits what a film costs that nobody may play. An MP4 of three hours has an index of about 8 MB.
	maxLikelyChunks = 16
)

// Prepare fetches in advance what a player of file f requests first: the beginning and the index of
// the film, which are pinned in the cache. If second is above 0, Prepare also fetches the first pictures there.
// Prepare returns at once and works in the background. It does nothing if too many films are being
// prepared.
//
// The catalog does not store where the index is, because finding it in the film takes only a few
// reads.
func (e *Engine) Prepare(f teleplay.File, second float64) {
	e.PrepareAndDetect(f, second, nil)
}

// PrepareAndDetect does the same as Prepare, and also finds out the type and the length of the file
// from its bytes. Then it calls found, in the background. It does not call found if the preparation
// fails or if too many films are being prepared.
func (e *Engine) PrepareAndDetect(f teleplay.File, second float64, found func(teleplay.Detected)) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.startPreparation(f, second, math.MaxInt, found, func(int) {})
}

// startPreparation prepares a film in the background and fetches at most budget chunks for it, not
// counting the first chunk of the film. Then it calls end with the unused part of the budget. If
// found is not nil, it calls found as PrepareAndDetect does. The caller holds Engine.mu; end may be
// called with and without the lock.
func (e *Engine) startPreparation(f teleplay.File, second float64, budget int, found func(teleplay.Detected), end func(unused int)) {
	if f.Size <= 0 || e.closed || e.preparing >= maxPreparing {
		end(budget)
		return
	}
	e.preparing++
	e.wg.Go(func() {
		ctx, cancel := context.WithTimeout(context.Background(), prepareTimeout)
		defer cancel()
		prep := preparation{ctx, e, f, budget}
		err := prep.pinIndex()
		if err == nil && second > 0 {
			err = prep.fetchPictures(second)
		}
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

// PrepareLikely is like Prepare, but also fetches the first pictures of the beginning, which players examine before they resume.
// It returns when they have arrived, or when ctx ends.
func (e *Engine) PrepareLikely(ctx context.Context, f teleplay.File, second float64) error {
	ctx, cancel := context.WithTimeout(ctx, prepareTimeout)
	defer cancel()
	prep := preparation{ctx, e, f, maxLikelyChunks}
	if err := prep.pinIndex(); err != nil {
		return err
	}
	return prep.fetchPictures(max(second, 0), 0)
}

// fetchPictures fetches what a player reads before it shows each of some seconds.
func (prep *preparation) fetchPictures(seconds ...float64) (err error) {
	f := prep.file
	var keyframes []facts.Keyframe
	if f.Kind == teleplay.Video {
		index := preparation{prep.ctx, prep.engine, f, min(prep.budget, 2)} // a fragmented MP4 must not be read chunk after chunk
		keyframes = headstart.Keyframes(seekable.New(f, index.load), f)
	}
	for _, second := range seconds {
		r := headstart.FirstPictures(f, keyframes, second)
		if len(keyframes) == 0 && second > 0 {
			r = estimatedPlace(f, second)
		}
		err = cmp.Or(err, prep.eachChunk(r, func(teleplay.FileChunk, *teleplay.Chunk) {}))
	}
	return err
}

// estimatedPlace returns three chunks around a second, as if all seconds of the file had the same size. It returns
// nothing if the length is unknown, or if the second is beyond it.
func estimatedPlace(f teleplay.File, second float64) teleplay.Range {
	duration := cmp.Or(f.Duration, cmp.Or(f.Progress, &teleplay.Progress{}).Duration)
	if second >= duration {
		return teleplay.Range{}
	}
	at := int64(float64(f.Size) * (second / duration))
	start := max(0, at-teleplay.ChunkSize)
	return teleplay.Range{Start: start, Length: min(f.Size, at+teleplay.ChunkSize+1) - start}
}

// pinIndex fetches and pins the beginning and the index.
func (prep *preparation) pinIndex() error {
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
