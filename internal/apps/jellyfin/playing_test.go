package jellyfin_test

import (
	"bytes"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func TestJellyfinPlaysAsTheProfileSays(t *testing.T) {
	converter := &apitest.MemoryConverter{Left: make(chan string, 1)}
	srv := apitest.New(t).FollowerOverNetwork(func(o *apitest.Options) { withJellyfin(o); converter.Use(o) })
	content := apitest.SubtitledFilm(t, "copy")
	srv.AddContent("Tide (2001).mkv", teleplay.Video, content)
	srv.AddContent("Tide (2001).de.srt", teleplay.Document, []byte("1\n00:00:01,000 --> 00:00:02,500\nEbbe & <i>Flut</i>\n"))
	app := quickConnect(srv, srv.Ada, 0, "tv")
	id := app.ids()["Tide"]
	type info struct {
		MediaSources  []jellyfinItem
		PlaySessionID string
	}
	ask := func(query, sound, embedded string) info {
		return decodeRaw[info](srv, app.request("POST", "/Items/"+id+"/PlaybackInfo?"+query, fmt.Sprintf(`{"DeviceProfile":{
			"DirectPlayProfiles":[{"Type":"Video","Container":"mkv","AudioCodec":%q}],"SubtitleProfiles":[{"Format":%q,"Method":"Embed"},{"Format":"vtt","Method":"External"}],
			"TranscodingProfiles":[{"Type":"Video","Protocol":"hls","Container":"ts","VideoCodec":"h264","AudioCodec":"aac"}]}}`, sound, embedded)))
	}
	// The streams are the subtitle file, the picture, the sound, two text tracks, PGS and VobSub.
	for _, row := range []struct{ query, sound, embedded, version, methods string }{
		{"", "flac", "srt,pgssub", "", "External   Embed Embed Embed Encode"},
		{"SubtitleStreamIndex=5", "flac", "pgssub", "", "External   External External Embed Encode"},
		{"SubtitleStreamIndex=5", "flac", "srt", "360-stereo0-burn2-ts", "External   External External Encode Encode"},
		{"SubtitleStreamIndex=5", "aac", "pgssub", "360-stereo0-burn2-ts", "External   External External Encode Encode"},
		{"SubtitleStreamIndex=0&AudioStreamIndex=1", "aac", "srt", "copy-stereo0-ts", "External   External External Encode Encode"},
		{"EnableDirectPlay=false", "flac", "srt", "copy-stereo0-ts", "External   External External Encode Encode"},
		{"EnableDirectPlay=false&EnableDirectStream=false", "flac", "srt", "360-stereo0-ts", "External   External External Encode Encode"},
		{"EnableTranscoding=false", "aac", "srt", "", "External   Embed Embed  "},
	} {
		source := ask(row.query, row.sound, row.embedded).MediaSources[0]
		var methods []string
		for _, s := range source.MediaStreams {
			methods = append(methods, s.DeliveryMethod)
		}
		version := append(strings.Split(source.TranscodingURL, "/"), "", "", "")[3]
		if got := strings.Join(methods, " "); version != row.version || got != row.methods || source.DefaultAudioStreamIndex != 2 {
			t.Errorf("%+v: got the version %q, the methods %q and the sound %d", row, version, got, source.DefaultAudioStreamIndex)
		}
	}

	converted := ask("StartTimeTicks=50000000", "aac", "srt")
	srv.WantRaw(200, withoutToken(converted.MediaSources[0].TranscodingURL))
	_, query, _ := strings.Cut(converted.MediaSources[0].TranscodingURL, "?")
	app.WantRaw(204, app.request("DELETE", "/Videos/ActiveEncodings?"+query, nil))
	if playlist, left := converter.Take()[0], <-converter.Left; playlist.Time != 5 ||
		playlist.Viewer != left || !strings.HasSuffix(left, " "+converted.PlaySessionID) {
		t.Errorf("the converter got %+v, and the player %q has left", playlist, left)
	}
	if !bytes.Equal(srv.WantRaw(200, withoutToken("/Videos/"+id+"/stream.mkv?static=true&MediaSourceId="+id)), content) {
		t.Error("the film has other bytes")
	}
	streams := converted.MediaSources[0].MediaStreams
	for path, want := range map[string]string{
		streams[0].DeliveryURL: "WEBVTT\n\n00:00:01.000 --> 00:00:02.500\nEbbe &amp; <i>Flut</i>\n",
		strings.Replace(streams[0].DeliveryURL, "/0/Stream.vtt", "/Stream.srt", 1): "1\n00:00:01,000 --> 00:00:02,500\nEbbe & <i>Flut</i>\n\n",
		strings.Replace(streams[3].DeliveryURL, "Stream.vtt", "Stream.srt",
			1): "1\n00:00:01,000 --> 00:00:12,000\nLong <b>&</b>\n\n2\n00:00:15,000 --> 00:00:16,000\nLate\n\n",
		strings.Replace(streams[3].DeliveryURL, "/0/Stream.vtt", "/140000000/Stream.js",
			1): `{"TrackEvents":[{"EndPositionTicks":20000000,"Id":"1","StartPositionTicks":10000000,"Text":"Late"}]}`,
	} {
		if got := srv.WantRaw(200, withoutToken(path)); string(got) != want {
			t.Errorf("%s has %q, want %q", path, got, want)
		}
	}
	srv.WantRaw(404, withoutToken(strings.Replace(streams[3].DeliveryURL, "/3/", "/5/", 1)))
}

func TestJellyfinSocket(t *testing.T) {
	leader := apitest.New(t, withJellyfin)
	for _, srv := range []*apitest.Server{leader.FollowerOverNetwork(withJellyfin), leader} {
		app := quickConnect(srv, srv.Ada, 0, "tv")
		dial := func(token string) (*websocket.Conn, error) {
			socket, response, err := websocket.DefaultDialer.DialContext(t.Context(),
				"ws://"+srv.Addr+"/jellyfin/socket?api_key="+token, http.Header{"Origin": {"file://"}})
			if err == nil {
				t.Cleanup(func() { _ = socket.Close(); _ = response.Body.Close() })
				err = socket.SetReadDeadline(time.Now().Add(wait.Limit))
			}
			return socket, err
		}
		if _, err := dial("wrong"); err == nil {
			t.Error("a wrong token opens a socket")
		}
		socket, err := dial(app.token)
		check.OK(t, err)
		check.OK(t, socket.WriteJSON(map[string]string{"MessageType": "SessionsStart"}))
		check.OK(t, socket.WriteJSON(map[string]string{"MessageType": "KeepAlive"}))
		for _, want := range []string{"ForceKeepAlive", "KeepAlive"} {
			var got struct{ MessageType string }
			if err := socket.ReadJSON(&got); err != nil || got.MessageType != want {
				t.Fatalf("got %+v and error %v, want %s", got, err, want)
			}
		}
		if srv == leader {
			app.WantRaw(204, app.request("POST", "/Sessions/Logout", nil))
		} else {
			check.OK(t, srv.Stop())
		}
		if _, _, err := socket.ReadMessage(); !websocket.IsCloseError(err, websocket.CloseAbnormalClosure) {
			t.Errorf("after the end of the login or the node, reading gives %v", err)
		}
	}
}

func TestJellyfinAllowsEachOriginAndNoCookie(t *testing.T) {
	srv := apitest.New(t, withJellyfin)
	preflight := srv.Raw(apitest.Call{
		Method: "OPTIONS", Path: "/jellyfin/Items", Header: http.Header{"Origin": {"file://"}, "Access-Control-Request-Headers": {"authorization"}},
	})
	_ = preflight.Body.Close()
	if h := preflight.Header; preflight.StatusCode != 204 || h.Get("Access-Control-Allow-Origin") != "*" ||
		h.Get("Access-Control-Allow-Headers") != "authorization" || h.Get("Access-Control-Allow-Credentials") != "" {
		t.Errorf("the preflight has status %d and %v", preflight.StatusCode, h)
	}
	own, app := srv.Login(srv.Ada).AccessToken, quickConnect(srv, srv.Ada, 0, "tv")
	srv.WantRaw(401, apitest.Call{Method: "GET", Path: "/jellyfin/Items", Header: http.Header{"Cookie": {"tp=" + own}}})
	srv.WantRaw(401, apitest.Call{Method: "GET", Path: "/jellyfin/Items?ApiKey=" + own, Token: own})
	srv.WantRaw(401, apitest.Call{Method: "GET", Path: "/api/files", Token: app.token})
	for name, value := range map[string]string{
		"Authorization": "MediaBrowser Token=%s, Client=TV", "X-Emby-Authorization": `Emby Device="a, b", token="%s"`, "X-MediaBrowser-Token": "%s",
	} {
		srv.WantRaw(200, apitest.Call{Method: "GET", Path: "/jellyfin/Users/Me", Header: http.Header{name: {fmt.Sprintf(value, app.token)}}})
	}
	srv.WantRaw(200, withoutToken("/Users/Me?apikey="+app.token))
}
