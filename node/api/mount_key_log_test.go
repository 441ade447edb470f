package api_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/apps/stremio"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/node/api"
)

// The key is in each path of the add-on, so neither a failure nor a wrong path may log one.
func TestNoLogHasTheKeyOfStremio(t *testing.T) {
	var log logBuffer
	srv := apitest.New(t)
	film := srv.Add(srv.Ada, teleplay.File{Name: "Salt (2017).mkv", Size: 9})
	srv.WorkOf(film)
	key := srv.AppPassword(srv.Ada, teleplay.ScopeStremio).Password
	change := func(o *apitest.Options) {
		logTo(&log)(o)
		o.Protocols = []api.Protocol{stremio.Protocol()}
	}
	dbtest.Fail(t, srv.DB, "read file", errors.New("the disk has failed"))
	for _, node := range []*apitest.Server{srv.AnotherNode(change), srv.FollowerOverNetwork(change)} {
		for path, status := range map[string]int{
			"/manifest.json": 200, "/configure": 404, "/stream/movie/x": 400, "x/manifest.json": 401, "/video/" + apitest.Itoa(film.ID) + "/a": 500,
		} {
			node.WantRaw(status, apitest.Call{Method: "GET", Path: "/stremio/" + key + path})
		}
		node.WantRaw(404, apitest.Call{Method: "POST", Path: "/stremio/" + key + "/manifest.json"})
	}
	if text := log.String(); !strings.Contains(text, "the disk has failed") || strings.Contains(text, strings.TrimPrefix(key, "tpa1.")) {
		t.Errorf("the log must have the failure, and not the key %s:\n%s", key, text)
	}
}
