package cluster_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// filmViewer plays a film at full speed and checks each byte.
type filmViewer struct {
	mu     sync.Mutex
	last   time.Time // time when the viewer last received bytes; guarded by mu
	gaps   []readGap // periods of more than 20 ms in which the viewer received no data; guarded by mu
	at     int64     // number of received bytes; guarded by mu
	ended  chan struct{}
	err    error // why playing the film failed; valid when the channel ended is closed
	closed bool  // whether the method stop was called; guarded by mu
	body   io.Closer
}

type readGap struct{ from, to time.Time }

// startViewer sends a new film of 4 GB to the bot and starts to play it at the given node.
func (c *testCluster) startViewer(at *testNode, seed uint32) *filmViewer {
	c.t.Helper()
	const size = 4_000_000_000
	id := (&proctest.Fixture{T: c.t, Telegram: c.tg, Client: c.Client}).SendSynthetic(seed, size, 0)
	req, err := http.NewRequestWithContext(c.t.Context(), http.MethodGet, at.url()+"/api/stream/"+id, nil)
	if err != nil {
		c.t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+c.Token)
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		c.t.Fatal(err)
	}
	if res.StatusCode != http.StatusOK {
		c.t.Fatalf("the film at %s returned HTTP status %s", at.name, res.Status)
	}
	v := &filmViewer{last: time.Now(), ended: make(chan struct{}), body: res.Body}
	go func() {
		defer close(v.ended)
		defer res.Body.Close()
		v.err = v.play(res.Body, &proctest.SyntheticReader{Seed: seed, End: size})
	}()
	return v
}

func (v *filmViewer) play(film, oracle io.Reader) error {
	got, want := make([]byte, 64<<10), make([]byte, 64<<10)
	for {
		n, err := film.Read(got)
		if _, short := io.ReadFull(oracle, want[:n]); short != nil || !bytes.Equal(got[:n], want[:n]) {
			return fmt.Errorf("the film has wrong bytes after byte %d", v.at)
		}
		now := time.Now()
		v.mu.Lock()
		if n > 0 {
			if now.Sub(v.last) > 20*time.Millisecond {
				v.gaps = append(v.gaps, readGap{v.last, now})
			}
			v.last, v.at = now, v.at+int64(n)
		}
		left := v.closed
		v.mu.Unlock()
		switch {
		case left:
			return nil
		case errors.Is(err, io.EOF):
			return errors.New("the film has ended, so it was too short for this test")
		case err != nil:
			return fmt.Errorf("the stream failed after %d bytes: %w", v.at, err)
		}
	}
}

// stop stops playing the film. The test fails if a byte was wrong or the stream had ended before.
func (v *filmViewer) stop(t *testing.T) {
	t.Helper()
	v.mu.Lock()
	v.closed = true
	v.mu.Unlock()
	_ = v.body.Close()
	<-v.ended
	if v.err != nil {
		t.Error(v.err)
	}
}

// longestGap returns the longest period in which the viewer received no data. Periods that ended
// before the time since do not count.
func (v *filmViewer) longestGap(since time.Time) (longest time.Duration) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, g := range append(v.gaps, readGap{v.last, time.Now()}) {
		if g.to.After(since) {
			longest = max(longest, g.to.Sub(g.from))
		}
	}
	return longest
}

func (v *filmViewer) bytes() int64 {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.at
}
