package telegram_test

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// inBubble runs the test f in a synctest bubble, with a fake Telegram that has no sockets. The
// simulated clock of the bubble advances only while all goroutines of the bubble wait.
func inBubble(t *testing.T, o fake.Options, f func(t *testing.T, w *testTelegram)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) { f(t, newMemoryTelegram(t, o)) })
}

// testVariants returns the variants of a test that are run: those whose names are listed in always,
// or all variants if the environment variable TELEPLAY_SOAK is 1.
func testVariants[V any](all map[string]V, always ...string) map[string]V {
	if !needs.LongVariant() {
		maps.DeleteFunc(all, func(name string, _ V) bool { return !slices.Contains(always, name) })
	}
	return all
}

// connectedPool starts a pool with the helper bots 1 to n. Then it waits 3 s, which is enough for a
// few bots to connect all their lanes. edit may change the options of the pool, and may be nil.
func (w *testTelegram) connectedPool(n int, edit func(*telegram.Options)) *telegram.Pool {
	w.t.Helper()
	o := w.options(w.keys(n + 1))
	if edit != nil {
		edit(&o)
	}
	p := telegram.NewPool(o, w.tokens(1, n+1))
	runInBackground(w.t, "pool", p.Run)
	time.Sleep(3 * time.Second)
	return p
}

// readerLoad is a load for a pool: several readers fetch the chunks of one file again and again. It
// counts the received bytes and the failed fetches.
type readerLoad struct {
	bytes  atomic.Int64
	errors atomic.Int64
	stop   func()
}

const loadSize = 64 * mib

// loadBytes returns the file of each readerLoad.
var loadBytes = sync.OnceValue(func() []byte { return syntheticBytes(77, 0, loadSize) })

func (w *testTelegram) startLoad(p *telegram.Pool, readers int, u teleplay.Urgency) *readerLoad {
	w.t.Helper()
	media := syntheticFile(77, loadSize)
	media["dc"] = 2
	message := w.storeFiles(media)[0]
	l := &readerLoad{}
	ctx, end := context.WithCancel(w.t.Context())
	var all sync.WaitGroup
	var next atomic.Int64
	for range readers {
		all.Go(func() {
			for ctx.Err() == nil {
				id := teleplay.ChunkID{Message: message, Index: uint16(next.Add(1) % (loadSize / mib))}
				f := newChunkSink(mib)
				err := p.Fetch(ctx, teleplay.Want{ID: id, Size: mib, Urgency: u}, f)
				switch {
				case ctx.Err() != nil:
				case err != nil:
					l.errors.Add(1)
					wait := time.Second
					if e := (*teleplay.Error)(nil); errors.As(err, &e) {
						wait = max(wait, e.Retry)
					}
					select {
					case <-time.After(wait):
					case <-ctx.Done():
					}
				case !bytes.Equal(f.bytes, loadBytes()[id.Offset():][:mib]):
					l.errors.Add(1)
					w.t.Errorf("the pool downloaded wrong bytes for the chunk %v", id)
				default:
					l.bytes.Add(mib)
				}
			}
		})
	}
	l.stop = sync.OnceFunc(func() { end(); all.Wait() })
	w.t.Cleanup(l.stop)
	return l
}

// bytesIn waits for the time d and returns how many bytes the readers have received in that time.
func (l *readerLoad) bytesIn(d time.Duration) int64 {
	before := l.bytes.Load()
	time.Sleep(d)
	return l.bytes.Load() - before
}

// addFault adds a fault to the fake Telegram and returns the fault's id. A fault changes how the
// fake Telegram responds to certain calls.
func (w *testTelegram) addFault(f jsonObject) int64 {
	w.t.Helper()
	var answer struct{ ID int64 }
	w.control("POST", "/faults", f, &answer)
	return answer.ID
}

// errorFault returns the action of a fault that makes the fake Telegram respond to a call with this
// error.
func errorFault(code int, message string) jsonObject {
	return jsonObject{"error": jsonObject{"code": code, "message": message}}
}

// callsSince returns the calls of an RPC method that an account sent and that ended after the time
// t. Account 0 means all accounts.
func (w *testTelegram) callsSince(method string, account int64, t time.Time) (list []loggedCall) {
	w.t.Helper()
	for _, c := range w.calls(method) {
		if c.Date.After(t) && (account == 0 || c.Account == account) {
			list = append(list, c)
		}
	}
	return list
}

// readChunk fetches one chunk of a file with size bytes, as for a player that waits for the chunk.
func readChunk(p *telegram.Pool, message int32, index uint16, size int64) error {
	_, err := fetch(context.Background(), p, teleplay.ChunkID{Message: message, Index: index}, size, 0)
	return err
}

// errorCounts returns, for each kind of error, how often a bot of the pool met it.
func errorCounts(p *telegram.Pool, bot int64) map[string]int64 {
	m := map[string]int64{}
	for t, n := range p.Stats().Errors {
		if t.Bot == bot {
			m[t.Kind] = n
		}
	}
	return m
}

// simulatedLimit is how long a step may take on the simulated clock, which does not depend on the machine's speed.
const simulatedLimit = 30 * time.Second

// waitWithin waits until ok returns true. The test fails if that takes longer than d.
func waitWithin(t *testing.T, d time.Duration, what string, ok func() bool) {
	t.Helper()
	for end := time.Now().Add(d); !ok(); time.Sleep(max(time.Millisecond, d/1000)) {
		if time.Now().After(end) {
			t.Fatalf("timed out while waiting for: %s", what)
		}
	}
}

// logLines is the output of a logger. It stores all lines, so that tests can count them.
type logLines struct {
	mu   sync.Mutex
	text []string
}

func (l *logLines) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.text = append(l.text, string(b))
	return len(b), nil
}

func (l *logLines) count(part string) (n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range l.text {
		if strings.Contains(s, part) {
			n++
		}
	}
	return n
}
