package admin

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/join"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/sleep"
)

type inviteCommand struct {
	Site    string `arg:"" optional:"" help:"The name of the house in which the machine stands; default: the leader's."`
	Address string `placeholder:"IP" help:"The address at which the machine reaches the leader; default: the present one, or for a second house that of the VPN."`
	Yes     bool   `help:"Do not ask before nodes restart with other addresses."`
}

// restartLimit is how long a command waits for a leader that restarts.
const restartLimit = time.Minute

// Run prints only the line to stdout.
func (c *inviteCommand) Run(ctx context.Context, p *cli.Program) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	ask, before, err := machinesOfLeader(ctx, p)
	if err != nil {
		return err
	}
	fmt.Fprintln(p.Stderr, "Whoever operates a node can read everything and act as anybody, administrators included. Invite only a machine that you trust.")
	path := "invite?" + url.Values{"site": {c.Site}, "address": {c.Address}}.Encode()
	var made leader.Invited
	if err := ask(ctx, http.MethodPost, path, &made); err != nil {
		return err
	}
	if made.Question != "" {
		fmt.Fprintln(p.Stderr, cli.Printable(made.Question))
		if !c.Yes && !agrees(ctx, p, "Type yes to change the addresses") {
			return cli.Exit(2, "\nteleplay: nothing was changed. In a script, add --yes to agree.")
		}
		if err := ask(ctx, http.MethodPost, path+"&yes", &made); err != nil {
			return err
		}
	}
	fmt.Fprintln(p.Stdout, made.Line)
	fmt.Fprintln(p.Stderr, "This line works once, within a day. On the other machine, paste it into the set-up page, or run: teleplay cluster join LINE")
	if before.InContainer {
		fmt.Fprintf(p.Stderr, "Unless this container uses the host's network, publish its ports %s first.\n", strings.Join(before.Ports, ", "))
	} else if made.Site != before.Machines[0].Site && !before.HasVPN {
		fmt.Fprintln(p.Stderr, "This machine has no VPN. Unless the other house reaches it anyway, start one on all nodes, and invite again.")
	}
	awaitRestart(ctx, ask)
	return nil // the line also works if another node leads by now
}

// awaitRestart waits for a leader that may be restarting with another address.
func awaitRestart(ctx context.Context, ask leaderCall) {
	for began := time.Now(); ask(ctx, http.MethodGet, "overview", nil) != nil; {
		if time.Since(began) > restartLimit || sleep.For(ctx, 200*time.Millisecond) != nil {
			return
		}
	}
}

func machinesOfLeader(ctx context.Context, p *cli.Program) (ask leaderCall, o machines.Overview, err error) {
	s, _, problems := config.Read(p.Env, ".")
	if len(problems) > 0 {
		return nil, o, config.Problems(problems)
	}
	ask = leaderCallsAt(string(s.MetricsBind), string(s.JWTSecret), leader.MachinesPath, "")
	err = ask(ctx, http.MethodGet, "overview", &o)
	return ask, o, err
}

type withdrawCommand struct{}

func (withdrawCommand) Run(ctx context.Context, p *cli.Program) error {
	ask, o, err := machinesOfLeader(ctx, p)
	if err != nil {
		return err
	}
	for _, open := range o.Invitations {
		if err := ask(ctx, http.MethodPost, fmt.Sprint("withdraw?id=", open.ID), nil); err != nil {
			return err
		}
	}
	awaitRestart(ctx, ask)
	fmt.Fprintln(p.Stdout, "Invitations withdrawn:", len(o.Invitations))
	return nil
}

type joinCommand struct {
	Line []string `arg:"" help:"The invitation."` // a mail program may have broken it
	Yes  bool     `help:"Do not ask before a machine with kept files changes its house."`
}

func (c *joinCommand) Run(ctx context.Context, p *cli.Program) error {
	s, _, problems := config.Read(p.Env, ".")
	if problems = slices.DeleteFunc(problems, config.IsMissingRequired); len(problems) > 0 {
		return config.Problems(problems)
	}
	if err := cli.CheckOwner(&s, "cluster join LINE"); err != nil {
		return err
	}
	unlock, err := config.LockDataDir(string(s.DataDir))
	if errors.As(err, new(config.DirInUseError)) {
		return cli.Exit(1, "teleplay: TelePlay is running with this data directory. Paste the invitation into its set-up page, or stop it first.")
	} else if err != nil {
		return err
	}
	defer unlock()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	result, err := join.Run(ctx, &s, strings.Join(c.Line, ""))
	if errors.As(err, new(join.HouseChange)) {
		fmt.Fprintln(p.Stderr, err)
		if !c.Yes && !agrees(ctx, p, "Type yes to change the house") {
			return cli.Exit(2, "\nteleplay: nothing was changed, and the invitation still works. In a script, add --yes to agree.")
		}
		result, err = join.RunAgreed(ctx, &s, strings.Join(c.Line, ""))
	}
	if err == nil {
		fmt.Fprintf(p.Stdout, "%s\nStart the service, or run: teleplay serve\n", result)
	}
	return err
}
