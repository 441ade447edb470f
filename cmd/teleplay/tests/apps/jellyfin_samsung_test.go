package apps_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing/fstest"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// samsungProfile has the parts of Tizen 8's profile that matter here: the television plays only a file's first sound track.
const samsungProfile = `{"MaxStreamingBitrate": 120000000,
	"DirectPlayProfiles": [{"Type": "Video", "Container": "mkv", "VideoCodec": "h264,hevc", "AudioCodec": "aac,mp3,ac3,eac3"}],
	"TranscodingProfiles": [{"Type": "Video", "Context": "Streaming", "Protocol": "hls", "Container": "ts", "VideoCodec": "h264,hevc",
		"AudioCodec": "aac,mp3,ac3,eac3", "MaxAudioChannels": "6"}],
	"CodecProfiles": [{"Type": "VideoAudio", "Conditions": [{"Property": "IsSecondaryAudio", "Condition": "Equals", "Value": "false", "IsRequired": false}]}],
	"SubtitleProfiles": [{"Format": "vtt", "Method": "External"}, {"Format": "ass", "Method": "External"}, {"Format": "ssa", "Method": "External"}]}`

// samsungApp makes the calls that Jellyfin's web app 10.11 made in Chromium, with the adapter for Tizen.
type samsungApp struct {
	*jellyfinApp
	user string // the beginning of the paths that name the user
}

func testSamsung(f *proctest.Fixture) {
	defer f.Call(http.MethodDelete, "/api/files/"+addDubbedEpisode(f), nil, nil)
	a := samsungApp{jellyfinApp: newJellyfinApp(f, f.URL, "Jellyfin for Tizen", quotedHeader)}
	a.checkServer("/System/Info/Public")
	a.askAll("/users/public", "/QuickConnect/Enabled", "/Branding/Configuration")
	var login struct {
		AccessToken string
		User        struct{ ID string }
	}
	a.ask("POST /Users/authenticatebyname", fmt.Sprintf(`{"Username": "me", "Pw": %q}`, f.WatchPassword()), &login)
	a.appToken, a.owner, a.user = login.AccessToken, login.User.ID, "/Users/"+login.User.ID
	a.ask("POST /Sessions/Capabilities/Full", `{"PlayableMediaTypes": ["Audio", "Video"]}`, nil)
	a.askAll("/System/Endpoint", "/Playback/BitrateTest?Size=500000")
	episode := a.browse()
	a.play(episode)
	a.changeSettings(episode)
}

// addDubbedEpisode adds S3E1 with English AAC, German AC-3, ASS and an intro, and returns the id of its file.
func addDubbedEpisode(f *proctest.Fixture) string {
	const name = "Series/Coast (2022)/Season 03/Coast - S03E01.mkv"
	const chapter = "[CHAPTER]\nTIMEBASE=1/1\nSTART=%d\nEND=%d\ntitle=%s\n"
	dir := f.T.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{
		name:           {},
		"text.srt":     {Data: []byte("1\n00:00:01,000 --> 00:00:03,000\n<i>Slanted</i>\n")},
		"chapters.txt": {Data: fmt.Appendf(nil, ";FFMETADATA1\n"+chapter+chapter, 0, 70, "Opening", 70, 320, "Story")},
	}); err != nil {
		f.T.Fatal(err)
	}
	runClient(f.T, dir, "", "ffmpeg", append(strings.Fields(`-nostdin -y -v error -f lavfi -i color=s=160x90:r=2:d=320 -f lavfi -i sine=r=8000:d=320
		-i text.srt -i chapters.txt -map 0 -map 1 -map 1 -map 2 -c:v libx264 -preset ultrafast -g 4 -c:s ass
		-c:a:0 aac -aac_coder fast -b:a:0 8k -metadata:s:a:0 language=eng -c:a:1 ac3 -ar:a:1 32000 -b:a:1 32k -metadata:s:a:1 language=ger`), name)...)
	media, _ := demo.MessageMedia(path.Base(name))
	media["source"] = map[string]any{"path": filepath.Join(dir, name)}
	err := f.AddFile(f.T.Context(), demo.File{Folder: path.Dir(name), Name: path.Base(name), Message: map[string]any{"media": media}})
	if err == nil {
		err = f.ReadLibrary(f.T.Context())
	}
	if err != nil {
		f.T.Fatal(err)
	}
	return f.Files[demo.Fold(name)]
}

