package dav_test

import (
	"fmt"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func bearerHeader(token string) http.Header { return http.Header{"Authorization": {"Bearer " + token}} }

// davTree returns the URLs of all folders that a login finds, and the names of all files. It reads each file.
func davTree(srv *apitest.Server, login http.Header) (folders, files []string) {
	folders = []string{"/dav/"}
	for i := 0; i < len(folders); i++ {
		page := string(srv.WantRaw(200, davCall("GET", folders[i], "", login)))
		inside := hrefsOf(propfind(srv, davCall("PROPFIND", folders[i], "1", login)))[1:]
		for _, href := range inside {
			if strings.HasSuffix(href, "/") {
				folders = append(folders, href)
				continue
			}
			srv.WantRaw(200, davCall("GET", href, "", login))
			name, err := url.PathUnescape(path.Base(href))
			check.OK(srv.T, err)
			files = append(files, name)
		}
		if strings.Count(page, "<li>") != len(inside) {
			srv.T.Errorf("the page of %s has other entries than its list %v: %s", folders[i], inside, page)
		}
	}
	slices.Sort(files)
	return folders, files
}

// davAnswers returns the responses to PROPFIND and GET, without what differs between any two requests.
func davAnswers(srv *apitest.Server, url string, login http.Header) (text string) {
	for _, method := range []string{"PROPFIND", "GET"} {
		a := send(srv, davCall(method, url, "1", login))
		a.Header.Del("X-Request-Id")
		a.Header.Del("Date")
		text += fmt.Sprintln(a.StatusCode, a.Header, string(a.Bytes))
	}
	return text
}

// davGuesses returns, for each file and folder of the household, the names by which it could be asked for.
func davGuesses(h *apitest.Household) map[string][]string {
	rows, err := h.Tables.QueryContext(h.T.Context(),
		`SELECT file_name, ' [id' || id || ']' FROM files UNION ALL SELECT name, ' [dir' || id || ']' FROM folders`)
	check.OK(h.T, err)
	defer rows.Close()
	guesses := map[string][]string{}
	for rows.Next() {
		var name, mark string
		check.OK(h.T, rows.Scan(&name, &mark))
		stem, ext := strings.TrimSuffix(name, path.Ext(name)), path.Ext(name)
		if guesses[name] = []string{name, stem + mark + ext}; ext == ".srt" {
			guesses[name][1] = stem + "." + mark[1:] + ext
		} else if strings.Contains(name, "Horror") {
			guesses[name] = append(guesses[name], stem+mark+".en.srt")
		}
	}
	check.OK(h.T, rows.Err())
	return guesses
}

// Each kind of viewer lists exactly its files. In each folder, each name of a hidden file or folder, also with its id,
// gets the same responses as a name that does not exist.
func TestPermissionsOfWebDAV(t *testing.T) {
	needs.NoRaceDetector(t)
	h := apitest.NewHousehold(t)
	h.Film(h.Bob, "Private Letter (2011).mkv", h.Folder(h.Bob, "Private at Bob's", 0), 0)
	childPassword := apitest.Decode[apitest.Scoped](t,
		h.WantStatus(201, apitest.Call{Method: "POST", Path: "/api/auth/app-passwords", Token: h.Login(h.Ada).AccessToken,
			Body: map[string]any{"name": "Kodi", "scope": "watch", "profile_id": h.Child, "short": true}})).Password
	ofChild := []string{"Seen Fable (2002).mkv", "Seen Kite S01E01.mkv", "Seen Kite S01E02.mkv", "Seen Tale (2001).mkv"}
	ofAda := append([]string{"Secret Diary (2007).mkv", "Secret Drama (2004).mkv", "Secret Horror (2003).en.srt",
		"Secret Horror (2003).mkv", "Secret Unrated (2005).mkv", "Secret War (2006).mkv"}, ofChild...)
	viewers := []struct {
		name   string
		login  http.Header
		files  []string
		hidden []string // beginnings of the names that it must not find
	}{
		{"a member", apitest.BasicAuth(h.AppPassword(h.Ada, "watch").Password), ofAda, []string{"Private"}},
		{"a child's token", bearerHeader(h.SwitchTo(h.Login(h.Ada).AccessToken, h.Child, "").AccessToken), ofChild, []string{"Private", "Secret"}},
		{"a child's password", apitest.BasicAuth(childPassword), ofChild, []string{"Private", "Secret"}},
		{"another person", bearerHeader(h.AnotherNode().Login(h.Bob).AccessToken),
			[]string{"Private Film (2008).mkv", "Private Letter (2011).mkv", "Secret War (2006).mkv", "Seen Fable (2002).mkv"},
			[]string{"Seen Kite", "Seen films", "Secret Horror", "Secret papers"}},
	}
	guesses, asked := davGuesses(h), 0
	for _, node := range withWebDAV(h.Server, func(o *apitest.Options) { o.Limits.Off = true }) {
		for _, v := range viewers {
			folders, files := davTree(node, v.login)
			if diff := cmp.Diff(v.files, files); diff != "" {
				t.Errorf("%s lists other files:\n%s", v.name, diff)
			}
			missing := davAnswers(node, "/dav/Nothing.mkv", v.login)
			for name, list := range guesses {
				if !slices.ContainsFunc(v.hidden, func(start string) bool { return strings.HasPrefix(name, start) }) {
					continue
				}
				for _, folder := range folders {
					for _, guess := range list {
						asked += 2
						if got := davAnswers(node, folder+url.PathEscape(guess), v.login); got != missing || !strings.HasPrefix(got, "404") {
							t.Fatalf("%s asks for %s%s, and gets\n%s\ninstead of\n%s", v.name, folder, guess, got, missing)
						}
					}
				}
			}
		}
		for _, guess := range guesses["Secret Horror (2003).mkv"] { // the guesses work for the owner
			node.WantRaw(200, davCall("GET", "/dav/Seen%20cartoons/"+url.PathEscape(guess), "", viewers[0].login))
		}
	}
	t.Logf("%d requests for hidden files and folders", asked)
}

func TestWebDAVRefusesOtherLogins(t *testing.T) {
	needs.NoRaceDetector(t)
	srv := apitest.New(t)
	eve, err := srv.DB.SaveUser(t.Context(), teleplay.Person{ID: 700000003, FirstName: "Eve"})
	check.OK(t, err)
	film := srv.Add(srv.Ada, teleplay.File{Name: "a.mp4", Size: 5})
	type refused struct {
		login  http.Header
		query  string
		status int
	}
	logins := map[string]refused{"a ticket for the file": {nil, "ticket=" + srv.Ticket(srv.Login(srv.Ada).AccessToken, film.ID, "").Ticket, 401}}
	for name, c := range srv.InvalidCredentials(srv.Login(eve).AccessToken) {
		logins[name] = refused{bearerHeader(c.Token), c.Query, c.Status}
	}
	for _, scope := range []teleplay.Scope{teleplay.ScopePlaylists, teleplay.ScopeUpload} {
		logins["a password for "+string(scope)] = refused{apitest.BasicAuth(srv.AppPassword(srv.Ada, scope).Password), "", 403}
	}
	logins["a login for uploads"] = refused{bearerHeader(srv.LoginWithScope(srv.Ada, teleplay.ScopeUpload).AccessToken), "", 403}
	logins["the password of a user outside AUTH_USERS"] = refused{apitest.BasicAuth(srv.AppPassword(eve, "watch").Password), "", 403}
	for _, node := range withWebDAV(srv, func(o *apitest.Options) { o.Limits.Off, o.AuthUsers = true, []int64{srv.Ada.TelegramID} }) {
		for name, c := range logins {
			for _, method := range []string{"PROPFIND", "GET", "HEAD"} {
				for _, path := range []string{"/dav/", "/dav/a.mp4", "/dav/missing.mp4"} {
					if got := send(node, davCall(method, path+"?"+c.query, "1", c.login)).StatusCode; got != c.status {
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
	srv := apitest.New(t)
	folder, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Films", 0)
	check.OK(t, err)
	srv.Add(srv.Ada, teleplay.File{Name: "a.mp4", Folder: folder.ID, Size: 5})
	for i := range 2 {
		node := withWebDAV(srv, func(o *apitest.Options) { o.Limits.Off = true })[i]
		check.OK(t, srv.DB.SetShares(t.Context(), srv.Ada.ID, folder.ID, []teleplay.Share{{Member: srv.Bob.ID}}))
		owner, lost, password := node.Login(srv.Ada).AccessToken, node.Login(srv.Ada).AccessToken, node.AppPassword(srv.Ada, "watch")
		for _, c := range []struct {
			login  http.Header
			end    apitest.Call
			status int
		}{
			{bearerHeader(lost), apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: lost}, 401},
			{apitest.BasicAuth(password.Password),
				apitest.Call{Method: "DELETE", Path: "/api/auth/app-passwords/" + apitest.Itoa(password.ID), Token: owner}, 401},
			{apitest.BasicAuth(node.AppPassword(srv.Bob, "watch").Password),
				apitest.Call{Method: "PUT", Path: "/api/folders/" + apitest.Itoa(folder.ID) + "/shares", Body: `{"shares":[]}`, Token: owner}, 404},
		} {
			node.WantRaw(200, davCall("GET", "/dav/Films/a.mp4", "", c.login))
			if a := send(node, c.end); a.StatusCode/100 != 2 {
				t.Fatalf("%s %s: status %d: %s", c.end.Method, c.end.Path, a.StatusCode, a.Bytes)
			}
			node.WantRaw(c.status, davCall("PROPFIND", "/dav/Films/", "1", c.login))
			check.OK(t, node.API.RefreshAccess(t.Context())) // a follower does this every 20 s
			node.WantRaw(c.status, davCall("GET", "/dav/Films/a.mp4", "", c.login))
		}
	}
}
