package bot_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var start = time.Date(2026, 3, 1, 20, 41, 0, 0, time.UTC)

const (
	ann = int64(777000001)
	bob = int64(777000002)
)

// testBot runs a bot with a real catalog and a fake Telegram in memory, on a fake clock.
type testBot struct {
	t        *testing.T
	telegram *fakeTelegram
	db       *catalog.DB
	options  options
	running  *bot.Bot
	pts      int
	stop     func()
	idleTime time.Duration // how much time of the fake clock waitIdle lets pass; 0 = 10 minutes
}

type options = bot.Options

// withBot runs a test function with a running bot and an empty catalog. The change functions can
// change the bot's options before the bot starts.
func withBot(t *testing.T, test func(*testing.T, *testBot), change ...func(*options)) {
	t.Helper()
	database, err := sqlitetest.Create(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		db, err := catalog.Open(t.Context(), catalog.Options{URL: database})
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		c := newFakeTelegram()
		seed := byte(0)
		h := &testBot{t: t, telegram: c, db: db}
		h.options = bot.Options{
			HouseOf:     func(context.Context, int64) bot.House { return bot.House{} },
			Creator:     func(context.Context) (teleplay.Person, error) { return person(ann), nil },
			FileAdded:   func(teleplay.File) {},
			HTTPSOrigin: func() string { return "" },
			Feed:        c, Talk: c, Storage: c, Catalog: db, WebBase: "https://tv.example",
			Channels: &testChannels{}, Rescue: &testRescue{},
			Keeper: athome.New(athome.Options{
				Sites:   func() []string { return []string{"cabin", "town"} },
				Catalog: db.Keeps, Whereabouts: db.Whereabouts, Planner: halfPlanner{}}),
			SetCommandsIn: func(context.Context, string, []teleplay.Command) error { return nil },
			StoreFile: func(ctx context.Context, chat int64, f teleplay.Forward) (teleplay.Stored, error) {
				return c.Store(ctx, chat, f.Message, f.Document, f.Random)
			},
			Share: func(ctx context.Context, user, file int32) (string, error) {
				l := teleplay.Link{User: user, File: file, Salt: []byte(id(file)), Hash: []byte(id(file)), Expires: time.Now().Add(24 * time.Hour)}
				_, err := db.ShareFile(ctx, l, false)
				return "https://tv.example/api/public/" + id(file), err
			},
			LinkURL: func(l teleplay.Link) string { return "https://tv.example/api/public/" + string(l.Salt) },
			Rand: func(b []byte) {
				for i := range b {
					seed = seed*5 + 37
					b[i] = seed
				}
			},
		}
		for _, f := range change {
			f(&h.options)
		}
		if h.options.Allowed == nil { // an open library, whose administrator takes no part in the test
			h.options.Allowed = []int64{teleplay.Everybody}
			if h.options.Admins == nil {
				h.options.Admins = []int64{1}
			}
		}
		h.run()
		defer func() { h.stop() }()
		test(t, h)
	})
}

// run starts the bot and sets h.stop, which stops the bot and waits for its end.
func (h *testBot) run() {
	ctx, cancel := context.WithCancel(h.t.Context())
	done := make(chan error, 1)
	b := bot.New(h.options)
	b.AddLanguages(testLanguages)
	h.running = b
	go func() { done <- b.Run(ctx) }()
	h.stop = func() {
		cancel()
		if err := <-done; err != nil {
			h.t.Errorf("the bot's Run returned the error %v", err)
		}
		h.stop = func() {}
	}
}

func person(id int64) teleplay.Person {
	return teleplay.Person{ID: id, FirstName: map[int64]string{ann: "Ann", bob: "Bob", carol: "Carol"}[id]}
}

// receive delivers an update to the bot and gives the bot time to handle the update. It returns the
// update with its Mark and date.
func (h *testBot) receive(u teleplay.Update) teleplay.Update {
	h.pts++
	u.Mark = teleplay.Mark{PTS: h.pts}
	if u.Date.IsZero() {
		u.Date = start
	}
	h.telegram.updates <- u
	h.waitIdle()
	return u
}

// say sends a text to the bot and returns the bot's answer. The test fails unless the bot answers
// with exactly one message.
func (h *testBot) say(from int64, text string) teleplay.Outgoing {
	h.t.Helper()
	before := len(h.telegram.texts(from))
	h.receive(teleplay.Update{From: person(from), Message: int32(h.pts + 1), Text: text})
	if n := len(h.telegram.texts(from)); n != before+1 {
		h.t.Fatalf("the text %q got %d answers, want 1", text, n-before)
	}
	return h.telegram.last(h.t, from).m
}

// press presses a button below the bot's last message to a person. The parameter data is the
// button's callback data. press returns the text of the bot's answer to the press, or "no answer",
// and the message as the bot has edited it.
func (h *testBot) press(from int64, data string) (answer string, edit teleplay.Outgoing) {
	h.t.Helper()
	h.pts++
	query, message := int64(h.pts), int32(0)
	if l := h.telegram.texts(from); len(l) > 0 {
		message = h.telegram.last(h.t, from).id
	}
	h.telegram.presses <- teleplay.Press{From: person(from), Query: query, Message: message, Data: data}
	h.waitIdle()
	h.telegram.mu.Lock()
	defer h.telegram.mu.Unlock()
	answer, ok := h.telegram.answers[query]
	if !ok {
		return "no answer", h.telegram.edits[message]
	}
	return answer, h.telegram.edits[message]
}

// waitIdle lets idleTime of fake time pass, so that pauses of the bot end, and then waits until the
// bot has done everything that is due.
func (h *testBot) waitIdle() {
	time.Sleep(cmp.Or(h.idleTime, 10*time.Minute))
	synctest.Wait()
}

func (h *testBot) files(of int64) []teleplay.File {
	h.t.Helper()
	u, err := h.db.SaveUser(h.t.Context(), person(of))
	if err != nil {
		h.t.Fatal(err)
	}
	l, err := h.db.Files(h.t.Context(), u.ID, teleplay.FileQuery{PerPage: 100})
	if err != nil {
		h.t.Fatal(err)
	}
	return l.Files
}

func film() *teleplay.Media {
	return &teleplay.Media{
		Kind: teleplay.MediaVideo, Document: 55, DC: 4, Size: 20 << 20, FileName: "film.mp4", MIME: "video/mp4", Duration: 61, Width: 640, Height: 360,
	}
}

func id(n int32) string { return fmt.Sprint(n) }

func (h *testBot) noError(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
}

// buttonData returns the callback data of a message's buttons.
func buttonData(m teleplay.Outgoing) (list []string) {
	for _, row := range m.Buttons {
		for _, b := range row {
			list = append(list, b.Data)
		}
	}
	return list
}

// outage returns a switch. While it is on, the bot can neither finish a message nor read its replies and the languages of chats.
func (h *testBot) outage() *atomic.Bool {
	var on atomic.Bool
	failing := []string{"check whether a message was handled", "list replies to send", "store position in Telegram's updates", "read the language of a chat"}
	dbtest.Watch(h.db, func(_ context.Context, what string, _ bool) error {
		if on.Load() && slices.Contains(failing, what) {
			return teleplay.Fail(teleplay.ErrUnavailable, "catalog_down", "").After(2 * time.Second)
		}
		return nil
	})
	return &on
}
