package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// coldCommand is the benchmark of seeks in films that nobody has read. It measures seeks over warm
// lanes (connections to Telegram that had traffic within the last second) and over idle lanes,
// where TCP's slow start begins again.
type coldCommand struct {
	outputFlags
	Profile   networkProfile `default:"bench" enum:"bench,none" help:"Network that the fake Telegram simulates: ${enum}. Limits are only checked with bench."`
	Settings  []poolSize     `default:"2x4,2x2,2x1,4x1" help:"Pools to measure, each as the number of helper bots x the number of lanes (connections to Telegram) of each bot."`
	Seeks     int            `default:"60" help:"Number of seeks over warm lanes, for each pool."`
	IdleSeeks int            `default:"10" help:"Number of seeks over idle lanes, for each pool. Also the number of warm and of idle calls of gotd's client."`
	Idle      time.Duration  `default:"${idle}" help:"Time without traffic before seeks over idle lanes."`
	Seed      uint32         `default:"1" help:"Seed for the random offsets of the seeks."`
}

// Before every 4th seek (seeksPerBurst), the benchmarks cold and storm download other chunks, to
// keep the connections to Telegram warm. In the benchmark cold, each connection has therefore had
// traffic within the last second, if a seek takes at most 200 ms.
const seeksPerBurst = 4

// hasLimits reports whether this run of the benchmark cold compares its figures with their limits.
// Only runs with the simulated network "bench" and at least the default load do.
func (c *coldCommand) hasLimits() bool {
	return c.Profile == profileBench && c.Seeks >= 60 && c.IdleSeeks >= 10 && c.Idle >= idleTime
}

func (c *coldCommand) Run(ctx context.Context) error {
	return c.runAndReport(ctx, c.measure)
}

func (c *coldCommand) measure(ctx context.Context) (_ *report, err error) {
	bots := 1
	for _, size := range c.Settings {
		bots += size.helpers
	}
	tg, err := startFakeTelegram(ctx, os.Stderr, c.Profile, bots)
	if err != nil {
		return nil, err
	}
	defer tg.close()
	r := newReport("cold", c.Profile.description())
	warm := map[poolSize]seekTimes{}
	var pools []*poolClient
	for i, size := range c.Settings {
		pool, err := tg.newPoolClient(ctx, size, c.Seed+uint32(i))
		if err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, pool.close()) }()
		pools = append(pools, pool)
		notes, err := pool.warmUp(ctx)
		if err != nil {
			return nil, err
		}
		t, err := c.warmSeeks(ctx, pool)
		if err != nil {
			return nil, err
		}
		notes += fmt.Sprintf("; to keep the connections warm, another %d MiB are downloaded before every %dth seek", pool.totalLanes(), seeksPerBurst)
		t.addTo(r, size.String()+" warm", notes)
		warm[size] = t
	}
	gotd, err := tg.newGotdClient(ctx, 0, c.Seed+uint32(len(c.Settings)))
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, gotd.close()) }()
	gotdWarm, err := c.gotdCalls(ctx, gotd)
	if err != nil {
		return nil, err
	}
	r.addMeasurement("whole MiB", "gotd's client, warm", "one getFile call of 1 MiB after the other, over one connection", "ms", gotdWarm)

	idle, gotdIdle, err := c.idleSeeks(ctx, pools, gotd)
	if err != nil {
		return nil, err
	}
	notes := fmt.Sprintf("at least %v without traffic over the connections before each download", c.Idle)
	for i, pool := range pools {
		idle[i].addTo(r, pool.poolSize.String()+" idle", notes)
	}
	r.addMeasurement("whole MiB", "gotd's client, idle", notes, "ms", gotdIdle)
	if c.hasLimits() {
		c.checkLimits(r, warm, idle)
	}
	return r, nil
}

func (c *coldCommand) checkLimits(r *report, warm map[poolSize]seekTimes, idle []seekTimes) {
	firstPart := ms(warmCallTime(teleplay.PartSize))
	for i, size := range c.Settings {
		t := warm[size]
		whole := t.wholeChunk.median() / ms(warmCallTime(teleplay.ChunkSize/size.totalLanes()))
		switch size {
		case poolSize{helpers: 2, lanes: 4}:
			r.checkLimit("cold_2x4_first_byte_p50", t.firstByte.median()/firstPart)
			r.checkLimit("cold_2x4_first_byte_p95", t.firstByte.percentile(95)/firstPart)
			r.checkLimit("cold_2x4_first_64k_p50", t.first64K.median()/firstPart)
			r.checkLimit("cold_2x4_whole_p50", whole)
			r.checkLimit("cold_2x4_idle_first_byte_p50", idle[i].firstByte.median()/ms(idleCallTime(teleplay.PartSize)))
		case poolSize{helpers: 2, lanes: 2}:
			r.checkLimit("cold_2x2_whole_p50", whole)
		case poolSize{helpers: 2, lanes: 1}:
			r.checkLimit("cold_2x1_whole_p50", whole)
		case poolSize{helpers: 4, lanes: 1}:
			r.checkLimit("cold_4x1_first_byte_p50", t.firstByte.median()/firstPart)
		}
	}
}

// warmSeeks measures seeks over connections to Telegram that had traffic within the last second.
func (c *coldCommand) warmSeeks(ctx context.Context, pool *poolClient) (t seekTimes, err error) {
	random := rand.New(rand.NewPCG(uint64(c.Seed), 1))
	for i := range c.Seeks {
		if i%seeksPerBurst == 0 {
			sinks, err := pool.readChunks(ctx, pool.totalLanes(), nil, nil)
			if err != nil {
				return t, err
			}
			if err := pool.checkChunks(sinks); err != nil {
				return t, err
			}
		}
		// A random wait, so that seeks start at different times after the previous traffic.
		if err := sleep.For(ctx, time.Duration(10+random.IntN(30))*time.Millisecond); err != nil {
			return t, err
		}
		s, err := pool.seek(ctx)
		if err != nil {
			return t, err
		}
		t.add(s)
	}
	return t, nil
}

// gotdCalls measures how long gotd's client takes to read a whole chunk, after 3 calls that bring
// the connection to its full rate.
func (c *coldCommand) gotdCalls(ctx context.Context, gotd *gotdClient) (whole sample, err error) {
	const warmUpCalls = 3
	for i := range warmUpCalls + c.IdleSeeks {
		took, _, err := gotd.timeCall(ctx, teleplay.ChunkSize)
		if err != nil {
			return nil, err
		}
		if i >= warmUpCalls {
			whole = append(whole, ms(took))
		}
	}
	return whole, nil
}

// idleSeeks measures seeks over idle connections: c.IdleSeeks times, it waits for the time c.Idle
// without traffic, and then measures one seek with each pool and one call of gotd's client.
func (c *coldCommand) idleSeeks(ctx context.Context, pools []*poolClient, gotd *gotdClient) (times []seekTimes, whole sample, err error) {
	times = make([]seekTimes, len(pools))
	for range c.IdleSeeks {
		if err := sleep.For(ctx, c.Idle); err != nil {
			return nil, nil, err
		}
		for i, pool := range pools {
			s, err := pool.seek(ctx)
			if err != nil {
				return nil, nil, err
			}
			times[i].add(s)
		}
		took, _, err := gotd.timeCall(ctx, teleplay.ChunkSize)
		if err != nil {
			return nil, nil, err
		}
		whole = append(whole, ms(took))
	}
	return times, whole, nil
}
