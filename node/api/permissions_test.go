package api_test

import (
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/golang-jwt/jwt/v5"
	"github.com/google/go-cmp/cmp"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// Tests every operation of openapi.json that needs a login. For each ID in its requests,
// TestPermissions sends the request with all kinds of invalid credentials, as the owner of the
// object, and as another user.
func TestPermissions(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.Limits.Off = true })
	eve, err := srv.db.SaveUser(t.Context(), teleplay.Person{ID: 700000003, FirstName: "Eve"})
	must(t, err)
	stranger := srv.login(eve).AccessToken
	srv = srv.anotherNode(func(o *options) { o.Limits.Off, o.AuthUsers = true, []int64{srv.ada.TelegramID, srv.bob.TelegramID} })
	doc, err := openAPISpec()
	must(t, err)
	for _, path := range slices.Sorted(maps.Keys(doc.Paths.Map())) {
		for method, op := range doc.Paths.Value(path).Operations() {
			if len(*op.Security) == 0 {
				continue
			}
			t.Run(method+" "+path, func(t *testing.T) {
				defer func(t *testing.T) { srv.t = t }(srv.t)
				srv.t = t
				invalid := srv.invalidCredentials(stranger) // new ones, because an operation may end all logins
				media := slices.ContainsFunc(*op.Security, func(s openapi3.SecurityRequirement) bool { return s["ticket"] != nil })
				bobSlots := srv.idSlots(srv.bob, method, path, op)
				for i, p := range srv.idSlots(srv.ada, method, path, op) {
					srv.checkPermissions(p, media, invalid)
					srv.checkForeignObject(bobSlots[i], srv.ada, srv.login(srv.bob).AccessToken)
				}
			})
		}
	}
}

// checkPermissions checks that a request for an object of Ada works with her login, and not with
// invalid credentials. media is true if the request must also work with a ticket for the file.
func (srv *testServer) checkPermissions(p idSlot, media bool, invalid map[string]invalidCredential) {
	srv.t.Helper()
	id := srv.newObject(srv.ada, p.kind)
	ask := func(credential string, want int, c call, query string) {
		srv.t.Helper()
		if a := srv.requestHeaders(c, query); a.StatusCode != want && (want != 200 || a.StatusCode/100 != 2) {
			srv.t.Errorf("%s: with %s got status %d, want %d: %s %s %v", p.name, credential, a.StatusCode, want, c.method, c.path, c.body)
		}
	}
	for credential, r := range invalid {
		for _, id := range []int32{id, unknownID} { // the status must not reveal to people without access whether an object exists
			ask(credential, r.status, p.with(id, r.token), r.query)
		}
	}
	owner := srv.login(srv.ada).AccessToken
	if p.kind == "file" {
		ask("a ticket", map[bool]int{true: 200, false: 401}[media], p.with(id, ""), "ticket="+srv.ticket(owner, id, "").Ticket)
	}
	ask("the owner's login", 200, p.with(id, owner), "") // the owner's request succeeds, which proves that the request itself is valid
}

// checkForeignObject checks that a request for another user's object gets the same response as a
// request for a missing object, and that it reveals and changes nothing.
func (srv *testServer) checkForeignObject(p idSlot, owner teleplay.User, token string) {
	srv.t.Helper()
	id := srv.newObject(owner, p.kind)
	before := srv.readObject(owner, p.kind, id)
	existing, missing := srv.responseText(p, id, token), srv.responseText(p, unknownID, token)
	if p.kind != "" && existing != missing {
		srv.t.Errorf("%s: the responses for another user's object and for a missing one differ:\n%s\n%s", p.name, existing, missing)
	}
	if trashable := p.kind == "file" || p.kind == "folder"; trashable && !strings.Contains(p.path, "permanent") && !strings.Contains(p.path, "/trash") {
		if trashed := srv.responseText(p, srv.newTrashedObject(p.kind), token); trashed != missing {
			srv.t.Errorf("%s: the responses for a deleted object and for a missing one differ:\n%s\n%s", p.name, trashed, missing)
		}
	}
	if strings.HasPrefix(p.name, "path") && !strings.HasPrefix(existing, "404") {
		srv.t.Errorf("%s: a request for another user's object must get status 404, but got %s", p.name, existing)
	}
	if strings.Contains(existing, owner.FirstName) && !strings.HasPrefix(p.path, "/api/people") {
		srv.t.Errorf("%s: the response contains another user's data: %s", p.name, existing)
	}
	if diff := cmp.Diff(before, srv.readObject(owner, p.kind, id)); diff != "" {
		srv.t.Errorf("%s: the request changed another user's object:\n%s", p.name, diff)
	}
}

