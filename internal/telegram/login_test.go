package telegram_test

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// isBackoff reports whether d is a possible wait for a backoff of the length base: at least base,
// and at most a fifth more plus a second for the attempt itself.
func isBackoff(d, base time.Duration) bool { return d >= base && d <= base*6/5+time.Second }

// TestRepeatedLoginFailure: a bot that has lost its login and cannot log in again is offline within
// a second. It tries to log in after 30 s, then after a minute, and so on with twice the wait, up
// to an hour. The other bot continues to work.
func TestRepeatedLoginFailure(t *testing.T) {
	inBubble(t, fake.Options{Bots: 3, Network: fake.Shape{RTT: 20 * time.Millisecond, Rate: 5_000_000}}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(2, nil)
		const size = 64 * mib
		message := w.storeFiles(syntheticFile(1, size))[0]
		next := uint16(0)
		read := func() {
			t.Helper()
			next++
			if err := readChunk(p, message, next%64, size); err != nil {
				t.Error(err)
			}
		}
		read()
		read()
		dead := w.info.Bots[1].ID
		w.addFault(jsonObject{"method": "auth.importBotAuthorization", "account": dead, "count": 0, "do": errorFault(401, "AUTH_KEY_UNREGISTERED")})
		last := time.Now()
		w.control("POST", "/sessions/revoke", jsonObject{"error": "AUTH_KEY_UNREGISTERED", "account": dead}, nil)
		for range 10 {
			read()
			time.Sleep(100 * time.Millisecond)
		}
		offlineSince := time.Now()
		for range 10 {
			read()
			time.Sleep(2 * time.Second)
		}
		if n := w.callsSince("upload.getFile", dead, offlineSince); len(n) != 0 {
			t.Errorf("a bot that cannot log in sent %d file requests", len(n))
		}
		time.Sleep(5 * time.Hour)
		attempts := w.calls("auth.importBotAuthorization")
		for i, wait := range []time.Duration{
			30 * time.Second, time.Minute, 2 * time.Minute, 4 * time.Minute, 8 * time.Minute, 16 * time.Minute, 32 * time.Minute, time.Hour, time.Hour,
		} {
			if i == len(attempts) {
				t.Fatalf("the bot tried to log in only %d times", i)
			}
			if gap := attempts[i].Date.Sub(last); !isBackoff(gap, wait) {
				t.Errorf("the bot's login attempt %d came %v after the previous one, want %v and up to a fifth more", i+1, gap, wait)
			}
			last = attempts[i].Date
		}
		w.control("DELETE", "/faults", nil, nil)
		time.Sleep(73 * time.Minute)
		for range 8 {
			read()
		}
		if n := w.totals(); n.Logins != 1 || n.Exchanges != 0 {
			t.Errorf("the fake Telegram counted %+v, want one login and no new auth key", n)
		}
		if n := len(w.callsSince("upload.getFile", dead, last)); n == 0 {
			t.Error("the bot sent no file requests after it could log in again, want at least one")
		}
	})
}

// TestDeadKeyIsReplacedOnce: Telegram forgets an auth key, and the bot makes a new one. In the
// bot's home data centre this needs a new login, in another one it does not. If Telegram soon
// forgets the new key, too, the bot makes another one, but not before 90 s have passed since it
// made the new key.
func TestDeadKeyIsReplacedOnce(t *testing.T) {
	for name, c := range map[string]struct{ dc, deaths, logins int }{"home": {2, 1, 1}, "elsewhere": {4, 2, 0}} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
				keys := w.keys(2)
				p := telegram.NewPool(w.options(keys), w.tokens(1, 2))
				runInBackground(t, "pool", p.Run)
				const size = 64 * mib
				media := syntheticFile(1, size)
				media["dc"] = c.dc
				message := w.storeFiles(media)[0]
				next := uint16(0)
				read := func() error { next++; return readChunk(p, message, next%64, size) }
				if err := read(); err != nil {
					t.Fatal(err)
				}
				var made time.Time
				for death := 1; death <= c.deaths; death++ {
					died := time.Now()
					w.control("POST", "/keys/drop", jsonObject{"account": w.info.Bots[1].ID, "dc": c.dc}, nil)
					waitWithin(t, 5*time.Minute, "a new auth key", func() bool { _ = read(); return w.totals().Exchanges == death })
					least, most := 30*time.Second, 36*time.Second
					if death > 1 { // the bot does not delete an auth key in its first minute, even if Telegram does not know it
						least, most = 90*time.Second-died.Sub(made), 100*time.Second
					}
					made = time.Now()
					// allow 11 s more, because a request that gets no response fails only after 10 s
					if d := time.Since(died); d < least || d > most+11*time.Second {
						t.Errorf("the bot made auth key %d at the wrong time: %v after Telegram had forgotten the previous one", death, d)
					}
					waitWithin(t, time.Minute, "a successful download", func() bool { return read() == nil })
				}
				if n := w.totals(); n.Exchanges != c.deaths || n.Logins != c.logins {
					t.Errorf("the fake Telegram counted a wrong number of logins or new auth keys: %+v", n)
				}
				if s := keys.Stats(); s != (telegram.KeyStats{Made: int64(c.deaths), Dead: int64(c.deaths)}) {
					t.Errorf("the key store counted wrong numbers of new, dead or duplicated auth keys: %+v", s)
				}
			})
		})
	}
}

