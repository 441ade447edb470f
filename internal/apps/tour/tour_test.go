package tour_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/fstest"

	"github.com/teleplay/teleplay/internal/apps/tour"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestMain(m *testing.M) { apitest.Main(m) }

// send returns the status and the body. The routes of the tour are not in openapi.json, with which Server.Do would compare them.
func send(srv *apitest.Server, c apitest.Call) (int, string) {
	response := srv.Raw(c)
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	check.OK(srv.T, err)
	return response.StatusCode, string(body)
}

func TestOnlyAnAdministratorReachesTheDemo(t *testing.T) {
	var calls atomic.Int32
	demo := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		calls.Add(1)
		switch r.URL.Path {
		case "/secret/look":
			io.WriteString(w, `{"film":7}`)
		case "/secret/attach-channel":
			http.Error(w, "The bot is not there.", http.StatusConflict)
		default:
			http.NotFound(w, r)
		}
	}))
	defer demo.Close()
	for _, role := range []string{apitest.SingleNode, apitest.FollowerNode} {
		calls.Store(0)
		srv := apitest.Setup{Role: role}.Start(t, func(o *apitest.Options) {
			o.AdminUsers, o.Protocols = []int64{700000001}, append(o.Protocols, tour.Protocol(demo.URL+"/secret", nil))
		})
		admin := srv.Login(srv.Ada).AccessToken
		child := srv.SwitchTo(srv.Login(srv.Ada).AccessToken, srv.AddProfile(admin, map[string]any{"name": "Kid", "max_age": 6}), "").AccessToken
		for who, token := range map[string]string{
			"nobody": "", "a member": srv.Login(srv.Bob).AccessToken, "a child": child,
			"a login that only watches": srv.LoginWithScope(srv.Ada, teleplay.ScopeWatch).AccessToken,
		} {
			for _, path := range []string{"/api/tour/steps/look", "/api/tour/starts/1"} {
				if status, _ := send(srv, apitest.Call{Method: "POST", Path: path, Token: token}); status != 401 && status != 403 && status != 404 {
					t.Errorf("%s: %s gets the status %d for %s", role, who, status, path)
				}
			}
		}
		check.Equal(t, calls.Load(), int32(0))
		for step, want := range map[string]struct {
			status int
			body   string
		}{"look": {200, `{"film":7}`}, "attach-channel": {400, "The bot is not there."}, "unknown": {404, "not_found"}, "..%2Flook": {404, "not_found"}} {
			status, body := send(srv, apitest.Call{Method: "POST", Path: "/api/tour/steps/" + step, Token: admin})
			if status != want.status || !strings.Contains(body, want.body) {
				t.Errorf("%s: the step %s gets %d %s, want %v", role, step, status, body, want)
			}
		}
		check.Equal(t, calls.Load(), int32(3))
	}
}

func TestOnlyThePageAnnouncesTheTour(t *testing.T) {
	const page = `<!doctype html><html lang="en">`
	files := fstest.MapFS{"index.html": {Data: []byte(page)}, "other.html": {Data: []byte(page)}}
	srv := apitest.New(t, func(o *apitest.Options) { o.Web = tour.Announce(files) })
	for path, want := range map[string]string{"/films": `<!doctype html><html data-tour lang="en">`, "/other.html": page} {
		_, body := send(srv, apitest.Call{Method: "GET", Path: path})
		check.Equal(t, body, want)
	}
}