// browse opens the home screen, a film, a person, a collection, an artist, the favourites and a series. It returns the dubbed episode.
func (a samsungApp) browse() jellyfinItem {
	items := a.user + "/Items"
	for _, view := range a.list("/UserViews?userId=" + a.owner) {
		a.ask(items+"/Latest?Limit=16&ParentId="+view.ID, "", new([]jellyfinItem))
	}
	a.want(items + "/Resume?Limit=12&Recursive=true&MediaTypes=Book")
	a.list("/Shows/NextUp?Limit=24&DisableFirstEpisode=false&NextUpDateCutoff=2025-12-31T10:00:00.000Z&EnableResumable=false&EnableRewatching=false")

	const search = "/Items?isMissing=false&limit=800&recursive=true&includeItemTypes=Movie&includeItemTypes=Series&includeItemTypes=TvChannel" +
		"&includeItemTypes=BoxSet&searchTerm="
	film := a.want(search+"harbour", "Movie Harbour")[0].ID
	a.want("/Items?limit=100&recursive=true&includeItemTypes=LiveTvProgram&searchTerm=harbour")
	a.askAll("/Items/"+film+"/ThemeMedia?inheritFromParent=true&sortBy=Random", "/Items/"+film+"/Similar?limit=12")
	a.wantParts(items+"/"+film+"/SpecialFeatures", `"Name":"Crew"`)
	actor := a.want("/Persons?limit=100&searchTerm=lead", "Person Lead")[0].ID
	a.wantParts(items+"/"+film, actor, `"Role":"Keeper"`, `"LocalTrailerCount":1`)
	a.wantParts(items+"/"+actor, `"MovieCount":1`)
	a.want(items+"?IncludeItemTypes=Movie&Recursive=true&CollapseBoxSetItems=false&SortBy=PremiereDate,ProductionYear,SortName"+
		"&SortOrder=Descending,Descending,Ascending&PersonIds="+actor, "Movie Harbour")
	a.want(items+"?ParentId="+a.want(search+"seas", "BoxSet Seas")[0].ID, "Movie Harbour")
	artist := a.want("/Artists?limit=100&searchTerm=oscillators", "MusicArtist The Oscillators")[0].ID
	a.wantParts(items+"/"+artist, `"AlbumCount":1`)
	a.want(items+"?IncludeItemTypes=MusicAlbum&Recursive=true&AlbumArtistIds="+artist, "MusicAlbum Small Steps")

	const favourites = "?SortBy=SeriesSortName,SortName&Filters=IsFavorite&Recursive=true&ExcludeLocationTypes=Virtual&Limit=20"
	a.askAll("POST " + a.user + "/FavoriteItems/" + film)
	a.want(items+favourites+"&IncludeItemTypes=Movie", "Movie Harbour")
	a.want(items + favourites + "&IncludeItemTypes=MusicVideo")
	a.want("/Persons" + favourites)
	a.askAll("DELETE " + a.user + "/FavoriteItems/" + film)

	series := "/Shows/" + a.want(search+"coast", "Series Coast")[0].ID
	seasons := a.want(series+"/Seasons", "Season 1", "Season 2", "Season 3")
	a.wantParts(series+"/Episodes?seasonId="+seasons[1].ID, `"IndexNumberEnd":3`)
	episode := a.want(series+"/Episodes?seasonId="+seasons[2].ID, "S3E1")[0]
	wait.Until(a.T, "the new episode has its length and tracks", func() bool {
		it := a.item(items + "/" + episode.ID)
		return it.RunTimeTicks > 0 && len(it.MediaSources[0].MediaStreams) == 4
	})
	return a.want(series+"/Episodes?IsVirtualUnaired=false&IsMissing=false&limit=100&startItemId="+episode.ID, "S3E1")[0]
}

