package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

// serveCommand is the benchmark of the CPU time that a node needs for each byte that it sends.
type serveCommand struct {
	nodeBenchmark
	Parts     []string `arg:"" optional:"" enum:"plain,tls,first,peer,apps" help:"The parts to run: ${enum}. Default: all."`
	Release   string   `help:"The teleplay binary of the last release, the baseline of the parts first and peer. Default: teleplay-released in the directory of tpbench." placeholder:"FILE" type:"path"`
	ServerCPU int      `hidden:"" default:"-1" help:"The CPU of the servers. tpbench sets it when it has isolated itself."`
}

// serveRun is one run of the benchmark serve. The measured servers have one CPU. The viewers and the
// fake Telegram have another one.
// A node runs without rate limits, but checks the viewer's login; nginx checks none.
type serveRun struct {
	*benchmarkRun
	flags *serveCommand
}

func (c *serveCommand) Run(ctx context.Context) error {
	if c.ServerCPU < 0 {
		return runIsolated(ctx, "--server-cpu")
	}
	return c.runAndReport(ctx, func(ctx context.Context) (*report, error) {
		if err := setRoutes(); err != nil {
			return nil, err
		}
		run, err := c.newRun("serve", "loopback with cubic, or reno where a row says so")
		if err != nil {
			return nil, err
		}
		r := &serveRun{run, c}
		for _, part := range []struct {
			name    string
			measure func(context.Context) error
		}{{"plain", r.cachedPlain}, {"tls", r.cachedTLS}, {"first", r.firstReads}, {"peer", r.fromPeer}, {"apps", r.otherApps}} {
			if len(c.Parts) > 0 && !slices.Contains(c.Parts, part.name) {
				continue
			}
			if err := part.measure(ctx); err != nil {
				return nil, fmt.Errorf("the part %s failed: %w", part.name, err)
			}
		}
		return r.report, nil
	})
}

// pairs returns how often each server is measured, in turn with the others.
func (r *serveRun) pairs() int { return r.fullOrQuick(7, 1) }

// withNode starts a node of a program with its own fake Telegram, and ends both after use has returned.
func (r *serveRun) withNode(ctx context.Context, program programFlag, settings []string, use func(*nodeRun) error) error {
	tg, err := startFakeTelegram(ctx, os.Stderr, profileNone, 2)
	if err != nil {
		return err
	}
	defer tg.close()
	node, err := program.startNode(ctx, tg, os.Stderr, slices.Concat([]string{"GOMAXPROCS=1"}, settings, r.flags.Set)...)
	if err != nil {
		return err
	}
	defer func() { node.kill() }()
	return use(&nodeRun{node, r.benchmarkRun})
}

// costOf returns the CPU time in seconds that the processes need for each GB that read receives. That includes
// what they still do afterwards, such as writing to the disk.
func (r *serveRun) costOf(ctx context.Context, read func() (int64, error), processes ...*process) (float64, error) {
	for _, p := range processes {
		if err := p.pin(r.flags.ServerCPU); err != nil {
			return 0, err
		}
	}
	before, err := cpuTimeWhenIdle(ctx, processes)
	if err != nil {
		return 0, err
	}
	n, err := read()
	if err != nil {
		return 0, err
	}
	after, err := cpuTimeWhenIdle(ctx, processes)
	return (after - before) / (float64(n) / 1e9), err
}

// cpuTimeWhenIdle waits until the processes have almost stopped using the CPU, and returns the sum of their CPU times.
func cpuTimeWhenIdle(ctx context.Context, processes []*process) (float64, error) {
	const step = 25 * time.Millisecond
	for last, end := -1.0, time.Now().Add(waitTimeout); time.Now().Before(end); {
		total := 0.0
		for _, p := range processes {
			seconds, err := p.cpuTime()
			if err != nil {
				return 0, err
			}
			total += seconds
		}
		if total-last < step.Seconds()/25 {
			return total, nil
		}
		last = total
		if err := sleep.For(ctx, step); err != nil {
			return 0, err
		}
	}
	return 0, errors.New("a server did not become idle")
}
