package api_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// The server prepares a film at the requested position, or where the user has stopped watching.
func TestPrepare(t *testing.T) {
	type start struct {
		name   string
		second float64
	}
	var got []start
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Prepare = func(f teleplay.File, second float64) { got = append(got, start{f.Name, second}) }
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
		{film.ID, nil, start{"film", 250}},
		{film.ID, `{"position":null}`, start{"film", 250}},
		{film.ID, `{"position":500}`, start{"film", 500}},
		{film.ID, `{"position":0}`, start{"film", 0}},
		{seen.ID, nil, start{"seen", 0}},
		{unknownLength.ID, nil, start{"untold", 500}},
		{song.ID, `{"position":10}`, start{"song", 10}},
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
	if diff := cmp.Diff([]start{{"film", 250}, {"song", 0}}, got, cmp.AllowUnexported(start{})); diff != "" {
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

// A film's page only offers its film to the leader, which may have FILL=off. Another person's film is never offered.
func TestPrepareOnAPage(t *testing.T) {
	var got []string
	h := apitest.NewHousehold(t)
	srv := h.AnotherNode(func(o *apitest.Options) {
		o.Prepare = func(teleplay.File, float64) { got = append(got, "prepared") }
		o.PrepareLikely = func(_ teleplay.File, second float64, onPage bool) { got = append(got, fmt.Sprint(second, onPage)) }
	})
	film := h.Add(h.Ada, teleplay.File{Name: "film.mkv", Size: 1000, Duration: 1000})
	_, err := h.DB.SaveProgress(t.Context(), h.Ada.ID, film.ID, teleplay.ProgressUpdate{Position: 250})
	check.OK(t, err)
	prepare := func(token, body string) apitest.Call {
		return apitest.Call{Method: "POST", Path: fmt.Sprintf("/api/files/%d/prepare", film.ID), Body: body, Token: token}
	}
	token := srv.Login(h.Ada).AccessToken
	srv.WantStatus(202, prepare(token, `{"on_page":true}`))
	srv.WantStatus(202, prepare(token, `{"position":7}`))
	srv.WantStatus(404, prepare(srv.Login(h.Bob).AccessToken, `{"on_page":true}`))
	if want := []string{"250 true", "prepared", "7 false"}; !slices.Equal(got, want) {
		t.Errorf("the leader got %q, want %q", got, want)
	}
}
