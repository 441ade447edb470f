package api_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestVersionsOfAnEpisode(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	add := func(name string, size int64, length float64) int32 {
		return srv.Add(srv.Ada, teleplay.File{Name: "Loki.S01" + name + ".mkv", Size: size, Duration: length}).ID
	}
	get := func(path string, id int32) apitest.Call {
		return apitest.Call{Method: "GET", Path: fmt.Sprintf(path, id), Token: token}
	}
	best, small := add("E02.1080p.Hindi", 900, 600), add("E02.720p.Hindi", 400, 601)
	english, long := add("E02.480p.English", 300, 600), add("E02.360p.Hindi", 250, 900)
	laterBest, laterSmall := add("E04.1080p.Hindi", 900, 600), add("E04.720p.Hindi", 400, 600)

	type file struct {
		ID        int32
		VersionOf int32 `json:"version_of"`
	}
	type version struct {
		File       file
		Resolution string
		Languages  []string
		SameCut    bool `json:"same_cut"`
		Smaller    bool
	}
	check.Equal(t, apitest.Decode[struct{ Versions []version }](t, srv.WantStatus(200, get("/api/files/%d/versions", best))).Versions, []version{
		{file{ID: best}, "1080p", []string{"hi"}, true, false}, {file{ID: small}, "720p", []string{"hi"}, true, true},
		{file{ID: english}, "480p", []string{"en"}, true, false}, {file{ID: long}, "360p", []string{"hi"}, false, false},
	})

	srv.WantStatus(200, apitest.Call{Method: "PUT", Path: fmt.Sprintf("/api/files/%d/progress", small), Token: token, Body: `{"position":200}`})
	next := apitest.Decode[struct {
		ID      int32
		Work    file
		Missing map[string]int `json:"missing_before"`
	}](t, srv.WantStatus(200, get("/api/files/%d/next", small)))
	check.Equal(t, next.ID, laterSmall)
	check.Equal(t, next.Missing, map[string]int{"season": 1, "episode": 3})
	check.Equal(t, apitest.Decode[struct{ Files []file }](t, srv.WantStatus(200, get("/api/works/%d", next.Work.ID))).Files,
		[]file{{best, small}, {small, 0}, {english, small}, {long, small}, {laterBest, laterSmall}, {laterSmall, 0}})
}
