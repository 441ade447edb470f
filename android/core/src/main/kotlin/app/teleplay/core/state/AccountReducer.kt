package app.teleplay.core.state

import app.teleplay.core.api.Query
import app.teleplay.core.api.originOf
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.withChoicesOf
import app.teleplay.core.screen.HomeScreen
import app.teleplay.core.screen.Information
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.screen.Question
import app.teleplay.core.screen.ServerScreen
import app.teleplay.core.screen.formatSize
import app.teleplay.core.store.Account
import app.teleplay.core.store.History
import app.teleplay.core.text.sentences
import app.teleplay.core.text.t
import okhttp3.HttpUrl.Companion.toHttpUrlOrNull

/** The largest file that Telegram accepts, and only from people with Telegram Premium. */
private const val MAX_FILE_BYTES = 4_000L shl 20

internal fun reduceAccount(state: AppState, event: AccountEvent): Step = when (event) {
    is AccountEvent.LoggedIn -> state.step(AccountEffect.Store(event.login)).then { setLocked(it, false) }.then { switchTo(it, event.login.account) }

    is AccountEvent.Switch -> if (event.account.key == state.account?.key) state.step() else switchTo(state, event.account.behindPin())

    is AccountEvent.Updated -> updateAccount(state, event.account)

    is AccountEvent.AppOffered -> {
        val tells = event.version != null && event.version != state.newerApp && state.account?.isChild == false && state.playback == null
        state.copy(newerApp = event.version).let { if (tells) it.notify(t("The server has a newer app. You can install it in Settings.")) else it }.step()
    }

    is AccountEvent.ServerChecked -> state.afterServerCheck(event.needsUpdate).step()

    is AccountEvent.TracksStored -> state.copy(history = state.history.afterSending(event.file, event.tracks)).step()

    is AccountEvent.ChoicesFound -> state.copy(history = state.history.withChoicesOf(event.plan, event.file, event.subtitles)).step()

    is AccountEvent.Restored -> {
        val home = event.home?.let { Query.Home to Answer(it, null, version = -1) }
        val answers = if (home == null || state.content(Query.Home) != null) state.answers else state.answers + home
        state.copy(history = event.history, answers = answers).step()
    }

    is AccountEvent.SettingsFound -> state.copy(history = state.history.copy(settings = event.settings)).step()

    is AccountEvent.SetAutoplay ->
        state.copy(preferences = state.preferences.copy(playNextEpisode = true)).step(ServerEffect.ChangeSettings(autoplay = event.on))

    is AccountEvent.Moved -> {
        val text = t(
            "{bot} responds at {address}. Agree only on your own network, because this address gets your login.",
            "bot" to event.server.botHandle,
            "address" to event.server.origin,
        )
        state.push(Question(t("Use a new address?"), text, t("Use it"), AppEvent.Run(ServerEffect.UseAddress(event.server.origin)))).step()
    }

    AccountEvent.LogOut -> leave(state, everything = true, unsent = true)

    AccountEvent.SessionEnded -> endLogin(state, unsent = false) { it.notify(t("The login has ended. Log in again.")) }

    is AccountEvent.AccessEnded -> endLogin(state, unsent = true) { it.push(Information(t("Your access has ended"), event.reason)) }

    is AccountEvent.OpenLink -> openLink(state, event.link)

    is AccountEvent.Shared -> state.push(shareDialog(state.account, event.sizes)).step()
}

/** A screen that needs the library makes way for Home, which says what to do. After the update, the library is loaded again. */
private fun AppState.afterServerCheck(needsUpdate: Boolean): AppState {
    if (needsUpdate == serverNeedsUpdate) return this
    if (!needsUpdate) return copy(serverNeedsUpdate = false, version = version + 1)
    val showsLibrary = (queriesOf(fullScreen) - Query.Home).isNotEmpty()
    val open = if (showsLibrary) stack.take(1) else stack
    return copy(serverNeedsUpdate = true, stack = open.map { if (it.screen == HomeScreen) it.copy(focus = Focus()) else it })
}

