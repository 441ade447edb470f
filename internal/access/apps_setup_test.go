package access_test

import (
	"errors"
	"log/slog"
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/access/limits"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const home = "203.0.113.7"

var tv = access.AppDevice{Device: access.Device{Address: home, Name: "TV", Client: "Swiftfin"}, ID: "tv"}

// leader is a node that leads a catalog with one user. Its clock stands still until the test advances it.
type leader struct {
	testing.TB
	*access.Accounts
	checker *access.Checker
	db      *catalog.DB
	owner   access.Viewer
	usual   string // the app password of logIn
	elapsed atomic.Int64
}

func newLeader(t testing.TB) *leader {
	l := &leader{TB: t}
	url, err := sqlitetest.Create(t.TempDir())
	l.ok(err)
	l.db, err = catalog.Open(t.Context(), catalog.Options{URL: url, Now: l.now, Rand: rand.NewChaCha8([32]byte{1})})
	l.ok(err)
	t.Cleanup(func() { l.db.Close() })
	l.owner.User, err = l.db.SaveUser(t.Context(), teleplay.Person{ID: 1})
	l.ok(err)
	l.start(2)
	return l
}

// start replaces everything that the node has in memory.
func (l *leader) start(seed byte) {
	l.checker = access.New(access.Options{
		Settings: access.Settings{Secret: []byte("a secret"), Users: []int64{teleplay.Everybody}}, NoBareCodes: true,
		Limits: limits.New(limits.Options{}, l.now),
		Now:    l.now, Rand: rand.NewChaCha8([32]byte{seed}), Log: slog.New(slog.DiscardHandler),
	})
	var err error
	l.Accounts, _, err = l.checker.Lead(l.Context(), l.db)
	l.ok(err)
}

func (l *leader) now() time.Time {
	return time.Date(2026, 3, 1, 20, 0, 0, 0, time.UTC).Add(time.Duration(l.elapsed.Load()))
}

func (l *leader) advance(d time.Duration) { l.elapsed.Add(int64(d)) }

func (l *leader) ok(err error) {
	l.Helper()
	l.want(nil, err)
}

func (l *leader) want(want, err error) {
	l.Helper()
	if !errors.Is(err, want) {
		l.Fatalf("the error is %v, want %v", err, want)
	}
}

func errorOf[T any](_ T, err error) error { return err }

func (l *leader) password(scope teleplay.Scope, short bool) (int32, string) {
	l.Helper()
	p, password, err := l.AddAppPassword(l.Context(), l.owner, teleplay.AppPassword{Name: "TV", Scope: scope}, short)
	l.ok(err)
	return p.ID, password
}

// logIn always uses the same app password.
func (l *leader) logIn(d access.AppDevice) access.AppLogin {
	l.Helper()
	if l.usual == "" {
		_, l.usual = l.password(teleplay.ScopeWatch, true)
	}
	login, err := l.Apps.ByPassword(l.Context(), l.usual, d)
	l.ok(err)
	return login
}

// fileID returns the id that the device of a login gets for a file.
func (l *leader) fileID(login access.AppLogin, file int32) string {
	return l.checker.Keys().ItemID(login.Viewer.Device, access.Item{Kind: access.ItemFile, Object: file})
}
