package jellyfin_test

import (
	"context"
	"fmt"
	"io"
	"net/url"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/clips"
)

const (
	anyFile       = `"DirectPlayProfiles":[{"Type":"Video"}],`
	hlsWithMP4    = `"TranscodingProfiles":[{"Type":"Video","Protocol":"hls","Container":"mp4","VideoCodec":"h264","AudioCodec":"aac"}]`
	onlyRendition = anyFile + hlsWithMP4 + `,"SubtitleProfiles":[{"Format":"vtt","Method":"Hls"}]`
)

// sharedSubtitles is a film that Ada shares with Bob, whose app asks a follower. Its streams are an ASS file, the
// picture, the sound, SRT, ASS, PGS and VobSub.
type sharedSubtitles struct {
	jellyfinApp
	leader *apitest.Server
	id     string
	film   teleplay.File
}

func TestJellyfinSubtitlesAndAddresses(t *testing.T) {
	change := func(o *apitest.Options) { withJellyfin(o); new(apitest.MemoryConverter).Use(o) }
	s := sharedSubtitles{leader: apitest.New(t, change)}
	srv, folder := s.leader.FollowerOverNetwork(change), s.leader.ShareWithBob()
	add := func(name string, kind teleplay.FileKind, content []byte) teleplay.File {
		f := srv.Add(srv.Ada, teleplay.File{Name: name, Kind: kind, Folder: folder, Size: int64(len(content))})
		srv.Posts.Given.Store(f.Message, content)
		return f
	}
	s.film = add("Tide (2001).mkv", teleplay.Video, apitest.SubtitledFilm(t, "ass"))
	add("Tide (2001).de.ASS", teleplay.Document,
		[]byte("[V4+ Styles]\r\nStyle: Sign,Serif,40\r\n[Events]\r\nDialogue: 1,0:00:09.00,0:00:11.00,Sign,,0,0,0,,{\\pos(5,6)}Gr\xfc\xdfe, Ebbe\r\n"))
	s.jellyfinApp = quickConnect(srv, srv.Bob, 0, "tv")
	s.id = s.ids()["Tide"]
	s.checkFormats()
	s.checkRenditions()
	s.checkBuiltAddresses()
	s.checkDownloads()
	s.checkAccess()
}

func (s sharedSubtitles) source(query, profile string) jellyfinItem {
	s.T.Helper()
	return decodeRaw[jellyfinItem](s.Server, s.request("POST", "/Items/"+s.id+"/PlaybackInfo?"+query, `{"DeviceProfile":{`+profile+`}}`)).MediaSources[0]
}

// load asks without a token. The response must have each text exactly once.
func (s sharedSubtitles) load(path string, texts ...string) string {
	s.T.Helper()
	body := string(s.WantRaw(200, withoutToken(path)))
	for _, text := range texts {
		if strings.Count(body, text) != 1 {
			s.T.Errorf("%.100s does not have %q once:\n%.2000s", path, text, body)
		}
	}
	return body
}

// uris loads a playlist, and returns its addresses below the prefix.
func (s sharedSubtitles) uris(path string, texts ...string) (all []string) {
	s.T.Helper()
	base, err := url.Parse("/jellyfin" + path)
	check.OK(s.T, err)
	for _, m := range regexp.MustCompile(`(?m)URI="(.*)"|^([^#\n].*)`).FindAllStringSubmatch(s.load(path, texts...), -1) {
		to, err := base.Parse(m[1] + m[2])
		check.OK(s.T, err)
		below, ok := strings.CutPrefix(to.String(), "/jellyfin")
		if all = append(all, below); !ok || strings.Contains(below, s.token) {
			s.T.Errorf("%s leaves the prefix or has the token", to)
		}
	}
	return all
}

