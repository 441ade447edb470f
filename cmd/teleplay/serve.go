package main

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/telegram"
)

type serveCommand struct {
	UntilEOF bool `name:"until-eof" hidden:"" help:"End when standard input ends."`
	NoLimits bool `name:"no-limits" hidden:"" help:"Turn off the rate limits of the API."`
}

func (c *serveCommand) Run(ctx context.Context, p *program) error {
	if c.UntilEOF {
		ctx = untilEOF(ctx, p.stdin)
	}
	s, warnings, problems := config.Read(p.env, ".")
	if s.NeedsSetup(problems) {
		for _, w := range warnings { // the name of a setting may be misspelled
			fmt.Fprintln(p.stderr, "teleplay:", w)
		}
		if err := serveSetup(ctx, p, s); err != nil || ctx.Err() != nil {
			return err
		}
		s, warnings, problems = config.Read(p.env, ".")
	}
	if len(problems) > 0 {
		return config.Problems(problems)
	}
	log := config.NewLog(p.stderr, slog.Level(s.LogLevel), string(s.LogFormat))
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
	ln, err := config.Listen(s.Address())
	if err != nil {
		return err
	}
	defer ln.Close()
	liveCheck := func(pool *telegram.Pool) http.Handler {
		return liveCheckHandler(config.RealPath(s.DataDir), s.BotToken != "", pool)
	}
	// Streams continue for a while after ctx has ended.
	defer background(context.WithoutCancel(ctx), func(ctx context.Context) error { server.TuneGC(ctx); return nil })()
	return server.Run(ctx, s, ln, server.Options{Version: version(), NoLimits: c.NoLimits, LiveCheck: liveCheck, Log: log})
}
