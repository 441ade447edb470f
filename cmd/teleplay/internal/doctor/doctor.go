// Package doctor has the command doctor, which checks what a node needs, and says how to fix each problem.
package doctor

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"strings"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/service"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/teleplay"
)

type Command struct {
	JSON bool `name:"json" help:"Print only one line of JSON at the end."`
	Live bool `help:"Instead of the other checks, post, play and delete a test file, and write to the first administrator. Prints no secrets or names."`
	Yes  bool `help:"Do not ask before --live."`

	Report string `placeholder:"FILE" help:"Also save a report for the developers here. It has no secrets, names, ids or addresses."`
}

// Finding is the result of one check by teleplay doctor.
type Finding struct {
	Check string       `json:"check"` // what was checked, in one word, such as database
	State findingState `json:"state"`
	Text  string       `json:"text"`           // result of the check, for people
	Cure  string       `json:"cure,omitempty"` // what the operator should do about the problem; "" = nothing
}

type findingState string

const (
	StateOK        findingState = "ok"
	StateWarning   findingState = "warning" // the checked part of the node works, but probably not as the operator wants
	StateFault     findingState = "fault"
	StateUnchecked findingState = "unchecked"
)

// doctor is one run of teleplay doctor, which checks the settings, this machine and Telegram. If a
// node is running with the same data directory, doctor asks this node about its bots and does not
// log them in itself.
type doctor struct {
	channelLost bool // whether the node's alarm about that has been reported, which explains why the bots are refused

	settings config.Settings
	service  service.Folders // see cli.Program
	version  string
	report   func(Finding)
	log      *slog.Logger
	trace    calltrace.Trace

	channel  int64 // the current storage channel according to the library; 0 = unknown
	dirInUse bool
	node     *health.Status // status of the running node that uses the data directory; nil = there is none, or it does not respond
}

func (c *Command) Run(ctx context.Context, p *cli.Program) error {
	switch {
	case c.Yes && !c.Live:
		return cli.Exit(2, "teleplay: --yes has no effect without --live.")
	case c.Live && !c.Yes:
		if err := confirmLive(ctx, p); err != nil {
			return err
		}
	}
	report := struct {
		OK       bool      `json:"ok"`
		Findings []Finding `json:"findings"`
	}{OK: true}
	faults := 0
	s, warnings, problems := config.Read(p.Env, ".")
	if shared := s.ReadLeaderCopy(); s.JoinsCluster() && shared != nil && len(problems) == 0 {
		own := s
		if merged, err := own.Merge(shared); err == nil {
			s = merged
		}
	}
	d := &doctor{settings: s, service: p.Service, version: p.Version, log: slog.New(slog.DiscardHandler), report: func(f Finding) {
		report.Findings = append(report.Findings, f)
		if f.State == StateFault {
			report.OK = false
			faults++
		}
		if !c.JSON {
			f.print(p.Stdout)
		}
	}}
	if c.Live {
		d.checkLive(ctx, len(problems) == 0)
	} else if d.checkSandbox() && d.checkSettings(warnings, problems) {
		d.checkAll(ctx)
	}
	if c.Report != "" && ctx.Err() == nil {
		if err := os.WriteFile(c.Report, []byte(d.reportText(ctx, report.Findings, c.Live)), 0o644); err != nil {
			return fmt.Errorf("write the report: %w", err)
		}
		fmt.Fprintln(p.Stderr, "The report is written, and was not sent anywhere. Attach the file to an issue of the project.")
	}
	switch {
	case ctx.Err() != nil && c.Live:
		return cli.Exit(1, "teleplay: the check is not complete.")
	case ctx.Err() != nil:
		return nil
	case c.JSON:
		if err := json.NewEncoder(p.Stdout).Encode(report); err != nil {
			return err
		}
	case report.OK:
		fmt.Fprintln(p.Stdout, "No problems found.")
	}
	switch faults {
	case 0:
		return nil
	case 1:
		return cli.Exit(1, "teleplay: 1 problem found.")
	}
	return cli.Exit(1, fmt.Sprintf("teleplay: %d problems found.", faults))
}

// print writes the finding in one line, and its cure in a second line if there is one.
func (f Finding) print(w io.Writer) {
	fmt.Fprintf(w, "%-9s  %s\n", f.State, f.Text)
	if f.Cure != "" {
		fmt.Fprintf(w, "%9s  what to do: %s\n", "", f.Cure)
	}
}

// checkSettings reports the problems and warnings of the settings. It returns true if there are no problems.
func (d *doctor) checkSettings(warnings, problems []string) bool {
	for _, f := range problems {
		d.fault("settings", f, "")
	}
	if d.settings.NeedsSetup(problems) {
		d.warn("settings", "TelePlay is not set up yet", "open the link that teleplay serve prints, or run teleplay setup")
	}
	if len(problems) == 0 {
		d.ok("settings", "the settings are valid")
	}
	if problem := d.settings.VolumeProblem(); problem != "" {
		d.fault("settings", problem, config.VolumeCure)
	}
	for _, w := range warnings {
		d.warn("settings", w, "")
	}
	if len(problems) > 0 {
		d.unchecked("settings", "everything else: the other checks need valid settings", "")
	}
	return len(problems) == 0
}

// checkAll runs all checks of teleplay doctor, except those of the settings. A node without
// TELEGRAM_BOT_TOKEN that joins a cluster needs no database and no WEB_BASE_URL of its own, and
// receives its settings for Telegram from the leader.
func (d *doctor) checkAll(ctx context.Context) {
	unlock := d.checkDataDir(ctx)
	defer unlock()
	d.checkDiskCache()
	d.checkServiceRights()
	d.checkFFmpeg(ctx)
	d.checkVips(ctx)
	joins := d.settings.JoinsCluster()
	if !joins {
		d.checkDatabase(ctx)
	}
	if joins && d.settings.APIID == 0 {
		d.unchecked("telegram",
			"Telegram: this node receives its settings for Telegram from the leader when it starts",
			"start the node and run doctor again")
	} else {
		d.checkTelegram(ctx)
	}
	d.checkPorts()
	d.checkHTTPS(ctx, net.DefaultResolver.LookupNetIP)
	d.checkCluster()
	if !joins {
		d.checkAddress(ctx)
	}
}

func (d *doctor) ok(check, text string) { d.report(Finding{check, StateOK, text, ""}) }

func (d *doctor) warn(check, text, cure string) { d.report(Finding{check, StateWarning, text, cure}) }

func (d *doctor) unchecked(check, text, cure string) {
	d.report(Finding{check, StateUnchecked, text, cure})
}

func (d *doctor) fault(check, text, cure string) { d.report(Finding{check, StateFault, text, cure}) }

// faultOf reports an error as a fault. cure says what the operator should do about it. If the error
// contains a hint, the hint replaces cure.
func (d *doctor) faultOf(check string, err error, cure string) {
	if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Hint != "" {
		cure = e.Hint
	}
	d.fault(check, withoutPrefix(err), cure)
}

// withoutPrefix returns the text of an error without "teleplay: " at its start.
func withoutPrefix(err error) string { return strings.TrimPrefix(err.Error(), "teleplay: ") }