// TestKeyUnknownOnce: a server of Telegram says once, by mistake, that it does not know an auth
// key. The bot connects again with the same key, and no download fails.
func TestKeyUnknownOnce(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		newInbox(t, b)
		p := w.connectedPool(1, withLanes(1))
		for _, dc := range []int{2, 4} {
			media := syntheticFile(1, smallSize)
			media["dc"] = dc
			message := w.storeFiles(media)[0]
			if err := readChunk(p, message, 0, smallSize); err != nil {
				t.Fatal(err)
			}
			w.addFault(jsonObject{"method": "upload.getFile", "do": jsonObject{"transport": -404}})
			if err := readChunk(p, message, 0, smallSize); err != nil {
				t.Errorf("fetching a chunk from data centre %d failed after the server had once not known the auth key: %v", dc, err)
			}
		}
		w.addFault(jsonObject{"method": "users.getUsers", "do": jsonObject{"transport": -404}})
		time.Sleep(2 * time.Minute)
		if n := w.totals(); n.Exchanges != 0 || n.Logins != 0 || !b.Ready() {
			t.Errorf("the fake Telegram counted %+v, want no login and no new auth key; the main bot is ready: %v", n, b.Ready())
		}
	})
}

// TestNewKeyUnknownForAWhile: Telegram's servers do not know a new auth key for the first 20 s. The
// bot keeps the key and logs in with it.
func TestNewKeyUnknownForAWhile(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		w.addFault(jsonObject{"method": "help.getConfig", "count": 0, "for": "20s", "do": jsonObject{"transport": -404}})
		o := w.options(openKeys(t, filepath.Join(t.TempDir(), "telegram.keys")))
		p := telegram.NewPool(o, w.tokens(0, 1))
		runInBackground(t, "pool", p.Run)
		waitWithin(t, 30*time.Second, "the pool to be ready", p.Ready)
		if n := w.totals(); n.Exchanges != 1 || n.Logins != 1 {
			t.Errorf("the fake Telegram counted %+v, want one login and one new auth key", n)
		}
	})
}

// TestDuplicatedKey: Telegram no longer accepts an auth key, because it was used from two places.
// The log has one error about that, although the main bot and the pool both use the key. Then the
// key is replaced once.
func TestDuplicatedKey(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		var log logLines
		o := w.options(w.keys(1))
		o.Log = slog.New(slog.NewTextHandler(&log, nil))
		b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
		p := telegram.NewPool(o, w.tokens(0, 1))
		runInBackground(t, "main bot", b.Run)
		runInBackground(t, "pool", p.Run)
		newInbox(t, b)
		message := w.storeFiles(syntheticFile(1, mib))[0]
		if err := readChunk(p, message, 0, mib); err != nil {
			t.Fatal(err)
		}
		died := time.Now()
		w.addFault(jsonObject{"method": "*", "count": 0, "for": "1s", "do": errorFault(406, "AUTH_KEY_DUPLICATED")})
		_ = readChunk(p, message, 0, mib)
		ctx := t.Context()
		sent := make(chan error, 1)
		go func() {
			_, err := b.Send(ctx, w.info.Users[0].ID, teleplay.Outgoing{Text: "still here"}, 1)
			sent <- err
		}()
		time.Sleep(500 * time.Millisecond)
		w.control("POST", "/keys/drop", jsonObject{}, nil)
		time.Sleep(time.Until(died.Add(29 * time.Second)))
		if n := w.totals(); n.Exchanges != 0 || n.Logins != 0 {
			t.Errorf("within 29 s after the auth key was ended, the fake Telegram counted %+v, want no login and no new auth key", n)
		}
		waitWithin(t, time.Minute, "a successful download", func() bool { return readChunk(p, message, 0, mib) == nil })
		<-sent
		time.Sleep(time.Minute)
		if n := w.totals(); n.Exchanges != 1 || n.Logins != 1 {
			t.Errorf("the fake Telegram counted %+v, want one login and one new auth key", n)
		}
		if s := o.Keys.Stats(); s != (telegram.KeyStats{Made: 1, Dead: 1, Duplicated: 1}) {
			t.Errorf("the key store counted wrong numbers of new, dead or duplicated auth keys: %+v", s)
		}
		if n := log.count("level=ERROR"); n != 1 || log.count("used from two places") != 1 {
			t.Errorf("the log has %d errors, want one, which says that the auth key was used from two places", n)
		}
		if !b.OtherProgram() {
			t.Error("the main bot does not report that another program uses it, want that it does")
		}
	})
}

