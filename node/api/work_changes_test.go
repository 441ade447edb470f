package api_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestOwnerCorrectsGrouping(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	first, second := srv.Add(srv.Ada, teleplay.File{Name: "one.mp4"}), srv.Add(srv.Ada, teleplay.File{Name: "two.mp4"})
	regroup := func(f teleplay.File, to any, status int) (work int32) {
		t.Helper()
		r := srv.WantStatus(status,
			apitest.Call{Method: "POST", Path: "/api/works/regroup", Token: token, Body: map[string]any{"file_ids": []int32{f.ID}, "to": to}})
		return apitest.Decode[struct {
			ID int32 `json:"work_id"`
		}](t, r).ID
	}
	work := regroup(first, map[string]any{"kind": "series", "title": "Garden Diary", "year": 2024}, 200)
	if same := regroup(second, map[string]any{"work_id": work}, 200); work == 0 || same != work {
		t.Errorf("the files belong to the works %d and %d, want one series", work, same)
	}
	if none, automatic := regroup(first, "none", 200), regroup(second, "automatic", 200); none != 0 || automatic != 0 {
		t.Errorf("the files still belong to the works %d and %d", none, automatic)
	}
	regroup(first, map[string]any{"work_id": work}, 404) // the series has ended with its last file
	for _, to := range []any{nil, "film", 7, map[string]any{}, map[string]any{"work_id": work, "kind": "film"}} {
		regroup(first, to, 422)
	}
}
