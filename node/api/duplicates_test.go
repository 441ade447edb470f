package api_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestDuplicates(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	ask := func(query string) (ids [][]int32) {
		t.Helper()
		type group struct{ Files []struct{ ID int32 } }
		for _, g := range apitest.Decode[[]group](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/files/duplicates" + query, Token: token})) {
			var list []int32
			for _, f := range g.Files {
				list = append(list, f.ID)
			}
			ids = append(ids, list)
		}
		return ids
	}
	if got := ask(""); got != nil {
		t.Errorf("an empty library has the duplicates %v", got)
	}
	once := func(user teleplay.User, document int64) int32 {
		t.Helper()
		srv.Uploads++
		srv.Clock.Advance(time.Second) // files of the same millisecond have no order
		f, err := srv.DB.AddFile(t.Context(),
			teleplay.Upload{File: teleplay.File{User: user.ID, Message: 1000 + srv.Uploads, Name: "Film.mp4", Kind: teleplay.Video},
				Document: document, Chat: 1, Source: srv.Uploads})
		check.OK(t, err)
		return f.ID
	}
	a, b, c, d := once(srv.Ada, 901), once(srv.Ada, 902), once(srv.Ada, 901), once(srv.Ada, 902)
	once(srv.Ada, 903)
	once(srv.Bob, 903)
	if diff := cmp.Diff([][]int32{{a, c}, {b, d}}, ask("")); diff != "" {
		t.Errorf("wrong groups of duplicates (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff([][]int32{{b, d}}, ask("?page=2&per_page=1")); diff != "" {
		t.Errorf("wrong second page of the duplicates (-want +got):\n%s", diff)
	}
	srv.WantError(422, "invalid", apitest.Call{Method: "GET", Path: "/api/files/duplicates?per_page=101", Token: token})
}
