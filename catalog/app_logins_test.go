package catalog_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

func TestAppLogins(t *testing.T) {
	t.Parallel()
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"codes": testAppCodes, "devices": testAppDevices, "limits": testAppLimits, "profiles": testAppProfiles, "opened files": testOpenedFiles, "restore": testRestoredApps,
	})
}

// unique returns a text that no earlier call has returned. It advances the clock by a second.
func (tc *testCatalog) unique() []byte {
	tc.clock.advance(time.Second)
	return fmt.Append(nil, tc.clock.Now().Unix())
}

// askedAppCode returns an app's login code that the user has sent to the bot.
func (tc *testCatalog) askedAppCode(t *testing.T, user int32) teleplay.LoginCode {
	t.Helper()
	c := teleplay.LoginCode{Kind: teleplay.AppCode, DeviceHash: tc.unique(), Address: "203.0.113.7", Expires: tc.clock.Now().Add(10 * time.Minute), Scope: teleplay.ScopeWatch}
	return must(tc.ClaimCode(t.Context(), must(tc.AddCode(t.Context(), c))(t).Code, user))(t)
}

func (tc *testCatalog) appSession(device string) teleplay.Session {
	s := tc.session()
	if s.Hash = tc.unique(); device != "" {
		s.DeviceHash = []byte(device)
	}
	return s
}

func (tc *testCatalog) appLogin(t *testing.T, user, profile int32, device string) teleplay.Session {
	t.Helper()
	c := must(tc.Apps().Approve(t.Context(), tc.askedAppCode(t, user).ID, user, profile))(t)
	return must(tc.SpendCode(t.Context(), c.ID, tc.appSession(device)))(t)
}

// watchPassword adds an app password of user a, whose hash is its name.
func (tc *testCatalog) watchPassword(t *testing.T, name string, profile int32) teleplay.AppPassword {
	t.Helper()
	return must(tc.Apps().AddPassword(t.Context(), teleplay.AppPassword{User: tc.a, Name: name, Scope: teleplay.ScopeWatch, Profile: profile}, []byte(name)))(t)
}

func (tc *testCatalog) passwordLogin(t *testing.T, password, device string) teleplay.Session {
	t.Helper()
	return must(tc.Apps().LogIn(t.Context(), []byte(password), tc.appSession(device)))(t)
}

// hasDevice reports for each session whether its device id leads to it.
func (tc *testCatalog) hasDevice(t *testing.T, sessions ...teleplay.Session) (has []bool) {
	t.Helper()
	for _, s := range sessions {
		found, err := tc.Apps().ByDevice(t.Context(), s.Device)
		if !errors.Is(err, teleplay.ErrNotFound) {
			ok(t, err)
		}
		has = append(has, found.ID == s.ID)
	}
	return has
}

func (tc *testCatalog) isRevoked(t *testing.T, id int32) bool {
	t.Helper()
	return slices.ContainsFunc(must(tc.Revoked(t.Context(), time.Time{}))(t), func(s teleplay.Session) bool { return s.ID == id })
}

func testAppCodes(t *testing.T, tc *testCatalog) {
	ctx, apps := t.Context(), tc.Apps()
	child := must(tc.Profiles().Add(ctx, teleplay.Profile{User: tc.a, Name: "Mia", MaxAge: new(6)}))(t)
	foreign := must(tc.Profiles().Add(ctx, teleplay.Profile{User: tc.b, Name: "Tom"}))(t)
	code, ours := tc.askedAppCode(t, tc.a), must(tc.AddCode(ctx, tc.device("TV")))(t)
	must(tc.ClaimCode(ctx, ours.Code, tc.a))(t)
	equal(t, must(apps.Code(ctx, code.DeviceHash))(t), code)

	for _, claim := range []teleplay.CodeClaim{{DeviceHash: code.DeviceHash}, {Code: code.Code, Address: code.Address}} {
		_, err := tc.Code(ctx, claim)
		wantErr(t, err, teleplay.ErrNotFound, "")
	}
	_, err := apps.Code(ctx, ours.DeviceHash)
	wantErr(t, err, teleplay.ErrNotFound, "")
	_, err = apps.Approve(ctx, ours.ID, tc.a, 0) // this would skip the number
	wantErr(t, err, teleplay.ErrNotFound, "")
	_, err = apps.Approve(ctx, code.ID, tc.b, 0)
	wantErr(t, err, teleplay.ErrNotFound, "")
	_, err = apps.Approve(ctx, code.ID, tc.a, foreign.ID)
	wantErr(t, err, teleplay.ErrInvalid, "")
	_, err = tc.SpendCode(ctx, code.ID, tc.appSession(""))
	wantErr(t, err, teleplay.ErrConflict, "authorization_pending")

	must(apps.Approve(ctx, code.ID, tc.a, child.ID))(t)
	equal(t, must(apps.Approve(ctx, code.ID, tc.a, 0))(t).Profile, child.ID)
	equal(t, must(tc.AnswerCode(ctx, code.ID, tc.a, 0))(t).Profile, child.ID)
	s := must(tc.SpendCode(ctx, code.ID, tc.appSession("tv")))(t)
	equal(t, []any{s.ID, s.Kind, s.Scope, s.Profile, s.Child}, []any{code.ID, teleplay.AppCode, teleplay.ScopeWatch, child.ID, true})
	equal(t, must(apps.ByToken(ctx, s.Hash))(t), s)
	equal(t, must(tc.Sessions(ctx, tc.a))(t), []teleplay.Session{s})
	_, err = apps.ByToken(ctx, tc.login(t, tc.a).Hash) // the hash of a refresh token
	wantErr(t, err, teleplay.ErrNotFound, "")
}

