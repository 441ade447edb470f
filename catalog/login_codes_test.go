package catalog_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

func (tc *testCatalog) device(name string) teleplay.LoginCode {
	return teleplay.LoginCode{Kind: teleplay.DeviceCode, DeviceHash: []byte(name), Address: "203.0.113.7", UserAgent: "ua",
		DeviceName: name, Client: "web", Match: 47, Expires: tc.clock.Now().Add(10 * time.Minute), Scope: teleplay.ScopeUpload}
}

func (tc *testCatalog) bare() teleplay.LoginCode {
	return teleplay.LoginCode{Kind: teleplay.BareCode, Address: "203.0.113.7", UserAgent: "old app", Expires: tc.clock.Now().Add(5 * time.Minute)}
}

func (tc *testCatalog) session() teleplay.Session {
	return teleplay.Session{Salt: []byte("salt"), Generation: 1, Hash: []byte("h1"), Expires: tc.clock.Now().Add(90 * 24 * time.Hour)}
}

func testCodes(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	c := must(tc.AddCode(ctx, tc.device("TV")))(t)
	want := tc.device("TV")
	want.ID, want.Code, want.State = c.ID, c.Code, teleplay.CodeWaiting
	equal(t, c, want)
	if len(c.Code) != 6 {
		t.Fatalf("code %q does not have six digits", c.Code)
	}
	poll := teleplay.CodeClaim{DeviceHash: []byte("TV")}
	equal(t, must(tc.Code(ctx, poll))(t), want)

	_, err := tc.SpendCode(ctx, c.ID, tc.session())
	wantErr(t, err, teleplay.ErrConflict, "authorization_pending")
	_, err = tc.AnswerCode(ctx, c.ID, tc.a, 47) // the user has not sent the login code to the bot yet
	wantErr(t, err, teleplay.ErrNotFound, "")

	want.State, want.User = teleplay.CodeAsked, tc.a
	equal(t, must(tc.ClaimCode(ctx, c.Code, tc.a))(t), want)
	equal(t, must(tc.ClaimCode(ctx, c.Code, tc.a))(t), want)
	_, err = tc.ClaimCode(ctx, c.Code, tc.b)
	wantErr(t, err, teleplay.ErrNotFound, "")
	_, err = tc.AnswerCode(ctx, c.ID, tc.b, 47)
	wantErr(t, err, teleplay.ErrNotFound, "")

	want.State = teleplay.CodeApproved
	equal(t, must(tc.AnswerCode(ctx, c.ID, tc.a, 47))(t), want)
	equal(t, must(tc.AnswerCode(ctx, c.ID, tc.a, 47))(t), want)
	equal(t, must(tc.AnswerCode(ctx, c.ID, tc.a, 12))(t), want)
	equal(t, must(tc.Code(ctx, poll))(t), want)

	s := must(tc.SpendCode(ctx, c.ID, tc.session()))(t)
	wantS := tc.session()
	wantS.ID, wantS.User, wantS.Kind, wantS.DeviceName, wantS.Client, wantS.Address = s.ID, tc.a, teleplay.DeviceCode, "TV", "web", "203.0.113.7"
	wantS.Created, wantS.LastSeen, wantS.Scope = tc.clock.Now(), tc.clock.Now(), teleplay.ScopeUpload
	equal(t, s, wantS)
	equal(t, must(tc.Session(ctx, s.ID))(t), wantS)
	_, err = tc.SpendCode(ctx, c.ID, tc.session())
	wantErr(t, err, teleplay.ErrConflict, "code_expired")
	_, err = tc.SpendCode(ctx, 77, tc.session())
	wantErr(t, err, teleplay.ErrConflict, "code_expired")
	equal(t, must(tc.Code(ctx, poll))(t).State, teleplay.CodeSpent)
	_, err = tc.ClaimCode(ctx, c.Code, tc.a)
	wantErr(t, err, teleplay.ErrNotFound, "code_expired")

	// A login code is marked as from a known place if the user has logged in from its address
	// before.
	c = must(tc.AddCode(ctx, tc.device("TV 2")))(t)
	equal(t, must(tc.ClaimCode(ctx, c.Code, tc.a))(t).KnownPlace, true)
	c = must(tc.AddCode(ctx, tc.device("TV 3")))(t)
	equal(t, must(tc.ClaimCode(ctx, c.Code, tc.b))(t).KnownPlace, false)

	// The login code of an old app is only found with the address and User-Agent that requested it.
	c = must(tc.AddCode(ctx, tc.bare()))(t)
	equal(t, must(tc.Code(ctx, teleplay.CodeClaim{Code: c.Code, Address: c.Address, UserAgent: c.UserAgent}))(t), c)
	device := must(tc.AddCode(ctx, tc.device("TV 4")))(t)
	for _, elsewhere := range []teleplay.CodeClaim{
		{}, {Code: c.Code}, {Code: c.Code, Address: c.Address}, {Code: c.Code, Address: "203.0.113.8", UserAgent: c.UserAgent},
		{DeviceHash: []byte("no such")}, {DeviceHash: []byte{}}, {Code: device.Code, Address: device.Address, UserAgent: device.UserAgent},
	} {
		_, err := tc.Code(ctx, elsewhere)
		wantErr(t, err, teleplay.ErrNotFound, "")
	}
}

