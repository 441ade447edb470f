package catalog_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

func testBotCodes(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	device := func(code, address string) teleplay.CodeClaim {
		return teleplay.CodeClaim{Code: code, Address: address, UserAgent: "old app"}
	}
	first := must(tc.AddBotCode(ctx, tc.a))(t)
	c := must(tc.AddBotCode(ctx, tc.a))(t)
	equal(t, must(tc.EnterCode(ctx, device(first.Code, "203.0.113.7"), "TV"))(t), false) // a new login code from the bot ends the user's earlier one

	// Until the bot's login code was typed on a device, AnswerCode and ClaimCode do not accept the
	// code.
	_, err := tc.AnswerCode(ctx, c.ID, tc.a, 0)
	wantErr(t, err, teleplay.ErrNotFound, "")
	_, err = tc.ClaimCode(ctx, c.Code, tc.a)
	wantErr(t, err, teleplay.ErrNotFound, "")
	equal(t, len(must(tc.TypedCodes(ctx, 10))(t)), 0)

	equal(t, must(tc.EnterCode(ctx, device(c.Code, "203.0.113.7"), "TV"))(t), true)
	equal(t, must(tc.EnterCode(ctx, device(c.Code, "198.51.100.1"), "Thief"))(t), false)
	_, err = tc.Code(ctx, device(c.Code, "198.51.100.1"))
	wantErr(t, err, teleplay.ErrNotFound, "")
	want := teleplay.LoginCode{ID: c.ID, Code: c.Code, Kind: teleplay.BareCode, Address: "203.0.113.7", UserAgent: "old app", DeviceName: "TV",
		User: tc.a, State: teleplay.CodeWaiting, Expires: tc.clock.Now().Add(2 * time.Minute), Scope: teleplay.ScopeAll}
	equal(t, must(tc.TypedCodes(ctx, 10))(t), []teleplay.Typed{{LoginCode: want, Chat: 1001}})
	_, err = tc.SpendCode(ctx, c.ID, tc.session())
	wantErr(t, err, teleplay.ErrConflict, "authorization_pending")

	want.State = teleplay.CodeAsked
	equal(t, must(tc.ClaimCode(ctx, c.Code, tc.a))(t), want)
	equal(t, len(must(tc.TypedCodes(ctx, 10))(t)), 0)
	_, err = tc.AnswerCode(ctx, c.ID, tc.b, 0)
	wantErr(t, err, teleplay.ErrNotFound, "")
	must(tc.AnswerCode(ctx, c.ID, tc.a, 0))(t)
	equal(t, must(tc.SpendCode(ctx, c.ID, tc.session()))(t).User, tc.a)

	// If nobody types a login code of the bot on a device, the code expires after two minutes. If
	// the user has logged in from the device's address before, the code is marked as from a known
	// place.
	c = must(tc.AddBotCode(ctx, tc.a))(t)
	tc.clock.advance(2 * time.Minute)
	equal(t, must(tc.EnterCode(ctx, device(c.Code, "203.0.113.7"), "TV"))(t), false)
	c = must(tc.AddBotCode(ctx, tc.a))(t)
	equal(t, must(tc.EnterCode(ctx, device(c.Code, "203.0.113.7"), "TV"))(t), true)
	equal(t, must(tc.TypedCodes(ctx, 10))(t)[0].KnownPlace, true)
}
