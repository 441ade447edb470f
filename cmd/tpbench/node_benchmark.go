package main

import (
	"context"
	"fmt"
	"os"
)

// nodeBenchmark has the command-line flags of the benchmarks that start nodes.
type nodeBenchmark struct {
	outputFlags
	programFlag
	Seed  uint32   `default:"1" help:"Seed for the bytes of the films and for the random offsets to which viewers seek."`
	Quick bool     `help:"Small load and no limit checks: only shows that the benchmark works."`
	Set   []string `help:"Run the nodes with this additional setting, to compare figures. The run then checks no limits." placeholder:"NAME=VALUE"`
}

// hasLimits reports whether this run of a benchmark compares its figures with their limits. Runs
// with the flag --quick or --set do not.
func (c *nodeBenchmark) hasLimits() bool { return !c.Quick && len(c.Set) == 0 }

// benchmarkRun is one run of a benchmark that starts nodes: its report and its load.
type benchmarkRun struct {
	*report
	quick, hasLimits bool
	seed             uint32
}

// newRun returns a run with an empty report. The parameter network only appears in the report.
func (c *nodeBenchmark) newRun(name, network string) (*benchmarkRun, error) {
	commit, err := c.commit()
	r := &benchmarkRun{report: newReport(name, network), quick: c.Quick, hasLimits: c.hasLimits(), seed: c.Seed}
	r.Commit = commit // commit of the measured teleplay binary, not of tpbench
	return r, err
}

// nodeRun is one run of the benchmark storm, memory, cluster or upload, with the measured node.
type nodeRun struct {
	*nodeProcess
	*benchmarkRun
}

// measure starts a fake Telegram with the given number of helper bots, and a node. It runs the
// parts of the benchmark one after the other on that node. The fake Telegram simulates no network
// delays until a part calls setNetwork. The parameter network only appears in the report.
func (c *nodeBenchmark) measure(
	ctx context.Context, name string, network networkProfile, helpers int,
	settings []string, parts ...func(*nodeRun, context.Context) error,
) (*report, error) {
	if c.Quick {
		network = profileNone
	}
	run, err := c.newRun(name, network.description())
	if err != nil {
		return nil, err
	}
	tg, err := startFakeTelegram(ctx, os.Stderr, profileNone, helpers)
	if err != nil {
		return nil, err
	}
	defer tg.close()
	node, err := c.startNode(ctx, tg, os.Stderr, append(settings, c.Set...)...)
	if err != nil {
		return nil, err
	}
	defer node.close()
	r := &nodeRun{node, run}
	for _, part := range parts {
		if err := part(r, ctx); err != nil {
			return nil, err
		}
	}
	r.addWrongBytes(node.comparedBytes.Load(), node.wrongBytes.Load())
	return r.report, nil
}

// addWrongBytes reports how many of the bytes that viewers have compared were wrong.
func (r *benchmarkRun) addWrongBytes(compared, wrong int64) {
	r.addMeasurement("wrong bytes", "all viewers", fmt.Sprintf("viewers compared %d MB with the expected bytes", compared/1e6), "B", sample{float64(wrong)})
	r.checkLimit(r.Benchmark+"_wrong_bytes", float64(wrong))
}

// checkLimit compares a measured figure with its limit, unless this run has the flag --quick or
// --set.
func (r *benchmarkRun) checkLimit(name string, value float64) {
	if r.hasLimits {
		r.report.checkLimit(name, value)
	}
}

// fullOrQuick returns the number quick in a run with the flag --quick, and the number full in other
// runs.
func (r *benchmarkRun) fullOrQuick(full, quick int) int {
	if r.quick {
		return quick
	}
	return full
}

// uploadNewFile adds a synthetic file to the node's library. Each call uses another seed, so each
// file has different bytes.
func (r *nodeRun) uploadNewFile(ctx context.Context, size int64) (*libraryFile, error) {
	r.seed++
	return r.uploadFile(ctx, r.seed, size)
}

func (r *nodeRun) fetchedDuring(ctx context.Context, read func() error) (int64, error) {
	return r.telegram.fetchedDuring(ctx, read)
}
