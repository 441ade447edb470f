package api_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestListRoutes(t *testing.T) {
	srv := newTestServer(t)
	parent, tv := srv.Login(srv.Ada).AccessToken, srv.LoginWithScope(srv.Ada, teleplay.ScopeWatch).AccessToken
	ask := func(status int, method, path string, body any) apitest.Response {
		t.Helper()
		return srv.WantStatus(status, apitest.Call{Method: method, Path: path, Token: tv, Body: body})
	}
	film := srv.GivePoster(srv.WorkOf(srv.Add(srv.Ada, teleplay.File{Name: "Tide (2001).mkv", Duration: 6000})))
	song := srv.Add(srv.Ada, teleplay.File{Name: "Wind.mp3", Kind: teleplay.Audio}).ID
	file := srv.AddContent("Road.m3u", teleplay.Document, []byte("\ufeff#EXTINF:-1,Radio\r\nhttp://radio.invalid/\r\n.\\wind.mp3\r\nWind.mp3\r\n")).ID
	srv.WantFields(tv, "/api/files/"+apitest.Itoa(file)+"/entries",
		"entries.# entries.0.title entries.0.file entries.1.file.id", `3 "Radio" null `+apitest.Itoa(song))
	srv.WantFields(tv, "/api/lists", "lists.# lists.0.kind lists.1.kind", `2 "watch_later" "favorites"`)

	events := openEvents(srv, tv, "")
	events.next()
	id := apitest.Decode[struct{ ID int32 }](t, ask(201, "POST", "/api/lists", map[string]any{"name": "Road", "file_id": file})).ID
	events.want("list", "added")
	events.close()
	path := "/api/lists/" + apitest.Itoa(id)
	ask(201, "POST", path+"/items", map[string]any{"work_id": film})
	ask(204, "PATCH", path+"/items", map[string]any{"work_id": film, "position": 0})
	ask(200, "PATCH", path, `{"name":" Trip "}`)
	srv.WantFields(tv, path+"?limit=1", "name count items.0.work_id next_cursor", fmt.Sprintf(`"Trip" 2 %d "1"`, film))
	srv.WantFields(tv, path+"?limit=1&cursor=1", "items.0.title items.0.position next_cursor", `"Wind" 1 null`)
	srv.WantFields(tv, path+"/queue?shuffle=true", "files.#", "2")
	srv.WantFields(tv, "/api/lists?work_id="+apitest.Itoa(film), "lists.0.contains lists.2.contains lists.2.picture_urls.#", "false true 1")

	for _, body := range []string{`{}`, `{"work_id":1,"file_id":1}`, `{"work_id":-1}`} {
		ask(422, "POST", path+"/items", body)
	}
	ask(422, "POST", "/api/lists", `{"name":" "}`)
	ask(422, "POST", "/api/lists", map[string]any{"name": "No playlist", "file_id": song})
	ask(403, "DELETE", "/api/lists/1", nil)
	ask(404, "GET", "/api/lists/-5", nil)

	ask(403, "POST", "/api/keeps", map[string]any{"list_id": id})
	srv.WantFields(tv, path, "keep_id", apitest.Itoa(addKeep(srv, parent, map[string]any{"list_id": id})))
	ask(403, "DELETE", path+"/items?file_id="+apitest.Itoa(song), nil)
	srv.WantStatus(204, apitest.Call{Method: "DELETE", Path: path + "/items?file_id=" + apitest.Itoa(song), Token: parent})
	ask(403, "POST", path+"/items", map[string]any{"file_id": song})
	ask(201, "POST", "/api/lists/1/items", map[string]any{"file_id": song})
	ask(403, "DELETE", path, nil)
	srv.WantFields(tv, "/api/keeps", "keeps.0.name keeps.0.files keeps.0.list_id", `"Trip" 1 `+apitest.Itoa(id))
	srv.WantStatus(204, apitest.Call{Method: "DELETE", Path: path, Token: parent})
	srv.WantFields(tv, "/api/keeps", "keeps.#", "0")
	ask(404, "GET", path, nil)
}

func TestKeptFavouritesNeedTheScopeAll(t *testing.T) {
	srv := newTestServer(t)
	parent, tv := srv.Login(srv.Ada).AccessToken, srv.LoginWithScope(srv.Ada, teleplay.ScopeWatch).AccessToken
	film := srv.Add(srv.Ada, teleplay.File{Name: "Tide (2001).mkv", Duration: 6000}).ID
	addKeep(srv, parent, map[string]any{"list_id": 2})
	mark := func(status int, token, name string) {
		t.Helper()
		srv.WantStatus(status,
			apitest.Call{Method: "POST", Path: "/api/files/batch-mark", Token: token, Body: map[string]any{"ids": []int32{film}, name: true}})
	}
	mark(403, tv, "favorite")
	mark(200, tv, "watched")
	srv.WantStatus(403, apitest.Call{Method: "PATCH", Path: "/api/files/" + apitest.Itoa(film), Token: tv, Body: `{"favorite":true}`})
	srv.WantFields(tv, "/api/keeps", "keeps.0.files", "0")
	mark(200, parent, "favorite")
	srv.WantFields(tv, "/api/keeps", "keeps.0.files", "1")
}
