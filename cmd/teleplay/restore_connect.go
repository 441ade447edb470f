package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/config/envfile"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/telegram"
)

// connect makes r.bot the bot for a channel.
func (r *restore) connect(ctx context.Context, channel int64) (err error) {
	if r.bot != nil && r.bot.options.Channel == channel && r.bot.token == r.settings.settings.BotToken {
		return nil
	}
	if r.bot != nil {
		r.bot.stop()
		r.telegram = r.bot.options
	}
	start := r.startBot
	if start == nil {
		start = r.logIn
	}
	r.bot, err = start(ctx, channel)
	if refused, ok := errors.AsType[botRefused](err); ok {
		r.botName = refused.checkup.Username
	} else if err == nil {
		r.botName = r.bot.checkup.Username
	}
	return err
}

// logIn asks for the settings for Telegram that are missing, and starts the bot. Its auth keys are temporary, because the
// secret that encrypts those of the node may still be in the backup.
func (r *restore) logIn(ctx context.Context, channel int64) (*recoveryBot, error) {
	s := &r.settings.settings
	if r.telegram.Keys == nil {
		if err := r.settings.addFromBackup(r.found.loginSettings()); err != nil {
			return nil, err
		}
		if err := r.settings.askTelegram(ctx); err != nil {
			return nil, err
		}
		keys, err := telegram.OpenKeys(filepath.Join(r.dir, config.KeyStoreFile), [][]byte{config.SealingKey(config.NewSecret())}, config.KeyStoreName)
		if err != nil {
			return nil, err
		}
		r.telegram = server.TelegramOptions(s, keys, r.log)
	}
	r.telegram.Channel = channel
	for try := 1; ; try++ {
		bot, err := startRecoveryBot(ctx, r.telegram, s.BotToken)
		e, ok := errors.AsType[*teleplay.Error](err)
		if !ok || e.Hint == "" || lacksRights(err) || try == maxAnswers {
			return bot, err
		}
		fmt.Fprintf(r.program.stderr, "teleplay: %v\nteleplay: %s\n", err, e.Hint)
		if err := errors.Join(r.telegram.Keys.Forget(s.BotToken.Bot()), r.settings.askSetting(ctx, "TELEGRAM_BOT_TOKEN")); err != nil {
			return nil, err
		}
	}
}

// askForChannel calls readChannel. While the last channel refuses the bot, it asks for another channel or another bot.
func (r *restore) askForChannel(ctx context.Context, before time.Time) error {
	for try := 1; ; try++ {
		err := r.readChannel(ctx, before)
		if !lacksRights(err) || try == maxAnswers {
			return err
		}
		refused, _ := errors.AsType[botRefused](err)
		fmt.Fprintf(r.program.stderr, "teleplay: the channel %d was deleted, or %v\nteleplay: %s\n", r.target().id, err, refused.checkup.Hint)
		label := "Id of the library's new channel, or the token of a bot in this one"
		if r.mayGoWithoutChannel() {
			label += ", or nothing to restore without a channel"
		}
		line, readErr := r.settings.terminal.Prompt(ctx, label)
		switch line = envfile.Value(line); {
		case ctx.Err() != nil:
			return ctx.Err()
		case line == "" && r.mayGoWithoutChannel():
			return nil
		case readErr != nil:
			return &exitError{2, "\nteleplay: restore needs the setting TELEGRAM_BOT_TOKEN with an administrator of the channel. If the library has moved, " +
				"set TELEGRAM_STORAGE_CHANNEL_ID to the new channel. If the channel is gone, restore a file from DATA_DIR/backups of any node."}
		case strings.Contains(line, ":") && !strings.Contains(line, "/"):
			err = errors.Join(r.telegram.Keys.Forget(config.BotToken(line).Bot()), r.settings.add(map[string]string{"TELEGRAM_BOT_TOKEN": line}))
		default:
			err = r.settings.nameChannel(line)
		}
		if err != nil {
			fmt.Fprintln(r.program.stderr, err)
		}
	}
}