func testCodeAnswers(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	for name, c := range map[string]struct {
		code   teleplay.LoginCode
		answer []int
		want   teleplay.CodeState
	}{
		"right number":                     {tc.device("1"), []int{47}, teleplay.CodeApproved},
		"wrong number":                     {tc.device("2"), []int{12}, teleplay.CodeRefused},
		"0 does not confirm a device code": {tc.device("3"), []int{0}, teleplay.CodeRefused},
		"not me":                           {tc.device("4"), []int{-1}, teleplay.CodeRefused},
		"a refused code stays refused":     {tc.device("5"), []int{12, 47}, teleplay.CodeRefused},
		"cancelled after the confirmation": {tc.device("6"), []int{47, -1}, teleplay.CodeRefused},
		"confirmed bare code":              {tc.bare(), []int{0}, teleplay.CodeApproved},
		"refused bare code":                {tc.bare(), []int{-1}, teleplay.CodeRefused},
		"number for a bare code":           {tc.bare(), []int{47}, teleplay.CodeRefused},
	} {
		tc.clock.advance(10 * time.Minute) // after ten minutes, the logins that the user has refused no longer block new login codes
		c.code.Address, c.code.Expires = name, tc.clock.Now().Add(time.Minute)
		code := must(tc.AddCode(ctx, c.code))(t)
		must(tc.ClaimCode(ctx, code.Code, tc.a))(t)
		for _, a := range c.answer {
			code = must(tc.AnswerCode(ctx, code.ID, tc.a, a))(t)
		}
		if code.State != c.want {
			t.Errorf("%s: after the answers, the login code has the state %s, want %s", name, code.State, c.want)
		}
		if c.want == teleplay.CodeRefused {
			_, err := tc.SpendCode(ctx, code.ID, tc.session())
			wantErr(t, err, teleplay.ErrConflict, "access_denied")
		}
	}
}

