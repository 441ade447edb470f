package admin

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const nodesThatAreOff = "If a node that is switched off has such a file, the file moves when that node starts.\n"

func movePreviewText(channel int64, p move.Preview) string {
	var b strings.Builder
	line := func(fate string, a move.Amount) {
		fmt.Fprintf(&b, "  %-42s%d (%s)\n", fate, a.Files, teleplay.FormatSize(a.Bytes))
	}
	fmt.Fprintf(&b, "The library will move to the channel %q (%d). Its files will be\n", p.Title, channel)
	line("posted again, without an upload:", p.Reposted)
	line("sent from the disks at home:", p.FromHome)
	line("missing until you upload the originals:", p.Lost)
	if p.Lost.Files > 0 {
		b.WriteString(nodesThatAreOff)
	}
	if p.Lost.Files > 0 && p.Reposted.Files == 0 {
		b.WriteString("If the old channel still exists, first add the bot to it again. Its files then move too.\n")
	}
	b.WriteString("Progress, shares, links and the recovery key stay. Nothing is deleted in the old channel, but the library cannot move back to it.\n")
	return b.String()
}

func moveStatusText(s move.Status) string {
	switch s.State {
	case move.Idle:
		return fmt.Sprintf("The library is in the channel %d, and has never moved. To move it, create a private channel,\n"+
			"make each bot an administrator there, and run: teleplay move CHANNEL\n", s.Channel)
	case move.Done:
		return fmt.Sprintf("The library has moved to the channel %d, which has a backup. Files: %d moved, %d lost.\n", s.Channel, s.Moved, s.Lost)
	}
	text := fmt.Sprintf("Moving to the channel %d. Files: %d moved, %d left, %d lost.", s.Channel, s.Moved, s.Left, s.Lost)
	switch {
	case s.Problem != "":
		text += " " + cli.Printable(s.Problem)
	case s.Left == 0:
		text += " Waiting for a backup."
	}
	return text + "\n"
}

func writeLostFiles(out io.Writer, files []move.LostFile) error {
	if len(files) == 0 {
		return nil
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "\nThese files are neither in Telegram nor at home:\nOWNER\tSIZE\tFILE\tUPLOADED FROM")
	for _, f := range files {
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\n", cli.Printable(f.Owner), teleplay.FormatSize(f.Size), cli.Printable(f.Path), cmp.Or(cli.Printable(f.Source), "-"))
	}
	fmt.Fprintln(table, "\nThey return to their places when each owner sends the originals: teleplay upload FOLDER")
	fmt.Fprint(table, nodesThatAreOff)
	return table.Flush()
}
