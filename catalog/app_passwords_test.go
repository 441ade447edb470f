package catalog_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

func testAppPasswords(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	kodi := must(tc.AddAppPassword(ctx, tc.a, "Kodi", []byte("1")))(t)
	equal(t, kodi, teleplay.AppPassword{ID: kodi.ID, User: tc.a, Name: "Kodi", Created: tc.clock.Now(), Scope: teleplay.ScopePlaylists})
	tc.clock.advance(time.Second)
	vlc := must(tc.AddScopedAppPassword(ctx, tc.a, "VLC", teleplay.ScopeWatch, []byte("2")))(t)
	equal(t, must(tc.AppPassword(ctx, []byte("2")))(t).Scope, teleplay.ScopeWatch)
	equal(t, must(tc.AppPasswords(ctx, tc.a))(t), []teleplay.AppPassword{vlc, kodi})
	equal(t, must(tc.AppPasswords(ctx, tc.b))(t), []teleplay.AppPassword(nil))
	equal(t, must(tc.AppPassword(ctx, []byte("1")))(t), kodi)
	ok(t, tc.DropAppPassword(ctx, tc.a, kodi.ID))
	_, err := tc.AppPassword(ctx, []byte("1"))
	wantErr(t, err, teleplay.ErrNotFound, "")
	equal(t, must(tc.Revoked(ctx, tc.clock.Now()))(t), []teleplay.Session{{ID: -kodi.ID, User: tc.a, Revoked: tc.clock.Now()}})
	equal(t, len(must(tc.Revoked(ctx, tc.clock.Now().Add(time.Millisecond)))(t)), 0)
	tc.clock.advance(47 * time.Hour)
	ok(t, tc.SweepCodes(ctx))
	equal(t, len(must(tc.Revoked(ctx, time.Time{}))(t)), 1)
	tc.clock.advance(2 * time.Hour)
	ok(t, tc.SweepCodes(ctx))
	equal(t, len(must(tc.Revoked(ctx, time.Time{}))(t)), 0)
	for i := range 49 {
		must(tc.AddAppPassword(ctx, tc.a, "x", fmt.Append(nil, "x", i)))(t)
	}
	_, err = tc.AddAppPassword(ctx, tc.a, "x", []byte("one more"))
	wantErr(t, err, teleplay.ErrConflict, "")
	must(tc.AddAppPassword(ctx, tc.b, "x", []byte("another's")))(t)
}

// testTelegramLogin checks that a Mini App can log in only once with the same signed data from
// Telegram, even if the user has ended all sessions in the meantime.
func testTelegramLogin(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	s := tc.session()
	s.User = tc.a
	word, end := []byte("a word"), tc.clock.Now().Add(5*time.Minute)
	got := must(tc.LoginWithTelegram(ctx, word, end, s))(t)
	equal(t, must(tc.Session(ctx, got.ID))(t).User, tc.a)
	ok(t, tc.EndSessions(ctx, tc.a))
	tc.clock.advance(5 * time.Minute)
	ok(t, tc.SweepCodes(ctx))
	_, err := tc.LoginWithTelegram(ctx, word, end, s)
	wantErr(t, err, teleplay.ErrNotFound, "code_expired")
	s.User = 77
	_, err = tc.LoginWithTelegram(ctx, []byte("another"), end, s)
	wantErr(t, err, teleplay.ErrNotFound, "")
}