func testAppDevices(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	profile := must(tc.Profiles().Add(ctx, teleplay.Profile{User: tc.a, Name: "Ben"}))(t).ID
	first := tc.appLogin(t, tc.a, 0, "tv")
	others := []teleplay.Session{tc.appLogin(t, tc.a, profile, "tv"), tc.appLogin(t, tc.b, 0, "tv"), tc.appLogin(t, tc.a, 0, ""), tc.appLogin(t, tc.a, 0, "")}
	password := tc.watchPassword(t, "p", 0)
	second := tc.passwordLogin(t, "p", "tv")
	equal(t, []any{second.Device, tc.isRevoked(t, first.ID)}, []any{first.Device, true})
	equal(t, tc.hasDevice(t, append(others, first, second)...), []bool{true, true, true, true, false, true})

	tc.watchPassword(t, "stolen", 0)
	thief, again := tc.passwordLogin(t, "stolen", "phone"), tc.passwordLogin(t, "stolen", "phone")
	owner := tc.appLogin(t, tc.a, 0, "phone")
	equal(t, []bool{again.Device == thief.Device, owner.Device == thief.Device, tc.isRevoked(t, again.ID)}, []bool{true, false, true})

	last := second
	for i, end := range []func(){
		func() { ok(t, tc.DropAppPassword(ctx, tc.a, password.ID)) },
		func() { ok(t, tc.EndSession(ctx, tc.a, last.ID)) },
		func() { ok(t, tc.EndSessions(ctx, tc.a)) },
		func() {
			tc.clock.advance(90 * 24 * time.Hour)
			ok(t, tc.Apps().Extend(ctx, map[int32]time.Time{last.ID: tc.clock.Now().Add(time.Hour)}))
		},
	} {
		end()
		next := tc.appLogin(t, tc.a, 0, "tv")
		if next.Device == last.Device {
			t.Errorf("a login has taken over the device id of one that had ended in way %d", i)
		}
		last = next
	}
	ours := tc.login(t, tc.a)
	ok(t, tc.EndSessions(ctx, tc.a))
	for _, want := range []int{3, 0} { // two have just expired, and one was just ended
		ok(t, tc.SweepCodes(ctx))
		var left int
		ok(t, tc.openRaw(t).QueryRow(`SELECT count(*) FROM sessions WHERE kind = 'app'`).Scan(&left))
		equal(t, left, want)
		tc.clock.advance(48 * time.Hour)
	}
	must(tc.Session(ctx, ours.ID))(t)
}

func testAppLimits(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	byCode := tc.appLogin(t, tc.a, 0, "")
	p := tc.watchPassword(t, "p", 0)
	used, idle := tc.passwordLogin(t, "p", ""), tc.passwordLogin(t, "p", "")
	tc.clock.advance(time.Second)
	ok(t, tc.Apps().Extend(ctx, map[int32]time.Time{used.ID: used.Expires}))
	for range 49 {
		tc.passwordLogin(t, "p", "")
	}
	equal(t, tc.hasDevice(t, byCode, used, idle), []bool{true, true, false})
	equal(t, len(must(tc.Sessions(ctx, tc.a))(t)), 51)

	execute(t, tc.openRaw(t), fmt.Sprintf(`WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 448)
		INSERT INTO sessions (id, user_id, salt, generation, hash, rotated_at, device_name, client, address, kind, created_at, last_seen, expires_at, revoked_at, password_id)
		SELECT i, user_id, salt, 0, CAST(CAST(i AS TEXT) AS BYTEA), '[]', '', '', '', kind, created_at, last_seen, expires_at, revoked_at, %d FROM n, sessions WHERE id = %d`, p.ID, idle.ID))
	tc.passwordLogin(t, "p", "")
	_, err := tc.Apps().LogIn(ctx, []byte("p"), tc.appSession(""))
	wantErr(t, err, teleplay.ErrUnavailable, "rate_limited")
	tc.appLogin(t, tc.a, 0, "")
	tc.clock.advance(24 * time.Hour)
	tc.passwordLogin(t, "p", "")
}

