package api_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestSubtitlesInsideAFilm(t *testing.T) {
	srv := newTestServer(t)
	data, shared := apitest.SubtitledFilm(t, "ass"), srv.ShareWithBob()
	film := srv.Add(srv.Ada, teleplay.File{Name: "Film.mkv", Folder: shared, Size: int64(len(data))})
	file := srv.Add(srv.Ada, teleplay.File{Name: "Film.de.srt", Folder: shared, Kind: "document", Size: 9})
	srv.Posts.Given.Store(film.Message, data)
	token, base := srv.Login(srv.Bob).AccessToken, fmt.Sprintf("/api/files/%d/", film.ID)

	t.Run("each node sends windows", func(t *testing.T) {
		follower := srv.AnotherNode(func(o *apitest.Options) { o.Catalog, o.Peers = nil, apitest.ConnectToLeader(t, srv.API) })
		follower.T = t
		follower.WantStatus(200, apitest.Call{Method: "GET", Path: "/ready"})
		for query, token := range map[string]string{"": token, "&ticket=" + srv.Ticket(token, film.ID, "").Ticket: ""} {
			styled := follower.WantStatus(200, apitest.Call{Method: "GET", Path: base + "subtitles/1?styled=1&from=13" + query, Token: token})
			wantScript(t, styled.Bytes, "0,0:00:15.00,0:00:16.00,Default,,0,0,0,,Late")
			for window, want := range map[string]string{
				"0?from=4.5":              "14.5 WEBVTT\n\n00:00:01.000 --> 00:00:12.000\nLong <b>&amp;</b>\n",
				"0?from=13&to=99999":      "73 WEBVTT\n\n00:00:15.000 --> 00:00:16.000\nLate\n",
				"0?from=13&to=0&styled=1": "14 WEBVTT\n",
				"0?from=13&to=0":          "14 WEBVTT\n",
				"2?from=1.5&to=2":         "2.5 PG\x00\x01\x5f\x90",
			} {
				a := follower.WantStatus(200, apitest.Call{Method: "GET", Path: base + "subtitles/" + window + query, Token: token})
				if got := a.Header.Get("Window-End") + " " + string(a.Bytes); got != want && !(window[0] == '2' && strings.HasPrefix(got, want)) {
					t.Errorf("%s: got %q, want %q", window, got, want)
				}
			}
		}
	})
	for _, bad := range []string{"x", "100", "0?from=-1", "0?to=NaN", "1?styled=x"} {
		srv.WantError(422, "invalid", apitest.GetWith(token, "%ssubtitles/%s", base, bad))
	}
	srv.WantError(404, "not_found", apitest.GetWith(token, "%ssubtitles/3", base))
	srv.WantError(404, "not_found", apitest.GetWith(token, "%ssubtitles/4", base))

	plan, chosen := base+"playback-plan?can=mkv,hls,h264,flac", "chosen_subtitle chosen_subtitle_file steps.0.kind"
	srv.WantFields(token, plan, chosen, `1 null "direct"`)
	for code, want := range map[string]string{"en": `0 null "direct"`, "de": fmt.Sprintf(`null %d "direct"`, file.ID), "fr": `2 null "picture"`} {
		srv.WantStatus(200,
			apitest.Call{Method: "PUT", Path: "/api/languages", Token: token, Body: `{"audio":[],"subtitles":["` + code + `"],"subtitle_mode":"always"}`})
		srv.WantFields(token, plan, chosen, want)
		srv.WantFields(token, plan+"&subtitle=-1", chosen, `null null "direct"`)
	}
	srv.WantFields(token, plan+",pgs&subtitle=2", chosen, `2 null "direct"`)
}

// wantScript checks that a script has a style and only this dialogue.
func wantScript(t *testing.T, script []byte, dialogue string) {
	t.Helper()
	if got := string(script); !strings.Contains(got, "\nStyle: Default,") || !strings.HasSuffix(got, "Text\nDialogue: "+dialogue+"\n") {
		t.Errorf("want a style and only %q in\n%s", dialogue, got)
	}
}
