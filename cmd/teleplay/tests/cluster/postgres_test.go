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

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestDatabaseCrash stops PostgreSQL while 50 clients play a film. No stream may fail, and the film
// must still open with a ticket. Writes must fail with the time to wait. Files that people send to
// the bot meanwhile must be saved when the database is back.
func TestDatabaseCrash(t *testing.T) {
	timed := needs.IdleMachine(t)
	needs.Program(t, "PostgreSQL")
	t.Parallel()
	db, err := pgtest.Start()
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	f := proctest.NewFixtureUnder(t, ":", []string{"DATABASE_URL=" + db.URL("postgres")})
	const seed, size, viewers, each, before = 7, 32 << 20, 50, 12 << 20, 1 << 20
	id := f.SendSynthetic(seed, size, 0)
	film, _ := io.ReadAll(&proctest.SyntheticReader{Seed: seed, End: size})
	var ticket struct{ URLs []string }
	if err := f.API(t.Context(), http.MethodPost, "/api/files/"+id+"/ticket", nil, &ticket); err != nil {
		t.Fatal(err)
	}
	sent := proctest.Uploads{Fixture: f, Sent: map[int64]int{}}

	var playing, watched sync.WaitGroup
	crashed, restarted := make(chan struct{}), make(chan struct{})
	playing.Add(viewers)
	for i := range viewers {
		watched.Go(func() {
			from := i % 10 << 21
			body, err := f.StartStream(id, int64(from))
			take := func(n int) {
				got := make([]byte, n)
				if err == nil {
					_, err = io.ReadFull(body, got)
				}
				if err == nil && !bytes.Equal(got, film[from:from+n]) {
					err = errors.New("the film has wrong bytes")
				}
				from += n
			}
			take(before)
			playing.Done()
			<-crashed
			// Read more of the film than the buffers of the sockets hold, so that the node must
			// send new data while the database is down.
			take((each - before) / 2)
			<-restarted
			take((each - before) / 2)
			if err != nil {
				t.Errorf("the crash of the database has interrupted stream %d: %v", i, err)
			}
		})
	}
	playing.Wait()
	for i := range 3 {
		sent.SendUpload(1000 + i) // the database may crash at any step of saving these files
	}
	if err := db.Crash(); err != nil {
		t.Fatal(err)
	}
	close(crashed)
	sent.SendUpload(2000)
	fastest := time.Hour // on a busy machine the lease may end meanwhile, and later writes wait 3 s for a leader
	for range 10 {
		var s *httpcall.StatusError
		started := time.Now()
		err := httpcall.JSON(t.Context(), http.MethodPost, f.URL+"/api/folders", f.Token, map[string]any{"name": "x"}, nil)
		took := time.Since(started)
		fastest = min(fastest, took)
		if !errors.As(err, &s) || s.StatusCode != http.StatusServiceUnavailable || s.RetryAfter != 2*time.Second || (timed && took > 10*time.Second) {
			t.Errorf("without a database a write returned %v after %v, want HTTP status 503 with a time to wait", err, took)
		}
	}
	if timed && fastest > 2*time.Second {
		t.Errorf("without a database the fastest write failed after %v, want at most 2 s", fastest)
	}
	res, err := http.Get(ticket.URLs[0])
	if err != nil {
		t.Fatal(err)
	}
	if got, err := io.ReadAll(res.Body); err != nil || res.StatusCode != http.StatusOK || !bytes.Equal(got, film) {
		t.Errorf("without a database a film with a ticket returned HTTP status %d and the error %v, or wrong bytes", res.StatusCode, err)
	}
	_ = res.Body.Close()
	wait.Until(t, "the bot says that saving takes longer", sent.AnyDelayed)
	if err := db.StartAgain(); err != nil {
		t.Fatal(err)
	}
	started := time.Now()
	wait.Until(t, "the library can be written again", func() bool {
		return httpcall.JSON(t.Context(), http.MethodPost, f.URL+"/api/folders", f.Token, map[string]any{"name": fmt.Sprint(time.Since(started))}, nil) == nil
	})
	if took := time.Since(started); timed && took > 10*time.Second {
		t.Errorf("the library was writable only after %v", took)
	}
	close(restarted)
	watched.Wait()
	sent.CheckSavedOnce()
	select {
	case <-f.Node.Ended:
		t.Error("the node ended after the database had crashed, want that it continues")
	default:
	}

	f.Node.Kill()
	f.Start("DATABASE_URL=" + db.URL("postgres"))
	var b bytes.Buffer
	if status, _, err := f.Get(id, "bytes=1000-1999", &b); err != nil || status != http.StatusPartialContent || !bytes.Equal(b.Bytes(), film[1000:2000]) {
		t.Errorf("after a restart of the node a film returned HTTP status %d and the error %v, or wrong bytes", status, err)
	}
}
