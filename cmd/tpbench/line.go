package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
)

// lineCommand is the benchmark of the web app behind a household's line, with real TCP. Each case has its own bottleneck, fake
// Telegram and nodes, so cases can run side by side. The bottleneck lies between the nodes and Telegram,
// except in the case away, where it lies between the node and the viewer.
type lineCommand struct {
	nodeBenchmark
	Only     []string `help:"Run only these cases, with their baselines. An unknown name lists all." placeholder:"CASE"`
	Line     []line   `default:"8mbit/250ms,20mbit/60ms" help:"The lines: the downlink's rate and the round trip."`
	Seeks    int      `default:"5" help:"The number of timed seeks or starts in a case. The case stalls has twice as many."`
	Timed    int      `default:"2" help:"How many cases that time seeks run at once."`
	Untimed  int      `default:"4" help:"How many of the other cases run at once."`
	Logs     string   `help:"Write the log of each case's nodes into this directory." placeholder:"DIR" type:"path"`
	Chart    string   `help:"Also draw the seeks into this file, as SVG." placeholder:"FILE" type:"path"`
	Release  string   `default:"bin/teleplay-released" help:"The teleplay binary of the last release." placeholder:"FILE" type:"path"`
	Web      string   `default:"web" help:"The directory of the web app, with Playwright installed." placeholder:"DIR" type:"path"`
	Isolated bool     `hidden:"" help:"tpbench sets it when it has isolated itself."`
}

func (c *lineCommand) Run(ctx context.Context) error {
	if c.Quick {
		c.Seeks = 1
	}
	homes, err := c.homes()
	if err != nil {
		return err
	}
	if !c.Isolated {
		return runInNamespaces(ctx, nil, "--isolated")
	}
	return c.runAndReport(ctx, func(ctx context.Context) (*report, error) { return c.measure(ctx, homes) })
}

// homes returns a home for each chosen case on each of its lines.
func (c *lineCommand) homes() (homes []*lineHome, err error) {
	if min(c.Seeks, c.Timed, c.Untimed) < 1 {
		return nil, errors.New("--seeks, --timed and --untimed must be at least 1")
	}
	var names []string
	needed := map[string][]line{} // by the name of a baseline
	for _, one := range lineCases() {
		names = append(names, one.name)
		lines := c.Line
		if len(c.Only) > 0 && !slices.Contains(c.Only, one.name) {
			lines = nil
		} else if one.only != (line{}) {
			lines = []line{one.only}
		}
		lines = slices.Concat(lines, needed[one.name])
		for i, l := range lines {
			if slices.Index(lines, l) < i {
				continue
			}
			needed[one.baseline] = append(needed[one.baseline], l)
			run, err := c.newRun("line", "")
			if err != nil {
				return nil, err
			}
			homes = append(homes, &lineHome{lineCase: one, bottleneck: newBottleneck(len(homes), l), benchmarkRun: run, flags: c, figures: map[string]sample{}})
		}
	}
	for _, name := range c.Only {
		if !slices.Contains(names, name) {
			return nil, fmt.Errorf("there is no case %q: choose from %v", name, names)
		}
	}
	return homes, nil
}

func (c *lineCommand) measure(ctx context.Context, homes []*lineHome) (*report, error) {
	run, err := c.newRun("line", fmt.Sprintf("TCP (cubic) through one bottleneck, queue %v, uplink %g of the rate", queueLimit, uplinkShare))
	if err != nil {
		return nil, err
	}
	if err := removeOldOutput(c.Chart); err != nil {
		return nil, err
	}
	if c.Logs != "" {
		if err := os.MkdirAll(c.Logs, 0o755); err != nil {
			return nil, err
		}
	}
	dir, err := os.MkdirTemp("", "tpbench-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	// All devices exist before the browser starts, because it closes its connections when the machine's addresses change.
	var carrying sync.WaitGroup
	defer carrying.Wait()
	for _, h := range homes {
		tun, err := h.openDevice()
		if err != nil {
			return nil, err
		}
		defer tun.Close()
		carrying.Go(func() { h.carry(tun) })
		if h.film, err = makeLineFilm(ctx, dir, cmp.Or(h.format, "film.mkv")); err != nil {
			return nil, err
		}
	}
	browser, err := startBrowser(ctx, c.Web, dir)
	if err != nil {
		return nil, err
	}
	defer browser.close()
	for _, h := range homes {
		h.browser = browser
	}
	failed := runHomes(ctx, homes, alone, 1) + runHomes(ctx, homes, fewOthers, c.Timed) + runHomes(ctx, homes, manyOthers, c.Untimed)
	for _, h := range homes {
		h.compare(homes)
		run.Measurements, run.LimitChecks = append(run.Measurements, h.Measurements...), append(run.LimitChecks, h.LimitChecks...)
	}
	run.report.checkLimit("line_failed_cases", float64(failed))
	if c.Chart != "" && failed == 0 {
		err = os.WriteFile(c.Chart, []byte(lineChart(homes).svg()), 0o644)
	}
	return run.report, cmp.Or(ctx.Err(), err)
}

// runHomes runs the cases of one kind, some at once, and returns how many have failed. It prints each one's first figure.
func runHomes(ctx context.Context, homes []*lineHome, kind company, atOnce int) int64 {
	var g errgroup.Group
	var failed atomic.Int64
	g.SetLimit(atOnce)
	for _, h := range homes {
		if h.company != kind || ctx.Err() != nil {
			continue
		}
		g.Go(func() error {
			began := time.Now()
			if err := h.run(ctx); err != nil {
				failed.Add(1)
				fmt.Fprintf(os.Stderr, "%s on %v has failed: %v\n", h.name, h.line, err)
				return nil
			}
			m := h.Measurements[0]
			fmt.Fprintf(os.Stderr, "%s on %v: %v %s, %s (the case took %.0f s; its packets were %.1f ms late)\n",
				m.Name, h.line, m.P50, m.Unit, m.Notes, time.Since(began).Seconds(), ms(h.meanLateness()))
			return nil
		})
	}
	g.Wait()
	return failed.Load()
}

// baselineIn returns the home of the case's baseline on the same line, or nil.
func (h *lineHome) baselineIn(homes []*lineHome) *lineHome {
	for _, other := range homes {
		if other.name == h.baseline && other.line == h.line {
			return other
		}
	}
	return nil
}

func (h *lineHome) compare(homes []*lineHome) {
	for _, c := range h.compared {
		own, baseline := h.figures[c.measurement].median(), h.baselineIn(homes).figures[c.measurement].median()
		value := own / baseline
		if c.difference {
			value = own - baseline
		}
		h.judge("… "+c.measurement, "against the case "+h.baseline, c.limit, value)
	}
}

func lineChart(homes []*lineHome) barChart {
	chart := barChart{
		title: "From a seek until the picture moves", names: [2]string{"TelePlay", "Web server"},
		footer: "Telegram and the line were simulated. Chromium plays a film of 3 Mbit/s",
	}
	for _, h := range homes {
		if h.name == "seek" {
			chart.groups = append(chart.groups, barGroup{fmt.Sprintf("A line of %g Mbit/s", h.mbit), fmt.Sprintf("%g ms round trip", ms(h.rtt)), "s",
				[2]float64{h.figures[toPicture].median(), h.baselineIn(homes).figures[toPicture].median()}})
		}
	}
	return chart
}