// responseText returns the status, headers and body of the response to a request with this ID. The
// word ID replaces the ID in this text, so that responses for different IDs can be compared.
func (srv *testServer) responseText(p idSlot, id int32, token string) string {
	srv.t.Helper()
	a := srv.raw(p.with(id, token))
	defer a.Body.Close()
	a.Header.Del("X-Request-Id")
	a.Header.Del("Date")
	if a.ContentLength >= 0 { // a response of unknown length may be an event stream, which has no end, so its body is not read
		var err error
		a.body, err = io.ReadAll(a.Body)
		must(srv.t, err)
	}
	return strings.ReplaceAll(fmt.Sprintf("%d %v %s", a.StatusCode, a.Header, withoutRequestID(a)), itoa(id), "ID")
}

// newTrashedObject creates a file or folder in Bob's trash.
func (srv *testServer) newTrashedObject(kind string) int32 {
	srv.t.Helper()
	id := srv.newObject(srv.bob, kind)
	if kind == "file" {
		must(srv.t, srv.db.TrashFile(srv.t.Context(), srv.bob.ID, id))
	} else {
		must(srv.t, srv.db.TrashFolder(srv.t.Context(), srv.bob.ID, id, nil))
	}
	return id
}

// readObject reads an object as its owner sees it.
func (srv *testServer) readObject(user teleplay.User, kind string, id int32) any {
	srv.t.Helper()
	var v any
	var err error
	switch kind {
	case "file", "missing file":
		v, err = srv.db.File(srv.t.Context(), user.ID, id)
	case "folder":
		v, err = srv.db.Folder(srv.t.Context(), user.ID, id)
	case "app password":
		v, err = srv.db.AppPasswords(srv.t.Context(), user.ID)
	case "session":
		v, err = srv.db.Session(srv.t.Context(), id)
	case "profile":
		v, err = srv.db.Profiles().Get(srv.t.Context(), user.ID, id)
	case "upload":
		v, err = srv.db.Upload(srv.t.Context(), user.ID, id)
	case "channel":
		v, err = srv.channels.Channel(srv.t.Context(), user, id)
	case "list":
		v, err = srv.db.Parts().Lists.Page(srv.t.Context(), user.ID, id, lists.Query{Limit: 10})
	case "keep":
		v, err = srv.db.Keeps().List(srv.t.Context(), user.ID, false)
	case "link":
		v, err = srv.db.Links(srv.t.Context(), user.ID)
	}
	must(srv.t, err)
	return v
}

// invalidCredential is a credential that must not open anything, with the expected status.
type invalidCredential struct {
	token, query string
	status       int
}

// invalidCredentials returns all kinds of invalid credentials, by a description. Most of them
// belong to Ada. stranger is the access token of a user outside AUTH_USERS.
func (srv *testServer) invalidCredentials(stranger string) map[string]invalidCredential {
	srv.t.Helper()
	live, ended, film := srv.login(srv.ada), srv.login(srv.ada), srv.add(srv.ada, teleplay.File{Name: "Ada's film", Size: 1000}).ID
	old := srv.clock.now().Add(-time.Hour).Unix()
	expired := signToken(srv.t, jwt.SigningMethodHS256, derivedKey("access/1"), map[string]any{"typ": "at+jwt", "kid": keyID()},
		map[string]any{"sub": itoa(srv.ada.ID), "aud": "teleplay-api", "sid": live.SessionID, "ver": 1, "iat": old, "exp": old + 60})
	good, dead := srv.ticket(live.AccessToken, film, "").Ticket, srv.ticket(ended.AccessToken, film, "").Ticket
	srv.wantStatus(200, call{method: "POST", path: "/api/auth/logout", token: ended.AccessToken})
	link, err := srv.leader.Share(srv.t.Context(), srv.ada.ID, film)
	must(srv.t, err)
	return map[string]invalidCredential{
		"nobody":                          {"", "", 401},
		"an expired token":                {expired, "", 401},
		"a refresh token":                 {live.RefreshToken, "", 401},
		"a ticket as an access token":     {good, "", 401},
		"the token of an ended session":   {ended.AccessToken, "", 401},
		"a link token as an access token": {path.Base(link), "", 401},
		"a link token as a ticket":        {"", "ticket=" + path.Base(link), 401},
		"a ticket for another file":       {"", "ticket=" + good, 401},
		"a ticket of an ended session":    {"", "ticket=" + dead, 401},
		"an access token in the URL":      {"", "token=" + live.AccessToken, 401},
		"a user outside AUTH_USERS":       {stranger, "", 403},
	}
}

// requestHeaders sends a request and ignores the body, because event streams have no end.
func (srv *testServer) requestHeaders(c call, query string) response {
	srv.t.Helper()
	c.path += "&" + query
	a := srv.raw(c)
	_ = a.Body.Close()
	return a
}
