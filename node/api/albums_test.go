package api_test

import (
	"bytes"
	"context"
	"encoding/json"
	"image"
	"image/png"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/details"
)

// newAlbum adds a song with tags, and returns the key of the user's first album.
func newAlbum(srv *apitest.Server, user teleplay.User) string {
	srv.T.Helper()
	f := srv.Add(user, teleplay.File{Name: "01.mp3", Kind: teleplay.Audio, Duration: 60})
	check.OK(srv.T, srv.DB.SetTags(srv.T.Context(), f.ID,
		teleplay.FileTags{Song: teleplay.Tags{Title: "Tide", Artist: "The Ferries", Album: "Harbour", Track: 1}, Cover: teleplay.Thumb{Bytes: []byte("x")}}))
	albums, err := srv.DB.Albums(srv.T.Context(), user.ID)
	check.OK(srv.T, err)
	return albums[0].Key
}

func TestAlbums(t *testing.T) {
	srv := newTestServer(t)
	token, key := srv.Login(srv.Ada).AccessToken, newAlbum(srv, srv.Ada)
	for path, want := range map[string]string{
		"/api/albums":        `"name":"Harbour","artist":"The Ferries","year":null,"songs":1,"duration":60,"thumbnail_url":"/api/thumbnail/`,
		"/api/albums/" + key: `"song":{"title":"Tide","artist":"The Ferries","album":"Harbour","disc":null,"track":1}`,
	} {
		if got := string(srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: token}).Bytes); !strings.Contains(got, want) {
			t.Errorf("%s returns %s, which lacks %s", path, got, want)
		}
	}
	srv.WantError(404, "not_found", apitest.Call{Method: "GET", Path: "/api/albums/" + key, Token: srv.Login(srv.Bob).AccessToken})
}

// The tags give the order of the songs, and a picture beside them is their cover and no photo.
func TestAlbumInFolder(t *testing.T) {
	srv := newTestServer(t)
	ctx, token, folder := t.Context(), srv.Login(srv.Ada).AccessToken, srv.ShareWithBob()
	get := func(path string) []byte {
		return srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: token}).Bytes
	}
	var songs []int32
	for i, name := range []string{"Morning.mp3", "Evening.mp3", "Night.mp3"} {
		songs = append(songs, srv.Add(srv.Ada, teleplay.File{Name: name, Kind: teleplay.Audio, Folder: folder}).ID)
		check.OK(t, srv.DB.SetTags(ctx, songs[i], teleplay.FileTags{Song: teleplay.Tags{Album: "Day", Track: i + 1}}))
	}
	srv.Add(srv.Ada, teleplay.File{Name: "cover.jpg", Kind: teleplay.Image, Folder: folder, Size: 100})
	check.OK(t, srv.DB.Regroup(ctx))
	_, _, err := details.New(details.Options{Catalog: srv.DB.WorkDetails, ReadFile: func(context.Context, teleplay.File) ([]byte, error) {
		var b bytes.Buffer
		err := png.Encode(&b, image.NewGray(image.Rect(0, 0, 16, 16)))
		return b.Bytes(), err
	}}).Step(ctx)
	check.OK(t, err)
	if next := get("/api/files/" + apitest.Itoa(songs[0]) + "/next"); !bytes.Contains(next, []byte("Evening.mp3")) {
		t.Errorf("the next song is %s", next)
	}
	if photos := get("/api/files?photos=1"); bytes.Contains(photos, []byte("cover.jpg")) {
		t.Errorf("the photos are %s", photos)
	}
	var albums []struct {
		Cover string `json:"thumbnail_url"`
	}
	if check.OK(t, json.Unmarshal(get("/api/albums"), &albums)); len(albums) != 1 ||
		albums[0].Cover == "" || !bytes.HasPrefix(get(albums[0].Cover), []byte("\xff\xd8")) {
		t.Errorf("the albums have the covers %q", albums)
	}
}
