package doctor

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/telegram"
)

// checkTelegram checks the connection to Telegram, the clock and each bot.
func (d *doctor) checkTelegram(ctx context.Context) {
	o, err := settings.OpenTelegram(&d.settings, d.log)
	if err != nil {
		d.faultOf("telegram", err, "")
		return
	}
	o = health.WithTrace(o, &d.settings, &d.trace)
	o.Channel = cmp.Or(d.channel, o.Channel)
	skew, err := telegram.Skew(ctx, o)
	switch {
	case err != nil && o.Proxy != telegram.Proxy{}:
		d.fault("telegram",
			fmt.Sprintf("Telegram does not respond through the proxy in TELEGRAM_PROXY, the %v: %v", o.Proxy, err),
			"check in a Telegram app that the proxy in TELEGRAM_PROXY still works, or set another one")
		return
	case err != nil && d.settings.DC != "":
		d.fault("telegram", "the server of TELEGRAM_DC_ADDR does not respond", "start that server, or unset TELEGRAM_DC_ADDR to use Telegram")
		return
	case err != nil:
		d.fault("telegram",
			"Telegram does not respond: "+err.Error(),
			"check the internet connection of this machine; where providers block Telegram, set TELEGRAM_PROXY")
		return
	case skew.Abs() > maxSkew:
		d.ok("telegram", "Telegram responds")
		d.reportWrongClock(skew)
	default:
		d.ok("telegram", "Telegram responds, and the clock of this machine is right")
	}
	if !d.dirInUse {
		d.reportRefusal(d.logInBots(ctx, o), time.Now().Add(skew))
		return
	}
	var list []health.BotCheck
	if d.node != nil {
		err = httpcall.JSON(ctx, http.MethodGet, d.metricsURL("/bots"), "", nil, &list)
	}
	if d.node == nil || err != nil {
		d.unchecked("bots",
			"the bots: the process that uses DATA_DIR does not report them, and a second connection with their auth keys could log them out",
			"")
		return
	}
	for _, b := range list {
		d.reportBot(b)
	}
}

// logInBots logs in each bot with the auth keys in the data directory, and reports whether the bot
// can be used. Call it only while no node is running with this directory: a second connection with
// the same auth key could make Telegram delete the key.
func (d *doctor) logInBots(ctx context.Context, o telegram.Options) (allRefused bool) {
	mainReady, allRefused := false, true
	for _, token := range d.settings.BotTokens() {
		main := token == string(d.settings.BotToken)
		c := settings.CheckBot(ctx, o, config.BotToken(token), main)
		d.reportBot(health.BotCheck{Main: main, Checkup: c})
		mainReady = mainReady || (main && c.Problem == "")
		allRefused = allRefused && c.Problem == posts.NotInStorage
	}
	if mainReady {
		d.checkOtherLibrary(ctx, o)
	}
	return allRefused
}

// reportRefusal is for a stopped node. A running node raises an alarm.
func (d *doctor) reportRefusal(allRefused bool, now time.Time) {
	switch r := refusal.Load(string(d.settings.DataDir), d.channel); {
	case d.channel == 0:
	case r.Loss.Cause != "":
		d.fault("channel", "when the node last ran: "+r.Problem(), r.Remedies())
	case allRefused && r.IsLostAt(now):
		d.fault("channel", r.Problem(), r.Remedies())
	case allRefused:
		d.warn("channel", "Telegram refuses all bots in the storage channel", r.Remedies())
	}
}

func (d *doctor) reportBot(b health.BotCheck) {
	if d.channelLost && b.Problem == posts.NotInStorage {
		return
	}
	if b.AutoDelete > 0 {
		d.fault("channel", health.AutoDeleteProblem(b.AutoDelete), health.AutoDeleteCure)
	} else if b.AutoDeleteUnchecked {
		d.unchecked("channel", "whether the storage channel has Auto-Delete: Telegram makes the bot wait for the channel's settings", "")
	}
	if b.PublicChannel {
		d.fault("channel", health.PublicChannelProblem, health.PublicChannelCure)
	}
	name := "@" + b.Username
	if b.Username == "" {
		name = fmt.Sprintf("%d", b.Bot)
	}
	setting := "TELEGRAM_BOT_TOKEN"
	if i := slices.IndexFunc(d.settings.HelperTokens, func(t config.BotToken) bool { return t.Bot() == b.Bot }); i >= 0 {
		setting = fmt.Sprintf("number %d of TELEGRAM_HELPER_BOT_TOKENS", i+1)
	}
	if b.Problem == "" {
		text := name + " is ready"
		if b.Main { // teleplay doctor cannot find out whether another program uses the main bot
			text += "; use its token in no other program, which would take messages away from TelePlay"
		}
		d.ok("bots", text)
		return
	}
	d.fault("bots", fmt.Sprintf("the bot %s (%s) %s", name, setting, b.Problem), b.Hint)
}
