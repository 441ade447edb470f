// Package demo has the commands demo and fake-telegram. The demo starts the fake Telegram and nodes as child processes, and fills
// their library as a person would.
package demo

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/atomicfile"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/config/system"
)

// maxNodes is the largest number of nodes in a demo.
const maxNodes = 10

type Command struct {
	Listen   string `default:"127.0.0.1:8000" help:"Address of the first node."`
	Control  string `default:"127.0.0.1:24429" help:"Address of the chat page and of the fake Telegram's control API; only a loopback address."`
	Library  string `help:"Fill the library with the media files and folders of this directory instead of the built-in samples." placeholder:"DIR"`
	Data     string `help:"Keep all data in this directory for the next start; default: a temporary directory that is deleted at the end." placeholder:"DIR"`
	Nodes    int    `default:"1" help:"Number of nodes that share the library; they use consecutive ports."`
	Bots     int    `default:"4" help:"Number of bots in the fake Telegram; the first is the main bot."`
	NoLimits bool   `name:"no-limits" help:"Turn off the rate limits of the API, for benchmarks."`
	Tour     bool   `help:"Start at least three nodes behind a realistic line to Telegram, add a long film, and offer four things to try on Home."`
	JSON     bool   `name:"json" help:"Print only one line of JSON when the demo is ready."`

	networkFlags `embed:"" group:"Network to Telegram:"`
}

// Ready is the line that teleplay demo --json prints when the demo is ready.
type Ready struct {
	URL        string       `json:"url"`
	LoginURL   string       `json:"login_url"`
	ControlURL string       `json:"control_url"`
	Nodes      []Node       `json:"nodes"`
	Telegram   demoTelegram `json:"telegram"`
	User       int64        `json:"user"`
	Users      []int64      `json:"users"` // Telegram ids of all people; the first is User, who has the sample files
	Bot        int64        `json:"bot"`
	ChannelID  int64        `json:"channel_id"`
	Data       string       `json:"data"`
	PID        int          `json:"pid"`
}

type Node struct {
	Name       string `json:"name"`
	URL        string `json:"url"`
	PrivateURL string `json:"private_url"` // URL of the node's metrics port, which also has its status and profiles
	PID        int    `json:"pid"`
}

type demoTelegram struct {
	PID           int      `json:"pid"`
	DCAddrs       []string `json:"dc_addrs"`
	PublicKeyFile string   `json:"public_key_file"`
}

const (
	// readyTimeout is how long the demo waits until a child process has started, or until the bot
	// has replied to a file.
	readyTimeout = 30 * time.Second
	// stopTimeout is how long the demo may take to stop. The nodes have the first half of this
	// time, the fake Telegram has the second half. A process that needs longer is killed.
	stopTimeout = 8 * time.Second
)

func (c *Command) Run(ctx context.Context, p *cli.Program) (err error) {
	if c.Bots < 1 {
		return cli.Exit(2, "teleplay: --bots must be at least 1.")
	}
	if c.Nodes < 1 || c.Nodes > maxNodes {
		return cli.Exit(2, fmt.Sprintf("teleplay: --nodes must be from 1 to %d.", maxNodes))
	}
	if c.Tour {
		c.Nodes = max(c.Nodes, tourNodes)
	}
	listen, err := c.addresses()
	if err != nil {
		return err
	}
	if _, err := c.shape(); err != nil {
		return err
	}
	env, dropped := WithoutNodeSettings(p.Env)
	if !config.Loopback(c.Listen) && dropped {
		return cli.Exit(2,
			"teleplay: the environment has TELEGRAM_* settings, perhaps with real tokens, so the demo does not start on an address that other machines can reach. Unset these settings, or use a loopback address in --listen.")
	}
	if dropped {
		fmt.Fprintln(p.Stderr, "teleplay: the demo ignores the TELEGRAM_* settings in the environment")
	}
	data, done, err := c.dataDir()
	if err != nil {
		return err
	}
	defer done()
	unlock, err := config.LockDataDir(data)
	if err != nil {
		return err
	}
	defer unlock()
	if err := config.CheckFree(append(listen, c.Control)...); err != nil {
		return err
	}

	d := &demo{command: c, program: p, env: env, data: data, listen: listen}
	defer func() {
		d.stop()
		for _, lock := range d.portLocks {
			lock.Close()
		}
	}()
	r, err := d.start(ctx)
	switch {
	case ctx.Err() != nil:
		return nil
	case err != nil:
		return err
	}
	if c.JSON {
		err = json.NewEncoder(p.Stdout).Encode(r)
	} else if c.Tour {
		_, err = io.WriteString(p.Stdout, r.tourText())
	} else {
		_, err = io.WriteString(p.Stdout, r.String())
	}
	if err != nil {
		return err
	}
	return d.wait(ctx)
}

func (r Ready) controlBase() string { return strings.TrimSuffix(r.ControlURL, "/v1") }

// String returns the text that the demo prints when it is ready: its addresses, and what to try.
func (r Ready) String() string {
	b := new(strings.Builder)
	fmt.Fprintf(b, "library    %s  (click \"Log in as …\")\nchat page  %s/  (send a file to the bot here, or add the bots to the channel %q)\ndata       %s\n",
		r.LoginURL, r.controlBase(), ChannelTitle, r.Data)
	if len(r.Nodes) == 1 {
		return b.String()
	}
	fmt.Fprintln(b)
	for i, n := range r.Nodes {
		about := ""
		if i == 0 {
			about = "  (leader)"
		}
		fmt.Fprintf(b, "%-9s  %s  kill it: %s %d%s\n", n.Name, n.URL, system.KillCommand, n.PID, about)
	}
	last := r.Nodes[len(r.Nodes)-1]
	fmt.Fprintf(b,
		"\nPlay a film at one node and kill another node: the film continues. To watch the nodes, run in a\nsecond terminal:\n\n    %s status %s\n\nPress ctrl-c to stop the demo.\n",
		os.Args[0], strings.TrimPrefix(last.PrivateURL, "http://"))
	return b.String()
}

