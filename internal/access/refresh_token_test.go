package access_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The context of a request ends when its node stops leading. The next leader must get the request soon.
func TestRefreshEndsWithItsRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		checker := access.New(access.Options{Settings: access.Settings{Secret: []byte("a secret")}, Now: time.Now})
		db := dbtest.Open(t)
		dbtest.Fail(t, db, "read login session", teleplay.ErrUnavailable)
		accounts, _, err := checker.Lead(t.Context(), db)
		if err != nil {
			t.Fatal(err)
		}
		request, cancel := context.WithTimeout(t.Context(), 1200*time.Millisecond)
		defer cancel()
		start := time.Now()
		if _, err := accounts.Logins.Refresh(request, t.Context(), "tpr1."+checker.Keys().ID()+".1.1.mac"); err == nil ||
			time.Since(start) != 1500*time.Millisecond {
			t.Errorf("the refresh ended with the error %v after %v, want an error at the first attempt after 1.2 s", err, time.Since(start))
		}
	})
}
