package access_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// offlineCatalog has empty access lists, and cannot read login sessions.
type offlineCatalog struct{ access.Catalog }

func (offlineCatalog) Revoked(context.Context, time.Time) ([]teleplay.Session, error) {
	return nil, nil
}
func (offlineCatalog) JoinRequests(context.Context) ([]teleplay.JoinRequest, error) { return nil, nil }

func (offlineCatalog) Session(context.Context, int32) (teleplay.Session, error) {
	return teleplay.Session{}, teleplay.ErrUnavailable
}

// noLocks is a library without locked logins.
type noLocks struct{ access.ProfileStore }

func (noLocks) Locks(context.Context) (map[int32]bool, error) { return nil, nil }

// The context of a request ends when its node stops leading. The next leader must get the request soon.
func TestRefreshEndsWithItsRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		checker := access.New(access.Options{Settings: access.Settings{Secret: []byte("a secret")}, Now: time.Now})
		accounts, _, err := checker.Lead(t.Context(), offlineCatalog{}, noLocks{}, nil)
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
