package health

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health/bugreport"
	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/ring"
)

// BugReportPath is the path of the metrics port at which teleplay doctor gets a bugreport.Report.
const BugReportPath = "/report"

// traceCall asks a node for its part of a bug report: facts about its system, and its trace of calls to Telegram.
const traceCall cluster.Call[cluster.None, bugreport.Process] = "trace"

const (
	// traceTimeout is how long another node may take to send its trace, which has up to 1 MB.
	traceTimeout = 15 * time.Second
	// maxReportedCalls is the most calls to Telegram that a bug report lists, for all nodes together. It keeps the report at a few MB. The report's
	// summaries still count all calls.
	maxReportedCalls = 30_000
)

// WithTrace returns a copy of o that records all calls to Telegram in the given trace.
// It also tells the trace which bot is the main bot, and which are helpers.
func WithTrace(o telegram.Options, s *config.Settings, trace *calltrace.Trace) telegram.Options {
	helpers := slicesx.Map(s.HelperTokens, config.BotToken.Bot)
	trace.SetBots(s.BotToken.Bot(), helpers)
	o.Trace = trace
	return o
}

// ownProcess returns this node's part of a bug report.
func (m *Monitor) ownProcess() bugreport.Process {
	return bugreport.Process{Facts: append(bugreport.SystemFacts(m.Cluster.Version), SettingsFact(m.Settings)), Trace: new(m.Trace.Snapshot())}
}

// BugReportText returns a bug report about all nodes as text, for TelePlay's developers.
func (m *Monitor) BugReportText(ctx context.Context) string { return m.bugReport(ctx).Text(time.Now()) }

// bugReport collects a bug report from all running nodes. It also works while no node leads.
func (m *Monitor) bugReport(ctx context.Context) bugreport.Report {
	s := m.API.Status(ctx)
	ctx, cancel := context.WithTimeout(ctx, traceTimeout)
	defer cancel()
	sent := make([]bugreport.Process, len(s.Nodes))
	sent[0] = m.ownProcess()
	var waiting sync.WaitGroup
	for i, n := range s.Nodes {
		if i > 0 && ring.State(n.State) != ring.Gone {
			waiting.Go(func() {
				var err error
				if sent[i], err = traceCall.Send(ctx, m.Cluster, n.ID, cluster.None{}); err != nil {
					m.Cluster.Log.Debug("another node did not send its calls to Telegram", "peer", n.ID, "err", err)
				}
			})
		}
	}
	waiting.Wait()
	return bugReportOf(s, sent)
}

// bugReportOf builds a bug report from the cluster's status s and from each node's own data: sent[i] is the data of s.Nodes[i]. For privacy, it
// copies no names or free text from s, only values such as kinds of problems, states and counts.
func bugReportOf(s api.Status, sent []bugreport.Process) bugreport.Report {
	r := bugreport.Report{Problems: []bugreport.Problem{}}
	var sites []string
	for i, n := range s.Nodes {
		if !slices.Contains(sites, n.Site) {
			sites = append(sites, n.Site)
		}
		p, role := sent[i], "follower"
		if n.Leads {
			role = "leader"
		}
		if p.Trace == nil {
			p.Facts = []string{"TelePlay " + n.Version, "its calls are missing: it does not answer, or its version records none"}
		} else {
			p.Trace.Calls = p.Trace.Calls[max(0, len(p.Trace.Calls)-maxReportedCalls/len(s.Nodes)):]
		}
		p.Label = fmt.Sprint("node ", i+1)
		p.Facts = append(p.Facts, fmt.Sprintf("%s at site %d, %s", role, slices.Index(sites, n.Site)+1, n.State))
		p.Facts = append(p.Facts, nodeFacts(n.Node)...)
		r.Processes = append(r.Processes, p)
	}
	for _, name := range slices.Sorted(maps.Keys(s.Checks)) {
		c := bugreport.Check{By: r.Processes[0].Label, Name: name, State: "ok"}
		if !s.Checks[name].OK {
			c.State = "fault"
		}
		r.Checks = append(r.Checks, c)
	}
	for _, p := range Problems(s) {
		i := max(0, slices.IndexFunc(s.Nodes, func(n api.NodeStatus) bool { return n.ID == p.NodeID }))
		r.Problems = append(r.Problems, bugreport.Problem{
			Node: r.Processes[i].Label, Kind: p.Kind, Subject: publicSubject(p, s.Nodes[i].Node),
			Since: cmp.Or(p.Since, &api.Time{}).Time, Until: cmp.Or(p.Until, &api.Time{}).Time,
		})
	}
	return r
}

func publicSubject(p api.Problem, n *api.Node) string {
	if p.Kind == ProblemNotReady {
		return "check " + p.Subject
	}
	if n != nil {
		if i := slices.IndexFunc(n.Bots, func(b api.Bot) bool { return fmt.Sprint(b.ID) == p.Subject }); i >= 0 {
			return botLabel(n.Bots, i)
		}
	}
	return NoteOf(p.Text)
}

// botLabel returns the anonymous name under which bots[i] appears in a bug report.
// The slice must have the main bot first, if there is one, and then the helper bots in the order in which they are configured.
func botLabel(bots []api.Bot, i int) string {
	if !bots[0].Main {
		i++
	}
	return calltrace.BotLabel(i)
}

func nodeFacts(n *api.Node) []string {
	if n == nil {
		return nil
	}
	size := teleplay.FormatSize
	facts := []string{
		fmt.Sprintf("started %s; its clock is %.0f s behind Telegram's", n.Started.UTC().Format(time.DateTime), n.Skew),
		fmt.Sprintf("%d streams; %d chunks are loading, %d are queued", n.Streams, n.Running, n.Queued),
		fmt.Sprintf("memory cache: %s of %s", size(n.Memory.Bytes), size(n.Memory.Size)),
	}
	if n.Disk != nil {
		facts = append(facts, fmt.Sprintf("disk cache: %s of %s", size(n.Disk.Bytes), size(n.Disk.Size)))
	}
	for i, b := range n.Bots {
		facts = append(facts, fmt.Sprintf("%s: %s, %d connections", botLabel(n.Bots, i), b.State, b.Lanes))
	}
	return facts
}

// SettingsFact returns a line for a bug report with the names of the settings that are set, without their values.
func SettingsFact(s *config.Settings) string {
	var names []string
	for name, value := range s.Vars {
		if value != "" && config.IsSetting(name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return "settings with a value: " + cmp.Or(strings.Join(names, " "), "none")
}

var upperCaseWord = regexp.MustCompile(`\b[A-Z_]+\b`)

// NoteOf redacts a text for a bug report: it keeps only the names of the settings that the text mentions.
func NoteOf(text string) string {
	names := slices.DeleteFunc(upperCaseWord.FindAllString(text, -1), func(word string) bool { return !config.IsSetting(word) })
	if len(names) == 0 {
		return ""
	}
	slices.Sort(names)
	return "about " + strings.Join(slices.Compact(names), ", ")
}
