package apps_test

import (
	"fmt"
	"math"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// These tests make the calls of Kodi's two add-ons, as their sources have them. The add-ons themselves do not run here.

// kodiProfile returns what both add-ons send. With the setting that forces converting, they list no file.
func kodiProfile(direct bool, converted string) string {
	var subtitles []string
	for format := range strings.FieldsSeq("srt ass ssa sub smi pgs pgssub dvdsub") {
		subtitles = append(subtitles, fmt.Sprintf(`{"Format": %q, "Method": "Embed"}, {"Format": %[1]q, "Method": "External"}`, format))
	}
	files := map[bool]string{true: `{"Type": "Video"}, {"Type": "Audio"}`}[direct]
	return fmt.Sprintf(`{"AutoOpenLiveStream": true, "DeviceProfile": {"Name": "Kodi", "MaxStreamingBitrate": 2147483000, "DirectPlayProfiles": [%s],
		"TranscodingProfiles": [{"Type": "Audio"}, {"Type": "Video", "MaxAudioChannels": "6", %s}], "SubtitleProfiles": [%s]}}`,
		files, converted, strings.Join(subtitles, ","))
}

// wantKeys checks the keys that an add-on reads without a check, such as "User.Id". They are below the key at, and
// a list must have them in each element.
func (a *jellyfinApp) wantKeys(request, body, at, keys string) {
	a.T.Helper()
	var response any
	a.ask(request, body, &response)
	for key := range strings.FieldsSeq(keys) {
		if !hasKey(response, strings.Split(strings.TrimPrefix(at+"."+key, "."), ".")) {
			a.T.Errorf("%s lacks %s in %q", request, key, at)
		}
	}
}

func hasKey(value any, path []string) bool {
	if len(path) == 0 {
		return value != nil
	}
	if list, ok := value.([]any); ok {
		return len(list) > 0 && !slices.ContainsFunc(list, func(element any) bool { return !hasKey(element, path) })
	}
	object, _ := value.(map[string]any)
	return hasKey(object[path[0]], path[1:])
}

// newKodi logs in with a password, and returns the app and the path of its user.
func newKodi(f *proctest.Fixture, name string, header func(name, value string) string) (*jellyfinApp, string) {
	a := newJellyfinApp(f, f.URL, name, header)
	a.wantKeys("/system/info/public", "", "", "Id ServerName")
	a.askAll("/Users/Public")
	var login struct {
		AccessToken string
		User        struct{ ID string }
	}
	password := fmt.Sprintf(`{"username": "me", "pw": %q}`, f.WatchPassword())
	a.wantKeys("POST /Users/AuthenticateByName", password, "", "AccessToken ServerId User.Id User.Name")
	a.ask("POST /Users/AuthenticateByName", password, &login)
	a.appToken, a.owner = login.AccessToken, login.User.ID
	a.keepAlive()
	a.ask("POST /Sessions/Capabilities/Full", `{"PlayableMediaTypes": "Audio,Video", "SupportsMediaControl": true}`, nil)
	return a, "/Users/" + a.owner
}

// kodiPlays asks how to play an item.
func (a *jellyfinApp) kodiPlays(it jellyfinItem, query string, direct bool, converted string) (jellyfinSource, string) {
	a.T.Helper()
	request, profile := "POST /Items/"+it.ID+"/PlaybackInfo"+query, kodiProfile(direct, converted)
	a.wantKeys(request, profile, "MediaSources",
		"Id Path Protocol Container SupportsDirectPlay SupportsDirectStream SupportsTranscoding DefaultAudioStreamIndex")
	a.wantKeys(request, profile, "MediaSources.MediaStreams",
		"Index Type Codec DisplayTitle IsDefault IsForced IsHearingImpaired IsExternal IsTextSubtitleStream SupportsExternalStream")
	return a.playbackInfo(request, profile, it, direct)
}

func (a *jellyfinApp) kodiReports(it jellyfinItem, session string, second int64) {
	a.T.Helper()
	fields := fmt.Sprintf(`"ItemId": %q, "MediaSourceId": %[1]q, "PlaySessionId": %q, "PlayMethod": "Transcode", "SubtitleStreamIndex": null`, it.ID, session)
	a.watch(it, fields, second, "/Users/"+a.owner+"/Items/Resume")
	a.askAll("DELETE /Videos/ActiveEncodings?DeviceId=" + a.deviceID + "&playSessionId=" + session)
}

func testJellyfinForKodi(f *proctest.Fixture) {
	a, user := newKodi(f, "Kodi", bareHeader)
	a.wantKeys("/system/info", "", "", "Id ServerName")
	a.wantKeys(user, "", "", "Id Name")
	a.wantKeys("/Sessions?DeviceId="+a.deviceID, "", "", "Id AdditionalUsers")
	a.wantMissing("/Jellyfin.Plugin.KodiSyncQueue/GetPluginSettings")
	episode := a.syncKodi(user)

	a.wantKeys(user+"/Items/"+episode.ID, "", "", "Id Type MediaType Name UserData.Played")
	a.askAll(user+"/Items/"+episode.ID+"/Intros", "/MediaSegments/"+episode.ID)
	a.wantKeys("/System/Configuration/encoding", "", "", "EnableSubtitleExtraction")
	const converted = `"Container": "m3u8", "VideoCodec": "h264,hevc", "AudioCodec": "aac,mp3,ac3"`
	source, _ := a.kodiPlays(episode, "", true, converted)
	a.wantTracks(source, tracksEmbedded)
	a.player().playDirectly("/Videos/"+episode.ID+"/stream?static=true&MediaSourceId="+source.ID+"&ApiKey="+a.appToken, "matroska h264 eac3")

	source, session := a.kodiPlays(episode, "", false, converted)
	a.wantTracks(source, tracksExternal)
	if parts := strings.Split(source.TranscodingURL, "?"); len(parts) != 2 || strings.Contains(parts[0], "stream") {
		a.T.Errorf("the add-on would break the address %s", source.TranscodingURL)
	}
	const added = "&AudioStreamIndex=2&VideoBitrate=2147099000&AudioBitrate=384000&maxWidth=1920&maxHeight=1080"
	a.wantCodecs(a.player().playConverted(source.TranscodingURL+added), "mpegts h264 aac")
	a.wantSubtitles(source.MediaStreams[3].DeliveryURL, "00:00:03,", "Inside the film")
	a.want("/Shows/"+episode.SeriesID+"/Episodes?Fields=Overview&AdjacentTo="+episode.ID, "S1E1", "S1E2", "S2E1")
	a.kodiReports(episode, session, 110)
}

// syncKodi reads the library as for Kodi's own database, and returns the episode S1E2.
func (a *jellyfinApp) syncKodi(user string) jellyfinItem {
	const (
		fields = "Fields=Path,Etag,DateCreated,Genres,People,ProviderIds,ParentId,MediaSources,LocalTrailerCount,RecursiveItemCount"
		query  = "?Recursive=True&SortBy=SortName&CollapseBoxSetItems=False&IsVirtualUnaired=False&IsMissing=False&LocationTypes=FileSystem,Remote,Offline&" +
			fields
		ofFile = "Path DateCreated MediaSources.Container"
	)
	a.wantKeys(user+"/Items", "", "Items", "Id Name Type")
	views := a.list(user + "/Views")
	var series string
	for _, list := range []struct{ view, path, kind, keys string }{
		{"movies", user + "/Items", "Movie", ofFile},
		{"music", "/Artists", "", ""},
		{"music", user + "/Items", "MusicAlbum", "AlbumArtists.Id AlbumArtists.Name"},
		{"music", user + "/Items", "Audio", ofFile + " ArtistItems.Id ArtistItems.Name"},
		{"tvshows", user + "/Items", "Episode", ofFile + " SeriesId"},
		{"tvshows", user + "/Items", "Series", ""},
	} {
		view := a.view(views, list.view).ID
		a.wantKeys(user+"/Items/"+view, "", "", "Id Name CollectionType")
		request := list.path + query + "&ParentId=" + view + "&IncludeItemTypes=" + list.kind
		var count struct{ TotalRecordCount int }
		a.ask(request+"&Limit=1&EnableTotalRecordCount=True", "", &count)
		request += "&StartIndex=0&Limit=50&EnableTotalRecordCount=False"
		a.wantKeys(request, "", "Items", "Id Name Type UserData "+list.keys)
		items := a.list(request)
		if len(items) == 0 || len(items) != count.TotalRecordCount {
			a.T.Fatalf("%s has %d items, but counts %d", request, len(items), count.TotalRecordCount)
		}
		var above []jellyfinItem
		a.ask("/Items/"+items[0].ID+"/Ancestors", "", &above)
		if !slices.ContainsFunc(above, func(it jellyfinItem) bool { return it.ID == view }) {
			a.T.Errorf("the add-on cannot place %s, because its ancestors lack the view", items[0].label())
		}
		series = items[0].ID
	}
	a.list(user + "/Items" + query + "&IncludeItemTypes=BoxSet")
	a.showPicture("/Items/" + series + "/Images/Primary/0?Format=original&EnableImageEnhancers=false")
	a.wantKeys("/Shows/"+series+"/Seasons?"+fields, "", "Items", "Id SeriesId IndexNumber UserData")
	return a.want("/Shows/"+series+"/Episodes?StartIndex=0&Limit=50&"+fields, "S1E1", "S1E2", "S2E1")[1]
}

func testJellyCon(f *proctest.Fixture) {
	a, user := newKodi(f, "Kodi JellyCon", quotedHeader)
	const query = "?format=json&ImageTypeLimit=1&IsMissing=False&Fields=DateCreated,Path,Etag,Genres,ChildCount,MediaStreams,People"
	view := a.view(a.list(user+"/Views?format=json"), "tvshows").ID
	series := a.want(user+"/Items"+query+"&Recursive=True&IncludeItemTypes=Series&ParentId="+view, "Series Coast")[0].ID
	a.askAll(user+"/Items/Latest"+query, "/Shows/NextUp"+query, "/Genres"+query,
		"/Years"+query, "/Tags"+query, "/Artists/AlbumArtists"+query, "/playback/bitratetest?size=1000")
	a.wantKeys("/Shows/"+series+"/Seasons"+query, "", "Items", "Id Type SeriesId")
	episode := a.want("/Shows/"+series+"/Episodes"+query, "S1E1", "S1E2", "S2E1")[1]
	a.wantKeys(user+"/Items/"+episode.ID+"?format=json", "", "", "Id Type SeriesId ParentId UserData.Played UserData.PlaybackPositionTicks")

	const converted = `"Protocol": "hls", "Container": "ts", "VideoCodec": "h264", "AudioCodec": "ac3"`
	source, session := a.kodiPlays(episode, "?MaxStreamingBitrate=100000000", true, converted)
	ids := "MediaSourceId=" + source.ID + "&PlaySessionId="
	a.player().playDirectly("/Videos/"+source.ID+"/stream?static=True&"+ids+session, "matroska h264 eac3")
	a.wantSubtitles(source.MediaStreams[0].DeliveryURL, "Beside the film")

	source, session = a.kodiPlays(episode, "?MaxStreamingBitrate=6000000&EnableDirectPlay=false&EnableDirectStream=false", false, converted)
	address := "/Videos/" + source.ID + "/master.m3u8?" + ids + session + "&DeviceId=" + a.deviceID + "&ApiKey=" + a.appToken +
		"&SegmentContainer=ts&VideoCodec=h264&VideoBitrate=6000000&MaxWidth=1920&MaxVideoBitDepth=8&AudioCodec=ac3&TranscodingMaxAudioChannels=8&AudioBitrate=256000"
	a.player().askAll(http.MethodHead + " " + address)
	a.wantCodecs(a.player().playConverted(address), "mpegts h264 aac") // the only converted AC-3 is 5.1
	if !source.MediaStreams[3].IsExternal {
		a.T.Error("the add-on would ask for burning in the text inside the film")
	}
	a.wantSubtitles("/Videos/"+episode.ID+"/"+source.ID+"/Subtitles/3/Stream.srt", "Inside the film")
	a.kodiReports(episode, session, 120)
}

// testConvertedTimes compares the clock of subtitles in a playlist with that of real fragments, and downloads a film as Streamyfin does.
func testConvertedTimes(f *proctest.Fixture) {
	a := newJellyfinApp(f, f.URL, "Streamyfin", quotedHeader)
	a.quickConnect()
	film := a.want("/Items?recursive=true&includeItemTypes=Movie&searchTerm=Storm", "Movie Storm")[0]
	open := func(container, method string) string {
		source, _ := a.playbackInfo("POST /Items/"+film.ID+"/PlaybackInfo",
			fmt.Sprintf(`{"SubtitleStreamIndex": 2, "DeviceProfile": {"SubtitleProfiles": [{"Format": "vtt", "Method": %q}],
			"TranscodingProfiles": [{"Type": "Video", "Protocol": "hls", "Container": %q, "VideoCodec": "h264", "AudioCodec": "eac3"}]}}`, method, container),
			film, false)
		return source.TranscodingURL
	}
	pictureTimes := func(film []byte) []string {
		return strings.Fields(string(runClient(a.T, "", string(film), "ffprobe",
			strings.Fields("-v error -select_streams v -show_entries packet=pts_time -of default=nw=1:nk=1 -")...)))
	}
	find := func(request, pattern string) string {
		body := a.player().ask(request, "", nil)
		m := regexp.MustCompile(pattern).FindSubmatch(body)
		if m == nil {
			a.T.Fatalf("%s does not match %s", body, pattern)
		}
		return string(m[1])
	}
	for _, container := range []string{"ts", "mp4"} {
		address := open(container, "Hls")
		folder := find(address, `URI="[./]*(/Videos/.*/)subtitles.m3u8"`)
		zero, _ := strconv.ParseFloat(find(folder+find(folder+"subtitles.m3u8", `,\n(.*)`), `MPEGTS:(\d+),LOCAL:00:00:00.000\n\n00:00:01.0.*\nInside`), 64)
		minute, _ := strconv.ParseFloat(pictureTimes(a.player().playConverted(address))[0], 64)
		if at := minute - zero/90_000; math.Abs(at-60) > 0.02 {
			a.T.Errorf("%s: the picture of second 60 gets the subtitles of second %.3f", container, at)
		}
	}
	download := a.player().ask(strings.Replace(open("ts", "External"), "master.m3u8", "stream", 1), "", nil)
	a.wantCodecs(download, "mov h264 eac3")
	if got := len(pictureTimes(download)); got != 2*jellyfinSeconds {
		a.T.Errorf("the download has %d of %d pictures", got, 2*jellyfinSeconds)
	}
}
