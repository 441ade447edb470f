package bugreport

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/teleplay/teleplay/internal/health/calltrace"
)

const introduction = `TelePlay: report for the developers, made %s
It has no secrets, names, ids or addresses. All times are UTC. TelePlay has not sent it anywhere.
Nodes, bots and channels have numbers. "channel 2" and higher are other channels than the storage channel, mostly attached ones.
Each node numbers these channels separately, so the same number on two nodes may mean two channels.
`

const legend = `These results are normal: AUTH_KEY_UNREGISTERED before a first login; a single USER_MIGRATE, FILE_MIGRATE or FILE_REFERENCE_EXPIRED;
MESSAGE_IDS_EMPTY if no post is pinned; empty posts for ids that are deleted or not used yet;
CHANNEL_PRIVATE for a helper bot in an attached channel, which needs only the main bot. DC is Telegram's data centre.`

const moment = "01-02 15:04:05"

// Text returns the report with the most important parts first.
func (r Report) Text(now time.Time) string {
	var text strings.Builder
	w := table{tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)}
	fmt.Fprintf(w, introduction, now.UTC().Format(time.DateTime))
	for _, p := range r.Processes {
		w.heading("About " + p.Label)
		w.row(strings.Join(p.Facts, "\n"))
	}
	w.heading("Checks (texts that may be private are left out; teleplay doctor prints them)")
	for _, c := range r.Checks {
		w.row(c.By, c.State, c.Name, c.Note)
	}
	w.problems(r.Problems)
	w.heading("Calls to Telegram")
	w.row(legend)
	traced := slices.DeleteFunc(slices.Clone(r.Processes), func(p Process) bool { return p.Trace == nil })
	for _, p := range traced {
		w.heading("Summary of " + p.Label + ": failed calls since its start")
		w.totals(p.Trace.Totals, true)
		w.heading("Summary of " + p.Label + ": other calls since its start")
		w.totals(p.Trace.Totals, false)
	}
	for _, p := range traced {
		w.heading("Last calls of " + p.Label + " (! = failed; successful downloads and uploads leave this list first)")
		w.calls(p.Trace.Calls)
	}
	_ = w.Flush() // a Builder never fails
	return text.String()
}

// table aligns the cells of adjacent rows.
type table struct{ *tabwriter.Writer }

func (w table) heading(text string) { fmt.Fprintf(w, "\n== %s\n", text) }

func (w table) row(cells ...string) {
	fmt.Fprintln(w, strings.TrimRight(strings.Join(cells, "\t"), "\t"))
}

func (w table) problems(list []Problem) {
	w.heading("Problems")
	if list == nil {
		w.row("not known, because no running node has answered")
	} else if len(list) == 0 {
		w.row("none")
	}
	for _, p := range list {
		w.row(p.Node, p.Kind, p.Subject, timeWith("since ", p.Since), timeWith("until ", p.Until))
	}
}

// totals puts the bots' results for the same method next to each other.
func (w table) totals(all []calltrace.Total, failed bool) {
	list := slices.DeleteFunc(slices.Clone(all), func(t calltrace.Total) bool { return t.Latest.Failed != failed })
	if len(list) == 0 {
		w.row("none")
		return
	}
	slices.SortStableFunc(list, func(x, y calltrace.Total) int {
		a, b := x.Latest, y.Latest
		return cmp.Or(cmp.Compare(a.Method, b.Method), cmp.Compare(a.About, b.About), cmp.Compare(a.Bot, b.Bot), a.DC-b.DC)
	})
	w.row("calls", "bot", "DC", "method", "about", "ids", "first", "last", "mean", "longest", "result (details of the last call)")
	for _, t := range list {
		c := t.Latest
		w.row(count(t.Calls), c.Bot, count(c.DC), c.Method, c.About, count(t.IDs),
			timeWith("", t.First), timeWith("", c.At), duration(t.Mean), duration(t.Longest), result(c))
	}
}

func (w table) calls(list []calltrace.Call) {
	w.row("began", "bot", "DC", "method", "about", "ids", "took", "result")
	for _, c := range list {
		w.row(c.At.UTC().Format(moment+".000"), c.Bot, count(c.DC), c.Method, c.About, count(c.IDs), duration(c.Took), result(c))
	}
}

func result(c calltrace.Call) string {
	text := c.Result
	if c.Failed {
		text = "! " + text
	}
	if c.Remark != "" {
		text += " (" + c.Remark + ")"
	}
	return text
}

func count(n int) string {
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n)
}

func duration(d time.Duration) string { return d.Round(time.Millisecond).String() }

func timeWith(prefix string, t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return prefix + t.UTC().Format(moment)
}
