package telegram

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// LiveResult is the result of one step of Pool.CheckLive. People publish its texts, so they contain no
// secrets, names, ids, paths or addresses.
type LiveResult struct {
	Step    string // one word, such as upload
	Failed  bool
	Warning bool // true = the check continues, but something is not as it should be
	Text    string
	Hint    string // what the operator can do; may be empty
}

const (
	// liveLoginTime is how long the check waits for the login of a bot. That is enough to replace a dead auth key.
	liveLoginTime = minLoginBackoff * 3 / 2
	// maxLiveWait is how long the check waits in all for one request, if Telegram demands waits.
	maxLiveWait = time.Minute
)

// liveCheck is one call of Pool.CheckLive.
type liveCheck struct {
	pool      *Pool
	person    int64
	play      func(LiveFile)
	report    func(LiveResult)
	nextWrite time.Time // the post is not made or edited before this time
}

// liveBot is a bot that has the rights for the check.
type liveBot struct {
	*botClient
	label   string // stands for the bot's name in results, for example "helper bot 2"
	channel *tg.InputChannel
}

// CheckLive posts a test file in the storage channel, repeats that call, reads the file with each bot, and logs in at
// another data centre. It tries the calls for attached channels. Then it edits the post, replaces its file by a large one,
// lets play read that, and deletes it. It calls report after each step. The pool must be running, and its first bot must be the main bot.
// It also sends a message to the person with the Telegram id person; 0 = to nobody.
//
// CheckLive sends one request at a time, except for the parts of the large file. It asks for no updates, so it does
// not disturb a running node. If ctx ends, CheckLive still deletes the post before it returns.
func (p *Pool) CheckLive(ctx context.Context, person int64, play func(LiveFile), report func(LiveResult)) {
	c := &liveCheck{pool: p, person: person, play: play, report: report}
	if p.err != nil || len(p.helpers) == 0 {
		report(LiveResult{Step: "telegram", Failed: true, Text: "the settings for Telegram are not valid"})
		return
	}
	server := "Telegram"
	if p.connector.DC != "" {
		server = "the server in TELEGRAM_DC_ADDR instead of Telegram"
	}
	c.ok("telegram", "the bots connect to %s, with %s", server, p.connector.Proxy.proxy.Kind())
	if bots := c.usableBots(ctx); len(bots) > 0 {
		c.checkPost(ctx, bots)
		c.checkChat(ctx, bots[0])
	}
	if ctx.Err() != nil {
		report(LiveResult{Step: "live", Failed: true, Text: "the check was interrupted"})
	}
}

// usableBots returns the bots that are logged in and have their rights. It returns none if the main bot is not
// among them. The rights are not only tried, because a bot that may post can always edit and delete its own posts.
func (c *liveCheck) usableBots(ctx context.Context) (bots []liveBot) {
	for i, h := range c.pool.helpers {
		b := liveBot{botClient: h, label: fmt.Sprint("helper bot ", i)}
		if i == 0 {
			b.label = "the main bot"
		}
		var channel *tg.Channel
		err := c.waitLogin(ctx, h)
		if err == nil {
			err = c.call(ctx, b, "channels.getChannels", func() (err error) {
				channel, err = findChannel(ctx, h.api(), h.connector.apiChannelID())
				return err
			})
		}
		if err != nil {
			c.fail("bots", b, "", err)
		} else if rights := h.checkRights(channel, i == 0); rights.LacksRights {
			c.report(LiveResult{Step: "bots", Failed: true, Text: b.label + " " + rights.Problem, Hint: rights.Hint})
		} else {
			c.ok("bots", "%s is logged in at data centre %d and has its rights", b.label, h.lane(0).dc)
			b.channel = channel.AsInput()
			bots = append(bots, b)
		}
		if len(bots) == 0 || ctx.Err() != nil {
			return nil
		}
	}
	return bots
}

