package main

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"text/tabwriter"
	"time"
)

// outputFlags has the command-line flags that all benchmarks of tpbench accept.
type outputFlags struct {
	JSON    string        `name:"json" help:"Also write the figures to this file, as JSON." placeholder:"FILE" type:"path"`
	Timeout time.Duration `name:"limit" default:"${limit=5m}" help:"Fail if the benchmark takes longer than this."`
}

func (o outputFlags) withTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeoutCause(ctx, o.Timeout, fmt.Errorf("the benchmark took longer than %v: allow more time with --limit", o.Timeout))
}

// runAndReport runs a benchmark: it calls measure, prints the returned report and writes the report
// to the file given with --json. It deletes that file first, so that no figures of an earlier run
// remain when measure fails. Before measure returns, it must stop all processes and goroutines that
// it has started.
func (o outputFlags) runAndReport(ctx context.Context, measure func(context.Context) (*report, error)) error {
	if err := removeOldOutput(o.JSON); err != nil {
		return err
	}
	ctx, stop := o.withTimeout(ctx)
	defer stop()
	r, err := measure(ctx)
	if err != nil {
		return errors.Join(err, context.Cause(ctx)) // after the time limit, err often only says that a connection is closed
	}
	return r.write(os.Stdout, o)
}

// removeOldOutput deletes the file of an earlier run, if there is one. name may be "".
func removeOldOutput(name string) error {
	if name == "" {
		return nil
	}
	if err := os.Remove(name); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

// report has the results of one run of a benchmark. The flag --json writes them to a file in this
// JSON form.
type report struct {
	Benchmark    string        `json:"bench"`
	Commit       string        `json:"commit"`
	Machine      string        `json:"machine"`
	Profile      string        `json:"profile"`
	Measurements []measurement `json:"rows"`
	LimitChecks  []limitCheck  `json:"gates"`
}

// measurement is one line in the table of a benchmark: the median, the 95th percentile and the
// maximum of N measured values of the same quantity.
type measurement struct {
	Name       string `json:"name"`
	Conditions string `json:"setting"`
	Notes      string `json:"how"`
	Unit       string `json:"unit"`
	N          int    `json:"n"`
	P50        figure `json:"p50"`
	P95        figure `json:"p95"`
	Max        figure `json:"max"`
}

// limitCheck is the result of comparing a measured figure with its limit and its goal.
type limitCheck struct {
	Name  string `json:"name"`
	Value figure `json:"value"`
	Limit figure `json:"limit"`
	Unit  string `json:"unit"`
	OK    bool   `json:"ok"` // true = the limit is met

	Goal    figure `json:"goal"`
	GoalMet bool   `json:"goal_met"`
}

// String returns a row of a table. "make bench" repeats the rows with "goal missed" and "LIMIT MISSED" at its end.
func (c limitCheck) String() string {
	result, sign := "met", "≤"
	if !c.OK {
		result = "LIMIT MISSED"
	} else if !c.GoalMet {
		result = "goal missed"
	}
	if l, _ := limitOf(c.Name); l.isMinimum {
		sign = "≥"
	}
	return fmt.Sprintf("%s\t%s %s\tgoal %s %s\tlimit %s %s\t%s", c.Name, c.Value, c.Unit, sign, c.Goal, sign, c.Limit, result)
}

// figure is a measured number. In JSON, infinite values and NaN become null.
type figure float64

func (f figure) MarshalJSON() ([]byte, error) {
	if math.IsNaN(float64(f)) || math.IsInf(float64(f), 0) {
		return []byte("null"), nil
	}
	return json.Marshal(float64(f))
}

func newReport(benchmark, profile string) *report {
	return &report{
		Benchmark:    benchmark,
		Commit:       tpbenchCommit(),
		Machine:      machine(),
		Profile:      profile,
		Measurements: []measurement{},
		LimitChecks:  []limitCheck{},
	}
}

func (r *report) addMeasurement(name, conditions, notes, unit string, s sample) {
	r.Measurements = append(r.Measurements, measurement{
		Name:       name,
		Conditions: conditions,
		Notes:      notes,
		Unit:       unit,
		N:          len(s),
		P50:        figure(s.percentile(50)),
		P95:        figure(s.percentile(95)),
		Max:        figure(s.percentile(100)),
	})
}

// checkLimit compares a measured figure with the limit that has this name in the map limits, and
// adds the result to the report. A figure whose name has no limit counts as missed.
func (r *report) checkLimit(name string, value float64) {
	l, ok := limitOf(name)
	if !ok {
		l.limit = math.NaN()
	}
	goal := cmp.Or(l.goal, l.limit)
	r.LimitChecks = append(r.LimitChecks, limitCheck{
		Name: name, Value: figure(value), Unit: l.unit,
		Limit: figure(l.limit), OK: l.meets(value, l.limit),
		Goal: figure(goal), GoalMet: l.meets(value, goal),
	})
}

// write prints the report as a table and writes it as JSON to the file given with --json. It
// returns an error if a figure misses its limit.
func (r *report) write(w io.Writer, o outputFlags) error {
	if err := r.writeTable(w); err != nil {
		return err
	}
	if o.JSON != "" {
		b, err := json.MarshalIndent(r, "", " ")
		if err != nil {
			return err
		}
		if err := os.WriteFile(o.JSON, append(b, '\n'), 0o644); err != nil {
			return err
		}
	}
	var missed []string
	for _, g := range r.LimitChecks {
		if !g.OK {
			missed = append(missed, fmt.Sprintf("the figure %s is %s %s, but its limit is %s", g.Name, g.Value, g.Unit, g.Limit))
		}
	}
	if len(missed) > 0 {
		return fmt.Errorf("the benchmark %s missed these limits: %s", r.Benchmark, strings.Join(missed, "; "))
	}
	return nil
}

func (r *report) writeTable(out io.Writer) error {
	fmt.Fprintf(out, "benchmark %s · network %s · machine %s · commit %s\n", r.Benchmark, r.Profile, r.Machine, r.Commit)
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "measured\tconditions\tunit\tn\tp50\tp95\tmax\tnotes\n")
	for _, m := range r.Measurements {
		fmt.Fprintf(w, "%s\t%s\t%s\t%d\t%s\t%s\t%s\t%s\n", m.Name, m.Conditions, m.Unit, m.N, m.P50, m.P95, m.Max, m.Notes)
	}
	fmt.Fprintln(w)
	for _, g := range r.LimitChecks {
		fmt.Fprintln(w, g)
	}
	fmt.Fprintln(w)
	return w.Flush()
}

