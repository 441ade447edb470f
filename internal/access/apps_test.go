package access_test

import (
	"context"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/access/limits"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestQuickConnect(t *testing.T) {
	l, ctx := newLeader(t), t.Context()
	child, err := l.Profiles.Add(ctx, l.owner, teleplay.Profile{Name: "Mia", MaxAge: new(6)})
	l.ok(err)
	asking := tv
	asking.Name, asking.Client = "Living\u202e\n room", strings.Repeat("é", 999)
	code, secret, err := l.Apps.AddCode(ctx, asking)
	l.ok(err)
	for range 300 { // more than the limit for other login requests
		l.ok(errorOf(l.Apps.Code(ctx, secret, home)))
	}
	_, err = l.db.ClaimCode(ctx, code.Code, l.owner.User.ID)
	l.ok(err)
	l.want(access.ErrUnauthenticated, errorOf(l.Apps.ByCode(ctx, secret, tv)))
	l.ok(errorOf(l.db.Apps.Approve(ctx, code.ID, l.owner.User.ID, child.ID)))

	_, ours, err := l.Logins.AddCode(ctx, tv.Device, teleplay.ScopeAll, true)
	l.ok(err)
	for _, wrong := range []string{"", code.Code, ours} {
		l.want(teleplay.ErrNotFound, errorOf(l.Apps.Code(ctx, wrong, home)))
		l.want(access.ErrUnauthenticated, errorOf(l.Apps.ByCode(ctx, wrong, tv)))
	}
	for range 120 - 6 {
		l.want(teleplay.ErrNotFound, errorOf(l.Apps.Code(ctx, "wrong", home)))
	}
	l.want(teleplay.ErrUnavailable, errorOf(l.Apps.Code(ctx, "wrong", home)))

	login, err := l.Apps.ByCode(ctx, secret, tv)
	l.ok(err)
	v, err := l.Apps.ByToken(ctx, login.Token)
	l.ok(err)
	onlyWatches := v.Has(access.Watch) && !v.Has(access.Change)
	if v != login.Viewer || v.Profile != child.ID || !v.Child || v.Device == 0 || !onlyWatches ||
		!regexp.MustCompile(`^[0-9a-f]{96}$`).MatchString(secret+login.Token) {
		t.Errorf("the secret %s gives the login %+v, and its token the viewer %+v", secret, login, v)
	}
	if s, _ := l.Sessions(ctx, l.owner); len(s) != 1 || s[0].DeviceName != "Living room" || s[0].Client != strings.Repeat("é", 64) {
		t.Errorf("the logins are %+v, want one with the cleaned names that the bot has shown", s)
	}
	l.want(access.ErrUnauthenticated, errorOf(l.Apps.ByCode(ctx, secret, tv)))
	l.want(access.ErrUnauthenticated, errorOf(l.Apps.ByToken(ctx, secret)))

	_, secret, err = l.Apps.AddCode(ctx, tv)
	l.ok(err)
	l.advance(10 * time.Minute)
	l.want(teleplay.ErrNotFound, errorOf(l.Apps.Code(ctx, secret, home)))
}

func TestAppLoginNeedsTheRightWatch(t *testing.T) {
	l := newLeader(t)
	for _, scope := range []teleplay.Scope{teleplay.ScopePlaylists, teleplay.ScopeUpload} {
		_, password := l.password(scope, false)
		l.want(teleplay.ErrDenied, errorOf(l.Apps.ByPassword(t.Context(), password, tv)))
	}
	_, password := l.password(teleplay.ScopeAll, false)
	login, err := l.Apps.ByPassword(t.Context(), password, tv)
	if l.ok(err); login.Viewer.Scope != teleplay.ScopeWatch {
		t.Errorf("the login has the scope %s", login.Viewer.Scope)
	}
}

