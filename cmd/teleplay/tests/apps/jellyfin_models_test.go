package apps_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/apps/jellyfin"
)

// These stand for a model if a route has none.
const noBody, notJSON = "no body", "not JSON"

// jellyfinModels has the routes for each model that Jellyfin's API gives them, by their path or with their method.
var jellyfinModels = map[string]string{
	"PublicSystemInfo":           "/system/info/public",
	"SystemInfo":                 "/system/info",
	"EndPointInfo":               "/system/endpoint",
	"String":                     "/system/ping",
	"Boolean":                    "/quickconnect/enabled",
	"BrandingOptionsDto":         "/branding/configuration",
	"JsonObject":                 "/system/configuration/encoding", // the Kotlin SDK returns its bytes
	"QuickConnectResult":         "/quickconnect/initiate /quickconnect/connect",
	"AuthenticationResult":       "/users/authenticatewithquickconnect /users/authenticatebyname",
	"UserDto":                    "/users/me /users/{user}",
	"[]UserDto":                  "/users /users/public",
	"[]SessionInfoDto":           "/sessions",
	"DisplayPreferencesDto":      "GET:/displaypreferences/{name}",
	"DeviceOptionsDto":           "GET:/devices/options",
	"[]VirtualFolderInfo":        "/library/virtualfolders",
	"OutboundWebSocketMessage":   "/socket",
	"BaseItemDto":                "GET:/items/{id} /users/{user}/items/{id} /items/root /users/{user}/items/root /persons/{name}",
	"QueryFiltersLegacy":         "/items/filters",
	"QueryFilters":               "/items/filters2",
	"ItemCounts":                 "/items/counts",
	"SearchHintResult":           "/search/hints",
	"[]ImageInfo":                "/items/{id}/images",
	"PlaybackInfoResponse":       "/items/{id}/playbackinfo",
	"MediaSegmentDtoQueryResult": "/mediasegments/{id}",
	"AllThemeMediaResult":        "/items/{id}/thememedia",
	"[]RecommendationDto":        "/movies/recommendations",
	"[]CultureDto":               "/localization/cultures",
	"[]SpecialViewOptionDto":     "/userviews/groupingoptions /users/{user}/groupingoptions",
	"PlaylistCreationResult":     "/playlists",
	"PlaylistDto":                "GET:/playlists/{id}",
	"PlaylistUserPermissions":    "/playlists/{id}/users/{user}",
	"[]PluginInfo":               "/plugins",
	"UserItemDataDto": `/userplayeditems/{id} /users/{user}/playeditems/{id} /userfavoriteitems/{id} /users/{user}/favoriteitems/{id}
		/useritems/{id}/userdata /users/{user}/items/{id}/userdata`,
	"[]BaseItemDto": `/items/latest /users/{user}/items/latest /items/{id}/ancestors /items/{id}/specialfeatures /users/{user}/items/{id}/specialfeatures
		/items/{id}/localtrailers /users/{user}/items/{id}/localtrailers`,
	"BaseItemDtoQueryResult": `/userviews /users/{user}/views /library/mediafolders /items /users/{user}/items /useritems/resume /users/{user}/items/resume
		/shows/nextup /shows/{id}/seasons /shows/{id}/episodes /shows/upcoming /artists /artists/albumartists /genres /musicgenres /persons /studios /years
		/tags /videos/{id}/additionalparts /items/{id}/intros /users/{user}/items/{id}/intros /items/{id}/instantmix /items/suggestions /users/{user}/suggestions
		/songs/{id}/instantmix /albums/{id}/instantmix /artists/{id}/instantmix /playlists/{id}/instantmix
		/artists/instantmix /musicgenres/instantmix /musicgenres/{name}/instantmix
		/items/{id}/similar /movies/{id}/similar /shows/{id}/similar /albums/{id}/similar /artists/{id}/similar GET:/playlists/{id}/items
		/livetv/programs/recommended /livetv/programs /livetv/channels /livetv/recordings`,
	noBody: `POST:/displaypreferences/{name} /sessions/capabilities /sessions/capabilities/full /sessions/logout /videos/activeencodings
		/users/configuration /users/{user}/configuration POST:/devices/options
		/sessions/playing /sessions/playing/progress /sessions/playing/stopped /sessions/playing/ping POST:/items/{id}
		POST:/playlists/{id} POST:/playlists/{id}/items DELETE:/playlists/{id}/items /playlists/{id}/items/{source}/move/{number} DELETE:/items/{id}`,
	notJSON: `/ /playback/bitratetest /items/{id}/images/{type} /items/{id}/images/{type}/{number} /items/{id}/file /items/{id}/download
		/audio/{id}/main.m3u8 /audio/{id}/master.m3u8
		/videos/{id}/stream /videos/{id}/stream.{format} /audio/{id}/stream /audio/{id}/stream.{format} /audio/{id}/universal /converted/{id}/{version}/{part}
		/videos/{id}/{source}/subtitles/{number}/stream.{format} /videos/{id}/{source}/subtitles/{number}/{ticks}/stream.{format}
		/videos/{id}/{source}/subtitles/{number}/subtitles.m3u8 /videos/{id}/master.m3u8 /converted/{id}/{version}/master.m3u8`,
}

