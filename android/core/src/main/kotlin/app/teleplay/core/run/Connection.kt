package app.teleplay.core.run

import app.teleplay.core.api.Access
import app.teleplay.core.api.Change
import app.teleplay.core.api.Content
import app.teleplay.core.api.Library
import app.teleplay.core.api.ListChange
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Nodes
import app.teleplay.core.api.PAGE_SIZE
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Query
import app.teleplay.core.api.Server
import app.teleplay.core.api.after
import app.teleplay.core.api.orNull
import app.teleplay.core.api.serverNeedsUpdate
import app.teleplay.core.api.shownLabel
import app.teleplay.core.backoffMs
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.isSteppedDown
import app.teleplay.core.screen.FolderEvent
import app.teleplay.core.screen.SettingsScreen
import app.teleplay.core.screen.WallEvent
import app.teleplay.core.screen.askName
import app.teleplay.core.screen.offeredFilm
import app.teleplay.core.screen.soundWarning
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.Answer
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.DeviceEffect
import app.teleplay.core.state.Event
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.focusedFile
import app.teleplay.core.state.playLinkStart
import app.teleplay.core.state.watchNextChanges
import app.teleplay.core.state.watchNextEntries
import app.teleplay.core.store.History
import app.teleplay.core.store.OUTBOX_FILE
import app.teleplay.core.store.Outbox
import app.teleplay.core.store.StoredLogin
import app.teleplay.core.store.Thumbnails
import app.teleplay.core.store.jsonFile
import app.teleplay.core.text.plural
import app.teleplay.core.text.t
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.SupervisorJob
import kotlinx.coroutines.async
import kotlinx.coroutines.cancel
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.distinctUntilChanged
import kotlinx.coroutines.flow.drop
import kotlinx.coroutines.flow.filter
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.flow.mapNotNull
import kotlinx.coroutines.job
import kotlinx.coroutines.launch
import kotlinx.coroutines.plus
import kotlinx.coroutines.sync.withLock
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeoutOrNull
import java.io.File

/** Everything that runs for the current profile of the current account, until [close]. */
internal class Connection(login: StoredLogin, private val services: Services) {
    private val account = login.account
    private val threads = services.threads
    private val dispatch = services.dispatch
    private val scope = CoroutineScope(threads.main.coroutineContext + SupervisorJob(threads.main.coroutineContext.job))
    private val directory = services.directoryOfCurrentProfile(account)
    private val server = Server(services.http, Nodes(login.nodes), services.clock)
    private val current = CurrentAccount(login, server, services, scope)
    private val library = Library(current.session)
    private val outbox = Outbox(File(directory, OUTBOX_FILE), server::aheadMs, library::report)
    val thumbnails = Thumbnails(services.thumbnailsDirectory, account, fetch = library::bytes)
    val files = Files(File(directory, "downloads"), library, server, thumbnails, services, scope + threads.io)
    private val downloads = files.downloads

    /** Grows with each change. An answer that was requested before it would undo the change on the screen. */
    private var changes = 0
    private var runningChanges = 0

    /** The answers before the event whose effects are running. A change that fails restores them. */
    private var earlierAnswers = emptyMap<Query, Answer>()

    /** The user is asked about each new address once. */
    private val offered = HashSet<String>()

    private val queries = KeyedJobs<Pair<Query, Int>>(scope) { (query, _) -> keepCurrent(query) }
    private val updates = KeyedJobs<Pair<Boolean, Boolean>>(scope) { followServer() }
    private val downloadsCheck = KeyedJobs<Boolean>(scope) { files.checkDownloads(account.isChild) }
    private val lineChecks = KeyedJobs<Pair<Int, Int?>>(scope) { (fileId, _) -> files.checkLine(fileId) }
    private val warming = KeyedJobs<MediaFile>(scope) { file ->
        delay(WARM_AFTER_MS)
        orNull { library.warm(file) }
    }
    private val warmingOffered = KeyedJobs<Int>(scope) { id ->
        delay(WARM_AFTER_MS)
        orNull { library.warmOffered(id) }
    }

    /** The stored history must not replace newer settings from the server. */
    private val restored = CompletableDeferred<Unit>()

    /** The settings are read again for each film and for their screen, because another device may have changed them. */
    private val settings = KeyedJobs<Triple<Boolean, Int?, Boolean>>(scope) {
        restored.await()
        orNull { dispatch(AccountEvent.SettingsFound(library.playbackSettings())) }
    }

