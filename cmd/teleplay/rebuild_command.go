package main

import (
	"context"
	"fmt"

	"github.com/teleplay/teleplay/backup"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/config"
)

type rebuildCommand struct{}

func (rebuildCommand) Run(ctx context.Context, p *program) error {
	s, _, problems := config.Read(p.env, ".")
	if len(problems) > 0 {
		return config.Problems(problems)
	}
	if s.BotToken == "" {
		return &exitError{2, "teleplay: rebuild needs TELEGRAM_BOT_TOKEN. Run it on the node that leads."}
	}
	return rebuildWith(ctx, p, &s)
}

// rebuildWith is the command after it has read its settings.
func rebuildWith(ctx context.Context, p *program, s *config.Settings) error {
	return withLibraryAndBot(ctx, s, commandLog(p, s), "", func(db *catalog.DB, bot *recoveryBot) error { return rebuild(ctx, p, s, db, bot) })
}

func rebuild(ctx context.Context, p *program, s *config.Settings, db *catalog.DB, bot *recoveryBot) error {
	done, err := db.RebuiltTo(ctx)
	if err != nil {
		return err
	}
	if done > 0 {
		fmt.Fprintf(p.stderr, "continuing after post %d\n", done)
	}
	received, err := bot.ReceivedFiles(ctx, 0)
	if err != nil {
		return err
	}
	report := progressLines(p.stderr, "read %d of %d posts")
	result, err := bot.recoverPosts(ctx, s, db, backup.Recovery{
		Received: received, From: done + 1,
		Progress:   func(done, all int32) error { report(done, all); return nil },
		Checkpoint: func(done int32) error { return db.SetRebuiltTo(ctx, done) },
	})
	if err == nil {
		err = db.SetRebuiltTo(ctx, 0)
	}
	if err != nil {
		return fmt.Errorf("the rebuild is not complete; run it again to continue: %w", err)
	}
	if err := printRecovered(ctx, p.stdout, db, result); err != nil {
		return err
	}
	fmt.Fprintln(p.stdout, "A rebuild reads only the storage channel. If a lost library had attached other channels, attach them again under Settings.")
	fmt.Fprintln(p.stdout, "The library has each file of the channel. Start the node with: teleplay serve")
	return nil
}
