package api_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

// newAdminServer returns a server with the users Ada and Bob. Ada is the administrator.
func newAdminServer(t *testing.T, change ...func(*apitest.Options)) *apitest.Server {
	return newTestServer(t, append([]func(*apitest.Options){func(o *apitest.Options) {
		o.AuthUsers, o.Name = []int64{700000001, 700000002}, "nas"
	}}, change...)...)
}

// For users who are not administrators, the routes below /api/admin/ respond exactly like paths
// that do not exist, for any ID.
func TestAdminRoutesAreHidden(t *testing.T) {
	srv := newAdminServer(t)
	doc, err := apitest.OpenAPISpec()
	check.OK(t, err)
	bob, routes := srv.Login(srv.Bob).AccessToken, 0
	for path, item := range doc.Paths.Map() {
		for method := range item.Operations() {
			if !strings.HasPrefix(path, "/api/admin/") {
				continue
			}
			routes++
			missing := responseText(srv, idSlot{method: method, path: "/api/administration"}, 0, bob)
			for _, id := range []string{apitest.Itoa(srv.Ada.ID), "9999999", "x"} {
				if got := responseText(srv, idSlot{method: method, path: strings.ReplaceAll(path, "{id}", id)}, 0, bob); got != missing {
					t.Errorf("%s %s for ID %s as a user who is not an administrator: got %s\nwant the response for an unknown path: %s",
						method, path, id, got, missing)
				}
			}
		}
	}
	if routes < 3 {
		t.Errorf("only %d admin routes were tested, want at least 3", routes)
	}
	open := newTestServer(t) // everybody may log in, and the administrator is not known
	open.WantError(404, "not_found", apitest.Call{Method: "GET", Path: "/api/admin/status", Token: open.Login(open.Ada).AccessToken})
}

