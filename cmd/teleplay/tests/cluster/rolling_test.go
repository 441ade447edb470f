package cluster_test

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestRollingRestart restarts the two nodes of a cluster one after the other while a film plays.
// Each time, the viewer must be able to continue the film at the node that still runs.
func TestRollingRestart(t *testing.T) {
	needs.Soak(t)
	t.Parallel()
	f, other, start := newTwoNodes(t)
	second := start[1]()
	wait.Until(t, "the first node knows that two nodes store files", func() bool { return strings.Contains(f.Node.Log(), "nodes=2") })
	ctx, stop := context.WithCancel(t.Context())
	film := &switchingViewer{id: f.SendSynthetic(11, 1<<30, 0), token: f.Token, seed: 11, nodes: []string{other, f.URL}}
	watched := make(chan struct{})
	go func() {
		defer close(watched)
		film.watch(ctx, t)
	}()
	for i, node := range []*proctest.Process{f.Node, second} {
		time.Sleep(2 * time.Second)
		if err := node.Cmd.Process.Signal(syscall.SIGTERM); err != nil {
			t.Fatal(err)
		}
		if code := node.WaitExit(); code != 0 {
			t.Errorf("node %d ended with exit code %d", i, code)
		}
		start[i]()
	}
	time.Sleep(2 * time.Second)
	stop()
	<-watched
	t.Logf("the viewer got %d MB in %d responses; the longest time without data was %v", film.at>>20, film.responses, film.longestGap)
	if film.responses < 2 {
		t.Error("the viewer got the film from only one node, want that it continues at the other node when a node stops")
	}
	if film.longestGap > 5*time.Second {
		t.Errorf("the viewer got no data for %v, want at most 5 s", film.longestGap)
	}
}

// switchingViewer plays a film at about 4 MB/s. When a node fails, the viewer continues the film at
// the next node.
type switchingViewer struct {
	id, token string
	seed      uint32
	nodes     []string // URLs of the nodes, in the order in which the viewer tries them

	at         int64
	responses  int
	longestGap time.Duration
}

func (v *switchingViewer) watch(ctx context.Context, t *testing.T) {
	last := time.Now()
	got, want := make([]byte, 1<<18), make([]byte, 1<<18)
	for ; ctx.Err() == nil; v.nodes = append(v.nodes[1:], v.nodes[0]) {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, v.nodes[0]+"/api/stream/"+v.id, nil)
		if err != nil {
			t.Error(err)
			return
		}
		req.Header.Set("Authorization", "Bearer "+v.token)
		req.Header.Set("Range", "bytes="+strconv.FormatInt(v.at, 10)+"-")
		res, err := http.DefaultClient.Do(req)
		if err != nil || res.StatusCode != http.StatusPartialContent {
			if err == nil {
				res.Body.Close()
			}
			time.Sleep(100 * time.Millisecond)
			continue
		}
		v.responses++
		for err == nil {
			var n int
			n, err = io.ReadFull(res.Body, got)
			_, _ = io.ReadFull(&proctest.SyntheticReader{Seed: v.seed, At: v.at, End: 1 << 30}, want[:n])
			if !bytes.Equal(got[:n], want[:n]) {
				t.Errorf("the film has wrong bytes after byte %d", v.at)
				return
			}
			v.at += int64(n)
			if n > 0 {
				v.longestGap, last = max(v.longestGap, time.Since(last)), time.Now()
				time.Sleep(time.Second / 16)
			}
		}
		res.Body.Close()
	}
}
