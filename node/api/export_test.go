package api

import (
	"context"
	"io"
	"log/slog"
	"net"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/server/apiparts"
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
func EventStream(lib apiparts.Catalog, rev int64) io.Reader {
	a, viewer := New(Options{}), access.Viewer{User: teleplay.User{ID: 1}, Session: 1}
	view := library.New(library.Options{Catalog: lib, Access: a.access, Services: library.Services{}}).View(viewer)
	routes := eventRoutes{converter: converter{access: a.access}, lifetime: a.lifetime, heartbeat: &a.heartbeatInterval}
	return &eventStream{eventRoutes: routes, view: view, viewer: viewer,
		leader: &leaderState{whileLeading: context.Background()}, ctx: context.Background(), lastRevision: rev}
}

// withLists is a library whose access lists are empty, but for the result of people.
type withLists struct {
	apiparts.Catalog
	people func(context.Context) ([]int64, error)
}

func (withLists) Revoked(context.Context, time.Time) ([]teleplay.Session, error) { return nil, nil }

func (l withLists) JoinRequests(ctx context.Context) (requests []teleplay.JoinRequest, _ error) {
	if l.people == nil {
		return nil, nil
	}
	ids, err := l.people(ctx)
	for _, id := range ids {
		requests = append(requests, teleplay.JoinRequest{Person: teleplay.Person{ID: id}, State: teleplay.JoinAllowed})
	}
	return requests, err
}

// noLocks is a library without locked logins.
type noLocks struct{ access.ProfileStore }

func (noLocks) Locks(context.Context) (map[int32]bool, error) { return nil, nil }

// RefreshWithoutCatalog tries to refresh a login with the library lib, which must be unavailable,
// and returns the error.
func RefreshWithoutCatalog(lib apiparts.Catalog) error {
	a := New(Options{SharedOptions: SharedOptions{JWTSecret: []byte("a secret of at least thirty-two bytes")}})
	accounts, _, err := a.access.Lead(context.Background(), withLists{Catalog: lib}, noLocks{}, nil)
	if err == nil {
		_, err = accounts.Logins.Refresh(context.Background(), context.Background(), "tpr1."+a.access.Keys().ID()+".1.1.mac")
	}
	return err
}

// ShortenWaits makes the requests to a node wait only 300 ms for a leader.
func ShortenWaits(a *API) { a.leaderWait, a.refreshWait = 300*time.Millisecond, 300*time.Millisecond }

// RefreshAccessLists makes a node update its access lists now, as it does every 20 s.
func RefreshAccessLists(ctx context.Context, a *API) error { return a.access.Refresh(ctx) }

// UpdateJoinedPeople replaces a node's list of allowed people by the result of read.
func UpdateJoinedPeople(a *API, ctx context.Context, read func(context.Context) ([]int64, error)) error {
	_, end, err := a.access.Lead(ctx, withLists{people: read}, noLocks{}, nil)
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
