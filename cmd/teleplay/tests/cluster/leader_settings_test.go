package cluster_test

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestLeaderChangesSettings restarts the leader with other settings while a film plays at another
// node. A new JWT_SECRET must not interrupt the film. A user who is removed from AUTH_USERS must
// lose the running film, and the user's ticket must no longer work.
func TestLeaderChangesSettings(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	settings := proctest.ClusterSettings(seed)
	f := proctest.NewFixtureUnder(t, ":", settings, "--bots=2")
	f.Seed = seed
	other, url := f.JoinNode(fmt.Sprintf("127.0.0.2:%d", freeport.For(t)))
	restart := func(changes ...string) {
		t.Helper()
		f.Node.Kill()
		f.Start(append(settings, changes...)...)
	}
	const size = 200_000_000 // bytes of a film that is larger than what the node and the client can hold in memory
	id := f.SendSynthetic(7, size, 0)
	open := func(ticket string) *http.Response {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url+"/api/stream/"+id+"?ticket="+ticket, nil)
		if err != nil {
			t.Fatal(err)
		}
		if ticket == "" {
			req.Header.Set("Authorization", "Bearer "+f.Token)
		}
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = res.Body.Close() })
		return res
	}
	newTicket := func() string {
		t.Helper()
		var out struct{ Ticket string }
		if err := f.API(t.Context(), http.MethodPost, "/api/files/"+id+"/ticket", nil, &out); err != nil {
			t.Fatal(err)
		}
		return out.Ticket
	}
	old := newTicket()
	film := open(old)

	const nextSecret = "a new secret of at least thirty-two bytes"
	secrets := []string{"JWT_SECRET=" + nextSecret, "JWT_SECRET_PREVIOUS=" + proctest.Secret}
	restart(secrets...)
	wait.Until(t, "the other node reaches the restarted leader", func() bool {
		return httpcall.JSON(t.Context(), http.MethodGet, url+"/api/files", f.Token, nil, nil) == nil
	})
	for name, ticket := range map[string]string{"the login": "", "a ticket of the old secret": old, "a ticket of the new secret": newTicket()} {
		res := open(ticket)
		if _, err := io.CopyN(io.Discard, res.Body, 1<<20); err != nil || res.StatusCode != http.StatusOK {
			t.Errorf("%s after the change of JWT_SECRET: HTTP status %d, %v", name, res.StatusCode, err)
		}
		_ = res.Body.Close()
	}
	if _, err := io.CopyN(io.Discard, film.Body, 20<<20); err != nil {
		t.Errorf("the change of JWT_SECRET has interrupted a film: %v", err)
	}

	restart(append(secrets, "AUTH_USERS=1", "TELEGRAM_API_HASH=another")...)
	wait.Until(t, "the other node refuses the removed user", func() bool {
		res := open(old)
		_ = res.Body.Close()
		return res.StatusCode == http.StatusForbidden
	})
	if n, err := io.Copy(io.Discard, film.Body); err == nil {
		t.Errorf("the film of the removed user continued for %d bytes to its end", n)
	}
	wait.Until(t, "the node names the settings that need a restart", func() bool {
		return strings.Contains(other.Log(), "settings=[TELEGRAM_API_HASH]")
	})
}
