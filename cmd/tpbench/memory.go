package main

import (
	"context"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"golang.org/x/sync/errgroup"
)

// memoryCommand is the benchmark of a node's memory: while viewers pause or stop reading, and with
// a full cache. It also measures when the node stops fetching from Telegram after a viewer has
// left.
//
// Most parts simulate no network delays: the faster data arrives, the more a node that fetches too much would collect.
type memoryCommand struct{ nodeBenchmark }

// cacheMemory is the size of the node's cache in memory, in bytes.
const cacheMemory = 256 << 20

func (c *memoryCommand) Run(ctx context.Context) error {
	return c.runAndReport(ctx, func(ctx context.Context) (*report, error) {
		var base int64
		return c.measure(ctx, "memory", profileNone, 2, []string{fmt.Sprintf("CACHE_MEMORY=%dMiB", cacheMemory>>20)},
			func(r *nodeRun, _ context.Context) (err error) {
				base, _, err = r.residentMemory()
				return err
			},
			pausedViewer, leavingViewers,
			func(r *nodeRun, ctx context.Context) error { return fullCache(r, ctx, base) },
			stalledViewers)
	})
}

// pausedViewer measures the growth of a node's memory while a viewer pauses a long film for a
// minute. It also measures how many bytes the node fetches from Telegram until the end of the
// pause, and after the viewer has left.
func pausedViewer(r *nodeRun, ctx context.Context) error {
	const length = 32 << 20 // a viewer who has read this many bytes gets the full read-ahead from the node
	f, err := r.uploadNewFile(ctx, largeFileSize)
	if err != nil {
		return err
	}
	before, err := r.telegram.fetchedBytesWhenIdle(ctx)
	if err != nil {
		return err
	}
	viewer, err := r.openViewer(ctx, 0, f, 0, f.size)
	if err != nil {
		return err
	}
	defer viewer.Close()
	// The benchmark counts bytes in the kernel's receive buffer as taken by the viewer. Without
	// this limit of 1 MiB, the buffer may hold tens of MB.
	if err := viewer.SetReadBuffer(1 << 20); err != nil {
		return err
	}
	if err := viewer.readAndCompare(length); err != nil {
		return err
	}
	start, _, err := r.residentMemory()
	if err != nil {
		return err
	}
	if err := r.resetPeakMemory(); err != nil {
		return err
	}
	duration := time.Duration(r.fullOrQuick(60_000, 200)) * time.Millisecond
	if err := sleep.For(ctx, duration); err != nil {
		return err
	}
	_, peak, err := r.residentMemory()
	if err != nil {
		return err
	}
	during, err := r.telegram.fetchedBytesWhenIdle(ctx)
	if err != nil {
		return err
	}
	queued, err := unreadBytes(viewer.TCPConn)
	if err != nil {
		return err
	}
	viewer.Close()
	after, err := r.telegram.fetchedBytesWhenIdle(ctx)
	if err != nil {
		return err
	}
	beyond := inMB(during - before - viewer.offset - int64(viewer.buffer.Buffered()) - queued)
	conditions := fmt.Sprintf("1 viewer, paused for %v", duration)
	r.addMeasurement("growth of resident memory", conditions,
		"peak during the pause, compared with the start of the pause; the viewer paused after 32 MiB of a film of 4 GiB; the node had just started",
		"MB", sample{inMB(peak - start)})
	r.addMeasurement("fetched beyond what the viewer has taken", conditions,
		fmt.Sprintf(
			"bytes that the node fetched, minus all bytes that the viewer's machine had received; %.0f MB of these were still in its receive buffer",
			inMB(queued)),
		"MB", sample{beyond})
	r.addMeasurement("fetched after the viewer left", conditions,
		"bytes that the node fetched after the viewer had closed the connection; counted by the fake Telegram",
		"MB", sample{inMB(after - during)})
	r.checkLimit("memory_paused_growth", inMB(peak-start))
	r.checkLimit("memory_paused_fetched", beyond)
	r.checkLimit("memory_paused_left", inMB(after-during))
	return nil
}

// fullCache measures a node's memory and CPU time while viewers read uncached chunks and the node's
// cache is full. base is the resident memory, in bytes, of a node that has just started.
func fullCache(r *nodeRun, ctx context.Context, base int64) error {
	// For each viewer, the node needs memory for the chunk that it sends and for up to 8 chunks of
	// read-ahead: window is the size of these 9 chunks.
	const viewers, window = 2, 9 * teleplay.ChunkSize
	f, err := r.uploadNewFile(ctx, largeFileSize)
	if err != nil {
		return err
	}
	bytesPerViewer := int64(r.fullOrQuick(int(largeFileSize/viewers/seekDistance), 1)) * seekDistance
	warmUp := min(bytesPerViewer/2, 2*cacheMemory/viewers)
	read := func(from, to int64) error {
		g, ctx := errgroup.WithContext(ctx)
		for v := range viewers {
			offset := int64(v) * bytesPerViewer
			g.Go(func() error {
				_, err := r.readRange(ctx, v, f, offset+from, offset+to, to-from)
				return err
			})
		}
		return g.Wait()
	}
	if err := read(0, warmUp); err != nil {
		return err
	}
	if err := r.resetPeakMemory(); err != nil {
		return err
	}
	before, err := r.cpuTime()
	if err != nil {
		return err
	}
	if err := read(warmUp, bytesPerViewer); err != nil {
		return err
	}
	after, err := r.cpuTime()
	if err != nil {
		return err
	}
	_, peak, err := r.residentMemory()
	if err != nil {
		return err
	}
	size := viewers * (bytesPerViewer - warmUp)
	const data = cacheMemory + viewers*window
	conditions := fmt.Sprintf("%d viewers, cache full", viewers)
	r.addMeasurement("resident memory", "0 viewers", "the node had just started", "MB", sample{inMB(base)})
	r.addMeasurement("resident memory", conditions,
		fmt.Sprintf("highest resident memory while the viewers read %d MB that the node had not cached", size/1_000_000),
		"MB", sample{inMB(peak)})
	r.addMeasurement("node's CPU", conditions,
		"includes decrypting Telegram's responses and sending the bytes to the viewers",
		"CPU-s/GB", sample{(after - before) / (float64(size) / 1e9)})
	ratio := float64(peak-base) / data
	r.addMeasurement("memory, relative to the cached data", conditions,
		fmt.Sprintf(
			"without the memory of a node that has just started; the cached data are CACHE_MEMORY of %d MB and read-ahead of %d MB",
			cacheMemory/1_000_000, viewers*window/1_000_000),
		"× the cached data", sample{ratio})
	r.checkLimit("memory_over_data", ratio)
	return nil
}

