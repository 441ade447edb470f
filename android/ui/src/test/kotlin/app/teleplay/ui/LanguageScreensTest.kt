package app.teleplay.ui

import androidx.compose.ui.semantics.SemanticsActions
import androidx.compose.ui.semantics.SemanticsNode
import androidx.compose.ui.semantics.SemanticsProperties
import androidx.compose.ui.semantics.getOrNull
import androidx.compose.ui.text.TextLayoutResult
import app.teleplay.core.api.Content
import app.teleplay.core.api.EpisodeNumber
import app.teleplay.core.api.FileVersion
import app.teleplay.core.api.Folder
import app.teleplay.core.api.LoginCode
import app.teleplay.core.api.LoginStep
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Query
import app.teleplay.core.download.Download
import app.teleplay.core.download.DownloadState
import app.teleplay.core.download.Downloads
import app.teleplay.core.player.Chapter
import app.teleplay.core.player.Failure
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.SleepTimer
import app.teleplay.core.player.Tracks
import app.teleplay.core.screen.Choice
import app.teleplay.core.screen.DownloadsScreen
import app.teleplay.core.screen.FolderScreen
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.screen.PhotoScreen
import app.teleplay.core.screen.PinScreen
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.screen.SearchScreen
import app.teleplay.core.screen.ServerScreen
import app.teleplay.core.screen.WorkScreen
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.Answer
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Dialog
import app.teleplay.core.state.Item
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.state.Screen
import app.teleplay.core.testing.ACCENTED
import app.teleplay.core.testing.BackToEnglish
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.TEST_LANGUAGE
import app.teleplay.core.testing.Tour
import app.teleplay.core.testing.bookWork
import app.teleplay.core.testing.episode
import app.teleplay.core.testing.film
import app.teleplay.core.testing.photo
import app.teleplay.core.testing.realLanguages
import app.teleplay.core.testing.sampleServer
import app.teleplay.core.testing.seriesWork
import app.teleplay.core.testing.song
import app.teleplay.core.testing.table
import app.teleplay.core.testing.testLanguages
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory
import org.junit.jupiter.api.extension.ExtendWith

@ExtendWith(BackToEnglish::class)
class LanguageScreensTest {
    /** What the samples contain, and names that no language changes. */
    private val names = Regex(
        "Harbour( Stories)?|(Film|Song|Photo|Story|Tide|Part) \\d|Films|Holidays|Guest|Drama|Sunday|Tides|The (Waves|Long Road|guest|plot of episode)|" +
            "Parent|Mia|Ben|Grandpa|Sample \\w+|A passenger.*|A town by.*|Six passengers.*|Count again|Markup|Lost song|Road trip|Intro|Credits|" +
            "\\.(mkv|flac|jpg)|http\\S+|teleplay_bot|TelePlay|English|This product uses TMDB.*|\\b(S[AD]|AAC|DTS|HDR|$TEST_LANGUAGE)\\b",
    )

    private val englishWord = Regex("[A-Za-z]{2}")
    private val word = Regex("\\p{L}{2,}")
    private val knownWords = HashMap<String?, String>()

    /** The words of a text without the [names]. */
    private fun ours(text: String?) = knownWords.getOrPut(text) { word.findAll(text.orEmpty().replace(names, " ")).joinToString(" ") { it.value } }

    private val SemanticsNode.texts: List<String>
        get() = config.getOrNull(SemanticsProperties.Text).orEmpty().map { it.text } + config.getOrNull(SemanticsProperties.ContentDescription).orEmpty()

    private fun faultsOf(nodes: List<SemanticsNode>): List<String> {
        val layouts = ArrayList<TextLayoutResult>()
        nodes.forEach { it.config.getOrNull(SemanticsActions.GetTextLayoutResult)?.action?.invoke(layouts) }
        val english = nodes.flatMap { it.texts }.filter { englishWord in ours(it) }
        return english.map { "English: $it" } + layouts.filter(::cutsOurText).map { "clipped: ${it.layoutInput.text}" }
    }