// String formats a measured figure with two decimals below 10, one decimal below 100 and no
// decimals from 100 on.
func (f figure) String() string {
	switch v := math.Abs(float64(f)); {
	case v >= 100:
		return fmt.Sprintf("%.0f", float64(f))
	case v >= 10:
		return fmt.Sprintf("%.1f", float64(f))
	}
	return fmt.Sprintf("%.2f", float64(f))
}

func tpbenchCommit() string {
	info, _ := debug.ReadBuildInfo()
	return commitFrom(info)
}

// commitFrom returns the first 12 digits of the git commit in the build information of a Go
// program, or "unknown". A "+" at the end means that the program was built with uncommitted
// changes.
func commitFrom(info *debug.BuildInfo) string {
	revision, dirty := "unknown", ""
	if info == nil {
		return revision
	}
	for _, s := range info.Settings {
		switch {
		case s.Key == "vcs.revision":
			revision = s.Value[:min(12, len(s.Value))]
		case s.Key == "vcs.modified" && s.Value == "true":
			dirty = "+"
		}
	}
	return revision + dirty
}

// machine returns the operating system, the architecture, the number of CPUs and, on Linux, the CPU
// model of this machine.
func machine() string {
	m := fmt.Sprintf("%s/%s, %d CPUs", runtime.GOOS, runtime.GOARCH, runtime.NumCPU())
	f, err := os.Open("/proc/cpuinfo")
	if err != nil {
		return m // only Linux has /proc/cpuinfo, so the CPU model is unknown elsewhere
	}
	defer f.Close()
	for s := bufio.NewScanner(f); s.Scan(); {
		if name, value, _ := strings.Cut(s.Text(), ":"); strings.TrimSpace(name) == "model name" {
			return m + ", " + strings.TrimSpace(value)
		}
	}
	return m
}
