// Package check ends a test at an error or a wrong value.
package check

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// OK ends the test if there is an error.
func OK(t testing.TB, err error) {
	if err != nil {
		t.Helper()
		t.Fatal(err)
	}
}

// Must is used as Must(f())(t). That returns the value of f, or ends the test if f fails.
func Must[T any](v T, err error) func(testing.TB) T {
	return func(t testing.TB) T {
		if err != nil {
			t.Helper()
			t.Fatal(err)
		}
		return v
	}
}

// Equal ends the test if the values differ, and prints the difference.
func Equal(t testing.TB, got, want any) {
	if diff := cmp.Diff(want, got); diff != "" {
		t.Helper()
		t.Fatalf("the value is wrong; lines with - are expected, lines with + were found:\n%s", diff)
	}
}

// Error ends the test unless err is a *teleplay.Error with this kind and code, and with a message for people.
func Error(t testing.TB, err, kind error, code string) {
	var e *teleplay.Error
	if !errors.Is(err, kind) || !errors.As(err, &e) || e.Code != code || e.Detail == "" {
		t.Helper()
		t.Fatalf("the call returned the error %v (details: %+v), want an error of kind (%v) with the code %q and a message for people", err, e, kind, code)
	}
}
