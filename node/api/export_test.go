package api

import (
	"context"
	"io"
	"log/slog"
	"net"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
)

var (
	MediaType    = library.MediaType
	DownloadName = library.DownloadName
)

// Routes lists all routes of the API in the form "METHOD path".
func Routes() []string {
	var out []string
	for _, r := range New(Options{}).routes() {
		for _, p := range r.paths {
			out = append(out, r.method+" "+p)
		}
	}
	return out
}

// SetPauseAfter lets a test choose how long a client must accept no byte of a film until the API
// counts it as paused.
func SetPauseAfter(a *API, pause time.Duration) { a.streams.pauseAfter = pause }

// Listener wraps ln in the API's own listener, which waits while the system has no file descriptor
// for a new connection.
func Listener(ln net.Listener) net.Listener {
	return clientconn.NewTracker(ln, nil, slog.New(slog.DiscardHandler))
}

// StallTimeouts returns, for each client with an open stream, how long it may accept no data before
// the API closes its connection.
func StallTimeouts(a *API) (list []time.Duration) {
	for _, c := range a.disconnects.Watched() {
		list = append(list, clientconn.Find(c).StallTimeout())
	}
	return list
}

// EventStream returns a reader of the bytes that a client of GET /api/events gets for the events
// after revision rev, without an HTTP request.
func EventStream(db *catalog.DB, user teleplay.User, rev int64) io.Reader {
	a, viewer := New(Options{}), access.Viewer{User: user, Session: 1}
	view := library.New(library.Options{Catalog: db, Access: a.access}).View(viewer)
	routes := eventRoutes{converter: converter{access: a.access}, lifetime: a.lifetime, heartbeat: &a.heartbeatInterval}
	return &eventStream{eventRoutes: routes, view: view, viewer: viewer,
		leader: &leaderState{whileLeading: context.Background()}, ctx: context.Background(), lastRevision: rev}
}

// RefreshWithoutCatalog tries to refresh a login with a catalog that cannot read login sessions,
// and returns the error.
func RefreshWithoutCatalog(db *catalog.DB) error {
	a := New(Options{SharedOptions: SharedOptions{JWTSecret: []byte("a secret of at least thirty-two bytes")}})
	accounts, _, err := a.access.Lead(context.Background(), db)
	if err == nil {
		_, err = accounts.Logins.Refresh(context.Background(), context.Background(), "tpr1."+a.access.Keys().ID()+".1.1.mac")
	}
	return err
}

// ShortenWaits makes the requests to a node wait only 300 ms for a leader.
func ShortenWaits(a *API) { a.leaderWait, a.refreshWait = 300*time.Millisecond, 300*time.Millisecond }

// RefreshAccessLists makes a node update its access lists now, as it does every 20 s.
func RefreshAccessLists(ctx context.Context, a *API) error { return a.access.Refresh(ctx) }

// UpdateJoinedPeople replaces a node's list of allowed people by that in db.
func UpdateJoinedPeople(a *API, ctx context.Context, db *catalog.DB) error {
	_, end, err := a.access.Lead(ctx, db)
	if err == nil {
		end()
	}
	return err
}

// WaitForSlowClients makes the API wait for clients that do not read. A test on a busy machine may need longer than
// responseStall before it reads a response.
func WaitForSlowClients(a *API) { a.responseStall = time.Hour }

// SendNoBeats keeps event streams silent between events. A beat would end a stream that should have ended by itself.
func SendNoBeats(a *API) { a.heartbeatInterval = time.Hour }

// Apps returns the logins of other projects' apps on a leader.
func (a *API) Apps() *access.Apps { return a.leader.Load().accounts.Apps }
