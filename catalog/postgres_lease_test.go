package catalog_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// testEpochs checks that each leader gets a higher epoch (the number of its term) than all earlier
// leaders, and that a leader stops writing when the database has a higher epoch than its own.
func testEpochs(t *testing.T, tc *testCatalog) {
	first, name := tc.Epoch(), tc.Catalog()
	if first < 1 || len(name) != 32 {
		t.Fatalf("the new catalog has the epoch %v and the id %q", first, name)
	}
	ok(t, tc.Close())
	tc.open(t)
	equal(t, tc.Epoch(), first+1)
	ok(t, tc.Close())
	tc.options.KnownEpoch = func() uint64 { return 70 }
	tc.open(t)
	equal(t, tc.Epoch(), uint64(71))
	equal(t, tc.Catalog(), name)

	tc.file(t, tc.a, "x", 0)
	execute(t, tc.openRaw(t), `UPDATE lease SET epoch = 72`)
	for range 2 {
		_, err := tc.AddFolder(t.Context(), tc.a, "late", 0)
		wantErr(t, err, teleplay.ErrUnavailable, "no_leader")
	}
	<-tc.Lost()
	ok(t, tc.Run(t.Context()))
	equal(t, len(must(tc.Folders(t.Context(), tc.a, nil))(t)), 0)
}

// newLeader returns an open catalog whose lease lasts an hour, so that it only expires when the
// test makes it expire.
func newLeader(t *testing.T, p testDatabase) *testCatalog {
	t.Helper()
	tc := newTestCatalog(t, p)
	ok(t, tc.Close())
	tc.options = catalog.WithHourLease(tc.options)
	tc.open(t)
	return tc
}

// waitingLeader calls Lead in this process, as another node would, and returns when this call waits
// for the lease. The channel delivers the new catalog when the call has taken the lease.
func (tc *testCatalog) waitingLeader(t *testing.T) <-chan *catalog.DB {
	t.Helper()
	o := tc.options
	o.Holder, o.Now = "next", func() time.Time { return tc.clock.Now().Add(5 * time.Minute) }
	if _, err := catalog.Open(t.Context(), o); err == nil || !strings.Contains(err.Error(), "in use by another teleplay process") {
		t.Fatalf("Open while another process leads returned error %v, want that the database is in use", err)
	}
	leads := make(chan *catalog.DB, 1)
	go func() {
		defer close(leads)
		db, err := catalog.Lead(t.Context(), o)
		if t.Context().Err() != nil {
			return // another failure has already ended the test
		}
		if err != nil {
			t.Error(err)
			return
		}
		t.Cleanup(func() { db.Close() })
		leads <- db
	}()
	raw := tc.openRaw(t)
	wait.Until(t, "the next leader waits", func() bool {
		var n int
		ok(t, raw.QueryRow(`SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND state = 'idle' AND query LIKE 'SELECT expires_at - %'`).Scan(&n))
		return n == 1
	})
	return leads
}

// expireLeaseAndNotify makes the lease expire at once, and notifies the processes that wait for it.
func (tc *testCatalog) expireLeaseAndNotify(t *testing.T) {
	t.Helper()
	tc.expireLease(t)
	execute(t, tc.openRaw(t), `NOTIFY lease`)
}

// When a leader closes its catalog, the next process takes over at once, without waiting for the
// lease to expire.
func TestPostgresLeaderCloses(t *testing.T) {
	needs.RaceDetector(t)
	t.Parallel()
	tc := newLeader(t, postgres(t, true))
	next := tc.waitingLeader(t)
	tc.file(t, tc.a, "x", 0)
	ok(t, tc.Close())
	var held int
	ok(t, tc.openRaw(t).QueryRow(`SELECT count(*) FROM lease WHERE epoch = $1 AND expires_at > clock_timestamp()`, tc.Epoch()).Scan(&held))
	equal(t, held, 0)
	db := wait.For(t, "the next leader", next)
	equal(t, db.Epoch(), tc.Epoch()+1)
	equal(t, must(db.Files(t.Context(), tc.a, teleplay.FileQuery{}))(t).Total, 1)
}

// If the database has the table lease, a process that does not lead runs no migrations, even if the
// database lacks one that the process knows.
func TestPostgresOnlyLeaderMigrates(t *testing.T) {
	t.Parallel()
	tc := newLeader(t, postgres(t, true))
	raw := tc.openRaw(t)
	execute(t, raw, `DROP INDEX files_purge`)
	execute(t, raw, `DROP INDEX folders_purge`)
	execute(t, raw, `DROP INDEX files_trash`)
	execute(t, raw, `DELETE FROM goose_db_version WHERE version_id = 5`)
	next := tc.waitingLeader(t)
	count := func() (n int) {
		ok(t, raw.QueryRow(`SELECT count(*) FROM pg_indexes WHERE indexname = 'files_purge'`).Scan(&n))
		return n
	}
	equal(t, count(), 0)
	ok(t, tc.Close())
	<-next
	equal(t, count(), 1)
}

