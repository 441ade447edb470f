package catalog_test

import (
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/lease"
	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// unavailable reports whether err is the catalog's error for a database that cannot be used. This
// error tells clients when to try again, and the operator what is wrong.
func unavailable(err error) bool {
	var e *teleplay.Error
	return errors.As(err, &e) && errors.Is(err, teleplay.ErrUnavailable) && e.Code == "catalog_down" && e.Retry > 0 && e.Hint != ""
}

// When the PostgreSQL server fails, the catalog returns ErrUnavailable with the cause for the
// operator. Errors that point to a bug in the catalog are not turned into ErrUnavailable.
func TestPostgresFailures(t *testing.T) {
	for code, machine := range map[string]bool{
		"57P01": true, "57P03": true, "57014": true, // PostgreSQL's error codes for: server stops, server starts, statement timeout
		"53100": true, "53300": true, "58030": true, // PostgreSQL's error codes for: disk full, too many connections, disk error
		"55P03": true, "40P01": true, "40001": true, // PostgreSQL's error codes for: locked table, deadlock, conflict with another transaction
		"25006": true, "25P03": true, "08006": true, "28P01": true, "3D000": true, // PostgreSQL's error codes for: read-only standby, idle transaction, broken connection, wrong password, unknown database
		"23505": false, "42601": false, "25P02": false, "22021": false,
	} {
		err := catalog.MapError(fmt.Errorf("do it: %w", &pgconn.PgError{Code: code, Message: "the cause"}))
		if unavailable(err) != machine {
			t.Errorf("the catalog turned PostgreSQL's error code %s into the wrong error: %v", code, err)
		}
	}
}

// If the PostgreSQL server crashes under load, no saved file is lost, and the catalog connects
// again by itself.
func TestPostgresCrashes(t *testing.T) {
	needs.Program(t, "PostgreSQL")
	t.Parallel()
	s, err := pgtest.Start()
	ok(t, err)
	defer s.Close()
	tc := newTestCatalog(t, testDatabase{url: s.URL("postgres")})
	defer tc.Close()
	const clients = 8
	var saved, failed atomic.Int32
	var wg sync.WaitGroup
	stop := make(chan struct{})
	for i := range clients {
		wg.Go(func() {
			pause := time.NewTicker(time.Millisecond)
			defer pause.Stop()
			for n := int32(1); ; n++ {
				id := n*clients + int32(i)
				u := teleplay.Upload{File: teleplay.File{User: tc.a, Message: id, Name: "x", Kind: teleplay.Video}, Chat: 1, Source: id}
				for {
					_, err := tc.AddFile(t.Context(), u)
					if err == nil || errors.Is(err, teleplay.ErrConflict) { // ErrConflict means that an earlier attempt has saved the file, but its response was lost
						saved.Add(1)
						break
					}
					if !unavailable(err) {
						t.Error(err)
					}
					failed.Add(1)
					<-pause.C
				}
				if _, err := tc.Files(t.Context(), tc.a, teleplay.FileQuery{}); err != nil && !unavailable(err) {
					t.Error(err)
				}
				select {
				case <-stop:
					return
				default:
				}
			}
		})
	}
	for range 3 {
		before := saved.Load()
		wait.Until(t, "files are saved", func() bool { return saved.Load() >= before+50 })
		ok(t, s.Restart())
	}
	before := saved.Load()
	wait.Until(t, "files are saved after the crashes", func() bool { return saved.Load() >= before+50 })
	close(stop)
	wg.Wait()
	ok(t, s.Restart()) // the restart of the server breaks the catalog's idle connections, and the catalog does not know this yet
	must(tc.AddFolder(t.Context(), tc.a, "x", 0))(t)
	equal(t, must(tc.Files(t.Context(), tc.a, teleplay.FileQuery{}))(t).Total, int(saved.Load()))
	if failed.Load() == 0 {
		t.Error("no call of the catalog failed while the server crashed, want some failed calls, because otherwise this test checks nothing")
	}
}

// While another program has locked a table of the PostgreSQL database, calls that need this table
// fail after 2 s. Other calls still work.
func TestPostgresLocked(t *testing.T) {
	t.Parallel()
	tc := newTestCatalog(t, postgres(t, true))
	raw := tc.openRaw(t)
	holder := must(raw.BeginTx(t.Context(), nil))(t)
	defer holder.Rollback()
	_, err := holder.Exec(`LOCK TABLE files`)
	ok(t, err)
	var wg sync.WaitGroup
	for range 50 { // more calls at once than the catalog has connections to the database
		wg.Go(func() {
			began := time.Now()
			if _, err := tc.File(t.Context(), tc.a, 77); !unavailable(err) {
				t.Errorf("reading from a locked table returned error %v, want ErrUnavailable", err)
			}
			if d := time.Since(began); d < 1900*time.Millisecond {
				t.Errorf("reading from a locked table failed after only %v, want 2 s", d)
			}
		})
	}
	must(tc.User(t.Context(), tc.a))(t)
	must(tc.AddFolder(t.Context(), tc.a, "y", 0))(t)
	began, u := time.Now(), tc.upload(tc.a, "x")
	if _, err := tc.AddFile(t.Context(), u); !unavailable(err) {
		t.Errorf("writing to a locked table returned error %v, want ErrUnavailable", err)
	}
	if d := time.Since(began); d < 1900*time.Millisecond {
		t.Errorf("writing to a locked table failed after only %v, want 2 s", d)
	}
	wg.Wait()
	ok(t, holder.Rollback())
	must(tc.AddFile(t.Context(), u))(t)
}

// However many calls wait for a locked table, their repeated attempts use only two connections.
// Each call gets its turn, and succeeds once the table is free.
func TestRetriesForLockedTableUseTwoConnections(t *testing.T) {
	needs.RaceDetector(t)
	t.Parallel()
	tc := newTestCatalog(t, postgres(t, true))
	tc.SetTimeouts(time.Minute, time.Minute)
	holder := must(tc.openRaw(t).BeginTx(t.Context(), nil))(t)
	defer holder.Rollback()
	_, err := holder.Exec(`LOCK TABLE files`)
	ok(t, err)
	var calls, retried sync.WaitGroup
	var retrying atomic.Int32
	var tooMany atomic.Bool
	for range 30 {
		retried.Add(1)
		calls.Go(func() {
			hasRetried, first := sync.OnceFunc(retried.Done), true
			defer hasRetried()
			err := tc.ReadFilesTable(t.Context(), func(read func() error) error {
				if first {
					first = false
					return read()
				}
				defer hasRetried()
				defer retrying.Add(-1)
				if retrying.Add(1) > 2 {
					tooMany.Store(true)
				}
				return read()
			})
			if err != nil {
				t.Errorf("a call that waited for the locked table failed: %v", err)
			}
		})
	}
	retried.Wait()
	ok(t, holder.Rollback())
	calls.Wait()
	if tooMany.Load() {
		t.Error("more than 2 calls tried the locked table again at the same time")
	}
}

// When the PostgreSQL server does not respond at all, as with a broken network cable, a call of the
// catalog fails after its timeout.
func TestPostgresSilent(t *testing.T) {
	t.Parallel()
	p := postgres(t, true)
	r := newRelay(t, server.Socket())
	p.url = "postgres://postgres@" + r.addr + "/" + p.name
	tc := newTestCatalog(t, p)
	tc.SetTimeouts(200*time.Millisecond, 400*time.Millisecond)
	r.silence.Lock()
	var wg sync.WaitGroup
	for i := range 20 {
		wg.Go(func() {
			if _, err := tc.AddFolder(t.Context(), tc.a, string(rune('a'+i)), 0); !unavailable(err) {
				t.Errorf("a write while the server does not respond returned error %v, want ErrUnavailable", err)
			}
		})
		wg.Go(func() {
			if _, err := tc.User(t.Context(), tc.a); !unavailable(err) {
				t.Errorf("a read while the server does not respond returned error %v, want ErrUnavailable", err)
			}
		})
	}
	wg.Wait()
	r.silence.Unlock()
	tc.SetTimeouts(2*time.Second, 10*time.Second)
	wait.Until(t, "the catalog works again", func() bool {
		_, err := tc.AddFolder(t.Context(), tc.a, "again", 0)
		if err != nil && !unavailable(err) {
			t.Fatal(err)
		}
		return err == nil
	})
}

// A change to many files or folders needs only a few round trips to the PostgreSQL server.
func TestPostgresRoundTrips(t *testing.T) {
	t.Parallel()
	const many = 1000
	p := postgres(t, true)
	r := newRelay(t, server.Socket())
	near := p.url
	p.url = "postgres://postgres@" + r.addr + "/" + p.name + "?statement_timeout=0&idle_in_transaction_session_timeout=0"
	tc := newTestCatalog(t, p)
	tc.SetTimeouts(wait.Limit, wait.Limit)
	ctx := t.Context()
	tc.testDatabase.url = near
	fillLibrary(t, tc.testDatabase, tc.a, many, 1, 10*many, 1)
	ok(t, tc.RefreshKeys(t.Context()))
	execute(t, tc.openRaw(t), `ANALYZE files`) // the statistics still say that all names have the same keys
	all := must(tc.Files(ctx, tc.a, teleplay.FileQuery{IDsOnly: true}))(t).IDs
	files, folders := all[:many], []int32{}
	for i := range int32(many) {
		folders = append(folders, 1000001+i)
	}
	into := tc.folder(t, tc.a, "into", 0)
	// This prepares the statements of a move.
	must(tc.MoveFiles(ctx, tc.a, all[many:many+1], into, false))(t)
	for _, c := range []struct {
		name string
		most int32
		call func() error
	}{
		{"move files to a folder", 20, func() error { _, err := tc.MoveFiles(ctx, tc.a, files, into, false); return err }},
		{"move files to the trash", 20, func() error { _, err := tc.TrashFiles(ctx, tc.a, files, false); return err }},
		{"restore files", 20, func() error { _, _, err := tc.Restore(ctx, tc.a, files, nil); return err }},
		{"move folders", 30, func() error { return tc.MoveFolders(ctx, tc.a, folders[:20], into) }}, // the first 20 folders contain the other 980
		{"move a folder with its subtree to the trash", 30, func() error { return tc.TrashFolder(ctx, tc.a, into, nil) }},
		{"restore a folder with its subtree", 40, func() error { _, _, err := tc.Restore(ctx, tc.a, nil, []int32{into}); return err }},
		{"move folders to the trash", 30, func() error { return tc.TrashFolders(ctx, tc.a, folders) }},
	} {
		before, began := r.roundTrips.Load(), time.Now()
		if err := c.call(); err != nil {
			var e *teleplay.Error
			errors.As(err, &e)
			t.Fatalf("the call to %s failed with %+v", c.name, *e)
		}
		renewals := int32(time.Since(began) / lease.RenewInterval) // each takes up to two round trips: a ping and a statement
		if n := r.roundTrips.Load() - before - 2*renewals; n > c.most {
			t.Errorf("%s: this call needed %d round trips to the PostgreSQL server, want at most %d", c.name, n, c.most)
		}
	}
}

// A change to many files gets more time than the 2 s of other statements.
func TestPostgresGivesLargeChangesMoreTime(t *testing.T) {
	t.Parallel()
	tc := newTestCatalog(t, postgres(t, true))
	fillLibrary(t, tc.testDatabase, tc.a, 0, 1, 101, 1)
	files := must(tc.Files(t.Context(), tc.a, teleplay.FileQuery{IDsOnly: true}))(t).IDs
	must(tc.TrashFiles(t.Context(), tc.a, files, false))(t)
	execute(t, tc.openRaw(t), `ALTER TABLE files ADD CHECK (deleted_at IS NOT NULL OR current_setting('statement_timeout') = '10s')`)
	restored, _, err := tc.Restore(t.Context(), tc.a, files, nil)
	if err != nil || len(restored) != 101 {
		t.Errorf("Restore returned %d files and the error %v, want 101 files, changed with the longer time limit", len(restored), err)
	}
}

// relay forwards TCP connections to the PostgreSQL server. It can stop forwarding, as if the server
// no longer responded.
type relay struct {
	addr       string
	silence    sync.RWMutex // while a test holds this lock, the relay forwards nothing
	roundTrips atomic.Int32 // number of round trips to the server; data that the client sends without waiting for a response counts as one
}

func newRelay(t *testing.T, socket string) *relay {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	ok(t, err)
	r := &relay{addr: ln.Addr().String()}
	var wg sync.WaitGroup
	wg.Go(func() {
		for {
			client, err := ln.Accept()
			if err != nil {
				return
			}
			db, err := net.Dial("unix", socket)
			if err != nil {
				client.Close()
				continue
			}
			var asked atomic.Bool
			wg.Go(func() { r.forward(client, db, func() { asked.Store(false) }) })
			wg.Go(func() {
				r.forward(db, client, func() {
					if !asked.Swap(true) {
						r.roundTrips.Add(1)
					}
				})
			})
		}
	})
	t.Cleanup(func() { ln.Close(); wg.Wait() })
	return r
}

func (r *relay) forward(to, from net.Conn, seen func()) {
	defer to.Close()
	io.Copy(writer(func(b []byte) (int, error) {
		r.silence.RLock()
		defer r.silence.RUnlock()
		seen()
		return to.Write(b)
	}), from)
}

type writer func([]byte) (int, error)

func (w writer) Write(b []byte) (int, error) { return w(b) }