func testAppProfiles(t *testing.T, tc *testCatalog) {
	ctx, profiles := t.Context(), tc.Profiles()
	setAge := func(id int32, age *int) {
		must(profiles.Change(ctx, tc.a, id, teleplay.ProfileChange{MaxAge: &age}))(t)
	}
	approved := func(profile int32) int32 {
		return must(tc.Apps().Approve(ctx, tc.askedAppCode(t, tc.a).ID, tc.a, profile))(t).ID
	}
	foreign := must(profiles.Add(ctx, teleplay.Profile{User: tc.b, Name: "Tom"}))(t).ID
	_, err := tc.Apps().AddPassword(ctx, teleplay.AppPassword{User: tc.a, Name: "x", Profile: foreign}, []byte("x"))
	wantErr(t, err, teleplay.ErrNotFound, "")

	mia := must(profiles.Add(ctx, teleplay.Profile{User: tc.a, Name: "Mia"}))(t).ID
	own, before, code := tc.watchPassword(t, "own", 0), tc.watchPassword(t, "mia", mia), approved(mia)
	login := tc.passwordLogin(t, "mia", "tv")
	setAge(mia, new(6))
	after, now := must(tc.AppPassword(ctx, []byte("mia")))(t), must(tc.Apps().ByDevice(ctx, login.Device))(t)
	equal(t, []any{after.Profile, after.Child, tc.isRevoked(t, -before.ID), tc.isRevoked(t, -after.ID)}, []any{mia, true, true, false})
	equal(t, []any{now.ID, now.Child, tc.isRevoked(t, login.ID), tc.isRevoked(t, now.TokenID)}, []any{login.ID, true, true, false})
	equal(t, must(tc.SpendCode(ctx, code, tc.appSession("")))(t).Child, true)
	ok(t, tc.DropAppPassword(ctx, tc.a, after.ID))
	equal(t, tc.hasDevice(t, login), []bool{false})

	for i, c := range []struct {
		age    *int
		delete bool
	}{{new(6), false}, {new(6), true}, {nil, true}} {
		name := fmt.Sprint("profile ", i)
		id := must(profiles.Add(ctx, teleplay.Profile{User: tc.a, Name: name, MaxAge: c.age}))(t).ID
		password, code := tc.watchPassword(t, name, id), approved(id)
		logins := []teleplay.Session{tc.passwordLogin(t, name, ""), tc.appLogin(t, tc.a, id, "")}
		must(profiles.Change(ctx, tc.a, id, teleplay.ProfileChange{Name: new("renamed")}))(t)
		equal(t, tc.hasDevice(t, logins...), []bool{true, true})
		if c.delete {
			ok(t, profiles.Delete(ctx, tc.a, id))
		} else {
			setAge(id, nil)
		}
		_, err := tc.AppPassword(ctx, []byte(name))
		wantErr(t, err, teleplay.ErrNotFound, "")
		_, err = tc.SpendCode(ctx, code, tc.appSession(""))
		wantErr(t, err, teleplay.ErrConflict, "code_expired")
		equal(t, append(tc.hasDevice(t, logins...), tc.isRevoked(t, -password.ID)), []bool{false, false, true})
	}
	equal(t, must(tc.AppPasswords(ctx, tc.a))(t), []teleplay.AppPassword{own})
}

func testOpenedFiles(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	isOpen := func(session, file int32) bool { return !must(tc.Apps().OpenUntil(ctx, session, file))(t).IsZero() }
	until := tc.clock.Now().Add(time.Hour)
	ok(t, tc.Apps().Open(ctx, 1, []int32{7, 7, 8}, until))
	ok(t, tc.Apps().Open(ctx, 2, []int32{7}, until))
	ok(t, tc.Close())
	tc.open(t)
	equal(t, must(tc.Apps().OpenUntil(ctx, 1, 7))(t), until)
	equal(t, isOpen(2, 8), false)

	many := []int32{8}
	for i := range int32(1500) {
		many = append(many, 100+i)
	}
	ok(t, tc.Apps().Open(ctx, 1, many, until.Add(time.Hour)))
	equal(t, []bool{isOpen(1, 7), isOpen(1, 8), isOpen(1, 1098), isOpen(1, 1099), isOpen(2, 7)}, []bool{false, true, true, false, true})
	tc.clock.advance(90 * time.Minute)
	ok(t, tc.SweepCodes(ctx))
	equal(t, []bool{isOpen(1, 8), isOpen(2, 7)}, []bool{true, false})
}

func testRestoredApps(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	child := must(tc.Profiles().Add(ctx, teleplay.Profile{User: tc.a, Name: "Mia", MaxAge: new(6)}))(t).ID
	tc.watchPassword(t, "mia", child)
	login := tc.passwordLogin(t, "mia", "tv")
	ok(t, tc.Apps().Open(ctx, login.ID, []int32{7}, tc.clock.Now().Add(24*time.Hour)))
	tc.backUp(t)()

	_, err := tc.Apps().ByToken(ctx, login.Hash)
	wantErr(t, err, teleplay.ErrNotFound, "")
	equal(t, must(tc.Apps().OpenUntil(ctx, login.ID, 7))(t), time.Time{})
	again := tc.passwordLogin(t, "mia", "tv")
	equal(t, []any{again.Profile, again.Child, again.Device == login.Device}, []any{child, true, false})
	equal(t, tc.hasDevice(t, login), []bool{false})
}