    /** Whether letters of the test language are missing, or a line ends within one of its words. A long title of a user may be cut. */
    private fun cutsOurText(layout: TextLayoutResult): Boolean {
        val text = layout.layoutInput.text.text.lowercase()
        val lines = layout.multiParagraph
        val shown = when {
            lines.height > layout.size.height + 1 -> 0
            lines.didExceedMaxLines -> lines.getLineEnd(lines.lineCount - 1, visibleEnd = true).takeIf { it < text.length } ?: 0
            else -> text.length
        }
        val breaks = (1 until lines.lineCount).map(lines::getLineStart).filter { it in 1 until text.length }
        return text.drop(shown).any { it in ACCENTED } || breaks.any { text[it - 1] in ACCENTED && text[it] in ACCENTED }
    }

    /** A page is drawn only if one of these is new. */
    private fun textsOf(state: AppState): List<String> {
        val page = state.page
        val inRows = page.rows.flatMap { row ->
            val texts = row.items.take(20).flatMap { listOf(it.title, it.detail) } + row.title + row.text
            texts.map { "${row.style} ${state.top.screen is Dialog} ${ours(it)}" }
        }
        val ofPage = listOf(page.title, page.text, state.notice?.text) + page.header?.facts.orEmpty()
        return inRows + ofPage.map { "${state.top.screen::class} ${ours(it)}" }
    }

    /** The states to which the server, the engine or another app leads. */
    private fun Tour.addEvents() {
        val problem = Problem.unreachable()
        val code = LoginCode("482913", "secret", "47", 600, 2, "https://t.me/teleplay_bot?start=482913")
        val downloads = DownloadState.entries.map { Download(film(it.ordinal), it, 900_000_000, problem = Downloads.NO_SPACE) }
        val credits = PlayerEvent.TracksFound(102, Tracks(chapters = listOf(Chapter(0, null), Chapter(2_500_000, "Credits"))))
        val gap = PlayerEvent.NextFound(102, seriesWork.files[4].copy(missingBefore = EpisodeNumber(1, 3)))
        val versions = PlayerEvent.VersionsFound(102, listOf(FileVersion(film(8), smaller = true)))
        fun playing() = driver().play(seriesWork.files[2]).send(credits, versions, PlayerEvent.NextFound(102, episode(3)))
        val drivers = listOf(
            driver { null }.send(LibraryEvent.Answered(Query.Home, Answer(null, problem, 0))),
            driver().send(AppEvent.Notify(problem.shownMessage, undo = AppEvent.Tick), AccountEvent.Moved(sampleServer)),
            driver().send(AccountEvent.Shared(listOf(3_000_000_000))),
            driver().send(AppEvent.DownloadsChanged(downloads)).open(DownloadsScreen),
            driver().open(SearchScreen("1")),
            driver().open(WorkScreen(seriesWork)),
            driver().open(WorkScreen(bookWork)),
            driver().open(LoginScreen(sampleServer, LoginStep.Waiting(code, 1_540_000))),
            driver().open(LoginScreen(sampleServer, LoginStep.Refused)),
            driver().open(ServerScreen(typed = "10.0.0.1", problem = problem.shownMessage)),
            driver().play(song(1)).press("Back"),
            driver().play(bookWork.files[1]).send(PlayerEvent.SetSleepTimer(SleepTimer.EndOfChapter)),
            playing().status(2_500_000),
            playing().status(2_700_000, Phase.Ended),
            playing().send(gap).status(2_500_000),
            playing().send(gap).status(2_700_000, Phase.Ended),
            playing().status(0, Phase.Buffering).wait(5_000),
            playing().send(PlayerEvent.Failed(102, Failure.NoSound("DTS 5.1"))),
            playing().send(PlayerEvent.Failed(102, Failure.Network)),
        )
        drivers.forEach(::from)
    }