// stalledViewers measures how much memory a node needs for each viewer who connects, reads 64 KiB
// and then stops reading.
func stalledViewers(r *nodeRun, ctx context.Context) error {
	f, err := r.uploadNewFile(ctx, largeFileSize)
	if err != nil {
		return err
	}
	other, err := r.uploadNewFile(ctx, largeFileSize)
	if err != nil {
		return err
	}
	residentBefore, _, err := r.residentMemory()
	if err != nil {
		return err
	}
	before, err := r.liveHeap(ctx, other, 0)
	if err != nil {
		return err
	}
	viewers := r.fullOrQuick(1000, 5)
	conns := make([]*viewerConn, viewers)
	defer func() {
		for _, conn := range conns {
			if conn != nil {
				conn.Close()
			}
		}
	}()
	began := time.Now()
	// This errgroup.Group must have no context: Wait would end the context, which would close the
	// viewers' connections.
	var g errgroup.Group
	g.SetLimit(50)
	for v := range viewers {
		g.Go(func() (err error) {
			if conns[v], err = r.openViewerWithRetry(ctx, v, f, int64(v)*(largeFileSize/int64(viewers)), f.size); err != nil {
				return err
			}
			return conns[v].readAndCompare(64 << 10)
		})
	}
	if err := g.Wait(); err != nil {
		return err
	}
	took := time.Since(began)
	const pause = 10 * time.Second
	if err := sleep.For(ctx, time.Duration(r.fullOrQuick(int(pause), int(pause/100)))); err != nil {
		return err
	}
	residentAfter, _, err := r.residentMemory()
	if err != nil {
		return err
	}
	after, err := r.liveHeap(ctx, other, largeFileSize/2)
	if err != nil {
		return err
	}
	heap, resident := inMB(after-before)/float64(viewers), inMB(residentAfter-residentBefore)/float64(viewers)
	conditions := fmt.Sprintf("%d viewers, stalled", viewers)
	r.addMeasurement("growth of the heap", conditions,
		fmt.Sprintf(
			"for each viewer, %v after the last viewer connected; all viewers connected within %.0f s and read at different offsets; measured after a garbage collection, and compared with the heap before the viewers connected; the cache was full both times",
			pause, took.Seconds()),
		"MB", sample{heap})
	r.addMeasurement("growth of resident memory", conditions,
		"for each viewer, measured together with the growth of the heap; includes garbage",
		"MB", sample{resident})
	r.checkLimit("memory_stalled", heap)
	return nil
}

// liveHeap returns the size in bytes of the node's heap after a garbage collection that has started
// after the call of liveHeap. To cause garbage collections, liveHeap reads the film f from the
// offset start on.
func (r *nodeRun) liveHeap(ctx context.Context, f *libraryFile, start int64) (int64, error) {
	const step = 64 * teleplay.ChunkSize
	before, _ := r.stderr.latest()
	for offset := start; offset+step <= start+largeFileSize/2; offset += step {
		if _, err := r.readRange(ctx, 0, f, offset, offset+step, step); err != nil {
			return 0, err
		}
		// Wait for two garbage collections: the first one may have started before the call of
		// liveHeap.
		if collections, live := r.stderr.latest(); collections >= before+2 {
			return live, nil
		}
	}
	return 0, fmt.Errorf("the node had fewer than two garbage collections while a viewer read %d MB", largeFileSize/2/1_000_000)
}

// leavingViewers lets a viewer leave while the node loads a film for this viewer. It measures how
// much later the node sends its last request to Telegram.
func leavingViewers(r *nodeRun, ctx context.Context) error {
	f, err := r.uploadNewFile(ctx, largeFileSize)
	if err != nil {
		return err
	}
	if !r.quick {
		// Simulate network delays: without them, no request to Telegram would be in progress when
		// the viewer leaves.
		if err := r.telegram.setNetwork(ctx, profileBench); err != nil {
			return err
		}
	}
	var lastRequests sample
	for i := range r.fullOrQuick(10, 2) {
		if _, err := r.readRange(ctx, 0, f, int64(i)*4*seekDistance, f.size, 20*teleplay.ChunkSize); err != nil {
			return err
		}
		left := time.Now()
		if _, err := r.telegram.fetchedBytesWhenIdle(ctx); err != nil {
			return err
		}
		last, err := r.telegram.lastRequestTime(ctx)
		if err != nil {
			return err
		}
		lastRequests = append(lastRequests, max(0, ms(last.Sub(left))))
	}
	r.addMeasurement("last request to Telegram", "after a viewer left while the film was loading",
		"time from the viewer's leaving until the node's last request reached the fake Telegram, which simulates the network "+
			profileBench.description(),
		"ms", lastRequests)
	return r.telegram.setNetwork(ctx, profileNone)
}
