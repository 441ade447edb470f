package fake

import (
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/tgerr"
)

const (
	mainBot  = 7000001
	otherBot = 7000002
	testUser = 777000001
)

// testWorld has the users, bots, channel and files of a fake Telegram, but no server. It collects
// the updates that a server would send to the bots.
type testWorld struct {
	*world
	t      *testing.T
	now    time.Time
	pushed []pushed
}

type pushed struct {
	account, except int64
	u               *tg.Updates
}

func newTestWorld(t *testing.T, o Options) *testWorld {
	t.Helper()
	b := &testWorld{t: t, now: time.Unix(1_800_000_000, 0)}
	o.Now = func() time.Time { return b.now }
	b.world = newWorld(o, nil)
	b.world.push = func(account, except int64, u tg.UpdatesClass) {
		b.pushed = append(b.pushed, pushed{account, except, u.(*tg.Updates)})
	}
	if err := b.open(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = b.close() })
	return b
}

// do calls the RPC method of the request r at a DC, logged in as account, with the session id 5.
func do[T any](b *testWorld, account int64, dc int, r bin.Encoder) (T, error) {
	b.t.Helper()
	var zero T
	var buf bin.Buffer
	if err := r.Encode(&buf); err != nil {
		b.t.Fatal(err)
	}
	id, err := buf.PeekID()
	if err != nil {
		b.t.Fatal(err)
	}
	answer, err := b.methods()[id](&call{ctx: b.t.Context(), session: 5, dc: dc, account: account}, &buf)
	if err != nil {
		return zero, err
	}
	return answer.(T), nil
}

// must returns a function that returns v, or fails the test if err is not nil. Tests call it as
// must(f())(t).
func must[T any](v T, err error) func(testing.TB) T {
	return func(t testing.TB) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// refused fails the test unless err is the RPC error with this code and text.
func refused(t *testing.T, err error, code int, text string) {
	t.Helper()
	var e *tgerr.Error
	if !errors.As(err, &e) || e.Code != code || e.Message != text {
		t.Fatalf("the call returned error %v, want %d %s", err, code, text)
	}
}

func seeded(seed uint32, size int64) source { return source{Seed: &seed, Size: size} }

// film returns a synthetic video, whose content depends on the seed.
func film(seed uint32, size int64) *media {
	return &media{Kind: "video", Source: seeded(seed, size), FileName: "film.mp4", Duration: 61.5, Width: 640, Height: 360}
}

func toPerson() *tg.InputPeerUser { return &tg.InputPeerUser{UserID: testUser} }

func TestSeedsWorld(t *testing.T) {
	b, again := newTestWorld(t, Options{}), newTestWorld(t, Options{})
	if diff := cmp.Diff(b.bots(), again.bots()); diff != "" {
		t.Errorf("two fake Telegrams with the same seed have different bots:\n%s", diff)
	}
	other := newTestWorld(t, Options{Seed: 2})
	if b.bots()[0].Token == other.bots()[0].Token {
		t.Error("two fake Telegrams with different seeds gave their first bots the same token, want different tokens")
	}
	if got := b.bots()[0]; got.ID != mainBot || got.DC != 2 || len(b.bots()) != 4 || b.users()[0].ID != testUser {
		t.Errorf("a new fake Telegram has the first bot %+v, %d bots and the first user %d, want the main bot at DC 2, 4 bots and the test user",
			got, len(b.bots()), b.users()[0].ID)
	}
	if diff := cmp.Diff([]channelView{{ID: 1700000001, Peer: -1001700000001, Title: channelTitle}}, b.channels()); diff != "" {
		t.Errorf("wrong list of channels (-want +got):\n%s", diff)
	}
}
