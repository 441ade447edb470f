package admin

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
	"unicode/utf8"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	api "github.com/teleplay/teleplay/node/api"
)

// This file makes the text that teleplay status prints. Its lines are made for terminals with 80
// columns.

// maxNameLength is how many characters of a node's name teleplay status shows. A longer name is
// cut.
const maxNameLength = 14

// statusText returns the status of all nodes as text. The most important lines come first, because
// a small terminal does not show the last ones.
func statusText(s health.Status, now time.Time) string {
	b := new(strings.Builder)
	fmt.Fprintf(b, "Status from %s: %s %s\n\n", displayName(s.Nodes[0]), clusterSummary(s.Cluster, s.Nodes), leaderSummary(s.Nodes))

	t := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "NODE\tSTATE\tPLAYING\tMEMORY\tDISK\tBOTS\tSTORES")
	for _, n := range s.Nodes {
		fmt.Fprintf(t, "%s\t%s\t", displayName(n), stateText(n, now))
		if n.Node == nil {
			fmt.Fprintln(t, "\t\t\t\t") // add empty cells, because the columns are aligned only if all rows have the same number of cells
			continue
		}
		fmt.Fprintf(t, "%d\t%s\t%s\t%s\t%.0f %%\n", n.Streams, cacheText(&n.Memory), cacheText(n.Disk), botsText(n.Bots), 100*n.OwnedFraction)
	}
	t.Flush()

	fmt.Fprintln(b)
	fmt.Fprintln(t, "FILES READ FROM\tMEMORY\tDISK\tOTHER NODES\tTELEGRAM")
	for _, n := range s.Nodes {
		if n.Node != nil {
			f := n.Served
			all := max(f.Memory+f.Disk+f.Nodes+f.Telegram, 1)
			fmt.Fprint(t, displayName(n))
			for _, part := range []int64{f.Memory, f.Disk, f.Nodes, f.Telegram} {
				fmt.Fprintf(t, "\t%.0f %%", 100*float64(part)/float64(all))
			}
			fmt.Fprintln(t)
		}
	}
	t.Flush()
	writeDiskUse(b, s.Nodes)
	writeConverters(b, s.Nodes)
	if list := problemLines(s, now); len(list) > 0 {
		fmt.Fprintln(b)
		for _, line := range list {
			wrap(b, line)
		}
	}
	if at := s.Cluster.Expires; at != nil {
		fmt.Fprintf(b, "\nThe leader's lease expires in %s unless it is renewed.\n", durationText(at.Sub(now)))
	}
	if len(s.Cluster.Incidents) > 0 {
		fmt.Fprintln(b)
	}
	for _, e := range s.Cluster.Incidents {
		wrap(b, fmt.Sprintf("%s ago: %s", durationText(now.Sub(e.At.Time)), cli.Printable(e.Text)))
	}
	return spacesAtEnd.ReplaceAllString(b.String(), "")
}

// writeDiskUse writes a table that says what each node has on its disk, and how much of what it has
// sent came from a cache. It leaves out nodes that report neither.
func writeDiskUse(b *strings.Builder, nodes []api.NodeStatus) {
	nodes = slices.DeleteFunc(slices.Clone(nodes), func(n api.NodeStatus) bool { return n.Node == nil || n.Sent == nil })
	if len(nodes) == 0 {
		return
	}
	fmt.Fprintln(b)
	t := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "ON DISK\tREAD\tFILLED\tKEPT\tFREE\tSENT FROM CACHE")
	size := teleplay.FormatSize
	for _, n := range nodes {
		disk, sent := "-\t-\t-\t-", "-"
		if u := n.DiskUse; u != nil {
			disk = strings.Join([]string{size(u.Read), size(u.Filled), size(u.Kept), size(u.Free)}, "\t")
		}
		if s := n.Sent; s.Bytes > 0 {
			sent = fmt.Sprintf("%.0f %% of %s", 100*float64(s.FromCache)/float64(s.Bytes), size(s.Bytes))
		}
		fmt.Fprintf(t, "%s\t%s\t%s\n", displayName(n), disk, sent)
	}
	t.Flush()
}

// writeConverters writes a table of the nodes that have ffmpeg, and one of their jobs.
func writeConverters(b *strings.Builder, nodes []api.NodeStatus) {
	var converters, jobs string
	for _, n := range nodes {
		if n.Node == nil || n.Converter == nil {
			continue
		}
		c, pictures, speed := n.Converter, 0, "-"
		for _, j := range c.Jobs {
			if j.Picture {
				pictures += j.Processes
			}
			jobs += fmt.Sprintf("%s\t%d\t%s\t%d\t%d\n", displayName(n), j.File, cli.Printable(j.Version), j.Viewers, j.Processes)
		}
		if c.Speed > 0 {
			speed = fmt.Sprintf("%.1f×", c.Speed)
		}
		converters += fmt.Sprintf("%s\t%.12s\t%s\t%s\t%d/%d\t%s\n",
			displayName(n), cli.Printable(c.FFmpeg), cli.Printable(cmp.Or(c.Encoder, "none")),
			speed, pictures, c.Pictures, teleplay.FormatSize(c.DiskBytes))
	}
	write := func(header, rows string) {
		if rows != "" {
			t := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
			fmt.Fprint(t, "\n", header, "\n", rows)
			t.Flush()
		}
	}
	write("CONVERTS\tFFMPEG\tENCODER\tSPEED\tPICTURES\tON DISK", converters)
	write("JOB ON\tFILE\tVERSION\tVIEWERS\tPROCESSES", jobs)
}

