package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/sleep"
)

// cachedSeeks measures the time to the first byte when many viewers seek in a cached film.
func cachedSeeks(r *nodeRun, ctx context.Context) error {
	// The simulated network delays must begin before the node fetches anything from Telegram. A
	// node that has measured a faster network would take the delays for a connection problem.
	if !r.quick {
		if err := r.telegram.setNetwork(ctx, profileBench); err != nil {
			return err
		}
	}
	f, err := r.uploadNewFile(ctx, filmSize)
	if err != nil {
		return err
	}
	if _, err := r.readRange(ctx, 0, f, 0, f.size, f.size); err != nil {
		return err
	}
	before, err := r.telegram.fetchedBytesWhenIdle(ctx)
	if err != nil {
		return err
	}
	viewers, seeks := r.fullOrQuick(100, 3), r.fullOrQuick(10, 2)
	var first, baseline, rounds sample
	for range r.fullOrQuick(5, 1) { // one short stall of the machine can decide the percentile of a round
		own, plain, err := r.seekRandomly(ctx, f, viewers, seeks)
		if err != nil {
			return err
		}
		first, baseline = append(first, own...), append(baseline, plain...)
		rounds = append(rounds, own.percentile(95)/plain.percentile(95))
	}
	after, err := r.telegram.fetchedBytesWhenIdle(ctx)
	if err != nil {
		return err
	}
	conditions := fmt.Sprintf("%d viewers, cached", viewers)
	r.addMeasurement("first byte of a seek", conditions,
		fmt.Sprintf(
			"in each round, each viewer requests %d open-ended ranges at random offsets of a film of 100 MB, each over a new connection, up to 1 s apart",
			seeks),
		"ms", first)
	r.addMeasurement("first byte of a seek", "plain server",
		"each viewer asks a server that only writes 64 KiB from memory, in turn with the node",
		"ms", baseline)
	r.addMeasurement("fetched meanwhile", conditions,
		"bytes that the node fetched from the fake Telegram during these seeks",
		"B", sample{float64(after - before)})
	r.checkLimit("storm_cached_first_byte_p95", rounds.median())
	return nil
}

// seekRandomly lets several viewers seek to random offsets of a film at the same time. After each
// seek, the viewer asks a plain server. It returns the times to the first byte from the node and
// from the plain server, in ms. Before each request, a viewer waits for a random time.
func (r *nodeRun) seekRandomly(ctx context.Context, f *libraryFile, viewers, seeks int) (first, baseline sample, err error) {
	const interval = 500 * time.Millisecond
	plain, err := startPlainServer(r.stderr.other, bytesPerSeek)
	if err != nil {
		return nil, nil, err
	}
	defer plain.stop()
	var mu sync.Mutex
	g, ctx := errgroup.WithContext(ctx)
	for v := range viewers {
		random := rand.New(rand.NewPCG(uint64(f.seed), uint64(v)))
		g.Go(func() error {
			for range seeks {
				if err := sleep.For(ctx, rand.N(interval)); err != nil {
					return err
				}
				took, err := r.readRange(ctx, v, f, random.Int64N(f.size), f.size, bytesPerSeek)
				if err != nil {
					return err
				}
				if err := sleep.For(ctx, rand.N(interval)); err != nil {
					return err
				}
				plainTime, _, err := plain.timeResponse(bytesPerSeek)
				if err != nil {
					return err
				}
				mu.Lock()
				first, baseline = append(first, ms(took)), append(baseline, ms(plainTime))
				mu.Unlock()
			}
			return nil
		})
	}
	err = g.Wait()
	return first, baseline, err
}

// simultaneousSeeks measures the time to the first byte when many viewers seek in an uncached film
// at the same time.
func simultaneousSeeks(r *nodeRun, ctx context.Context) error {
	f, err := r.uploadNewFile(ctx, largeFileSize)
	if err != nil {
		return err
	}
	nextOffset := seekOffsets(f)
	viewers := r.fullOrQuick(20, 2)
	var first sample
	for range r.fullOrQuick(5, 1) {
		times := make(sample, viewers)
		g, groupCtx := errgroup.WithContext(ctx)
		for v := range viewers {
			offset := nextOffset()
			g.Go(func() error {
				took, err := r.readRange(groupCtx, v, f, offset, f.size, bytesPerSeek)
				times[v] = ms(took)
				return err
			})
		}
		if err := g.Wait(); err != nil {
			return err
		}
		first = append(first, times...)
		if _, err := r.telegram.fetchedBytesWhenIdle(ctx); err != nil {
			return err
		}
	}
	r.addMeasurement("first byte of a seek", fmt.Sprintf("%d viewers at once, uncached", viewers),
		"each viewer seeks to another offset; the benchmark requires no maximum for this time",
		"ms", first)
	return nil
}
