package api_test

import (
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

func newProviders() *lookuptest.Fake {
	return &lookuptest.Fake{TMDB: []lookuptest.Entry{{ID: 7, Title: "Tide", Year: 2001}}}
}

// lookups returns a service whose requests stay in the process.
func (srv *testServer) lookups() *lookup.Service {
	return lookup.New(lookup.Options{Catalog: srv.db.Works().Lookups(), TMDB: "http://tmdb.test", TVmaze: "http://tvmaze.test", Transport: newProviders(), Timeout: time.Hour})
}

func TestLookupSettings(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.AdminUsers = []int64{700000001} })
	const path = "/api/admin/lookups"
	token := srv.login(srv.ada).AccessToken
	put := func(fields string) call {
		return call{method: "PUT", path: path, token: token, body: `{"language":"de","country":"DE",` + fields + `}`}
	}
	srv.wantError(404, "not_found", call{method: "GET", path: path, token: srv.login(srv.bob).AccessToken})
	for _, fields := range []string{`"tmdb_key":""`, `"enabled":true,"tmdb_key":"my key"`, `"enabled":true,"language":"German"`, `"enabled":true,"country":""`} {
		srv.wantError(422, "invalid", put(fields))
	}
	srv.wantError(422, "key_refused", put(`"enabled":true,"tmdb_key":"`+strings.Repeat("0", 32)+`"`))
	srv.wantFields(token, path, "enabled", "false")
	for _, c := range []struct{ fields, hasKey string }{{`"tmdb_key":"` + lookuptest.Key + `"`, "true"}, {`"tmdb_key":null`, "true"}, {`"tmdb_key":""`, "false"}} {
		got := srv.wantStatus(200, put(`"enabled":true,`+c.fields))
		if want := `{"enabled":true,"has_key":` + c.hasKey + `,"language":"de","country":"DE","problem":null}`; strings.TrimSpace(string(got.body)) != want {
			t.Errorf("%s gives %s, want %s", c.fields, got.body, want)
		}
		got = srv.wantStatus(200, call{method: "GET", path: "/api/lookups", token: srv.login(srv.bob).AccessToken})
		if body := string(got.body); strings.Contains(body, `"tmdb_logo_url":"data:image/svg+xml;`) != (c.hasKey == "true") || strings.Contains(body, lookuptest.Key) {
			t.Errorf("after %s a user gets %s, want the logo only with a key, and never the key", c.fields, body)
		}
	}
}

func TestLookupConsent(t *testing.T) {
	srv := newTestServer(t)
	token, folder := srv.login(srv.ada).AccessToken, itoa(srv.newObject(srv.ada, "folder"))
	put := func(body string) call { return call{method: "PUT", path: "/api/lookups", token: token, body: body} }
	srv.wantStatus(200, put(`{"folder_ids":[`+folder+`,`+folder+`],"releases":true}`))
	for _, body := range []string{`{"releases":false}`, `{"folder_ids":[]}`, `{"folder_ids":[0],"releases":false}`} {
		srv.wantError(422, "invalid", put(body))
	}
	srv.wantError(404, "not_found", put(`{"folder_ids":[`+itoa(srv.newObject(srv.bob, "folder"))+`],"releases":false}`))
	srv.wantFields(token, "/api/lookups", "folder_ids", "["+folder+"]")
}

func TestChangeMatch(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	work := "/api/works/" + itoa(srv.workOf(srv.add(srv.ada, teleplay.File{Name: "Flood (2002).mkv", Duration: 6000})))
	put := func(match string) call {
		return call{method: "PUT", path: work + "/match", token: token, body: `{"match":"` + match + `"}`}
	}
	search := call{method: "POST", path: work + "/candidates", token: token, body: `{"query":"tide"}`}
	srv.wantError(409, "lookups_off", search)
	srv.wantError(409, "lookups_off", put("tmdb:7"))
	srv.wantStatus(204, put("none"))

	srv.switchLookupsOn()
	srv.wantError(422, "invalid", put("7"))
	srv.wantError(422, "unknown_match", put("tmdb:8"))
	srv.wantStatus(204, put("tmdb:7"))
	const want = `{"match":"tmdb:7","candidates":[{"match":"tmdb:7","provider":"tmdb","url":"https://www.themoviedb.org/movie/7","title":"Tide","original_title":"Tide","year":2001,"plot":"About Tide.","poster_url":"data:image/jpeg;base64,`
	if got := strings.TrimSpace(string(srv.wantStatus(200, search).body)); !strings.HasPrefix(got, want) {
		t.Errorf("got %s, want %s", got, want)
	}
}

func (srv *testServer) switchLookupsOn() {
	srv.t.Helper()
	must(srv.t, srv.db.Works().Lookups().SetSettings(srv.t.Context(), lookup.Settings{Enabled: true, Key: lookuptest.Key, Language: "en", Country: "US"}))
}
