package finder

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// enoughSeconds of a file must be at home before it is read. Each new file has its first seconds and its index there.
	enoughSeconds = 45
	// usualSeconds is assumed for a file of unknown length.
	usualSeconds = 30 * 60
	// rereadTime is the pause between two readings of a file whose bytes are still arriving.
	rereadTime = 15 * time.Second
	// pieceSeconds are decoded at once. Behind missing bytes, reading continues at the next multiple of gapSeconds.
	pieceSeconds, gapSeconds = 240, 60
)

// atHome returns a number that identifies the chunks of a file on the disks, or 0 if they are too few to read.
func (f *Finder) atHome(file skips.File) (chunks uint64) {
	var bytes float64
	for _, post := range file.Posts() {
		amount := f.home[post.Key()]
		bytes += float64(amount.Chunks) * teleplay.ChunkSize
		chunks = 31*chunks + uint64(amount.Sum)
	}
	if bytes < float64(file.Size)*min(1, enoughSeconds/cmp.Or(file.Duration, usualSeconds)) {
		return 0
	}
	return chunks
}

// readNext reads the most urgent file that has other chunks than at its last reading. It returns when to call it again; zero = never.
func (e episodes) readNext(ctx context.Context, asked bool) (again time.Time) {
	// The inventory does not list chunks in memory, so only a player's request is a sign of them.
	unlisted := asked && slices.ContainsFunc(e.o.Inventory.Nodes(), func(n inventory.Node) bool { return n.Present && n.Room.Size == 0 })
	for i := range e.nearest(e.playing) {
		f, chunks := e.files[i], e.atHome(e.files[i])
		changed := (chunks != 0 && chunks != f.Home) || (unlisted && i == e.playing)
		if f.Complete || !changed {
			continue
		}
		until := e.paused[f.ID]
		if !until.After(time.Now()) {
			e.paused[f.ID] = e.pauseAfter(f.ID, e.readAndRecord(ctx, i, chunks))
			return time.Now()
		}
		if again.IsZero() || until.Before(again) {
			again = until
		}
	}
	return again
}

// pauseAfter returns when a file may be read again. Each further failure doubles the pause, up to about a day.
func (f *Finder) pauseAfter(file int32, err error) time.Time {
	if err == nil {
		delete(f.failures, file)
		return time.Now().Add(rereadTime)
	}
	pause := sleep.Backoff(f.failures[file], rereadTime, rereadTime<<12)
	f.failures[file]++
	f.o.Log.Debug("cannot read the sound of an episode", "file", file, "retry_in", pause, "err", err)
	return time.Now().Add(pause)
}

var errUnread = errors.New("a node has not sent its chunks, or the sound is damaged")

// readAndRecord reads a file, and records that these chunks need no further reading.
func (e episodes) readAndRecord(ctx context.Context, at int, chunks uint64) error {
	f := &e.files[at]
	whole := e.o.Inventory.HasAllAnywhere(f.File)
	own, unsuitable, err := e.open(ctx, *f)
	if own != nil {
		err = e.readWithNeighbours(ctx, at, own)
	}
	if err != nil || f.Home == chunks {
		return err
	}
	if whole && !unsuitable && !f.Complete {
		return errUnread
	}
	f.Home = chunks
	return e.o.Catalog.SetResult(ctx, f.File, f.Result)
}

// readWithNeighbours reads a file, and of its neighbours what their comparison lacks.
func (e episodes) readWithNeighbours(ctx context.Context, at int, own *skips.Sound) error {
	// A file that was read can be without its sound: the catalog keeps only the newest ones, and a backup none.
	others := e.neighbours(at, maxNeighbours, func(f skips.File) bool { return hasSound(f) || (f.Compared != nil && e.atHome(f) != 0) })
	for n, i := range others {
		if n >= 2 && !hasSound(e.files[i]) {
			continue
		}
		other, _, err := e.open(ctx, e.files[i])
		if other != nil {
			own.Need(other)
			if other.Need(own) || !hasSound(e.files[i]) {
				err = e.read(ctx, &e.files[i], other)
			}
		}
		if err != nil {
			return err
		}
	}
	return e.read(ctx, &e.files[at], own)
}

// open returns the stored sound of a file, or a new one. It returns nil if the file's tracks are unknown, or if it is
// unsuitable for skips.NewSound.
func (e episodes) open(ctx context.Context, f skips.File) (sound *skips.Sound, unsuitable bool, _ error) {
	if stored, err := e.sound(ctx, f); stored != nil || err != nil {
		return stored, false, err
	}
	film, err := e.o.Decoder.HomeFacts(ctx, f.File)
	if err != nil || film.Container == "" {
		return nil, false, err
	}
	sound = skips.NewSound(film)
	return sound, sound == nil, nil
}

// read adds to a sound what is at home, and stores it.
func (e episodes) read(ctx context.Context, f *skips.File, sound *skips.Sound) error {
	for _, track := range sound.Tracks {
		if err := e.readTrack(ctx, f.File, track); err != nil {
			return err
		}
	}
	if sound.Known() == f.Known && sound.Complete() == f.Complete {
		return nil
	}
	err := e.o.Catalog.SetSound(ctx, f.File, sound)
	if err == nil {
		f.Known, f.Complete, e.sounds[f.ID] = sound.Known(), sound.Complete(), sound
	}
	return err
}

func (f *Finder) readTrack(ctx context.Context, file teleplay.File, track skips.Track) error {
	for at := 0.0; ; {
		span, missing := track.Print.Missing(at)
		if !missing {
			return nil
		}
		end := min(span.End, span.Start+pieceSeconds)
		samples, err := f.o.Decoder.HomeSound(ctx, file, track.Number, skips.Span{Start: span.Start, End: end + skips.Overhang})
		if err != nil {
			return err
		}
		if at = track.Print.Add(span.Start, samples); at < end {
			at = gapSeconds * (1 + math.Floor(at/gapSeconds))
		}
	}
}
