package logins_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestCodes(t *testing.T) { catalogtest.Run(t, testCodes) }

func testCodes(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	c := check.Must(tc.AddCode(ctx, tc.DeviceCode("TV")))(t)
	want := tc.DeviceCode("TV")
	want.ID, want.Code, want.State = c.ID, c.Code, teleplay.CodeWaiting
	check.Equal(t, c, want)
	if len(c.Code) != 6 {
		t.Fatalf("code %q does not have six digits", c.Code)
	}
	poll := teleplay.CodeClaim{DeviceHash: []byte("TV")}
	check.Equal(t, check.Must(tc.Code(ctx, poll))(t), want)

	_, err := tc.SpendCode(ctx, c.ID, tc.SampleSession())
	check.Error(t, err, teleplay.ErrConflict, "authorization_pending")
	_, err = tc.AnswerCode(ctx, c.ID, tc.A, 47) // the user has not sent the login code to the bot yet
	check.Error(t, err, teleplay.ErrNotFound, "")

	want.State, want.User = teleplay.CodeAsked, tc.A
	check.Equal(t, check.Must(tc.ClaimCode(ctx, c.Code, tc.A))(t), want)
	check.Equal(t, check.Must(tc.ClaimCode(ctx, c.Code, tc.A))(t), want)
	_, err = tc.ClaimCode(ctx, c.Code, tc.B)
	check.Error(t, err, teleplay.ErrNotFound, "")
	_, err = tc.AnswerCode(ctx, c.ID, tc.B, 47)
	check.Error(t, err, teleplay.ErrNotFound, "")

	want.State = teleplay.CodeApproved
	check.Equal(t, check.Must(tc.AnswerCode(ctx, c.ID, tc.A, 47))(t), want)
	check.Equal(t, check.Must(tc.AnswerCode(ctx, c.ID, tc.A, 47))(t), want)
	check.Equal(t, check.Must(tc.AnswerCode(ctx, c.ID, tc.A, 12))(t), want)
	check.Equal(t, check.Must(tc.Code(ctx, poll))(t), want)

	s := check.Must(tc.SpendCode(ctx, c.ID, tc.SampleSession()))(t)
	wantS := tc.SampleSession()
	wantS.ID, wantS.User, wantS.Kind, wantS.DeviceName, wantS.Client, wantS.Address = s.ID, tc.A, teleplay.DeviceCode, "TV", "web", "203.0.113.7"
	wantS.Created, wantS.LastSeen, wantS.Scope = tc.Clock.Now(), tc.Clock.Now(), teleplay.ScopeUpload
	check.Equal(t, s, wantS)
	check.Equal(t, check.Must(tc.Session(ctx, s.ID))(t), wantS)
	_, err = tc.SpendCode(ctx, c.ID, tc.SampleSession())
	check.Error(t, err, teleplay.ErrConflict, "code_expired")
	_, err = tc.SpendCode(ctx, 77, tc.SampleSession())
	check.Error(t, err, teleplay.ErrConflict, "code_expired")
	check.Equal(t, check.Must(tc.Code(ctx, poll))(t).State, teleplay.CodeSpent)
	_, err = tc.ClaimCode(ctx, c.Code, tc.A)
	check.Error(t, err, teleplay.ErrNotFound, "code_expired")

	// A login code is marked as from a known place if the user has logged in from its address
	// before.
	c = check.Must(tc.AddCode(ctx, tc.DeviceCode("TV 2")))(t)
	check.Equal(t, check.Must(tc.ClaimCode(ctx, c.Code, tc.A))(t).KnownPlace, true)
	c = check.Must(tc.AddCode(ctx, tc.DeviceCode("TV 3")))(t)
	check.Equal(t, check.Must(tc.ClaimCode(ctx, c.Code, tc.B))(t).KnownPlace, false)

	// The login code of an old app is only found with the address and User-Agent that requested it.
	c = check.Must(tc.AddCode(ctx, tc.BareCode()))(t)
	check.Equal(t, check.Must(tc.Code(ctx, teleplay.CodeClaim{Code: c.Code, Address: c.Address, UserAgent: c.UserAgent}))(t), c)
	device := check.Must(tc.AddCode(ctx, tc.DeviceCode("TV 4")))(t)
	for _, elsewhere := range []teleplay.CodeClaim{
		{}, {Code: c.Code}, {Code: c.Code, Address: c.Address}, {Code: c.Code, Address: "203.0.113.8", UserAgent: c.UserAgent},
		{DeviceHash: []byte("no such")}, {DeviceHash: []byte{}}, {Code: device.Code, Address: device.Address, UserAgent: device.UserAgent},
	} {
		_, err := tc.Code(ctx, elsewhere)
		check.Error(t, err, teleplay.ErrNotFound, "")
	}
}