// lineWidth is how many characters a line of the printed status may have.
const lineWidth = 80

// wrap writes text to b and breaks it between words into lines that fit into columns. All lines but
// the first are indented.
func wrap(b *strings.Builder, text string) {
	left := lineWidth
	for i, word := range strings.Fields(text) {
		n := utf8.RuneCountInString(word) + 1
		switch {
		case i == 0:
		case n > left:
			b.WriteString("\n  ")
			left = lineWidth - 2
		default:
			b.WriteString(" ")
		}
		b.WriteString(word)
		left -= n
	}
	b.WriteString("\n")
}

// spacesAtEnd matches the spaces at the end of a line, which the tables leave there.
var spacesAtEnd = regexp.MustCompile(`(?m) +$`)

func clusterSummary(c api.ClusterStatus, nodes []api.NodeStatus) string {
	switch {
	case !c.Agree && hasAlarm(nodes, health.AlarmOtherVersion):
		return "The nodes have different versions of TelePlay."
	case !c.Agree && hasAlarm(nodes, health.AlarmWrongLibrary):
		return "The nodes belong to different libraries."
	case c.Known == 1:
		return "This is the only node."
	case c.Here < c.Known:
		return fmt.Sprintf("%d of %d nodes are connected.", c.Here, c.Known)
	case !c.Agree:
		return fmt.Sprintf("The %d nodes do not agree about the cluster yet.", c.Known)
	}
	return fmt.Sprintf("All %d nodes agree about the cluster.", c.Known)
}

func hasAlarm(nodes []api.NodeStatus, kind string) bool {
	return slices.ContainsFunc(nodes, func(n api.NodeStatus) bool {
		return n.Node != nil && slices.ContainsFunc(n.Alarms, func(a api.Alarm) bool { return a.Kind == kind })
	})
}

func leaderSummary(nodes []api.NodeStatus) string {
	i := slices.IndexFunc(nodes, func(n api.NodeStatus) bool { return n.Leads })
	switch {
	case i < 0:
		return "No node leads."
	case len(nodes) == 1:
		return ""
	case nodes[i].Node == nil:
		return displayName(nodes[i]) + " leads, but does not respond."
	}
	return displayName(nodes[i]) + " leads."
}

// displayName returns a node's name for the terminal, without control characters and with at most
// maxNameLength characters.
func displayName(n api.NodeStatus) string { return shortName(n.Name) }

func shortName(full string) string {
	name := []rune(cli.Printable(full))
	if len(name) > maxNameLength {
		return string(name[:maxNameLength-1]) + "…"
	}
	return string(name)
}

func stateText(n api.NodeStatus, now time.Time) string {
	switch {
	case n.State == "gone":
		return "gone " + durationText(now.Sub(n.Since.Time))
	case n.Node == nil:
		return "no response"
	case n.State == "suspect":
		return "no ping"
	case n.State == "draining":
		return "stopping"
	case n.Leads:
		return "leads"
	case n.State == "warming":
		return "joining"
	}
	return "running"
}

// cacheText returns the used size and the limit of a cache, in the units of teleplay.FormatSize.
func cacheText(t *api.Tier) string {
	if t == nil {
		return "none"
	}
	gib := func(n int64) float64 { return float64(n) / (1 << 30) }
	switch {
	case t.Size < 1<<30:
		return fmt.Sprintf("%d/%d MB", t.Bytes>>20, t.Size>>20)
	case t.Size < 10<<30:
		return fmt.Sprintf("%.1f/%.1f GB", gib(t.Bytes), gib(t.Size))
	}
	return fmt.Sprintf("%.0f/%.0f GB", gib(t.Bytes), gib(t.Size))
}

func botsText(bots []api.Bot) string {
	ready := slicesx.Count(bots, func(b api.Bot) bool { return b.State == "ready" })
	return fmt.Sprintf("%d/%d", ready, len(bots))
}

// durationText returns a duration as text in one suitable unit, like 5 min.
func durationText(d time.Duration) string {
	switch {
	case d < 2*time.Minute:
		return fmt.Sprintf("%d s", max(d, 0)/time.Second)
	case d < 2*time.Hour:
		return fmt.Sprintf("%d min", d/time.Minute)
	case d < 48*time.Hour:
		return fmt.Sprintf("%d h", d/time.Hour)
	}
	return fmt.Sprintf("%d days", d/(24*time.Hour))
}

// problemLines returns a line of text for each problem that the operator may have to solve.
func problemLines(s health.Status, now time.Time) (list []string) {
	for _, p := range s.Problems {
		line := cli.Printable(p.Text)
		switch {
		case p.Kind == health.ProblemNotReady:
			line = "Not ready: " + line
		case p.Kind == health.ProblemNodeMissing && p.Since != nil:
			line += fmt.Sprintf(" This began %s ago.", durationText(now.Sub(p.Since.Time)))
		case p.Until != nil:
			line += fmt.Sprintf(" This ends in %s.", durationText(p.Until.Sub(now)))
		}
		if p.Node != "" {
			line = shortName(p.Node) + ": " + line
		}
		list = append(list, line)
	}
	return list
}
