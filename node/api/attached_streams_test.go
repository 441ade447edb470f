package api_test

import (
	"fmt"
	"sync/atomic"
	"testing"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

func TestTicketWithAddressesEndsWithItsRight(t *testing.T) {
	f := newFamily(t)
	close(f.rest)
	folder := f.ShareWithBob()
	var streams []apitest.Call
	for token, file := range map[string]teleplay.File{
		f.Login(f.Bob).AccessToken:                                      f.Add(f.Ada, teleplay.File{Folder: folder, Size: 10}),
		f.SwitchTo(f.Login(f.Ada).AccessToken, f.child, "").AccessToken: f.cartoon,
	} {
		ticket := f.Ticket(token, dbtest.Attach(t, f.DB, file, -1001).ID, "").Ticket
		stream := apitest.GetWith("", "/api/stream/%d?ticket=%s", file.ID, ticket)
		f.follower.WantStatus(200, stream)
		streams = append(streams, stream)
	}
	check.OK(t, f.DB.SetShares(t.Context(), f.Ada.ID, folder, nil))
	f.asAda(200, "PATCH", fmt.Sprint("/api/profiles/", f.child), `{"folder_ids":[],"max_age":6}`)()
	for _, node := range []*apitest.Server{f.Server, f.follower} {
		refreshLists(node)
		for _, stream := range streams {
			node.WantStatus(404, stream)
		}
	}
}

func TestStoredGrantOfAnAttachedFile(t *testing.T) {
	srv := newTestServer(t)
	attached := dbtest.Attach(t, srv.DB, srv.Add(srv.Ada, teleplay.File{Size: 10}), -1001)
	film := apitest.GetWith(srv.Login(srv.Ada).AccessToken, "/api/stream/%d", attached.ID)
	down := dbtest.FailWhile(t, srv.DB, "read file")
	var dead atomic.Bool
	var attempts atomic.Int32
	follower := followerWith(srv, func(n int, leader fasthttp.RequestHandler, req *fasthttp.Request, resp *fasthttp.Response) error {
		if dead.Load() {
			attempts.Add(1)
			return teleplay.Fail(teleplay.ErrUnavailable, "unreachable", "")
		}
		return forwardDirectly(n, leader, req, resp)
	})
	api.ShortenWaits(follower.API)
	follower.WantStatus(200, film)

	dead.Store(true)
	follower.WantStatus(200, film)
	if attempts.Load() != 1 {
		t.Errorf("the follower has tried the dead leader %d times, want once", attempts.Load())
	}
	dead.Store(false)
	down.Store(true)
	follower.WantStatus(200, film)

	down.Store(false)
	dbtest.LoseChannel(t, srv.DB, -1001, false)
	follower.WantError(503, "channel_unavailable", film)
	down.Store(true)
	follower.WantError(503, "catalog_down", film)
}
