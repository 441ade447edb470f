package node_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

var errNoAnswer = teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", "Telegram does not answer.")

func floodWait(d time.Duration) error {
	return &teleplay.Error{Kind: teleplay.ErrUnavailable, Code: "upstream_busy", Retry: d, FloodWait: true}
}

type download = func(context.Context, call) error

// answersAfter delivers each chunk after d, or fails then if err is not nil.
func answersAfter(d time.Duration, err error) download {
	return func(ctx context.Context, c call) error {
		if ended := sleep.For(ctx, d); ended != nil || err != nil {
			return errors.Join(ended, err)
		}
		c.putAll()
		return nil
	}
}

// floodedFor has a flood wait of d from its first call on. Then a chunk takes half a second.
func floodedFor(d time.Duration) download {
	began := sync.OnceValue(time.Now)
	return func(ctx context.Context, c call) error {
		if left := d - time.Since(began()); left > 0 {
			return floodWait(left)
		}
		return answersAfter(time.Second/2, nil)(ctx, c)
	}
}

func noBots(context.Context, call) error { return errFlooded.After(time.Second) }

// wantFirstByte checks when Ready returns, and the code of its error. It may take up to a tenth of a second longer.
func wantFirstByte(t *testing.T, e *node.Engine, span teleplay.Range, after time.Duration, code string) {
	t.Helper()
	r, began := e.Open(file(4*mib), span), time.Now()
	defer r.Close()
	got := ""
	if err := r.Ready(t.Context()); err != nil {
		got = err.Error()
		if e, ok := errors.AsType[*teleplay.Error](err); ok {
			got = e.Code
		}
	}
	if took := time.Since(began); got != code || took < after || took > after+time.Second/10 {
		t.Errorf("Ready returned the code %q after %v, want %q after %v", got, took, code, after)
	}
}

// TestFirstByteWaitsOutShortTrouble: a reader waits equally long on a node that runs alone, and on one without bots for which
// one or two others download.
func TestFirstByteWaitsOutShortTrouble(t *testing.T) {
	const s = time.Second
	for name, row := range map[string]struct {
		telegram func() download
		after    time.Duration
		code     string
	}{
		"a wait of 2 s":       {func() download { return floodedFor(2 * s) }, 2*s + s/2, ""},
		"a wait of 15 s":      {func() download { return floodedFor(15 * s) }, 15*s + s/2, ""},
		"a wait of 29.9 s":    {func() download { return floodedFor(30*s - s/10) }, 30*s + 4*s/10, ""},
		"a wait of 31 s":      {func() download { return floodedFor(31 * s) }, 0, "upstream_busy"},
		"wait after wait":     {func() download { return answersAfter(0, floodWait(7*s)) }, 28 * s, "upstream_busy"},
		"an answer after 25s": {func() download { return answersAfter(25*s, nil) }, 25 * s, ""},
		"an answer after 35s": {func() download { return answersAfter(35*s, nil) }, 30 * s, "upstream_timeout"},
		"no Telegram":         {func() download { return answersAfter(10*s, errNoAnswer) }, 10 * s, "upstream_timeout"},
		"a lost channel":      {func() download { return answersAfter(0, attach.ErrUnavailable) }, 0, "channel_unavailable"},
	} {
		for nodes, where := range []string{"alone", "through one node", "through two nodes"} {
			t.Run(name+", "+where, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					if nodes == 0 {
						wantFirstByte(t, engine(t, &source{fetch: row.telegram()}), whole(file(mib)), row.after, row.code)
						return
					}
					c := newTestCluster(t, 1+nodes, func(h *testNode) {
						h.source.fetch = row.telegram()
						h.cluster.CanFetch = func(name string) bool { return name != "node 0" }
						h.cluster.Downloaders = func(teleplay.ChunkID) []string { return []string{"node 1", "node 2"}[:nodes] }
					})
					c.nodes[0].source.fetch = noBots
					wantFirstByte(t, c.nodes[0].Engine, whole(file(mib)), row.after, row.code)
				})
			})
		}
	}
}

func TestFirstByteInAClusterWithDifferentTrouble(t *testing.T) {
	const s = time.Second
	for name, row := range map[string]struct {
		own, owner func() download
		after      time.Duration
		code       string
	}{
		"the shorter wait counts": {func() download { return floodedFor(time.Hour) }, func() download { return floodedFor(3 * s) }, 3*s + s/2, ""},
		"only this node is cut off": {
			func() download { return answersAfter(10*s, errNoAnswer) }, func() download { return answersAfter(20*s, nil) }, 20 * s, "",
		},
		"both are cut off": {
			func() download { return answersAfter(10*s, errNoAnswer) }, func() download { return answersAfter(10*s, errNoAnswer) }, 10 * s, "upstream_timeout",
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := newTestCluster(t, 2)
				c.nodes[0].source.fetch, c.nodes[1].source.fetch = row.owner(), row.own()
				wantFirstByte(t, c.nodes[1].Engine, whole(file(mib)), row.after, row.code)
			})
		})
	}
}

// TestOutageDuringAReadAhead: the seek's own attempt does not add to the time in which the read-ahead has failed.
func TestOutageDuringAReadAhead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := engine(t, &source{fetch: func(ctx context.Context, c call) error {
			if c.id.Index == 0 {
				return answersAfter(0, nil)(ctx, c)
			}
			return answersAfter(10*time.Second, errNoAnswer)(ctx, c)
		}})
		r := e.Open(file(4*mib), whole(file(4*mib)))
		defer r.Close()
		readBytes(t, r, 1)
		time.Sleep(4 * time.Second)
		wantFirstByte(t, e, teleplay.Range{Start: mib, Length: 1}, 10*time.Second, "upstream_timeout")
	})
}

// TestOwnReadsWaitOutShortTrouble: the trouble begins in the middle of a read, as for an index whose first chunk is cached.
func TestOwnReadsWaitOutShortTrouble(t *testing.T) {
	for name, row := range map[string]struct {
		telegram download
		after    time.Duration
		fails    bool
	}{
		"a wait of 15 s": {floodedFor(15 * time.Second), 15500 * time.Millisecond, false},
		"slow answers":   {answersAfter(20*time.Second, nil), 20 * time.Second, false},
		"no Telegram":    {answersAfter(10*time.Second, errNoAnswer), 10 * time.Second, true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := engine(t, &source{fetch: func(ctx context.Context, c call) error {
					if c.id.Index == 0 {
						return answersAfter(0, nil)(ctx, c)
					}
					return row.telegram(ctx, c)
				}})
				began := time.Now()
				_, err := seekable.Streamed(t.Context(), file(2*mib), e.View).ReadAt(make([]byte, 200), mib-100)
				if took := time.Since(began); (err != nil) != row.fails || took != row.after {
					t.Errorf("the read ended after %v with the error %v, want %v", took, err, row.after)
				}
			})
		})
	}
}