// Each end of a login refuses its token, its ids and its tickets, and stops its streams.
func TestEndsOfAnAppLogin(t *testing.T) {
	for name, end := range map[string]func(*leader, access.Viewer) error{
		"logout":     func(l *leader, v access.Viewer) error { return l.LogOut(l.Context(), v) },
		"in the bot": func(l *leader, v access.Viewer) error { return l.db.EndSession(l.Context(), v.User.ID, v.Session) },
		"everywhere": func(l *leader, v access.Viewer) error { return l.db.EndSessions(l.Context(), v.User.ID) },
		"the password is gone": func(l *leader, _ access.Viewer) error {
			all, _ := l.AppPasswords(l.Context(), l.owner)
			return l.DropAppPassword(l.Context(), l.owner, all[0].ID)
		},
		"the person is removed": func(l *leader, _ access.Viewer) error {
			l.checker.Change(access.Settings{Secret: []byte("a secret"), Users: []int64{2}})
			return nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			l, ctx := newLeader(t), t.Context()
			login, stopped := l.logIn(tv), false
			posted := teleplay.File{User: l.owner.User.ID, Name: "Film.mp4", Kind: teleplay.Video, Message: 1, Size: 1}
			film, err := l.db.AddFile(ctx, teleplay.Upload{File: posted, Document: 1, DC: 2, Chat: 1, Source: 1, Random: 1})
			l.ok(err)
			l.ok(l.Apps.NoteOpened(ctx, login.Viewer, film.ID))
			v, err := l.Apps.ByFileID(ctx, l.fileID(login, film.ID))
			l.ok(err)
			l.ok(errorOf(l.checker.Watch(v, func() { stopped = true }, film)))
			ticket, _, err := l.checker.NewTicket(v, film, 0)
			l.ok(err)
			check := func(want error) {
				t.Helper()
				l.want(want, errorOf(l.Apps.ByToken(ctx, login.Token)))
				l.want(want, errorOf(l.Apps.ByPictureID(ctx, l.fileID(login, film.ID))))
				l.want(want, errorOf(l.Apps.ByFileID(ctx, l.fileID(login, film.ID))))
				l.ok(l.checker.Refresh(ctx))
				l.want(want, errorOf(l.checker.ByTicket(ctx, ticket, film.ID)))
				if stopped != (want != nil) {
					t.Errorf("the stream was stopped: %v", stopped)
				}
			}
			check(nil)
			l.ok(end(l, login.Viewer))
			check(teleplay.ErrDenied)
		})
	}
}

func TestUseExtendsAnAppLogin(t *testing.T) {
	l, ctx := newLeader(t), t.Context()
	login, idle := l.logIn(tv), l.logIn(access.AppDevice{})
	writes, readOnly := dbtest.Count(t, l.db, "extend logins of apps"), dbtest.FailWhile(t, l.db, "extend logins of apps")
	use := func(after time.Duration, wantWrites int32) {
		t.Helper()
		l.advance(after)
		for range 3 {
			l.ok(errorOf(l.Apps.ByToken(ctx, login.Token)))
		}
		if l.Apps.ExtendUsed(ctx); writes.Swap(0) != wantWrites {
			t.Fatalf("the use after %v has not caused %d writes", after, wantWrites)
		}
	}
	use(59*time.Minute, 0)
	readOnly.Store(true)
	use(time.Minute, 1)
	readOnly.Store(false)
	use(0, 1)
	use(59*time.Minute, 0)

	const day = 24 * time.Hour
	l.advance(89 * day)
	l.ok(errorOf(l.Apps.ByPictureID(ctx, l.fileID(idle, 7)))) // this does not extend the login
	use(0, 1)
	use(day, 1)
	l.want(access.ErrSessionEnded, errorOf(l.Apps.ByToken(ctx, idle.Token)))
	l.want(access.ErrSessionEnded, errorOf(l.Apps.ByPictureID(ctx, l.fileID(idle, 7))))
	for range 3 {
		use(89*day, 1)
	}
	l.advance(9 * day) // a year after the login
	l.want(access.ErrSessionEnded, errorOf(l.Apps.ByToken(ctx, login.Token)))
	l.want(access.ErrSessionEnded, errorOf(l.Apps.ByPictureID(ctx, l.fileID(login, 7))))
	if l.logIn(tv).Viewer.Device != login.Viewer.Device {
		t.Error("the next login of the device has other ids")
	}
	l.ok(errorOf(l.Apps.ByPictureID(ctx, l.fileID(login, 7))))
	l.want(access.ErrSessionEnded, errorOf(l.Apps.ByToken(ctx, login.Token)))
}

