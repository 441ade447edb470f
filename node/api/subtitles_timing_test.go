package api_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/node/api"
)

func TestSubtitlesFitTheirFilm(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) {
		open := o.Open
		o.Open = func(client string, f teleplay.File, r teleplay.Range) api.Stream {
			if r.Start+r.Length > 2<<20 && r.Start < 8<<20 { // the page of a link looks for a position in the first 2 MiB
				t.Errorf("the node reads %+v, which is neither head nor index", r)
			}
			return open(client, f, r)
		}
	})
	token := srv.Login(srv.Ada).AccessToken
	film := srv.AddContent("Boat.mkv", teleplay.Video, clips.TimedFilm(8<<20, false)).ID
	add := func(name string, content []byte) int32 { return srv.AddContent(name, teleplay.Document, content).ID }
	late, script := add("Boat.de.srt", clips.TimedSubtitles(2500, false)), add("Boat.fr.ass", clips.TimedSubtitles(41_000, true))
	right, frames := add("Boat.it.srt", clips.TimedSubtitles(200, false)), add("Boat.pl.sub", []byte("{1250}{1300}Text"))
	forced := srv.AddContent("Signs.mkv", teleplay.Video, clips.TimedFilm(0, true)).ID
	_, link := srv.AddLink(token, map[string]any{"file_id": film})
	path := func(base string, file, film int32) string {
		return fmt.Sprintf("%s/subtitles/%d/for/%d", base, file, film)
	}

	srv.WantFields(token, fmt.Sprintf("/api/files/%d/subtitles", film), "1.url", `"`+path("/api", late, film)+`"`)
	if _, page := openPage(srv, link, nil); !strings.Contains(page, `src="`+path(link, late, film)+`"`) {
		t.Errorf("the page of the link has other subtitles: %s", page)
	}
	for url, want := range map[string][2]string{
		path("/api", late, film):                 {"offset=-2.5; rate=1", clips.TimedStart},
		path("/api", script, film):               {"offset=-41; rate=1", clips.TimedStart},
		path("/api", script, film) + "?styled=1": {"offset=-41; rate=1", "Text\nDialogue: 0,0:00:10.00,0:00:10.90,"},
		path(link, late, film) + "?start=9.5":    {"offset=-2.5; rate=1", "WEBVTT\n\n00:00:00.500 --> 00:00:01.400\nLine 0\n"},
		fmt.Sprint("/api/subtitles/", late):      {"", "WEBVTT\n\n00:00:12.500"},
		path("/api", late, forced):               {"", "WEBVTT\n\n00:00:12.500"},
		path("/api", right, film):                {"", "WEBVTT\n\n00:00:10.200"},
		path("/api", frames, film):               {"", "WEBVTT\n\n00:00:50.000"},
	} {
		a := srv.WantStatus(200, apitest.GetWith(token, "%s", url))
		if got := a.Header.Get("Subtitle-Timing"); got != want[0] || !strings.Contains(string(a.Bytes), want[1]) {
			t.Errorf("%s has the timing %q and %.80q, want %q", url, got, a.Bytes, want)
		}
	}

	srv.WantError(404, "not_found", apitest.GetWith("", "%s", path(link, late, forced)))
	srv.WantError(404, "not_found", apitest.GetWith(token, "%s", path("/api", late, srv.NewObject(srv.Bob, "file"))))
	srv.WantError(422, "invalid", apitest.GetWith(token, "%s", path("/api", late, 0)))
}