func (a samsungApp) wantParts(request string, parts ...string) {
	a.T.Helper()
	proctest.WantText(a.T, string(a.ask(request, "", nil)), parts...)
}

// play starts in English, and then changes to German. The app sends the first numbers of tracks as texts.
func (a samsungApp) play(episode jellyfinItem) {
	open := func(choice string, direct bool) (jellyfinSource, string) {
		return a.playbackInfo("POST /Items/"+episode.ID+"/PlaybackInfo", fmt.Sprintf(
			`{%s, "IsPlayback": true, "MediaSourceId": %q, "DeviceProfile": %s}`, choice, episode.ID, samsungProfile), episode, direct)
	}
	a.want(a.user + "/Items/" + episode.ID + "/Intros")
	source, _ := open(`"StartTimeTicks": 0, "AudioStreamIndex": "1", "SubtitleStreamIndex": "-1"`, true)
	a.wantTracks(source, "Video, Audio, Audio, Subtitle External")
	a.player().askAll("/Videos/" + episode.ID + "/stream.mkv?Static=true&mediaSourceId=" + source.ID + "&ApiKey=" + a.appToken)
	a.wantParts("/MediaSegments/"+episode.ID+"?includeSegmentTypes=Outro&includeSegmentTypes=Intro", `"Type":"Intro"`, `"EndTicks":700000000`)

	source, session := open(`"StartTimeTicks": 750000000, "AudioStreamIndex": 2, "SubtitleStreamIndex": 3`, false)
	a.wantCodecs(a.player().playConverted(source.TranscodingURL), "mpegts h264 ac3")
	if codec := source.MediaStreams[3].Codec; codec != "ass" {
		a.T.Errorf("the app takes the renderer for %s", codec)
	}
	a.wantParts("/System/Configuration/encoding", `"EnableFallbackFont":false`)
	a.wantSubtitles(source.MediaStreams[3].DeliveryURL, "[V4+ Styles]", `{\i1}Slanted`)
	a.watch(episode, fmt.Sprintf(`"ItemId": %q, "PlaySessionId": %q`, episode.ID, session), 80, a.user+"/Items/Resume?Limit=12&Recursive=true&MediaTypes=Video")
}

// changeSettings saves what the pages Playback, Subtitles and Home have, and restores the old configuration at the end.
func (a samsungApp) changeSettings(episode jellyfinItem) {
	a.wantParts("/System/Info", `"CastReceiverApplications":[]`)
	a.wantParts("/Localization/cultures", `"ThreeLetterISOLanguageName":"deu"`)
	a.askAll(a.user + "/GroupingOptions")
	music := a.view(a.list("/UserViews?includeHidden=true"), "music").ID
	var user struct{ Configuration map[string]any }
	a.ask(a.user, "", &user)
	save := func(changes map[string]any) {
		all := maps.Clone(user.Configuration)
		maps.Copy(all, changes)
		body, _ := json.Marshal(all)
		a.ask("POST "+a.user+"/Configuration", string(body), nil)
	}
	defer save(nil)
	save(map[string]any{"AudioLanguagePreference": "deu", "SubtitleMode": "Smart", "OrderedViews": []string{music}})
	preferences := "/DisplayPreferences/usersettings?client=emby&userId=" + a.owner
	a.ask("POST "+preferences, `{"Id": "usersettings", "Client": "emby", "CustomPrefs": {"homesection1": "latestmedia"}}`, nil)

	a.wantParts(preferences, `"homesection1":"latestmedia"`)
	a.wantParts(a.user, `"AudioLanguagePreference":"deu"`, `"SubtitleMode":"Smart"`)
	a.wantParts(a.user+"/Items/"+episode.ID, `"DefaultAudioStreamIndex":2`)
	if first := a.list("/UserViews")[0]; first.ID != music {
		a.T.Errorf("the first view is %s, want Music", first.Name)
	}
}
