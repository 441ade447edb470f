package app.teleplay.core.run

import app.teleplay.core.Clock
import app.teleplay.core.api.Call
import app.teleplay.core.api.Http
import app.teleplay.core.api.Login
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Nodes
import app.teleplay.core.api.Picture
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Server
import app.teleplay.core.api.ServerAddress
import app.teleplay.core.api.Session
import app.teleplay.core.api.cover
import app.teleplay.core.api.findServer
import app.teleplay.core.api.orNull
import app.teleplay.core.download.DownloadState
import app.teleplay.core.followLog
import app.teleplay.core.player.EngineCommand
import app.teleplay.core.player.Load
import app.teleplay.core.player.LoadNext
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEngine
import app.teleplay.core.player.arrivesTooSlowly
import app.teleplay.core.player.retryAt
import app.teleplay.core.screen.AboutScreen
import app.teleplay.core.screen.DownloadsScreen
import app.teleplay.core.screen.LoginProgress
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.screen.PhotoScreen
import app.teleplay.core.screen.ServerEvent
import app.teleplay.core.screen.ServerScreen
import app.teleplay.core.screen.ShowAbout
import app.teleplay.core.state.AccountEffect
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.DeviceEffect
import app.teleplay.core.state.Effect
import app.teleplay.core.state.Event
import app.teleplay.core.state.Item
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.initialState
import app.teleplay.core.state.reduce
import app.teleplay.core.store.Accounts
import app.teleplay.core.store.CrashFile
import app.teleplay.core.store.Incident
import app.teleplay.core.store.OUTBOX_FILE
import app.teleplay.core.store.Preferences
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.distinctUntilChanged
import kotlinx.coroutines.flow.drop
import kotlinx.coroutines.flow.filter
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.job
import kotlinx.coroutines.launch
import kotlinx.coroutines.withContext
import java.io.File
import java.io.IOException