// dataDir returns the directory for all data of the demo. At the end, call done: it deletes the
// directory unless the user has chosen it with --data.
func (c *Command) dataDir() (dir string, done func(), err error) {
	if c.Data != "" {
		dir, err := filepath.Abs(c.Data)
		return dir, func() {}, err
	}
	dir, err = os.MkdirTemp("", "teleplay-demo-")
	return dir, func() { os.RemoveAll(dir) }, err
}

// demo has the child processes of a running demo.
type demo struct {
	command *Command
	program *cli.Program
	env     []string
	data    string
	listen  []string // the nodes' addresses for browsers

	telegram *childProcess
	nodes    []*demoProcess // the first node is the leader of the demo's cluster
	tour     *tour          // nil without --tour

	portLocks []io.Closer
}

// start starts the fake Telegram and the nodes, and fills the library and a channel that can be attached.
func (d *demo) start(ctx context.Context) (Ready, error) {
	tg, err := d.startTelegram(ctx)
	if err != nil {
		return Ready{}, err
	}
	if d.command.Tour {
		if d.tour, err = newTour(ctx, d.data); err != nil {
			return Ready{}, err
		}
	}
	if err := d.startNodes(ctx, tg); err != nil {
		return Ready{}, err
	}
	// The channel comes after the library, so that its films are the newest.
	if err := FillChannel(ctx, ControlAPI{tg.ControlURL}); err != nil {
		return Ready{}, err
	}
	if d.tour != nil {
		if err := d.tour.prepare(ctx, tg, d.nodes, d.command.networkFlags); err != nil {
			return Ready{}, err
		}
	}
	r := Ready{
		URL: d.nodes[0].URL, LoginURL: strings.TrimSuffix(tg.ControlURL, "/v1") + "/login", ControlURL: tg.ControlURL,
		Telegram: demoTelegram{tg.PID, tg.DCAddrs, tg.PublicKeyFile},
		User:     tg.Users[0].ID, Bot: tg.Bots[0].ID, ChannelID: tg.ChannelID,
		Data: d.data, PID: os.Getpid(),
	}
	for _, u := range tg.Users {
		r.Users = append(r.Users, u.ID)
	}
	for _, n := range d.nodes {
		r.Nodes = append(r.Nodes, n.Node)
	}
	return r, nil
}

func (d *demo) startTelegram(ctx context.Context) (FakeReady, error) {
	var r FakeReady
	ready := make(chan []byte, 1)
	c, err := startChild("fake Telegram", d.program.Stderr, d.env, "", func(line []byte) {
		select {
		case ready <- line:
		default:
		}
	}, append([]string{"fake-telegram", "--json", "--until-eof", "--users=2", "--listen=127.0.0.1:0", "--control=" + d.command.Control,
		"--data=" + filepath.Join(d.data, "telegram"), fmt.Sprintf("--bots=%d", d.command.Bots),
		"--public-key-out=" + filepath.Join(d.data, "telegram.pem")}, d.command.networkFlags.args()...)...)
	if err != nil {
		return r, err
	}
	d.telegram = c
	select {
	case line := <-ready:
		err := json.Unmarshal(line, &r)
		return r, err
	case <-c.ended:
		return r, c.failure()
	case <-ctx.Done():
		return r, ctx.Err()
	case <-time.After(readyTimeout):
		return r, cli.Exit(1, "teleplay: the fake Telegram did not start in time")
	}
}

// wait returns nil when ctx ends. It returns an error when the fake Telegram has ended, or when all
// nodes of the demo have ended.
func (d *demo) wait(ctx context.Context) error {
	ended := make(chan *demoProcess, len(d.nodes))
	for _, n := range d.nodes {
		go func() { <-n.ended; ended <- n }() // this goroutine ends when its node ends, at the latest in demo.stop
	}
	for remaining := len(d.nodes); ; {
		select {
		case <-ctx.Done():
			return nil
		case <-d.telegram.ended:
			return d.telegram.failure()
		case n := <-ended:
			if remaining--; remaining == 0 {
				return n.failure()
			}
			fmt.Fprintf(d.program.Stderr, "teleplay: %s has ended; the other nodes continue\n", n.Name)
		}
	}
}

// stop first ends all nodes and then the fake Telegram, so that the nodes can close their
// connections to it.
func (d *demo) stop() {
	var all sync.WaitGroup
	if d.tour != nil {
		all.Go(d.tour.stop)
	}
	for _, n := range d.nodes {
		all.Go(func() { n.stop(stopTimeout / 2) })
	}
	all.Wait()
	if d.telegram != nil {
		d.telegram.stop(stopTimeout / 2)
	}
}

// loadSecret returns the JWT_SECRET of the demo's nodes. It is stored in the demo's data directory,
// so that the next start with the same --data uses the same secret.
func (d *demo) loadSecret() (string, error) {
	file := filepath.Join(d.data, "jwt.secret")
	if b, err := os.ReadFile(file); err == nil {
		return string(b), nil
	} else if !errors.Is(err, os.ErrNotExist) {
		return "", err
	}
	s := config.NewSecret()
	return s, atomicfile.Write(file, []byte(s))
}
