package api_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// The server prepares a film at the requested position, or where the user has stopped watching.
func TestPrepare(t *testing.T) {
	type start struct {
		name string
		at   int64
	}
	var got []start
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Prepare = func(f teleplay.File, at int64) { got = append(got, start{f.Name, at}) }
	})
	token := srv.Login(srv.Ada).AccessToken
	film := srv.Add(srv.Ada, teleplay.File{Name: "film", Size: 4 << 30, Duration: 1000})
	seen := srv.Add(srv.Ada, teleplay.File{Name: "seen", Size: 1000, Duration: 1000})
	unknownLength := srv.Add(srv.Ada, teleplay.File{Name: "untold", Size: 1000})
	song := srv.Add(srv.Ada, teleplay.File{Name: "song", Size: 1000})
	for f, u := range map[int32]teleplay.ProgressUpdate{film.ID: {Position: 250}, seen.ID: {Position: 950}, unknownLength.ID: {Position: 500, Duration: 1000}} {
		_, err := srv.DB.SaveProgress(t.Context(), srv.Ada.ID, f, u)
		check.OK(t, err)
	}
	for _, row := range []struct {
		file int32
		body any
		want start
	}{
		{film.ID, nil, start{"film", 1 << 30}},
		{film.ID, `{"position":null}`, start{"film", 1 << 30}},
		{film.ID, `{"position":500}`, start{"film", 2 << 30}},
		{film.ID, `{"position":0}`, start{"film", 0}},
		{film.ID, `{"position":-1}`, start{"film", 0}},
		{film.ID, `{"position":1000}`, start{"film", 0}},
		{film.ID, `{"position":1e300}`, start{"film", 0}},
		{seen.ID, nil, start{"seen", 0}},
		{unknownLength.ID, nil, start{"untold", 500}},
		{song.ID, `{"position":10}`, start{"song", 0}},
	} {
		got = nil
		srv.WantStatus(202, apitest.Call{Method: "POST", Path: fmt.Sprintf("/api/files/%d/prepare", row.file), Body: row.body, Token: token})
		if diff := cmp.Diff([]start{row.want}, got, cmp.AllowUnexported(start{})); diff != "" {
			t.Errorf("request with the body %v: wrong file or position was prepared: %s", row.body, diff)
		}
	}

	many := func(ids ...int32) apitest.Call {
		return apitest.Call{Method: "POST", Path: "/api/stream/prefetch", Body: map[string]any{"file_ids": ids}, Token: token}
	}
	got = nil
	srv.WantStatus(202, many(film.ID, song.ID))
	if diff := cmp.Diff([]start{{"film", 1 << 30}, {"song", 0}}, got, cmp.AllowUnexported(start{})); diff != "" {
		t.Errorf("the API prepared wrong files or positions (-want +got):\n%s", diff)
	}
	got = nil
	srv.WantError(404, "not_found", many(film.ID, srv.Add(srv.Bob, teleplay.File{Size: 10}).ID))
	srv.WantError(422, "invalid", many())
	srv.WantError(422, "invalid", many(make([]int32, 21)...))
	if len(got) > 0 {
		t.Errorf("requests that failed have prepared the files %v", got)
	}
}
