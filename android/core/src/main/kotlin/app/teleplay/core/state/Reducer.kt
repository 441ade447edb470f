package app.teleplay.core.state

import app.teleplay.core.api.MediaFile
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.followVisibility
import app.teleplay.core.player.noteInput
import app.teleplay.core.player.pressMediaKey
import app.teleplay.core.player.reducePlayer
import app.teleplay.core.player.tickPlayer
import app.teleplay.core.screen.HomeScreen
import app.teleplay.core.screen.Question
import app.teleplay.core.screen.SearchScreen
import app.teleplay.core.store.Account
import app.teleplay.core.store.Preferences
import app.teleplay.core.text.Languages
import app.teleplay.core.text.t
import app.teleplay.core.text.tIn

/** Returns what follows from an event. Before and afterwards the focus is on an item of the top page, which also depends on the time. */
fun reduce(state: AppState, event: Event, now: Long): Step = noteAbsence(state.copy(now = now), event)
    .then { it.noteInput(event).settled().run { handle(this, mirrored(withoutRepeat(event))) } }
    .then { it.settled().step() }

fun initialState(
    isTv: Boolean,
    accounts: List<Account>,
    preferences: Preferences,
    languages: Languages = Languages.onlyEnglish,
    deviceLanguages: List<String> = emptyList(),
): AppState {
    val account = accounts.find { !it.locked }
    val state = AppState(preferences.television ?: isTv, emptyList(), accounts = accounts, account = account, preferences = preferences)
    return state.copy(languages = languages, deviceLanguages = deviceLanguages).followLanguage().showOnly(state.firstScreen).settled()
}

private fun AppState.settled() = withFocus(top.focus.within(page))

internal fun handle(state: AppState, event: Event): Step {
    val current = if (event is AppEvent.Pressed && event.key != Key.Back) state.copy(usesKeys = true) else state
    return current.top.screen.reduce(event, current) ?: when (event) {
        is AppEvent -> reduceApp(current, event)
        is LibraryEvent -> reduceLibrary(current, event)
        is AccountEvent -> reduceAccount(current, event)
        is ProfileEvent -> reduceProfile(current, event)
        is PlayerEvent -> reducePlayer(current, event)
        else -> current.step() // the screen that has asked for the event is closed
    }
}

private fun reduceApp(state: AppState, event: AppEvent): Step = when (event) {
    is AppEvent.Pressed -> press(state, event.key)

    is AppEvent.Touched -> {
        val row = state.page.row(event.row)?.takeIf { it.items.isNotEmpty() }
        val touched = state.copy(usesKeys = false)
        // A second tap may arrive after the first one has opened another screen.
        if (row == null) touched.step() else choose(touched.withFocus(state.top.focus.at(state.page, row, event.index)), event.item, event.menu)
    }

    is AppEvent.Open -> state.push(event.screen).step()

    is AppEvent.OpenTab -> state.copy(stack = state.stack.take(1)).let { if (event.screen == HomeScreen) it else it.push(event.screen) }.step()

    AppEvent.Close -> (if (state.stack.size > 1) state.pop() else state).step()

    is AppEvent.Run -> state.step(event.effect)

    is AppEvent.Notify -> state.notify(event.text, event.undo).step()

    is AppEvent.Undo -> handle(state.copy(notice = null), event.event)

    is AppEvent.SetPreferences -> state.withPreferences(event.preferences).step()

    is AppEvent.DownloadsChanged -> state.copy(downloads = event.downloads, downloadsKnown = true).step()

    is AppEvent.Visible -> followVisibility(state.copy(visible = event.visible))

    is AppEvent.Network -> state.copy(online = event.online, onWifi = event.wifi).step()

    is AppEvent.DeviceLanguages -> state.copy(deviceLanguages = event.tags).followLanguage().step()

    is AppEvent.Resized -> state.copy(columns = event.columns, isLow = event.isLow).step()

    is AppEvent.Scrolled -> state.step()

    AppEvent.Tick -> tickPlayer(state.copy(notice = state.notice?.takeIf { state.now < it.until }))
}

private fun AppState.withPreferences(new: Preferences): AppState {
    val television = new.television ?: isTv
    return copy(preferences = new, isTv = television, columns = if (television == isTv) columns else AppState(television, stack).columns)
}

/** Whether Back closes the app without a question. Android can then show where the gesture leads. */
val AppState.backLeavesApp: Boolean get() = !isTv && stack.size == 1

private fun press(state: AppState, key: Key): Step {
    val focus = state.top.focus
    return when (key) {
        Key.Left, Key.Right, Key.Up, Key.Down -> state.withFocus(focus.move(state.page, key)).step()

        Key.Ok, Key.Menu -> state.focusedItem?.let { choose(state.withFocus(focus.copy(moved = true)), it, key == Key.Menu) }

        Key.Back -> when {
            state.stack.size > 1 -> state.pop().step()
            state.isTv -> state.push(Question(t("Leave TelePlay?"), null, tIn("the app", "Leave"), AppEvent.Run(DeviceEffect.Exit), risky = false)).step()
            else -> state.step(DeviceEffect.Exit)
        }

        Key.Search -> handle(state, AppEvent.OpenTab(SearchScreen())).takeIf { state.isOpen && !state.serverNeedsUpdate && state.playback?.isVideo != true }

        else -> when {
            state.playback != null -> pressMediaKey(state, key)
            key == Key.Play || key == Key.PlayPause -> state.focusedFile?.let { handle(state, PlayerEvent.Play(it, it.startAt * 1_000L)) }
            else -> null
        }
    } ?: state.step()
}

/** The film or song that the Play key would start. */
val AppState.focusedFile: MediaFile? get() = focusedItem?.file?.takeIf { it.playable }

private fun choose(state: AppState, item: Item, menu: Boolean): Step {
    if (menu) return (item.menu?.let(state::push) ?: state).step()
    val event = item.event ?: return state.step()
    return handle(if (state.top.screen is Dialog && !item.keepsDialog && event != AppEvent.Close) state.pop() else state, event)
}
