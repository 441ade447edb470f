package logins_test

import (
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestKeys(t *testing.T) { catalogtest.Run(t, testKeys) }

func testKeys(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	hash := []byte("hash of a key")
	check.OK(t, tc.AddKey(ctx, hash, tc.A, tc.Clock.Now().Add(time.Minute)))
	for range 2 { // KeyUser does not use up the login link
		check.Equal(t, check.Must(tc.KeyUser(ctx, hash))(t).ID, tc.A)
	}
	s := tc.SampleSession()
	s.ID, s.DeviceName = 1234567, "Browser"
	got := check.Must(tc.SpendKey(ctx, hash, s))(t)
	s.User, s.Created, s.LastSeen, s.Scope = tc.A, tc.Clock.Now(), tc.Clock.Now(), teleplay.ScopeAll
	check.Equal(t, got, s)
	check.Equal(t, check.Must(tc.Session(ctx, 1234567))(t), s)
	dead := func(hash []byte) {
		t.Helper()
		_, err := tc.KeyUser(ctx, hash)
		check.Error(t, err, teleplay.ErrNotFound, "code_expired")
		_, err = tc.SpendKey(ctx, hash, tc.SampleSession())
		check.Error(t, err, teleplay.ErrNotFound, "code_expired")
	}
	dead(hash)
	dead([]byte("unknown"))
	dead(nil)
	check.OK(t, tc.AddKey(ctx, []byte("second"), tc.A, tc.Clock.Now().Add(time.Minute)))
	_, err := tc.SpendKey(ctx, []byte("second"), s) // SpendKey fails, because a login session with the id of the new one already exists
	check.Error(t, err, teleplay.ErrConflict, "")
	check.Equal(t, check.Must(tc.KeyUser(ctx, []byte("second")))(t).ID, tc.A)
	tc.Clock.Advance(time.Minute)
	dead([]byte("second"))
	tc.Clock.Advance(time.Hour)
	check.OK(t, tc.SweepCodes(ctx))
	check.Error(t, tc.AddKey(ctx, []byte("x"), 77, tc.Clock.Now()), teleplay.ErrNotFound, "")
}

func TestSessions(t *testing.T) { catalogtest.Run(t, testSessions) }

func testSessions(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	s := tc.LogIn(t, tc.A)
	var rotations []time.Time
	for range 3 {
		tc.Clock.Advance(20 * time.Second)
		rotations = append([]time.Time{tc.Clock.Now()}, rotations...)
		s.Generation++
		s.Hash, s.LastSeen, s.Expires, s.Rotated = []byte{byte(s.Generation)}, tc.Clock.Now(), tc.Clock.Now().Add(time.Hour), rotations
		check.Equal(t, check.Must(tc.RotateSession(ctx, s.ID, s.Generation-1, s.Hash, s.Expires))(t), s)
		check.Equal(t, check.Must(tc.Session(ctx, s.ID))(t), s)
	}
	_, err := tc.RotateSession(ctx, s.ID, s.Generation-1, []byte("late"), s.Expires)
	check.Error(t, err, teleplay.ErrConflict, "")
	check.Equal(t, check.Must(tc.Session(ctx, s.ID))(t), s)
	tc.Clock.Advance(50 * time.Second) // the refresh token was replaced 50, 70 and 90 s ago; of the times over 60 s ago only the latest is kept
	got := check.Must(tc.RotateSession(ctx, s.ID, s.Generation, []byte("n"), tc.Clock.Now().Add(time.Hour)))(t)
	check.Equal(t, got.Rotated, []time.Time{tc.Clock.Now(), rotations[0], rotations[1]})

	since, rev := tc.Clock.Now(), tc.RevOf(t, tc.A)
	check.Error(t, tc.EndSession(ctx, tc.B, s.ID), teleplay.ErrNotFound, "")
	check.OK(t, tc.EndSession(ctx, tc.A, s.ID))
	tc.Clock.Advance(time.Second)
	check.Error(t, tc.EndSession(ctx, tc.A, s.ID), teleplay.ErrNotFound, "")
	got = check.Must(tc.Session(ctx, s.ID))(t)
	check.Equal(t, got.Revoked, since)
	check.Equal(t, tc.EventsSince(t, tc.A, rev), []teleplay.Event{{Kind: "session", Action: "ended", ID: s.ID}})
	_, err = tc.RotateSession(ctx, s.ID, got.Generation, []byte("x"), tc.Clock.Now().Add(time.Hour))
	check.Error(t, err, teleplay.ErrDenied, "session_revoked")
	second := tc.LogIn(t, tc.B)
	check.OK(t, tc.EndSession(ctx, tc.B, second.ID))
	revoked := func(since time.Time) (ids []int32) {
		for _, s := range check.Must(tc.Revoked(ctx, since))(t) {
			ids = append(ids, s.ID)
		}
		return ids
	}
	check.Equal(t, revoked(time.Time{}), []int32{s.ID, second.ID})
	check.Equal(t, revoked(since), []int32{s.ID, second.ID})
	check.Equal(t, revoked(since.Add(time.Millisecond)), []int32{second.ID})

	old := tc.LogIn(t, tc.A)
	tc.Clock.Advance(91 * 24 * time.Hour)
	_, err = tc.RotateSession(ctx, old.ID, 1, []byte("x"), tc.Clock.Now().Add(time.Hour))
	check.Error(t, err, teleplay.ErrDenied, "session_revoked")
	_, err = tc.Session(ctx, 77)
	check.Error(t, err, teleplay.ErrNotFound, "")
	_, err = tc.RotateSession(ctx, 77, 1, nil, tc.Clock.Now())
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.Error(t, tc.EndSession(ctx, tc.A, 77), teleplay.ErrNotFound, "")
}

// TestSessionList checks that Sessions returns only active login sessions, the last used one first.
func TestSessionList(t *testing.T) { catalogtest.Run(t, testSessionList) }

func testSessionList(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	check.Equal(t, check.Must(tc.Sessions(ctx, tc.A))(t), []teleplay.Session(nil))
	old, ended, next := tc.LogIn(t, tc.A), tc.LogIn(t, tc.A), tc.LogIn(t, tc.A)
	tc.LogIn(t, tc.B)
	check.OK(t, tc.EndSession(ctx, tc.A, ended.ID))
	check.Equal(t, check.Must(tc.Sessions(ctx, tc.A))(t), []teleplay.Session{next, old})
	tc.Clock.Advance(time.Minute)
	old = check.Must(tc.RotateSession(ctx, old.ID, 1, []byte("x"), tc.Clock.Now().Add(time.Hour)))(t)
	check.Equal(t, check.Must(tc.Sessions(ctx, tc.A))(t), []teleplay.Session{old, next})
	tc.Clock.Advance(time.Hour)
	check.Equal(t, check.Must(tc.Sessions(ctx, tc.A))(t), []teleplay.Session{next})
}

// TestStolenSession checks that EndStolen ends a stolen login session and stores exactly one notice
// for its user.
func TestStolenSession(t *testing.T) { catalogtest.Run(t, testStolenSession) }

func testStolenSession(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	s, ended := tc.LogIn(t, tc.A), tc.LogIn(t, tc.A)
	check.OK(t, tc.EndSession(ctx, tc.A, ended.ID))
	rev := tc.RevOf(t, tc.A)
	for range 2 {
		check.OK(t, tc.EndStolen(ctx, s.ID))
		check.OK(t, tc.EndStolen(ctx, ended.ID)) // the user gets no notice about a stolen login session that has already ended
		s = check.Must(tc.Session(ctx, s.ID))(t)
		check.Equal(t, s.Revoked, tc.Clock.Now())
		check.Equal(t, check.Must(tc.UnsentReplies(ctx, 10))(t), []teleplay.Owed{{Chat: 1001, Message: -s.ID, Stolen: &s}})
	}
	check.Equal(t, len(tc.EventsSince(t, tc.A, rev)), 1)
	box, _, err := tc.Newest(ctx)
	check.OK(t, err)
	check.Equal(t, box, int32(0)) // the notice about the stolen session has a negative message id, so it does not count as the newest message
	check.OK(t, tc.ReplySent(ctx, 1001, -s.ID))
	check.OK(t, tc.EndStolen(ctx, s.ID))
	check.Equal(t, len(check.Must(tc.UnsentReplies(ctx, 10))(t)), 0)
	check.Error(t, tc.EndStolen(ctx, 77), teleplay.ErrNotFound, "")
}

func TestLogoutAll(t *testing.T) { catalogtest.Run(t, testLogoutAll) }

func testLogoutAll(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	before, one, two, other := tc.LogIn(t, tc.A), tc.LogIn(t, tc.A), tc.LogIn(t, tc.A), tc.LogIn(t, tc.B)
	check.OK(t, tc.EndSession(ctx, tc.A, before.ID))
	tc.Clock.Advance(time.Minute)
	version, rev := check.Must(tc.User(ctx, tc.A))(t).Version, tc.RevOf(t, tc.A)
	check.OK(t, tc.EndSessions(ctx, tc.A))
	check.Equal(t, check.Must(tc.User(ctx, tc.A))(t).Version, version+1)
	want := []int32{one.ID, two.ID}
	slices.Sort(want)
	check.Equal(t, tc.EventsSince(t, tc.A, rev),
		[]teleplay.Event{{Kind: "session", Action: "ended", ID: want[0]}, {Kind: "session", Action: "ended", ID: want[1]}})
	var revoked []int32
	for _, s := range check.Must(tc.Revoked(ctx, tc.Clock.Now()))(t) {
		revoked = append(revoked, s.ID)
	}
	check.Equal(t, revoked, want)
	check.Equal(t, check.Must(tc.Session(ctx, other.ID))(t).Revoked, time.Time{})
}

// TestLogoutEndsPendingLogins checks that a logout of all devices also ends a confirmed login code
// that its device has not used yet, and a login link that nobody has opened yet.
func TestLogoutEndsPendingLogins(t *testing.T) { catalogtest.Run(t, testLogoutEndsPendingLogins) }

func testLogoutEndsPendingLogins(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	hash := []byte("hash of a key")
	check.OK(t, tc.AddKey(ctx, hash, tc.A, tc.Clock.Now().Add(time.Minute)))
	code := check.Must(tc.AddCode(ctx, tc.DeviceCode("1")))(t)
	check.Must(tc.ClaimCode(ctx, code.Code, tc.A))(t)
	check.Must(tc.AnswerCode(ctx, code.ID, tc.A, 47))(t)
	check.OK(t, tc.EndSessions(ctx, tc.A))
	_, err := tc.SpendCode(ctx, code.ID, tc.SampleSession())
	check.Error(t, err, teleplay.ErrConflict, "code_expired")
	_, err = tc.SpendKey(ctx, hash, tc.SampleSession())
	check.Error(t, err, teleplay.ErrNotFound, "code_expired")
}
