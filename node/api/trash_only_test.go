package api_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestTrashDeletesOnlyWhatIsInIt(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	call := func(method, path string, body any) apitest.Call {
		return apitest.Call{Method: method, Path: path, Body: body, Token: token}
	}
	for _, kind := range []string{"file", "folder"} {
		id := srv.NewObject(srv.Ada, kind)
		path, restore := fmt.Sprintf("/api/%ss/%d", kind, id), call("POST", "/api/trash/restore", fmt.Sprintf(`{"%s_ids":[%d]}`, kind, id))
		srv.WantStatus(200, call("DELETE", path, nil))
		srv.WantStatus(200, restore) // in a second tab
		srv.WantStatus(409, call("DELETE", path+"?from_trash=1", nil))
		srv.WantStatus(409, call("DELETE", path+"?from_trash=1&permanent=1", nil))
		srv.WantStatus(200, call("DELETE", "/api/trash", nil))
		srv.WantStatus(200, call("GET", path, nil))

		srv.WantStatus(200, call("DELETE", path, nil))
		srv.WantStatus(404, apitest.Call{Method: "DELETE", Path: path + "?from_trash=1", Token: srv.Login(srv.Bob).AccessToken})
		srv.WantStatus(200, call("DELETE", path+"?from_trash=1", nil))
		srv.WantStatus(404, call("DELETE", path+"?from_trash=1", nil))
	}
}
