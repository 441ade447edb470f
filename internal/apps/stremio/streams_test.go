package stremio_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/clips"
)

func labelsOf(streams []stream) (all []string) {
	for _, s := range streams {
		facts, _, _ := strings.Cut(s.Description, "\n")
		all = append(all, strings.ReplaceAll(s.Name, "\n", " ")+"|"+facts)
	}
	return all
}

func TestVersionsAreLabelledAndInTheOrderOfPlay(t *testing.T) {
	srv := apitest.New(t, withoutLimits, func(o *apitest.Options) {
		o.Cached = func(_ string, f teleplay.File) []teleplay.Range {
			if strings.Contains(f.Name, "720p") {
				return []teleplay.Range{{Length: f.Size}}
			}
			return []teleplay.Range{{Length: f.Size - 1}}
		}
	})
	files := addVideos(srv, srv.Ada, 0, "Salt (2017) 720p Spanish.mp4", "Salt (2017) 1080p German.mkv")
	srv.AddMissing(srv.Ada, teleplay.File{Name: "Salt (2017) 2160p.mkv", Size: 2048})
	a, token, work := newApp(srv, srv.Ada, 0), srv.Login(srv.Ada).AccessToken, srv.WorkOf(files[0])
	want := func(labels ...string) {
		t.Helper()
		streams := a.get("/stream/movie/tp:%d.json", work).Streams
		if diff := cmp.Diff(labels, labelsOf(streams)); diff != "" {
			t.Errorf("the streams differ (-want +got):\n%s", diff)
		}
		w, err := srv.DB.WorkLists.View(t.Context(), srv.Ada.ID, work)
		check.OK(t, err)
		if first := streams[0].BehaviorHints; first.Filename != w.Play.Name || first.VideoSize != 2048 {
			t.Errorf("the first stream has %+v, but Play takes %s", first, w.Play.Name)
		}
	}
	const gone = "TelePlay 2160p|This cannot be played · 2.0 KB"
	want("TelePlay 1080p|Deutsch · 2.0 KB", "TelePlay 720p|At home · español · 2.0 KB", gone)

	_, err := srv.DB.SaveProgress(t.Context(), srv.Ada.ID, files[0].ID, teleplay.ProgressUpdate{Position: 900})
	check.OK(t, err)
	want("TelePlay 720p|At home · español · 2.0 KB", "TelePlay 1080p|Deutsch · 2.0 KB", gone)

	wantText := func(accepted, start string) {
		t.Helper()
		c := a.call("/stream/movie/tp:%d.json", work)
		c.Header = http.Header{"Accept-Language": {accepted}}
		if got := a.read(c).Streams[0].Description; !strings.HasPrefix(got, start) {
			t.Errorf("got %q, want %q at its start", got, start)
		}
	}
	wantText("es-MX,en", "En casa")
	srv.WantStatus(200, apitest.Call{Method: "PUT", Path: "/api/language", Token: token, Body: map[string]any{"language": "en"}})
	wantText("es-MX,en", "At home")
}

func TestStreamsReadTheSubtitlesOfAllVersionsAtOnce(t *testing.T) {
	srv := apitest.New(t, withoutLimits)
	work := srv.WorkOf(addVideos(srv, srv.Ada, 0, "Salt (2017) 480p.mkv", "Salt (2017) 720p.mkv", "Salt (2017) 1080p.mkv")[0])
	srv.Add(srv.Ada, teleplay.File{Name: "Salt (2017).en.srt", Kind: teleplay.Document, Size: 100})
	a, reads := newApp(srv, srv.Ada, 0), dbtest.Count(t, srv.DB, "list subtitles")
	streams := a.get("/stream/movie/tp:%d.json", work).Streams
	check.Equal(t, len(streams), 3)
	for _, s := range streams {
		check.Equal(t, len(s.Subtitles), 1)
	}
	check.Equal(t, reads.Load(), int32(1))
}

func TestPartsOfAFilmFollowOneAnother(t *testing.T) {
	srv := apitest.New(t, withoutLimits)
	work := srv.WorkOf(addVideos(srv, srv.Ada, 0, "Salt (2017) CD2.avi", "Salt (2017) CD1.avi")[0])
	got := labelsOf(newApp(srv, srv.Ada, 0).get("/stream/movie/tp:%d.json", work).Streams)
	if diff := cmp.Diff([]string{"TelePlay|Part 1 · 2.0 KB", "TelePlay|Part 2 · 2.0 KB"}, got); diff != "" {
		t.Error(diff)
	}
}

