package doctor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func (d *doctor) checkDatabase(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	c, err := catalog.Check(ctx, d.settings.CatalogURL())
	storage := posts.Storage{First: c.Channel, Later: c.LaterChannels}
	if storage.Has(int64(d.settings.Channel)) {
		d.channel = storage.Current()
	}
	switch {
	case err != nil && d.settings.UsesSQLite():
		d.faultOf("database", err, "")
	case err != nil:
		d.faultOf("database", err, "check DATABASE_URL, and that the database is running")
	case c.InUse && !d.dirInUse:
		d.fault("database", "another TelePlay process uses the database "+c.Name, "stop that process, or give this node its own database")
	case server.CheckCurrent(ctx, &d.settings) != nil:
		d.fault("database", "the library was restored elsewhere, so this database no longer leads",
			"run teleplay setup, and join by invitation or make this library current")
	case slices.Contains(c.ReplacedBots, d.settings.BotToken.Bot()):
		d.fault("database",
			fmt.Sprintf("the library in the database belongs to the bot %d, which has replaced the one in TELEGRAM_BOT_TOKEN",
				c.Bot),
			"set TELEGRAM_BOT_TOKEN to the token of that bot, or to that of a new one")
	case c.Channel != 0 && !storage.Has(int64(d.settings.Channel)):
		d.fault("database",
			fmt.Sprintf("the library in the database belongs to the channel %d, but TELEGRAM_STORAGE_CHANNEL_ID is another channel",
				c.Channel),
			fmt.Sprintf("set TELEGRAM_STORAGE_CHANNEL_ID=%d, or start a new library in another DATA_DIR", c.Channel))
	case c.Bot != 0 && c.Bot != d.settings.BotToken.Bot():
		d.warn("database",
			fmt.Sprintf("the library belongs to the bot %d; at the next start, the bot in TELEGRAM_BOT_TOKEN replaces it for good",
				c.Bot),
			"if you do not want that, set the old token again")
	case c.Empty:
		d.ok("database", "there is no library yet: the first start of the node creates it")
	default:
		d.ok("database", "the database is readable: "+c.Server)
	}
}

// checkOtherLibrary looks for the backups of an earlier library in the channel. A running node does this itself, and
// raises an alarm. Like logInBots, it must be called only while no node runs.
func (d *doctor) checkOtherLibrary(ctx context.Context, o telegram.Options) {
	ctx, cancel := context.WithTimeout(ctx, settings.LoginTimeout)
	defer cancel()
	state, err := d.backupState(ctx)
	if err != nil || !backup.MayHaveOtherLibrary(state) { // checkDatabase has reported the error
		return
	}
	unchecked := func(err error) {
		d.unchecked("backups", "whether the channel has backups of another library: "+withoutPrefix(err), "")
	}
	bot, err := recovery.StartBot(ctx, o, d.settings.BotToken)
	if err != nil {
		unchecked(err)
		return
	}
	defer bot.Stop()
	switch list, newest, err := backup.OtherLibrary(ctx, bot.MainBot, state); {
	case err != nil:
		unchecked(err)
	case list == 0:
	case state.Channel == 0 && d.settings.ClusterSecret != "":
		d.warn("backups", backup.OtherLibraryText(newest), "nothing, if this node follows another one that has the library")
	default:
		d.fault("backups", backup.OtherLibraryText(newest), "")
	}
}

// backupState returns the state of the library's backups, or the zero value if there is no library yet.
func (d *doctor) backupState(ctx context.Context) (state teleplay.BackupState, err error) {
	library, err := catalog.OpenReader(ctx, d.settings.CatalogURL())
	if err == nil {
		defer library.Close()
		state, err = library.BackupState(ctx)
	}
	if errors.Is(err, teleplay.ErrNotFound) {
		return state, nil
	}
	return state, err
}
