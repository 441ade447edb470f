package server

import (
	"context"
	"fmt"
	"log/slog"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// OpenTelegram returns the options for the connections to Telegram. They include the bots' auth keys
// from the data directory.
func OpenTelegram(s *config.Settings, log *slog.Logger) (telegram.Options, error) {
	keys, err := telegram.OpenKeys(filepath.Join(string(s.DataDir), config.KeyStoreFile), s.SealingKeys(), config.KeyStoreName)
	return TelegramOptions(s, keys, log), err
}

func TelegramOptions(s *config.Settings, keys *telegram.KeyStore, log *slog.Logger) telegram.Options {
	return telegram.Options{
		APIID: int(s.APIID), APIHash: string(s.APIHash), Channel: s.Storage().Current(),
		DC: string(s.DC), PublicKeys: s.PublicKey, Proxy: s.ProxyLink.Proxy, Dial: s.Dial, Keys: keys, Log: log,
		Lanes: min(2, int(s.Concurrency)), MaxLanes: int(s.Concurrency),
		UploadLimit: func() int64 { return int64(s.UploadRate) }, // a leader also knows the limit of the Server page
	}
}

// A library accepts a new main bot if it is an administrator of the storage channel, with the rights that a
// main bot needs. The old bot can never come back, so the token of a helper bot must not pass by mistake.

// LoginTimeout is how long a node or a command waits until a bot has logged in and was checked. This
// takes longest if the bot needs new auth keys.
const LoginTimeout = 30 * time.Second

// CheckMainBot logs in the main bot, and fails if it cannot be the library's bot. No node may run.
func CheckMainBot(ctx context.Context, o telegram.Options, token config.BotToken) error {
	return MainBotError(CheckBot(ctx, o, token, true))
}

// MainBotError returns an error if the bot of a check cannot be the library's bot.
func MainBotError(c telegram.Checkup) error { return botError(c, teleplay.ErrInvalid) }

// CheckBot is telegram.Check with the time limit LoginTimeout.
func CheckBot(ctx context.Context, o telegram.Options, token config.BotToken, main bool) telegram.Checkup {
	ctx, cancel := context.WithTimeout(ctx, LoginTimeout)
	defer cancel()
	return telegram.Check(ctx, o, string(token), main)
}

// waitAccepted is CheckMainBot for a running node. Unless Telegram says that the bot lacks a right, the error is
// ErrUnavailable, so the node tries again.
func waitAccepted(ctx context.Context, pool *telegram.Pool, o telegram.Options, token config.BotToken) error {
	c := checkWithPool(ctx, pool, o, token)
	if c.LacksRights {
		c.Hint += "; if the channel was deleted, create a new one and set TELEGRAM_NEW_CHANNEL_ID"
		return botError(c, teleplay.ErrConflict)
	}
	return botError(c, teleplay.ErrUnavailable)
}

// checkWithPool checks the main bot in the channel of o. It lets the pool log the bot in, which is the first one there.
func checkWithPool(ctx context.Context, pool *telegram.Pool, o telegram.Options, token config.BotToken) telegram.Checkup {
	for end := time.Now().Add(LoginTimeout); ctx.Err() == nil && time.Now().Before(end); sleep.For(ctx, 100*time.Millisecond) {
		if bot := pool.Status()[0]; bot.State == "ready" || bot.OnlyStorageLost {
			break
		}
	}
	if c := pool.Check(ctx)[0]; c.Problem != "" && !c.LacksRights { // the pool may have another channel
		return c
	}
	return CheckBot(ctx, o, token, true)
}

func botError(c telegram.Checkup, kind error) error {
	if c.Problem == "" {
		return nil
	}
	e := teleplay.Fail(kind, "", fmt.Sprintf("the bot %d in TELEGRAM_BOT_TOKEN cannot be the main bot: it %s", c.Bot, c.Problem))
	e.Hint = c.Hint
	return e
}
