package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

// settleCommand is the benchmark of the CPU time from an import, a restore or a scan until the node is quiet, with SQLite.
// A cost for each file that grows with the library shows as more than ten times the CPU time for ten times the files.
// The time is that of the command and the node. The small library's time varies by a fifth on a busy machine.
// A whole run takes up to an hour; "tpbench settle import --files 10000" is a smaller one.
type settleCommand struct {
	nodeBenchmark
	Parts  []string      `arg:"" optional:"" enum:"import,restore,scan" help:"The parts to run: ${enum}. A restore includes an import. Default: all."`
	Files  int           `default:"100000" help:"Number of files in the large library, in whole thousands. The small one has a tenth of them."`
	Rounds int           `default:"3" help:"How often the small library is measured. The large one is measured once, after the first round."`
	Quiet  time.Duration `default:"30s" help:"How long a node must have been quiet. It pauses between the steps of its work."`
}

// quietLoad is the share of one CPU below which a node is quiet. It does not become idle for a day, because
// each ingest job reads one old file in a second.
const quietLoad = 0.15

// settleRun is one run of the benchmark settle.
type settleRun struct {
	*benchmarkRun
	flags *settleCommand
	costs map[settleCase]sample // in CPU seconds
}

type settleCase struct {
	part  string
	files int
}

func (c *settleCommand) Run(ctx context.Context) error {
	if c.Quick {
		c.Files, c.Rounds, c.Quiet = 1000, 1, 3*time.Second
	}
	if c.Files < 1000 || c.Files%1000 != 0 || c.Rounds < 1 {
		return errors.New("--files must be a multiple of 1000, and --rounds at least 1")
	}
	if len(c.Parts) == 0 {
		c.Parts = []string{"import", "restore", "scan"}
	}
	return c.runAndReport(ctx, c.measure)
}

func (c *settleCommand) measure(ctx context.Context) (*report, error) {
	run, err := c.newRun("settle", profileNone.description())
	if err != nil {
		return nil, err
	}
	run.hasLimits = run.hasLimits && c.Files >= 100_000 && c.Rounds >= 3 && c.Quiet >= 30*time.Second
	r := &settleRun{run, c, map[settleCase]sample{}}
	for _, files := range slices.Insert(slices.Repeat([]int{c.Files / 10}, c.Rounds), 1, c.Files) {
		if c.has("import") || c.has("restore") {
			err = r.withNode(ctx, files, r.importAndRestore)
		}
		if err == nil && c.has("scan") {
			err = r.withNode(ctx, files, r.scan)
		}
		if err != nil {
			return nil, fmt.Errorf("with %d files: %w", files, err)
		}
	}
	for _, part := range c.Parts {
		ratio := r.costs[settleCase{part, c.Files}].median() / r.costs[settleCase{part, c.Files / 10}].median()
		r.addMeasurement(part, "ten times the files", "relative to the median of the small library", "×", sample{ratio})
		r.checkLimit("settle_"+part, ratio)
	}
	return r.report, nil
}

func (c *settleCommand) has(part string) bool { return slices.Contains(c.Parts, part) }

// withNode calls use with a new node, whose own library is empty.
func (r *settleRun) withNode(ctx context.Context, files int, use func(context.Context, *nodeProcess, videoLibrary) error) error {
	tg, err := startFakeTelegram(ctx, os.Stderr, profileNone, 0)
	if err != nil {
		return err
	}
	defer tg.close()
	node, err := r.flags.startNode(ctx, tg, os.Stderr, r.flags.Set...)
	if err != nil {
		return err
	}
	defer node.close()
	return use(ctx, node, newVideoLibrary(files))
}

