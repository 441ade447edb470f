package app.teleplay.core.run

import app.teleplay.core.api.Call
import app.teleplay.core.api.Grant
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Profile
import app.teleplay.core.api.Server
import app.teleplay.core.api.Session
import app.teleplay.core.api.User
import app.teleplay.core.api.decode
import app.teleplay.core.api.orNull
import app.teleplay.core.api.read
import app.teleplay.core.backoffMs
import app.teleplay.core.screen.AccountsDialog
import app.teleplay.core.screen.Information
import app.teleplay.core.screen.ProfilesScreen
import app.teleplay.core.screen.SettingsScreen
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Event
import app.teleplay.core.state.ProfileEvent
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.Account
import app.teleplay.core.store.Outbox
import app.teleplay.core.store.StoredLogin
import app.teleplay.core.text.t
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.launch
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeoutOrNull
import kotlinx.serialization.json.buildJsonObject
import kotlinx.serialization.json.put
import java.io.File

/** Keeps the stored login of a [Connection] current: its tokens, its profile, and the list of profiles. */
internal class CurrentAccount(login: StoredLogin, private val server: Server, private val services: Services, private val scope: CoroutineScope) {
    private val account = login.account
    private val dispatch = services.dispatch
    private val stored: Account? get() = services.accounts.find(account)?.account

    /** Is held during a switch, so that the state learns of the new profile from the switch's result. */
    private val switching = Mutex()

    /** Is held while the language is read or chosen, so that an earlier response does not undo a choice. */
    private val choosing = Mutex()

    private var isUpdatingApp = false

    val session = Session(server, account.server.bot, login.tokens, ::keep, { scope.launch { dispatch(AccountEvent.SessionEnded) } }, account.profile)

    private val pageReports = PageReports(session, scope, { services.state.value }, dispatch)

    private val updates = KeyedJobs<Pair<Boolean, Boolean>>(scope) { (_, isShown) ->
        var failures = 0
        while (true) {
            failures = if (orNull { update() } == null) failures + 1 else 0
            delay(
                if (failures > 0) {
                    backoffMs(failures)
                } else if (isShown) {
                    SHOWN_INTERVAL_MS
                } else {
                    INTERVAL_MS
                },
            )
        }
    }
    private val offers = KeyedJobs<Boolean>(scope) {
        val installed = services.device.version ?: return@KeyedJobs
        val offered = orNull { server.send(Call("GET", "/api/app")).decode<AppVersion>() }
        dispatch(AccountEvent.AppOffered(offered?.takeIf { it.versionCode > installed.versionCode }?.version))
    }

    init {
        announce() // a switch may have ended while another account was the current one
    }

    fun follow(state: AppState) {
        val isShown = state.stack.any { it.screen is ProfilesScreen || it.screen == AccountsDialog || it.screen == SettingsScreen }
        updates.want((state.online to isShown).takeIf { state.visible })
        offers.want(state.online.takeIf { state.visible })
        pageReports.follow(state)
    }

    /** Runs a request. If it is forbidden, and the leader also refuses the account, the person was removed, and the app leaves the account. */
    suspend fun <T> noticingRemoval(request: suspend () -> T): T = try {
        request()
    } catch (e: Problem) {
        if (e.code == "forbidden") checkAccount()
        throw e
    }

    private suspend fun checkAccount() {
        try {
            session.read<User>("auth/me")
        } catch (e: Problem) {
            if (e.code == "forbidden") dispatch(AccountEvent.AccessEnded(e.shownMessage))
        }
    }

    /** Returns the dialog that says why the update was not installed, or null. */
    suspend fun updateApp(): Event? {
        val installer = services.device.installer?.takeUnless { account.isChild || isUpdatingApp } ?: return null
        isUpdatingApp = true
        try {
            dispatch(AppEvent.Notify(t("Downloading the update…")))
            val bytes = server.send(Call("GET", "/app", repeatable = false, timeoutMs = APP_DOWNLOAD_MS))
            services.state.first { it.visible } // Android shows no question for a hidden app
            val obstacle = withContext(services.threads.io) { installer.update(bytes, File(services.device.cacheDirectory, "update.apk")) }
            return obstacle?.let { AppEvent.Open(Information(t("Update the app"), it)) }
        } finally {
            isUpdatingApp = false
        }
    }

    private suspend fun keep(grant: Grant) = change { it.copy(tokens = grant.tokens, account = grant.user?.let(it.account::with) ?: it.account) }

    private suspend fun change(change: (StoredLogin) -> StoredLogin) {
        withContext(services.threads.disk) { services.accounts.update(account, change) }
        announce()
    }

    private fun announce() = scope.launch {
        switching.withLock { stored?.takeIf { it != services.state.value.account }?.let { dispatch(AccountEvent.Updated(it)) } }
    }

    private suspend fun storeFor(profile: Profile?, new: (Account) -> Account) =
        change { if (it.account.profile?.id != profile?.id) it else it.copy(account = new(it.account)) }

    suspend fun chooseLanguage(tag: String) = choosing.withLock {
        session.send(Call("PUT", "/api/language", body = buildJsonObject { put("language", tag) }))
        storeFor(account.profile) { it.withLanguage(tag) }
    }

    private suspend fun update() {
        val user = choosing.withLock { session.read<User>("auth/me").also { user -> storeFor(user.profile) { it.with(user) } } }
        val profiles = session.read<List<Profile>>("profiles")
        storeFor(user.profile) { it.copy(profiles = profiles) }
        val names = profiles.map { "${it.id}" }
        withContext(services.threads.disk) {
            services.profilesDirectoryOf(account).listFiles().orEmpty().filter { it.name !in names }.forEach { it.deleteRecursively() }
        }
    }

    /** The positions in [outbox] get a moment to reach the server. Those that do not, wait until their profile is chosen again. */
    fun switch(request: ServerEffect.SwitchProfile, outbox: Outbox) = scope.launch {
        switching.withLock {
            withContext(services.threads.disk) { withTimeoutOrNull(OUTBOX_PATIENCE_MS) { outbox.awaitEmpty() } }
            val problem = try {
                session.switchProfile(request.profileId, request.pin)
                null
            } catch (e: Problem) {
                e.takeUnless { it.kind == Problem.Kind.Unavailable && request.pin == null && narrowWithoutServer(request.profileId) }
            }
            if (problem == null) change { it.copy(account = it.account.copy(awaitsPin = false)) }
            val now = stored ?: return@launch
            dispatch(if (problem == null) ProfileEvent.Switched(request, now) else ProfileEvent.NotSwitched(request, problem))
        }
    }

    /** An adult can give the device to a child without a network. The empty access token makes the next [Session] tell the server first. */
    private suspend fun narrowWithoutServer(profileId: Int?): Boolean {
        val child = stored?.takeUnless { it.isChild }?.profiles?.find { it.id == profileId && it.child } ?: return false
        change { it.copy(account = it.account.copy(profile = child, watchOnly = true), tokens = it.tokens.copy(accessToken = "")) }
        return true
    }
}

private const val INTERVAL_MS = 600_000L

/** While a screen shows the profiles, one that is added in the web app appears within this time. */
private const val SHOWN_INTERVAL_MS = 5_000L
private const val APP_DOWNLOAD_MS = 300_000L
private const val OUTBOX_PATIENCE_MS = 2_000L
