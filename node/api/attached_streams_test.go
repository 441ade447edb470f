package api_test

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/node/api"
)

// attachedFiles is a library in which each file seems to be attached. While failure is set, no file can be read.
type attachedFiles struct {
	*catalog.DB
	failure atomic.Pointer[teleplay.Error]
}

func (l *attachedFiles) File(ctx context.Context, user, id int32) (teleplay.File, error) {
	if err := l.failure.Load(); err != nil {
		return teleplay.File{}, err
	}
	f, err := l.DB.File(ctx, user, id)
	f.Address = posts.Address{Channel: -1001, Message: 1, Attached: true}
	return f, err
}

func TestTicketWithAddressesEndsWithItsRight(t *testing.T) {
	f := newFamily(t)
	close(f.rest)
	folder := f.shareWithBob()
	issuer := f.anotherNode(func(o *options) { o.Catalog = &attachedFiles{DB: f.db} })
	var streams []call
	for token, file := range map[string]teleplay.File{
		f.login(f.bob).AccessToken:                                      f.add(f.ada, teleplay.File{Folder: folder, Size: 10}),
		f.switchTo(f.login(f.ada).AccessToken, f.child, "").AccessToken: f.cartoon,
	} {
		ticket := issuer.ticket(token, file.ID, "").Ticket
		if !strings.HasPrefix(ticket, "tpt5.") {
			t.Fatalf("the ticket begins with %.5s", ticket)
		}
		stream := getWith("", "/api/stream/%d?ticket=%s", file.ID, ticket)
		f.follower.wantStatus(200, stream)
		streams = append(streams, stream)
	}
	must(t, f.db.SetShares(t.Context(), f.ada.ID, folder, nil))
	f.asAda(200, "PATCH", fmt.Sprint("/api/profiles/", f.child), `{"folder_ids":[],"max_age":6}`)()
	for _, node := range []*testServer{f.testServer, f.follower} {
		node.refreshLists()
		for _, stream := range streams {
			node.wantStatus(404, stream)
		}
	}
}

func TestStoredGrantOfAnAttachedFile(t *testing.T) {
	srv := newTestServer(t)
	film := getWith(srv.login(srv.ada).AccessToken, "/api/stream/%d", srv.add(srv.ada, teleplay.File{Size: 10}).ID)
	library := &attachedFiles{DB: srv.db}
	var dead atomic.Bool
	var attempts atomic.Int32
	follower := srv.followerWith(func(n int, leader fasthttp.RequestHandler, req *fasthttp.Request, resp *fasthttp.Response) error {
		if dead.Load() {
			attempts.Add(1)
			return teleplay.Fail(teleplay.ErrUnavailable, "unreachable", "")
		}
		return forwardDirectly(n, leader, req, resp)
	}, func(o *options) { o.Catalog = library })
	api.ShortenWaits(follower.api)
	follower.wantStatus(200, film)

	dead.Store(true)
	follower.wantStatus(200, film)
	if attempts.Load() != 1 {
		t.Errorf("the follower has tried the dead leader %d times, want once", attempts.Load())
	}
	dead.Store(false)
	down := teleplay.Fail(teleplay.ErrUnavailable, "catalog_down", "Down.")
	library.failure.Store(down)
	follower.wantStatus(200, film)

	library.failure.Store(teleplay.Fail(teleplay.ErrUnavailable, "channel_unavailable", "Lost."))
	follower.wantError(503, "channel_unavailable", film)
	library.failure.Store(down)
	follower.wantError(503, "catalog_down", film)
}
