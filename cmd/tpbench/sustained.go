package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// sustainedCommand is the benchmark of long downloads from Telegram, which keep all connections
// busy.
type sustainedCommand struct {
	outputFlags
	Profile  networkProfile `default:"bench" enum:"bench,none" help:"Network that the fake Telegram simulates: ${enum}. Limits are only checked with bench."`
	Settings []poolSize     `default:"2x4,4x1,main+3x1" help:"Pools to measure, each as the number of helper bots x the number of lanes (connections to Telegram) of each bot. With main+ before the numbers, the main bot downloads too."`
	For      time.Duration  `default:"7s" help:"How long to measure each pool."`
	Flood    float64        `default:"0.02" help:"Also measure the first pool while each getFile call makes its bot wait 1–3 s with this probability. 0 = do not measure this."`
	Seed     uint32         `default:"1" help:"Determines the order in which chunks are read."`
}

// hasLimits reports whether this run of the benchmark sustained compares its figures with their
// limits. Only runs with the simulated network "bench" and at least the default duration do.
func (c *sustainedCommand) hasLimits() bool {
	return c.Profile == profileBench && c.For >= 7*time.Second
}

func (c *sustainedCommand) Run(ctx context.Context) error {
	return c.runAndReport(ctx, c.measureAll)
}

func (c *sustainedCommand) measureAll(ctx context.Context) (*report, error) {
	bots := 1 + c.Settings[0].helpers
	for _, size := range c.Settings {
		bots += size.helpers
	}
	tg, err := startFakeTelegram(ctx, os.Stderr, c.Profile, bots)
	if err != nil {
		return nil, err
	}
	defer tg.close()
	r := newReport("sustained", c.Profile.description())
	for i, size := range c.Settings {
		rate, notes, err := c.measureRate(ctx, tg, size, c.Seed+uint32(i), 0)
		if err != nil {
			return nil, err
		}
		r.addMeasurement("rate", size.String(), notes, "MB/s", sample{rate})
		if c.Profile != profileBench {
			continue
		}
		share := 100 * rate * 1e6 / float64(size.totalLanes()*benchRate)
		r.addMeasurement("share of the lanes' rate", size.String(), "the goal is 97 %", "%", sample{share})
		switch {
		case !c.hasLimits():
		case size == poolSize{helpers: 2, lanes: 4}:
			r.checkLimit("sustained_2x4", share)
		case size == poolSize{helpers: 4, lanes: 1}:
			r.checkLimit("sustained_4x1", share)
		case size == poolSize{mainBot: true, helpers: 3, lanes: 1}:
			r.checkLimit("sustained_main_and_3x1", share)
		}
	}
	next := c.Seed + uint32(len(c.Settings))
	rate, err := c.measureGotd(ctx, tg, next)
	if err != nil {
		return nil, err
	}
	r.addMeasurement("rate", "gotd's client", "one getFile call of 1 MiB after the other, over one connection", "MB/s", sample{rate})
	if c.Flood == 0 {
		return r, nil
	}
	before, err := tg.stats(ctx)
	if err != nil {
		return nil, err
	}
	size := c.Settings[0]
	rate, notes, err := c.measureRate(ctx, tg, size, next+1, c.Flood)
	if err != nil {
		return nil, err
	}
	after, err := tg.stats(ctx)
	if err != nil {
		return nil, err
	}
	notes = fmt.Sprintf(
		"%s; with a probability of %v a getFile call makes its bot wait 1–3 s, which happened %d times; the benchmark requires no minimum for this download rate",
		notes, c.Flood, after.Totals.Floods-before.Totals.Floods)
	r.addMeasurement("rate while bots are told to wait", size.String(), notes, "MB/s", sample{rate})
	return r, nil
}

// measureRate returns the download rate of a pool in MB/s. The pool's connections to Telegram are
// busy before, during and after the measured time. flood is the probability that a getFile call
// makes Telegram tell the bot to wait.
func (c *sustainedCommand) measureRate(
	ctx context.Context, tg *fakeTelegram, size poolSize, seed uint32, flood float64,
) (rate float64, notes string, err error) {
	pool, err := tg.newPoolClient(ctx, size, seed)
	if err != nil {
		return 0, "", err
	}
	defer func() { err = errors.Join(err, pool.close()) }()
	if notes, err = pool.warmUp(ctx); err != nil {
		return 0, "", err
	}
	pool.retriesFloods = flood > 0
	if err := tg.call(ctx, http.MethodPatch, "/limits", jsonObject{"get_file": jsonObject{"probability": flood}}, nil); err != nil {
		return 0, "", err
	}
	var received atomic.Int64
	var done atomic.Bool
	measured := make(chan float64, 1)
	go func() {
		defer done.Store(true)
		defer close(measured)
		if sleep.For(ctx, c.For/8) != nil {
			return
		}
		start, err := averageByteCount(ctx, &received)
		if err != nil || sleep.For(ctx, c.For) != nil {
			return
		}
		end, err := averageByteCount(ctx, &received)
		if err != nil {
			return
		}
		measured <- mbPerSecond(end.bytes-start.bytes, end.at.Sub(start.at))
	}()
	sinks, err := pool.readChunks(ctx, chunksPerFilm, &received, done.Load)
	if err != nil {
		return 0, "", err
	}
	rate, ok := <-measured
	if !ok {
		return 0, "", context.Cause(ctx)
	}
	if !done.Load() {
		return 0, "", fmt.Errorf("pool %v: the benchmark has read its whole film before the measured time ended: use a shorter --for", size)
	}
	notes = fmt.Sprintf("%s; then %d chunks were downloaded at the same time for %v",
		notes, fetchesPerLane*size.totalLanes(), c.For)
	return rate, notes, pool.checkChunks(sinks)
}

// byteCount is how many bytes had arrived at a certain time.
type byteCount struct {
	at    time.Time
	bytes int64
}

// averageByteCount reads a counter of received bytes 20 times and returns the mean of the counts
// and of their times. A rate from single counts would be less exact, because the counter grows in
// steps: it counts the bytes of a response only when all of them have arrived.
func averageByteCount(ctx context.Context, received *atomic.Int64) (average byteCount, err error) {
	// The counts are spread over 500 ms. A busy connection receives at least 2 chunks in this
	// time, so the mean hardly depends on when the counting begins.
	const counts, interval = 20, 25 * time.Millisecond
	began, elapsedSum := time.Now(), time.Duration(0)
	for range counts {
		elapsedSum += time.Since(began)
		average.bytes += received.Load()
		if err := sleep.For(ctx, interval); err != nil {
			return average, err
		}
	}
	return byteCount{began.Add(elapsedSum / counts), average.bytes / counts}, nil
}

// measureGotd returns the download rate of gotd's client over one connection, in MB/s.
func (c *sustainedCommand) measureGotd(ctx context.Context, tg *fakeTelegram, seed uint32) (rate float64, err error) {
	gotd, err := tg.newGotdClient(ctx, 0, seed)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, gotd.close()) }()
	for range 3 { // 3 calls that are not measured bring the connection to its full rate
		if _, _, err := gotd.timeCall(ctx, teleplay.ChunkSize); err != nil {
			return 0, err
		}
	}
	n, duration := int64(0), time.Duration(0)
	for duration < c.For/2 {
		took, _, err := gotd.timeCall(ctx, teleplay.ChunkSize)
		if err != nil {
			return 0, err
		}
		n, duration = n+teleplay.ChunkSize, duration+took
	}
	return mbPerSecond(n, duration), nil
}
