package recovery

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
)

type KeyCommand struct {
	Change bool `help:"Replace the key, make a backup with the new one, and remove the older backups from the channel, while no node runs. While it runs, use Settings in the web app."`
}

func (c KeyCommand) Run(ctx context.Context, p *cli.Program) error {
	return withCatalogReader(ctx, p, func(s *config.Settings, _ *catalog.Reader, key backup.Key) error {
		if c.Change {
			return changeKey(ctx, p, s)
		}
		fmt.Fprintln(p.Stderr, "Keep this key outside this machine, and secret. With it, teleplay restore brings the library back:")
		_, err := fmt.Fprintln(p.Stdout, key)
		return err
	})
}

// changeKey shows a new key, and makes it the library's key when the operator has kept it. If an earlier change is not
// complete, it continues that one instead. It needs the database and the main bot for itself.
func changeKey(ctx context.Context, p *cli.Program, s *config.Settings) error {
	if s.BotToken == "" {
		return cli.Exit(2, "teleplay: changing the key needs TELEGRAM_BOT_TOKEN. Run the command on the node that leads.")
	}
	const useWebApp = "\nteleplay: while a node runs, an administrator changes the key in the web app under Settings"
	log := cli.Log(p, s)
	return withLibrary(ctx, s, log, useWebApp, func(db *catalog.DB, o telegram.Options) error {
		if err := errors.Join(server.CheckCurrent(ctx, s), leader.CheckKnowsMoves(ctx, s, db)); err != nil {
			return err
		}
		bot, err := StartBot(ctx, o, s.BotToken)
		if err != nil {
			return err
		}
		defer bot.Stop()
		if err := bot.bind(ctx, s, db); err != nil {
			return err
		}
		return changeKeyOf(ctx, p, s, db, leader.NewScheduler(s, db, bot.MainBot, log))
	})
}

func changeKeyOf(ctx context.Context, p *cli.Program, s *config.Settings, db *catalog.DB, backups *backup.Scheduler) error {
	state, err := db.BackupState(ctx)
	if err != nil {
		return err
	}
	key := backup.KeyOf(state)
	if state.ChangingKey {
		fmt.Fprintln(p.Stderr,
			"The last change of the key is not complete, so this command continues it. For yet another key, run it again afterwards. The new key of that change is:")
		_, err = fmt.Fprintln(p.Stdout, key)
	} else {
		key = backup.NewKey(key.Channel)
		err = confirmKey(ctx, p, key)
	}
	if err != nil {
		return err
	}
	if err := backups.ChangeKey(ctx, key); err != nil {
		return err
	}
	fmt.Fprintln(p.Stderr, "Making sure that the new key has a backup, and searching the channel for older backups.")
	if err := finishKeyChange(ctx, db, backups); err != nil {
		return cli.Exit(1, fmt.Sprintf(
			"teleplay: the library has the new key, but the change is not complete: %v\nteleplay: keep both keys. Run this command again, or start the node, which continues the change and tells the administrators when it is done.",
			err))
	}
	fmt.Fprintln(p.Stderr, "The key is changed, and the old one opens nothing in the channel any more.", backup.OldKeyText(s.SecretsInBackup()))
	return nil
}

// confirmKey prints a key, and fails unless the operator says that it is kept.
func confirmKey(ctx context.Context, p *cli.Program, key backup.Key) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	fmt.Fprintln(p.Stderr, "This will be the new recovery key. Keep it outside this machine, and keep the old key until the change is complete:")
	if _, err := fmt.Fprintln(p.Stdout, key); err != nil {
		return err
	}
	answer, _ := setup.NewTerminal(ctx, p.Stdin, p.Stderr).Prompt(ctx,
		"All older backups in the channel will be removed. Type yes when you have kept the new key")
	if !strings.EqualFold(answer, "yes") {
		return cli.Exit(2, "\nteleplay: nothing was changed. The old key is still the recovery key.")
	}
	return nil
}

// finishKeyChange runs the scheduler until the change is complete, or a step has failed.
func finishKeyChange(ctx context.Context, db *catalog.DB, backups *backup.Scheduler) error {
	defer cli.Background(ctx, backups.Run)() // the status has the cause of its error
	for ; ; sleep.For(ctx, 100*time.Millisecond) {
		state, err := db.BackupState(ctx)
		switch status := backups.Status(); {
		case err != nil, !state.ChangingKey:
			return err
		case status.OtherLeader:
			return leader.ErrYielding
		case status.Cause+status.OldKeyCause != "":
			return errors.New(status.Cause + status.OldKeyCause)
		}
	}
}
