package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// uncachedFilm is a film that nobody has read, with the times of the seeks in it.
type uncachedFilm struct {
	*libraryFile
	nextOffset func() int64
	firstByte  sample // of each seek, in ms
	baseline   sample // of the call to Telegram before each seek, in ms
}

// uncachedSeeks measures the time to the first byte when one viewer seeks to offsets of a film that
// nobody has read, in turn in a stored film and in one of an attached channel. The baseline is the
// time of a bare call: gotd's client asks for 16 KiB, and the time ends before it decrypts the response.
func uncachedSeeks(r *nodeRun, ctx context.Context) (err error) {
	var films [2]*uncachedFilm
	for i, add := range []func(context.Context, int64) (*libraryFile, error){r.uploadNewFile, r.attachNewFile} {
		f, err := add(ctx, largeFileSize)
		if err != nil {
			return err
		}
		films[i] = &uncachedFilm{libraryFile: f, nextOffset: seekOffsets(f)}
	}
	r.seed++
	gotd, err := r.telegram.newGotdClient(ctx, 0, r.seed)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, gotd.close()) }()
	stored, attached := films[0], films[1]
	seeksPerRound := r.fullOrQuick(20, seeksPerBurst)
	for len(stored.firstByte) < r.fullOrQuick(3, 1)*seeksPerRound {
		for _, f := range films {
			if err := r.seekAfterBurst(ctx, f, gotd); err != nil {
				return err
			}
		}
	}
	notes := fmt.Sprintf("16 MiB are read before every %dth seek", seeksPerBurst)
	r.addMeasurement("first byte of a seek", "1 viewer, uncached", notes, "ms", stored.firstByte)
	r.addMeasurement("first byte of a seek", "1 viewer, uncached, attached", "the same in a film of an attached channel, in turn", "ms", attached.firstByte)
	notes = fmt.Sprintf("in turn with the seeks; computed time: round trip + 16 KiB / rate = %.1f ms", ms(warmCallTime(teleplay.PartSize)))
	r.addMeasurement("getFile of 16 KiB", "one warm connection", notes, "ms", stored.baseline)
	r.checkLimit("storm_cold_first_byte_p50", stored.firstByte.median()/stored.baseline.median())
	r.checkLimit("storm_cold_first_byte_p95", ratios(p95OfRounds(stored.firstByte, seeksPerRound), p95OfRounds(stored.baseline, seeksPerRound)).median())
	r.checkLimit("storm_attached_seek_p50", attached.firstByte.median()/stored.firstByte.median())
	return nil
}

// p95OfRounds returns the 95th percentile of each round of n times, because one short stall of the machine can decide that of a round.
func p95OfRounds(times sample, n int) (s sample) {
	for round := range slices.Chunk(times, n) {
		s = append(s, round.percentile(95))
	}
	return s
}

// seekAfterBurst reads 16 MiB of a film, so that the node's connections to Telegram have had traffic, and then seeks
// a few times. gotd's client calls Telegram before each seek.
func (r *nodeRun) seekAfterBurst(ctx context.Context, f *uncachedFilm, gotd *gotdClient) error {
	const burst = 16 * teleplay.ChunkSize
	if _, _, err := gotd.timeCall(ctx, 4*teleplay.PartSize); err != nil { // ends TCP's slow start for the next calls
		return err
	}
	offset := f.nextOffset()
	if _, err := r.readRange(ctx, 1, f.libraryFile, offset, offset+burst, burst); err != nil {
		return err
	}
	for range seeksPerBurst {
		// Seeks start at different times after the previous read, whose last parts may still be arriving from Telegram.
		seekAt := time.Now().Add(time.Duration(r.fullOrQuick(200, 1)+rand.IntN(50)) * time.Millisecond)
		if err := sleep.For(ctx, time.Until(seekAt)-2*benchRTT); err != nil {
			return err
		}
		_, baseline, err := gotd.timeCall(ctx, teleplay.PartSize)
		if err == nil {
			err = sleep.For(ctx, time.Until(seekAt))
		}
		if err != nil {
			return err
		}
		took, err := r.readRange(ctx, 0, f.libraryFile, f.nextOffset()+rand.Int64N(teleplay.ChunkSize), f.size, bytesPerSeek)
		if err != nil {
			return err
		}
		f.firstByte, f.baseline = append(f.firstByte, ms(took)), append(f.baseline, ms(baseline))
	}
	return nil
}
