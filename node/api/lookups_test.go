package api_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

func TestLookupSettings(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.AdminUsers = []int64{700000001} })
	const path = "/api/admin/lookups"
	token := srv.Login(srv.Ada).AccessToken
	put := func(fields string) apitest.Call {
		return apitest.Call{Method: "PUT", Path: path, Token: token, Body: `{"language":"de","country":"DE",` + fields + `}`}
	}
	srv.WantError(404, "not_found", apitest.Call{Method: "GET", Path: path, Token: srv.Login(srv.Bob).AccessToken})
	for _, fields := range []string{
		`"tmdb_key":""`, `"enabled":true,"tmdb_key":"my key"`, `"enabled":true,"language":"German"`, `"enabled":true,"country":""`,
	} {
		srv.WantError(422, "invalid", put(fields))
	}
	srv.WantError(422, "key_refused", put(`"enabled":true,"tmdb_key":"`+strings.Repeat("0", 32)+`"`))
	srv.WantFields(token, path, "enabled", "false")
	for _, c := range []struct{ fields, hasKey string }{
		{`"tmdb_key":"` + lookuptest.Key + `"`, "true"}, {`"tmdb_key":null`, "true"}, {`"tmdb_key":""`, "false"},
	} {
		got := srv.WantStatus(200, put(`"enabled":true,`+c.fields))
		if want := `{"enabled":true,"has_key":` + c.hasKey + `,"language":"de","country":"DE","problem":null}`; strings.TrimSpace(string(got.Bytes)) != want {
			t.Errorf("%s gives %s, want %s", c.fields, got.Bytes, want)
		}
		got = srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/lookups", Token: srv.Login(srv.Bob).AccessToken})
		if body := string(got.Bytes); strings.Contains(body, `"tmdb_logo_url":"data:image/svg+xml;`) != (c.hasKey == "true") ||
			strings.Contains(body, lookuptest.Key) {
			t.Errorf("after %s a user gets %s, want the logo only with a key, and never the key", c.fields, body)
		}
	}
}

func TestLookupConsent(t *testing.T) {
	srv := newTestServer(t)
	token, folder := srv.Login(srv.Ada).AccessToken, apitest.Itoa(srv.NewObject(srv.Ada, "folder"))
	put := func(body string) apitest.Call {
		return apitest.Call{Method: "PUT", Path: "/api/lookups", Token: token, Body: body}
	}
	srv.WantStatus(200, put(`{"folder_ids":[`+folder+`,`+folder+`],"releases":true}`))
	for _, body := range []string{`{"releases":false}`, `{"folder_ids":[]}`, `{"folder_ids":[0],"releases":false}`} {
		srv.WantError(422, "invalid", put(body))
	}
	srv.WantError(404, "not_found", put(`{"folder_ids":[`+apitest.Itoa(srv.NewObject(srv.Bob, "folder"))+`],"releases":false}`))
	srv.WantFields(token, "/api/lookups", "folder_ids", "["+folder+"]")
}

func TestChangeMatch(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	work := "/api/works/" + apitest.Itoa(srv.WorkOf(srv.Add(srv.Ada, teleplay.File{Name: "Flood (2002).mkv", Duration: 6000})))
	put := func(match string) apitest.Call {
		return apitest.Call{Method: "PUT", Path: work + "/match", Token: token, Body: `{"match":"` + match + `"}`}
	}
	search := apitest.Call{Method: "POST", Path: work + "/candidates", Token: token, Body: `{"query":"tide"}`}
	srv.WantError(409, "lookups_off", search)
	srv.WantError(409, "lookups_off", put("tmdb:7"))
	srv.WantStatus(204, put("none"))

	srv.SwitchLookupsOn()
	srv.WantError(422, "invalid", put("7"))
	srv.WantError(422, "unknown_match", put("tmdb:8"))
	srv.WantStatus(204, put("tmdb:7"))
	const want = `{"match":"tmdb:7","candidates":[{"match":"tmdb:7","provider":"tmdb","url":"https://www.themoviedb.org/movie/7","title":"Tide",` +
		`"original_title":"Tide","year":2001,"plot":"About Tide.","poster_url":"data:image/jpeg;base64,`
	if got := strings.TrimSpace(string(srv.WantStatus(200, search).Bytes)); !strings.HasPrefix(got, want) {
		t.Errorf("got %s, want %s", got, want)
	}
}
