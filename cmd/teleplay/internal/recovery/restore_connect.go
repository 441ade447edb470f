package recovery

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/config/envfile"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// connect makes r.bot the bot for a channel.
func (r *Restore) connect(ctx context.Context, channel int64) (err error) {
	if r.Bot != nil && r.Bot.Options.Channel == channel && r.Bot.Token == r.Settings.Settings.BotToken {
		return nil
	}
	if r.Bot != nil {
		r.Bot.Stop()
		r.Telegram = r.Bot.Options
	}
	start := r.StartBot
	if start == nil {
		start = r.logIn
	}
	r.Bot, err = start(ctx, channel)
	if refused, ok := errors.AsType[BotRefused](err); ok {
		r.botName = refused.Checkup.Username
	} else if err == nil {
		r.botName = r.Bot.Checkup.Username
	}
	return err
}

// logIn asks for the settings for Telegram that are missing, and starts the bot. Its auth keys are temporary, because the
// secret that encrypts those of the node may still be in the backup.
func (r *Restore) logIn(ctx context.Context, channel int64) (*Bot, error) {
	s := &r.Settings.Settings
	if r.Telegram.Keys == nil {
		if err := r.Settings.AddFromBackup(r.found.loginSettings()); err != nil {
			return nil, err
		}
		if err := r.Settings.askTelegram(ctx); err != nil {
			return nil, err
		}
		keys, err := telegram.OpenKeys(filepath.Join(r.Dir, config.KeyStoreFile), [][]byte{config.SealingKey(config.NewSecret())}, config.KeyStoreName)
		if err != nil {
			return nil, err
		}
		r.Telegram = settings.TelegramOptions(s, keys, r.Log)
	}
	r.Telegram.Channel = channel
	for try := 1; ; try++ {
		bot, err := StartBot(ctx, r.Telegram, s.BotToken)
		e, ok := errors.AsType[*teleplay.Error](err)
		if !ok || e.Hint == "" || lacksRights(err) || try == maxAnswers {
			return bot, err
		}
		fmt.Fprintf(r.Program.Stderr, "teleplay: %v\nteleplay: %s\n", err, e.Hint)
		if err := errors.Join(r.Telegram.Keys.Forget(s.BotToken.Bot()), r.Settings.askSetting(ctx, "TELEGRAM_BOT_TOKEN")); err != nil {
			return nil, err
		}
	}
}

// askForChannel calls ReadChannel. While the last channel refuses the bot, it asks for another channel or another bot.
func (r *Restore) askForChannel(ctx context.Context, before time.Time) error {
	for try := 1; ; try++ {
		err := r.ReadChannel(ctx, before)
		if !lacksRights(err) || try == maxAnswers {
			return err
		}
		refused, _ := errors.AsType[BotRefused](err)
		fmt.Fprintf(r.Program.Stderr, "teleplay: the channel %d was deleted, or %v\nteleplay: %s\n", r.Target().ID, err, refused.Checkup.Hint)
		label := "Id of the library's new channel, or the token of a bot in this one"
		if r.MayGoWithoutChannel() {
			label += ", or nothing to restore without a channel"
		}
		line, readErr := r.Settings.terminal.Prompt(ctx, label)
		switch line = envfile.Value(line); {
		case ctx.Err() != nil:
			return ctx.Err()
		case line == "" && r.MayGoWithoutChannel():
			return nil
		case readErr != nil:
			return cli.Exit(2, "\nteleplay: restore needs the setting TELEGRAM_BOT_TOKEN with an administrator of the channel. If the library has moved, "+
				"set TELEGRAM_STORAGE_CHANNEL_ID to the new channel. If the channel is gone, restore a file from DATA_DIR/backups of any node.")
		case strings.Contains(line, ":") && !strings.Contains(line, "/"):
			err = errors.Join(r.Telegram.Keys.Forget(config.BotToken(line).Bot()), r.Settings.add(map[string]string{"TELEGRAM_BOT_TOKEN": line}))
		default:
			err = r.Settings.nameChannel(line)
		}
		if err != nil {
			fmt.Fprintln(r.Program.Stderr, err)
		}
	}
}
