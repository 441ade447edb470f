package leader

import (
	"context"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// bind stores the configured main bot and storage channel in the catalog. If the catalog already has a bot and a channel, bind
// checks the configured ones against them. If TELEGRAM_NEW_CHANNEL_ID is set, bind also switches the library to that channel.
//
// TELEGRAM_NEW_CHANNEL_ID is for a library that has lost both its bot and its channel. A new bot cannot join a deleted channel, so both must change at
// once. The operator cannot just change TELEGRAM_STORAGE_CHANNEL_ID, because a new channel with a new bot looks like the settings of another library.
func bind(ctx context.Context, db *catalog.DB, o Options) error {
	s, tg := o.Settings, o.Bots.Options
	if err := CheckKnowsMoves(ctx, s, db); err != nil {
		return err
	}
	storage, err := readStorage(ctx, db, o)
	if err != nil {
		return err
	}
	channel, next := int64(s.Channel), int64(s.NewChannel)
	if storage.Has(channel) {
		tg.Channel = storage.Current()
	}
	if next == 0 || storage.Has(next) || !storage.Has(channel) {
		return db.Bind(ctx, s.BotToken.Bot(), channel, func() error { return waitAccepted(ctx, o.Bots.Pool, tg, s.BotToken) })
	}
	tg.Channel = next
	if err = db.CanSwitchChannel(ctx, next); err == nil {
		err = NewChannelError(checkWithPool(ctx, o.Bots.Pool, tg, s.BotToken))
	}
	if err == nil {
		err = checkScanAtStart(ctx, db, o, storage.Current())
	}
	if err != nil {
		return fmt.Errorf("move to the channel in TELEGRAM_NEW_CHANNEL_ID: %w", err)
	}
	if err := db.Bind(ctx, s.BotToken.Bot(), channel, func() error { return nil }); err != nil {
		return err
	}
	return db.SwitchChannel(ctx, next)
}

// waitAccepted checks that a new bot can be the main bot. It fails with ErrConflict if the bot lacks a right in the storage channel. For
// any other problem it fails with ErrUnavailable, and the node retries. Unlike settings.CheckMainBot, it is safe to call on a running node.
func waitAccepted(ctx context.Context, pool *telegram.Pool, o telegram.Options, token config.BotToken) error {
	c := checkWithPool(ctx, pool, o, token)
	if c.LacksRights {
		c.Hint += "; if the channel was deleted, create a new one and set TELEGRAM_NEW_CHANNEL_ID"
		return settings.BotError(c, teleplay.ErrConflict)
	}
	return settings.BotError(c, teleplay.ErrUnavailable)
}

// checkWithPool checks the main bot's rights in o.Channel. Before that, it waits until the pool has logged in its first bot, which is the main bot.
func checkWithPool(ctx context.Context, pool *telegram.Pool, o telegram.Options, token config.BotToken) telegram.Checkup {
	for end := time.Now().Add(settings.LoginTimeout); ctx.Err() == nil && time.Now().Before(end); sleep.For(ctx, 100*time.Millisecond) {
		if bot := pool.Status()[0]; bot.State == "ready" || bot.OnlyStorageLost {
			break
		}
	}
	// Ignore missing rights here, because the pool checks them in the channel that it uses, which can differ from o.Channel.
	if c := pool.Check(ctx)[0]; c.Problem != "" && !c.LacksRights {
		return c
	}
	return settings.CheckBot(ctx, o, token, true)
}

// readStorage returns the library's current and former storage channels from the catalog. It also passes them on to this node's bots and to the followers.
func readStorage(ctx context.Context, db *catalog.DB, o Options) (posts.Storage, error) {
	storage, err := db.Storage(ctx)
	switch saved := o.Settings.Storage(); {
	case err != nil:
		return storage, err
	case storage.First != 0:
		return storage, o.Bots.Storage.Announce(storage)
	case len(saved.Later) == 0: // a new library
		return storage, o.Bots.Storage.Announce(saved)
	}
	e := teleplay.Fail(teleplay.ErrConflict, "", "the database is empty, but DATA_DIR belongs to a library that has moved to another storage channel")
	e.Hint = "run teleplay restore, or delete the file " + config.StorageFile + " in DATA_DIR to start a new library"
	return storage, e
}
