package api_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestLeaderDoesNotStartWithoutAllParts(t *testing.T) {
	srv := newTestServer(t)
	parts := apitest.LeaderParts(t, srv.DB)
	parts.Opened, parts.Mover, parts.Receiver, parts.Keeper = nil, nil, (*receiver.Receiver)(nil), nil
	_, err := srv.API.Lead(t.Context(), parts)
	if want := "apiparts.Parts lacks Opened, Receiver, Mover, Keeper"; err == nil || err.Error() != want {
		t.Errorf("got the error %v, want %s", err, want)
	}
}
