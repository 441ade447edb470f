package telegram_test

import (
	"context"
	"fmt"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// fixedState is a telegram.StateStore that always returns the same state.
type fixedState struct {
	mark                        teleplay.Mark
	hasMark                     bool
	newestPrivate, newestStored int32
}

func (m fixedState) Mark(context.Context) (teleplay.Mark, bool, error) { return m.mark, m.hasMark, nil }
func (m fixedState) Newest(context.Context) (int32, int32, error) {
	return m.newestPrivate, m.newestStored, nil
}

// TestForgottenHomeDataCentre: the key store has a bot's auth keys, but does not say which data
// centre is the bot's home. The bot first connects to another data centre, and finds out there
// which one is its home.
func TestForgottenHomeDataCentre(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 1})
	bot := w.info.Bots[0]
	keys := openKeys(t, filepath.Join(t.TempDir(), "telegram.keys"))
	for _, dc := range []int{2, 4} {
		value, salt, err := w.server.Key(bot.ID, dc)
		if err != nil {
			t.Fatal(err)
		}
		if err := keys.Put(bot.ID, dc, telegram.Key{Value: value, Salt: salt}); err != nil {
			t.Fatal(err)
		}
	}
	o := w.options(keys)
	o.DC = "4=" + w.server.Addr(4)
	b := telegram.NewMainBot(o, bot.Token, fixedState{})
	runInBackground(t, "main bot", b.Run)
	ctx, cancel := context.WithTimeout(t.Context(), wait.Limit)
	defer cancel()
	if self, err := b.Self(ctx); err != nil || self.ID != bot.ID || keys.Home(bot.ID) != 2 {
		t.Errorf("the bot has the account %+v, error %v and home data centre %d, want its own account and data centre 2", self, err, keys.Home(bot.ID))
	}
}

// TestRestartNeedsNoLogin: the bots log in when they are started for the first time. At the second
// start they use the stored auth keys.
func TestRestartNeedsNoLogin(t *testing.T) {
	for name, bots := range testVariants(map[string]int{"main bot alone": 1, "one helper": 2}, "main bot alone") {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: bots}, func(t *testing.T, w *testTelegram) {
				const size, seed = mib, 7
				media := syntheticFile(seed, size)
				media["dc"] = 4
				message := w.storeFiles(media)[0]
				path := filepath.Join(t.TempDir(), "telegram.keys")
				runOnce := func() {
					o := w.options(openKeys(t, path))
					b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
					p := telegram.NewPool(o, w.tokens(min(1, bots-1), bots))
					endBot := runInBackground(t, "main bot", b.Run)
					endPool := runInBackground(t, "pool", p.Run)
					ctx, cancel := context.WithTimeout(t.Context(), simulatedLimit)
					defer cancel()
					// SetCommands is called before the main bot is logged in, and waits for the login.
					if err := b.SetCommands(ctx, []teleplay.Command{{Name: "help", Description: "What I can do"}}); err != nil {
						t.Error(err)
					}
					self, err := b.Self(ctx)
					if err != nil || self.ID != w.info.Bots[0].ID {
						t.Errorf("Self returned the account %+v and error %v, want the main bot's own account", self, err)
					}
					for !p.Ready() {
						if ctx.Err() != nil {
							t.Fatal("no helper bot of the pool was logged in in time")
						}
						time.Sleep(time.Millisecond) // on the simulated clock
					}
					if got, want := hashFile(t, p, message, seed, size); got != want {
						t.Errorf("the downloaded file has hash %s, want %s", got, want)
					}
					endPool()
					endBot()
				}
				runOnce()
				// one auth key for each bot in its home data centre, and one more for the bot that downloads the file from data centre 4
				want := totals{Exchanges: bots + 1, Logins: bots}
				if got := w.totals(); !cmp.Equal(got, want) {
					t.Errorf("at the first start the fake Telegram counted %+v, want %+v", got, want)
				}
				runOnce()
				if got := w.totals(); !cmp.Equal(got, want) {
					t.Errorf("after the second start the fake Telegram's counters are %+v, want the same as after the first: %+v", got, want)
				}
			})
		})
	}
}

