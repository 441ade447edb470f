package api

import (
	"context"

	"github.com/fasthttp/router"
	"github.com/valyala/fasthttp"
	"golang.org/x/sync/semaphore"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/access/limits"
	"github.com/teleplay/teleplay/internal/apps/apk"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func (a *API) routes() []route {
	var (
		o          = a.o
		json       = converter{a.access, o.Channel, o.Now}
		logins     = loginRoutes{json, a.origins, a.lifetime, a.disconnects, o.Log, o.NoBareCodes, o.URLTokens, o.Version, newCacheRoutes(o).connection}
		accounts   = accountRoutes{json}
		profiles   = profileRoutes{logins}
		files      = fileRoutes{json}
		folders    = folderRoutes{json, semaphore.NewWeighted(2)}
		browse     = browseRoutes{json}
		works      = workRoutes{json}
		lists      = listRoutes{json, a.streams.streams}
		links      = linkRoutes{json, a.origins}
		converted  = convertedRoutes{a.streams, o.Converter, a.askBeside}
		guests     = guestRoutes{converted}
		tickets    = ticketRoutes{a.origins, a.access}
		tracks     = trackRoutes{a.streams.streams, a.unread}
		thumbnails = thumbnailRoutes{json, make(limits.Slots, 1)}
		events     = eventRoutes{json, a.lifetime, a.disconnects, a.limits, &a.heartbeatInterval}
		uploads    = uploadRoutes{a.access, o.Now}
		cached     = newCacheRoutes(o)
		android    = androidRoutes{&apk.Finder{Places: o.APKPlaces, Log: o.Log}}
		progress   progressRoutes
		trash      trashRoutes
		backups    backupRoutes
		keeps      keepRoutes
		languages  languageRoutes
		channels   channelRoutes
		storage    storageRoutes
		machines   machineRoutes
		settings   = settingRoutes{a.origins}
	)
	r := func(method string, paths []string, auth authRule, right access.Right, effect Effect, h handler) route {
		return route{method: method, paths: paths, auth: auth, right: right, effect: effect, handle: h}
	}
	once := func(h handler) handler { return idempotent(a.access, h) }
	p := func(paths ...string) []string { return paths }
	linkPaths := p("/api/public/{token}", "/api/public/{token}/{name}", "/api/stream/s/{token}", "/api/stream/s/{token}/{name}")
	return []route{
		r("GET", p("/api/auth/bot-info", "/api/auth/bot/info"), authAnonymous, access.NoLogin, Reads, logins.botInfo),
		r("POST", p("/api/auth/code/generate", "/api/auth/generate-code"), authAnonymous, access.NoLogin, Writes, logins.generateCode),
		r("POST", p("/api/auth/code/verify", "/api/auth/verify-code"), authAnonymous, access.NoLogin, Writes, logins.newLogin(logins.verifyCode)),
		r("POST", p("/api/auth/code"), authAnonymous, access.NoLogin, Writes, logins.newLogin(logins.typeCode)),
		r("POST", p("/api/auth/web-link"), authAnonymous, access.NoLogin, Writes, logins.newLogin(logins.loginByLink)),
		r("POST", p("/api/auth/telegram"), authAnonymous, access.NoLogin, Writes, logins.newLogin(logins.loginByMiniApp)),
		r("POST", p("/api/auth/refresh"), authRefresh, access.NoLogin, Writes, logins.refreshLogin),
		r("POST", p("/api/auth/pass"), authAnonymous, access.NoLogin, Writes, logins.createFailoverToken),
		r("POST", p("/api/auth/logout"), authUser, access.LogOut, Writes, accounts.logout).clearsRefusedCookies().alsoLocked(),
		r("POST", p("/api/auth/logout-all"), authUser, access.Manage, Writes, accounts.logoutAll),
		r("GET", p("/api/auth/me"), authUser, access.OwnUser, Reads, accounts.currentUser).alsoLocked(),
		r("GET", p("/api/auth/sessions"), authUser, access.Manage, Reads, accounts.listSessions),
		r("DELETE", p("/api/auth/sessions/{id}"), authUser, access.Manage, Writes, withID(accounts.endSession)),
		r("GET", p("/api/auth/app-passwords"), authUser, access.Manage, Reads, accounts.listAppPasswords),
		r("POST", p("/api/auth/app-passwords"), authUser, access.Manage, Writes, accounts.addAppPassword),
		r("DELETE", p("/api/auth/app-passwords/{id}"), authUser, access.Manage, Writes, withID(accounts.deleteAppPassword)),

		r("POST", p("/api/auth/profile"), authUser, access.SwitchProfile, Writes, withProfiles(profiles.switchProfile)).alsoLocked(),
		r("PUT", p("/api/auth/lock"), authUser, access.SwitchProfile, Writes, reportPage).alsoLocked(),
		r("PUT", p("/api/auth/pin"), authUser, access.Manage, Writes, withProfiles(profiles.setPIN)),
		r("GET", p("/api/profiles"), authUser, access.Watch, Reads, withProfiles(profiles.listProfiles)).alsoLocked(),
		r("POST", p("/api/profiles"), authUser, access.Manage, Writes, once(withProfiles(profiles.addProfile))),
		r("PATCH", p("/api/profiles/{id}"), authUser, access.Manage, Writes, withProfiles(profiles.changeProfile)),
		r("DELETE", p("/api/profiles/{id}"), authUser, access.Manage, Writes, withProfiles(profiles.deleteProfile)),

		r("GET", p("/api/files"), authUser, access.Watch, Reads, files.listFiles),
		r("GET", p("/api/files/recent"), authUser, access.Watch, Reads, browse.listPicked((*library.View).Recent)),
		r("GET", p("/api/files/continue-watching"), authUser, access.Watch, Reads, browse.listPicked((*library.View).Started)),
		r("GET", p("/api/files/storage"), authUser, access.Watch, Reads, files.storage),
		r("GET", p("/api/files/duplicates"), authUser, access.Watch, Reads, files.duplicates),
		r("GET", p("/api/tidy"), authUser, access.Change, Reads, files.listTidyGroups),
		r("POST", p("/api/files/delete-copies"), authUser, access.Change, Writes, files.deleteCopies),
		r("POST", p("/api/files/batch-delete"), authUser, access.Change, Writes, once(files.deleteFiles)),
		r("POST", p("/api/files/batch-move"), authUser, access.Change, Writes, once(files.moveFiles)),
		r("POST", p("/api/files/batch-mark"), authUser, access.Watch, Writes, once(files.markFiles)),
		r("GET", p("/api/files/{id}"), authUser, access.Watch, Reads, withID(files.getFile)),
		r("PATCH", p("/api/files/{id}"), authUser, access.Watch, Writes, once(withID(files.changeFile))),
		r("DELETE", p("/api/files/{id}"), authUser, access.Change, Writes, once(withID(files.deleteFile))),
		r("POST", p("/api/files/{id}/separate"), authUser, access.Change, Writes, once(withID(files.separateFile))),
		r("GET", p("/api/files/{id}/next"), authUser, access.Watch, Reads, withID(browse.nextFile)),
		r("GET", p("/api/files/{id}/versions"), authUser, access.Watch, Reads, withID(browse.listVersions)),
		r("GET", p("/api/files/{id}/tracks"), authUser, access.Watch, Reads, withID(tracks.listTracks)),
		r("PATCH", p("/api/files/{id}/tracks"), authUser, access.Watch, Writes, withID(languages.chooseTracks)),
		r("GET", p("/api/files/{id}/playback-plan"), authUser, access.Watch, Reads, withID(converted.getPlan)),
		r("GET", p("/api/files/{id}/cached"), authUser, access.Watch, Reads, withID(cached.getCached)),
		r("GET", p("/api/files/{id}/keyframes"), authUser, access.Watch, Reads, withID(cached.getKeyframes)),
		r("GET", p("/api/files/{id}/subtitles"), authUser, access.Watch, Reads, withID(tracks.listSubtitles)),
		r("POST", p("/api/files/{id}/subtitles"), authUpload, access.Change, Writes, withID(addSubtitle)).withStreamedBody(),
		r("GET", p("/api/files/{id}/subtitles/{track}"), authStream, access.Watch, Streams, nil).fromFile(a.streams, tracks.serveWindow).takesTickets(),
		r("GET", p("/api/subtitles/{id}"), authUser, access.Watch, Reads, withID(tracks.serveSubtitle)),
		r("GET", p("/api/subtitles/{id}/for/{film}"), authUser, access.Watch, Reads, withID(tracks.serveSubtitle)),
		r("GET", p("/api/files/{id}/progress"), authUser, access.Watch, Reads, withID(progress.getProgress)),
		r("PUT", p("/api/files/{id}/progress"), authUser, access.Watch, Writes, once(withID(progress.saveProgress))),
		r("POST", p("/api/files/{id}/progress"), authUser, access.Watch, Writes, once(withID(progress.saveProgress))),
		r("DELETE", p("/api/files/{id}/progress"), authUser, access.Watch, Writes, once(withID(progress.deleteProgress))),
		r("POST", p("/api/files/{id}/dismiss"), authUser, access.Watch, Writes, once(withID(progress.dismiss))),
		r("GET", p("/api/progress/from-nfo"), authUser, access.Watch, Reads, progress.countNFOMarks),
		r("POST", p("/api/progress/from-nfo"), authUser, access.Watch, Writes, progress.takeOverNFOMarks),
		r("POST", p("/api/tv/progress"), authUser, access.Watch, Writes, once(progress.saveTVProgress)),
		r("POST", p("/api/files/{id}/prepare"), authUser, access.Watch, Writes, withID(files.prepareFile)),
		r("POST", p("/api/files/{id}/ticket"), authUser, access.Watch, Writes, withID(tickets.createTicket)),
		r("POST", p("/api/stream/prefetch"), authUser, access.Watch, Writes, files.prepareFiles),
		r("GET", p("/api/files/{id}/playlist.m3u8", "/api/files/{id}/playlist.m3u"), authAppPassword, access.Playlists, Reads, withID(tickets.filePlaylist)),
		r("GET", p("/api/folders/{id}/playlist.m3u8", "/api/folders/{id}/playlist.m3u"), authAppPassword, access.Playlists, Reads, tickets.folderPlaylist),

		r("PUT", p("/api/language"), authUser, access.Watch, Writes, setTextLanguage),
		r("GET", p("/api/languages"), authUser, access.Watch, Reads, languages.getLanguages),
		r("PUT", p("/api/languages"), authUser, access.SetLanguages, Writes, languages.setLanguages),
		r("GET", p("/api/playback-settings"), authUser, access.Watch, Reads, getPlaybackSettings),
		r("PATCH", p("/api/playback-settings"), authUser, access.Watch, Writes, changePlaybackSettings),

		r("GET", p("/api/works"), authUser, access.Watch, Reads, works.listWorks),
		r("GET", p("/api/works/filters"), authUser, access.Watch, Reads, works.listWorkFilters),
		r("POST", p("/api/works/regroup"), authUser, access.Change, Writes, once(works.regroupFiles)),
		r("GET", p("/api/works/unrated"), authUser, access.Change, Reads, workDetailRoutes{}.countUnrated),
		r("POST", p("/api/works/batch-age"), authUser, access.Change, Writes, workDetailRoutes{}.setWorkAges),
		r("PATCH", p("/api/works/{id}"), authUser, access.Change, Writes, withID(workDetailRoutes{}.describeWork)),
		r("GET", p("/api/works/{id}"), authUser, access.Watch, Reads, withID(works.getWork)),
		r("GET", p("/api/works/{id}/pictures/{name}"), authThumbnail, access.Watch, Reads, withID(workDetailRoutes{}.serveWorkPicture)),
		r("PUT", p("/api/works/{id}/age"), authUser, access.Change, Writes, withID(workDetailRoutes{}.setWorkAge)),
		r("GET", p("/api/series"), authUser, access.Watch, Reads, browse.listSeries),
		r("GET", p("/api/series/{key}"), authUser, access.Watch, Reads, browse.getSeries),
		r("GET", p("/api/albums"), authUser, access.Watch, Reads, browse.listAlbums),
		r("GET", p("/api/albums/{album}"), authUser, access.Watch, Reads, browse.getAlbum),

		r("POST", p("/api/works/{id}/candidates"), authUser, access.Change, Writes, withLookups(lookupRoutes{}.listCandidates)),
		r("PUT", p("/api/works/{id}/match"), authUser, access.Change, Writes, withLookups(lookupRoutes{}.setMatch)),
		r("GET", p("/api/lookups"), authUser, access.Watch, Reads, withLookups(lookupRoutes{}.getConsent)),
		r("PUT", p("/api/lookups"), authUser, access.Change, Writes, withLookups(lookupRoutes{}.setConsent)),
		r("GET", p("/api/admin/lookups"), authUser, access.Manage, Reads, a.adminOnly(withLookups(lookupRoutes{}.getSettings))),
		r("PUT", p("/api/admin/lookups"), authUser, access.Manage, Writes, a.adminOnly(withLookups(lookupRoutes{}.setSettings))),

		r("GET", p("/api/lists"), authUser, access.Watch, Reads, lists.listLists),
		r("POST", p("/api/lists"), authUser, access.Watch, Writes, lists.addList),
		r("GET", p("/api/lists/{id}"), authUser, access.Watch, Reads, withList(lists.getList)),
		r("PATCH", p("/api/lists/{id}"), authUser, access.Watch, Writes, once(withList(lists.renameList))),
		r("DELETE", p("/api/lists/{id}"), authUser, access.Watch, Writes, once(withList(lists.deleteList))),
		r("POST", p("/api/lists/{id}/items"), authUser, access.Watch, Writes, once(withList(lists.addItems))),
		r("PATCH", p("/api/lists/{id}/items"), authUser, access.Watch, Writes, once(withList(lists.moveItem))),
		r("DELETE", p("/api/lists/{id}/items"), authUser, access.Watch, Writes, once(withList(lists.removeItem))),
		r("GET", p("/api/lists/{id}/queue"), authUser, access.Watch, Reads, withList(lists.getQueue)),
		r("GET", p("/api/files/{id}/entries"), authUser, access.Watch, Reads, withID(lists.getPlaylistFile)),

		r("GET", p("/api/keeps"), authUser, access.Watch, Reads, withKeeper(keeps.listKeeps)),
		r("POST", p("/api/keeps"), authUser, access.Change, Writes, withKeeper(keeps.addKeep)),
		r("DELETE", p("/api/keeps/{id}"), authUser, access.Change, Writes, once(withKeeper(keeps.removeKeep))),
		r("PUT", p("/api/keeps/limit"), authUser, access.Manage, Writes, a.adminOnly(withKeeper(keeps.setKeepLimit))),

		r("OPTIONS", p("/api/uploads"), authUnlimited, access.NoLogin, Reads, a.describeUploads),
		r("POST", p("/api/uploads/check"), authUser, access.Upload, Writes, withChecksum(uploads.checkUploads)),
		r("POST", p("/api/uploads/read-back"), authUpload, access.Upload, Writes, withChecksum(uploads.readBack)),
		r("GET", p("/api/uploads"), authUser, access.Upload, Reads, withChecksum(uploads.listUploads)),
		r("POST", p("/api/uploads"), authUpload, access.Upload, Writes, tus(withChecksum(uploads.addUpload))),
		r("HEAD", p("/api/uploads/{id}"), authUser, access.Upload, Reads, tus(withID(uploads.getUpload))).alsoLocked(),
		r("GET", p("/api/uploads/{id}"), authUser, access.Upload, Reads, tus(withChecksum(withID(uploads.getUpload)))).alsoLocked(),
		r("PATCH", p("/api/uploads/{id}"), authUpload, access.Upload, Writes, tus(withID(uploads.writeUpload))).withStreamedBody().alsoLocked(),
		r("PUT", p("/api/uploads/{id}/pieces/{offset}"), authUpload, access.Upload, Writes, withChecksum(withID(uploads.putPiece))).withStreamedBody().
			alsoLocked(),
		r("POST", p("/api/uploads/{id}/finish"), authUpload, access.Upload, Writes, withChecksum(withID(uploads.finishUpload))).alsoLocked(),
		r("DELETE", p("/api/uploads/{id}"), authUser, access.Upload, Writes, tus(withID(uploads.deleteUpload))),

		r("GET", p("/api/tv/browse"), authUser, access.Watch, Reads, browse.homeScreen),
		r("GET", p("/api/tv/continue"), authUser, access.Watch, Reads, browse.listPickedForTV((*library.View).Started)),
		r("GET", p("/api/tv/recent"), authUser, access.Watch, Reads, browse.listPickedForTV((*library.View).Recent)),
		r("GET", p("/api/tv/search"), authUser, access.Watch, Reads, files.search),
		r("GET", p("/api/tv/revision"), authUser, access.Watch, Reads, browse.revision),

		r("GET", p("/api/folders"), authUser, access.Watch, Reads, folders.listFolders),
		r("POST", p("/api/folders"), authUser, access.Change, Writes, once(folders.addFolder)),
		r("GET", p("/api/folders/tree"), authUser, access.Watch, Reads, folders.folderTree),
		r("POST", p("/api/folders/batch-delete"), authUser, access.Change, Writes, once(folders.deleteFolders)),
		r("POST", p("/api/folders/batch-move"), authUser, access.Change, Writes, once(folders.moveFolders)),
		r("GET", p("/api/folders/{id}", "/api/tv/folder/{id}"), authUser, access.Watch, Reads, folders.getFolder),
		r("PATCH", p("/api/folders/{id}"), authUser, access.Change, Writes, once(withID(folders.changeFolder))),
		r("DELETE", p("/api/folders/{id}"), authUser, access.Change, Writes, once(withID(folders.deleteFolder))),
		r("GET", p("/api/folders/{id}/shares"), authUser, access.Change, Reads, withID(folders.listShares)),
		r("PUT", p("/api/folders/{id}/shares"), authUser, access.Change, Writes, once(withID(folders.setShares))),
		r("GET", p("/api/bot-folder"), authUser, access.Change, Reads, botFolderRoutes{}.getFolder),
		r("PUT", p("/api/bot-folder"), authUser, access.Change, Writes, botFolderRoutes{}.setFolder),
		r("GET", p("/api/people"), authUser, access.Change, Reads, folders.listPeople),

		r("GET", p("/api/channels"), authUser, access.Change, Reads, channels.listChannels),
		r("POST", p("/api/channels"), authUser, access.Change, Writes, channels.attachChannel),
		r("GET", p("/api/channels/{id}"), authUser, access.Change, Reads, withID(channels.getChannel)),
		r("POST", p("/api/channels/{id}/scan"), authUser, access.Change, Writes, withID(channels.scanChannel)),
		r("PUT", p("/api/channels/{id}/content"), authUser, access.Change, Writes, withID(channels.setChannelContent)),
		r("DELETE", p("/api/channels/{id}"), authUser, access.Change, Writes, withID(channels.detachChannel)),

		r("GET", p("/api/storage-channel"), authUser, access.Watch, Reads, storage.getChannelState),
		r("GET", p("/api/lost-files"), authUser, access.Change, Reads, storage.listLostFiles),
		r("POST", p("/api/files/{id}/send-again"), authUser, access.Change, Writes, withID(storage.sendAgain)),
		r("GET", p("/api/last-copies"), authUser, access.Change, Reads, storage.countLastCopies),
		r("POST", p("/api/last-copies/send"), authUser, access.Change, Writes, storage.sendLastCopies),
		r("GET", p("/api/admin/safety"), authUser, access.Manage, Reads, a.adminOnly(storage.getSafety)),
		r("GET", p("/api/admin/channel"), authUser, access.Manage, Reads, a.adminOnly(storage.getMove)),
		r("POST", p("/api/admin/channel"), authUser, access.Manage, Writes, a.adminOnly(storage.startMove)),
		r("POST", p("/api/admin/channel/preview"), authUser, access.Manage, Writes, a.adminOnly(storage.previewMove)),

		r("GET", p("/api/stream/{id}", "/api/stream/{id}/{name}"), authStream, access.Watch, Streams, withID(a.streams.streamFile)).takesTickets(),
		r("HEAD", p("/api/stream/{id}", "/api/stream/{id}/{name}"), authStream, access.Watch, Streams, withID(a.streams.streamFile)).takesTickets(),
		r("GET", p("/api/download/{id}"), authStream, access.Watch, Streams, withID(a.streams.downloadFile)).takesTickets(),
		r("HEAD", p("/api/download/{id}"), authStream, access.Watch, Streams, withID(a.streams.downloadFile)).takesTickets(),
		r("GET", p("/api/files/{id}/converted/{version}/{part}"), authStream, access.Watch, Streams, nil).
			fromFile(a.streams, converted.serveConverted).takesTickets(),
		r("HEAD", p("/api/files/{id}/converted/{version}/{part}"), authStream, access.Watch, Streams, nil).
			fromFile(a.streams, converted.serveConverted).takesTickets(),
		r("POST", p("/api/files/{id}/converted/stop"), authStream, access.Watch, Streams, nil).fromFile(a.streams, converted.stopConverting).takesTickets(),
		r("POST", p("/api/files/{id}/playing"), authStream, access.Watch, Streams, nil).fromFile(a.streams, a.streams.reportPlaying).takesTickets(),
		r("GET", p("/api/files/{id}/previews/{seconds}"), authStream, access.Watch, Streams, nil).fromFile(a.streams, converted.servePreview).takesTickets(),
		r("GET", p("/api/files/{id}/picture"), authStream, access.Watch, Streams, nil).fromFile(a.streams, converted.servePicture).takesTickets(),
		r("GET", p("/api/archive"), authUser, access.Watch, Reads, a.streams.downloadArchive),
		r("GET", p("/api/thumbnail/{id}", "/api/stream/{id}/thumbnail"), authThumbnail, access.Watch, Reads, withID(thumbnails.serveThumbnail)).takesTickets(),
		r("HEAD", p("/api/thumbnail/{id}", "/api/stream/{id}/thumbnail"), authThumbnail, access.Watch, Reads, withID(thumbnails.serveThumbnail)).takesTickets(),
		r("PUT", p("/api/thumbnail/{id}"), authUser, access.Change, Writes, withID(thumbnails.setThumbnail)),

		r("POST", p("/api/files/{id}/share"), authUser, access.Change, Writes, once(withID(links.shareFile))),
		r("DELETE", p("/api/files/{id}/share"), authUser, access.Change, Writes, once(withID(links.unshareFile))),
		r("GET", p("/api/trash"), authUser, access.Change, Reads, trash.listTrash),
		r("DELETE", p("/api/trash"), authUser, access.Change, Writes, trash.emptyTrash),
		r("POST", p("/api/trash/restore"), authUser, access.Change, Writes, once(trash.restore)),

		r("GET", p("/api/links"), authUser, access.Change, Reads, links.listLinks),
		r("POST", p("/api/links"), authUser, access.Change, Writes, links.addLink),
		r("PATCH", p("/api/links/{id}"), authUser, access.Change, Writes, withID(links.changeLink)),
		r("DELETE", p("/api/links/{id}"), authUser, access.Change, Writes, once(withID(links.deleteLink))),

		r("GET", linkPaths, authLink, access.NoLogin, Streams, guests.serveLink).withErrorPages(),
		r("HEAD", linkPaths, authLink, access.NoLogin, Streams, guests.serveLink).withErrorPages(),
		r("GET", p("/api/public/{token}/subtitles/{id}"), authLink, access.NoLogin, Reads, withID(tracks.serveSubtitle)).withErrorPages(),
		r("GET", p("/api/public/{token}/subtitles/{id}/for/{film}"), authLink, access.NoLogin, Reads, withID(tracks.serveSubtitle)).withErrorPages(),
		r("GET", p("/api/public/{token}/thumbnail/{id}"), authLink, access.NoLogin, Reads, withID(thumbnails.serveThumbnail)).withErrorPages(),
		r("GET", p("/api/public/{token}/files/{id}"), authLink, access.NoLogin, Streams, withID(guests.serveLinkedFile)).withErrorPages(),
		r("HEAD", p("/api/public/{token}/files/{id}"), authLink, access.NoLogin, Streams, withID(a.streams.streamFile)).withErrorPages(),
		r("GET", p("/api/public/{token}/files/{id}/converted/{version}/{part}"), authLink, access.NoLogin, Streams, nil).
			fromFile(a.streams, converted.serveConverted).withErrorPages(),
		r("POST", p("/api/public/{token}/unlock"), authLinkUnlock, access.NoLogin, Writes, guests.unlockLink).withErrorPages(),

		r("GET", p("/api/events"), authUser, access.Watch, Reads, events.streamEvents),
		r("GET", p("/api/connection"), authUser, access.Watch, Reads, cached.getConnection),
		r("GET", p("/api/https"), authUserAnyNode, access.ListNodes, Reads, a.origins.getHTTPSOrigin),
		r("GET", p("/api/cluster"), authUserAnyNode, access.ListNodes, Reads, a.node.cluster),
		r("GET", p("/api/admin/status"), authUserAnyNode, access.Manage, Reads, a.adminOnly(a.node.status)),
		r("GET", p("/api/admin/playing"), authUser, access.Manage, Reads, a.adminOnly(listPlaying)),
		r("POST", p("/api/admin/nodes/{node}/drain"), authUserAnyNode, access.Manage, Writes, a.adminOnly(a.node.drainNode)),
		r("GET", p("/api/admin/report"), authUserAnyNode, access.Manage, Reads, a.adminOnly(a.node.report)),
		r("POST", p("/api/admin/nodes/{node}/remove"), authUser, access.Manage, Writes, withMachines(machines.remove)),
		r("GET", p("/api/admin/machines"), authUser, access.Manage, Reads, withMachines(machines.listMachines)),
		r("GET", p("/api/admin/settings"), authUser, access.Manage, Reads, settings.listSettings),
		r("POST", p("/api/admin/settings"), authUser, access.Manage, Writes, settings.changeSetting),
		r("POST", p("/api/admin/invitations"), authUser, access.Manage, Writes, withMachines(machines.invite)),
		r("DELETE", p("/api/admin/invitations/{id}"), authUser, access.Manage, Writes, withMachines(machines.withdraw)),
		r("GET", p("/api/admin/checklist"), authUser, access.Manage, Reads, getChecklist),
		r("PATCH", p("/api/admin/checklist"), authUser, access.Manage, Writes, a.adminOnly(changeChecklist)),
		r("GET", p("/api/admin/users"), authUser, access.Manage, Reads, a.adminOnly(accounts.listUsers)),
		r("POST", p("/api/admin/users/{id}/logout"), authUser, access.Manage, Writes, a.adminOnly(withID(accounts.logoutUser))),
		r("GET", p("/api/admin/join-requests"), authUser, access.Manage, Reads, a.adminOnly(joinRoutes{}.listRequests)),
		r("PUT", p("/api/admin/join-requests/{id}"), authUser, access.Manage, Writes, a.adminOnly(withID(joinRoutes{}.answerRequest))),
		r("GET", p("/api/admin/backup"), authUser, access.Manage, Reads, a.adminOnly(backups.getBackup)),
		r("POST", p("/api/admin/backup"), authUser, access.Manage, Writes, a.adminOnly(backups.startBackup)),
		r("GET", p("/api/admin/backup/new-key"), authUser, access.Manage, Reads, a.adminOnly(backups.getNewKey)),
		r("PUT", p("/api/admin/backup/key"), authUser, access.Manage, Writes, a.adminOnly(backups.changeKey)),
		r("GET", p("/api/app"), authUnlimited, access.NoLogin, Reads, android.describeApp),
		r("GET", p("/app"), authUnlimited, access.NoLogin, Reads, android.sendApp),
		r("HEAD", p("/app"), authUnlimited, access.NoLogin, Reads, android.sendApp),
		r("GET", p("/health"), authUnlimited, access.NoLogin, Reads, a.node.health),
		r("GET", p("/ready"), authUnlimited, access.NoLogin, Reads, a.node.ready),
		r("GET", p("/openapi.json"), authUnlimited, access.NoLogin, Reads, serveOpenAPI),
	}
}

// handler returns the fasthttp handler for all requests: it calls the handler of the route, or
// serves the web app.
func (a *API) handler() fasthttp.RequestHandler {
	r := router.New()
	r.RedirectTrailingSlash, r.RedirectFixedPath = false, false
	for _, t := range a.routes() {
		for _, path := range t.paths {
			r.Handle(t.method, path, a.responses.count(t.method, t.paths[0], a.handleRequest(&t)))
		}
	}
	other := func(h handler) fasthttp.RequestHandler {
		return a.responses.count("", "", a.handleRequest(&route{auth: authUnlimited, effect: Reads, handle: h}))
	}
	web := &webApp{files: a.o.Web, styleHashes: a.o.StyleHashes, members: a.o.Members, automatic: a.o.HTTPS, checkServing: a.o.Peers.checkServing}
	r.NotFound = other(web.serveWebApp)
	r.MethodNotAllowed = other(notAllowed)
	r.GlobalOPTIONS = other(func(_ context.Context, q *request) error {
		q.SetStatusCode(204)
		return nil
	})
	h := overrideMethod(r.Handler)
	for _, p := range a.o.Protocols {
		h = a.protocolHandler(&p, h)
	}
	return h
}

// notAllowed responds if the path of a request does not support the request's method. The router
// has already set the Allow header, which lists the supported methods.
func notAllowed(context.Context, *request) error { return errMethodNotAllowed }

var errMethodNotAllowed = teleplay.Fail(teleplay.ErrInvalid, "method_not_allowed", "Method not allowed; see the Allow header.")
