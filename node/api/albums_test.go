package api_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
)

// newAlbum adds a song with tags, and returns the key of the user's first album.
func (srv *testServer) newAlbum(user teleplay.User) string {
	srv.t.Helper()
	f := srv.add(user, teleplay.File{Name: "01.mp3", Kind: teleplay.Audio, Duration: 60})
	must(srv.t, srv.db.SetTags(srv.t.Context(), f.ID, teleplay.FileTags{Song: teleplay.Tags{Title: "Tide", Artist: "The Ferries", Album: "Harbour", Track: 1}, Cover: teleplay.Thumb{Bytes: []byte("x")}}))
	albums, err := srv.db.Albums(srv.t.Context(), user.ID)
	must(srv.t, err)
	return albums[0].Key
}

func TestAlbums(t *testing.T) {
	srv := newTestServer(t)
	token, key := srv.login(srv.ada).AccessToken, srv.newAlbum(srv.ada)
	for path, want := range map[string]string{
		"/api/albums":        `"name":"Harbour","artist":"The Ferries","year":null,"songs":1,"duration":60,"thumbnail_url":"/api/thumbnail/`,
		"/api/albums/" + key: `"song":{"title":"Tide","artist":"The Ferries","album":"Harbour","disc":null,"track":1}`,
	} {
		if got := string(srv.wantStatus(200, call{method: "GET", path: path, token: token}).body); !strings.Contains(got, want) {
			t.Errorf("%s returns %s, which lacks %s", path, got, want)
		}
	}
	srv.wantError(404, "not_found", call{method: "GET", path: "/api/albums/" + key, token: srv.login(srv.bob).AccessToken})
}