// TestOtherHomeDataCentre: a bot first connects to a data centre that is not its home. Telegram
// sends the bot to its home data centre, where it logs in.
func TestOtherHomeDataCentre(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newMemoryTelegram(t, fake.Options{Bots: 1})
		var bot struct {
			ID    int64
			Token string
		}
		w.control("POST", "/bots", jsonObject{"dc": 4, "channel_role": "admin"}, &bot)
		message := w.storeFiles(syntheticFile(1, 100))[0]
		keys := openKeys(t, filepath.Join(t.TempDir(), "telegram.keys"))
		o := w.options(keys)
		p := telegram.NewPool(o, []string{bot.Token})
		runInBackground(t, "pool", p.Run)
		if _, err := fetch(t.Context(), p, teleplay.ChunkID{Message: message}, 100, 0); err != nil {
			t.Error(err)
		}
		if home := keys.Home(bot.ID); home != 4 {
			t.Errorf("the key store has data centre %d as the bot's home, want 4", home)
		}
		if n := w.totals(); n.Logins != 1 || n.Migrations != 1 {
			t.Errorf("the fake Telegram counted %+v, want one login and one migration to another data centre", n)
		}
		// When Telegram forgets an auth key that is older than a minute, the bot logs in again at its
		// home, without asking the first data centre.
		time.Sleep(2 * time.Minute)
		w.control("POST", "/keys/drop", jsonObject{"account": bot.ID}, nil)
		waitWithin(t, 2*time.Minute, "a successful download", func() bool {
			_, err := fetch(t.Context(), p, teleplay.ChunkID{Message: message}, 100, 0)
			return err == nil
		})
		if n := w.totals(); n.Logins != 2 || n.Migrations != 1 {
			t.Errorf("the fake Telegram counted %+v, want two logins and still one migration to another data centre", n)
		}
	})
}

// The settings name only data centre 2, and the key store says that the bot is at home in 4.
func TestRestartFindsTheAddressOfAnotherHome(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		bot, keys := w.info.Bots[0], w.loggedOutKeys(1)
		w.control("PATCH", fmt.Sprint("/bots/", bot.ID), jsonObject{"dc": 4}, nil)
		for range 2 {
			b := telegram.NewMainBot(w.options(keys), bot.Token, fixedState{})
			stop := runInBackground(t, "main bot", b.Run)
			waitWithin(t, 10*time.Second, "the bot is online", b.Ready)
			stop()
		}
		if home, logins := keys.Home(bot.ID), w.totals().Logins; home != 4 || logins != 1 {
			t.Errorf("the bot is at home in %d after %d logins, want 4 and 1", home, logins)
		}
	})
}

func TestLongWaitsOutlastARestart(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		path, message := filepath.Join(t.TempDir(), "telegram.keys"), w.storeFiles(syntheticFile(1, 100))[0]
		w.keysIn(path, 1)
		methods := []string{"messages.sendMessage", "upload.getFile"}
		for _, method := range methods {
			w.addFault(jsonObject{"method": method, "do": errorFault(420, "FLOOD_WAIT_3000")})
		}
		for i, start := range []struct {
			after, clock time.Duration
			calls        int
			works        bool
		}{{0, 0, 1, false}, {40 * time.Minute, 0, 1, false}, {11 * time.Minute, -24 * time.Hour, 2, true}, {0, 0, 3, true}} {
			time.Sleep(start.after) // on the simulated clock
			o := w.options(openKeys(t, path))
			o.Now = func() time.Time { return time.Now().Add(start.clock) }
			b, p := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{}), telegram.NewPool(o, w.tokens(0, 1))
			endBot, endPool := runInBackground(t, "main bot", b.Run), runInBackground(t, "pool", p.Run)
			_, postErr := b.WriteText(t.Context(), 0, "a list")
			_, readErr := fetch(t.Context(), p, teleplay.ChunkID{Message: message}, 100, 0)
			for j, err := range []error{postErr, readErr} {
				if n := len(w.calls(methods[j])); n != start.calls || (err == nil) != start.works {
					t.Errorf("start %d: %s has %d calls and the error %v, want %+v", i, methods[j], n, err, start)
				}
			}
			endPool()
			endBot()
		}
	})
}
