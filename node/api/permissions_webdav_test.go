package api_test

import (
	"fmt"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func bearerHeader(token string) http.Header { return http.Header{"Authorization": {"Bearer " + token}} }

// davTree returns the URLs of all folders that a login finds, and the names of all files. It reads each file.
func (srv *testServer) davTree(login http.Header) (folders, files []string) {
	folders = []string{"/dav/"}
	for i := 0; i < len(folders); i++ {
		page := string(srv.wantRaw(200, davCall("GET", folders[i], "", login)))
		inside := hrefsOf(srv.propfind(davCall("PROPFIND", folders[i], "1", login)))[1:]
		for _, href := range inside {
			if strings.HasSuffix(href, "/") {
				folders = append(folders, href)
				continue
			}
			srv.wantRaw(200, davCall("GET", href, "", login))
			name, err := url.PathUnescape(path.Base(href))
			must(srv.t, err)
			files = append(files, name)
		}
		if strings.Count(page, "<li>") != len(inside) {
			srv.t.Errorf("the page of %s has other entries than its list %v: %s", folders[i], inside, page)
		}
	}
	slices.Sort(files)
	return folders, files
}

// davAnswers returns the responses to PROPFIND and GET, without what differs between any two requests.
func (srv *testServer) davAnswers(url string, login http.Header) (text string) {
	for _, method := range []string{"PROPFIND", "GET"} {
		a := srv.send(davCall(method, url, "1", login))
		a.Header.Del("X-Request-Id")
		a.Header.Del("Date")
		text += fmt.Sprintln(a.StatusCode, a.Header, string(a.body))
	}
	return text
}

// davGuesses returns, for each file and folder of the household, the names by which it could be asked for.
func (h *household) davGuesses() map[string][]string {
	rows, err := h.tables.QueryContext(h.t.Context(), `SELECT file_name, ' [id' || id || ']' FROM files UNION ALL SELECT name, ' [dir' || id || ']' FROM folders`)
	must(h.t, err)
	defer rows.Close()
	guesses := map[string][]string{}
	for rows.Next() {
		var name, mark string
		must(h.t, rows.Scan(&name, &mark))
		stem, ext := strings.TrimSuffix(name, path.Ext(name)), path.Ext(name)
		if guesses[name] = []string{name, stem + mark + ext}; ext == ".srt" {
			guesses[name][1] = stem + "." + mark[1:] + ext
		} else if strings.Contains(name, "Horror") {
			guesses[name] = append(guesses[name], stem+mark+".en.srt")
		}
	}
	must(h.t, rows.Err())
	return guesses
}

// Each kind of viewer lists exactly its files. In each folder, each name of a hidden file or folder, also with its id,
// gets the same responses as a name that does not exist.
func TestPermissionsOfWebDAV(t *testing.T) {
	needs.NoRaceDetector(t)
	h := newHousehold(t)
	h.film(h.bob, "Private Letter (2011).mkv", h.folder(h.bob, "Private at Bob's", 0), 0)
	childPassword := decode[scoped](t, h.wantStatus(201, call{method: "POST", path: "/api/auth/app-passwords", token: h.login(h.ada).AccessToken,
		body: map[string]any{"name": "Kodi", "scope": "watch", "profile_id": h.child, "short": true}})).Password
	ofChild := []string{"Seen Fable (2002).mkv", "Seen Kite S01E01.mkv", "Seen Kite S01E02.mkv", "Seen Tale (2001).mkv"}
	ofAda := append([]string{"Secret Diary (2007).mkv", "Secret Drama (2004).mkv", "Secret Horror (2003).en.srt", "Secret Horror (2003).mkv", "Secret Unrated (2005).mkv", "Secret War (2006).mkv"}, ofChild...)
	viewers := []struct {
		name   string
		login  http.Header
		files  []string
		hidden []string // beginnings of the names that it must not find
	}{
		{"a member", basicAuth(h.appPassword(h.ada, "watch").Password), ofAda, []string{"Private"}},
		{"a child's token", bearerHeader(h.switchTo(h.login(h.ada).AccessToken, h.child, "").AccessToken), ofChild, []string{"Private", "Secret"}},
		{"a child's password", basicAuth(childPassword), ofChild, []string{"Private", "Secret"}},
		{"another person", bearerHeader(h.anotherNode().login(h.bob).AccessToken), []string{"Private Film (2008).mkv", "Private Letter (2011).mkv", "Secret War (2006).mkv", "Seen Fable (2002).mkv"},
			[]string{"Seen Kite", "Seen films", "Secret Horror", "Secret papers"}},
	}
	guesses, asked := h.davGuesses(), 0
	for _, node := range h.withWebDAV(func(o *options) { o.Limits.Off = true }) {
		for _, v := range viewers {
			folders, files := node.davTree(v.login)
			if diff := cmp.Diff(v.files, files); diff != "" {
				t.Errorf("%s lists other files:\n%s", v.name, diff)
			}
			missing := node.davAnswers("/dav/Nothing.mkv", v.login)
			for name, list := range guesses {
				if !slices.ContainsFunc(v.hidden, func(start string) bool { return strings.HasPrefix(name, start) }) {
					continue
				}
				for _, folder := range folders {
					for _, guess := range list {
						asked += 2
						if got := node.davAnswers(folder+url.PathEscape(guess), v.login); got != missing || !strings.HasPrefix(got, "404") {
							t.Fatalf("%s asks for %s%s, and gets\n%s\ninstead of\n%s", v.name, folder, guess, got, missing)
						}
					}
				}
			}
		}
		for _, guess := range guesses["Secret Horror (2003).mkv"] { // the guesses work for the owner
			node.wantRaw(200, davCall("GET", "/dav/Seen%20cartoons/"+url.PathEscape(guess), "", viewers[0].login))
		}
	}
	t.Logf("%d requests for hidden files and folders", asked)
}

func TestWebDAVRefusesOtherLogins(t *testing.T) {
	needs.NoRaceDetector(t)
	srv := newServer(t)
	eve, err := srv.db.SaveUser(t.Context(), teleplay.Person{ID: 700000003, FirstName: "Eve"})
	must(t, err)
	film := srv.add(srv.ada, teleplay.File{Name: "a.mp4", Size: 5})
	type refused struct {
		login  http.Header
		query  string
		status int
	}
	logins := map[string]refused{"a ticket for the file": {nil, "ticket=" + srv.ticket(srv.login(srv.ada).AccessToken, film.ID, "").Ticket, 401}}
	for name, c := range srv.invalidCredentials(srv.login(eve).AccessToken) {
		logins[name] = refused{bearerHeader(c.token), c.query, c.status}
	}
	for _, scope := range []teleplay.Scope{teleplay.ScopePlaylists, teleplay.ScopeUpload} {
		logins["a password for "+string(scope)] = refused{basicAuth(srv.appPassword(srv.ada, scope).Password), "", 403}
	}
	logins["a login for uploads"] = refused{bearerHeader(srv.loginWithScope(srv.ada, teleplay.ScopeUpload).AccessToken), "", 403}
	logins["the password of a user outside AUTH_USERS"] = refused{basicAuth(srv.appPassword(eve, "watch").Password), "", 403}
	for _, node := range srv.withWebDAV(func(o *options) { o.Limits.Off, o.AuthUsers = true, []int64{srv.ada.TelegramID} }) {
		for name, c := range logins {
			for _, method := range []string{"PROPFIND", "GET", "HEAD"} {
				for _, path := range []string{"/dav/", "/dav/a.mp4", "/dav/missing.mp4"} {
					if got := node.send(davCall(method, path+"?"+c.query, "1", c.login)).StatusCode; got != c.status {
						t.Errorf("%s %s with %s: got status %d, want %d", method, path, name, got, c.status)
					}
				}
			}
		}
	}
}

// Access that ends is also refused for a path that was just read, which a follower may answer by itself.
func TestWebDAVAfterAccessHasEnded(t *testing.T) {
	needs.NoRaceDetector(t)
	srv := newServer(t)
	folder, err := srv.db.AddFolder(t.Context(), srv.ada.ID, "Films", 0)
	must(t, err)
	srv.add(srv.ada, teleplay.File{Name: "a.mp4", Folder: folder.ID, Size: 5})
	for i := range 2 {
		node := srv.withWebDAV(func(o *options) { o.Limits.Off = true })[i]
		must(t, srv.db.SetShares(t.Context(), srv.ada.ID, folder.ID, []teleplay.Share{{Member: srv.bob.ID}}))
		owner, lost, password := node.login(srv.ada).AccessToken, node.login(srv.ada).AccessToken, node.appPassword(srv.ada, "watch")
		for _, c := range []struct {
			login  http.Header
			end    call
			status int
		}{
			{bearerHeader(lost), call{method: "POST", path: "/api/auth/logout", token: lost}, 401},
			{basicAuth(password.Password), call{method: "DELETE", path: "/api/auth/app-passwords/" + itoa(password.ID), token: owner}, 401},
			{basicAuth(node.appPassword(srv.bob, "watch").Password), call{method: "PUT", path: "/api/folders/" + itoa(folder.ID) + "/shares", body: `{"shares":[]}`, token: owner}, 404},
		} {
			node.wantRaw(200, davCall("GET", "/dav/Films/a.mp4", "", c.login))
			if a := node.send(c.end); a.StatusCode/100 != 2 {
				t.Fatalf("%s %s: status %d: %s", c.end.method, c.end.path, a.StatusCode, a.body)
			}
			node.wantRaw(c.status, davCall("PROPFIND", "/dav/Films/", "1", c.login))
			must(t, node.api.RefreshAccess(t.Context())) // a follower does this every 20 s
			node.wantRaw(c.status, davCall("GET", "/dav/Films/a.mp4", "", c.login))
		}
	}
}