// GET /api/admin/status returns the status of the whole cluster in the format of openapi.json, with
// the results of the asked node's own checks.
func TestStatus(t *testing.T) {
	at := api.Time{Time: time.Date(2026, 3, 1, 20, 41, 0, 0, time.UTC)}
	var unavailable atomic.Bool
	srv := newAdminServer(t, func(o *apitest.Options) {
		o.Leader.Checks = map[string]func(context.Context) error{"catalog": func(context.Context) error {
			if unavailable.Load() {
				return apitest.ErrOffline
			}
			return nil
		}}
		o.Status = func(context.Context) api.Status {
			username := "judge_bot"
			return api.Status{
				Nodes: []api.NodeStatus{
					{ID: "a", Member: api.Member{Name: "nas", URL: "http://10.0.0.1", Site: "home", State: "alive"},
						Leads: true, Since: at, OwnedFraction: 0.5, Agrees: true, Node: &api.Node{
							Started: at, Skew: 90, Streams: 1, Memory: api.Tier{Bytes: 5, Pinned: 1, Size: 9},
							Running: 2, Queued: 3, Served: api.Sources{Memory: 4, Disk: 3, Nodes: 2, Telegram: 1},
							Bots: []api.Bot{
								{ID: 7, Username: &username, Main: true, State: "ready", Lanes: 1}, {ID: 8, State: "resting", Until: &at, Lanes: 2},
							},
							Alarms: []api.Alarm{{Kind: "views", Text: "Look.", Since: at}},
						}},
					{ID: "b", Member: api.Member{Name: "attic", URL: "http://10.0.0.2", Site: "home", State: "gone"}, Since: at},
				},
				Cluster: api.ClusterStatus{
					Here: 1, Known: 2, Epoch: 4, Agree: true, Missing: []api.MissingNode{{Address: "10.0.0.2:7946", Why: "no node answers there", Since: at}},
					Expires: &at, Hottest: []api.Extent{{Message: 12, Chunk: 4, Reads: 3, Copies: 2}},
					Incidents: []api.Incident{{At: at, Kind: "node", Text: "attic is gone."}},
				},
			}
		}
	})
	get := apitest.Call{Method: "GET", Path: "/api/admin/status", Token: srv.Login(srv.Ada).AccessToken}
	const moment = "2026-03-01T20:41:00.000Z"
	ok := map[string]any{"ok": true, "detail": "ok"}
	want := map[string]any{
		"nodes": []any{
			map[string]any{
				"id": "a", "name": "nas", "url": "http://films.test", "site": "home",
				"state": "alive", "version": "", "leads": true, "address": "", "since": moment,
				"weight": 0.0, "share": 0.5, "agrees": true, "rtt": nil, "line": nil, "started_at": moment, "clock_skew": 90.0,
				"streams": 1.0, "event_streams": 0.0, "memory": map[string]any{"bytes": 5.0, "pinned": 1.0, "size": 9.0, "paused": false},
				"disk": nil, "loading": 2.0, "queued": 3.0,
				"alarms": []any{map[string]any{"kind": "views", "text": "Look.", "since": moment}},
				"served": map[string]any{"memory": 4.0, "disk": 3.0, "nodes": 2.0, "telegram": 1.0},
				"bots": []any{
					map[string]any{"id": 7.0, "username": "judge_bot", "main": true, "state": "ready", "resting_until": nil, "lanes": 1.0},
					map[string]any{"id": 8.0, "username": nil, "main": false, "state": "resting", "resting_until": moment, "lanes": 2.0},
				},
			},
			map[string]any{
				"id": "b", "name": "attic", "url": "http://10.0.0.2", "site": "home", "state": "gone",
				"version": "", "leads": false, "address": "", "since": moment,
				"weight": 0.0, "share": 0.0, "agrees": false, "rtt": nil, "line": nil,
			},
		},
		"cluster": map[string]any{"here": 1.0, "known": 2.0, "epoch": 4.0, "agree": true, "missing": []any{
			map[string]any{"address": "10.0.0.2:7946", "why": "no node answers there", "since": moment},
		}, "expires": moment, "hottest": []any{map[string]any{"message": 12.0, "chunk": 4.0, "reads": 3.0, "copies": 2.0}},
			"events": []any{map[string]any{"at": moment, "kind": "node", "text": "attic is gone."}}},
		"database": "", "jobs": nil, "ready": true, "checks": map[string]any{"sessions": ok, "leader": ok, "catalog": ok},
	}
	if diff := cmp.Diff(want, apitest.Decode[map[string]any](t, srv.WantStatus(200, get))); diff != "" {
		t.Errorf("the status of the cluster is wrong (-want +got)\n%s", diff)
	}
	unavailable.Store(true)
	if got := apitest.Decode[api.Status](t, srv.WantStatus(200, get)); got.Ready || got.Checks["catalog"].OK {
		t.Errorf("the status reports that the node is ready although its library is unavailable: %+v", got)
	}
}

// While no node leads, a node still shows the status of the cluster to administrators, and to
// nobody else.
func TestStatusWithoutALeader(t *testing.T) {
	srv := newAdminServer(t)
	ada, bob := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Bob).AccessToken
	ended := srv.Login(srv.Ada).AccessToken
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: ended})
	var disconnected atomic.Bool
	other := srv.AnotherNode(func(o *apitest.Options) {
		o.Catalog, o.Name, o.AuthUsers = nil, "attic", []int64{700000001, 700000002}
		o.Peers = &api.Peers{Leader: func() (string, bool) { return "leader", !disconnected.Load() }, Call: srv.CallLeader}
	})
	for other.Do(apitest.Call{Method: "GET", Path: "/ready"}).StatusCode != 200 { // wait until the node knows which login sessions have ended
	}
	disconnected.Store(true)
	status := apitest.Call{Method: "GET", Path: "/api/admin/status", Token: ada}
	if got := apitest.Decode[api.Status](t, other.WantStatus(200, status)); len(got.Nodes) != 1 || got.Nodes[0].Name != "attic" {
		t.Errorf("the status of a node that cannot reach the leader contains %+v, want only this node, attic", got)
	}
	other.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/cluster", Token: bob})
	other.WantStatus(202, apitest.Call{Method: "POST", Path: "/api/admin/nodes/leader/drain", Token: ada})
	other.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/admin/report", Token: ada})
	other.WantError(404, "not_found", apitest.Call{Method: "GET", Path: "/api/admin/report", Token: bob})
	status.Token = bob
	other.WantError(404, "not_found", status)
	status.Token = ended
	other.WantError(401, "session_revoked", status)
	status.Token = ""
	other.WantError(401, "unauthenticated", status)
}

