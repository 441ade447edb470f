package api_test

import (
	"context"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/media/facts"
)

func TestJellyfinSendsTheSecondSoundToADeviceThatCannotSwitch(t *testing.T) {
	srv := newTestServer(t, withJellyfin, func(o *options) {
		o.StoredFacts = func(context.Context, int32, teleplay.File) (facts.Facts, error) {
			return facts.Facts{
				Container: "mp4", Duration: 600, Indexed: true, Streams: 3, Video: []facts.Track{{Codec: "h264", Width: 640, Height: 360, Position: 2}},
				Audio: []facts.Track{{Codec: "aac", Language: "eng"}, {Codec: "aac", Language: "ger", Position: 1}},
			}, nil
		}
	})
	srv.addContent("Tide (2001).mp4", teleplay.Video, []byte("film"))
	app := srv.quickConnect(srv.ada, 0, "tv")
	const profile = `{"DeviceProfile":{"DirectPlayProfiles":[{"Type":"Video"}],"TranscodingProfiles":[{"Type":"Video","Protocol":"hls","Container":"ts"}],
		"CodecProfiles":[{"Type":"VideoAudio","Conditions":[{"Condition":"Equals","Property":"IsSecondaryAudio","Value":"false","IsRequired":false}]}]}}`
	ask := func(query string) jellyfinItem {
		return decodeRaw[struct{ MediaSources []jellyfinItem }](srv, app.request("POST", "/Items/"+app.ids()["Tide"]+"/PlaybackInfo?"+query, profile)).MediaSources[0]
	}
	for _, query := range []string{"AudioStreamIndex=0", "AudioStreamIndex=1&EnableTranscoding=false"} {
		if s := ask(query); s.TranscodingURL != "" || s.DefaultAudioStreamIndex != 0 {
			t.Errorf("%s: got %+v, want the file with English", query, s)
		}
	}
	s := ask("AudioStreamIndex=1")
	if s.DefaultAudioStreamIndex != 1 || !strings.Contains(s.TranscodingURL, "/copy-copy1-ts/") ||
		!strings.Contains(s.TranscodingURL, "&TranscodeReasons=SecondaryAudioNotSupported") {
		t.Fatalf("got %+v, want a version with German", s)
	}
	srv.wantRaw(200, withoutToken(s.TranscodingURL))
}
