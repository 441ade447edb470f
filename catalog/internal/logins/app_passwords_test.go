package logins_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestAppPasswords(t *testing.T) { catalogtest.Run(t, testAppPasswords) }

func testAppPasswords(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	kodi := check.Must(tc.Apps.AddPassword(ctx, teleplay.AppPassword{User: tc.A, Name: "Kodi", Scope: teleplay.ScopePlaylists}, []byte("1")))(t)
	check.Equal(t, kodi, teleplay.AppPassword{ID: kodi.ID, User: tc.A, Name: "Kodi", Created: tc.Clock.Now(), Scope: teleplay.ScopePlaylists})
	tc.Clock.Advance(time.Second)
	vlc := check.Must(tc.Apps.AddPassword(ctx, teleplay.AppPassword{User: tc.A, Name: "VLC", Scope: teleplay.ScopeWatch}, []byte("2")))(t)
	check.Equal(t, check.Must(tc.AppPassword(ctx, []byte("2")))(t).Scope, teleplay.ScopeWatch)
	check.Equal(t, check.Must(tc.AppPasswords(ctx, tc.A))(t), []teleplay.AppPassword{vlc, kodi})
	check.Equal(t, check.Must(tc.AppPasswords(ctx, tc.B))(t), []teleplay.AppPassword(nil))
	check.Equal(t, check.Must(tc.AppPassword(ctx, []byte("1")))(t), kodi)
	check.OK(t, tc.DropAppPassword(ctx, tc.A, kodi.ID))
	_, err := tc.AppPassword(ctx, []byte("1"))
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.Equal(t, check.Must(tc.Revoked(ctx, tc.Clock.Now()))(t), []teleplay.Session{{ID: -kodi.ID, User: tc.A, Revoked: tc.Clock.Now()}})
	check.Equal(t, len(check.Must(tc.Revoked(ctx, tc.Clock.Now().Add(time.Millisecond)))(t)), 0)
	tc.Clock.Advance(47 * time.Hour)
	check.OK(t, tc.SweepCodes(ctx))
	check.Equal(t, len(check.Must(tc.Revoked(ctx, time.Time{}))(t)), 1)
	tc.Clock.Advance(2 * time.Hour)
	check.OK(t, tc.SweepCodes(ctx))
	check.Equal(t, len(check.Must(tc.Revoked(ctx, time.Time{}))(t)), 0)
	for i := range 49 {
		check.Must(tc.Apps.AddPassword(ctx, teleplay.AppPassword{User: tc.A, Name: "x", Scope: teleplay.ScopePlaylists}, fmt.Append(nil, "x", i)))(t)
	}
	_, err = tc.Apps.AddPassword(ctx, teleplay.AppPassword{User: tc.A, Name: "x", Scope: teleplay.ScopePlaylists}, []byte("one more"))
	check.Error(t, err, teleplay.ErrConflict, "")
	check.Must(tc.Apps.AddPassword(ctx, teleplay.AppPassword{User: tc.B, Name: "x", Scope: teleplay.ScopePlaylists}, []byte("another's")))(t)
}

// TestTelegramLogin checks that a Mini App can log in only once with the same signed data from
// Telegram, even if the user has ended all sessions in the meantime.
func TestTelegramLogin(t *testing.T) { catalogtest.Run(t, testTelegramLogin) }

func testTelegramLogin(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	s := tc.SampleSession()
	s.User = tc.A
	word, end := []byte("a word"), tc.Clock.Now().Add(5*time.Minute)
	got := check.Must(tc.LoginWithTelegram(ctx, word, end, s))(t)
	check.Equal(t, check.Must(tc.Session(ctx, got.ID))(t).User, tc.A)
	check.OK(t, tc.EndSessions(ctx, tc.A))
	tc.Clock.Advance(5 * time.Minute)
	check.OK(t, tc.SweepCodes(ctx))
	_, err := tc.LoginWithTelegram(ctx, word, end, s)
	check.Error(t, err, teleplay.ErrNotFound, "code_expired")
	s.User = 77
	_, err = tc.LoginWithTelegram(ctx, []byte("another"), end, s)
	check.Error(t, err, teleplay.ErrNotFound, "")
}
