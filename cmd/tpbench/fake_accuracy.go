package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// fakeCommand is the benchmark of the fake Telegram itself. It checks that calls take as long as
// computed for the simulated network, because the other benchmarks rely on that. The client of the
// library gotd sends the calls. A measured time ends when the last byte of the response arrives, so
// it does not include decryption.
type fakeCommand struct {
	outputFlags
	Calls   int           `default:"20" help:"Number of getFile calls of each size, over warm and over idle connections."`
	IdleFor time.Duration `name:"idle" default:"${idle}" help:"Time without traffic before each getFile call over an idle connection."`
	Seed    uint32        `default:"1" help:"Determines the order in which chunks are read."`
	Quick   bool          `help:"No simulated network delays and no limit checks: only shows that the benchmark works."`
}

// hasLimits reports whether this run of the benchmark fake compares its figures with their limits.
// Only runs with at least the default load do.
func (c *fakeCommand) hasLimits() bool { return !c.Quick && c.Calls >= 20 && c.IdleFor >= idleTime }

func (c *fakeCommand) Run(ctx context.Context) error {
	return c.runAndReport(ctx, c.measure)
}

func (c *fakeCommand) measure(ctx context.Context) (_ *report, err error) {
	network := profileBench
	if c.Quick {
		network = profileNone
	}
	sizes := []int{16 << 10, 128 << 10, teleplay.ChunkSize}
	tg, err := startFakeTelegram(ctx, os.Stderr, network, len(sizes))
	if err != nil {
		return nil, err
	}
	defer tg.close()
	warm, idle := make([]sample, len(sizes)), make([]sample, len(sizes))
	clients := make([]*gotdClient, len(sizes))
	for i := range sizes {
		if clients[i], err = tg.newGotdClient(ctx, 0, c.Seed+uint32(i)); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, clients[i].close()) }()
		if warm[i], err = c.measureWarm(ctx, clients[i], sizes[i]); err != nil {
			return nil, err
		}
	}
	var g errgroup.Group // the clients run at the same time, because they mostly wait without traffic
	for i, size := range sizes {
		g.Go(func() (err error) {
			idle[i], err = c.measureIdle(ctx, clients[i], size)
			return err
		})
	}
	if err := g.Wait(); err != nil {
		return nil, err
	}
	r := newReport("fake", network.description())
	var warmDeviations, idleDeviations deviations
	for i, size := range sizes {
		name, conditions := fmt.Sprintf("getFile of %d KiB", size>>10), "one connection, "
		r.addMeasurement(name, conditions+"warm", fmt.Sprintf("computed time: round trip + bytes / rate = %.1f ms", ms(warmCallTime(size))), "ms", warm[i])
		r.addMeasurement(name, conditions+"idle", fmt.Sprintf("computed time, with slow start: %.1f ms", ms(idleCallTime(size))), "ms", idle[i])
		warmDeviations.add(warm[i], ms(warmCallTime(size)))
		idleDeviations.add(idle[i], ms(idleCallTime(size)))
	}
	const notes = "calls of all sizes; the limits are for the median of each size, because a shared machine is sometimes late"
	r.addMeasurement("difference from the computed time", "warm", notes, "ms", warmDeviations.all)
	r.addMeasurement("difference from the computed time", "idle", notes, "ms", idleDeviations.all)
	if c.hasLimits() {
		r.checkLimit("fake_timing_warm", warmDeviations.median/ms(benchRTT))
		r.checkLimit("fake_timing_idle", idleDeviations.median/ms(benchRTT))
	}
	return r, nil
}

// deviations has the absolute differences between the measured and the computed times of getFile
// calls, in ms.
type deviations struct {
	median float64 // largest difference between the median time of the calls of one size and their computed time
	all    sample
}

// add adds the measured times of calls for the same number of bytes, which have the same computed
// time.
func (d *deviations) add(took sample, computed float64) {
	d.median = max(d.median, math.Abs(took.median()-computed))
	for _, t := range took {
		d.all = append(d.all, math.Abs(t-computed))
	}
}

// measureWarm first transfers 2 MiB, so that the connection has reached its full rate. Then it
// measures getFile calls and returns their times in ms.
func (c *fakeCommand) measureWarm(ctx context.Context, client *gotdClient, size int) (took sample, err error) {
	for range 2 {
		if _, _, err := client.timeCall(ctx, teleplay.ChunkSize); err != nil {
			return nil, err
		}
	}
	for range c.Calls {
		_, d, err := client.timeCall(ctx, size)
		if err != nil {
			return nil, err
		}
		took = append(took, ms(d))
	}
	return took, nil
}

// measureIdle returns the times of getFile calls over a connection that was idle for the time
// c.IdleFor before each call, in ms.
func (c *fakeCommand) measureIdle(ctx context.Context, client *gotdClient, size int) (took sample, err error) {
	for range c.Calls {
		if err := sleep.For(ctx, c.IdleFor); err != nil {
			return nil, err
		}
		_, d, err := client.timeCall(ctx, size)
		if err != nil {
			return nil, err
		}
		took = append(took, ms(d))
	}
	return took, nil
}
