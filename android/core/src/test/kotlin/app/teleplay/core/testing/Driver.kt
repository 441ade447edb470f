package app.teleplay.core.testing

import app.teleplay.core.api.Content
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.player.Phase
import app.teleplay.core.player.Playback
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.state.Answer
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Effect
import app.teleplay.core.state.Event
import app.teleplay.core.state.Key
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.state.Screen
import app.teleplay.core.state.initialState
import app.teleplay.core.state.reduce
import app.teleplay.core.store.Account
import app.teleplay.core.store.Preferences
import app.teleplay.core.text.Languages
import org.junit.jupiter.api.DynamicTest

/** Runs the reducers with a clock of its own. After each event it checks that the focus is on an item. */
class Driver(
    isTv: Boolean = true,
    accounts: List<Account> = listOf(sampleAccount),
    languages: Languages = Languages.onlyEnglish,
    language: String = "en",
    private val library: (Query) -> Content? = { if (it == Query.Home) sampleHome else null },
) {
    var now = 1_000_000L
    var state = initialState(isTv, accounts, Preferences(), languages, listOf(language))
    val effects = ArrayList<Effect>()

    init {
        send(AppEvent.Visible(true))
    }

    val focused: String get() = checkNotNull(state.focusedItem).title
    val playback: Playback get() = checkNotNull(state.playback)
    val titles: List<String> get() = state.page.rows.flatMap { row -> row.items.map { it.title } }

    /** Sends events, and answers the queries for which the library has content. */
    fun send(vararg events: Event): Driver = apply {
        for (event in events) {
            val step = reduce(state, event, now)
            state = step.state
            effects += step.effects
            checkNotNull(state.focusedItem) { "the focus is nowhere after $event" }
            state.queries.filter { state.answers[it]?.version != state.version }.firstNotNullOfOrNull { query -> library(query)?.let { query to it } }
                ?.let { (query, content) -> answer(query, content) }
        }
    }

    fun answer(query: Query, content: Content) = send(LibraryEvent.Answered(query, Answer(content, null, state.version)))

    fun open(screen: Screen) = send(AppEvent.Open(screen))

    /** [keys] are names of [Key] with spaces between them. */
    fun press(keys: String) = apply { keys.split(' ').filter { it.isNotEmpty() }.forEach { send(AppEvent.Pressed(Key.valueOf(it))) } }

    fun tap(title: String, menu: Boolean = false): Driver {
        val row = state.page.rows.find { row -> row.items.any { it.title == title } } ?: error("$title is not among $titles")
        val index = row.items.indexOfFirst { it.title == title }
        return send(AppEvent.Touched(row.id, index, row.items[index], menu))
    }

    /** The titles of the page, and those under its More. */
    fun titlesWithMore(): List<String> = titles.let { if ("More" in it) it + tap("More").titles else it }

    fun wait(ms: Long) = apply {
        now += ms
        send(AppEvent.Tick)
    }

    /** Does what the server and the engine do until the open file plays. */
    fun load() = send(PlayerEvent.Prepared(playback.file, emptyList())).status(playback.positionMs)

    fun status(positionMs: Long, phase: Phase = Phase.Ready) = send(PlayerEvent.Status(playback.file.id, phase, positionMs, playback.file.durationMs))

    /** Plays a file until the controls have gone. */
    fun play(file: MediaFile, atMs: Long = 0) = send(PlayerEvent.Play(file, atMs)).load().wait(5_000).apply { effects.clear() }

    inline fun <reified T : Effect> effectsOf(): List<T> = effects.filterIsInstance<T>()
}

/** Makes one test of each line of a table. */
fun <T> table(vararg cases: Pair<String, T>, check: (String, T) -> Unit): List<DynamicTest> =
    cases.map { (name, value) -> DynamicTest.dynamicTest("$name → $value") { check(name, value) } }
