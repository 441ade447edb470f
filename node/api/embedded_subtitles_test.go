package api_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// giveTrack lets a file begin like a Matroska film that has only a SubRip track.
func (srv *testServer) giveTrack(f teleplay.File) {
	data := make([]byte, f.Size)
	copy(data, "\x1a\x45\xdf\xa3\x80\x18\x53\x80\x67\x9a\x16\x54\xae\x6b\x95\xae\x93\xd7\x81\x01\x83\x81\x11\x86\x8bS_TEXT/UTF8")
	srv.posts.given.Store(f.Message, data)
}

// subtitledFilm returns a film of 20 s with English sound, and these subtitles: English, English forced, French PGS, VobSub.
func subtitledFilm(t *testing.T, forcedCodec string) []byte {
	needs.Program(t, "ffmpeg")
	path := filepath.Join(t.TempDir(), "film.mkv")
	command := exec.Command("ffmpeg", append(strings.Fields("-v error -copyts -f lavfi -i color=black:160x90:1:d=20 -f lavfi -i anullsrc=r=8000:d=20 -f srt -i - -fix_sub_duration "+
		"-i "+inRepository("internal/testkit/clips/pgs/testdata/boxes.sup")+
		" -map 0 -map 1 -map 2 -map 2 -map 3 -map 3 -c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 2 -c:a flac -c:s copy -c:s:3 dvdsub "+
		"-metadata:s:a language=eng -metadata:s:s language=eng -metadata:s:s:2 language=fre -disposition:s:1 forced -c:s:1 "+forcedCodec), path)...)
	command.Stdin = strings.NewReader("1\n00:00:01,000 --> 00:00:12,000\nLong <b>&</b>\n\n2\n00:00:15,000 --> 00:00:16,000\nLate\n")
	if out, err := command.CombinedOutput(); err != nil {
		t.Fatalf("ffmpeg: %v: %s", err, out)
	}
	film, err := os.ReadFile(path)
	must(t, err)
	return film
}

func TestSubtitlesInsideAFilm(t *testing.T) {
	srv := newTestServer(t)
	data, shared := subtitledFilm(t, "ass"), srv.shareWithBob()
	film := srv.add(srv.ada, teleplay.File{Name: "Film.mkv", Folder: shared, Size: int64(len(data))})
	file := srv.add(srv.ada, teleplay.File{Name: "Film.de.srt", Folder: shared, Kind: "document", Size: 9})
	srv.posts.given.Store(film.Message, data)
	token, base := srv.login(srv.bob).AccessToken, fmt.Sprintf("/api/files/%d/", film.ID)

	t.Run("each node sends windows", func(t *testing.T) {
		follower := srv.anotherNode(func(o *options) { o.Catalog, o.Peers = nil, connectToLeader(t, srv.api) })
		follower.t = t
		follower.wantStatus(200, call{method: "GET", path: "/ready"})
		for query, token := range map[string]string{"": token, "&ticket=" + srv.ticket(token, film.ID, "").Ticket: ""} {
			styled := follower.wantStatus(200, call{method: "GET", path: base + "subtitles/1?styled=1&from=13" + query, token: token})
			wantScript(t, styled.body, "0,0:00:15.00,0:00:16.00,Default,,0,0,0,,Late")
			for window, want := range map[string]string{
				"0?from=4.5":              "14.5 WEBVTT\n\n00:00:01.000 --> 00:00:12.000\nLong <b>&amp;</b>\n",
				"0?from=13&to=99999":      "73 WEBVTT\n\n00:00:15.000 --> 00:00:16.000\nLate\n",
				"0?from=13&to=0&styled=1": "14 WEBVTT\n",
				"0?from=13&to=0":          "14 WEBVTT\n",
				"2?from=1.5&to=2":         "2.5 PG\x00\x01\x5f\x90",
			} {
				a := follower.wantStatus(200, call{method: "GET", path: base + "subtitles/" + window + query, token: token})
				if got := a.Header.Get("Window-End") + " " + string(a.body); got != want && !(window[0] == '2' && strings.HasPrefix(got, want)) {
					t.Errorf("%s: got %q, want %q", window, got, want)
				}
			}
		}
	})
	for _, bad := range []string{"x", "100", "0?from=-1", "0?to=NaN", "1?styled=x"} {
		srv.wantError(422, "invalid", getWith(token, "%ssubtitles/%s", base, bad))
	}
	srv.wantError(404, "not_found", getWith(token, "%ssubtitles/3", base))
	srv.wantError(404, "not_found", getWith(token, "%ssubtitles/4", base))

	plan, chosen := base+"playback-plan?can=mkv,hls,h264,flac", "chosen_subtitle chosen_subtitle_file steps.0.kind"
	srv.wantFields(token, plan, chosen, `1 null "direct"`)
	for code, want := range map[string]string{"en": `0 null "direct"`, "de": fmt.Sprintf(`null %d "direct"`, file.ID), "fr": `2 null "picture"`} {
		srv.wantStatus(200, call{method: "PUT", path: "/api/languages", token: token, body: `{"audio":[],"subtitles":["` + code + `"],"subtitle_mode":"always"}`})
		srv.wantFields(token, plan, chosen, want)
		srv.wantFields(token, plan+"&subtitle=-1", chosen, `null null "direct"`)
	}
	srv.wantFields(token, plan+",pgs&subtitle=2", chosen, `2 null "direct"`)
}

// wantScript checks that a script has a style and only this dialogue.
func wantScript(t *testing.T, script []byte, dialogue string) {
	t.Helper()
	if got := string(script); !strings.Contains(got, "\nStyle: Default,") || !strings.HasSuffix(got, "Text\nDialogue: "+dialogue+"\n") {
		t.Errorf("want a style and only %q in\n%s", dialogue, got)
	}
}
