package main

import (
	"context"

	"github.com/teleplay/teleplay/internal/uploader"
)

type uploadCommand struct{ uploader.Command }

func (c uploadCommand) Run(ctx context.Context, p *program) error {
	if status, problem := c.Execute(ctx, uploader.System{Env: p.env, Stdout: p.stdout}); status != 0 {
		return &exitError{status, problem}
	}
	return nil
}
