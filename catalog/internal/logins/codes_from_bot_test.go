package logins_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestBotCodes(t *testing.T) { catalogtest.Run(t, testBotCodes) }

func testBotCodes(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	device := func(code, address string) teleplay.CodeClaim {
		return teleplay.CodeClaim{Code: code, Address: address, UserAgent: "old app"}
	}
	first := check.Must(tc.AddBotCode(ctx, tc.A))(t)
	c := check.Must(tc.AddBotCode(ctx, tc.A))(t)
	// a new login code from the bot ends the user's earlier one
	check.Equal(t, check.Must(tc.EnterCode(ctx, device(first.Code, "203.0.113.7"), "TV"))(t), false)

	// Until the bot's login code was typed on a device, AnswerCode and ClaimCode do not accept the
	// code.
	_, err := tc.AnswerCode(ctx, c.ID, tc.A, 0)
	check.Error(t, err, teleplay.ErrNotFound, "")
	_, err = tc.ClaimCode(ctx, c.Code, tc.A)
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.Equal(t, len(check.Must(tc.TypedCodes(ctx, 10))(t)), 0)

	check.Equal(t, check.Must(tc.EnterCode(ctx, device(c.Code, "203.0.113.7"), "TV"))(t), true)
	check.Equal(t, check.Must(tc.EnterCode(ctx, device(c.Code, "198.51.100.1"), "Thief"))(t), false)
	_, err = tc.Code(ctx, device(c.Code, "198.51.100.1"))
	check.Error(t, err, teleplay.ErrNotFound, "")
	want := teleplay.LoginCode{ID: c.ID, Code: c.Code, Kind: teleplay.BareCode, Address: "203.0.113.7", UserAgent: "old app", DeviceName: "TV",
		User: tc.A, State: teleplay.CodeWaiting, Expires: tc.Clock.Now().Add(2 * time.Minute), Scope: teleplay.ScopeAll}
	check.Equal(t, check.Must(tc.TypedCodes(ctx, 10))(t), []teleplay.Typed{{LoginCode: want, Chat: 1001}})
	_, err = tc.SpendCode(ctx, c.ID, tc.SampleSession())
	check.Error(t, err, teleplay.ErrConflict, "authorization_pending")

	want.State = teleplay.CodeAsked
	check.Equal(t, check.Must(tc.ClaimCode(ctx, c.Code, tc.A))(t), want)
	check.Equal(t, len(check.Must(tc.TypedCodes(ctx, 10))(t)), 0)
	_, err = tc.AnswerCode(ctx, c.ID, tc.B, 0)
	check.Error(t, err, teleplay.ErrNotFound, "")
	check.Must(tc.AnswerCode(ctx, c.ID, tc.A, 0))(t)
	check.Equal(t, check.Must(tc.SpendCode(ctx, c.ID, tc.SampleSession()))(t).User, tc.A)

	// If nobody types a login code of the bot on a device, the code expires after two minutes. If
	// the user has logged in from the device's address before, the code is marked as from a known
	// place.
	c = check.Must(tc.AddBotCode(ctx, tc.A))(t)
	tc.Clock.Advance(2 * time.Minute)
	check.Equal(t, check.Must(tc.EnterCode(ctx, device(c.Code, "203.0.113.7"), "TV"))(t), false)
	c = check.Must(tc.AddBotCode(ctx, tc.A))(t)
	check.Equal(t, check.Must(tc.EnterCode(ctx, device(c.Code, "203.0.113.7"), "TV"))(t), true)
	check.Equal(t, check.Must(tc.TypedCodes(ctx, 10))(t)[0].KnownPlace, true)
}
