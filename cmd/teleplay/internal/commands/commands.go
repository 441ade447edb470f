// Package commands parses the command line of teleplay, and calls the package that does the work. It is not in package main,
// so that tests can run it.
package commands

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"syscall"

	"github.com/alecthomas/kong"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/admin"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/doctor"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/service"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Grammar is the grammar of the command line.
type Grammar struct {
	Serve        serveCommand            `cmd:"" help:"Run a node. Settings come from the environment, the file .env in the working directory, and the set-up. Without any, it opens the set-up page."`
	Setup        setupCommand            `cmd:"" help:"Ask for the settings in this terminal, test each one, and save them in the data directory, while no node runs."`
	Service      serviceCommand          `cmd:"" help:"Commands for the service on Windows. They need the rights of an administrator."`
	Doctor       doctor.Command          `cmd:"" help:"Check everything that a node needs, with the settings of serve, and say how to fix each problem. A running node is not disturbed."`
	Status       admin.StatusCommand     `cmd:"" help:"Show all nodes: which one leads, which ones are gone, and where files were read from."`
	Upload       uploadCommand           `cmd:"" help:"Send files and folders to a library, from any machine, and skip those that it has already."`
	Cluster      admin.ClusterCommand    `cmd:"" help:"Commands for a library with several nodes."`
	Import       admin.ImportCommand     `cmd:"" help:"Import the library of an older TelePlay, with the settings of serve, while no node runs."`
	Backup       recovery.BackupCommand  `cmd:"" help:"Write an encrypted backup of the library into a file, also while the node runs. The leader stores such backups in the channel by itself."`
	Restore      recovery.RestoreCommand `cmd:"" help:"Bring a library back on an empty machine, from a backup in the channel or from a file. It asks for the recovery key."`
	Rebuild      recovery.RebuildCommand `cmd:"" help:"Make a file of each post in the channel that has none, if there is no backup, while no node runs."`
	Move         admin.MoveCommand       `cmd:"" help:"Move the library to a new storage channel, also if the old one was deleted. Run it on the leader, while the node runs."`
	RecoveryKey  recovery.KeyCommand     `cmd:"" help:"Print the recovery key, which restore needs. Keep it outside this machine. With --change, replace it."`
	Demo         demo.Command            `cmd:"" help:"Start a sample library with a fake Telegram, to try TelePlay."`
	FakeTelegram demo.FakeCommand        `cmd:"" help:"Run the fake Telegram that the demo and the tests use."`
	Version      versionCommand          `cmd:"" help:"Print the version."`
}

// Main runs the command line of this process, and ends the process.
func Main(version string) {
	signal.Ignore(syscall.SIGPIPE) // otherwise SIGPIPE would end the node when the program that reads the node's log ends
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	p := cli.Program{Args: os.Args[1:], Env: os.Environ(), Stdin: os.Stdin, Stdout: os.Stdout, Stderr: os.Stderr, Version: version}
	status := run(ctx, &p, service.Installed())
	stop()
	os.Exit(status)
}

// Run runs the command in p.Args and returns the exit code: 0 after success, also if a running node
// was stopped; the code of an ExitError; 2 if the command line cannot be parsed or the settings have
// problems; 1 for every other error.
func Run(ctx context.Context, p *cli.Program) int { return run(ctx, p, service.Folders{}) }

// run is Run on a machine whose service has these folders; empty = it has no service.
func run(ctx context.Context, p *cli.Program, installed service.Folders) int {
	var c Grammar
	exited := false
	parser, err := kong.New(&c, kong.Name("teleplay"),
		kong.Description("Your films in a private Telegram channel, streamed as if they were on a local disk."),
		kong.Writers(p.Stdout, p.Stderr), kong.Exit(func(int) { exited = true }),
		kong.BindTo(ctx, (*context.Context)(nil)), kong.Bind(p))
	if err != nil {
		fmt.Fprintln(p.Stderr, err)
		return 1
	}
	parsed, err := parser.Parse(admin.ProtectChannelID(p.Args))
	if exited {
		return 0
	}
	if err != nil {
		fmt.Fprintf(p.Stderr, "teleplay: %v. teleplay --help lists the commands.\n", err)
		return 2
	}
	if err = c.enterService(p, parsed.Command(), installed); err == nil {
		err = parsed.Run()
	}
	var f *cli.ExitError
	var problems config.Problems
	switch {
	case err == nil:
		return 0
	case p.Service.Home != "" && errors.As(err, new(config.DirInUseError)):
		fmt.Fprintf(p.Stderr, "teleplay: the service is running. Run \"net stop %s\", then this command, and then \"net start %[1]s\".\n", service.Name)
		return 1
	case errors.As(err, &f):
		fmt.Fprintln(p.Stderr, f.Text)
		return f.Code
	case errors.As(err, &problems):
		fmt.Fprintln(p.Stderr, problems)
		return 2
	default:
		fmt.Fprintln(p.Stderr, "teleplay:", err)
		if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Hint != "" {
			fmt.Fprintln(p.Stderr, "teleplay:", e.Hint)
		}
		return 1
	}
}

type versionCommand struct{}

func (versionCommand) Run(p *cli.Program) error {
	_, err := fmt.Fprintln(p.Stdout, "teleplay", p.Version, runtime.GOOS+"/"+runtime.GOARCH, runtime.Version())
	return err
}
