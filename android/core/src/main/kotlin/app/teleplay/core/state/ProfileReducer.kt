package app.teleplay.core.state

import app.teleplay.core.api.Problem
import app.teleplay.core.player.EngineCommand
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.screen.HomeScreen
import app.teleplay.core.screen.PinScreen
import app.teleplay.core.screen.ProfilesScreen
import app.teleplay.core.screen.ServerScreen
import app.teleplay.core.store.Account

/** The id of a profile is null for the person. */
sealed interface ProfileEvent : Event {
    /** Opens Home as a profile, with the PIN if that is needed. [then] happens afterwards. */
    data class Choose(val profileId: Int?, val then: Event? = null) : ProfileEvent

    /** Shows "Who is watching?". If a PIN protects the current profile, Back does not return to it. */
    data object Ask : ProfileEvent

    /** The chosen profile is the current one now. */
    data class Enter(val then: Event?) : ProfileEvent

    /** [then] happens after the server has accepted the current account's PIN, or at once if there is none. */
    data class WithPin(val then: Event) : ProfileEvent

    /** Plays a file as the profile that a link names. */
    data class PlayAs(val account: Account, val profileId: Int?, val fileId: Int) : ProfileEvent

    data class Switched(val request: ServerEffect.SwitchProfile, val account: Account) : ProfileEvent

    data class NotSwitched(val request: ServerEffect.SwitchProfile, val problem: Problem) : ProfileEvent

    /** Android has made a new window. [snapshot] is from the last one, if the user has not closed that. */
    data class Opened(val snapshot: Snapshot?) : ProfileEvent
}

/** After this time away from the app, somebody else may hold the device. */
internal const val AWAY_MS = 300_000

/** Whether the app begins with "Who is watching?". */
internal val AppState.asksWho: Boolean
    get() = account != null && (account.awaitsPin || (account.profiles.isNotEmpty() && (isTv || preferences.shared || account.isChild)))

/** Whether the library may be shown: there is an account, and the app does not wait for the choice of a profile. */
internal val AppState.isOpen: Boolean get() = account != null && stack.first().screen !is ProfilesScreen

internal val AppState.firstScreen: Screen
    get() = when {
        account == null -> ServerScreen()
        asksWho -> ProfilesScreen()
        else -> HomeScreen
    }

internal fun reduceProfile(state: AppState, event: ProfileEvent): Step {
    val account = state.account ?: return state.step()
    return when (event) {
        ProfileEvent.Ask -> if (account.needsPin) askWho(state) else state.push(ProfilesScreen()).step()

        is ProfileEvent.Choose -> choose(state, account, event)

        is ProfileEvent.Enter -> state.showOnly(HomeScreen).let { home -> event.then?.let { handle(home, it) } ?: home.step() }

        is ProfileEvent.WithPin -> if (account.hasPin) state.askForPin(account.profile?.id, event.then).step() else handle(state, event.then)

        is ProfileEvent.PlayAs -> handle(state, AccountEvent.Switch(event.account)).then {
            val play = AppEvent.Run(ServerEffect.Play(event.fileId))
            handle(it, if (it.isOpen && it.account?.profile?.id == event.profileId) play else ProfileEvent.Choose(event.profileId, play))
        }

        // The screen that has asked for the switch is closed, or another one lies on it.
        is ProfileEvent.Switched -> updateAccount(state.stopWaitingFor(event.request), event.account)

        is ProfileEvent.NotSwitched -> state.stopWaitingFor(event.request).notify(event.problem.shownMessage).step()

        is ProfileEvent.Opened -> state.step()
    }
}

private fun AppState.stopWaitingFor(request: ServerEffect.SwitchProfile): AppState {
    fun reset(screen: Screen) = when {
        screen is ProfilesScreen && screen.request == request -> ProfilesScreen()
        screen is PinScreen && screen.request == request -> screen.copy(digits = "", checking = false)
        else -> screen
    }
    return copy(stack = stack.map { it.copy(screen = reset(it.screen)) })
}

internal fun AppState.askForPin(profileId: Int?, then: Event) = copy(stack = stack.filter { it.screen !is PinScreen }).push(PinScreen(profileId, then))

private fun choose(state: AppState, account: Account, event: ProfileEvent.Choose): Step {
    val enter = ProfileEvent.Enter(event.then)
    val isCurrent = event.profileId == account.profile?.id
    if (isCurrent && (state.isOpen || !account.needsPin)) return handle(state, enter)
    val narrows = !account.isChild && account.profiles.any { it.id == event.profileId && it.child }
    return handle(state, PlayerEvent.Stop).then {
        if (account.hasPin && !narrows) return@then it.askForPin(event.profileId, enter).step()
        val waiting = ProfilesScreen(opening = event)
        (if (it.top.screen is ProfilesScreen) it.withScreen(waiting) else it.push(waiting)).step(ServerEffect.SwitchProfile(event.profileId))
    }
}

/** If the login has another profile than the app has thought, or the profile has other limits, the user must choose again. */
internal fun updateAccount(state: AppState, account: Account): Step {
    val before = state.account?.takeIf { it.key == account.key } ?: return state.step()
    if (account.viewKey != before.viewKey) return switchTo(state, account).then { it.showOnly(ProfilesScreen()).step() }
    val updated = state.copy(account = account, accounts = state.accounts.map { if (it.key == account.key) account else it }).followLanguage()
    if (before.profiles.isEmpty() && account.profiles.isNotEmpty() && updated.asksWho && state.playback?.playing != true) return askWho(updated)
    val isIdle = state.stack.size == 1 && state.playback == null
    return (if (isIdle && before.profiles.isEmpty() != account.profiles.isEmpty()) updated.showOnly(updated.firstScreen) else updated).step()
}

/** Asks "Who is watching?" again when the user comes back after a while. It runs before each event, because a link may arrive before the window shows. */
internal fun noteAbsence(state: AppState, event: Event): Step {
    if (event !is AppEvent.Visible && event !is AccountEvent.OpenLink && event !is ProfileEvent.Opened) return state.step()
    val seen = state.copy(seenAt = state.now)
    val snapshot = (event as? ProfileEvent.Opened)?.snapshot
    if (state.seenAt == null && snapshot != null) return restore(seen, snapshot)
    val wasClosed = event is ProfileEvent.Opened && snapshot == null
    val wasAway = !state.visible && state.seenAt != null && state.now - state.seenAt >= AWAY_MS
    return if ((wasClosed || wasAway) && state.asksWho) askWho(seen) else seen.step()
}

/** Closes the library and the player, and shows "Who is watching?". A song that is playing continues. */
private fun askWho(state: AppState): Step {
    val playback = state.playback
    return when {
        playback == null || (playback.playing && !playback.isVideo) -> state.step()

        playback.playing -> handle(state, PlayerEvent.Stop)

        // The pause has reported the position. Another report would undo what was watched elsewhere since then.
        else -> state.copy(playback = null).step(EngineCommand.Stop)
    }.then { it.showOnly(ProfilesScreen()).step() }
}
