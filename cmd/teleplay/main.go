// Command teleplay is the program of TelePlay. Its command serve runs a node, setup asks for its settings,
// status shows all nodes, doctor finds problems in the settings and on the machine, import copies the library of an
// older TelePlay, and demo starts a sample library. backup, restore, rebuild, move and recovery-key keep a library
// from being lost. upload sends files from any machine. fake-telegram runs the fake Telegram server that the demo and the tests use.
//
// This package has only the commands. The settings are in internal/config, and the running node is
// in internal/server.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"github.com/alecthomas/kong"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/config"
)

// program has the arguments and the environment of one run of teleplay. Tests run commands with it
// without starting a process.
type program struct {
	args           []string
	env            []string // environment variables in the form of os.Environ
	stdin          io.Reader
	stdout, stderr io.Writer
}

type commands struct {
	Serve        serveCommand       `cmd:"" help:"Run a node. Settings come from the environment, the file .env in the working directory, and the set-up. Without any, it opens the set-up page."`
	Setup        setupCommand       `cmd:"" help:"Ask for the settings in this terminal, test each one, and save them in the data directory, while no node runs."`
	Doctor       doctorCommand      `cmd:"" help:"Check everything that a node needs, with the settings of serve, and say how to fix each problem. A running node is not disturbed."`
	Status       statusCommand      `cmd:"" help:"Show all nodes: which one leads, which ones are gone, and where files were read from."`
	Upload       uploadCommand      `cmd:"" help:"Send files and folders to a library, from any machine, and skip those that it has already."`
	Cluster      clusterCommand     `cmd:"" help:"Commands for a library with several nodes."`
	Import       importCommand      `cmd:"" help:"Import the library of an older TelePlay, with the settings of serve, while no node runs."`
	Backup       backupCommand      `cmd:"" help:"Write an encrypted backup of the library into a file, also while the node runs. The leader stores such backups in the channel by itself."`
	Restore      restoreCommand     `cmd:"" help:"Bring a library back on an empty machine, from a backup in the channel or from a file. It asks for the recovery key."`
	Rebuild      rebuildCommand     `cmd:"" help:"Make a file of each post in the channel that has none, if there is no backup, while no node runs."`
	Move         moveCommand        `cmd:"" help:"Move the library to a new storage channel, also if the old one was deleted. Run it on the leader, while the node runs."`
	RecoveryKey  recoveryKeyCommand `cmd:"" help:"Print the recovery key, which restore needs. Keep it outside this machine. With --change, replace it."`
	Demo         demoCommand        `cmd:"" help:"Start a sample library with a fake Telegram, to try TelePlay."`
	FakeTelegram fakeCommand        `cmd:"" help:"Run the fake Telegram that the demo and the tests use."`
	Version      versionCommand     `cmd:"" help:"Print the version."`
}

// exitError is an error that ends the program with a certain exit code. Its text is printed as it
// is.
type exitError struct {
	code int
	text string
}

func (f *exitError) Error() string { return f.text }

func main() {
	signal.Ignore(syscall.SIGPIPE) // otherwise SIGPIPE would end the node when the program that reads the node's log ends
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	p := program{os.Args[1:], os.Environ(), os.Stdin, os.Stdout, os.Stderr}
	status := p.run(ctx)
	stop()
	os.Exit(status)
}

// run runs the command in p.args and returns the exit code: 0 after success, also if a running node
// was stopped; the code of an exitError; 2 if the command line cannot be parsed or the settings have
// problems; 1 for every other error.
func (p *program) run(ctx context.Context) int {
	var c commands
	exited := false
	parser, err := kong.New(&c, kong.Name("teleplay"),
		kong.Description("Your films in a private Telegram channel, streamed as if they were on a local disk."),
		kong.Writers(p.stdout, p.stderr), kong.Exit(func(int) { exited = true }),
		kong.BindTo(ctx, (*context.Context)(nil)), kong.Bind(p))
	if err != nil {
		fmt.Fprintln(p.stderr, err)
		return 1
	}
	parsed, err := parser.Parse(protectChannelID(p.args))
	if exited {
		return 0
	}
	if err != nil {
		fmt.Fprintf(p.stderr, "teleplay: %v. teleplay --help lists the commands.\n", err)
		return 2
	}
	err = parsed.Run()
	var f *exitError
	var problems config.Problems
	switch {
	case err == nil:
		return 0
	case errors.As(err, &f):
		fmt.Fprintln(p.stderr, f.text)
		return f.code
	case errors.As(err, &problems):
		fmt.Fprintln(p.stderr, problems)
		return 2
	default:
		fmt.Fprintln(p.stderr, "teleplay:", err)
		if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Hint != "" {
			fmt.Fprintln(p.stderr, "teleplay:", e.Hint)
		}
		return 1
	}
}
