package apps_test

import (
	"fmt"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// These tests make the calls of Android TV 0.19, and of Swiftfin and the Roku app of August 2026, as their sources
// have them. The apps themselves do not run here.

// The episode S1E2 has subtitles beside it, which must come first, and subtitles inside.
const (
	tracksEmbedded = "Subtitle External, Video, Audio, Subtitle Embed"
	tracksExternal = "Subtitle External, Video, Audio, Subtitle External"
)

var (
	androidProfile, rokuProfile   = androidDevice().String(), rokuDevice().String()
	swiftfinProfile, appleProfile = swiftfinDevice().String(), appleDevice().String()
)

// dashed writes an id as the Kotlin SDK does.
func dashed(id string) string {
	return strings.Join([]string{id[:8], id[8:12], id[12:16], id[16:20], id[20:]}, "-")
}

func testAndroidTV(f *proctest.Fixture) {
	const fields, resume = "&fields=MediaSources&fields=MediaStreams&fields=Overview&fields=DisplayPreferencesId",
		"/UserItems/Resume?limit=50&mediaTypes=Video&excludeItemTypes=AudioBook"
	a := newJellyfinApp(f, f.URL, "Jellyfin Android TV", encodedHeader)
	a.checkServer("/System/Info/Public")
	a.askAll("/Branding/Configuration", "/Users/Public")
	a.quickConnect()
	a.askAll("/Users/Me", "/DisplayPreferences/usersettings?client=emby", "/DisplayPreferences/livetv?client=jellyfin-androidtv",
		"POST /Sessions/Capabilities?playableMediaTypes=Video&playableMediaTypes=Audio&supportedCommands=DisplayContent&supportsMediaControl=true")
	a.keepAlive()

	views := a.list("/UserViews?includeHidden=false")
	a.list(resume)
	a.want("/UserItems/Resume?limit=50&mediaTypes=Audio&excludeItemTypes=AudioBook")
	a.list("/Shows/NextUp?limit=50&imageTypeLimit=1&enableResumable=false")
	for _, view := range views {
		a.ask("/Items/Latest?groupItems=true&limit=50&parentId="+dashed(view.ID), "", new([]jellyfinItem))
	}
	view := a.item("/Items/" + dashed(a.view(views, "tvshows").ID))
	if view.DisplayPreferencesID == "" {
		f.T.Fatal("the app cannot open a view without DisplayPreferencesId")
	}
	preferences := "/DisplayPreferences/" + view.DisplayPreferencesID + "?client=jellyfin-androidtv"
	a.ask("POST "+preferences, string(a.ask(preferences, "", nil)), nil)

	series := a.want("/Items?includeItemTypes=Series&recursive=true&sortBy=SortName&sortOrder=Ascending&startIndex=0&limit=100&parentId="+
		dashed(view.ID)+fields, "Series Coast")[0]
	id := dashed(series.ID)
	a.showPicture("/Items/" + id + "/Images/Primary?fillHeight=300&tag=" + series.ImageTags["Primary"])
	a.showPicture("/Items/" + id + "/Images/Backdrop?imageIndex=0&tag=" + a.item("/Items/" + id).BackdropImageTags[0])
	a.list("/Shows/NextUp?seriesId=" + id + fields)
	a.want("/Shows/Upcoming?parentId=" + id + fields)
	a.list("/Items/" + id + "/Similar?limit=20" + fields)
	season := a.want("/Shows/"+id+"/Seasons?isMissing=false"+fields, "Season 1", "Season 2")[0]
	chosen := a.item("/Items/" + dashed(a.want("/Items?parentId="+dashed(season.ID)+fields, "S1E1", "S1E2")[1].ID))

	episode := a.want("/Shows/"+dashed(chosen.SeriesID)+"/Episodes?isMissing=false&limit=150&startItemId="+dashed(chosen.ID)+fields, "S1E2", "S2E1")[0]
	if id = dashed(episode.ID); len(episode.MediaSources) == 0 {
		f.T.Fatal("the episode in the queue has no source")
	}
	a.want("/Items/" + id + "/Intros")
	open := func(direct bool) (jellyfinSource, string) {
		return a.playbackInfo("POST /Items/"+id+"/PlaybackInfo", fmt.Sprintf(
			`{"MediaSourceId": %q, "StartTimeTicks": 0, "DeviceProfile": %s, "EnableDirectPlay": %t, "EnableDirectStream": true, "AllowVideoStreamCopy": true, "AllowAudioStreamCopy": true, "AutoOpenLiveStream": true}`,
			episode.MediaSources[0].ID, androidProfile, direct), episode, direct)
	}
	source, session := open(true)
	a.wantTracks(source, tracksEmbedded)
	a.want("/MediaSegments/" + id + "?includeSegmentTypes=Intro&includeSegmentTypes=Outro")
	a.player().playDirectly("/Videos/"+id+"/stream."+source.Container+"?static=true&mediaSourceId="+source.ID, "matroska h264 eac3")
	a.wantSubtitles(source.MediaStreams[0].DeliveryURL, "Beside the film")
	a.watch(episode, fmt.Sprintf(`"ItemId": %q, "PlaySessionId": %q, "CanSeek": true, "IsPaused": false, "PlayMethod": "DirectPlay"`, id, session), 70, resume)

	source, session = open(false) // the app asks so after its player has failed
	a.wantTracks(source, tracksExternal)
	a.wantCodecs(a.player().playConverted(source.TranscodingURL), "mpegts h264 eac3")
	a.wantSubtitles(source.MediaStreams[3].DeliveryURL, "Inside the film")
	a.askAll("DELETE /Videos/ActiveEncodings?deviceId=" + a.deviceID + "&playSessionId=" + session)
}

func testSwiftfin(f *proctest.Fixture) {
	a := newJellyfinApp(f, f.URL, "Swiftfin tvOS", bareHeader)
	a.checkServer("/System/Info/Public")
	a.askAll("/Users/Public", "/Branding/Configuration")
	a.player().wantMissing("/Branding/Splashscreen")
	var enabled bool
	if a.ask("/QuickConnect/Enabled", "", &enabled); !enabled {
		f.T.Fatal("the app does not offer Quick Connect")
	}
	a.quickConnect()
	a.askAll("/Users/Me")
	a.keepAlive()

	common := "userId=" + a.owner + "&enableUserData=true&fields=MediaSources&fields=ParentId"
	resume := "/UserItems/Resume?mediaTypes=Video&startIndex=0&limit=20&" + common
	views := a.list("/UserViews?userId=" + a.owner)
	a.list(resume)
	a.list("/Shows/NextUp?enableRewatching=false&nextUpDateCutoff=2020-01-01T00:00:00Z&limit=20&" + common)
	a.want("/Items?includeItemTypes=Movie&includeItemTypes=Series&recursive=true&sortBy=DateCreated&sortOrder=Descending&limit=20&"+common,
		"Series Coast", "Movie Storm", "Movie Harbour")
	a.want("/LiveTv/Programs/Recommended?isAiring=true&" + common)
	view := a.view(views, "tvshows")
	a.ask("/Items/Latest?limit=20&parentId="+view.ID+"&"+common, "", new([]jellyfinItem))
	a.want("/Items?recursive=true&includeItemTypes=Series&limit=3&sortBy=Random&parentId="+view.ID, "Series Coast")
	a.askAll("/Items/Filters?parentId="+view.ID, "/Items/Filters2?parentId="+view.ID)

	series := a.item("/Items/" + a.want("/Items?includeItemTypes=Series&recursive=true&sortBy=Name&sortOrder=Ascending&parentId="+view.ID+"&"+common,
		"Series Coast")[0].ID + "?userId=" + a.owner)
	a.showPicture("/Items/" + series.ID + "/Images/Primary?maxWidth=400&quality=90&tag=" + series.ImageTags["Primary"])
	a.list("/Shows/NextUp?seriesId=" + series.ID)
	a.list("/UserItems/Resume?limit=1&parentId=" + series.ID)
	a.want("/Items?includeItemTypes=Episode&isMissing=false&recursive=true&limit=1&sortOrder=Ascending&parentId="+series.ID, "S1E1")
	a.ask("/Items/"+series.ID+"/LocalTrailers", "", new([]jellyfinItem))
	a.ask("/Items/"+series.ID+"/SpecialFeatures", "", new([]jellyfinItem))
	a.list("/Items/" + series.ID + "/Similar")
	season := a.want("/Shows/"+series.ID+"/Seasons?isMissing=false&"+common, "Season 1", "Season 2")[0]
	// The app puts the id of the season where that of the series belongs.
	episode := a.item(
		"/Items/" + a.want("/Shows/"+season.ID+"/Episodes?isMissing=false&seasonId="+season.ID+"&"+common, "S1E1", "S1E2")[1].ID + "?userId=" + a.owner)
	if len(episode.MediaSources) == 0 || episode.MediaType != "Video" {
		f.T.Fatalf("the app cannot play %+v", episode)
	}
	if got := len(a.ask("/Playback/BitrateTest?size=100000", "", nil)); got < 100000 {
		f.T.Errorf("the test of the connection has %d bytes", got)
	}
	open := func(profile string, direct bool) (jellyfinSource, string) {
		return a.playbackInfo("POST /Items/"+episode.ID+"/PlaybackInfo", fmt.Sprintf(
			`{"UserId": %q, "MediaSourceId": %q, "MaxStreamingBitrate": 360000000, "AutoOpenLiveStream": true, "DeviceProfile": %s}`,
			a.owner, episode.MediaSources[0].ID, profile), episode, direct)
	}
	source, session := open(swiftfinProfile, true)
	a.wantTracks(source, tracksEmbedded)
	a.player().playDirectly("/Videos/"+episode.ID+"/stream?static=true&playSessionId="+session+"&mediaSourceId="+source.ID, "matroska h264 eac3")
	a.wantSubtitles(source.MediaStreams[0].DeliveryURL, "Beside the film")
	adjacent := a.want("/Shows/"+episode.SeriesID+"/Episodes?limit=3&adjacentTo="+episode.ID+"&"+common, "S1E1", "S1E2", "S2E1")
	if single, triple := adjacent[1].IndexNumberEnd, adjacent[2].IndexNumberEnd; single != 0 || triple != 3 {
		a.T.Errorf("the files end with the episodes %d and %d, want none and 3", single, triple)
	}
	a.watch(episode, fmt.Sprintf(`"ItemId": %q, "MediaSourceId": %q, "PlaySessionId": %q, "SessionId": %[3]q, "AudioStreamIndex": 2, "SubtitleStreamIndex": -1`,
		episode.ID, source.ID, session), 80, resume)

	source, _ = open(appleProfile, false)
	a.wantCodecs(a.player().playConverted(source.TranscodingURL), "mov h264 eac3")
}

func testRoku(f *proctest.Fixture) {
	a := newJellyfinApp(f, f.JoinWithSecret(":", f.Seed), "Jellyfin Roku", quotedHeader)
	a.player().checkServer("/system/info/public")
	a.askAll("/Users/Public")
	a.quickConnect()
	user := "userId=" + a.owner
	a.askAll("/Users/"+a.owner, "/DisplayPreferences/usersettings?client=emby&"+user, "/system/configuration/encoding")
	a.ask("POST /Sessions/Capabilities/Full",
		`{"PlayableMediaTypes": ["Audio", "Video", "Photo"], "SupportedCommands": [], "DeviceProfile": `+rokuProfile+`}`, nil)

	const pictures, resume = "&enableImageTypes=Primary%2C%20Backdrop%2C%20Thumb&imageTypeLimit=1&enableTotalRecordCount=false",
		"/useritems/resume?recursive=true&SortBy=DatePlayed&SortOrder=Descending&Filters=IsResumable&MediaTypes=video&excludeItemTypes=book"
	views := a.list("/userviews?" + user)
	a.list(resume)
	a.list("/shows/nextup?recursive=true&SortBy=DatePlayed&SortOrder=Descending&EnableRewatching=false&DisableFirstEpisode=false&limit=26&" + user)
	for _, view := range views {
		a.ask("/items/latest?limit=25&fields=Genres&parentId="+view.ID+pictures, "", new([]jellyfinItem))
	}
	a.want("/livetv/programs/recommended?isAiring=true&limit=25&" + user + pictures)
	a.list("/items?Filters=IsFavorite&recursive=true&limit=25&" + user)

	series := a.want("/items?IncludeItemTypes=Series&recursive=true&SortBy=SortName&SortOrder=Ascending&StartIndex=0&limit=100&parentid="+a.view(views,
		"tvshows").ID, "Series Coast")[0]
	season := a.want("/shows/"+series.ID+"/seasons?"+user+pictures, "Season 1", "Season 2")[0]
	a.showPicture("/items/" + season.ID + "/images/Primary/0?maxHeight=320&maxWidth=180&quality=90")
	a.askAll("/items/"+series.ID+"?"+user+pictures, "/items/"+series.ID+"/specialfeatures", "/items/"+series.ID+"/similar?limit=16")
	a.list("/useritems/resume?SortBy=SortName&recursive=true&Filters=IsResumable&limit=1&parentId=" + series.ID)
	a.list("/shows/nextup?enableResumable=true&limit=1&seriesId=" + series.ID)

	var images []struct{ ImageType string }
	if a.ask("/items/"+series.ID+"/images", "", &images); !slices.Contains(images, struct{ ImageType string }{"Primary"}) {
		f.T.Errorf("the app finds no poster in %v", images)
	}
	a.askAll("/Items/"+season.ID+"?fields=Chapters%2CTrickplay", "/items/"+season.ID+"/images")
	a.list("/useritems/resume?recursive=true&Filters=IsResumable&limit=1&parentId=" + season.ID)
	a.want("/items?SortBy=SortName&recursive=true&Filters=IsUnplayed&limit=1&parentId="+season.ID, "S1E1")
	episodes := a.want("/shows/"+series.ID+"/episodes?fields=MediaStreams%2CMediaSources%2COverview&seasonId="+season.ID, "S1E1", "S1E2")

	open := func(it jellyfinItem, direct bool, queue ...string) (jellyfinSource, string) {
		a.want("/items/" + it.ID + "/intros")
		it = a.item("/Items/" + it.ID + "?fields=Chapters%2CTrickplay")
		a.askAll("/items/" + it.ID + "/images")
		a.wantMissing("HEAD /items/" + it.SeriesID + "/images/Logo/0")
		a.want("/videos/" + it.ID + "/additionalparts")
		a.want("/Shows/"+it.SeriesID+"/Episodes?Limit=51&isMissing=false&StartItemId="+it.ID, queue...)
		// The app asks for track 1 if it finds no default sound, also if that is the video.
		return a.playbackInfo("POST /Items/"+it.ID+
			"/PlaybackInfo?StartTimeTicks=0&IsPlayback=true&AutoOpenLiveStream=true&MaxStreamingBitrate=140000000&AudioStreamIndex=1&MediaSourceId="+it.ID,
			`{"AlwaysBurnInSubtitleWhenTranscoding": true, "DeviceProfile": `+rokuProfile+`}`, it, direct)
	}
	report := func(it jellyfinItem, session string) string {
		return fmt.Sprintf(`"ItemId": %q, "PlaySessionId": %q, "IsPaused": false`, it.ID, session)
	}
	source, session := open(episodes[0], true, "S1E1", "S1E2", "S2E1")
	a.wantTracks(source, "Video, Audio")
	a.playDirectly("/Videos/"+episodes[0].ID+"/stream?Static=true&Container=mp4&AudioStreamIndex=1&PlaySessionId="+session+"&MediaSourceId="+episodes[0].ID,
		"mov h264 aac")
	a.watch(episodes[0], report(episodes[0], session), 90, resume)

	source, session = open(episodes[1], false, "S1E2", "S2E1")
	a.wantTracks(source, tracksExternal)
	a.wantCodecs(a.playConverted(source.TranscodingURL), "mpegts h264 mp3")
	for track, text := range map[int]string{0: "Beside the film", 3: "Inside the film"} {
		path, _, _ := strings.Cut(source.MediaStreams[track].DeliveryURL, ".vtt") // the app cuts off the query
		a.wantSubtitles(path+".vtt", "WEBVTT", text)
	}
	a.watch(episodes[1], report(episodes[1], session), 100, resume)
	a.askAll("/sessions?deviceId=" + a.deviceID)
}