func TestCodeAnswers(t *testing.T) { catalogtest.Run(t, testCodeAnswers) }

func testCodeAnswers(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	for name, c := range map[string]struct {
		code   teleplay.LoginCode
		answer []int
		want   teleplay.CodeState
	}{
		"right number":                     {tc.DeviceCode("1"), []int{47}, teleplay.CodeApproved},
		"wrong number":                     {tc.DeviceCode("2"), []int{12}, teleplay.CodeRefused},
		"0 does not confirm a device code": {tc.DeviceCode("3"), []int{0}, teleplay.CodeRefused},
		"not me":                           {tc.DeviceCode("4"), []int{-1}, teleplay.CodeRefused},
		"a refused code stays refused":     {tc.DeviceCode("5"), []int{12, 47}, teleplay.CodeRefused},
		"cancelled after the confirmation": {tc.DeviceCode("6"), []int{47, -1}, teleplay.CodeRefused},
		"confirmed bare code":              {tc.BareCode(), []int{0}, teleplay.CodeApproved},
		"refused bare code":                {tc.BareCode(), []int{-1}, teleplay.CodeRefused},
		"number for a bare code":           {tc.BareCode(), []int{47}, teleplay.CodeRefused},
	} {
		tc.Clock.Advance(10 * time.Minute) // after ten minutes, the logins that the user has refused no longer block new login codes
		c.code.Address, c.code.Expires = name, tc.Clock.Now().Add(time.Minute)
		code := check.Must(tc.AddCode(ctx, c.code))(t)
		check.Must(tc.ClaimCode(ctx, code.Code, tc.A))(t)
		for _, a := range c.answer {
			code = check.Must(tc.AnswerCode(ctx, code.ID, tc.A, a))(t)
		}
		if code.State != c.want {
			t.Errorf("%s: after the answers, the login code has the state %s, want %s", name, code.State, c.want)
		}
		if c.want == teleplay.CodeRefused {
			_, err := tc.SpendCode(ctx, code.ID, tc.SampleSession())
			check.Error(t, err, teleplay.ErrConflict, "access_denied")
		}
	}
}

func TestCodeLimits(t *testing.T) { catalogtest.Run(t, testCodeLimits) }

