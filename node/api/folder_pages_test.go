package api_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
)

func (srv *testServer) wantListedNames(token, path, want string) {
	srv.t.Helper()
	var names []string
	for _, one := range decode[[]struct{ Name string }](srv.t, srv.wantStatus(200, call{method: "GET", path: path, token: token})) {
		names = append(names, one.Name)
	}
	if got := strings.Join(names, ", "); got != want {
		srv.t.Errorf("%s lists %q, want %q", path, got, want)
	}
}

func TestPagesOfFolders(t *testing.T) {
	srv := newTestServer(t)
	ada, bob := srv.login(srv.ada).AccessToken, srv.login(srv.bob).AccessToken
	add := func(user teleplay.User, name string, parent int32) int32 {
		f, err := srv.db.AddFolder(t.Context(), user.ID, name, parent)
		must(t, err)
		return f.ID
	}
	private, work := add(srv.ada, "Private", 0), add(srv.ada, "Work", 0)
	films := add(srv.ada, "Films", private)
	add(srv.ada, "Tide 10", films)
	add(srv.ada, "Tide 9", films)
	kite := add(srv.ada, "Kite", films)
	add(srv.bob, "Books", 0)
	add(srv.bob, "Songs", 0)
	must(t, srv.db.SetShares(t.Context(), srv.ada.ID, films, []teleplay.Share{{Member: srv.bob.ID}}))

	inFilms := "parent_id=" + itoa(films)
	for _, c := range []struct{ query, owner, member string }{
		{inFilms + "&limit=2", "Kite, Tide 9", "Kite, Tide 9"},
		{inFilms + "&limit=2&offset=2", "Tide 10", "Tide 10"},
		{inFilms + "&name=tide++9", "Tide 9", "Tide 9"},
		{"limit=1&offset=1", "Work", "Films"},
		{"offset=9", "", ""},
		{"limit=9&parent_id=" + itoa(private), "Films", ""},
		{"all=1&limit=4", "Private, Work, Films, Kite", "Books, Films, Songs, Kite"},
		{"all=1&search=tide&limit=1", "Tide 9, Films, Private", "Tide 9, Films"},
		{fmt.Sprintf("all=1&ids=%d,%d,%d", kite, work, unknownID), "Films, Kite, Private, Work", "Films, Kite"},
	} {
		srv.wantListedNames(ada, "/api/folders?"+c.query, c.owner)
		srv.wantListedNames(bob, "/api/folders?"+c.query, c.member)
	}
	srv.wantFields(bob, "/api/folders/0?per_page=1", "folder_count", "3")
	for _, bad := range []string{"limit=0", "limit=101", "offset=-1", "ids=x", "ids=1" + strings.Repeat(",1", 100)} {
		srv.wantError(422, "invalid", call{method: "GET", path: "/api/folders?" + bad, token: ada})
	}
}

func TestPagesOfSeries(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	for _, name := range []string{"Tide", "Kite", "Salt"} {
		srv.add(srv.ada, teleplay.File{Name: name + " S01E01.mkv"})
		srv.add(srv.ada, teleplay.File{Name: name + " S01E02.mkv"})
	}
	for _, list := range []string{"/api/series?", "/api/series?folder_id=0&"} {
		srv.wantListedNames(token, list+"limit=2", "Kite, Salt")
		srv.wantListedNames(token, list+"limit=2&offset=2", "Tide")
		srv.wantListedNames(token, list+"offset=3", "")
		srv.wantListedNames(token, list+"limit=2&at_home=1", "")
	}
	all := decode[[]struct{ Key string }](t, srv.wantStatus(200, call{method: "GET", path: "/api/series", token: token}))
	srv.wantFields(token, "/api/works", "works.0.series_key", `"`+all[0].Key+`"`)
}