    init {
        scope.launch { keepStored() }
        scope.launch(threads.io) { services.removeFromWatchNext { !it.startsWith(playLinkStart(account)) } }
        scope.launch { downloads.list.collect { all -> dispatch(AppEvent.DownloadsChanged(all.filter { !it.isHidden })) } }
        scope.launch { TimelineLoader(services.state, library::bytes, dispatch).run() }
        scope.launch { reportPlayer(services.state) { id, activity -> files.reportPlayer(id, activity)?.let { dispatch(it) } } }
        scope.launch(threads.io) { downloads.run() }
        scope.launch(threads.io) { outbox.run { scope.launch { if (!services.state.value.visible) dispatch(LibraryEvent.Refresh) } } }
        scope.launch(threads.io) { thumbnails.trim() }
    }

    fun close() {
        files.follow(null)
        scope.cancel()
    }

    /** Starts and stops the work that a state needs. */
    fun follow(state: AppState) {
        earlierAnswers = state.answers
        current.follow(state)
        files.follow(state.playback)
        queries.want(if (runningChanges > 0) emptySet() else state.queries.map { it to changes }.toSet())
        updates.want((state.online to state.onWifi).takeIf { state.visible })
        downloadsCheck.want(state.online.takeIf { state.visible })
        val film = state.playback?.takeIf { it.isVideo }?.file?.id
        settings.want(Triple(state.online, film, state.fullScreen.screen == SettingsScreen).takeIf { state.visible })
        lineChecks.want(state.playback?.takeIf { it.isSteppedDown && it.playing && it.phase != Phase.Ended }?.run { source.id to ladder.quality })
        warming.want(state.focusedFile?.takeIf { state.usesKeys && state.visible })
        warmingOffered.want(state.offeredFilm?.id)
    }

    /** Loads a query, and again after each change of the library. A load is never cancelled by a change, so that a busy library still appears. */
    private suspend fun keepCurrent(query: Query) {
        if (query is Query.Search || query is Query.Details || (query is Query.Wall && query.page > 0)) delay(KEY_PAUSE_MS)
        var failures = 0
        suspend fun outdated() = services.state.first { it.answers[query]?.version != it.version }
        while (true) {
            val problem = services.state.value.answers[query]?.problem?.takeIf { it.kind == Problem.Kind.Unavailable && services.state.value.visible }
            when {
                problem != null -> withTimeoutOrNull(maxOf(problem.retryAfterMs, backoffMs(failures++))) { outdated() }
                services.state.value.content(query)?.keeps?.any { !it.isComplete } == true -> withTimeoutOrNull(KEEPS_INTERVAL_MS) { outdated() }
                else -> outdated()
            }
            val version = services.state.value.version
            val answer = try {
                Answer(library.load(query).mapFiles(outbox::withPending), null, version)
            } catch (e: Problem) {
                Answer(null, e, version)
            }
            dispatch(LibraryEvent.Answered(query, answer))
            val content = answer.content ?: continue
            onDisk { downloads.notePositions(content.allFiles) }
            if (query is Query.Album || query is Query.PlaylistFile) return // these have up to 20,000 files
            failures = 0
        }
    }

    /** Keeps the list of nodes and the screens current. While the server is away, it also looks for it at a new address on the home network. */
    private suspend fun followServer(): Unit = coroutineScope {
        val search = KeyedJobs<Unit>(this) {
            services.discover(services.accounts.find(account)?.uncheckedNodes.orEmpty()) {
                if (it.bot == account.server.bot && offered.add(it.origin) && server.nodes.isNew(it.origin)) dispatch(AccountEvent.Moved(it))
            }
        }
        var failures = 0
        while (true) {
            orNull {
                keepNodes(current.noticingRemoval { library.nodes() })
                orNull { checkServer() }
                withTimeoutOrNull(NODES_INTERVAL_MS) {
                    library.changes().collect {
                        failures = 0
                        search.want(null)
                        dispatch(LibraryEvent.Refresh)
                        delay(REFRESH_INTERVAL_MS)
                    }
                }
            } ?: search.want(Unit.takeIf { failures > 0 })
            delay(backoffMs(failures++))
        }
    }

    /** Returns whether the server needs an update. An update restarts the server, so [followServer] soon checks again. */
    private suspend fun checkServer() = current.session.serverNeedsUpdate().also { dispatch(AccountEvent.ServerChecked(it)) }

    private fun keepNodes(origins: List<String>) {
        val nodes = server.nodes.replace(origins)
        onDisk { services.accounts.update(account) { it.copy(nodes = nodes, uncheckedNodes = emptyList()) } }
    }

