package catalog_test

import (
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

func testKeys(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	hash := []byte("hash of a key")
	ok(t, tc.AddKey(ctx, hash, tc.a, tc.clock.Now().Add(time.Minute)))
	for range 2 { // KeyUser does not use up the login link
		equal(t, must(tc.KeyUser(ctx, hash))(t).ID, tc.a)
	}
	s := tc.session()
	s.ID, s.DeviceName = 1234567, "Browser"
	got := must(tc.SpendKey(ctx, hash, s))(t)
	s.User, s.Created, s.LastSeen, s.Scope = tc.a, tc.clock.Now(), tc.clock.Now(), teleplay.ScopeAll
	equal(t, got, s)
	equal(t, must(tc.Session(ctx, 1234567))(t), s)
	dead := func(hash []byte) {
		t.Helper()
		_, err := tc.KeyUser(ctx, hash)
		wantErr(t, err, teleplay.ErrNotFound, "code_expired")
		_, err = tc.SpendKey(ctx, hash, tc.session())
		wantErr(t, err, teleplay.ErrNotFound, "code_expired")
	}
	dead(hash)
	dead([]byte("unknown"))
	dead(nil)
	ok(t, tc.AddKey(ctx, []byte("second"), tc.a, tc.clock.Now().Add(time.Minute)))
	_, err := tc.SpendKey(ctx, []byte("second"), s) // SpendKey fails, because a login session with the id of the new one already exists
	wantErr(t, err, teleplay.ErrConflict, "")
	equal(t, must(tc.KeyUser(ctx, []byte("second")))(t).ID, tc.a)
	tc.clock.advance(time.Minute)
	dead([]byte("second"))
	tc.clock.advance(time.Hour)
	ok(t, tc.SweepCodes(ctx))
	wantErr(t, tc.AddKey(ctx, []byte("x"), 77, tc.clock.Now()), teleplay.ErrNotFound, "")
}

func (tc *testCatalog) login(t *testing.T, user int32) teleplay.Session {
	t.Helper()
	key := []byte(time.Duration(tc.clock.Now().UnixNano()).String())
	tc.clock.advance(time.Second)
	ok(t, tc.AddKey(t.Context(), key, user, tc.clock.Now().Add(time.Minute)))
	return must(tc.SpendKey(t.Context(), key, tc.session()))(t)
}

func testSessions(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	s := tc.login(t, tc.a)
	var rotations []time.Time
	for range 3 {
		tc.clock.advance(20 * time.Second)
		rotations = append([]time.Time{tc.clock.Now()}, rotations...)
		s.Generation++
		s.Hash, s.LastSeen, s.Expires, s.Rotated = []byte{byte(s.Generation)}, tc.clock.Now(), tc.clock.Now().Add(time.Hour), rotations
		equal(t, must(tc.RotateSession(ctx, s.ID, s.Generation-1, s.Hash, s.Expires))(t), s)
		equal(t, must(tc.Session(ctx, s.ID))(t), s)
	}
	_, err := tc.RotateSession(ctx, s.ID, s.Generation-1, []byte("late"), s.Expires)
	wantErr(t, err, teleplay.ErrConflict, "")
	equal(t, must(tc.Session(ctx, s.ID))(t), s)
	tc.clock.advance(50 * time.Second) // the refresh token was replaced 50, 70 and 90 s ago; of the times over 60 s ago only the latest is kept
	got := must(tc.RotateSession(ctx, s.ID, s.Generation, []byte("n"), tc.clock.Now().Add(time.Hour)))(t)
	equal(t, got.Rotated, []time.Time{tc.clock.Now(), rotations[0], rotations[1]})

	since, rev := tc.clock.Now(), tc.rev(t, tc.a)
	wantErr(t, tc.EndSession(ctx, tc.b, s.ID), teleplay.ErrNotFound, "")
	ok(t, tc.EndSession(ctx, tc.a, s.ID))
	tc.clock.advance(time.Second)
	wantErr(t, tc.EndSession(ctx, tc.a, s.ID), teleplay.ErrNotFound, "")
	got = must(tc.Session(ctx, s.ID))(t)
	equal(t, got.Revoked, since)
	equal(t, tc.eventsSince(t, tc.a, rev), []teleplay.Event{{Kind: "session", Action: "ended", ID: s.ID}})
	_, err = tc.RotateSession(ctx, s.ID, got.Generation, []byte("x"), tc.clock.Now().Add(time.Hour))
	wantErr(t, err, teleplay.ErrDenied, "session_revoked")
	second := tc.login(t, tc.b)
	ok(t, tc.EndSession(ctx, tc.b, second.ID))
	revoked := func(since time.Time) (ids []int32) {
		for _, s := range must(tc.Revoked(ctx, since))(t) {
			ids = append(ids, s.ID)
		}
		return ids
	}
	equal(t, revoked(time.Time{}), []int32{s.ID, second.ID})
	equal(t, revoked(since), []int32{s.ID, second.ID})
	equal(t, revoked(since.Add(time.Millisecond)), []int32{second.ID})

	old := tc.login(t, tc.a)
	tc.clock.advance(91 * 24 * time.Hour)
	_, err = tc.RotateSession(ctx, old.ID, 1, []byte("x"), tc.clock.Now().Add(time.Hour))
	wantErr(t, err, teleplay.ErrDenied, "session_revoked")
	_, err = tc.Session(ctx, 77)
	wantErr(t, err, teleplay.ErrNotFound, "")
	_, err = tc.RotateSession(ctx, 77, 1, nil, tc.clock.Now())
	wantErr(t, err, teleplay.ErrNotFound, "")
	wantErr(t, tc.EndSession(ctx, tc.a, 77), teleplay.ErrNotFound, "")
}

// testSessionList checks that Sessions returns only active login sessions, the last used one first.
func testSessionList(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	equal(t, must(tc.Sessions(ctx, tc.a))(t), []teleplay.Session(nil))
	old, ended, next := tc.login(t, tc.a), tc.login(t, tc.a), tc.login(t, tc.a)
	tc.login(t, tc.b)
	ok(t, tc.EndSession(ctx, tc.a, ended.ID))
	equal(t, must(tc.Sessions(ctx, tc.a))(t), []teleplay.Session{next, old})
	tc.clock.advance(time.Minute)
	old = must(tc.RotateSession(ctx, old.ID, 1, []byte("x"), tc.clock.Now().Add(time.Hour)))(t)
	equal(t, must(tc.Sessions(ctx, tc.a))(t), []teleplay.Session{old, next})
	tc.clock.advance(time.Hour)
	equal(t, must(tc.Sessions(ctx, tc.a))(t), []teleplay.Session{next})
}

// testStolenSession checks that EndStolen ends a stolen login session and stores exactly one notice
// for its user.
func testStolenSession(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	s, ended := tc.login(t, tc.a), tc.login(t, tc.a)
	ok(t, tc.EndSession(ctx, tc.a, ended.ID))
	rev := tc.rev(t, tc.a)
	for range 2 {
		ok(t, tc.EndStolen(ctx, s.ID))
		ok(t, tc.EndStolen(ctx, ended.ID)) // the user gets no notice about a stolen login session that has already ended
		s = must(tc.Session(ctx, s.ID))(t)
		equal(t, s.Revoked, tc.clock.Now())
		equal(t, must(tc.UnsentReplies(ctx, 10))(t), []teleplay.Owed{{Chat: 1001, Message: -s.ID, Stolen: &s}})
	}
	equal(t, len(tc.eventsSince(t, tc.a, rev)), 1)
	box, _, err := tc.Newest(ctx)
	ok(t, err)
	equal(t, box, int32(0)) // the notice about the stolen session has a negative message id, so it does not count as the newest message
	ok(t, tc.ReplySent(ctx, 1001, -s.ID))
	ok(t, tc.EndStolen(ctx, s.ID))
	equal(t, len(must(tc.UnsentReplies(ctx, 10))(t)), 0)
	wantErr(t, tc.EndStolen(ctx, 77), teleplay.ErrNotFound, "")
}

func testLogoutAll(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	before, one, two, other := tc.login(t, tc.a), tc.login(t, tc.a), tc.login(t, tc.a), tc.login(t, tc.b)
	ok(t, tc.EndSession(ctx, tc.a, before.ID))
	tc.clock.advance(time.Minute)
	version, rev := must(tc.User(ctx, tc.a))(t).Version, tc.rev(t, tc.a)
	ok(t, tc.EndSessions(ctx, tc.a))
	equal(t, must(tc.User(ctx, tc.a))(t).Version, version+1)
	want := []int32{one.ID, two.ID}
	slices.Sort(want)
	equal(t, tc.eventsSince(t, tc.a, rev), []teleplay.Event{{Kind: "session", Action: "ended", ID: want[0]}, {Kind: "session", Action: "ended", ID: want[1]}})
	var revoked []int32
	for _, s := range must(tc.Revoked(ctx, tc.clock.Now()))(t) {
		revoked = append(revoked, s.ID)
	}
	equal(t, revoked, want)
	equal(t, must(tc.Session(ctx, other.ID))(t).Revoked, time.Time{})
}

// testLogoutEndsPendingLogins checks that a logout of all devices also ends a confirmed login code
// that its device has not used yet, and a login link that nobody has opened yet.
func testLogoutEndsPendingLogins(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	hash := []byte("hash of a key")
	ok(t, tc.AddKey(ctx, hash, tc.a, tc.clock.Now().Add(time.Minute)))
	code := must(tc.AddCode(ctx, tc.device("1")))(t)
	must(tc.ClaimCode(ctx, code.Code, tc.a))(t)
	must(tc.AnswerCode(ctx, code.ID, tc.a, 47))(t)
	ok(t, tc.EndSessions(ctx, tc.a))
	_, err := tc.SpendCode(ctx, code.ID, tc.session())
	wantErr(t, err, teleplay.ErrConflict, "code_expired")
	_, err = tc.SpendKey(ctx, hash, tc.session())
	wantErr(t, err, teleplay.ErrNotFound, "code_expired")
}
