package api_test

import (
	"fmt"
	"io"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/node/api"
)

// When a user is removed from AUTH_USERS, a running node ends the user's streams and those of the
// user's public links, and accepts no ticket of the user. Streams of other users continue.
func TestRemovedUserLosesStreams(t *testing.T) {
	srv := newTestServer(t)
	other := followerWith(srv, forwardDirectly)
	const size = 64 << 20 // file size in bytes, larger than the buffers between the node and the client, so that a stream cannot end before it is read
	watch := func(user teleplay.User) (byTicket apitest.Call, streams []apitest.Response) {
		t.Helper()
		token, f := srv.Login(user).AccessToken, srv.Add(user, teleplay.File{Size: size})
		_, link := srv.AddLink(token, map[string]any{"file_id": f.ID})
		byTicket = apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, srv.Ticket(token, f.ID, "").Ticket)}
		for _, c := range []apitest.Call{byTicket, {Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token}, {Method: "GET", Path: link}} {
			a := other.Raw(c)
			t.Cleanup(func() { _ = a.Body.Close() })
			if _, err := io.ReadFull(a.Body, make([]byte, 100)); err != nil || a.StatusCode != 200 {
				t.Fatalf("%s: the stream does not start: status %d (error: %v)", c.Path, a.StatusCode, err)
			}
			streams = append(streams, a)
		}
		return byTicket, streams
	}
	adas, removed := watch(srv.Ada)
	bobs, allowed := watch(srv.Bob)
	onlyBob := api.SharedOptions{
		JWTSecret: []byte("a secret of at least thirty-two bytes"), WebBase: "http://films.test", AuthUsers: []int64{srv.Bob.TelegramID},
	}
	other.API.ChangeOptions(onlyBob)
	for i, a := range removed {
		if n, err := io.Copy(io.Discard, a.Body); err == nil {
			t.Errorf("stream %d of the removed user continued for %d bytes to its end", i, n)
		}
	}
	for i, a := range allowed {
		if n, err := io.Copy(io.Discard, a.Body); err != nil || n != size-100 {
			t.Errorf("stream %d of the other user ended after %d bytes: %v", i, n, err)
		}
	}
	srv.API.ChangeOptions(onlyBob) // a follower has its settings from the leader, and asks it before a refusal
	other.WantError(403, "forbidden", adas)
	bobs.Method = "HEAD"
	other.WantStatus(200, bobs)
}

// When a running node gets a new JWT_SECRET, and the old one as JWT_SECRET_PREVIOUS, it accepts
// tickets that were made with either of them.
func TestSecretChangesWhileRunning(t *testing.T) {
	srv := newTestServer(t)
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	before, after := []byte("a secret of at least thirty-two bytes"), []byte("another secret of at least 32 bytes")
	leader := srv.AnotherNode(func(o *apitest.Options) { o.JWTSecret, o.JWTSecretPrevious = after, before })
	film := func(from *apitest.Server) apitest.Call {
		ticket := from.Ticket(from.Login(srv.Ada).AccessToken, f.ID, "").Ticket
		return apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, ticket)}
	}
	node := srv.AnotherNode()
	old, next := film(srv), film(leader)
	node.WantStatus(200, old)
	node.WantError(401, "unauthenticated", next)
	node.API.ChangeOptions(api.SharedOptions{JWTSecret: after, JWTSecretPrevious: before, WebBase: "http://films.test", AuthUsers: []int64{srv.Ada.TelegramID}})
	node.WantStatus(200, old)
	node.WantStatus(200, next)
}
