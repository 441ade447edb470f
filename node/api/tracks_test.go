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

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// ffprobe checks that each film really begins with the chosen audio track.
func TestTracksAndChoiceOfAudio(t *testing.T) {
	needs.Program(t, "ffmpeg")
	srv, dir := newTestServer(t), t.TempDir()
	token := srv.login(srv.ada).AccessToken
	chapters := filepath.Join(dir, "chapters.txt")
	must(t, os.WriteFile(chapters, []byte(";FFMETADATA1\n[CHAPTER]\nTIMEBASE=1/10\nSTART=0\nEND=5\ntitle=Intro\n[CHAPTER]\nTIMEBASE=1/10\nSTART=5\nEND=10\ntitle=Später\n"), 0o600))
	for _, name := range []string{"a.mkv", "b.mp4"} {
		file := filepath.Join(dir, name)
		if out, err := exec.Command("ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc=d=1:s=64x64:r=5", "-f", "lavfi", "-i", "sine=d=1", "-i", chapters, "-map", "0", "-map", "1", "-map", "1", "-map_chapters", "2",
			"-c:v", "libx264", "-c:a:0", "ac3", "-c:a:1", "aac", "-metadata:s:a:0", "language=ger", "-metadata:s:a:1", "language=fre", file).CombinedOutput(); err != nil {
			t.Fatalf("ffmpeg: %v: %s", err, out)
		}
		film, err := os.ReadFile(file)
		must(t, err)
		id := itoa(srv.upload(token, name, film))
		want := `{"video":[{"codec":"h264","language":null,"language_name":null,"title":null}],"audio":[{"codec":"ac3","language":"de","language_name":"German","title":null},` +
			`{"codec":"aac","language":"fr","language_name":"French","title":null}],"chapters":[{"start":0,"title":"Intro"},{"start":0.5,"title":"Später"}],` +
			`"skips":[{"kind":"intro","start":0,"end":0.5}]}`
		if got := string(srv.wantStatus(200, call{method: "GET", path: "/api/files/" + id + "/tracks", token: token}).body); got != want {
			t.Errorf("%s has\n%s, want\n%s", name, got, want)
		}
		srv.wantFields(token, "/api/files/"+id+"/playback-plan", "skips.# skips.0.kind skips.0.end", `1 "intro" 0.5`)

		c := call{method: "GET", path: "/api/stream/" + id + "?audio=1", token: token}
		changed := srv.wantStatus(200, c)
		must(t, os.WriteFile(file, changed.body, 0o600))
		out, err := exec.Command("ffprobe", "-v", "error", "-select_streams", "a:0", "-show_entries", "stream=codec_name", "-of", "csv=p=0", file).CombinedOutput()
		if err != nil || strings.TrimSpace(string(out)) != "aac" || len(changed.body) != len(film) {
			t.Errorf("%s: the first audio track is %s (%v); the film has %d bytes, want %d", name, out, err, len(changed.body), len(film))
		}
		if changed.Header.Get("ETag") == srv.wantStatus(200, call{method: "GET", path: "/api/stream/" + id, token: token}).Header.Get("ETag") {
			t.Errorf("%s has the same ETag with other bytes", name)
		}
		for i := range film { // ranges that begin, end and lie within the changed bytes
			if film[i] != changed.body[i] && (i%31 == 0 || name == "b.mp4") {
				for _, r := range [][2]int{{i, i}, {i, len(film) - 1}, {1, i}} {
					c.header = http.Header{"Range": {fmt.Sprintf("bytes=%d-%d", r[0], r[1])}}
					if !bytes.Equal(srv.wantStatus(206, c).body, changed.body[r[0]:r[1]+1]) {
						t.Errorf("%s: the range %v differs from the whole film", name, r)
					}
				}
			}
		}
		srv.wantError(422, "invalid", call{method: "GET", path: "/api/stream/" + id + "?audio=2", token: token})
	}
}

func TestListsHaveTheSummaryOfAFilm(t *testing.T) {
	srv := newTestServer(t)
	token, film := srv.login(srv.ada).AccessToken, srv.add(srv.ada, teleplay.File{Name: "Film.mkv", Kind: teleplay.Video, Size: 1000})
	srv.wantFields(token, "/api/files", "files.0.media", "null")
	for want, summary := range map[string]teleplay.FilmSummary{
		`"4K" true 6 ["de","en"]`: {Resolution: "4K", HDR: true, Channels: 6, Languages: "de en"},
		`"SD" false 0 []`:         {Resolution: "SD"},
	} {
		must(t, srv.db.AddDetected(t.Context(), film, teleplay.Detected{Summary: summary}))
		srv.wantFields(token, "/api/files", "files.0.media.resolution files.0.media.hdr files.0.media.channels files.0.media.languages", want)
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
	srv := newTestServer(t, func(o *options) { o.Prober = unwantedProber{t} })
	film := srv.addContent("Tide S01E01.avi", teleplay.Video, append([]byte("RIFF\x00\x04\x00\x00AVI "), make([]byte, 1020)...))
	srv.wantFields(srv.login(srv.ada).AccessToken, fmt.Sprintf("/api/files/%d/tracks", film.ID), "skips.#", "0")
}
