package api_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestTextsInUTF16WithoutAMarkGetTheCause(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	add := func(name, text string) int32 {
		return srv.AddContent(name, teleplay.Document, []byte(strings.Join(strings.Split(text, ""), "\x00")+"\x00")).ID
	}
	addAudio := func(name string) int32 { return srv.AddContent(name, teleplay.Audio, make([]byte, 99)).ID }
	subtitles, playlist := add("Film.srt", "1\n00:00:01,000 --> 00:00:02,000\nHello\n"), add("Road.m3u", "Wind.mp3\n")
	book, song := addAudio("Voyage.wav"), addAudio("Wind.wav")
	add("Voyage.cue", "TRACK 01 AUDIO\nINDEX 01 00:00:00\nTRACK 02 AUDIO\nINDEX 01 01:40:00\n")
	for _, c := range []struct {
		name, path string
		id         int32
	}{
		{"Film.srt", "/api/subtitles/%d", subtitles}, {"Film.srt", "/api/subtitles/%d?styled=1", subtitles},
		{"Road.m3u", "/api/files/%d/entries", playlist}, {"Voyage.cue", "/api/files/%d/tracks", book},
	} {
		got := string(srv.WantStatus(422, apitest.GetWith(token, c.path, c.id)).Bytes)
		if !strings.Contains(got, "“"+c.name+"” is not used. It has zero bytes") || !strings.Contains(got, "Save it as UTF-8.") {
			t.Errorf("%s: got %s", c.path, got)
		}
	}
	srv.WantStatus(200, apitest.GetWith(token, "/api/files/%d/tracks", song)) // the sheet is not meant for it
}