func modelOf(method, path string) string {
	for model, routes := range jellyfinModels {
		if list := strings.Fields(routes); slices.Contains(list, path) || slices.Contains(list, method+":"+path) {
			return model
		}
	}
	return ""
}

// modelCheck collects responses, and lets Jellyfin's Kotlin models decode all of them in one run of Java.
type modelCheck struct {
	*jellyfinApp
	responses []modelResponse
}

type modelResponse struct {
	request, model, body string
	refusal              string // "" = the model must accept it; else a part of its error
}

// testKotlinModels asks each route, and then for each kind of item and each way to play.
func testKotlinModels(f *proctest.Fixture) {
	c := &modelCheck{jellyfinApp: newJellyfinApp(f, f.URL, "Kotlin", quotedHeader)}
	begun, approved, login := c.quickConnect()
	first, reply := c.keepAlive()
	asked := map[string][][]byte{
		"POST /quickconnect/initiate": {begun}, "GET /quickconnect/connect": {approved}, "POST /users/authenticatewithquickconnect": {login},
		"GET /socket": {first, reply},
	}
	playlist := c.addPlaylist()
	all := c.list("/Items?recursive=true&includeItemTypes=Person,BoxSet,Playlist,Movie,Series,Season,Episode,MusicArtist,MusicAlbum,Audio,Photo,Genre")
	id := func(label string) string {
		i := slices.IndexFunc(all, func(it jellyfinItem) bool { return it.label() == label })
		if i < 0 {
			f.T.Fatalf("the library has no %s: %+v", label, all)
		}
		return all[i].ID
	}
	film, series, song := id("Movie Harbour"), id("Series Coast"), id("Audio Home Again")
	report := fmt.Sprintf(`{"ItemId": %q, "PositionTicks": %d}`, id("Movie Storm"), 30*ticksPerSecond)
	c.ask("POST /Sessions/Playing/Progress", report, nil) // for the list of started films
	c.ask("POST /Devices/Options", `{"CustomName": "Kitchen"}`, nil)
	c.ask("POST /DisplayPreferences/usersettings", `{"ViewType": "Poster", "CustomPrefs": {"skipBackLength": 5000}}`, nil)
	c.ask("POST /Users/Configuration", fmt.Sprintf(`{"CastReceiverId": "none", "OrderedViews": [%q]}`, c.list("/UserViews")[0].ID), nil)
	c.ask("POST /UserFavoriteItems/"+film, "", nil) // for the recommendations; a later route removes the mark
	c.checkItems(all)

	routes, logOut := jellyfin.Protocol(0).Mounts, "POST /sessions/logout"
	for _, m := range routes {
		route, model := m.Method+" "+m.Path, modelOf(m.Method, m.Path)
		if model == "" {
			f.T.Errorf("jellyfinModels does not have the route %s", route)
			continue
		}
		for _, body := range asked[route] {
			c.add(route, model, body)
		}
		if asked[route] != nil || route == logOut {
			continue
		}
		item, query, body, app := film, "", "", c.jellyfinApp
		switch path := m.Path; {
		case strings.HasSuffix(path, "/instantmix"):
			item, query, route = song, "?fields=MediaSources&id="+song, strings.Replace(route, "{name}", song, 1)
		case strings.HasPrefix(path, "/shows/"):
			item, query = series, "?seriesId="+series+"&fields=MediaSources"
		case strings.HasPrefix(path, "/audio/"):
			item = song
		case path == "/search/hints":
			query = "?searchTerm=o"
		case strings.HasPrefix(path, "/sessions/playing"):
			body = report
		case path == "/persons/{name}":
			route = "GET /persons/Lead"
		case strings.HasPrefix(path, "/playlists"), path == "/items/{id}" && m.Method != "GET":
			item, query, route = playlist, "?name=Mix&ids="+song, strings.ReplaceAll(route, "{source}", song)
		case path == "/users/authenticatebyname":
			body, app = fmt.Sprintf(`{"Username": "me", "Pw": %q}`, f.WatchPassword()), newJellyfinApp(f, f.URL, "Kotlin with a password", quotedHeader)
		case strings.HasPrefix(path, "/converted/"):
			var info jellyfinPlayback
			c.ask("POST /Items/"+id("Movie Storm")+"/PlaybackInfo", `{"DeviceProfile": `+rokuProfile+`}`, &info)
			route = m.Method + " " + info.MediaSources[0].TranscodingURL
			if strings.HasSuffix(path, "/master.m3u8") {
				route = strings.Replace(route, "index.m3u8", "master.m3u8", 1)
			}
		}
		request := strings.NewReplacer("{id}", item, "{source}", item, "{user}", c.owner, "{name}", "usersettings",
			"{type}", "Primary", "{number}", "0", "{ticks}", "0", "{format}", "vtt").Replace(route)
		c.check(app, request+query, body, model)
	}
	c.check(c.jellyfinApp, logOut, "", noBody)
	for route, want := range map[string]string{
		"/localtrailers": `"Trailer"`, "/specialfeatures": `"Interview"`, "/thememedia": `"ThemeVideo"`, "/ancestors": `"UserRootFolder"`,
		"/persons": `"Maker"`, "/playlists/": `"PlaylistItemId"`, "/items/" + film: `"Keeper"`,
		"/similar": `"Storm"`, "/recommendations": `"Storm"`, "/suggestions": `"Storm"`, "/search/hints": `"Storm"`,
		"/years": `"2021"`, "/musicgenres": `"Folk"`, "/items/filters": `"G"`, "/items/counts": `"MovieCount":2`,
	} {
		if !slices.ContainsFunc(c.responses, func(r modelResponse) bool {
			return strings.Contains(r.request, route) && strings.Contains(r.body, want)
		}) {
			f.T.Errorf("no response for %s has %s", route, want)
		}
	}

	const valid = `"Id": "0123456789abcdef0123456789abcdef", "Type": "Movie"`
	for _, broken := range []struct{ model, body, refusal string }{
		{"BaseItemDto", `{"Id": "42", "Type": "Movie"}`, "UUID"},
		{"BaseItemDto", `{` + valid + `, "MediaType": "video"}`, "MediaType"},
		{"BaseItemDto", `{` + valid + `, "SeriesID": "42"}`, "unknown key"},
		{"BaseItemDto", `{` + valid + `, "RunTimeTicks": 1.5}`, "RunTimeTicks"},
		{"BaseItemDto", `{` + valid + `, "UserData": {}}`, "PlayCount"},
		{"BaseItemDtoQueryResult", `{"Items": null, "TotalRecordCount": 0, "StartIndex": 0}`, "Items"},
	} {
		c.responses = append(c.responses, modelResponse{"a broken response", broken.model, broken.body, broken.refusal})
	}
	c.decode()
	f.T.Logf("%d routes, %d responses", len(routes), len(c.responses))
}

