package jellyfin

import (
	"context"
	"strings"

	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/node/api"
)

// handler returns the value that the response has as JSON; nil = status 204, sent = it has responded itself.
type handler func(context.Context, *request) (any, error)

type sent struct{}

// routes returns all routes. The paths that begin with /users/{user} are older forms, which many apps still use. No
// handler reads the parameter user: only the token identifies the viewer.
func (s *server) routes() (all []api.Mount) {
	add := func(m api.Mount, methods, paths string) {
		for _, method := range strings.Fields(methods) { // FieldsSeq, inlined for each route, can take the compiler minutes
			for _, path := range strings.Fields(paths) {
				m.Method, m.Path = method, path
				all = append(all, m)
			}
		}
	}
	route := func(login api.LoginKind, effect api.Effect) func(methods, paths string, h handler) {
		return func(methods, paths string, h handler) {
			add(api.Mount{Login: login, Effect: effect, IDs: itemIDs, Handle: s.handle(h)}, methods, paths)
		}
	}
	var (
		public, logIn = route(api.AnyNode, api.Reads), route(api.Anonymous, api.Writes)
		read, write   = route(api.ByAppToken, api.Reads), route(api.ByAppToken, api.Writes)
	)
	public("GET HEAD", "/", welcome)
	public("GET HEAD", "/system/info/public", s.publicInfo)
	public("GET POST", "/system/ping", constant(productName))
	public("GET", "/branding/configuration", branding)
	public("GET", "/users/public", constant([]any{}))
	public("GET", "/quickconnect/enabled", constant(true))
	logIn("GET POST", "/quickconnect/initiate", beginQuickConnect)
	route(api.Anonymous, api.Reads)("GET", "/quickconnect/connect", quickConnectState)
	logIn("POST", "/users/authenticatewithquickconnect", logInByQuickConnect)
	logIn("POST", "/users/authenticatebyname", logInByPassword)
	write("POST", "/sessions/logout", logOut)

	read("GET", "/system/info", s.info)
	read("GET", "/system/endpoint", endpoint)
	read("GET", "/system/configuration/encoding", constant(object{"EnableFallbackFont": false, "EnableSubtitleExtraction": true}))
	read("GET", "/users/me /users/{user}", currentUser)
	read("GET", "/users", listUsers)
	read("GET", "/sessions", listSessions)
	read("GET", "/displaypreferences/{name}", getPreferences)
	write("POST", "/displaypreferences/{name}", savePreferences)
	write("POST", "/users/configuration /users/{user}/configuration", saveConfiguration)
	read("GET", "/localization/cultures", listCultures)
	read("GET", "/devices/options", getDeviceOptions)
	write("POST", "/devices/options", saveDeviceOptions)
	read("POST", "/sessions/capabilities /sessions/capabilities/full /sessions/playing/ping", constant(nil))
	read("GET", "/library/virtualfolders", virtualFolders)
	add(api.Mount{Login: api.ByAppToken, Effect: api.Streams, OnFollowers: true, Handle: serveSocket}, "GET", "/socket")
	add(api.Mount{Login: api.ByAppToken, Effect: api.Streams, OnFollowers: true, Handle: s.handle(bitrateTest)}, "GET", "/playback/bitratetest")

	read("GET", "/userviews /users/{user}/views", listChosenViews)
	read("GET", "/library/mediafolders", listCollections)
	read("GET", "/items /users/{user}/items", listItems)
	read("GET", "/items/{id} /users/{user}/items/{id}", getItem)
	read("GET", "/items/latest /users/{user}/items/latest", listChosenLatest)
	read("GET", "/useritems/resume /users/{user}/items/resume", listResume)
	read("GET", "/shows/nextup", listNextUp)
	read("GET", "/shows/{id}/seasons", listSeasons)
	read("GET", "/shows/{id}/episodes", listEpisodes)
	read("GET", "/artists /artists/albumartists", listOfType(typeArtist))
	read("GET", "/genres", listOfType(typeGenre))
	read("GET", "/items/filters", listFilters)
	read("GET", "/items/filters2", listGenreFilters)
	read("GET", "/musicgenres", listMusicGenres)
	read("GET", "/years", listYears)
	read("GET", "/items/counts", countItems)
	read("GET", "/search/hints", listSearchHints)
	read("GET", "/items/{id}/similar /movies/{id}/similar /shows/{id}/similar /albums/{id}/similar", listSimilar)
	read("GET", "/items/suggestions /users/{user}/suggestions", listSuggestions)
	read("GET", "/movies/recommendations", listRecommendations)
	read("GET", "/videos/{id}/additionalparts", listParts)
	read("GET", "/items/root /users/{user}/items/root", getRoot)
	read("GET", "/items/{id}/ancestors", listAncestors)
	read("GET", "/items/{id}/specialfeatures /users/{user}/items/{id}/specialfeatures", listExtras(specialFeature))
	read("GET", "/items/{id}/localtrailers /users/{user}/items/{id}/localtrailers", listExtras(works.Trailer))
	read("GET", "/items/{id}/thememedia", themeMedia)
	read("GET", "/persons", listPeople)
	read("GET", "/persons/{name}", getPerson)
	read("GET", `/items/{id}/instantmix /songs/{id}/instantmix /albums/{id}/instantmix /artists/{id}/instantmix /playlists/{id}/instantmix
		/artists/instantmix /musicgenres/instantmix /musicgenres/{name}/instantmix`, listMix)
	read("GET", "/items/{id}/images", listPictures)
	route(api.ByPictureID, api.Reads)("GET HEAD", "/items/{id}/images/{type} /items/{id}/images/{type}/{number}", sendPicture)

	read("GET", "/playlists/{id}", withPlaylist(getPlaylist))
	read("GET", "/playlists/{id}/items", withPlaylist(listPlaylistItems))
	read("GET", "/playlists/{id}/users/{user}", withPlaylist(getPlaylistRights))
	write("POST", "/playlists", createPlaylist)
	write("POST", "/playlists/{id} /items/{id}", withPlaylist(updatePlaylist))
	write("POST", "/playlists/{id}/items", withPlaylist(addToPlaylist))
	write("POST", "/playlists/{id}/items/{source}/move/{number}", withPlaylist(moveInPlaylist))
	write("DELETE", "/playlists/{id}/items", withPlaylist(removeFromPlaylist))
	write("DELETE", "/items/{id}", deleteItem)

	read("GET POST", "/items/{id}/playbackinfo", playbackInfo)
	read("GET", "/mediasegments/{id}", listSegments)
	file := func(download bool) api.Mount {
		return api.Mount{Login: api.ByFileID, Effect: api.Streams, IDs: itemIDs, Handle: sendFile(download)}
	}
	add(file(false), "GET HEAD", "/videos/{id}/stream /videos/{id}/stream.{format} /items/{id}/file")
	song := route(api.ByFileID, api.Streams)
	song("GET HEAD", "/audio/{id}/universal", sendUniversalSong)
	song("GET HEAD", "/audio/{id}/stream /audio/{id}/stream.{format}", sendSongStream)
	song("GET HEAD", "/audio/{id}/main.m3u8 /audio/{id}/master.m3u8", sendSongPlaylist)
	add(file(true), "GET HEAD", "/items/{id}/download")
	route(api.ByFileID, api.Reads)("GET", `/videos/{id}/{source}/subtitles/{number}/stream.{format}
		/videos/{id}/{source}/subtitles/{number}/{ticks}/stream.{format}`, sendSubtitles)
	add(api.Mount{Login: api.ByTicket, Effect: api.Streams, OnFollowers: true, Handle: sendConverted}, "GET HEAD", "/converted/{id}/{version}/{part}")
	route(api.ByTicket, api.Reads)("GET HEAD", "/converted/{id}/{version}/master.m3u8", playByTicket)
	read("GET HEAD", "/videos/{id}/master.m3u8", playByQuery)
	route(api.ByFileID, api.Reads)("GET", "/videos/{id}/{source}/subtitles/{number}/subtitles.m3u8", sendSubtitlePlaylist)
	read("DELETE", "/videos/activeencodings", stopConverting)

	write("POST", "/sessions/playing /sessions/playing/progress", s.reportProgress)
	write("POST", "/sessions/playing/stopped", s.reportStop)
	write("POST DELETE", "/userplayeditems/{id} /users/{user}/playeditems/{id}", markPlayed)
	write("POST DELETE", "/userfavoriteitems/{id} /users/{user}/favoriteitems/{id}", markFavorite)
	read("GET", "/useritems/{id}/userdata /users/{user}/items/{id}/userdata", getUserData)
	add(api.Mount{Login: api.ByAppToken, Effect: api.Writes, InBulk: true, IDs: itemIDs, Handle: s.handle(setUserData)},
		"POST", "/useritems/{id}/userdata /users/{user}/items/{id}/userdata")

	// docs/JELLYFIN.md has the reason for each route whose result is always empty.
	read("GET", `/items/{id}/intros /users/{user}/items/{id}/intros /shows/upcoming /studios /tags /artists/{id}/similar
		/livetv/programs/recommended /livetv/programs /livetv/channels /livetv/recordings`,
		constant(object{"Items": []any{}, "TotalRecordCount": 0, "StartIndex": 0}))
	read("GET", "/userviews/groupingoptions /users/{user}/groupingoptions /plugins", constant([]any{}))
	return all
}

// constant returns a handler that always has the same result.
func constant(result any) handler {
	return func(context.Context, *request) (any, error) { return result, nil }
}