/** Runs the reducers, and does what their effects and states ask for. It works until the main scope of [threads] is cancelled. */
class App(
    private val device: Device,
    private val engine: PlayerEngine,
    private val threads: Threads,
    private val clock: Clock = Clock(System::currentTimeMillis),
) {
    private val scope = threads.main

    @Volatile
    private var lastError: Incident? = null
    private val log = followLog { line ->
        lastError = Incident(clock.now(), line)
        device.log(line)
    }
    private val http = Http(io = threads.io, home = device::homeNetwork)
    private val accounts = Accounts(File(device.filesDirectory, "logins"), device.secrets)
    private val preferences = device.preferencesFile()
    private val current = MutableStateFlow(
        initialState(device.isTv, accounts.logins.map { it.account }, preferences.read() ?: Preferences(), device.languages, device.languageTags),
    )
    private val services = Services(device, engine::decoders, threads, clock, http, accounts, current, ::dispatch)

    @Volatile
    private var connection: Connection? = null

    val state: StateFlow<AppState> = current

    private val ticks = KeyedJobs<Long>(scope) { intervalMs ->
        while (true) {
            delay(intervalMs)
            dispatch(AppEvent.Tick)
        }
    }
    private val addressCheck = KeyedJobs<String>(scope) { typed ->
        try {
            dispatch(ServerEvent.Checked(findServer(http, typed)))
        } catch (e: Problem) {
            dispatch(ServerEvent.NotFound(e.shownMessage))
        }
    }
    private val discovery = KeyedJobs<Int>(scope) { services.discover { dispatch(ServerEvent.Found(it)) } }
    private val login = KeyedJobs<Pair<ServerAddress, Int>>(scope) { (address, _) ->
        val server = Server(http, Nodes(listOf(address.origin)))
        Login({ server.send(it) }, device.name, clock) { current.first { it.visible } }.steps().collect { dispatch(LoginProgress(it)) }
    }
    private val covers = KeyedJobs<MediaFile>(scope) { song -> song.cover?.let { picture(it) }?.let { engine.showCover(song.id, it) } }

    init {
        scope.coroutineContext.job.invokeOnCompletion { log.close() }
        scope.launch {
            run(AccountEffect.Connect(current.value.account))
            dispatch(AppEvent.Tick)
            current.map { it.preferences }.distinctUntilChanged().drop(1).collect { withContext(threads.disk) { preferences.write(it) } }
        }
    }

    /** Any thread may call this. */
    fun send(event: Event) {
        scope.launch { dispatch(event) }
    }

    /** Emits the line of the running download for a notification, and null when none is queued. */
    fun runningDownload(): Flow<Item?> = current.filter { it.downloadsKnown || it.account == null }.map { state ->
        state.downloads.find { it.state == DownloadState.Queued }?.let { DownloadsScreen.line(state, it) }
    }.distinctUntilChanged()

    /** Returns the bytes of a picture, or null. */
    suspend fun picture(picture: Picture): ByteArray? = withContext(threads.io) {
        try {
            connection?.thumbnails?.get(picture)?.readBytes()
        } catch (_: IOException) {
            null
        }
    }

    /** Returns null if [decode] can read no form of the photo. It fails with a [Problem]. */
    suspend fun <T : Any> photo(file: MediaFile, decode: (ByteArray) -> T?): T? = (connection ?: throw Problem.unreachable()).files.photo(file, decode)

    private fun dispatch(event: Event) {
        val (state, effects) = reduce(current.value, event, clock.now())
        current.value = state
        effects.forEach(::run)
        val screen = state.fullScreen.screen
        ticks.want(if (state.playback?.seek?.run { pending && isSinglePress } == true) SHORT_TICK_MS else TICK_MS.takeIf { state.waitsForTime })
        addressCheck.want((screen as? ServerScreen)?.takeIf { it.checking }?.typed)
        discovery.want(state.top.id.takeIf { state.top.screen is ServerScreen && state.visible })
        login.want((screen as? LoginScreen)?.let { it.server to it.attempt })
        covers.want(state.playback?.takeIf { !it.isVideo && it.phase != Phase.Preparing }?.file)
        connection?.follow(state)
    }

    private fun run(effect: Effect) {
        when (effect) {
            is AccountEffect.Store -> accounts.putFirst(effect.login)

            is AccountEffect.SetLocked -> accounts.setLocked(effect.locked)

            is AccountEffect.Connect -> {
                connection?.close()
                effect.account?.let { account -> accounts.update(account) { it.copy(account = it.account.copy(awaitsPin = account.awaitsPin)) } }
                connection = effect.account?.let(accounts::find)?.let {
                    accounts.putFirst(it)
                    Connection(it, services)
                }
            }

            is AccountEffect.Forget -> forget(effect)

            is ServerEffect -> connection?.run(effect)

            is Load -> connection?.let { engine.load(effect, it.files.media(effect.source)) }

            is LoadNext -> connection?.let { engine.loadNext(effect.song?.let { song -> song to it.files.media(song) }) }

            is EngineCommand -> engine.run(effect)

            is DeviceEffect -> device.run(effect)

            ShowAbout -> scope.launch(threads.io) {
                val version = device.version?.let { "${it.version} (${it.versionCode})" }
                send(AppEvent.Open(AboutScreen(version, device.name, engine.decoders(), lastError, CrashFile(device.filesDirectory).read())))
            }
        }
    }

    private fun forget(effect: AccountEffect.Forget) {
        val login = accounts.find(effect.account) ?: return
        accounts.remove(effect.account)
        scope.launch(threads.disk) {
            if (effect.unsent) services.directoryOf(effect.account).walk().filter { it.name == OUTBOX_FILE }.forEach { it.delete() }
            services.removeFromWatchNext { effect.account.key in it }
            if (!effect.everything) return@launch
            services.directoryOf(effect.account).deleteRecursively()
            services.thumbnailsDirectory.deleteRecursively()
            val logOut = Call("POST", "/api/auth/logout")
            orNull { Session(Server(http, Nodes(login.nodes)), login.account.server.bot, login.tokens, {}, {}, login.account.profile).send(logOut) }
        }
    }
}

private const val TICK_MS = 250L
private const val SHORT_TICK_MS = 50L

val AppState.isDownloading: Boolean get() = downloads.any { it.state == DownloadState.Queued }

/** Whether something on the screen or in the player changes when time passes. */
private val AppState.waitsForTime: Boolean
    get() {
        val screen = fullScreen.screen
        val player = playback?.run { seek != null || nextAt != null || loadAt != null || retryAt != null || (isVideo && now < controlsUntil) } == true
        val countsDown = screen is LoginScreen || (screen as? PhotoScreen)?.nextAt != null
        val stalled = playback?.run { (stalls.beganAt != null && !recovery.stopped) || arrivesTooSlowly(now) } == true
        return player || notice != null || (visible && (countsDown || stalled))
    }
