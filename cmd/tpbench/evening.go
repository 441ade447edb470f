package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
)

// eveningCommand is the benchmark of filling ahead and keeping. Each part starts its own nodes, with
// the default settings.
type eveningCommand struct {
	nodeBenchmark
	Parts []string `arg:"" optional:"" enum:"outage,fetched,room,seeks,line,leaving" help:"The parts to run: ${enum}. Default: all."`
}

// eveningRun is one run of the benchmark evening.
type eveningRun struct {
	*benchmarkRun
	flags                     *nodeBenchmark
	comparedBytes, wrongBytes atomic.Int64 // of the nodes that have ended
}

func (c *eveningCommand) Run(ctx context.Context) error {
	return c.runAndReport(ctx, func(ctx context.Context) (*report, error) {
		run, err := c.newRun("evening", profileBench.description())
		if err != nil {
			return nil, err
		}
		r, failed := &eveningRun{benchmarkRun: run, flags: &c.nodeBenchmark}, 0
		parts := []struct {
			name    string
			measure func(context.Context) error
		}{
			{"outage", r.outage},
			{"fetched", r.fetchedOnce},
			{"room", r.room},
			{"seeks", r.seeksDuringFilling},
			{"line", r.narrowLine},
			{"leaving", r.leavingPlayers},
		}
		for _, part := range parts {
			if len(c.Parts) > 0 && !slices.Contains(c.Parts, part.name) {
				continue
			}
			began := time.Now()
			err := part.measure(ctx)
			switch {
			case ctx.Err() != nil:
				return nil, context.Cause(ctx)
			case err != nil: // the other parts still report their figures
				failed++
				fmt.Fprintf(os.Stderr, "the part %s failed: %v\n", part.name, err)
			default:
				fmt.Fprintf(os.Stderr, "the part %s took %.0f s\n", part.name, time.Since(began).Seconds())
			}
		}
		r.addWrongBytes(r.comparedBytes.Load(), r.wrongBytes.Load())
		r.report.checkLimit("evening_failed_parts", float64(failed))
		return r.report, nil
	})
}

// seconds returns the time full, or the time quick in a run with the flag --quick. Both are in seconds.
func (r *eveningRun) seconds(full, quick int) time.Duration {
	return time.Duration(r.fullOrQuick(full, quick)) * time.Second
}

// measureSites starts sites one after the other, calls measure for all of them at the same time, and ends
// them. Several sites are for figures that do not depend on free CPU time.
func measureSites[T any](ctx context.Context, r *eveningRun, options []siteOptions, measure func(context.Context, *site) (T, error)) ([]T, error) {
	var sites []*site
	defer func() {
		for _, s := range sites {
			s.close()
			for _, n := range s.nodes {
				r.comparedBytes.Add(n.comparedBytes.Load())
				r.wrongBytes.Add(n.wrongBytes.Load())
			}
		}
	}()
	for _, o := range options {
		s, err := r.flags.startSite(ctx, o)
		if err != nil {
			return nil, fmt.Errorf("%v: %w", o, err)
		}
		sites = append(sites, s)
	}
	results := make([]T, len(sites))
	g, ctx := errgroup.WithContext(ctx)
	for i, s := range sites {
		g.Go(func() (err error) {
			if results[i], err = measure(ctx, s); err != nil {
				return fmt.Errorf("%v: %w", s.siteOptions, err)
			}
			return nil
		})
	}
	return results, g.Wait()
}

// measureSite does what measureSites does, for one site.
func measureSite[T any](ctx context.Context, r *eveningRun, o siteOptions, measure func(context.Context, *site) (T, error)) (result T, err error) {
	results, err := measureSites(ctx, r, []siteOptions{o}, measure)
	if err != nil {
		return result, err
	}
	return results[0], nil
}