// A leader that was suspended while another process took over can write nothing afterwards. It
// notices at its next attempt to write that it no longer leads.
func TestPostgresLeaderFreezes(t *testing.T) {
	t.Parallel()
	tc := newLeader(t, postgres(t, true))
	next := tc.waitingLeader(t)
	var saved atomic.Int32
	end := make(chan error)
	for range 4 {
		go func() {
			for {
				if _, err := tc.AddFolder(context.Background(), tc.a, string(rune('a'+saved.Load()%26))+time.Now().String(), 0); err != nil {
					end <- err
					return
				}
				saved.Add(1)
			}
		}()
	}
	wait.Until(t, "the leader writes", func() bool { return saved.Load() > 10 })
	tc.StopRenewals()
	tc.expireLeaseAndNotify(t)
	db := <-next
	count := len(must(db.Folders(t.Context(), tc.a, nil))(t))
	for range 4 {
		wantErr(t, <-end, teleplay.ErrUnavailable, "no_leader")
	}
	<-tc.Lost()
	equal(t, int(saved.Load()), count)
	equal(t, len(must(db.Folders(t.Context(), tc.a, nil))(t)), count)
	wantErr(t, tc.CheckMigrator(t.Context(), tc.Epoch()), teleplay.ErrUnavailable, "no_leader")
	ok(t, db.CheckMigrator(t.Context(), db.Epoch()))
	ok(t, tc.Close())
	must(db.AddFolder(t.Context(), tc.a, "x", 0))(t)
	equal(t, must(db.RenewLease(t.Context()))(t), true)
}

// A leader does not lose its lease because of a slow transaction. If the lease expires for another
// reason, the next leader waits until the transaction has ended.
func TestPostgresLeaderIsSlow(t *testing.T) {
	t.Parallel()
	tc := newLeader(t, postgres(t, true))
	next := tc.waitingLeader(t)
	tc.StopRenewals()
	_, err := tc.Once(t.Context(), tc.a, "key", []byte{1}, func(ctx context.Context) ([]byte, error) {
		for range 3 {
			equal(t, must(tc.RenewLease(t.Context()))(t), true)
		}
		must(tc.AddFolder(ctx, tc.a, "x", 0))(t)
		tc.expireLeaseAndNotify(t)
		raw := tc.openRaw(t)
		wait.Until(t, "the next leader waits for the transaction", func() bool {
			var n int
			ok(t, raw.QueryRow(`SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock' AND query LIKE 'UPDATE lease SET epoch%'`).Scan(&n))
			return n == 1
		})
		return []byte{1}, nil
	})
	ok(t, err)
	equal(t, len(must((<-next).Folders(t.Context(), tc.a, nil))(t)), 1)
}

// If a leader is suspended during a transaction, PostgreSQL undoes the transaction after a timeout,
// so that another process can lead.
func TestPostgresLeaderFreezesInATransaction(t *testing.T) {
	t.Parallel()
	p := postgres(t, true)
	p.url += "&idle_in_transaction_session_timeout=500"
	tc := newLeader(t, p)
	next := tc.waitingLeader(t)
	tc.StopRenewals()
	var db *catalog.DB
	_, err := tc.Once(t.Context(), tc.a, "key", []byte{1}, func(ctx context.Context) ([]byte, error) {
		must(tc.AddFolder(ctx, tc.a, "x", 0))(t)
		tc.expireLeaseAndNotify(t)
		db = <-next
		return []byte{1}, nil
	})
	if !errors.Is(err, teleplay.ErrUnavailable) {
		t.Errorf("a write of the suspended leader returned error %v, want ErrUnavailable", err)
	}
	equal(t, len(must(db.Folders(t.Context(), tc.a, nil))(t)), 0)
}

// No process leads while the database is unreachable. Afterwards only one leads at a time.
func TestPostgresLeaderWithoutDatabase(t *testing.T) {
	needs.Program(t, "PostgreSQL")
	t.Parallel()
	s, err := pgtest.Start()
	ok(t, err)
	defer s.Close()
	d := postgres(t, false)
	d.url = s.URL("postgres")
	tc := newTestCatalog(t, d)
	ok(t, s.Crash())
	began := time.Now()
	<-tc.Lost()
	t.Logf("the leader noticed after %v that it had lost its lease", time.Since(began))
	ok(t, tc.Run(t.Context()))
	ok(t, tc.Close())
	o := tc.options
	leads := make(chan *catalog.DB)
	for range 2 {
		go func() {
			db, err := catalog.Lead(t.Context(), o)
			if err != nil {
				t.Error(err)
			}
			leads <- db
		}()
	}
	select {
	case <-leads:
		t.Error("a process became the leader although the database is unreachable, want that it waits for the database")
	default:
	}
	ok(t, s.StartAgain())
	one := <-leads
	equal(t, one.Epoch(), tc.Epoch()+1)
	ok(t, one.Close())
	other := <-leads
	equal(t, other.Epoch(), tc.Epoch()+2)
	ok(t, other.Close())
}

// After a crash, a node that finds its own last lease in the file Options.LeaseFile leads again at
// once. Without the file, or with an older lease in it, the node cannot lead before the lease
// expires.
func TestPostgresLeaderRestarts(t *testing.T) {
	t.Parallel()
	tc := newLeader(t, postgres(t, true))
	ok(t, tc.Close())
	tc.options.LeaseFile = filepath.Join(t.TempDir(), "lease")
	tc.open(t)
	first := tc.DB
	first.StopRenewals()
	again := must(catalog.Open(t.Context(), tc.options))(t)
	equal(t, again.Epoch(), first.Epoch()+1)
	_, err := first.AddFolder(t.Context(), tc.a, "late", 0)
	wantErr(t, err, teleplay.ErrUnavailable, "no_leader")
	must(again.AddFolder(t.Context(), tc.a, "x", 0))(t)

	o := tc.options
	o.LeaseFile = filepath.Join(t.TempDir(), "lease")
	ok(t, os.WriteFile(o.LeaseFile, fmt.Appendf(nil, "%s %d", first.Catalog(), first.Epoch()), 0o600))
	for _, o.LeaseFile = range []string{o.LeaseFile, ""} {
		if db, err := catalog.Open(t.Context(), o); err == nil || !strings.Contains(err.Error(), "in use by another teleplay process") {
			t.Errorf("Open with the lease file %q returned %v and error %v, want that the database is in use", o.LeaseFile, db, err)
		}
	}
	ok(t, again.Close())
}
