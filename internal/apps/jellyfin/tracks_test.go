package jellyfin_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestJellyfinSendsTheSecondSoundToADeviceThatCannotSwitch(t *testing.T) {
	srv := apitest.New(t, withJellyfin, func(o *apitest.Options) {
		o.StoredFacts = func(context.Context, int32, teleplay.File) (facts.Facts, error) {
			return facts.Facts{
				Container: "mp4", Duration: 600, Indexed: true, Streams: 3, Video: []facts.Track{{Codec: "h264", Width: 640, Height: 360, Position: 2}},
				Audio: []facts.Track{{Codec: "aac", Language: "eng"}, {Codec: "aac", Language: "ger", Position: 1}},
			}, nil
		}
	})
	srv.AddContent("Tide (2001).mp4", teleplay.Video, []byte("film"))
	app := quickConnect(srv, srv.Ada, 0, "tv")
	const profile = `{"DeviceProfile":{"DirectPlayProfiles":[{"Type":"Video"}],"TranscodingProfiles":[{"Type":"Video","Protocol":"hls","Container":"ts"}],
		"CodecProfiles":[{"Type":"VideoAudio","Conditions":[{"Condition":"Equals","Property":"IsSecondaryAudio","Value":"false","IsRequired":false}]}]}}`
	ask := func(query string) jellyfinItem {
		return decodeRaw[struct{ MediaSources []jellyfinItem }](srv,
			app.request("POST", "/Items/"+app.ids()["Tide"]+"/PlaybackInfo?"+query, profile)).MediaSources[0]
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
	srv.WantRaw(200, withoutToken(s.TranscodingURL))
}

func TestJellyfinOffersTheSoundBesideAFilm(t *testing.T) {
	srv := apitest.New(t, apitest.JapaneseFilms, withJellyfin)
	add := func(name string, kind teleplay.FileKind) int32 {
		return srv.AddContent(name, kind, []byte("unknown bytes")).ID
	}
	add("Tide (2001).mkv", teleplay.Video)
	want := fmt.Sprintf("/copy-stereo0of%d-ts/", add("Tide (2001).de.ac3", teleplay.Audio))
	app := quickConnect(srv, srv.Ada, 0, "tv")
	source := decodeRaw[struct{ MediaSources []jellyfinItem }](srv, app.request("POST", "/Items/"+app.ids()["Tide"]+"/PlaybackInfo?AudioStreamIndex=3",
		`{"DeviceProfile":{"DirectPlayProfiles":[{"Type":"Video"}],
		"TranscodingProfiles":[{"Type":"Video","Protocol":"hls","Container":"ts","VideoCodec":"h264","AudioCodec":"aac"}]}}`)).MediaSources[0]
	if !strings.Contains(source.TranscodingURL, want) || source.DefaultAudioStreamIndex != 3 {
		t.Fatalf("Jellyfin's app gets %+v", source)
	}
	srv.WantRaw(200, withoutToken(source.TranscodingURL))
}

func TestDefaultPictureSubtitlesNeedNoConverter(t *testing.T) {
	srv := apitest.New(t, apitest.JapaneseFilms, withJellyfin, func(o *apitest.Options) {
		stored := o.StoredFacts
		o.Converter = nil
		o.StoredFacts = func(ctx context.Context, user int32, file teleplay.File) (facts.Facts, error) {
			f, err := stored(ctx, user, file)
			f.Subtitles = []facts.Track{{Codec: "dvbsub", Language: "eng", Default: true}}
			return f, err
		}
	})
	film := srv.AddContent("Tide (2001).mkv", teleplay.Video, []byte("film")).ID
	srv.WantFields(srv.Login(srv.Ada).AccessToken, apitest.PlanPath(film), "steps.0.kind steps.0.reason", `"direct" "This device cannot draw these subtitles."`)
	app := quickConnect(srv, srv.Ada, 0, "tv")
	info := decodeRaw[struct {
		MediaSources []struct{ SupportsDirectPlay bool }
	}](srv,
		app.request("POST", "/Items/"+app.ids()["Tide"]+"/PlaybackInfo", `{"DeviceProfile":{"DirectPlayProfiles":[{"Type":"Video"}]}}`))
	if len(info.MediaSources) != 1 || !info.MediaSources[0].SupportsDirectPlay {
		t.Errorf("Jellyfin's app gets %+v", info)
	}
}

func TestJellyfinStartsAFilmWithTheSoundThatWasChosenElsewhere(t *testing.T) {
	srv := apitest.New(t, withJellyfin, func(o *apitest.Options) {
		o.StoredFacts = func(context.Context, int32, teleplay.File) (facts.Facts, error) {
			return facts.Facts{
				Container: "mkv", Duration: 600, Indexed: true, Streams: 3, Video: []facts.Track{{Codec: "h264", Width: 640, Height: 360, Position: 2}},
				Audio: []facts.Track{{Codec: "aac", Language: "eng"}, {Codec: "aac", Language: "ger", Position: 1}},
			}, nil
		}
	})
	film := srv.AddContent("Tide (2001).mkv", teleplay.Video, []byte("film"))
	app := quickConnect(srv, srv.Ada, 0, "tv")
	ask := app.request("POST", "/Items/"+app.ids()["Tide"]+"/PlaybackInfo", `{"DeviceProfile":{"DirectPlayProfiles":[{"Type":"Video"}]}}`)
	for _, sound := range []int{1, 0} {
		path := fmt.Sprintf("/api/files/%d/tracks", film.ID)
		srv.WantStatus(204, apitest.Call{Method: "PATCH", Path: path, Token: srv.Login(srv.Ada).AccessToken, Body: map[string]int{"audio": sound}})
		if s := decodeRaw[struct{ MediaSources []jellyfinItem }](srv, ask).MediaSources[0]; s.DefaultAudioStreamIndex != sound {
			t.Errorf("after choosing sound %d, Jellyfin's app gets %+v", sound, s)
		}
	}
}