    @TestFactory
    fun `in the test language no screen has English or clipped text`() = table("tv" to true, "phone" to false) { _, isTv ->
        val tour = Tour(isTv, testLanguages, TEST_LANGUAGE).ofAllScreens().apply { addEvents() }
        val faults = sortedSetOf<String>()
        val drawn = HashSet<String>()
        val ids = HashMap<Pair<Int, Screen>, Int>()
        onScene(tour.driver(), paints = false) { scene ->
            for (states in tour.pages.filter { drawn.addAll(textsOf(it.first())) }) {
                val seen = HashSet<String>()
                for (state in states) {
                    val row = checkNotNull(state.page.row(state.top.focus.row))
                    val title = checkNotNull(state.focusedItem).title
                    // Lists draw only what is near the focus, and some buttons of a television grow with it.
                    val grows = isTv && row.id in setOf("tabs", WorkScreen.COMMANDS, PlayerScreen.CONTROLS) && row.items.size > 5
                    if (state !== states.first() && !((grows || title !in seen) && drawn.add("${row.id} ${row.items.size} ${ours(title)}"))) continue
                    // The branches of the tour have given the same ids to different screens.
                    scene.driver.state = state.copy(stack = state.stack.map { it.copy(id = ids.getOrPut(it.id to it.screen, ids::size)) })
                    val nodes = scene.nodes()
                    seen += nodes.flatMap { it.texts }
                    faults += faultsOf(nodes).map { "${state.top.screen.javaClass.simpleName}, $it" }
                }
            }
        }
        assertEquals("", faults.joinToString("\n"))
    }

    @Test
    fun `English, a cut text and a broken word are found`() {
        val texts = listOf("Not translated", "áé ".repeat(200), ACCENTED.repeat(2))
        onScene(Driver(isTv = false).open(Choice("", texts.map { Item(it, null, it) })), paints = false) { scene ->
            val faults = faultsOf(scene.nodes())
            assertTrue(faults.containsAll(listOf("English: ${texts[0]}", "clipped: ${texts[1]}", "clipped: ${texts[2]}")), "$faults")
            scene.driver.press("Back").open(FolderScreen(Folder(1, texts[1].take(50))))
            assertTrue("clipped: ${texts[1].take(50)}" in faultsOf(scene.nodes()), "a title of one line")
        }
    }

    @Test
    fun `a screen that is drawn follows a change of the language`() = onScene(Driver(isTv = false, languages = testLanguages), paints = false) { scene ->
        scene.driver.open(SearchScreen())
        assertTrue("English: Speak" in faultsOf(scene.nodes()))
        scene.send(AppEvent.DeviceLanguages(listOf(TEST_LANGUAGE)))
        assertEquals(emptyList<String>(), faultsOf(scene.nodes()))
    }

    @TestFactory
    fun `in Arabic the focus moves in the direction of the arrow`() = table<Driver.() -> Driver>(
        "cards" to { press("Left") },
        "tabs" to { press("Up Left") },
        "keyboard" to { press("Search Left") },
        "Latin keyboard" to { open(SearchScreen(inLatin = true)) },
        "PIN" to { open(PinScreen(null, AppEvent.Tick)) },
        "player" to { play(film(1)).press("Down") },
        "failure" to { play(film(1)).send(PlayerEvent.Failed(1, Failure.Unreadable)).press("Left") },
    ) { _, steps ->
        onScene(Driver(languages = realLanguages, language = "ar").steps(), paints = false) { scene ->
            fun place() = scene.nodes().last { scene.driver.focused in it.texts }.positionInRoot.x
            val before = place()
            scene.driver.press("Right")
            assertTrue(place() > before + 20)
        }
    }

    @Test
    fun `in Arabic a swipe to the right shows the next photo, and a double tap on the right still seeks forward`() {
        fun phone() = Driver(isTv = false, languages = realLanguages, language = "ar") { Content((1..9).map(::photo)) }
        onScene(phone().open(PhotoScreen(photo(3)))) { scene ->
            scene.draw()
            scene.touch(0.2f to 0.5f, 0.5f to 0.5f, 0.8f to 0.5f)
            assertEquals("Photo 4", scene.driver.state.page.title)
        }
        onScene(phone().play(film(1), 100_000)) { scene ->
            scene.draw()
            repeat(2) { scene.touch(0.9f to 0.3f) }
            assertEquals(110_000, scene.driver.playback.shownMs)
        }
    }
}