    /** Restores the history and the last home screen, and stores them after each change. */
    private suspend fun keepStored() = coroutineScope {
        val history = jsonFile<History>(File(directory, "history.json"))
        val home = jsonFile<Content>(File(directory, if (account.isChild) "home-${account.viewKey}.json" else "home.json"))
        val stored = withContext(threads.disk) { AccountEvent.Restored(history.read() ?: History(), home.read()) }
        // A share may have ended meanwhile. So a home screen with files of others appears only if the server does not respond.
        val ofOthers = stored.home?.takeIf { it.folders.any { folder -> folder.access != Access.Owner } }
        dispatch(if (ofOthers == null) stored else AccountEvent.Restored(stored.history, null))
        if (ofOthers != null) {
            launch {
                val first = services.state.mapNotNull { it.answers[Query.Home] }.first()
                val isSilent = first.problem?.let { it.kind == Problem.Kind.Unavailable && it.code != "login_locked" } == true
                if (isSilent) dispatch(AccountEvent.Restored(services.state.value.history, ofOthers))
            }
        }
        launch { services.state.map { it.history }.distinctUntilChanged().drop(1).collect { withContext(threads.disk) { history.write(it) } } }
        restored.complete(Unit)
        // Home changes with each report of a position. It is stored when the film has stopped. The titles in Watch Next also follow the language.
        val homes = services.state.filter { it.playback?.playing != true }.mapNotNull { it.content(Query.Home)?.to(it.language) }
        homes.distinctUntilChanged().collect { (content, _) ->
            withContext(threads.disk) { home.write(content) }
            withContext(threads.io) { services.watchNextLock.withLock { showInWatchNext(content) } }
        }
    }

    private suspend fun showInWatchNext(home: Content) {
        val row = services.device.watchNext ?: return
        val changes = watchNextChanges(watchNextEntries(account, home), row.read())
        changes.delete.forEach(row::delete)
        changes.insert.asReversed().forEach { row.insert(it, thumbnails.get(it.file)) }
    }

    /** The work outlives the connection, so that the last position is stored when the user switches accounts. */
    private fun onDisk(work: () -> Unit) {
        threads.main.launch(threads.disk) { work() }
    }

    fun run(effect: ServerEffect) {
        when (effect) {
            is ServerEffect.SaveProgress -> onDisk {
                outbox.add(effect.report)
                downloads.notePositions(listOfNotNull(downloads.finished(effect.report.fileId)?.file?.after(effect.report)))
            }

            is ServerEffect.StartDownloads -> request { startDownloads(effect) }

            is ServerEffect.PauseDownload -> onDisk { downloads.pause(effect.id) }

            is ServerEffect.RemoveDownload -> onDisk { downloads.remove(effect.id) }

            is ServerEffect.UseAddress -> request { LibraryEvent.Refresh.also { keepNodes(server.nodes.order() + effect.origin) } }

            is ServerEffect.SwitchProfile -> current.switch(effect, outbox)

            is ServerEffect.ChooseLanguage -> request {
                current.chooseLanguage(effect.tag)
                null
            }

            ServerEffect.UpdateApp -> request { current.updateApp() }

            ServerEffect.CheckServer -> request { AppEvent.Notify(t("The server has not been updated yet.")).takeIf { checkServer() } }

            is ServerEffect.Apply -> apply(effect.change)

            is ServerEffect.Warm -> scope.launch { orNull { library.warm(effect.file) } }

            is ServerEffect.BeginLook -> scope.launch { orNull { library.beginLook(effect.fileId) } }

            is ServerEffect.Prepare -> request { files.prepare(effect) }

            is ServerEffect.ChangeSettings -> request { AccountEvent.SettingsFound(library.changePlaybackSettings(effect.autoplay, effect.skipIntros)) }

            is ServerEffect.FindEpisodeTitle -> request {
                val episode = orNull { library.load(Query.Details(effect.workId)) }?.allFiles?.find { it.id == effect.fileId }
                episode?.work?.label?.let { PlayerEvent.EpisodeTitleFound(effect.fileId, it) }
            }

            is ServerEffect.FindChapters -> request {
                orNull { library.chaptersAndSkips(effect.file.id) }?.let { (chapters, skips) -> PlayerEvent.ChaptersFound(effect.file.id, chapters, skips) }
            }

            is ServerEffect.ChooseTracks -> request {
                orNull { library.chooseTracks(effect.source.id, effect.tracks) }?.let { AccountEvent.TracksStored(effect.file, effect.tracks) }
            }

            is ServerEffect.FindNext -> request { PlayerEvent.NextFound(effect.file.id, files.next(effect.file)) }

            is ServerEffect.FindVersions -> request {
                val versions = orNull { library.versions(effect.fileId) }?.map { it.copy(file = outbox.withPending(it.file)) }
                versions?.let { PlayerEvent.VersionsFound(effect.fileId, it) }
            }

            is ServerEffect.FindPlace -> request {
                PlayerEvent.PlaceFound(effect.file.id, withTimeoutOrNull(PLACE_PATIENCE_MS) { orNull { library.newerPlace(effect.file, effect.sinceMs) } })
            }

            is ServerEffect.FindAlbum -> request { PlayerEvent.AlbumFound(effect.file.id, files.album(effect.file)) }

            is ServerEffect.FindLetter -> request { FolderEvent.LetterFound(effect.folder, library.indexOfLetter(effect.folder, effect.letter)) }

            is ServerEffect.FindWork -> request {
                library.load(Query.Wall(effect.filter, effect.index / PAGE_SIZE)).works.getOrNull(effect.index % PAGE_SIZE)?.let(WallEvent::WorkFound)
            }

            is ServerEffect.PlayList -> request { PlayerEvent.PlayAll(library.queue(effect.list, effect.from, effect.shuffle).map(outbox::withPending)) }

            is ServerEffect.Play -> request { outbox.withPending(library.file(effect.fileId)).let { PlayerEvent.Play(it, it.startAt * 1_000L) } }

            is ServerEffect.OpenElsewhere -> request { AppEvent.Run(DeviceEffect.OpenElsewhere(effect.file, files.location(effect.file), effect.positionMs)) }
        }
    }

