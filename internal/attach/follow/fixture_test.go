package follow_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/attach/follow"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// fixture is a running service with a real catalog. Ann administers the channels, and Bob does not.
type fixture struct {
	*follow.Service
	t              *testing.T
	ctx            context.Context
	options        catalog.Options
	db             *catalog.DB
	tg             *telegram
	storage, films *channel
	ann, bob       teleplay.User
	offers         chan string
	stop           func()
}

func run(t *testing.T, test func(*fixture)) {
	t.Parallel()
	url, err := sqlitetest.Create(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		f := &fixture{t: t, ctx: t.Context(), tg: &telegram{channels: map[int64]*channel{}}, offers: make(chan string, 100)}
		f.options = catalog.Options{URL: url, Allowed: teleplay.People{Users: []int64{1, 2}}.Allows}
		f.storage, f.films = f.newChannel("Storage"), f.newChannel("Films")
		f.start()
		defer func() { f.stop() }()
		f.ok(f.db.Bind(f.ctx, 7, f.storage.id, nil))
		f.ann, f.bob = must(f.db.SaveUser(f.ctx, teleplay.Person{ID: 1}))(f), must(f.db.SaveUser(f.ctx, teleplay.Person{ID: 2}))(f)
		test(f)
	})
}

func (f *fixture) newChannel(title string) *channel {
	c := &channel{tg: f.tg, id: -1_000_000_000_001 - int64(len(f.tg.channels)), admins: []int64{1}, posts: map[int32]teleplay.Update{}, log: []int32{0}}
	c.Title = title
	f.tg.set(func() { f.tg.channels[c.id] = c })
	return c
}

func (f *fixture) start() {
	f.db = must(catalog.Open(f.ctx, f.options))(f)
	f.Service = follow.New(follow.Options{
		Catalog: f.db.Channels, Changed: f.db.Changed, Telegram: f.tg, Storage: f.storage.id,
		Summary: func(l *texts.Language, c attach.Channel) teleplay.Outgoing {
			return teleplay.Outgoing{Text: fmt.Sprint(c.Title, ": ", c.Files, " in ", l.Tag())}
		},
		Offer: func(_ context.Context, _ teleplay.Person, c attach.Candidate) error {
			f.offers <- c.Title
			return nil
		},
		BotsWithoutAccess: func(context.Context, int64) []int64 { return []int64{8} },
	})
	f.ok(f.ResumeFloodWait(f.ctx))
	ctx, cancel := context.WithCancel(f.ctx)
	var wg sync.WaitGroup
	wg.Go(func() { f.Run(ctx) })
	f.stop = sync.OnceFunc(func() {
		cancel()
		wg.Wait()
		f.db.Close()
	})
}

func (f *fixture) restartAfter(d time.Duration) {
	f.stop()
	pass(d)
	f.start()
}

const soon = 5 * time.Second

func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// attach attaches a channel for Ann, and leaves the time for a short scan.
func (f *fixture) attach(c *channel) attach.Channel {
	f.t.Helper()
	attached := must(f.Attach(f.ctx, f.ann, attach.Request{TelegramID: c.id}))(f)
	pass(soon)
	return attached
}

func (f *fixture) rescan(c attach.Channel) {
	f.t.Helper()
	f.ok(f.Scan(f.ctx, f.ann, c.ID))
	pass(soon)
}

func (f *fixture) wantState(c attach.Channel, want attach.State) {
	f.t.Helper()
	f.equal(must(f.Channel(f.ctx, f.ann, c.ID))(f).State, want)
}

// files returns Ann's files in the order of their posts.
func (f *fixture) files() []teleplay.File {
	files := must(f.db.Files(f.ctx, f.ann.ID, teleplay.FileQuery{PerPage: 100}))(f).Files
	slices.SortFunc(files, func(a, b teleplay.File) int { return int(a.Address.Message - b.Address.Message) })
	return files
}

func (f *fixture) wantFiles(want ...string) {
	f.t.Helper()
	var names []string
	for _, file := range f.files() {
		if !file.Missing.IsZero() {
			file.Name += " is missing"
		}
		names = append(names, file.Name)
	}
	slices.Sort(names)
	f.equal(names, want)
}

func must[T any](v T, err error) func(*fixture) T {
	return func(f *fixture) T {
		f.t.Helper()
		f.ok(err)
		return v
	}
}

func (f *fixture) ok(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *fixture) wantCode(err error, code string) {
	f.t.Helper()
	if e, ok := errors.AsType[*teleplay.Error](err); !ok || e.Code != code {
		f.t.Fatalf("got the error %#v, want the code %q", err, code)
	}
}

func (f *fixture) equal(got, want any) {
	f.t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Fatalf("lines with - are expected, lines with + were found:\n%s", diff)
	}
}
