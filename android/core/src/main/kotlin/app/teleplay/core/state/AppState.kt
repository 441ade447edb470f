package app.teleplay.core.state

import app.teleplay.core.api.Content
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Query
import app.teleplay.core.download.Download
import app.teleplay.core.player.Display
import app.teleplay.core.player.Playback
import app.teleplay.core.screen.detailsQuery
import app.teleplay.core.store.Account
import app.teleplay.core.store.History
import app.teleplay.core.store.Preferences
import app.teleplay.core.text.Language
import app.teleplay.core.text.Languages

/** A screen with its focus. [id] stays the same while the screen is in the stack. */
data class Entry(val screen: Screen, val id: Int, val focus: Focus = Focus())

/** The latest result of a query. After a failure it keeps the earlier content. It is outdated if [version] is not that of the [AppState]. */
data class Answer(val content: Content?, val problem: Problem?, val version: Int)

/** A short message at the edge of the screen. */
data class Notice(val text: String, val until: Long, val undo: Event? = null)

/** Everything that the app shows. Only [reduce] makes a new one. */
data class AppState(
    val isTv: Boolean,
    val stack: List<Entry>,
    val now: Long = 0,
    /** Whether the last input was a key. The focus is only drawn then. */
    val usesKeys: Boolean = isTv,
    val visible: Boolean = false,
    /** The number of cards in one line of a grid. */
    val columns: Int = if (isTv) 4 else 2,
    /** Whether the window has room for only one row of cards, as on a phone on its side. */
    val isLow: Boolean = false,
    val accounts: List<Account> = emptyList(),
    val account: Account? = null,
    val answers: Map<Query, Answer> = emptyMap(),
    /** Grows with each change of the library. */
    val version: Int = 0,
    val playback: Playback? = null,
    val display: Display = Display(),
    val downloads: List<Download> = emptyList(),
    /** Whether [downloads] was read from the disk. */
    val downloadsKnown: Boolean = false,
    val onWifi: Boolean = false,
    val online: Boolean = true,
    val preferences: Preferences = Preferences(),
    val history: History = History(),
    val notice: Notice? = null,
    /** When the user has last left the app or come back to it. It is null until the app was opened. */
    val seenAt: Long? = null,
    /** The version of the app that the server offers, if it is newer than this one. */
    val newerApp: String? = null,
    /** Whether the server has said that it lacks a route which this app needs. */
    val serverNeedsUpdate: Boolean = false,
    val languages: Languages = Languages.onlyEnglish,
    /** The tags of the device's languages, the preferred one first. */
    val deviceLanguages: List<String> = emptyList(),
    val language: Language = Language.english,
    val nextEntryId: Int = stack.size,
) {
    val top: Entry get() = stack.last()

    /** The screen that fills the display. Dialogs may lie on it. */
    val fullScreen: Entry get() = stack.last { it.screen !is Dialog }

    /** The page that has the focus. */
    val page: Page by lazy { top.screen.page(this) }

    val focusedItem: Item? get() = page.row(top.focus.row)?.items?.getOrNull(top.focus.index)

    /** The queries whose results are on the display. The television's home screen needs Home after the user has left the app. */
    val queries: Set<Query>
        get() = when {
            account == null -> emptySet()
            visible -> listOf(fullScreen, top).flatMap(::queriesOf).toSet() + setOfNotNull(page.describedItem(top.focus)?.detailsQuery)
            else -> setOfNotNull(Query.Home.takeIf { isTv })
        }

    internal fun queriesOf(entry: Entry) = entry.screen.queries(entry.focus) + entry.screen.furtherQueries(this)

    /** Whether the server lets this login change the library. Every login may change its own positions, marks and favourites. */
    val canChange: Boolean get() = account?.watchOnly != true

    /** Whether the next episode starts by itself. */
    val autoplay: Boolean get() = preferences.playNextEpisode && history.settings?.autoplay != false

    val onMobileData: Boolean get() = !isTv && online && !onWifi

    val downloadsAllowed: Boolean get() = online && (onWifi || !preferences.wifiOnly)

    fun content(query: Query): Content? = answers[query]?.content

    fun push(screen: Screen) = copy(stack = stack + Entry(screen, nextEntryId), nextEntryId = nextEntryId + 1)

    fun pop() = copy(stack = stack.dropLast(1))

    /** Replaces the whole stack. */
    fun showOnly(screen: Screen) = copy(stack = emptyList()).push(screen)

    /** Replaces the state of the top screen. */
    fun withScreen(screen: Screen) = copy(stack = stack.dropLast(1) + top.copy(screen = screen))

    fun withFocus(focus: Focus) = if (focus == top.focus) this else copy(stack = stack.dropLast(1) + top.copy(focus = focus))

    /** A long text stays longer: people read about 15 letters a second. */
    fun notify(text: String, undo: Event? = null) = copy(notice = Notice(text, now + maxOf(if (undo == null) 5_000 else 10_000, text.length * 65), undo))
}

/** The result of a reducer: the new state, and what must be done outside it. */
data class Step(val state: AppState, val effects: List<Effect> = emptyList()) {
    fun then(next: (AppState) -> Step): Step = next(state).let { Step(it.state, effects + it.effects) }
}

fun AppState.step(vararg effects: Effect?) = Step(this, effects.filterNotNull())
