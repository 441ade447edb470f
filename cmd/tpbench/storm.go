package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// stormCommand is the benchmark of a node with many viewers. It measures seeks in cached and
// uncached films, what the node fetches from Telegram when several viewers read the same bytes, the
// node's highest throughput, and a restart.
type stormCommand struct{ nodeBenchmark }

// stormMemory is the setting for the size of a node's memory cache in the benchmark storm. A film
// of 100 MB fits into the cache.
const stormMemory = "CACHE_MEMORY=512MiB"

func (c *stormCommand) Run(ctx context.Context) error {
	return c.runAndReport(ctx, func(ctx context.Context) (*report, error) {
		return c.measure(ctx, "storm", profileBench, 2, []string{stormMemory, "CACHE_DISK_SIZE=2GiB"},
			cachedSeeks, uncachedSeeks, simultaneousSeeks, abandonedRequests,
			sharedFilm, sharedChunk, repeatedReads, restartAfterKill)
	})
}

// abandonedRequests measures how many bytes a node fetches from Telegram for a player that requests
// the rest of an uncached film, reads 1 MiB and closes the connection.
func abandonedRequests(r *nodeRun, ctx context.Context) error {
	f, err := r.uploadNewFile(ctx, largeFileSize)
	if err != nil {
		return err
	}
	var fetched sample
	for i := range r.fullOrQuick(10, 2) {
		start := int64(i)*4*seekDistance + seekDistance + 12345
		n, err := r.fetchedDuring(ctx, func() error {
			_, err := r.readRange(ctx, 0, f, start, f.size, teleplay.ChunkSize)
			return err
		})
		if err != nil {
			return err
		}
		fetched = append(fetched, float64(n)/(1<<20))
	}
	r.addMeasurement("fetched for a seek", "uncached, 1 MiB read",
		"the viewer requests an open-ended range and closes the connection after 1 MiB; the fake Telegram counts the fetched bytes until the node requests nothing more",
		"MiB", fetched)
	r.checkLimit("storm_open_range", fetched.percentile(100))
	return nil
}

// restartAfterKill kills the node, starts it again and measures seeks in a film that a viewer has
// read before the kill. After the restart the node reads the film from its disk cache.
func restartAfterKill(r *nodeRun, ctx context.Context) error {
	const maxWriteTime = 2 * time.Second // how long the node may take to write the film to its disk cache
	f, err := r.uploadNewFile(ctx, filmSize)
	if err != nil {
		return err
	}
	if _, err := r.readRange(ctx, 0, f, 0, f.size, f.size); err != nil {
		return err
	}
	if err := sleep.For(ctx, maxWriteTime); err != nil {
		return err
	}
	r.kill()
	if err := dropFileCache(r.dataDir); err != nil {
		return err
	}
	if err := r.start(ctx); err != nil {
		return err
	}
	var first sample
	random := rand.New(rand.NewPCG(uint64(r.seed), 0))
	n, err := r.fetchedDuring(ctx, func() error {
		for range r.fullOrQuick(100, 2) {
			took, err := r.readRange(ctx, 0, f, random.Int64N(f.size), f.size, bytesPerSeek)
			if err != nil {
				return err
			}
			first = append(first, ms(took))
		}
		_, err := r.readRange(ctx, 0, f, 0, f.size, f.size)
		return err
	})
	if err != nil {
		return err
	}
	const conditions = "1 viewer, after a restart"
	r.addMeasurement("first byte of a seek", conditions,
		"random offsets of a film of 100 MB that was read before the node was killed; the kernel has dropped its cached copies of the node's files",
		"ms", first)
	r.addMeasurement("fetched meanwhile", conditions,
		"bytes that the node fetched during these seeks and a read of the whole film; counted by the fake Telegram",
		"B", sample{float64(n)})
	r.checkLimit("storm_restart_fetched", float64(n))
	return nil
}

