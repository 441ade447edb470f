package api_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestEachPersonHasLanguages(t *testing.T) {
	srv := newTestServer(t)
	ada, bob := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Bob).AccessToken
	put := func(body string) apitest.Call {
		return apitest.Call{Method: "PUT", Path: "/api/languages", Token: ada, Body: body}
	}
	const fields = "audio.# subtitles.# subtitle_mode offered.0.code offered.0.name"
	srv.WantFields(ada, "/api/languages", fields, `0 0 "forced" "sq" "Albanian"`)

	srv.WantStatus(200, put(`{"audio":["jpn","pt-br","ja"],"subtitles":["afr"],"subtitle_mode":"foreign"}`))
	for _, body := range []string{
		``, `{}`, `{"audio":[],"subtitle_mode":"forced"}`, `{"audio":[],"subtitles":[],"subtitle_mode":"never"}`,
		`{"audio":["en de"],"subtitles":[],"subtitle_mode":"forced"}`, `{"audio":[],"subtitles":[null],"subtitle_mode":"forced"}`,
		`{"audio":[` + strings.Repeat(`"en",`, 10) + `"en"],"subtitles":[],"subtitle_mode":"forced"}`,
	} {
		srv.WantError(422, "invalid", put(body))
	}
	srv.WantFields(ada, "/api/languages", "audio.0 audio.1 "+fields, `"ja" "pt-BR" 2 1 "foreign" "af" "Afrikaans"`)
	srv.WantFields(bob, "/api/languages", fields, `0 0 "forced" "sq" "Albanian"`)

	for _, c := range [][2]string{{`,"narration":true,"deaf_subtitles":true`, "true true"}, {"", "true true"}, {`,"narration":false`, "false true"}} {
		srv.WantStatus(200, put(`{"audio":[],"subtitles":[],"subtitle_mode":"forced"`+c[0]+`}`))
		srv.WantFields(ada, "/api/languages", "narration deaf_subtitles", c[1])
	}
}

func TestTracksAreRememberedForEachPersonAndSeries(t *testing.T) {
	srv := newTestServer(t)
	ada, bob := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Bob).AccessToken
	film, shared := twoLanguages(t), srv.ShareWithBob()
	secondSeason, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Season 02", shared)
	check.OK(t, err)
	add := func(name string, content []byte) int32 {
		folder := shared
		if strings.Contains(name, "S02") {
			folder = secondSeason.ID
		}
		f, err := srv.DB.ChangeFile(t.Context(), srv.Ada.ID, uploadFile(srv, ada, name, content), teleplay.FileChange{Folder: &folder})
		check.OK(t, err)
		return f.ID
	}
	first, later, other := add("Harbour.S01E01.mkv", film), add("Harbour.S02E01.mkv", film), add("Pond.S01E01.mkv", film)
	firstFile, laterFile := add("Harbour.S01E01.fr.srt", []byte("1")), add("Harbour.S02E01.fre.srt", []byte("2"))
	choose := func(id int32, body string) apitest.Call {
		return apitest.Call{Method: "PATCH", Path: fmt.Sprintf("/api/files/%d/tracks", id), Token: bob, Body: body}
	}
	wantPlan := func(token string, id int32, want string) {
		t.Helper()
		srv.WantFields(token, fmt.Sprintf("/api/files/%d/playback-plan", id), "chosen_audio chosen_subtitle_file", want)
	}
	check.OK(t, srv.DB.Regroup(t.Context()))

	srv.WantStatus(204, choose(first, `{"audio":1}`))
	srv.WantStatus(204, choose(first, fmt.Sprintf(`{"subtitle_file":%d}`, firstFile)))
	wantPlan(bob, later, fmt.Sprint("1 ", laterFile))
	wantPlan(bob, other, "0 null")
	wantPlan(ada, later, "0 null")
	for _, body := range []string{`{"audio":2}`, `{"subtitle":0}`, fmt.Sprintf(`{"subtitle_file":%d}`, laterFile)} {
		srv.WantStatus(404, choose(first, body))
	}
	srv.WantError(422, "invalid", choose(first, `{"audio":-1}`))
	single := add("Film (2020).mkv", film)
	srv.WantStatus(204, choose(single, `{"audio":1}`))
	wantPlan(bob, single, "1 null")
	srv.WantStatus(204, choose(later, `{"subtitle":-1}`))
	wantPlan(bob, first, "1 null")
	srv.WantStatus(204, choose(later, `{"forget":true}`))
	wantPlan(bob, first, "0 null")
}
