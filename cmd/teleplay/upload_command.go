package main

import (
	"context"
	"os"
	"os/signal"

	"github.com/teleplay/teleplay/internal/uploader"
)

type uploadCommand struct{ uploader.Command }

func (c uploadCommand) Run(ctx context.Context, p *program) error {
	// A second Ctrl-C ends the process also if a read from a network drive hangs.
	defer context.AfterFunc(ctx, func() { signal.Reset(os.Interrupt) })()
	if status, problem := c.Execute(ctx, uploader.System{Env: p.env, Stdout: p.stdout}); status != 0 {
		return &exitError{status, problem}
	}
	return nil
}