func testCodeLimits(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	var codes []teleplay.LoginCode
	for i := range 11 {
		codes = append(codes, must(tc.AddCode(ctx, tc.device(fmt.Sprint(i))))(t))
		tc.clock.advance(time.Second)
	}
	state := func(i int) teleplay.CodeState {
		return must(tc.Code(ctx, teleplay.CodeClaim{DeviceHash: codes[i].DeviceHash}))(t).State
	}
	equal(t, []teleplay.CodeState{state(0), state(1), state(10)}, []teleplay.CodeState{teleplay.CodeExpired, teleplay.CodeWaiting, teleplay.CodeWaiting})
	_, err := tc.ClaimCode(ctx, codes[0].Code, tc.a)
	wantErr(t, err, teleplay.ErrNotFound, "code_expired")

	seen := map[string]bool{}
	for i := range 90 {
		c := tc.device(fmt.Sprint("other ", i))
		c.Address = fmt.Sprint("address ", i)
		seen[must(tc.AddCode(ctx, c))(t).Code] = true
	}
	for _, c := range codes[1:] {
		seen[c.Code] = true
	}
	equal(t, len(seen), 100)
	late := tc.device("late")
	late.Address = "late"
	must(tc.AddCode(ctx, late))(t)
	equal(t, []teleplay.CodeState{state(1), state(2)}, []teleplay.CodeState{teleplay.CodeExpired, teleplay.CodeWaiting}) // 100 login codes were active, so the new one has ended the oldest code of the IP address that had the most

	// A login code expires on time, even if SweepCodes did not run.
	asked := must(tc.ClaimCode(ctx, codes[10].Code, tc.a))(t)
	tc.clock.advance(10 * time.Minute)
	equal(t, state(10), teleplay.CodeExpired)
	_, err = tc.AnswerCode(ctx, asked.ID, tc.a, 47)
	wantErr(t, err, teleplay.ErrNotFound, "code_expired")
	_, err = tc.ClaimCode(ctx, codes[9].Code, tc.a)
	wantErr(t, err, teleplay.ErrNotFound, "code_expired")

	ok(t, tc.SweepCodes(ctx))
	equal(t, state(10), teleplay.CodeExpired)
	tc.clock.advance(10 * time.Minute)
	ok(t, tc.SweepCodes(ctx))
	_, err = tc.Code(ctx, teleplay.CodeClaim{DeviceHash: codes[10].DeviceHash})
	wantErr(t, err, teleplay.ErrNotFound, "")
}

// testCodeRefused checks that after one refused login the user can still log in. After a second one
// within ten minutes, ClaimCode accepts no codes from this user for a while. Another user can still
// log in from the same IP address.
func testCodeRefused(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	n := 0
	claim := func(user int32) (teleplay.LoginCode, error) {
		n++
		return tc.ClaimCode(ctx, must(tc.AddCode(ctx, tc.device(fmt.Sprint(n))))(t).Code, user)
	}
	for _, answer := range []int{12, -1} {
		code := must(claim(tc.a))(t)
		must(tc.AnswerCode(ctx, code.ID, tc.a, answer))(t)
		tc.clock.advance(time.Minute)
	}
	ok(t, tc.SweepCodes(ctx))
	_, err := claim(tc.a)
	wantErr(t, err, teleplay.ErrUnavailable, "rate_limited")
	var e *teleplay.Error
	if errors.As(err, &e); e.Retry != 8*time.Minute || !strings.Contains(e.Detail, "/web") {
		t.Errorf("the error says to try again after %v and has the text %q, want 8m and a text with /web", e.Retry, e.Detail)
	}
	must(claim(tc.b))(t)
	tc.clock.advance(8 * time.Minute)
	must(claim(tc.a))(t)
}

// testCodeFlood requests 300 login codes from 30 IP addresses. This must not end the login code of
// another address, a code that a user was asked about, or a code that the bot has created.
func testCodeFlood(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	fromBot := must(tc.AddBotCode(ctx, tc.a))(t)
	asked := must(tc.AddCode(ctx, tc.device("asked")))(t)
	must(tc.ClaimCode(ctx, asked.Code, tc.a))(t)
	waiting := tc.device("waiting")
	waiting.Address = "home"
	waiting = must(tc.AddCode(ctx, waiting))(t)
	for i := range 300 {
		c := tc.device(fmt.Sprint("flood ", i))
		c.Address = fmt.Sprint("address ", i%30)
		must(tc.AddCode(ctx, c))(t)
	}
	must(tc.ClaimCode(ctx, waiting.Code, tc.b))(t)
	must(tc.AnswerCode(ctx, asked.ID, tc.a, 47))(t)
	if typed := must(tc.EnterCode(ctx, teleplay.CodeClaim{Code: fromBot.Code, Address: "tv"}, "TV"))(t); !typed {
		t.Error("EnterCode refused a login code from the bot after many other codes were requested, want that the code still works")
	}
}