func TestRunExtendsAppLogins(t *testing.T) {
	needs.RaceDetector(t)
	l := newLeader(t)
	login := l.logIn(tv)
	l.advance(time.Hour)
	l.ok(errorOf(l.Apps.ByToken(t.Context(), login.Token)))
	changed := l.db.Changed()
	ctx, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { l.checker.Run(ctx) })
	<-changed
	stop()
	running.Wait()
	if s, err := l.db.Session(t.Context(), login.Viewer.Session); err != nil || !s.LastSeen.Equal(l.now()) {
		t.Errorf("the login was last seen at %v (error %v), want %v", s.LastSeen, err, l.now())
	}
}

// An app logs out at status 401.
func TestUnavailableCatalogEndsNoAppLogin(t *testing.T) {
	l, ctx := newLeader(t), t.Context()
	login := l.logIn(tv)
	dbtest.FailWhile(t, l.db, "read login of an app", "read login of a device").Store(true)
	l.want(teleplay.ErrUnavailable, errorOf(l.Apps.ByToken(ctx, login.Token)))
	l.want(teleplay.ErrUnavailable, errorOf(l.Apps.ByPictureID(ctx, l.fileID(login, 7))))
	l.want(teleplay.ErrUnavailable, errorOf(l.Apps.ByFileID(ctx, l.fileID(login, 7))))
}

func TestGuessesOfShortPasswords(t *testing.T) {
	needs.RaceDetector(t)
	l, ctx := newLeader(t), t.Context()
	try := func(password, address string) error { return errorOf(l.ByAppPassword(ctx, password, address)) }
	_, used := l.password(teleplay.ScopeWatch, true)
	_, unused := l.password(teleplay.ScopeWatch, true)
	_, long := l.password(teleplay.ScopeWatch, false)
	id, deleted := l.password(teleplay.ScopeWatch, true)
	l.ok(try(deleted, home))
	l.ok(l.DropAppPassword(ctx, l.owner, id))
	for range 50 {
		l.want(access.ErrUnauthenticated, try(deleted, home))
	}
	l.ok(try(used, home))
	l.ok(try(unused, "198.51.100.1"))

	var guesses sync.WaitGroup
	results := make(chan error, 26)
	for last := 'a'; last <= 'z'; last++ {
		guesses.Go(func() { results <- try("aaaaaaaaaaaaaaa"+string(last), home) })
	}
	guesses.Wait()
	close(results)
	checked := 0
	for err := range results {
		if err == access.ErrUnauthenticated {
			checked++
		} else if err.Error() != limits.ErrReached.Error() {
			t.Error(err)
		}
	}
	if checked != 9 {
		t.Errorf("%d of 26 guesses at the same time were checked, want 9 beside the deleted password", checked)
	}
	l.want(teleplay.ErrUnavailable, try(unused, home))
	l.want(teleplay.ErrUnavailable, errorOf(l.Apps.ByPassword(ctx, unused, tv)))
	l.ok(errorOf(l.Apps.ByPassword(ctx, strings.ToUpper(used), tv)))
	l.ok(try(long, home))
	l.advance(10*time.Minute + time.Second)
	l.ok(try(unused, home))
}

// A player sends one of these with each range of a film.
func BenchmarkAppRequests(b *testing.B) {
	l := newLeader(b)
	login := l.logIn(tv)
	_, password := l.password(teleplay.ScopeWatch, true)
	id := l.fileID(login, 7)
	l.ok(l.Apps.NoteOpened(b.Context(), login.Viewer, 7))
	for name, check := range map[string]func() (access.Viewer, error){
		"token":          func() (access.Viewer, error) { return l.Apps.ByToken(b.Context(), login.Token) },
		"file id":        func() (access.Viewer, error) { return l.Apps.ByFileID(b.Context(), id, id) },
		"short password": func() (access.Viewer, error) { return l.ByAppPassword(b.Context(), password, home) },
	} {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if _, err := check(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
