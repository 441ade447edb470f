package settings

import (
	"context"
	"fmt"
	"log/slog"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// OpenTelegram returns the options for the connections to Telegram. They include the bots' auth keys from the data directory.
func OpenTelegram(s *config.Settings, log *slog.Logger) (telegram.Options, error) {
	keys, err := telegram.OpenKeys(filepath.Join(string(s.DataDir), config.KeyStoreFile), s.SealingKeys(), config.KeyStoreName)
	return TelegramOptions(s, keys, log), err
}

// TelegramOptions is like OpenTelegram, but uses a key store that is already open.
func TelegramOptions(s *config.Settings, keys *telegram.KeyStore, log *slog.Logger) telegram.Options {
	return telegram.Options{
		APIID: int(s.APIID), APIHash: string(s.APIHash), Channel: s.Storage().Current(),
		DC: string(s.DC), PublicKeys: s.PublicKey, Proxy: s.ProxyLink.Proxy, Dial: s.Dial, Keys: keys, Log: log,
		Lanes: min(2, int(s.Concurrency)), MaxLanes: int(s.Concurrency),
		UploadLimit: func() int64 { return int64(s.UploadRate) }, // on the leader, this function is replaced with Limits.UploadRate
	}
}

// A library accepts a new main bot only if that bot is an administrator of the storage channel with all rights of a main bot. This
// guards against entering a helper bot's token by mistake, since a change of the main bot cannot be undone.

// LoginTimeout is the longest that a node or a command waits for a bot's login and the check that follows. A login is slowest if the bot needs new auth keys.
const LoginTimeout = 30 * time.Second

// CheckMainBot logs in the bot with this token, and fails if that bot cannot serve as the library's main bot. It must not be called while a node is running.
func CheckMainBot(ctx context.Context, o telegram.Options, token config.BotToken) error {
	return MainBotError(CheckBot(ctx, o, token, true))
}

// MainBotError returns an ErrInvalid error if the check has found that the bot cannot be the main bot, and otherwise nil.
func MainBotError(c telegram.Checkup) error { return BotError(c, teleplay.ErrInvalid) }

// CheckBot logs a bot in and checks it with telegram.Check, with the timeout LoginTimeout.
func CheckBot(ctx context.Context, o telegram.Options, token config.BotToken, main bool) telegram.Checkup {
	ctx, cancel := context.WithTimeout(ctx, LoginTimeout)
	defer cancel()
	return telegram.Check(ctx, o, string(token), main)
}

// BotError turns the problem that a check of the main bot has found into an error that wraps the kind argument. It returns nil if c has no problem.
func BotError(c telegram.Checkup, kind error) error {
	if c.Problem == "" {
		return nil
	}
	e := teleplay.Fail(kind, "", fmt.Sprintf("the bot %d in TELEGRAM_BOT_TOKEN cannot be the main bot: it %s", c.Bot, c.Problem))
	e.Hint = c.Hint
	return e
}
