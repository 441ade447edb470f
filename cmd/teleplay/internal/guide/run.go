package guide

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/systemd"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/health/bugreport"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/ring"
	"github.com/teleplay/teleplay/web"
)

// InTerminal asks the questions in the terminal. At the end it calls serve, if the operator wants to start the node there.
func InTerminal(ctx context.Context, p *cli.Program, serve func(context.Context, *cli.Program) error) error {
	s, _, problems := config.Read(p.Env, ".")
	if problems = slices.DeleteFunc(problems, config.IsMissingRequired); len(problems) > 0 {
		return config.Problems(problems)
	}
	if err := s.CheckVolume(); err != nil {
		return err
	}
	fixed, _ := config.ReadOperatorVars(p.Env, ".")
	superseded := server.CheckCurrent(ctx, &s) != nil
	if names := config.SetRequired(fixed); len(names) > 0 && !superseded {
		return cli.Exit(2, fmt.Sprintf(
			"teleplay: the environment or the file .env sets %s, and has priority over the set-up. Remove it there, or set all settings there and check them with: teleplay doctor",
			strings.Join(names, ", ")))
	}
	follows := s.JoinsCluster() && s.CheckNotRemoved() == nil
	if follows && s.IsFormerLeader() {
		return cli.Exit(2, "teleplay: this node has joined another leader, and needs no set-up. To let it lead again, run: teleplay restore")
	}
	if follows && !hasHomeBackups(&s) { // with backups, it can take the place of a lost leader
		return cli.Exit(2,
			"teleplay: this node has CLUSTER_SECRET and no bot, so it gets its settings from the leader and needs no set-up. For a first node, set CLUSTER_SECRET after the set-up.")
	}
	if err := cli.CheckOwner(&s, "setup"); err != nil {
		return err
	}
	fmt.Fprintf(p.Stdout, "This is the set-up of the node with the data directory %s.\n", config.RealPath(s.DataDir))
	if follows {
		fmt.Fprintln(p.Stdout, "This node follows a leader, and needs no set-up for that. Continue only to restore the library of a lost leader.")
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	terminal, g := setup.NewTerminal(ctx, p.Stdin, p.Stdout), newGuide(s, fixed)
	g.superseded = superseded
	err := g.run(ctx, p, http.NotFoundHandler(), func() error { return terminal.Run(ctx, g.wizard) })
	switch {
	case err != nil && g.restored:
		return cli.Exit(1, "\nteleplay: the set-up was stopped, but the library is restored. Start the service, or run: teleplay serve")
	case errors.Is(err, setup.ErrInputEnded), err != nil && ctx.Err() != nil:
		return cli.Exit(1, "\nteleplay: the set-up was stopped, and no setting was changed.")
	case errors.As(err, new(config.DirInUseError)):
		return cli.Exit(1, "teleplay: a node is running with this data directory. Stop it, and run teleplay setup again.")
	case err != nil:
		return err
	}
	if g.loginKey != "" {
		fmt.Fprintf(p.Stdout,
			"\nWhen the node runs, this link logs you in. It works once, within %.0f minutes:\n  %s/auth#k=%s\n\n",
			loginKeyLife.Minutes(), g.settings.WebBase, g.loginKey)
	}
	line, err := terminal.Prompt(ctx, "Start the node in this terminal? Not if it runs as a service (y/N)")
	if err != nil || !strings.HasPrefix(strings.ToLower(line), "y") {
		fmt.Fprintln(p.Stdout, "\nStart the service, or run: teleplay serve")
		return nil
	}
	return serve(ctx, p)
}

// databaseInterval is how often a superseded node looks whether another one has made their common database current.
const databaseInterval = 10 * time.Second

// InBrowser serves the set-up page until it has saved the settings, is no longer needed, or ctx ends. superseded says that
// the node has stopped with backup.ErrSuperseded.
func InBrowser(ctx context.Context, p *cli.Program, s config.Settings, superseded bool) error {
	g := newGuide(s, s.Vars)
	g.superseded = superseded
	page := setup.Page{Wizard: g.wizard, Access: setup.NewAccess(), Web: web.Files(), LoginKey: func() string { return g.loginKey }}
	page.Proxies, page.PublicHTTP = s.Proxies, bool(s.PublicHTTPLogins)
	page.Facts, page.Trace = append(bugreport.SystemFacts(p.Version), health.SettingsFact(&s)), &g.trace
	if g.removed != nil {
		page.Access.Stopped = "This machine is not in the library, because an administrator has removed it, or has not invited it."
	} else if superseded {
		page.Access.Stopped, page.Access.IsRecoveryKey = "The library was restored elsewhere, so this machine has stopped.", g.recoveryKeyTest(ctx)
	}
	return g.run(ctx, p, page.Handler(), func() error {
		g.printInvitation(p.Stdout, page.Access)
		systemd.NotifyStarted()
		for !superseded || !server.IsLedAgain(ctx, &s) {
			select {
			case <-g.wizard.Done():
				fmt.Fprintf(p.Stdout, "%s\n", g.outcome)
				return nil
			case <-ctx.Done():
				return nil
			case <-time.After(databaseInterval):
			}
		}
		return nil
	})
}

func (g *guide) printInvitation(w io.Writer, a *setup.Access) {
	s := &g.initial
	addresses := ownAddresses(s)
	if s.Vars["WEB_BASE_URL"] != "" && !g.superseded && g.removed == nil { // otherwise it may lead to the present leader
		addresses = slices.Compact(append([]string{string(s.WebBase)}, addresses...))
	}
	state := "TelePlay is not set up yet."
	if g.removed != nil {
		state = g.removed.Error()
	} else if g.superseded {
		state = backup.ErrSuperseded.Error()
	}
	fmt.Fprintln(w, state, "Open this link in a browser:")
	for i, address := range addresses {
		fmt.Fprintf(w, "  %-2s %s/setup#k=%s\n", strings.Repeat("or", min(i, 1)), address, a.Key)
	}
	fmt.Fprintf(w, "Or open this node (port %d) by another address, and type this code: %s %s\n", s.ServerPort(), a.Code[:3], a.Code[3:])
}

// ownAddresses returns the URLs at which this node listens, the one for other machines first.
func ownAddresses(s *config.Settings) (urls []string) {
	hosts := []string{string(s.Host)}
	if ip := net.ParseIP(string(s.Host)); ip != nil && ip.IsUnspecified() {
		hosts = []string{"localhost"}
		if own, ok := ring.OwnAddress(); ok {
			hosts = []string{own.String(), "localhost"}
		}
	}
	for _, host := range hosts {
		urls = append(urls, s.Scheme()+"://"+net.JoinHostPort(host, strconv.Itoa(int(s.ServerPort()))))
	}
	return urls
}

// run calls ask while it has the data directory and the port of the node. On the port it serves page,
// and /health for hosting platforms and for the test of the address.
func (g *guide) run(ctx context.Context, p *cli.Program, page http.Handler, ask func() error) error {
	s := g.settings
	unlock, err := config.LockDataDir(string(s.DataDir))
	if err != nil {
		return err
	}
	defer unlock()
	ln, err := config.Listen(s.Address())
	if err != nil {
		return err
	}
	if c := s.TLSConfig(config.NewLog(p.Stderr, slog.LevelWarn, string(s.LogFormat))); c != nil {
		ln = tls.NewListener(ln, c)
	}
	mux := http.NewServeMux()
	mux.Handle("/", page)
	mux.HandleFunc("GET /health", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set(setupIDHeader, g.id)
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprintln(w, `{"status":"healthy"}`)
	})
	server := newSetupServer(ctx, mux)
	served := make(chan error, 1)
	go func() { served <- server.Serve(ln) }()
	err = ask()
	last, cancel := context.WithTimeout(context.Background(), 2*time.Second) // the response to the last step must still be sent
	defer cancel()
	if server.Shutdown(last) != nil {
		server.Close()
	}
	<-served
	g.wizard.Close()
	g.close()
	return err
}

// newSetupServer returns a server whose requests end with ctx. Everybody can connect to it, so the time
// limit for reading includes the body. A response may take longer, because a step waits for Telegram.
func newSetupServer(ctx context.Context, h http.Handler) *http.Server {
	return &http.Server{
		Handler: h, ReadTimeout: 10 * time.Second, WriteTimeout: 2 * time.Minute, IdleTimeout: time.Minute,
		BaseContext: func(net.Listener) context.Context { return ctx }, ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelError),
	}
}