// When an administrator asks to shut down a node, Options.Drain gets the ID of this node. For an
// unknown node, the response has status 404.
func TestDrainNode(t *testing.T) {
	drained := make(chan string, 1)
	srv := newAdminServer(t, func(o *apitest.Options) {
		o.Drain = func(_ context.Context, node string) error {
			if node != "attic" {
				return teleplay.ErrNotFound
			}
			drained <- node
			return nil
		}
	})
	ada := srv.Login(srv.Ada).AccessToken
	drain := func(node string) apitest.Call {
		return apitest.Call{Method: "POST", Path: "/api/admin/nodes/" + node + "/drain", Token: ada}
	}
	srv.WantStatus(202, drain("attic"))
	if node := <-drained; node != "attic" {
		t.Errorf("the request to shut down the node attic reached the node %s", node)
	}
	srv.WantError(404, "not_found", drain("cellar"))
	alone := srv.AnotherNode(func(o *apitest.Options) { o.AuthUsers, o.Drain = []int64{srv.Ada.TelegramID}, nil })
	alone.WantError(404, "not_found", drain("attic"))
}

type accounts struct {
	Users []struct {
		ID      int32
		Admin   bool
		Storage struct {
			Files int
			Total int64 `json:"total_size"`
		}
	}
	Total int
}

func TestListAndLogOutUsers(t *testing.T) {
	srv := newAdminServer(t)
	ada, bob := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Bob).AccessToken
	srv.Add(srv.Bob, teleplay.File{Size: 300})
	list := func(query string) accounts {
		t.Helper()
		return apitest.Decode[accounts](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/admin/users" + query, Token: ada}))
	}
	all := list("")
	if len(all.Users) != 2 || all.Total != 2 {
		t.Fatalf("the list of all users is %+v, want Ada and Bob", all)
	}
	for _, u := range all.Users {
		if want := u.ID == srv.Bob.ID; u.Admin == want || (u.Storage.Files == 1 && u.Storage.Total == 300) != want {
			t.Errorf("wrong admin flag or storage usage of the user %+v", u)
		}
	}
	if second := list("?per_page=1&page=2"); len(second.Users) != 1 || second.Users[0].ID != all.Users[1].ID || second.Total != 2 {
		t.Errorf("the second page of users is %+v, want one user and the total 2", second)
	}

	logout := func(id int32) apitest.Call {
		return apitest.Call{Method: "POST", Path: "/api/admin/users/" + apitest.Itoa(id) + "/logout", Token: ada}
	}
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: bob})
	srv.WantStatus(200, logout(srv.Bob.ID))
	srv.WantError(401, "session_revoked", apitest.Call{Method: "GET", Path: "/api/auth/me", Token: bob})
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: ada})
	srv.WantError(404, "not_found", logout(unknownID))
}

// GET /api/cluster lists the nodes of the cluster with their URLs. The URL of the node that was
// asked is the one that the client has used.
func TestCluster(t *testing.T) {
	srv := newAdminServer(t, func(o *apitest.Options) {
		o.Members = func() []api.Member {
			return []api.Member{
				{Name: "nas", URL: "http://10.0.0.1", Site: "home", State: "alive"}, {Name: "attic", URL: "http://10.0.0.2", Site: "home", State: "warming"},
			}
		}
	})
	a := srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/cluster", Token: srv.Login(srv.Bob).AccessToken, Host: "tv.example:8000"})
	if want := `[{"name":"nas","url":"http://tv.example:8000","site":"home","state":"alive"},{"name":"attic","url":"http://10.0.0.2","site":"home",` +
		`"state":"warming"}]`; string(a.Bytes) != want {
		t.Errorf("the list of the nodes of the cluster is %s, want %s", a.Bytes, want)
	}
}
