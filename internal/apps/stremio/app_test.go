package stremio_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/apps/dav"
	"github.com/teleplay/teleplay/internal/apps/jellyfin"
	"github.com/teleplay/teleplay/internal/apps/stremio"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/node/api"
)

func withProtocols(o *apitest.Options) {
	o.Protocols = []api.Protocol{dav.Protocol(), jellyfin.Protocol(apitest.Channel), stremio.Protocol()}
}

func withoutLimits(o *apitest.Options) { withProtocols(o); o.Limits.Off = true }

// leaderAndFollower starts two more nodes for a library.
func leaderAndFollower(srv *apitest.Server) []*apitest.Server {
	return []*apitest.Server{srv.AnotherNode(withoutLimits), srv.FollowerOverNetwork(withoutLimits)}
}

// app is a Stremio that has a key.
type app struct {
	*apitest.Server
	key apitest.Scoped
}

func newApp(srv *apitest.Server, user teleplay.User, profile int32) app {
	body := map[string]any{"name": "Stremio", "scope": "stremio"}
	if profile != 0 {
		body["profile_id"] = profile
	}
	added := srv.WantStatus(201, apitest.Call{Method: "POST", Path: "/api/auth/app-passwords", Token: srv.Login(user).AccessToken, Body: body})
	return app{srv, apitest.Decode[apitest.Scoped](srv.T, added)}
}

// call returns a request for a path below the key.
func (a app) call(format string, args ...any) apitest.Call {
	return apitest.Call{Method: "GET", Path: "/stremio/" + a.key.Password + fmt.Sprintf(format, args...)}
}

// open returns the bytes at a URL that the add-on has given.
func (a app) open(address string) string {
	a.T.Helper()
	u, err := url.Parse(address)
	check.OK(a.T, err)
	return string(a.WantRaw(200, apitest.Call{Method: "GET", Path: u.RequestURI()}))
}

type meta struct {
	ID, Type, Name, Poster, Description, ReleaseInfo, Runtime string
	Links                                                     []struct{ Name, Category, URL string }
	Videos                                                    []struct {
		ID, Title, Released string
		Season, Episode     int
	}
}

type stream struct {
	URL, Name, Description string
	Subtitles              []struct{ URL, Lang string }
	BehaviorHints          struct {
		Filename, BingeGroup string
		VideoSize            int64
		NotWebReady          bool
	}
}

type answer struct {
	Metas   []meta
	Meta    meta
	Streams []stream
}

func (a app) read(c apitest.Call) (out answer) {
	a.T.Helper()
	check.OK(a.T, json.Unmarshal(a.WantRaw(200, c), &out))
	return out
}

func (a app) get(format string, args ...any) answer {
	a.T.Helper()
	return a.read(a.call(format, args...))
}

// want compares the names of an answer's metas, the ids of its episodes, or the file names of its streams.
func (a app) want(path string, want ...string) {
	a.T.Helper()
	var got []string
	out := a.get("%s", path)
	for _, m := range out.Metas {
		got = append(got, m.Name)
	}
	for _, v := range out.Meta.Videos {
		got = append(got, strings.TrimPrefix(v.ID, out.Meta.ID))
	}
	for _, s := range out.Streams {
		got = append(got, s.BehaviorHints.Filename)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		a.T.Errorf("%s (-want +got):\n%s", path, diff)
	}
}

// addVideos adds videos to a folder of a user, each a second after the other.
func addVideos(srv *apitest.Server, user teleplay.User, folder int32, names ...string) (all []teleplay.File) {
	for _, name := range names {
		srv.Clock.Advance(time.Second)
		all = append(all, srv.Add(user, teleplay.File{Name: name, Folder: folder, Size: 2048, Duration: 6000}))
	}
	return all
}

// describe stores what a look-up or an NFO file would find for the work of a file.
func describe(srv *apitest.Server, f teleplay.File, r details.Result) {
	task := details.Task{Work: srv.WorkOf(f), Files: []details.File{{}}}
	task.Files[0].Place.Role = teleplay.RoleVersion
	check.OK(srv.T, srv.DB.WorkDetails.Store(srv.T.Context(), task, r))
}