// addPlaylist returns the id of a new playlist with a film.
func (c *modelCheck) addPlaylist() string {
	var made struct{ ID string }
	c.ask("POST /Playlists?name=Mix&ids="+c.list("/Items?includeItemTypes=Movie")[0].ID, "", &made)
	return made.ID
}

// findroidProfile names no format. The app always plays the file itself.
const findroidProfile = `{"DirectPlayProfiles": [], "TranscodingProfiles": [], "SubtitleProfiles": [{"Format": "srt", "Method": "External"}]}`

// checkItems asks for each item, also for those in folders, and how each device plays it.
func (c *modelCheck) checkItems(all []jellyfinItem) {
	types := map[string]bool{}
	for all = append(slices.Clone(all), c.list("/UserViews")...); len(all) > 0; all = all[1:] {
		it := all[0]
		types[it.Type] = true
		if it.Type != "Playlist" && (it.MediaType == "Video" || it.MediaType == "Audio") {
			for _, profile := range []string{"null", findroidProfile, androidProfile, rokuProfile, appleProfile} {
				c.check(c.jellyfinApp, "POST /Items/"+it.ID+"/PlaybackInfo", `{"DeviceProfile": `+profile+`}`, "PlaybackInfoResponse")
			}
		} else if it.MediaType != "Photo" {
			children := "/Items?fields=MediaSources&parentId=" + it.ID
			c.check(c.jellyfinApp, children, "", "BaseItemDtoQueryResult")
			if it.Type == "Folder" || it.CollectionType == "homevideos" {
				all = append(all, slices.DeleteFunc(c.list(children), func(child jellyfinItem) bool { return child.Type != "Folder" })...)
			}
		}
		c.check(c.jellyfinApp, "/Items/"+it.ID, "", "BaseItemDto")
	}
	if !slices.ContainsFunc(c.responses, func(r modelResponse) bool { return strings.Contains(r.body, `"Name":"Dawn"`) }) {
		c.T.Error("the test has seen no chapter")
	}
	if len(types) != 14 {
		c.T.Errorf("the test has seen only these types of items: %v", types)
	}
	c.check(c.jellyfinApp, "/Items?recursive=true&searchTerm="+url.QueryEscape("no such film"), "", "BaseItemDtoQueryResult")
}