func testCodeLimits(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	var codes []teleplay.LoginCode
	for i := range 11 {
		codes = append(codes, check.Must(tc.AddCode(ctx, tc.DeviceCode(fmt.Sprint(i))))(t))
		tc.Clock.Advance(time.Second)
	}
	state := func(i int) teleplay.CodeState {
		return check.Must(tc.Code(ctx, teleplay.CodeClaim{DeviceHash: codes[i].DeviceHash}))(t).State
	}
	check.Equal(t, []teleplay.CodeState{state(0), state(1), state(10)}, []teleplay.CodeState{teleplay.CodeExpired, teleplay.CodeWaiting, teleplay.CodeWaiting})
	_, err := tc.ClaimCode(ctx, codes[0].Code, tc.A)
	check.Error(t, err, teleplay.ErrNotFound, "code_expired")

	seen := map[string]bool{}
	for i := range 90 {
		c := tc.DeviceCode(fmt.Sprint("other ", i))
		c.Address = fmt.Sprint("address ", i)
		seen[check.Must(tc.AddCode(ctx, c))(t).Code] = true
	}
	for _, c := range codes[1:] {
		seen[c.Code] = true
	}
	check.Equal(t, len(seen), 100)
	late := tc.DeviceCode("late")
	late.Address = "late"
	check.Must(tc.AddCode(ctx, late))(t)
	// 100 login codes were active, so the new one has ended the oldest code of the IP address that had the most
	check.Equal(t, []teleplay.CodeState{state(1), state(2)}, []teleplay.CodeState{teleplay.CodeExpired, teleplay.CodeWaiting})

	// A login code expires on time, even if SweepCodes did not run.
	asked := check.Must(tc.ClaimCode(ctx, codes[10].Code, tc.A))(t)
	tc.Clock.Advance(10 * time.Minute)
	check.Equal(t, state(10), teleplay.CodeExpired)
	_, err = tc.AnswerCode(ctx, asked.ID, tc.A, 47)
	check.Error(t, err, teleplay.ErrNotFound, "code_expired")
	_, err = tc.ClaimCode(ctx, codes[9].Code, tc.A)
	check.Error(t, err, teleplay.ErrNotFound, "code_expired")

	check.OK(t, tc.SweepCodes(ctx))
	check.Equal(t, state(10), teleplay.CodeExpired)
	tc.Clock.Advance(10 * time.Minute)
	check.OK(t, tc.SweepCodes(ctx))
	_, err = tc.Code(ctx, teleplay.CodeClaim{DeviceHash: codes[10].DeviceHash})
	check.Error(t, err, teleplay.ErrNotFound, "")
}

// TestCodeRefused checks that after one refused login the user can still log in. After a second one
// within ten minutes, ClaimCode accepts no codes from this user for a while. Another user can still
// log in from the same IP address.
func TestCodeRefused(t *testing.T) { catalogtest.Run(t, testCodeRefused) }

func testCodeRefused(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	n := 0
	claim := func(user int32) (teleplay.LoginCode, error) {
		n++
		return tc.ClaimCode(ctx, check.Must(tc.AddCode(ctx, tc.DeviceCode(fmt.Sprint(n))))(t).Code, user)
	}
	for _, answer := range []int{12, -1} {
		code := check.Must(claim(tc.A))(t)
		check.Must(tc.AnswerCode(ctx, code.ID, tc.A, answer))(t)
		tc.Clock.Advance(time.Minute)
	}
	check.OK(t, tc.SweepCodes(ctx))
	_, err := claim(tc.A)
	check.Error(t, err, teleplay.ErrUnavailable, "rate_limited")
	var e *teleplay.Error
	if errors.As(err, &e); e.Retry != 8*time.Minute || !strings.Contains(e.Detail, "/web") {
		t.Errorf("the error says to try again after %v and has the text %q, want 8m and a text with /web", e.Retry, e.Detail)
	}
	check.Must(claim(tc.B))(t)
	tc.Clock.Advance(8 * time.Minute)
	check.Must(claim(tc.A))(t)
}

// TestCodeFlood requests 300 login codes from 30 IP addresses. This must not end the login code of
// another address, a code that a user was asked about, or a code that the bot has created.
func TestCodeFlood(t *testing.T) { catalogtest.Run(t, testCodeFlood) }

func testCodeFlood(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	fromBot := check.Must(tc.AddBotCode(ctx, tc.A))(t)
	asked := check.Must(tc.AddCode(ctx, tc.DeviceCode("asked")))(t)
	check.Must(tc.ClaimCode(ctx, asked.Code, tc.A))(t)
	waiting := tc.DeviceCode("waiting")
	waiting.Address = "home"
	waiting = check.Must(tc.AddCode(ctx, waiting))(t)
	for i := range 300 {
		c := tc.DeviceCode(fmt.Sprint("flood ", i))
		c.Address = fmt.Sprint("address ", i%30)
		check.Must(tc.AddCode(ctx, c))(t)
	}
	check.Must(tc.ClaimCode(ctx, waiting.Code, tc.B))(t)
	check.Must(tc.AnswerCode(ctx, asked.ID, tc.A, 47))(t)
	if typed := check.Must(tc.EnterCode(ctx, teleplay.CodeClaim{Code: fromBot.Code, Address: "tv"}, "TV"))(t); !typed {
		t.Error("EnterCode refused a login code from the bot after many other codes were requested, want that the code still works")
	}
}
