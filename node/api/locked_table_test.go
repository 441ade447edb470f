package api_test

import (
	"database/sql"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// While another program has locked the table of files, requests that need this table get an error
// after 2 s. Even 50 such requests at once do not occupy all database connections: logins and
// streams with a ticket still work.
func TestLockedTable(t *testing.T) {
	needs.RaceDetector(t)
	needs.Program(t, "PostgreSQL")
	server, err := pgtest.Start()
	check.OK(t, err)
	t.Cleanup(func() { _ = server.Close() })
	srv := newTestServerWithDB(t, server.URL("postgres"), func(o *apitest.Options) { o.Limits.Off = true })
	f := srv.Add(srv.Ada, teleplay.File{Size: 1000})
	check.OK(t, srv.DB.Regroup(t.Context())) // grouping would wait for the table on the only connection for writing
	session := srv.Login(srv.Ada)
	ticket := srv.Ticket(session.AccessToken, f.ID, "").Ticket
	raw, err := sql.Open("pgx", server.URL("postgres"))
	check.OK(t, err)
	defer raw.Close()
	lock, err := raw.BeginTx(t.Context(), nil)
	check.OK(t, err)
	_, err = lock.Exec(`LOCK TABLE files`)
	check.OK(t, err)

	var all sync.WaitGroup
	var done atomic.Bool
	stop := func() { done.Store(true); all.Wait() }
	defer stop()
	for range 50 {
		all.Go(func() {
			for !done.Load() {
				sent := time.Now()
				a := srv.Raw(apitest.Call{Method: "GET", Path: "/api/files", Token: session.AccessToken})
				_ = a.Body.Close()
				if took := time.Since(sent); a.StatusCode != http.StatusServiceUnavailable ||
					a.Header.Get("Retry-After") != "2" || took < 1900*time.Millisecond {
					t.Errorf("a request for the locked table got status %d after %v, want 503 and Retry-After: 2 after 2 s", a.StatusCode, took)
					return
				}
			}
		})
	}
	// PostgreSQL shows how many connections wait for the table. If the requests kept their connections while they
	// wait, that would be all 10 for as long as the requests continue. A busy machine does not change this count.
	waiting := func() (n int) {
		check.OK(t, raw.QueryRow(`SELECT count(*) FROM pg_locks WHERE NOT granted`).Scan(&n))
		return n
	}
	wait.Until(t, "a request waits for the table", func() bool { return waiting() > 0 })
	var counts []int
	for range 15 {
		login := srv.Login(srv.Ada)
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/refresh", Body: map[string]any{"refresh_token": login.RefreshToken}})
		srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/stream/" + apitest.Itoa(f.ID) + "?ticket=" + ticket})
		counts = append(counts, waiting())
	}
	if slices.Sort(counts); counts[len(counts)/2] > 5 {
		t.Errorf("most of the time, more than half of the connections waited for the locked table: %v", counts)
	}
	stop()
	check.OK(t, lock.Rollback())
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/files", Token: session.AccessToken})
}