    /** A slow check of the sound does not delay the start, which Android allows only while the app is visible. Its question then pauses them. */
    private suspend fun startDownloads(effect: ServerEffect.StartDownloads): Event? = coroutineScope {
        val added = effect.files.filter { file -> !effect.warned && downloads.list.value.none { it.file.id == file.id } }
        val check = async { files.firstWithoutSound(added) }
        if (withTimeoutOrNull(SOUND_CHECK_MS) { check.await() } == null) {
            onDisk { effect.files.forEach(downloads::start) }
            val one = effect.files.singleOrNull()?.let { t("Downloading {title}.", "title" to it.shownLabel) }
            dispatch(AppEvent.Notify(one ?: plural(effect.files.size, "Downloading {count} file.", "Downloading {count} files.")))
        }
        check.await()?.let { silent ->
            onDisk { added.forEach { downloads.pause(it.id) } }
            AppEvent.Open(soundWarning(silent, effect.files))
        }
    }

    /** Dispatches the result of [work], or tells the user why it has failed. */
    private fun request(work: suspend () -> Event?) {
        scope.launch {
            try {
                work()?.let(dispatch)
            } catch (e: Problem) {
                dispatch(AppEvent.Notify(e.shownMessage))
            }
        }
    }

    private fun apply(change: Change) {
        changes++
        runningChanges++
        val before = earlierAnswers
        request {
            try {
                val undo = library.change(change)?.let(LibraryEvent::Apply)
                when (change) {
                    is Change.Trash -> AppEvent.Notify(t("Moved to the trash."), undo.takeUnless { services.state.value.usesKeys })
                    is ListChange.Create -> AppEvent.Notify(t("{name} is now among your lists.", "name" to change.name))
                    Change.TakeOverNfoMarks -> AppEvent.Notify(t("The watched marks were taken over."))
                    else -> null
                }
            } catch (e: Problem) {
                before.forEach { (query, answer) -> dispatch(LibraryEvent.Answered(query, answer)) }
                if (e.code == "name_taken") change.askName()?.let(dispatch)
                throw e
            } finally {
                runningChanges--
                scope.launch { dispatch(LibraryEvent.Refresh) }
            }
        }
    }
}

private const val WARM_AFTER_MS = 300L
private const val SOUND_CHECK_MS = 2_000L
private const val PLACE_PATIENCE_MS = 5_000L

/** Longer than the time between the repeats of a held key. */
private const val KEY_PAUSE_MS = 150L

/** No event tells how much of a keep has arrived. */
private const val KEEPS_INTERVAL_MS = 3_000L

/** A folder takes up to six requests, and the server allows a user 600 in a minute. */
private const val REFRESH_INTERVAL_MS = 1_500L
private const val NODES_INTERVAL_MS = 600_000L
