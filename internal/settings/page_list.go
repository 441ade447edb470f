package settings

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	api "github.com/teleplay/teleplay/node/api"
)

// pageSetting describes a setting that administrators can change on the Server page. The struct tags in config.Settings
// give its default, and say whether all nodes share it.
type pageSetting struct {
	name         string
	kind         setting.Kind
	title, about string
	// show fills in the value that the Server page displays. If show is nil, the page displays the raw value, so every setting that contains a
	// secret needs a show function.
	show func(*Page, *setting.Setting)
	// check validates a change and returns the value to save. If check is nil, the value is saved as entered. Package config checks the syntax later.
	check func(*Page, context.Context, setting.Change) (string, error)
	// values is used instead of check if one change sets several settings. It returns all their values, by name.
	values func(*Page, context.Context, setting.Change) (map[string]string, error)
}

// pageSettings lists the settings in the order of the page. A new setting of an existing kind needs only an entry here.
var pageSettings = []pageSetting{
	{
		name: "WEB_BASE_URL", kind: setting.Address, title: "Address", check: (*Page).checkAddress,
		about: "The bot’s links and public links lead to this address. Links that were sent before keep the old one.",
	},
	{
		name: "JELLYFIN_APPS", kind: setting.Switch, title: "Jellyfin’s apps",
		about: "While this is on, apps such as Swiftfin and Infuse can log in and play.",
	},
	{
		name: "TELEGRAM_HELPER_BOT_TOKENS", kind: setting.Bots, title: "Helper bots", show: (*Page).showHelpers, check: (*Page).checkHelpers,
		about: "More bots download faster. Create one with /newbot at @BotFather, make it an administrator of your channel, and paste its token.",
	},
	{
		name: "CACHE_DISK_SIZE", kind: setting.Size, title: "Disk cache", show: (*Page).showCacheSize, check: (*Page).checkCacheSize,
		about: "What is in the cache plays without Telegram. Files that are kept at home use disk space in addition.",
	},
	{
		name: httpsName, kind: setting.HTTPS, title: "Automatic HTTPS", show: (*Page).showHTTPS, values: (*Page).httpsValues,
		about: "Stremio and Telegram’s Mini App need HTTPS. This opens nothing to the internet, and the address with http:// keeps working.",
	},
}

func findPageSetting(name string) (pageSetting, bool) {
	return slicesx.Find(pageSettings, func(p pageSetting) bool { return p.name == name })
}

func (pg *Page) showHelpers(into *setting.Setting) {
	for _, bot := range pg.bots.Pool.Status() {
		if bot.Bot != pg.own.BotToken.Bot() {
			into.Bots = append(into.Bots, setting.Bot{ID: bot.Bot, Username: bot.Username})
		}
	}
}

func (pg *Page) checkHelpers(ctx context.Context, c setting.Change) (string, error) {
	present := pg.own.BotTokens()
	helpers := present[len(present)-len(pg.own.HelperTokens):]
	if c.RemoveBot != 0 {
		rest := slices.DeleteFunc(helpers, func(token string) bool { return config.BotToken(token).Bot() == c.RemoveBot })
		if len(rest) == len(helpers) {
			return "", refuse("This bot is not one of your helper bots.")
		}
		return strings.Join(rest, ","), nil
	}
	added, err := FindTokens(c.Value)
	if err != nil {
		return "", err
	}
	o := pg.bots.Options
	o.Channel = pg.own.Storage().Current()
	_, err = pg.logins.CheckHelpers(ctx, o, present, added)
	return strings.Join(slices.Concat(helpers, added), ","), err
}

// checkAddress validates a new WEB_BASE_URL, and returns the value to save. If no node of this library answers at the new address, the
// administrator must confirm it. checkAddress rejects an address that could break logins on the page that the administrator has open, because the
// administrator needs that page to correct a mistake.
func (pg *Page) checkAddress(ctx context.Context, c setting.Change) (string, error) {
	address, err := ReadAddress(pg.own, c.Value, c.Origin)
	origin := api.BrowserOrigin(string(address))
	if err != nil || origin == c.Origin {
		return string(address), err
	}
	if address.IsLocal() && !config.Origin(c.Origin).IsLocal() {
		return "", refuse("%s works only on the server itself, so the bot's links would not log you in on this device.", address)
	}
	probe := http.Header{api.ProxyCheckHeader: {api.ProxyCheck([]byte(pg.own.JWTSecret), time.Now())}}
	err = pg.cluster.Network.Reach(ctx, address, probe, func(h http.Header) bool { return h.Get(api.ProxyReportHeader) != "" })
	// Changing WEB_BASE_URL between http and https can break logins on the page that the administrator has open. With https, a node treats all
	// requests for that host as encrypted, and uses different cookie names than with http.
	becomesHTTPS := origin == strings.Replace(c.Origin, "http:", "https:", 1)
	losesHTTPS := pg.own.HTTPS() && pg.own.TLSCert == "" && c.Origin == api.BrowserOrigin(string(pg.own.WebBase))
	switch {
	case err != nil && (becomesHTTPS || losesHTTPS):
		return "", refuse("TelePlay does not answer at %s: %v. With that address you might no longer log in at %s either. "+
			"Make it work first, or open this page at another address of the server.", address, err, c.Origin)
	case losesHTTPS && strings.HasPrefix(origin, "http:"):
		return "", refuse("Without HTTPS you might no longer log in at %s. Open this page at %s, and change the address there.", c.Origin, address)
	case err != nil && !c.Confirmed:
		return "", teleplay.Fail(teleplay.ErrConflict, "address_silent", fmt.Sprintf(
			"TelePlay does not answer at %s: %v. Use this address only if it works later or from outside, because the bot's login links lead there.",
			address, err))
	}
	return string(address), nil
}

func (pg *Page) showCacheSize(into *setting.Setting) {
	into.Value = "0"
	if pg.disk != nil {
		into.Value = strconv.FormatInt(pg.disk.Room().Size, 10)
	}
}

func (pg *Page) checkCacheSize(_ context.Context, c setting.Change) (string, error) {
	var typed config.Settings
	err := typed.DiskSize.UnmarshalText([]byte(c.Value))
	switch _, size, on := typed.DiskCache(); {
	case err != nil:
		return "", refuse("The disk cache needs a size of at least 64 MB that fits on the disk.")
	case !on:
		return "", refuse("A size of 0 would turn the disk cache off, and delete the files that are kept at home. Choose a larger size.")
	case pg.disk != nil:
		err = checkRoom(size, pg.disk.Room(), pg.hold.IsOn())
	}
	return c.Value, err
}

// checkRoom fails if a new size for the disk cache is too small for the files kept at home, or too large for the disk. The held argument is true while the
// cache must not evict anything (see cluster.Hold). In that case, the new size must also cover all chunks that are cached now.
func checkRoom(size int64, room cache.Room, held bool) error {
	switch cached := room.Read + room.Filled; {
	case size < room.Kept:
		return refuse("This machine keeps %s at home. Choose a larger size than that.", teleplay.FormatSize(room.Kept))
	case held && size < cached:
		return refuse("The cache may have the last copies of files, because TelePlay is not sure of the storage channel now. "+
			"Choose more than %s, or try again later.", teleplay.FormatSize(cached))
	case size > room.Size && size > cached+room.Free:
		return refuse("The disk has room for only %s. Choose a smaller size.", teleplay.FormatSize(cached+room.Free))
	}
	return nil
}
