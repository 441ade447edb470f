package cluster_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// pause stops a node for 0.7 s, and begins the function during.
func pause(n *proctest.HomeNode, during func()) {
	var running sync.WaitGroup
	defer running.Wait()
	_ = n.Cmd.Process.Signal(syscall.SIGSTOP) // if the node has ended, no place is served
	running.Go(during)
	<-time.After(700 * time.Millisecond)
	_ = n.Cmd.Process.Signal(syscall.SIGCONT)
}

// readPlace reads a range of a film at the leader, and checks the bytes.
func readPlace(s *proctest.HomeSite, film proctest.SyntheticFilm, start, length int64) error {
	var got bytes.Buffer
	status, _, err := s.Get(film.ID, fmt.Sprintf("bytes=%d-%d", start, start+length-1), &got)
	want, _ := io.ReadAll(&proctest.SyntheticReader{Seed: film.Seed, At: start, End: start + length})
	if err != nil || status != http.StatusPartialContent || !bytes.Equal(got.Bytes(), want) {
		return fmt.Errorf("HTTP status %d, error %v, or wrong bytes", status, err)
	}
	return nil
}

// TestFilmAtHomeWithAPausingNode keeps a film on a follower, which pauses now and then while the leader reads from it.
// Then Telegram falls silent. The leader serves each of 100 places, on an idle machine within 2 s.
func TestFilmAtHomeWithAPausingNode(t *testing.T) {
	timed := needs.IdleMachine(t)
	if !timed {
		needs.Soak(t)
	}
	const mib, places, warmUps, warmUpSize = 1 << 20, 100, 3, 6 << 20
	s := proctest.NewHomeSite(t, "export KEEP_SIZE=0 RING_WEIGHT=0", 0, "CACHE_DISK_SIZE=512MiB")
	holder := s.Join(":")
	s.WaitLimit(200 * mib)
	film := s.SendVideo("Film.mkv", places*mib+(warmUps+1)*warmUpSize)
	s.Call(http.MethodPost, "/api/keeps", map[string]any{"file_id": json.Number(film.ID)}, nil)
	s.WaitStored(film.Size)
	s.PlayAt(s.URL, s.SendVideo("Other.mkv", 8*mib)) // the leader learns how fast Telegram is
	for i := range int64(warmUps) {
		pause(holder, func() {
			if err := readPlace(s, film, (1+places)*mib+i*warmUpSize, warmUpSize); err != nil {
				t.Error(err)
			}
		})
	}
	for _, dc := range []string{"/dcs/2", "/dcs/4"} {
		if err := s.Control.Do(t.Context(), http.MethodPut, dc, map[string]any{"up": false, "how": "blackhole"}, nil); err != nil {
			t.Fatal(err)
		}
	}

	ctx, stop := context.WithCancel(t.Context())
	var pauses sync.WaitGroup
	defer pauses.Wait()
	defer stop()
	pauses.Go(func() {
		for sleep.For(ctx, 1300*time.Millisecond) == nil {
			pause(holder, func() {})
		}
	})
	var slowest time.Duration
	for _, i := range rand.New(rand.NewPCG(1, 2)).Perm(places) {
		began := time.Now()
		err := readPlace(s, film, int64(1+i)*mib+mib/2, mib/4)
		took := time.Since(began)
		if slowest = max(slowest, took); err != nil || (timed && took > 2*time.Second) {
			t.Fatalf("place %d took %v with the error %v, want at most 2 s and no error", i, took, err)
		}
		<-time.After(60 * time.Millisecond) // so the places meet several pauses
	}
	t.Logf("the slowest of %d places took %v", places, slowest)
}
