package commands

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/doctor"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/guide"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/systemd"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/internal/telegram"
)

type serveCommand struct {
	UntilEOF bool   `name:"until-eof" hidden:"" help:"End when standard input ends."`
	NoLimits bool   `name:"no-limits" hidden:"" help:"Turn off the rate limits of the API."`
	Tour     string `hidden:"" help:"Offer the tour of the demo that answers at this URL."`

	catchUps int
}

// maxCatchUps keeps a node from restarting without end while another database still stores files.
const maxCatchUps = 3

func (c *serveCommand) Run(ctx context.Context, p *cli.Program) error {
	if c.UntilEOF {
		ctx = cli.UntilEOF(ctx, p.Stdin)
	}
	err := c.serve(ctx, p, nil)
	for (errors.Is(err, backup.ErrSuperseded) || errors.Is(err, backup.ErrBehind)) && ctx.Err() == nil {
		err = c.serve(ctx, p, err)
	}
	return err
}

// serve runs the set-up page if the node needs it, and then the node. last is the error with which the node has stopped before.
func (c *serveCommand) serve(ctx context.Context, p *cli.Program, last error) error {
	superseded := errors.Is(last, backup.ErrSuperseded)
	s, warnings, problems := config.Read(p.Env, ".")
	for _, path := range systemd.BlockedHere(&s) {
		fmt.Fprintf(p.Stderr, "teleplay: %s. What to do: %s\n", path.Problem(), path.Cure())
	}
	if err := s.CheckVolume(); err != nil {
		return err
	}
	if s.NeedsSetup(problems) || (len(problems) == 0 && (superseded || s.CheckNotRemoved() != nil)) {
		for _, w := range warnings { // the name of a setting may be misspelled
			fmt.Fprintln(p.Stderr, "teleplay:", w)
		}
		if err := guide.InBrowser(ctx, p, s, superseded); err != nil || ctx.Err() != nil {
			return err
		}
		s, warnings, problems = config.Read(p.Env, ".")
	}
	if len(problems) > 0 {
		return config.Problems(problems)
	}
	defer system.IgnoreClicks()() // only now, so that the link to the set-up can be copied
	log := config.NewLog(p.Stderr, slog.Level(s.LogLevel), string(s.LogFormat))
	for _, w := range warnings {
		log.Warn(w)
	}
	unlock, err := config.LockDataDir(string(s.DataDir))
	if err != nil {
		return err
	}
	defer unlock()
	if w := config.DataDirWarning(string(s.DataDir)); w != "" {
		log.Warn(w)
	}
	if cause, ok := errors.AsType[backup.BehindError](last); ok {
		log.Warn("another database of this library has stored a newer backup or newer files, so this node catches up")
		gaveUp, err := recovery.CatchUpAfter(ctx, p, s, log, cause)
		if ctx.Err() != nil {
			return nil
		} else if err != nil {
			return fmt.Errorf("the database is outdated, and cannot catch up: %w", err)
		}
		c.catchUps++
		if gaveUp {
			c.catchUps = maxCatchUps
		}
	}
	ln, err := config.Listen(s.Address())
	if err != nil {
		return err
	}
	defer ln.Close()
	liveCheck := func(pool *telegram.Pool, trace *calltrace.Trace) http.Handler {
		return doctor.LiveCheckHandler(p.Version, s, pool, trace)
	}
	// Streams continue for a while after ctx has ended.
	defer cli.Background(context.WithoutCancel(ctx), func(ctx context.Context) error { server.TuneGC(ctx); return nil })()
	started := systemd.NotifyStarted
	return server.Run(ctx, s, ln, server.Options{
		Version: p.Version, NoLimits: c.NoLimits, Tour: c.Tour, LiveCheck: liveCheck, Started: started, Log: log, CatchesUp: c.catchUps < maxCatchUps,
	})
}

type setupCommand struct{}

func (setupCommand) Run(ctx context.Context, p *cli.Program) error {
	return guide.InTerminal(ctx, p, new(serveCommand).Run)
}
