package telegram_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
)

// TestCheckup: the check of a bot reports each problem together with what the operator can do. The
// function Check, for use without a running node, and the methods of a running MainBot or Pool
// report the same. Checks do not make a bot log in again.
func TestCheckup(t *testing.T) {
	for name, row := range map[string]struct {
		bot           int // index of the tested bot; 0 = the main bot
		change        jsonObject
		trouble, cure string
	}{
		"well":                   {},
		"a helper without right": {bot: 1, change: jsonObject{"rights": []string{}}},
		"no right to delete": {change: jsonObject{"rights": []string{"post", "edit"}},
			trouble: "may not delete messages", cure: "give the bot the missing rights"},
		"no rights":        {change: jsonObject{"rights": []string{}}, trouble: "may not post or edit or delete", cure: "give the bot the missing rights"},
		"no administrator": {change: jsonObject{"channel_role": "member"}, trouble: "is not an administrator", cure: "make the bot an administrator"},
		"not there": {bot: 1, change: jsonObject{"channel_role": "none"},
			trouble: "is not in the storage channel", cure: "administrator of the storage channel"},
		"a token that is gone": {bot: 1, change: jsonObject{"revoked": true}, trouble: "does not know its token", cure: "@BotFather"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newMemoryTelegram(t, fake.Options{Bots: 2})
				bot, o := w.info.Bots[row.bot], w.options(w.keys(2))
				if row.change != nil {
					w.control("PATCH", fmt.Sprintf("/bots/%d", bot.ID), row.change, nil)
				}
				judge := func(how string, c telegram.Checkup) {
					t.Helper()
					if c.Bot != bot.ID || !strings.Contains(c.Problem, row.trouble) || !strings.Contains(c.Hint, row.cure) ||
						(row.trouble == "" && c != (telegram.Checkup{Bot: c.Bot, Username: c.Username})) {
						t.Errorf("the check %s returned %+v, want the problem %q and the hint %q", how, c, row.trouble, row.cure)
					}
					if (c.Username == "") != (row.change["revoked"] == true) {
						t.Errorf("the check %s returned the username %q, want one unless the bot's token was revoked", how, c.Username)
					}
				}
				judge("before a node runs", telegram.Check(t.Context(), o, bot.Token, row.bot == 0))
				if row.bot == 0 {
					b := telegram.NewMainBot(o, bot.Token, fixedState{})
					runInBackground(t, "main bot", b.Run)
					time.Sleep(time.Minute)
					judge("by a node", b.Check(t.Context()))
				} else {
					p := telegram.NewPool(o, []string{bot.Token})
					runInBackground(t, "pool", p.Run)
					time.Sleep(time.Minute)
					judge("by a node", p.Check(t.Context())[0])
				}
				if n := w.totals().Logins; n != 0 {
					t.Errorf("the checks of a bot caused %d logins, want none", n)
				}
			})
		})
	}
}

// TestCheckKeepsNewKey: Check stores the auth keys that it makes. So neither another check nor the
// node needs a new key later.
func TestCheckKeepsNewKey(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		o := w.options(w.keys(0))
		for range 2 {
			if c := telegram.Check(t.Context(), o, w.info.Bots[0].Token, true); c.Problem != "" || c.Username == "" {
				t.Errorf("the check of a bot without problems returned a problem or no username: %+v", c)
			}
		}
		if n := w.totals(); n.Logins != 1 || n.Exchanges > 2 { // the bot needs one auth key for the first data centre and one for its home data centre
			t.Errorf("after two checks the fake Telegram counted %+v, want one login and at most two new auth keys", n)
		}
	})
}

func TestCheckWithoutLogin(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		w.addFault(jsonObject{"method": "auth.importBotAuthorization", "count": 0, "do": errorFault(400, "API_ID_INVALID")})
		o := w.options(w.loggedOutKeys(1))
		if c := telegram.Check(t.Context(), o, w.info.Bots[0].Token, true); !strings.Contains(c.Problem, "API id") ||
			!strings.Contains(c.Hint, "TELEGRAM_API_HASH") {
			t.Errorf("the check of a bot with a wrong API id returned %+v, want a problem and a hint that name it", c)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		o.DC = "2=127.0.0.1:1"
		if c := telegram.Check(ctx, o, w.info.Bots[0].Token, true); !strings.Contains(c.Problem, "no answer") {
			t.Errorf("the check without a server returned %+v, want the problem that there is no answer", c)
		}
		if _, err := telegram.Skew(t.Context(), o); err == nil {
			t.Error("Skew returned no error although no server responds, want one")
		}
	})
}

func TestSkew(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newMemoryTelegram(t, fake.Options{Bots: 1})
		for _, skew := range []time.Duration{0, 5 * time.Minute, -5 * time.Minute} {
			w.control("PUT", "/clock", jsonObject{"skew": skew.String()}, nil)
			if got, err := telegram.Skew(t.Context(), w.options(w.keys(0))); err != nil || (got-skew).Abs() > 2*time.Second {
				t.Errorf("Skew returned %v and error %v, but the fake Telegram's clock is ahead by %v", got, err, skew)
			}
		}
	})
}
