package admin

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/sleep"
)

type MoveCommand struct {
	Channel string `arg:"" optional:"" help:"The new channel: its id, like -1001234567890, or the link of one of its posts. Without it, show the last move and the lost files."`
	Yes     bool   `help:"Start without asking."`
}

const (
	// movePollInterval is the time between two requests for the progress. The leader counts all files for each.
	movePollInterval = 2 * time.Second
	// maxMoveSilence is how long the command waits during a move for a node that restarts.
	maxMoveSilence = time.Minute
)

func (c *MoveCommand) Run(ctx context.Context, p *cli.Program) error {
	channel, ok := parseChannel(c.Channel)
	if !ok && c.Channel != "" {
		return cli.Exit(2, "teleplay: name the new channel by its id, which begins with -100, or by the link of a post, which begins with https://t.me/c/.")
	}
	s, _, problems := config.Read(p.Env, ".")
	if len(problems) > 0 {
		return config.Problems(problems)
	}
	ask := moveCallsAt(string(s.MetricsBind), string(s.JWTSecret))
	var status move.Status
	if err := ask(ctx, http.MethodGet, "status", &status); err != nil {
		return err
	}
	if c.Channel == "" {
		fmt.Fprint(p.Stdout, moveStatusText(status))
		return listLostFiles(ctx, p.Stdout, ask)
	}
	if status.Channel == channel && status.State == move.Idle {
		return cli.Exit(2, "teleplay: this is the storage channel already. Create a new channel, and name that one.")
	}
	if status.Channel != channel { // otherwise an earlier run has started this move
		if err := c.start(ctx, p, ask, channel); err != nil {
			return err
		}
	}
	if err := showMoveProgress(ctx, p.Stdout, ask); err != nil {
		return err
	}
	return listLostFiles(ctx, p.Stdout, ask)
}

// start shows what will happen, and starts the move if the operator agrees.
func (c *MoveCommand) start(ctx context.Context, p *cli.Program, ask leaderCall, channel int64) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var preview move.Preview
	if err := ask(ctx, http.MethodGet, fmt.Sprint("preview?channel=", channel), &preview); err != nil {
		return err
	}
	fmt.Fprint(p.Stdout, movePreviewText(channel, preview))
	if !c.Yes && !agrees(ctx, p, "Type yes to move the library") {
		return cli.Exit(2, "\nteleplay: nothing was moved. In a script, add --yes to agree.")
	}
	if err := ask(ctx, http.MethodPost, fmt.Sprint("start?channel=", channel), nil); err != nil {
		return err
	}
	fmt.Fprintln(p.Stdout, "The move has begun. It continues if you end this command.")
	return nil
}

// showMoveProgress prints each change of the status until the move is done.
func showMoveProgress(ctx context.Context, out io.Writer, ask leaderCall) error {
	const continues = "teleplay: the move continues while a leader runs. teleplay move shows how far it is."
	var shown move.Status
	for answered := time.Now(); ; {
		var status move.Status
		if err := ask(ctx, http.MethodGet, "status", &status); err == nil {
			if status != shown {
				fmt.Fprint(out, moveStatusText(status))
			}
			shown, answered = status, time.Now()
		} else if time.Since(answered) > maxMoveSilence {
			return cli.Exit(1, err.Error()+"\n"+continues)
		}
		if shown.State == move.Done {
			return nil
		}
		if sleep.For(ctx, movePollInterval) != nil {
			return cli.Exit(1, continues)
		}
	}
}

// listLostFiles prints the lost files of all people, if there are any.
func listLostFiles(ctx context.Context, out io.Writer, ask leaderCall) error {
	var all []move.LostFile
	for page := 1; ; page++ {
		var files []move.LostFile
		if err := ask(ctx, http.MethodGet, fmt.Sprint("lost?page=", page), &files); err != nil {
			return err
		}
		all = append(all, files...)
		if len(files) < leader.LostPerPage {
			return writeLostFiles(out, all)
		}
	}
}

func moveCallsAt(address, secret string) leaderCall {
	return leaderCallsAt(address, secret, leader.MovePath,
		"\nteleplay: if the leader's disk is lost too, run teleplay restore on another node. It asks for the new channel.")
}