func (c *modelCheck) check(app *jellyfinApp, request, body, model string) {
	c.T.Helper()
	res, content := app.send(request, body)
	isJSON := strings.HasPrefix(res.Header.Get("Content-Type"), "application/json")
	switch {
	case res.StatusCode != http.StatusOK && model != noBody, res.StatusCode != http.StatusNoContent && model == noBody:
		c.T.Errorf("%s: status %d: %.300s", request, res.StatusCode, content)
	case model == noBody:
	case isJSON == (model == notJSON):
		c.T.Errorf("%s should be %s, but has the type %s", request, model, res.Header.Get("Content-Type"))
	case isJSON && !strings.HasPrefix(request, "HEAD"):
		c.add(request, model, content)
	}
}

func (c *modelCheck) add(request, model string, body []byte) {
	c.T.Helper()
	var value any
	decoder := json.NewDecoder(strings.NewReader(string(body)))
	decoder.UseNumber()
	if err := decoder.Decode(&value); err != nil {
		c.T.Fatalf("%s: %v: %s", request, err, body)
	}
	c.checkBeyondModels(request, value)
	body, _ = json.Marshal(value)
	c.responses = append(c.responses, modelResponse{request: request, model: model, body: string(body)})
}

// checkBeyondModels checks what apps need although the models accept its absence. It removes IsOriginal, which only
// version 12 of the API has, and requires.
func (c *modelCheck) checkBeyondModels(request string, value any) {
	switch value := value.(type) {
	case []any:
		for _, v := range value {
			c.checkBeyondModels(request, v)
		}
	case map[string]any:
		isItem := value["IsFolder"] != nil && value["MatchedTerm"] == nil // a search hint has IsFolder too
		if isItem && (value["UserData"] == nil || value["ImageTags"] == nil || value["Name"] == nil) {
			c.T.Errorf("%s: an item lacks UserData, ImageTags or Name: %v", request, value)
		}
		if _, has := value["IsOriginal"].(bool); value["IsInterlaced"] != nil && !has {
			c.T.Errorf("%s: a stream lacks IsOriginal: %v", request, value)
		}
		delete(value, "IsOriginal")
		for name, v := range value {
			if text, isText := v.(string); isText && (strings.Contains(name, "Date") || name == "LastPlaybackCheckIn") { // Kotlin takes any text
				if _, err := time.Parse("2006-01-02T15:04:05.000Z07:00", text); err != nil {
					c.T.Errorf("%s: Swiftfin cannot read the %s %q", request, name, text)
				}
			}
			c.checkBeyondModels(request, v)
		}
	}
}

func (c *modelCheck) decode() {
	var input strings.Builder
	for _, r := range c.responses {
		fmt.Fprintln(&input, r.model, r.body)
	}
	out := runClient(c.T, "", input.String(), "java", "-XX:TieredStopAtLevel=1",
		"-XX:+UseSerialGC", "-cp", jellyfinSDKs+"/jars/*", "testdata/jellyfin/Decode.java")
	results := strings.Split(strings.TrimSpace(string(out)), "\n")
	if len(results) != len(c.responses) {
		c.T.Fatalf("Java has %d results for %d responses:\n%s", len(results), len(c.responses), out)
	}
	for i, r := range c.responses {
		if (results[i] == "ok") != (r.refusal == "") || !strings.Contains(results[i], r.refusal) {
			c.T.Errorf("%s as %s: %.600s; want %s", r.request, r.model, results[i], cmp.Or(r.refusal, "ok"))
		}
	}
}
