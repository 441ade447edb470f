package api_test

import (
	"fmt"
	"html"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/clips"
)

// twoLanguages returns a film of 130 s with German Dolby Digital and Japanese AAC.
func twoLanguages(t *testing.T) []byte {
	film, err := os.ReadFile(
		clips.Clip{File: "film.mkv", Size: "1920x2", Rate: "1", Seconds: 130, Args: "-map 0 -map 1 -map 1 -c:v libx264 -preset ultrafast -g 4 " +
			"-c:a:0 ac3 -b:a:0 32k -c:a:1 aac -ar:a:1 8000 -b:a:1 8k -metadata:s:a:0 language=ger -metadata:s:a:1 language=jpn"}.Make(t))
	check.OK(t, err)
	return film
}

func TestPlaybackPlan(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	film := twoLanguages(t)
	path := fmt.Sprintf("/api/files/%d/playback-plan?can=mkv,hls,h264,aac,a-later-word", uploadFile(srv, token, "Film.mkv", film))
	const choice = "chosen_audio steps.# steps.0.kind steps.0.version"

	srv.WantFields(token, path, "probe container video.codec video.width audio.1.language_name audio.0.channels chosen_subtitle qualities.0.height advice",
		`"done" "mkv" "h264" 1920 "Japanese" 1 null 720 null`)
	srv.WantFields(token, path, choice, `0 3 "sound" "copy-stereo0"`)
	srv.WantFields(token, path+"&quality=480&subtitle=-1", choice, `0 2 "picture" "480-stereo0"`)
	srv.WantFields(token, path+"&quality=480", "steps.0.bitrate", "1500000")
	srv.WantStatus(200, apitest.Call{Method: "PUT", Path: "/api/languages", Token: token, Body: `{"audio":["ja"],"subtitles":[],"subtitle_mode":"forced"}`})
	srv.WantFields(token, path+"&audio=7&subtitle=7", choice, `1 5 "direct" null`)
	srv.WantFields(token, path+"&audio=0", choice, `0 3 "sound" "copy-stereo0"`)
	for _, query := range []string{"audio=-1", "subtitle=-2", "audio=x", "quality=9999"} {
		srv.WantError(422, "invalid", apitest.GetWith(token, "%s&%s", path, query))
	}

	damaged := uploadFile(srv, token, "Damaged.mkv", film[:100])
	srv.WantFields(token, fmt.Sprintf("/api/files/%d/playback-plan", damaged),
		"probe steps.0.flawed steps.0.reason", fmt.Sprintf(`"damaged" true %q`, facts.ErrDamaged.Detail))
	_, link := srv.AddLink(token, map[string]any{"file_id": damaged})
	if _, page := openPage(srv, link, nil); !strings.Contains(page, "This film is damaged") {
		t.Errorf("the page of a damaged film is %s", page)
	}

	plain := srv.AnotherNode(func(o *apitest.Options) { o.Converter = nil })
	wantTexts(plain, apitest.GetWith(token, "%s&audio=0", path), "advice", "reason")
	wantTexts(followerWith(srv, forwardDirectly), apitest.GetWith(token, "%s&audio=0", path), "reason")
	plain.WantFields(token, path+"&audio=0", "steps.# steps.0.kind steps.0.flawed qualities.# advice",
		`2 "direct" true 0 "Install ffmpeg on a node and restart that node. TelePlay then converts this film while it plays."`)
}

func TestKeyframesOfAFilmThatIsNotAtHome(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Options.Cached = func(_ string, f teleplay.File) []teleplay.Range {
			if f.Name == "Home.mkv" {
				return []teleplay.Range{{Length: f.Size}}
			}
			return nil
		}
	})
	token := srv.Login(srv.Ada).AccessToken
	path := func(name string, film []byte) string {
		return fmt.Sprintf("/api/files/%d/keyframes", uploadFile(srv, token, name, film))
	}
	film := func(keyframeEvery int) []byte {
		args := fmt.Sprint("-map 0 -c:v libx264 -preset ultrafast -g ", keyframeEvery)
		b, err := os.ReadFile(clips.Clip{File: "film.mkv", Size: "16x16", Rate: "1", Seconds: 13, Args: args}.Make(t))
		check.OK(t, err)
		return b
	}
	usual := path("Film.mkv", film(4))
	srv.WantFields(token, usual, "times.# times.0 times.2 offsets.#", "3 4.1 12.1 3")
	srv.WantFields(token, path("Camera.mkv", film(1)), "times.# times.0 times.1", "6 2.1 4.1")
	srv.WantFields(token, path("Home.mkv", film(3)), "times.# offsets.#", "0 0")
	srv.WantFields(token, path("Damaged.mkv", film(4)[:100]), "times.# offsets.#", "0 0")
	srv.WantError(404, "not_found", apitest.GetWith(srv.Login(srv.Bob).AccessToken, "%s", usual))
}