// waitLogin waits until a bot is logged in, or until it is clear that this will not happen soon.
func (c *liveCheck) waitLogin(ctx context.Context, h *botClient) error {
	timeout := time.NewTimer(liveLoginTime)
	defer timeout.Stop()
	for {
		changed := c.pool.nextChange()
		h.mu.Lock()
		ready, why := h.ready, h.lastError
		h.mu.Unlock()
		switch wait := h.loginFlood(); {
		case ready:
			return nil
		case wait > 0:
			return errpolicy.PausedError{Wait: wait}
		case why == nil:
			why = errpolicy.ErrTimeout
		case !mayLogInSoon(why):
			return why
		}
		select {
		case <-changed:
		case <-timeout.C:
			return why
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// mayLogInSoon reports whether a bot whose login has ended with err may soon be logged in again.
func mayLogInSoon(err error) bool {
	switch errpolicy.Decide(err).Action {
	case errpolicy.ActionLogin, errpolicy.ActionNewKey, errpolicy.ActionOtherHelper:
		return true
	}
	return false
}

// call runs a request of an API method when the bot's pause for this method is over. It repeats the request
// only if Telegram demands a wait. It shares the pauses with the MainBot of a running node.
func (c *liveCheck) call(ctx context.Context, b liveBot, method string, request func() error) error {
	for end := time.Now().Add(maxLiveWait); ctx.Err() == nil; {
		switch wait := b.pauseLeft(method); {
		case wait > max(0, time.Until(end)):
			return errpolicy.PausedError{Wait: wait}
		case wait > 0:
			c.report(LiveResult{
				Step:    "wait",
				Warning: true,
				Text:    fmt.Sprintf("%s waits %v before %s, because Telegram demands it", b.label, wait.Round(time.Second), method),
			})
			sleep.For(ctx, wait)
			continue
		}
		err := request()
		do := errpolicy.Decide(err)
		if do.Action != errpolicy.ActionPauseMethod {
			return err
		}
		b.pauseMethod(method, do.Wait)
	}
	return ctx.Err()
}

func (c *liveCheck) ok(step, format string, values ...any) {
	c.report(LiveResult{Step: step, Text: fmt.Sprintf(format, values...)})
}

// liveFault is a wrong result that the check itself has noticed. Its text is fit for a LiveResult.
type liveFault string

func (f liveFault) Error() string { return string(f) }

// fail reports that a bot could not do a task, such as "edit the post"; "" = that it cannot be used at all.
func (c *liveCheck) fail(step string, b liveBot, task string, err error) {
	if errors.Is(err, context.Canceled) {
		return // CheckLive reports the interruption
	}
	problem, hint := b.liveProblem(err)
	text := b.label + " " + problem
	if task != "" {
		text = fmt.Sprintf("%s cannot %s: it %s", b.label, task, problem)
	}
	c.report(LiveResult{Step: step, Failed: true, Text: text, Hint: hint})
}

// liveProblem is like explain, but never uses the text of an error of this process, which may contain
// ids, paths and addresses.
func (b *botClient) liveProblem(err error) (problem, hint string) {
	var fault liveFault
	fromTelegram := errpolicy.GotResponse(err)
	switch do := errpolicy.Decide(err); {
	case errors.As(err, &fault):
		return string(fault), ""
	case do.Action == errpolicy.ActionPauseMethod:
		return fmt.Sprintf("must wait %v, because Telegram demands it", do.Wait.Round(time.Second)), "run the check again after this time"
	case do.Kind == errpolicy.KindMissing && !fromTelegram:
		return "does not find the post or its file", ""
	case do.Kind == errpolicy.KindBadBytes:
		return "gets a response that does not have the requested bytes", ""
	case fromTelegram, do.Kind == errpolicy.KindWrongServer, do.Kind == errpolicy.KindKeyStore,
		do.Kind == errpolicy.KindConnection, do.Kind == errpolicy.KindTimeout:
		checkup := b.explain(err)
		public := strings.NewReplacer()
		if name := errpolicy.PublicName(err); name != "" {
			public = strings.NewReplacer(errpolicy.TelegramMessage(err), name)
		}
		return public.Replace(checkup.Problem), public.Replace(checkup.Hint)
	default:
		return fmt.Sprintf("gets an error of the kind %q", do.Kind), ""
	}
}
