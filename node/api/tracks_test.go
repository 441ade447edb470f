package api_test

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// ffprobe checks that each film really begins with the chosen audio track.
func TestTracksAndChoiceOfAudio(t *testing.T) {
	needs.Program(t, "ffmpeg")
	srv, dir := newTestServer(t), t.TempDir()
	token := srv.Login(srv.Ada).AccessToken
	chapters := filepath.Join(dir, "chapters.txt")
	check.OK(t, os.WriteFile(chapters,
		[]byte(";FFMETADATA1\n[CHAPTER]\nTIMEBASE=1/10\nSTART=0\nEND=5\ntitle=Intro\n[CHAPTER]\nTIMEBASE=1/10\nSTART=5\nEND=10\ntitle=Später\n"), 0o600))
	for _, name := range []string{"a.mkv", "b.mp4"} {
		file := filepath.Join(dir, name)
		if out, err := exec.Command("ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc=d=1:s=64x64:r=5", "-f",
			"lavfi", "-i", "sine=d=1", "-i", chapters, "-map", "0", "-map", "1", "-map", "1", "-map_chapters", "2",
			"-c:v", "libx264", "-c:a:0", "ac3", "-c:a:1", "aac", "-metadata:s:a:0", "language=ger",
			"-metadata:s:a:1", "language=fre", file).CombinedOutput(); err != nil {
			t.Fatalf("ffmpeg: %v: %s", err, out)
		}
		film, err := os.ReadFile(file)
		check.OK(t, err)
		id := apitest.Itoa(uploadFile(srv, token, name, film))
		want := `{"video":[{"codec":"h264","language":null,"language_name":null,"title":null}],"audio":[{"codec":"ac3","language":"de",` +
			`"language_name":"German","title":null},` +
			`{"codec":"aac","language":"fr","language_name":"French","title":null}],"chapters":[{"start":0,"title":"Intro"},{"start":0.5,"title":"Später"}],` +
			`"skips":[{"kind":"intro","start":0,"end":0.5}]}`
		if got := string(srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/files/" + id + "/tracks", Token: token}).Bytes); got != want {
			t.Errorf("%s has\n%s, want\n%s", name, got, want)
		}
		srv.WantFields(token, "/api/files/"+id+"/playback-plan", "skips.# skips.0.kind skips.0.end", `1 "intro" 0.5`)

		c := apitest.Call{Method: "GET", Path: "/api/stream/" + id + "?audio=1", Token: token}
		changed := srv.WantStatus(200, c)
		check.OK(t, os.WriteFile(file, changed.Bytes, 0o600))
		out, err := exec.Command("ffprobe", "-v", "error", "-select_streams", "a:0",
			"-show_entries", "stream=codec_name", "-of", "csv=p=0", file).CombinedOutput()
		if err != nil || strings.TrimSpace(string(out)) != "aac" || len(changed.Bytes) != len(film) {
			t.Errorf("%s: the first audio track is %s (%v); the film has %d bytes, want %d", name, out, err, len(changed.Bytes), len(film))
		}
		if changed.Header.Get("ETag") == srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/stream/" + id, Token: token}).Header.Get("ETag") {
			t.Errorf("%s has the same ETag with other bytes", name)
		}
		for i := range film { // ranges that begin, end and lie within the changed bytes
			if film[i] != changed.Bytes[i] && (i%31 == 0 || name == "b.mp4") {
				for _, r := range [][2]int{{i, i}, {i, len(film) - 1}, {1, i}} {
					c.Header = http.Header{"Range": {fmt.Sprintf("bytes=%d-%d", r[0], r[1])}}
					if !bytes.Equal(srv.WantStatus(206, c).Bytes, changed.Bytes[r[0]:r[1]+1]) {
						t.Errorf("%s: the range %v differs from the whole film", name, r)
					}
				}
			}
		}
		srv.WantError(422, "invalid", apitest.Call{Method: "GET", Path: "/api/stream/" + id + "?audio=2", Token: token})
	}
}

func TestListsHaveTheSummaryOfAFilm(t *testing.T) {
	srv := newTestServer(t)
	token, film := srv.Login(srv.Ada).AccessToken, srv.Add(srv.Ada, teleplay.File{Name: "Film.mkv", Kind: teleplay.Video, Size: 1000})
	srv.WantFields(token, "/api/files", "files.0.media", "null")
	for want, summary := range map[string]teleplay.FilmSummary{
		`"4K" true 6 ["de","en"]`: {Resolution: "4K", HDR: true, Channels: 6, Languages: "de en"},
		`"SD" false 0 []`:         {Resolution: "SD"},
	} {
		check.OK(t, srv.DB.AddDetected(t.Context(), film, teleplay.Detected{Summary: summary}))
		srv.WantFields(token, "/api/files", "files.0.media.resolution files.0.media.hdr files.0.media.channels files.0.media.languages", want)
	}
}

// unwantedProber fails its test when it is used.
type unwantedProber struct{ t *testing.T }

func (unwantedProber) CanProbe() bool { return true }

func (p unwantedProber) Probe(_ context.Context, f teleplay.File, _ bool) (facts.Facts, error) {
	p.t.Errorf("ffprobe has read %s", f.Name)
	return facts.Facts{}, nil
}

func TestAskingForSkipsStartsNoFFprobe(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.Prober = unwantedProber{t} })
	film := srv.AddContent("Tide S01E01.avi", teleplay.Video, append([]byte("RIFF\x00\x04\x00\x00AVI "), make([]byte, 1020)...))
	srv.WantFields(srv.Login(srv.Ada).AccessToken, fmt.Sprintf("/api/files/%d/tracks", film.ID), "skips.#", "0")
}