// sharedFilm measures how many bytes a node fetches from Telegram when 4 viewers read the same
// uncached film at the same time.
func sharedFilm(r *nodeRun, ctx context.Context) error {
	const viewers, size = 4, 50_000_000
	var fetched sample
	for range r.fullOrQuick(3, 1) {
		// The upload of the film is measured, too: the node fetches the start of a new film from
		// Telegram before anybody reads it.
		n, err := r.fetchedDuring(ctx, func() error {
			f, err := r.uploadNewFile(ctx, size)
			if err != nil {
				return err
			}
			return readTogether(ctx, []*nodeProcess{r.nodeProcess}, f, viewers, 0, size)
		})
		if err != nil {
			return err
		}
		fetched = append(fetched, float64(n)/size)
	}
	r.addMeasurement("fetched for a film", fmt.Sprintf("%d viewers at once, uncached", viewers),
		"each viewer reads the whole film of 50 MB; the fake Telegram counts the fetched bytes, including parts that the node requested twice because a response was late",
		"× the film", fetched)
	r.checkLimit("storm_one_film", fetched.percentile(100))
	return nil
}

// sharedChunk measures how many bytes a node fetches from Telegram when 200 viewers read the same
// uncached chunk at the same time.
func sharedChunk(r *nodeRun, ctx context.Context) error {
	f, err := r.uploadNewFile(ctx, largeFileSize)
	if err != nil {
		return err
	}
	viewers := r.fullOrQuick(200, 5)
	var fetched sample
	for i := range r.fullOrQuick(5, 1) {
		start := int64(i+1) * seekDistance
		n, err := r.fetchedDuring(ctx, func() error {
			return readTogether(ctx, []*nodeProcess{r.nodeProcess}, f, viewers, start, start+teleplay.ChunkSize)
		})
		if err != nil {
			return err
		}
		fetched = append(fetched, float64(n)/teleplay.ChunkSize)
	}
	r.addMeasurement("fetched for a chunk", fmt.Sprintf("%d viewers at once, uncached", viewers),
		"each viewer reads the same chunk of 1 MiB; the fake Telegram counts the fetched bytes",
		"× the chunk", fetched)
	r.checkLimit("storm_one_chunk", fetched.percentile(100))
	return nil
}

// repeatedReads measures the highest throughput of a node: one viewer reads the same film from the
// node's memory again and again. After each read, a server that only writes bytes from memory sends
// the same number of bytes, for comparison.
func repeatedReads(r *nodeRun, ctx context.Context) error {
	f, err := r.uploadNewFile(ctx, filmSize)
	if err != nil {
		return err
	}
	if !r.quick {
		if err := r.telegram.setNetwork(ctx, profileNone); err != nil {
			return err
		}
	}
	if _, err := r.readRange(ctx, 0, f, 0, f.size, f.size); err != nil {
		return err
	}
	plain, err := startPlainServer(r.stderr.other, f.size)
	if err != nil {
		return err
	}
	defer plain.stop()
	var nodeRates, plainRates, ratios sample
	for i := range 1 + r.fullOrQuick(21, 2) { // the results of the first round are ignored, because it only warms up both servers
		took, err := r.timeWholeFile(ctx, f)
		if err != nil {
			return err
		}
		_, plainTime, err := plain.timeResponse(f.size)
		if err != nil {
			return err
		}
		if i > 0 {
			nodeRates = append(nodeRates, mbPerSecond(f.size, took)/1000)
			plainRates = append(plainRates, mbPerSecond(f.size, plainTime)/1000)
			ratios = append(ratios, plainTime.Seconds()/took.Seconds())
		}
	}
	r.addMeasurement("throughput", "1 viewer, same 100 MB again",
		"measured from the start of the connection to the last byte; the viewer's kernel drops the bytes",
		"GB/s", nodeRates)
	r.addMeasurement("throughput", "plain server",
		fmt.Sprintf(
			"a server that only writes the same number of bytes from memory, in turn with the node; both use TCP's congestion control %s",
			congestion),
		"GB/s", plainRates)
	r.addMeasurement("throughput", "1 viewer, same 100 MB again",
		"node's throughput divided by the plain server's, in each round",
		"× the plain server", ratios)
	r.checkLimit("storm_same_again", ratios.median())
	return nil
}

// timeWholeFile returns how long a viewer takes to receive a whole file over a new connection. The
// kernel drops the received bytes, so that tpbench need not copy them.
func (n *nodeProcess) timeWholeFile(ctx context.Context, f *libraryFile) (time.Duration, error) {
	began := time.Now()
	c, err := n.openViewer(ctx, 0, f, 0, f.size)
	if err != nil {
		return 0, err
	}
	defer c.Close()
	err = discard(c.TCPConn, f.size-int64(c.buffer.Buffered()))
	return time.Since(began), err
}