func TestOnlyMP4BehindHTTPSIsReadyForTheWeb(t *testing.T) {
	srv := apitest.New(t, withoutLimits, func(o *apitest.Options) { o.WebBase = "https://films.test" })
	a := newApp(srv, srv.Ada, 0)
	c := a.call("/stream/movie/tp:%d.json", srv.WorkOf(addVideos(srv, srv.Ada, 0, "Salt (2017) 1080p.mp4", "Salt (2017) 720p.mkv")[0]))
	for host, want := range map[string]string{"nas.test:8000": "true true", "localhost": "false true"} { // localhost is a proxy's request
		c.Host = host
		s := a.read(c).Streams
		if got := fmt.Sprint(s[0].BehaviorHints.NotWebReady, s[1].BehaviorHints.NotWebReady); got != want {
			t.Errorf("%s: notWebReady is %s, want %s", host, got, want)
		}
	}
}

// Stremio stores the addresses, and uses them weeks later.
func TestAddressesOutlastARenameAMoveAndTheLifeOfTickets(t *testing.T) {
	srv := apitest.New(t, withoutLimits)
	film := srv.AddContent("Salt #1? 100% (2017).mkv", teleplay.Video, []byte("the film"))
	srv.AddContent("Salt #1? 100% (2017).de.srt", teleplay.Document, []byte("1\n00:00:01,000 --> 00:00:02,000\nSalz\n"))
	for i, node := range leaderAndFollower(srv) {
		a := newApp(node, srv.Ada, 0)
		s := a.get("/stream/movie/tp:%d.json", srv.WorkOf(film)).Streams[0]
		if i == 0 && (len(s.Subtitles) != 1 || s.Subtitles[0].Lang != "deu" || !strings.HasPrefix(a.open(s.Subtitles[0].URL), "WEBVTT")) {
			t.Errorf("the film has the subtitles %v", s.Subtitles)
		}
		change := map[string]any{"file_name": fmt.Sprintf("Pepper (201%d).mkv", i), "folder_id": srv.NewObject(srv.Ada, "folder")}
		srv.WantStatus(200, apitest.Call{Method: "PATCH", Path: "/api/files/" + apitest.Itoa(film.ID), Token: srv.Login(srv.Ada).AccessToken, Body: change})
		srv.Clock.Advance(30 * 24 * time.Hour)
		check.OK(t, node.API.RefreshAccess(t.Context()))
		if got := a.open(s.URL); got != "the film" {
			t.Errorf("%s gives %q", s.URL, got)
		}
	}
}

func TestSubtitlesFitTheirFilm(t *testing.T) {
	srv := apitest.New(t, withoutLimits)
	film := srv.AddContent("Salt (2017).mkv", teleplay.Video, clips.TimedFilm(0, false))
	file := srv.AddContent("Salt (2017).de.srt", teleplay.Document, clips.TimedSubtitles(2500, false))
	a := newApp(srv, srv.Ada, 0)
	listed := a.open(a.get("/stream/movie/tp:%d.json", srv.WorkOf(film)).Streams[0].Subtitles[0].URL)
	original := string(a.WantRaw(200, a.call("/subtitle/%d/German.vtt", file.ID)))
	if !strings.HasPrefix(listed, clips.TimedStart) || !strings.HasPrefix(original, "WEBVTT\n\n00:00:12.500") {
		t.Errorf("the listed address gives %.40q, and the one without a film %.40q", listed, original)
	}
	a.WantRaw(404, a.call("/subtitle/%d/for/%d/German.vtt", file.ID, srv.NewObject(srv.Bob, "file")))

	srv.WantStatus(204, apitest.Call{
		Method: "PATCH", Path: fmt.Sprintf("/api/files/%d/tracks", film.ID), Token: srv.Login(srv.Ada).AccessToken,
		Body: fmt.Sprintf(`{"delay":{"subtitle_file":%d,"seconds":0,"original":true}}`, file.ID),
	})
	check.Equal(t, string(a.WantRaw(200, a.call("/subtitle/%d/for/%d/German.vtt", file.ID, film.ID))), original)
}
