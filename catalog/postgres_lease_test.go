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

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestEpochs checks that each leader gets a higher epoch (the number of its term) than all earlier
// leaders, and that a leader stops writing when the database has a higher epoch than its own.
func TestEpochs(t *testing.T) { catalogtest.Run(t, testEpochs) }

func testEpochs(t *testing.T, tc *catalogtest.Catalog) {
	first, name := tc.Epoch(), tc.Catalog()
	if first < 1 || len(name) != 32 {
		t.Fatalf("the new catalog has the epoch %v and the id %q", first, name)
	}
	check.OK(t, tc.Close())
	tc.Open(t)
	check.Equal(t, tc.Epoch(), first+1)
	check.OK(t, tc.Close())
	tc.Options.KnownEpoch = func() uint64 { return 70 }
	tc.Open(t)
	check.Equal(t, tc.Epoch(), uint64(71))
	check.Equal(t, tc.Catalog(), name)

	tc.NewFile(t, tc.A, "x", 0)
	catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE lease SET epoch = 72`)
	for range 2 {
		_, err := tc.AddFolder(t.Context(), tc.A, "late", 0)
		check.Error(t, err, teleplay.ErrUnavailable, "no_leader")
	}
	<-tc.Lost()
	check.OK(t, tc.Run(t.Context()))
	check.Equal(t, len(check.Must(tc.Folders(t.Context(), tc.A, nil))(t)), 0)
}

// newLeader returns an open catalog whose lease lasts an hour, so that it only expires when the
// test makes it expire.
func newLeader(t *testing.T, p catalogtest.Database) *catalogtest.Catalog {
	t.Helper()
	tc := catalogtest.New(t, p)
	check.OK(t, tc.Close())
	tc.Options = catalog.WithHourLease(tc.Options)
	tc.Open(t)
	return tc
}

// waitingLeader calls Lead in this process, as another node would, and returns when this call waits
// for the lease. The channel delivers the new catalog when the call has taken the lease.
func waitingLeader(t *testing.T, tc *catalogtest.Catalog) <-chan *catalog.DB {
	t.Helper()
	o := tc.Options
	o.Holder, o.Now = "next", func() time.Time { return tc.Clock.Now().Add(5 * time.Minute) }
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
	raw := tc.OpenRaw(t)
	wait.Until(t, "the next leader waits", func() bool {
		var n int
		check.OK(t,
			raw.QueryRow(
				`SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND state = 'idle' AND query LIKE 'SELECT expires_at - %'`).Scan(&n))
		return n == 1
	})
	return leads
}

// expireLeaseAndNotify makes the lease expire at once, and notifies the processes that wait for it.
func expireLeaseAndNotify(t *testing.T, tc *catalogtest.Catalog) {
	t.Helper()
	tc.ExpireLease(t)
	catalogtest.Exec(t, tc.OpenRaw(t), `NOTIFY lease`)
}

// When a leader closes its catalog, the next process takes over at once, without waiting for the
// lease to expire.
func TestPostgresLeaderCloses(t *testing.T) {
	needs.RaceDetector(t)
	t.Parallel()
	tc := newLeader(t, catalogtest.Postgres(t, true))
	next := waitingLeader(t, tc)
	tc.NewFile(t, tc.A, "x", 0)
	check.OK(t, tc.Close())
	var held int
	check.OK(t, tc.OpenRaw(t).QueryRow(`SELECT count(*) FROM lease WHERE epoch = $1 AND expires_at > clock_timestamp()`, tc.Epoch()).Scan(&held))
	check.Equal(t, held, 0)
	db := wait.For(t, "the next leader", next)
	check.Equal(t, db.Epoch(), tc.Epoch()+1)
	check.Equal(t, check.Must(db.Files(t.Context(), tc.A, teleplay.FileQuery{}))(t).Total, 1)
}

// If the database has the table lease, a process that does not lead runs no migrations, even if the
// database lacks one that the process knows.
func TestPostgresOnlyLeaderMigrates(t *testing.T) {
	t.Parallel()
	tc := newLeader(t, catalogtest.Postgres(t, true))
	raw := tc.OpenRaw(t)
	catalogtest.Exec(t, raw, `DROP INDEX files_purge`)
	catalogtest.Exec(t, raw, `DROP INDEX folders_purge`)
	catalogtest.Exec(t, raw, `DROP INDEX files_trash`)
	catalogtest.Exec(t, raw, `DELETE FROM goose_db_version WHERE version_id = 5`)
	next := waitingLeader(t, tc)
	count := func() (n int) {
		check.OK(t, raw.QueryRow(`SELECT count(*) FROM pg_indexes WHERE indexname = 'files_purge'`).Scan(&n))
		return n
	}
	check.Equal(t, count(), 0)
	check.OK(t, tc.Close())
	<-next
	check.Equal(t, count(), 1)
}

// A leader that was suspended while another process took over can write nothing afterwards. It
// notices at its next attempt to write that it no longer leads.
func TestPostgresLeaderFreezes(t *testing.T) {
	t.Parallel()
	tc := newLeader(t, catalogtest.Postgres(t, true))
	next := waitingLeader(t, tc)
	var saved atomic.Int32
	end := make(chan error)
	for range 4 {
		go func() {
			for {
				if _, err := tc.AddFolder(context.Background(), tc.A, string(rune('a'+saved.Load()%26))+time.Now().String(), 0); err != nil {
					end <- err
					return
				}
				saved.Add(1)
			}
		}()
	}
	wait.Until(t, "the leader writes", func() bool { return saved.Load() > 10 })
	tc.StopRenewals()
	expireLeaseAndNotify(t, tc)
	db := <-next
	count := len(check.Must(db.Folders(t.Context(), tc.A, nil))(t))
	for range 4 {
		check.Error(t, <-end, teleplay.ErrUnavailable, "no_leader")
	}
	<-tc.Lost()
	check.Equal(t, int(saved.Load()), count)
	check.Equal(t, len(check.Must(db.Folders(t.Context(), tc.A, nil))(t)), count)
	check.Error(t, tc.CheckMigrator(t.Context(), tc.Epoch()), teleplay.ErrUnavailable, "no_leader")
	check.OK(t, db.CheckMigrator(t.Context(), db.Epoch()))
	check.OK(t, tc.Close())
	check.Must(db.AddFolder(t.Context(), tc.A, "x", 0))(t)
	check.Equal(t, check.Must(db.RenewLease(t.Context()))(t), true)
}

// A leader does not lose its lease because of a slow transaction. If the lease expires for another
// reason, the next leader waits until the transaction has ended.
func TestPostgresLeaderIsSlow(t *testing.T) {
	t.Parallel()
	tc := newLeader(t, catalogtest.Postgres(t, true))
	next := waitingLeader(t, tc)
	tc.StopRenewals()
	_, err := tc.Once(t.Context(), tc.A, "key", []byte{1}, func(ctx context.Context) ([]byte, error) {
		for range 3 {
			check.Equal(t, check.Must(tc.RenewLease(t.Context()))(t), true)
		}
		check.Must(tc.AddFolder(ctx, tc.A, "x", 0))(t)
		expireLeaseAndNotify(t, tc)
		raw := tc.OpenRaw(t)
		wait.Until(t, "the next leader waits for the transaction", func() bool {
			var n int
			check.OK(t,
				raw.QueryRow(
					`SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock' AND query LIKE 'UPDATE `+
						`lease SET epoch%'`).Scan(&n))
			return n == 1
		})
		return []byte{1}, nil
	})
	check.OK(t, err)
	check.Equal(t, len(check.Must((<-next).Folders(t.Context(), tc.A, nil))(t)), 1)
}