func TestPageOfAPublicLinkPlaysAConvertedFilm(t *testing.T) {
	converter := &apitest.MemoryConverter{}
	srv := newTestServer(t, converter.Use)
	token := srv.Login(srv.Ada).AccessToken
	film := uploadFile(srv, token, "Film.mkv", twoLanguages(t))
	uploadFile(srv, token, "Film.en.srt", []byte("1\n00:00:01,000 --> 00:00:02,000\nEarly\n\n2\n00:00:07,000 --> 00:00:09,500\nLate\n"))
	_, link := srv.AddLink(token, map[string]any{"file_id": film, "password": "secret"})
	proof := "ticket=" + apitest.Decode[apitest.CreatedTicket](t,
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: link + "/unlock", Body: map[string]any{"password": "secret"}})).Ticket
	base := fmt.Sprintf("%s/files/%d/converted/", link, film)

	var page string
	open := func(path, browser string) { _, page = openPage(srv, path, http.Header{"User-Agent": {browser}}) }
	find := func(attribute string) string {
		t.Helper()
		m := regexp.MustCompile(attribute + `="([^"]*)"`).FindStringSubmatch(page)
		if m == nil {
			t.Fatalf("the page lacks %s: %s", attribute, page)
		}
		return html.UnescapeString(m[1])
	}
	wantSource := func(want string) {
		t.Helper()
		if got := find(`<source src`); got != base+want+proof {
			t.Errorf("the page plays %s, want %s", got, want)
		}
	}

	open(link+"?"+proof, "Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15")
	wantSource("copy-copy0/index.m3u8?")
	open(link+"?"+proof, "Firefox/140.0")
	wantSource("copy-stereo0/stream.mp4?start=0&")
	if asked := converter.Take(); len(asked) > 0 || find("preload") != "none" || find(`name="minute" min="0" max`) != "2" {
		t.Errorf("the page starts a conversion before the guest does, or has the wrong length: %v, %s", asked, page)
	}
	open(find(`no sound\? <a href`)+"&minute=50", "Firefox/140.0")
	wantSource("720-stereo0/stream.mp4?start=120&")

	// The converter's last fragment begins at second 8.
	if got := string(srv.WantStatus(200,
		apitest.GetWith("", "%s&%s", find(`<track [^>]*src`), proof)).Bytes); got != "WEBVTT\n\n00:00:00.000 --> 00:00:01.500\nLate\n" {
		t.Errorf("the subtitles of the later start are %q", got)
	}
	if stream := srv.WantStatus(200, apitest.GetWith("", "%s", find(`<source src`))); !strings.HasSuffix(string(stream.Bytes), "segment 2\n") {
		t.Errorf("the stream is %q", stream.Bytes)
	}
	for _, r := range converter.Take() {
		if !r.Guest || r.User != srv.Ada.ID {
			t.Errorf("the converter does not know that a guest asks: %+v", r)
		}
	}
	srv.WantStatus(401, apitest.GetWith("", "%s720/stream.mp4", base))
	srv.WantStatus(403, apitest.GetWith("", "%s1080/stream.mp4?%s", base, proof))
	srv.WantStatus(404, apitest.GetWith("", "%s/files/%d/converted/720/stream.mp4?%s", link, srv.NewObject(srv.Ada, "file"), proof))
	srv.WantStatus(401, apitest.GetWith("", "%sstream.mp4?%s", convertedPath(film), proof))
}

func TestDefaultSubtitlesCountUntilAPersonChooses(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	path := fmt.Sprintf("/api/files/%d/playback-plan", uploadFile(srv, token, "Film.mkv", twoLanguages(t)))
	marked := fmt.Sprint(uploadFile(srv, token, "Film.en.default.srt", []byte("1\n00:00:01,000 --> 00:00:02,000\nEarly\n")))
	srv.WantFields(token, "/api/languages", "subtitle_mode default_subtitles", `"forced" true`)
	srv.WantFields(token, path, "chosen_subtitle_file", marked)
	for more, want := range map[string]string{`,"default_subtitles":true`: marked, "": "null"} {
		srv.WantStatus(200,
			apitest.Call{Method: "PUT", Path: "/api/languages", Token: token, Body: `{"audio":["ja"],"subtitles":[],"subtitle_mode":"forced"` + more + "}"})
		srv.WantFields(token, path, "chosen_subtitle_file", want)
	}
}