/** Leaves nothing of the earlier account or profile in the state. */
internal fun switchTo(state: AppState, account: Account?): Step = handle(state, PlayerEvent.Stop).then { stopped ->
    stopped.copy(
        account = account,
        accounts = listOfNotNull(account) + stopped.accounts.filter { it.key != account?.key },
        answers = emptyMap(),
        downloads = emptyList(),
        history = History(),
        notice = null,
        serverNeedsUpdate = false,
    ).run { showOnly(firstScreen) }.followLanguage().step(AccountEffect.Connect(account))
}

private fun Account.behindPin() = copy(awaitsPin = needsPin)

private fun setLocked(state: AppState, locked: Boolean): Step {
    val accounts = state.accounts.map { it.copy(locked = locked) }
    return state.copy(accounts = accounts).step(AccountEffect.SetLocked(locked).takeIf { accounts != state.accounts })
}

/** A switch to another account would have needed the PIN, which nobody can check any more. */
private fun endLogin(state: AppState, unsent: Boolean, explain: (AppState) -> AppState): Step =
    setLocked(state, state.account?.hasPin != false).then { leave(it, everything = false, unsent) }.then { left ->
        (state.account?.let { explain(left.push(LoginScreen(it.server))) } ?: left).step()
    }

private fun leave(state: AppState, everything: Boolean, unsent: Boolean): Step {
    val account = state.account ?: return state.step()
    val others = state.accounts.filter { it.key != account.key }
    return switchTo(state.copy(accounts = others), others.find { !it.locked }?.behindPin()).then { it.step(AccountEffect.Forget(account, everything, unsent)) }
}

/** The link that continues a file from the television's home screen. */
fun playLink(account: Account, fileId: Int) = playLinkStart(account) + fileId

/** How the links of the account's current profile begin. */
internal fun playLinkStart(account: Account) = "teleplay://play?account=${account.key}" + account.profile?.let { "&profile=${it.id}" }.orEmpty() + "&file="

private fun openLink(state: AppState, link: String): Step {
    val url = link.replaceFirst("teleplay:", "http:").toHttpUrlOrNull()
    val address = url?.queryParameter("address")?.let(::originOf)
    val account = state.accounts.find { it.key == url?.queryParameter("account") }
    val file = url?.queryParameter("file")?.toIntOrNull()
    val profile = url?.queryParameter("profile")
    val hasProfile = profile == null || account?.profiles.orEmpty().any { "${it.id}" == profile }
    return when {
        url?.host == "server" && address != null -> handle(state, PlayerEvent.Stop).then {
            val screen = ServerScreen(typed = address, checking = true)
            if (it.account == null) it.showOnly(screen).step() else handle(it, ProfileEvent.WithPin(AppEvent.Open(screen)))
        }

        url?.host == "play" && account != null && file != null && hasProfile -> {
            val play = ProfileEvent.PlayAs(account, profile?.toInt(), file)
            if (account.key == state.account?.key) handle(state, play) else handle(state, PlayerEvent.Stop).then { handle(it, ProfileEvent.WithPin(play)) }
        }

        else -> state.notify(t("This link does not work here. Log in, or open it again from its source.")).step()
    }
}

private fun shareDialog(account: Account?, sizes: List<Long?>): Dialog {
    val tooLarge = sizes.filterNotNull().find { it > MAX_FILE_BYTES }
    return when {
        account == null -> Information(t("Log in first"), t("Then share the file again."))

        tooLarge != null -> Information(
            t("The file is too large"),
            t("It has {size}, and Telegram accepts 4 GB at most. Nothing was sent.", "size" to formatSize(tooLarge)),
        )

        else -> {
            val premium = if (sizes.any { it != null && it > MAX_FILE_BYTES / 2 }) t("A file above 2 GB needs Telegram Premium.") else null
            val text = sentences(t("Telegram opens next. Choose the chat {bot} there.", "bot" to account.server.botHandle), premium)
            Question(t("Add to the library"), text, t("Open Telegram"), AppEvent.Run(DeviceEffect.SendToTelegram), risky = false)
        }
    }
}