func (s sharedSubtitles) checkFormats() {
	streams := s.source("", anyFile+`"SubtitleProfiles":[{"Format":"ass,pgssub","Method":"External"}]`).MediaStreams
	s.load(streams[0].DeliveryURL, "Style: Sign,Serif,40,", `Dialogue: 1,0:00:09.00,0:00:11.00,Sign,,0,0,0,,{\pos(5,6)}Grüße, Ebbe`)
	s.load(streams[3].DeliveryURL, "[Events]", `0:00:01.00,0:00:12.00,Default,,0,0,0,,Long {\b1}&{\b0}`)
	s.load(streams[4].DeliveryURL, "[Events]", "Style: Default,Arial,16,", `Long {\b1}&{\b0}`, "Late")
	s.load(strings.Replace(streams[4].DeliveryURL, "/0/Stream.ass", "/140000000/Stream.ssa", 1), "Dialogue", "0:00:01.00,0:00:02.00")
	own := s.WantRaw(200,
		apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/files/%d/subtitles/2?to=60", s.film.ID), Token: s.leader.Login(s.Bob).AccessToken})
	if got := s.load(streams[5].DeliveryURL); !strings.HasPrefix(got, "PG") || got != string(own) {
		s.T.Errorf("the PGS track has %d bytes, want %d", len(got), len(own))
	}
	for rest, status := range map[string]int{
		"3/Stream.pgssub": 404, "6/Stream.pgssub": 404, "1/Stream.ass": 404, "5/subtitles.m3u8": 404,
		"3/Stream.vtt?EndPositionTicks=x": 400, "3/9/Stream.vtt?EndPositionTicks=8": 400, "5/9/Stream.pgssub": 400,
	} {
		s.WantRaw(status, withoutToken("/Videos/"+s.id+"/"+s.id+"/Subtitles/"+rest))
	}
}

func (s sharedSubtitles) checkRenditions() {
	if address := s.source("SubtitleStreamIndex=-1", onlyRendition).TranscodingURL; address != "" {
		s.T.Errorf("without subtitles, the film is converted: %s", address)
	}
	s.load(s.source("SubtitleStreamIndex=6", onlyRendition).TranscodingURL, "/360-stereo0-burn3/", "/0/subtitles.m3u8")
	s.load(s.source("SubtitleStreamIndex=3", onlyRendition).TranscodingURL, `SRT",LANGUAGE="en",DEFAULT=YES`, "DEFAULT")
	uris := s.uris(s.source("SubtitleStreamIndex=0", onlyRendition).TranscodingURL, `LANGUAGE="de",DEFAULT=YES`, "DEFAULT", "/copy-stereo0/index.m3u8")
	s.load(s.uris(uris[3])[0], "segment 1")
	const head, both, long = "WEBVTT\nX-TIMESTAMP-MAP=MPEGTS:900000,LOCAL:00:00:00.000\n\n",
		"00:00:09.000 --> 00:00:11.000\nGrüße, Ebbe\n", "00:00:01.000 --> 00:00:12.000\nLong <b>&amp;</b>\n"
	for i, segments := range [][]string{{both, both}, {long, long + "\n00:00:15.000 --> 00:00:16.000\nLate\n"}} {
		for n, want := range segments {
			if got := s.load(s.uris(uris[i], "#EXT-X-ENDLIST")[n]); got != head+want {
				s.T.Errorf("segment %d of rendition %d is %q", n, i, got)
			}
		}
	}
}

func (s sharedSubtitles) builtAddress(token string) string {
	return "/Videos/" + s.id + "/master.m3u8?VideoCodec=h264&AudioCodec=aac&ApiKey=" + token
}

func (s sharedSubtitles) checkBuiltAddresses() {
	given := s.source("", `"Name":"Kodi","TranscodingProfiles":[{"Type":"Video","Container":"m3u8","AudioCodec":"aac"}]`).TranscodingURL
	for _, address := range []string{s.builtAddress(s.token), given} {
		for added, version := range map[string]string{
			"": "copy-stereo0-ts",
			"&AudioStreamIndex=2&SubtitleStreamIndex=&SubtitleMethod=Encode":  "copy-stereo0-ts",
			"&AudioStreamIndex=2&SubtitleStreamIndex=5&SubtitleMethod=Encode": "360-stereo0-burn2-ts",
		} {
			s.load(s.uris(address+added, "/"+version+"/index.m3u8")[0], "#EXTM3U")
		}
		s.WantRaw(400, withoutToken(address+"&AudioStreamIndex=x"))
	}
	s.load(s.builtAddress(s.token)+"&SegmentContainer=mp4&SubtitleMethod=Hls", "/copy-stereo0/", "/3/subtitles.m3u8")
	s.WantRaw(404, withoutToken(strings.Replace(given, "stereo0", "copy9", 1)))
	s.WantRaw(404, withoutToken(given+"&SubtitleMethod=Hls&MediaSourceId=x"))
}

func (s sharedSubtitles) checkDownloads() {
	playlist := s.source("", strings.Replace(hlsWithMP4, "mp4", "ts", 1)).TranscodingURL
	for _, address := range []string{
		strings.Replace(playlist, "master.m3u8", "stream", 1),
		strings.Replace(playlist, "master.m3u8", "stream.mp4", 1),
		strings.Replace(s.source("SubtitleStreamIndex=0", onlyRendition).TranscodingURL, "master.m3u8", "stream", 1),
		s.source("", strings.Replace(hlsWithMP4, "hls", "http", 1)).TranscodingURL,
	} {
		s.load(address, "moov", "segment 0", "segment 1", "segment 2")
	}
}

func (s sharedSubtitles) checkAccess() {
	given := s.source("SubtitleStreamIndex=0", onlyRendition).TranscodingURL
	rendition := s.uris(given)[0]
	segment := s.uris(rendition)[0]
	s.WantRaw(401, withoutToken(s.builtAddress("")))
	private := s.Add(s.Ada, teleplay.File{Name: "Private.mkv", Size: 9})
	s.WantRaw(401, withoutToken(strings.Replace(given, fmt.Sprint("/Converted/", s.film.ID), fmt.Sprint("/Converted/", private.ID), 1)))
	child := s.leader.AddProfile(s.leader.Login(s.Ada).AccessToken, map[string]any{"name": "Mia", "max_age": 6})
	for profile, status := range map[int32]int{0: 200, child: 404} { // the film has no rating
		token := quickConnect(s.Server, s.Ada, profile, fmt.Sprint("box", profile)).token
		for _, address := range []string{s.builtAddress(token), rendition + "?ApiKey=" + token, segment + "&ApiKey=" + token} {
			s.WantRaw(status, withoutToken(address))
		}
	}
	check.OK(s.T, s.DB.SetShares(s.T.Context(), s.Ada.ID, s.film.Folder, nil))
	for _, address := range []string{given, rendition, segment, s.builtAddress(s.token)} {
		s.WantRaw(404, withoutToken(address))
	}
}

func TestJellyfinSubtitlesByAnIndexFromOutdatedFacts(t *testing.T) {
	var streams atomic.Int32
	srv := apitest.New(t, withJellyfin, func(o *apitest.Options) {
		o.StoredFacts = func(context.Context, int32, teleplay.File) (facts.Facts, error) {
			return facts.Facts{
				Container: "mkv", Duration: 20, Streams: int(streams.Load()), Video: []facts.Track{{Codec: "h264"}},
				Subtitles: []facts.Track{{Codec: "srt", Position: 1}, {Codec: "ass", Position: 2}}, Audio: []facts.Track{{Codec: "flac", Position: 3}},
			}, nil
		}
		o.CompleteFacts = func(context.Context, int32, teleplay.File, io.ReaderAt) error {
			streams.Store(4)
			return nil
		}
	})
	srv.AddContent("Tide (2001).mkv", teleplay.Video, apitest.SubtitledFilm(t, "ass"))
	s := sharedSubtitles{jellyfinApp: quickConnect(srv, srv.Ada, 0, "tv")}
	s.id = s.item(s.ids()["Tide"]).ID
	const first, second = "Arial,18,", "Arial,16," // the styles tell the tracks apart
	want := func(index int, style string) {
		s.load(fmt.Sprintf("/Videos/%s/%[1]s/Subtitles/%d/Stream.ass", s.id, index), style)
	}
	want(3, second)
	want(2, first)
	s.source("", hlsWithMP4) // completes the facts
	want(1, first)
	want(2, second)
	want(3, second)
}

func TestJellyfinSubtitlesFitTheirFilm(t *testing.T) {
	srv := apitest.New(t, withJellyfin)
	srv.AddContent("Tide (2001).mkv", teleplay.Video, clips.TimedFilm(0, false))
	srv.AddContent("Tide (2001).de.ass", teleplay.Document, clips.TimedSubtitles(2500, true))
	s := sharedSubtitles{jellyfinApp: quickConnect(srv, srv.Ada, 0, "tv")}
	s.id = s.ids()["Tide"]
	script := s.source("", anyFile+`"SubtitleProfiles":[{"Format":"ass","Method":"External"}]`).MediaStreams[0].DeliveryURL
	s.load(script, "0,0:00:10.00,0:00:10.90,Default,,0,0,0,,Line 0\n")
	s.load(strings.Replace(script, "/0/Stream.ass", "/90000000/Stream.vtt", 1), "00:00:01.000 --> 00:00:01.900\nLine 0\n")
}
