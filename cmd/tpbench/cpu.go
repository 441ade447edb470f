package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime"
	"syscall"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// cpuCommand is the benchmark of the CPU time and memory that downloads from Telegram need. It
// compares TelePlay's download code (telegram.Pool) with the client of the library gotd. Both
// download the same number of bytes, in turn, on a network without delays. The fake Telegram is
// another process, whose CPU time is measured separately.
type cpuCommand struct {
	outputFlags
	Setting poolSize `default:"2x4" help:"Number of helper bots x number of lanes (connections to Telegram) of each bot. gotd's client has as many connections in total."`
	Rounds  int      `default:"7" help:"Number of rounds for each client."`
	MiB     int      `name:"mib" default:"256" help:"MiB that each client downloads in each round."`
	Seed    uint32   `default:"1" help:"Determines the order in which chunks are read."`
}

// batchSize is how many chunks a client downloads before the benchmark cpu checks their bytes. The
// check is not part of the measured time. Batches are small, because unchecked chunks stay in
// memory and so change how often the garbage collector runs.
const batchSize = 64

// roundCost has the CPU time, the duration and the memory that one client needed for its downloads
// in one round of the benchmark cpu.
type roundCost struct {
	cpu             float64 // CPU seconds of tpbench, in whose process the client runs
	fakeCPU         float64
	duration        time.Duration
	allocated       uint64 // bytes of memory that tpbench has allocated
	downloadedBytes int64
}

// perGB divides CPU seconds by the number of downloaded GB (10⁹ bytes).
func (s roundCost) perGB(cpu float64) float64 { return cpu / (float64(s.downloadedBytes) / 1e9) }

// costSamples has the costs of one client in all rounds: CPU seconds for each GB, the download rate
// in MB/s, and allocated bytes for each downloaded byte.
type costSamples struct{ cpu, fakeCPU, rate, allocated sample }

func (c *costSamples) add(s roundCost) {
	c.cpu = append(c.cpu, s.perGB(s.cpu))
	c.fakeCPU = append(c.fakeCPU, s.perGB(s.fakeCPU))
	c.rate = append(c.rate, mbPerSecond(s.downloadedBytes, s.duration))
	c.allocated = append(c.allocated, float64(s.allocated)/float64(s.downloadedBytes))
}

func (c *costSamples) addTo(r *report, client, notes string) {
	r.addMeasurement("client CPU", client, notes, "CPU-s/GB", c.cpu)
	r.addMeasurement("fake Telegram's CPU", client, notes, "CPU-s/GB", c.fakeCPU)
	r.addMeasurement("allocated memory", client, notes, "B/B", c.allocated)
	r.addMeasurement("rate", client, notes, "MB/s", c.rate)
}

// hasLimits reports whether this run of the benchmark cpu compares its figures with their limits.
// Only runs with the default pool and at least the default load do.
func (c *cpuCommand) hasLimits() bool {
	return c.Setting == poolSize{helpers: 2, lanes: 4} && c.Rounds >= 7 && c.MiB >= 256
}

func (c *cpuCommand) Run(ctx context.Context) error {
	return c.runAndReport(ctx, c.measure)
}

func (c *cpuCommand) measure(ctx context.Context) (_ *report, err error) {
	tg, err := startFakeTelegram(ctx, os.Stderr, profileNone, c.Setting.helpers+1)
	if err != nil {
		return nil, err
	}
	defer tg.close()
	pool, err := tg.newPoolClient(ctx, c.Setting, c.Seed)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, pool.close()) }()
	if _, err := pool.warmUp(ctx); err != nil {
		return nil, err
	}
	gotd, err := tg.newGotdClient(ctx, c.Setting.totalLanes(), c.Seed+1)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, gotd.close()) }()
	readWithPool := func(n int) (func() error, error) {
		sinks, err := pool.readChunks(ctx, n, nil, nil)
		return func() error { return pool.checkChunks(sinks) }, err
	}
	readWithGotd := func(n int) (func() error, error) {
		chunks, err := gotd.readChunks(ctx, n, c.Setting.totalLanes())
		return func() error {
			for _, chunk := range chunks {
				if err := gotd.film.seed.check(chunk.id.Offset(), chunk.data); err != nil {
					return err
				}
			}
			return nil
		}, err
	}
	var poolCosts, gotdCosts costSamples
	for i := range 1 + c.Rounds { // the results of the first round are ignored, because it opens the connections and warms them up
		poolCost, err := c.measureRound(ctx, tg, readWithPool)
		if err != nil {
			return nil, err
		}
		gotdCost, err := c.measureRound(ctx, tg, readWithGotd)
		if err != nil {
			return nil, err
		}
		if i > 0 {
			poolCosts.add(poolCost)
			gotdCosts.add(gotdCost)
		}
	}
	r := newReport("cpu", profileNone.description())
	notes := fmt.Sprintf("each client downloads %d MiB in each round, in turn with the other client", c.MiB)
	poolCosts.addTo(r, c.Setting.String(), notes)
	gotdCosts.addTo(r, "gotd's client", notes+fmt.Sprintf("; getFile calls of 1 MiB over a pool of %d connections", c.Setting.totalLanes()))
	r.addMeasurement("client CPU, relative to gotd's", c.Setting.String(),
		"pool's CPU time divided by that of gotd's client, in each round",
		"× gotd's client", ratios(poolCosts.cpu, gotdCosts.cpu))
	if c.hasLimits() {
		r.checkLimit("cpu_of_stock", ratios(poolCosts.cpu, gotdCosts.cpu).median())
		r.checkLimit("cpu_allocated", poolCosts.allocated.median())
		r.checkLimit("cpu_fake", max(ratios(poolCosts.fakeCPU, gotdCosts.cpu).median(), ratios(gotdCosts.fakeCPU, gotdCosts.cpu).median()))
	}
	return r, nil
}

// measureRound measures what the download of c.MiB MiB needs. read downloads n chunks with one of
// the two clients and returns a function that checks the bytes.
func (c *cpuCommand) measureRound(ctx context.Context, tg *fakeTelegram, read func(n int) (check func() error, err error)) (cost roundCost, err error) {
	runtime.GC() // the other client's garbage must not be collected during this measurement
	for left := c.MiB; left > 0; left -= batchSize {
		n := min(left, batchSize)
		fakeBefore, err := tg.stats(ctx)
		if err != nil {
			return cost, err
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		began, cpu := time.Now(), ownCPUTime()
		check, err := read(n)
		cost.cpu += ownCPUTime() - cpu
		cost.duration += time.Since(began)
		if err != nil {
			return cost, err
		}
		runtime.ReadMemStats(&after)
		cost.allocated += after.TotalAlloc - before.TotalAlloc
		cost.downloadedBytes += int64(n) * teleplay.ChunkSize
		fakeAfter, err := tg.stats(ctx)
		if err != nil {
			return cost, err
		}
		cost.fakeCPU += fakeAfter.Process.CPU - fakeBefore.Process.CPU
		if err := check(); err != nil {
			return cost, err
		}
	}
	return cost, nil
}

// ownCPUTime returns the CPU time of tpbench in seconds, including the time that the kernel has
// worked for it.
func ownCPUTime() float64 {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		return 0 // getrusage(2) cannot fail with these arguments
	}
	return float64(u.Utime.Nano()+u.Stime.Nano()) / 1e9
}