func (r *settleRun) importAndRestore(ctx context.Context, n *nodeProcess, l videoLibrary) error {
	n.stop()
	old, backup := filepath.Join(n.telegram.tempDir, "old.db"), filepath.Join(n.telegram.tempDir, "backup")
	if err := l.writeOldLibrary(ctx, n.telegram, old); err != nil {
		return err
	}
	if err := r.settleAfter(ctx, n, l, "import", old); err != nil || !r.flags.has("restore") {
		return err
	}
	n.stop()
	key, _, keyErr := n.runCommand(ctx, "recovery-key")
	_, _, err := n.runCommand(ctx, "backup", backup)
	if err := errors.Join(keyErr, err, os.RemoveAll(n.dataDir), os.Mkdir(n.dataDir, 0o700)); err != nil {
		return err
	}
	n.nodeSettings = append(n.nodeSettings, "RECOVERY_KEY="+key)
	return r.settleAfter(ctx, n, l, "restore", backup)
}

// settleAfter measures a command of teleplay together with the node that starts after it.
func (r *settleRun) settleAfter(ctx context.Context, n *nodeProcess, l videoLibrary, command, file string) error {
	_, cost, err := n.runCommand(ctx, command, file)
	if err != nil {
		return err
	}
	if err := n.start(ctx); err != nil {
		return err
	}
	return r.settle(ctx, n, l, command, cost)
}

func (r *settleRun) scan(ctx context.Context, n *nodeProcess, l videoLibrary) error {
	n.stop() // the first process has made the bot's auth key
	if err := n.start(ctx); err != nil {
		return err
	}
	if _, err := n.attachChannel(ctx, l.posts(n.telegram)...); err != nil {
		return err
	}
	return r.settle(ctx, n, l, "scan", 0)
}

// settle notes the CPU time of a node from its start until it is quiet, plus that of a command. It fails if the library is not complete then.
func (r *settleRun) settle(ctx context.Context, n *nodeProcess, l videoLibrary, part string, command float64) error {
	cost, load, err := n.cpuTimeWhenQuiet(ctx, r.flags.Quiet)
	if err != nil {
		return fmt.Errorf("wait until the node is quiet after the %s: %w", part, err)
	}
	key := settleCase{part, len(l.paths)}
	r.costs[key] = append(r.costs[key], command+cost)
	notes := fmt.Sprintf("the node took %v s of it, and then %v %% of a CPU", figure(cost), figure(100*load))
	r.addMeasurement(part, fmt.Sprint(key.files, " files"), notes, "CPU s", sample{command + cost})

	var files, works struct{ Total int }
	err = errors.Join(n.login(ctx),
		n.call(ctx, http.MethodGet, "/api/files?recursive=true&per_page=1", nil, &files),
		n.call(ctx, http.MethodGet, "/api/works?sections=1&limit=1", nil, &works))
	if err == nil && (files.Total != key.files || works.Total != l.works) {
		err = fmt.Errorf("after the %s the library has %d files and %d works instead of %d and %d", part, files.Total, works.Total, key.files, l.works)
	}
	return err
}

// cpuTimeWhenQuiet waits until the process has been quiet for some time. It returns the CPU seconds before that time, and the load during it.
func (p *process) cpuTimeWhenQuiet(ctx context.Context, quiet time.Duration) (seconds, load float64, err error) {
	const step = 2 * time.Second
	for last, since := -1.0, time.Now(); ; {
		now, err := p.cpuTime()
		switch {
		case err != nil:
			return 0, 0, err
		case now-last > quietLoad*step.Seconds():
			seconds, since = now, time.Now()
		case time.Since(since) >= quiet:
			return seconds, (now - seconds) / time.Since(since).Seconds(), nil
		}
		last = now
		if err := sleep.For(ctx, step); err != nil {
			return 0, 0, err
		}
	}
}

// runCommand runs a command of teleplay with the node's settings. It returns its output and its CPU time in seconds.
func (n *nodeProcess) runCommand(ctx context.Context, args ...string) (string, float64, error) {
	var messages bytes.Buffer
	cmd := exec.CommandContext(ctx, n.program, args...)
	cmd.Dir, cmd.Env, cmd.Stderr = n.dataDir, n.nodeSettings, &gcTrace{other: &messages}
	out, err := cmd.Output()
	if err != nil {
		return "", 0, fmt.Errorf("teleplay %s: %w: %s", args[0], err, &messages)
	}
	return strings.TrimSpace(string(out)), (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds(), nil
}
