package logins_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestSessionProfiles(t *testing.T) { catalogtest.Run(t, testSessionProfiles) }

func testSessionProfiles(t *testing.T, tc *catalogtest.Catalog) {
	ctx, profiles := t.Context(), tc.Profiles
	child := check.Must(profiles.Add(ctx, teleplay.Profile{User: tc.A, Name: "Mia", MaxAge: new(6)}))(t)
	foreign := check.Must(profiles.Add(ctx, teleplay.Profile{User: tc.B, Name: "Tom"}))(t)
	checkEnded := func(want ...int32) {
		t.Helper()
		var got []int32
		for _, s := range check.Must(tc.Revoked(ctx, time.Time{}))(t) {
			got = append(got, s.ID)
		}
		check.Equal(t, slices.Compact(slices.Sorted(slices.Values(got))), slices.Sorted(slices.Values(want)))
	}
	first := tc.LogIn(t, tc.A)
	if _, err := profiles.Switch(ctx, first, foreign.ID); !errors.Is(err, teleplay.ErrNotFound) {
		t.Errorf("a switch to the profile of another user gives the error %v", err)
	}
	second := check.Must(profiles.Switch(ctx, first, child.ID))(t)
	check.Equal(t, check.Must(tc.Session(ctx, first.ID))(t), second)
	check.Equal(t, []any{second.Profile, second.Child}, []any{child.ID, true})
	checkEnded(first.ID)
	// This request has found that the session is no child's, and so has asked for no PIN.
	if _, err := profiles.Switch(ctx, first, 0); !errors.Is(err, teleplay.ErrDenied) {
		t.Errorf("a switch that began before the last one gives the error %v", err)
	}

	third := check.Must(profiles.Switch(ctx, second, 0))(t)
	checkEnded(first.ID, second.TokenID)
	tc.Clock.Advance(48 * time.Hour)
	check.OK(t, tc.SweepCodes(ctx))
	checkEnded()
	check.OK(t, tc.EndSession(ctx, tc.A, first.ID))
	checkEnded(first.ID, third.TokenID)
	if _, err := profiles.Switch(ctx, third, child.ID); !errors.Is(err, teleplay.ErrDenied) {
		t.Errorf("a switch of an ended session gives the error %v", err)
	}
}

func TestPINs(t *testing.T) { catalogtest.Run(t, testPINs) }

func testPINs(t *testing.T, tc *catalogtest.Catalog) {
	ctx, profiles := t.Context(), tc.Profiles
	guess := func(user int32, wantHash string, wantLeft time.Duration) {
		t.Helper()
		hash, left, err := profiles.CountGuess(ctx, user, func(guesses int) time.Duration { return time.Duration(guesses) * time.Minute })
		check.OK(t, err)
		check.Equal(t, []any{hash, left}, []any{wantHash, wantLeft})
	}
	check.OK(t, profiles.SetPIN(ctx, tc.A, "hash"))
	check.Equal(t, []bool{check.Must(tc.User(ctx, tc.A))(t).HasPIN, check.Must(tc.User(ctx, tc.B))(t).HasPIN}, []bool{true, false})
	guess(tc.A, "hash", 0)
	guess(tc.B, "", 0)
	tc.Clock.Advance(20 * time.Second)
	guess(tc.A, "", 40*time.Second)
	tc.Clock.Advance(40 * time.Second)
	guess(tc.A, "hash", 0)
	guess(tc.A, "", 2*time.Minute)
	check.OK(t, profiles.ForgetGuesses(ctx, tc.A))
	guess(tc.A, "hash", 0)
	check.OK(t, profiles.SetPIN(ctx, tc.A, "new"))
	guess(tc.A, "new", 0)
}