// TestIdleBotDetectsDeadKey: the main bot notices within 40 s that Telegram no longer accepts its
// auth key, although nobody sends a message.
func TestIdleBotDetectsDeadKey(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		b := telegram.NewMainBot(w.options(w.keys(1)), w.info.Bots[0].Token, fixedState{})
		runInBackground(t, "main bot", b.Run)
		newInbox(t, b)
		w.control("POST", "/keys/duplicate", jsonObject{}, nil)
		waitWithin(t, 40*time.Second, "the bot to notice its dead key", func() bool { return !b.Ready() })
		waitWithin(t, 2*time.Minute, "the bot to be ready again", b.Ready)
		w.userSends(jsonObject{"text": "hello"})
		<-b.Updates()
	})
}

// errorLog is a slog.Handler that sends the text of each error record to a channel.
type errorLog struct {
	slog.Handler
	line *bytes.Buffer
	out  chan<- string
}

func newErrorLog(out chan<- string) errorLog {
	var line bytes.Buffer
	return errorLog{slog.NewTextHandler(&line, nil), &line, out}
}

func (h errorLog) Enabled(_ context.Context, l slog.Level) bool { return l >= slog.LevelError }

func (h errorLog) Handle(ctx context.Context, r slog.Record) error {
	h.line.Reset()
	err := h.Handler.Handle(ctx, r)
	select {
	case h.out <- h.line.String():
	default: // the channel is full: the tests read only the first error
	}
	return err
}

// TestWrongToken: if Telegram does not know the main bot's token, the log has an error that says
// what to check. The error does not contain the token.
func TestWrongToken(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		wrong := fmt.Sprintf("%d:mistyped", w.info.Bots[0].ID)
		lines := make(chan string, 1)
		o := w.options(w.loggedOutKeys(1))
		o.Log = slog.New(newErrorLog(lines))
		runInBackground(t, "main bot", telegram.NewMainBot(o, wrong, fixedState{}).Run)
		select {
		case line := <-lines:
			if !strings.Contains(line, "check the bot's token") || !strings.Contains(line, "ACCESS_TOKEN_") || strings.Contains(line, "mistyped") {
				t.Errorf("wrong log line about an invalid token: %s", line)
			}
		case <-time.After(2 * time.Minute):
			t.Error("the log has no error about the wrong bot token, want one")
		}
	})
}

// TestLoginFloodFromWrongClock: the key store says that a bot must not log in for 40 years, because
// it was written while the local clock was wrong. The bot ignores that and logs in.
func TestLoginFloodFromWrongClock(t *testing.T) {
	inBubble(t, fake.Options{Bots: 1}, func(t *testing.T, w *testTelegram) {
		o := w.options(w.loggedOutKeys(1))
		if err := o.Keys.SetFlood(w.info.Bots[0].ID, time.Now().AddDate(40, 0, 0)); err != nil {
			t.Fatal(err)
		}
		p := telegram.NewPool(o, w.tokens(0, 1))
		runInBackground(t, "pool", p.Run)
		waitWithin(t, 2*time.Minute, "the pool to be ready", p.Ready)
	})
}

// TestKeyStoreNotWritable: if a new auth key cannot be stored on the disk, the log has an error,
// and the bot does not make another key at once.
func TestKeyStoreNotWritable(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // the simulated clock does not count the time for making a key, which is long on a busy machine
		w := newMemoryTelegram(t, fake.Options{Bots: 1})
		dir := filepath.Join(t.TempDir(), "gone")
		if err := os.Mkdir(dir, 0o700); err != nil {
			t.Fatal(err)
		}
		o := w.options(openKeys(t, filepath.Join(dir, "telegram.keys")))
		if err := os.Remove(dir); err != nil {
			t.Fatal(err)
		}
		lines := make(chan string, 1)
		o.Log = slog.New(newErrorLog(lines))
		p := telegram.NewPool(o, w.tokens(0, 1))
		runInBackground(t, "pool", p.Run)
		select {
		case <-lines:
		case <-time.After(simulatedLimit):
			t.Fatal("the log has no error about the auth key that cannot be stored")
		}
		if n := w.totals().Exchanges; n != 1 {
			t.Errorf("the bot made %d auth keys although none could be stored, want 1", n)
		}
	})
}