// If a leader is suspended during a transaction, PostgreSQL undoes the transaction after a timeout,
// so that another process can lead.
func TestPostgresLeaderFreezesInATransaction(t *testing.T) {
	t.Parallel()
	p := catalogtest.Postgres(t, true)
	p.URL += "&idle_in_transaction_session_timeout=500"
	tc := newLeader(t, p)
	next := waitingLeader(t, tc)
	tc.StopRenewals()
	var db *catalog.DB
	_, err := tc.Once(t.Context(), tc.A, "key", []byte{1}, func(ctx context.Context) ([]byte, error) {
		check.Must(tc.AddFolder(ctx, tc.A, "x", 0))(t)
		expireLeaseAndNotify(t, tc)
		db = <-next
		return []byte{1}, nil
	})
	if !errors.Is(err, teleplay.ErrUnavailable) {
		t.Errorf("a write of the suspended leader returned error %v, want ErrUnavailable", err)
	}
	check.Equal(t, len(check.Must(db.Folders(t.Context(), tc.A, nil))(t)), 0)
}

// No process leads while the database is unreachable. Afterwards only one leads at a time.
func TestPostgresLeaderWithoutDatabase(t *testing.T) {
	needs.Program(t, "PostgreSQL")
	t.Parallel()
	s, err := pgtest.Start()
	check.OK(t, err)
	defer s.Close()
	d := catalogtest.Postgres(t, false)
	d.URL = s.URL("postgres")
	tc := catalogtest.New(t, d)
	check.OK(t, s.Crash())
	began := time.Now()
	<-tc.Lost()
	t.Logf("the leader noticed after %v that it had lost its lease", time.Since(began))
	check.OK(t, tc.Run(t.Context()))
	check.OK(t, tc.Close())
	o := tc.Options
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
	check.OK(t, s.StartAgain())
	one := <-leads
	check.Equal(t, one.Epoch(), tc.Epoch()+1)
	check.OK(t, one.Close())
	other := <-leads
	check.Equal(t, other.Epoch(), tc.Epoch()+2)
	check.OK(t, other.Close())
}

// After a crash, a node that finds its own last lease in the file Options.LeaseFile leads again at
// once. Without the file, or with an older lease in it, the node cannot lead before the lease
// expires.
func TestPostgresLeaderRestarts(t *testing.T) {
	t.Parallel()
	tc := newLeader(t, catalogtest.Postgres(t, true))
	check.OK(t, tc.Close())
	tc.Options.LeaseFile = filepath.Join(t.TempDir(), "lease")
	tc.Open(t)
	first := tc.DB
	first.StopRenewals()
	again := check.Must(catalog.Open(t.Context(), tc.Options))(t)
	check.Equal(t, again.Epoch(), first.Epoch()+1)
	_, err := first.AddFolder(t.Context(), tc.A, "late", 0)
	check.Error(t, err, teleplay.ErrUnavailable, "no_leader")
	check.Must(again.AddFolder(t.Context(), tc.A, "x", 0))(t)

	o := tc.Options
	o.LeaseFile = filepath.Join(t.TempDir(), "lease")
	check.OK(t, os.WriteFile(o.LeaseFile, fmt.Appendf(nil, "%s %d", first.Catalog(), first.Epoch()), 0o600))
	for _, o.LeaseFile = range []string{o.LeaseFile, ""} {
		if db, err := catalog.Open(t.Context(), o); err == nil || !strings.Contains(err.Error(), "in use by another teleplay process") {
			t.Errorf("Open with the lease file %q returned %v and error %v, want that the database is in use", o.LeaseFile, db, err)
		}
	}
	check.OK(t, again.Close())
}
