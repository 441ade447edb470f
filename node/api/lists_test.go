package api_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay"
)

func TestListRoutes(t *testing.T) {
	srv := newTestServer(t)
	parent, tv := srv.login(srv.ada).AccessToken, srv.loginWithScope(srv.ada, teleplay.ScopeWatch).AccessToken
	ask := func(status int, method, path string, body any) response {
		t.Helper()
		return srv.wantStatus(status, call{method: method, path: path, token: tv, body: body})
	}
	film := srv.givePoster(srv.workOf(srv.add(srv.ada, teleplay.File{Name: "Tide (2001).mkv", Duration: 6000})))
	song := srv.add(srv.ada, teleplay.File{Name: "Wind.mp3", Kind: teleplay.Audio}).ID
	file := srv.addContent("Road.m3u", teleplay.Document, []byte("\ufeff#EXTINF:-1,Radio\r\nhttp://radio.invalid/\r\n.\\wind.mp3\r\nWind.mp3\r\n")).ID
	srv.wantFields(tv, "/api/files/"+itoa(file)+"/entries", "entries.# entries.0.title entries.0.file entries.1.file.id", `3 "Radio" null `+itoa(song))
	srv.wantFields(tv, "/api/lists", "lists.# lists.0.kind lists.1.kind", `2 "watch_later" "favorites"`)

	events := srv.openEvents(tv, "")
	events.next()
	id := decode[struct{ ID int32 }](t, ask(201, "POST", "/api/lists", map[string]any{"name": "Road", "file_id": file})).ID
	events.want("list", "added")
	events.close()
	path := "/api/lists/" + itoa(id)
	ask(201, "POST", path+"/items", map[string]any{"work_id": film})
	ask(204, "PATCH", path+"/items", map[string]any{"work_id": film, "position": 0})
	ask(200, "PATCH", path, `{"name":" Trip "}`)
	srv.wantFields(tv, path+"?limit=1", "name count items.0.work_id next_cursor", fmt.Sprintf(`"Trip" 2 %d "1"`, film))
	srv.wantFields(tv, path+"?limit=1&cursor=1", "items.0.title items.0.position next_cursor", `"Wind" 1 null`)
	srv.wantFields(tv, path+"/queue?shuffle=true", "files.#", "2")
	srv.wantFields(tv, "/api/lists?work_id="+itoa(film), "lists.0.contains lists.2.contains lists.2.picture_urls.#", "false true 1")

	for _, body := range []string{`{}`, `{"work_id":1,"file_id":1}`, `{"work_id":-1}`} {
		ask(422, "POST", path+"/items", body)
	}
	ask(422, "POST", "/api/lists", `{"name":" "}`)
	ask(422, "POST", "/api/lists", map[string]any{"name": "No playlist", "file_id": song})
	ask(403, "DELETE", "/api/lists/1", nil)
	ask(404, "GET", "/api/lists/-5", nil)

	ask(403, "POST", "/api/keeps", map[string]any{"list_id": id})
	srv.wantFields(tv, path, "keep_id", itoa(srv.addKeep(parent, map[string]any{"list_id": id})))
	ask(403, "DELETE", path+"/items?file_id="+itoa(song), nil)
	srv.wantStatus(204, call{method: "DELETE", path: path + "/items?file_id=" + itoa(song), token: parent})
	ask(403, "POST", path+"/items", map[string]any{"file_id": song})
	ask(201, "POST", "/api/lists/1/items", map[string]any{"file_id": song})
	ask(403, "DELETE", path, nil)
	srv.wantFields(tv, "/api/keeps", "keeps.0.name keeps.0.files keeps.0.list_id", `"Trip" 1 `+itoa(id))
	srv.wantStatus(204, call{method: "DELETE", path: path, token: parent})
	srv.wantFields(tv, "/api/keeps", "keeps.#", "0")
	ask(404, "GET", path, nil)
}

func TestKeptFavouritesNeedTheScopeAll(t *testing.T) {
	srv := newTestServer(t)
	parent, tv := srv.login(srv.ada).AccessToken, srv.loginWithScope(srv.ada, teleplay.ScopeWatch).AccessToken
	film := srv.add(srv.ada, teleplay.File{Name: "Tide (2001).mkv", Duration: 6000}).ID
	srv.addKeep(parent, map[string]any{"list_id": 2})
	mark := func(status int, token, name string) {
		t.Helper()
		srv.wantStatus(status, call{method: "POST", path: "/api/files/batch-mark", token: token, body: map[string]any{"ids": []int32{film}, name: true}})
	}
	mark(403, tv, "favorite")
	mark(200, tv, "watched")
	srv.wantStatus(403, call{method: "PATCH", path: "/api/files/" + itoa(film), token: tv, body: `{"favorite":true}`})
	srv.wantFields(tv, "/api/keeps", "keeps.0.files", "0")
	mark(200, parent, "favorite")
	srv.wantFields(tv, "/api/keeps", "keeps.0.files", "1")
}

func TestServerWithoutLists(t *testing.T) {
	srv := newTestServer(t, onlyALibrary)
	tv, film := srv.loginWithScope(srv.ada, teleplay.ScopeWatch).AccessToken, srv.add(srv.ada, teleplay.File{Name: "Tide (2001).mkv"}).ID
	for _, path := range []string{"/api/lists", "/api/lists/1", "/api/lists/1/queue"} {
		srv.wantStatus(404, call{method: "GET", path: path, token: tv})
	}
	srv.wantStatus(404, call{method: "POST", path: "/api/lists/1/items", token: tv, body: map[string]any{"file_id": film}})
	srv.wantStatus(200, call{method: "PATCH", path: "/api/files/" + itoa(film), token: tv, body: `{"favorite":true}`})
}
