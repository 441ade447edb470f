package app.teleplay.ui

import androidx.compose.ui.graphics.toArgb
import app.teleplay.core.api.Content
import app.teleplay.core.api.Folder
import app.teleplay.core.api.Keep
import app.teleplay.core.api.LoginCode
import app.teleplay.core.api.LoginStep
import app.teleplay.core.api.Logo
import app.teleplay.core.api.PlaybackSettings
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Query
import app.teleplay.core.api.Work
import app.teleplay.core.api.WorkFilter
import app.teleplay.core.api.WorkKind
import app.teleplay.core.api.WorkSource
import app.teleplay.core.download.Download
import app.teleplay.core.download.DownloadState
import app.teleplay.core.download.Downloads
import app.teleplay.core.player.Chapter
import app.teleplay.core.player.Failure
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.SleepTimer
import app.teleplay.core.player.Track
import app.teleplay.core.player.Tracks
import app.teleplay.core.screen.AccountsDialog
import app.teleplay.core.screen.DownloadsScreen
import app.teleplay.core.screen.EpisodesDialog
import app.teleplay.core.screen.FileMenu
import app.teleplay.core.screen.FolderEvent
import app.teleplay.core.screen.FolderScreen
import app.teleplay.core.screen.LettersDialog
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.screen.MoveDialog
import app.teleplay.core.screen.PhotoScreen
import app.teleplay.core.screen.PhotosScreen
import app.teleplay.core.screen.Question
import app.teleplay.core.screen.SearchScreen
import app.teleplay.core.screen.ServerScreen
import app.teleplay.core.screen.SettingsScreen
import app.teleplay.core.screen.SleepDialog
import app.teleplay.core.screen.SubtitlesDialog
import app.teleplay.core.screen.WallScreen
import app.teleplay.core.screen.WorkScreen
import app.teleplay.core.state.AccountEvent
import app.teleplay.core.state.Answer
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Effect
import app.teleplay.core.state.Item
import app.teleplay.core.state.LibraryEvent
import app.teleplay.core.store.TrackName
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.albumWork
import app.teleplay.core.testing.bookWork
import app.teleplay.core.testing.episode
import app.teleplay.core.testing.film
import app.teleplay.core.testing.filmWork
import app.teleplay.core.testing.photo
import app.teleplay.core.testing.sampleHome
import app.teleplay.core.testing.sampleSeries
import app.teleplay.core.testing.sampleServer
import app.teleplay.core.testing.seriesWork
import app.teleplay.core.testing.song
import app.teleplay.core.testing.table
import com.google.zxing.BinaryBitmap
import com.google.zxing.RGBLuminanceSource
import com.google.zxing.common.HybridBinarizer
import com.google.zxing.qrcode.QRCodeReader
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.DynamicTest
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory
import java.io.File

/** Draws each screen into `target/screens/`. */
class ScreensTest {
    private enum class Case { Empty, Error, Full }

    private val code = LoginCode("482913", "secret", "47", 600, 2, "https://t.me/teleplay_bot?start=482913")
    private val names =
        listOf("A film with a very long name that needs more than two lines (2019)", "سفر طولانی به خانه", "Größe 100% <b>&</b>", "Night Train", "Dune")
    private val films = (1..60).map { film(it, names.getOrNull(it - 1) ?: "Film $it", startAt = if (it == 4) 2_000 else 0).copy(completed = it == 5) }
    private val works = (1..40).map { id ->
        filmWork(id, names.getOrNull(id - 1) ?: "Work $id").let {
            if (id % 3 ==
                0
            ) {
                it
            } else {
                it.copy(posterUrl = null, backdropUrl = null, thumbnailUrl = "/t/$id".takeIf { id > 4 })
            }
        }
    }
    private val tracks = Tracks(
        audio = listOf(Track("1", TrackName("en"), "AAC", selected = true), Track("2", TrackName("de"), "DTS 5.1", supported = false)),
        subtitles = listOf(Track("3", TrackName("en", "SDH"), "", selected = true), Track("4", TrackName("fr"), "")),
        chapters = listOf(Chapter(0, "Recap"), Chapter(600_000, "Intro"), Chapter(800_000, "The storm"), Chapter(2_500_000, "Credits")),
    )

    private val logoColor = 0xFF01B4E4
    private val logo = Logo(77f, 10f, "M5,0H72a5,5,0,0,1,0,10H5A5,5,0,0,1,5,0Z", listOf(0f to 0xFF90CEA1, 0.5f to logoColor, 1f to logoColor))

    private fun withTexts(work: Work): Work {
        val sources = mapOf(
            WorkKind.Film to WorkSource(WorkSource.TMDB, logo = logo),
            WorkKind.Series to WorkSource(WorkSource.TVMAZE, "https://www.tvmaze.com/shows/7/harbour"),
        )
        return work.copy(plot = names[0].repeat(5), source = sources[work.kind])
    }

    private fun content(query: Query) = when (query) {
        Query.Home -> sampleHome.copy(works = works.take(9) + seriesWork + albumWork)
        is Query.Wall -> Content(total = works.size, works = works)
        is Query.Details -> Content(works = (works + seriesWork + albumWork + bookWork).filter { it.id == query.work }.map(::withTexts))
        is Query.Genres -> Content(genres = listOf("Drama"))
        Query.Keeps -> Content(keeps = listOf(Keep(1, 1, size = 100, stored = 42, seriesKey = "harbour")))
        is Query.Children -> Content(folders = sampleHome.folders, series = listOf(sampleSeries))
        is Query.Files -> Content(films)
        is Query.Search -> Content(films.take(5) + song(70), folders = sampleHome.folders, works = works.take(5))
        is Query.Album, is Query.Photos -> Content((1..9).map(::photo))
        else -> Content()
    }

    private val screens: Map<String, Driver.(Case) -> Driver> = mapOf(
        "home" to { this },
        "folder" to { open(FolderScreen(Folder(1, "Films"))) },
        "selection" to { open(FolderScreen(Folder(1, "Films"))).send(FolderEvent.Toggle(films[0]), FolderEvent.Toggle(films[2])) },
        "photos" to { open(PhotosScreen()) },
        "wall" to { open(WallScreen(WorkFilter(WorkKind.Film))) },
        "film" to { case -> open(WorkScreen(works[0].let { if (case == Case.Full) it else it.copy(play = null) })) },
        "seasons" to { open(WorkScreen(seriesWork.copy(files = emptyList()))) },
        "album" to { open(WorkScreen(albumWork.copy(files = emptyList()))) },
        "search" to { open(SearchScreen("night")) },
        "move" to { open(MoveDialog(setOf(1, 2))) },
        "menu" to
            { case ->
                open(
                    listOf(
                        LettersDialog,
                        Question("Delete 2 files?", "The web app can restore them.", "Delete", AppEvent.Tick),
                        FileMenu(films[3]),
                    )[case.ordinal],
                )
            },
        "downloads" to { case ->
            val failed = listOf(Download(films[3], DownloadState.Failed, 900_000_000, problem = Downloads.NO_SPACE), Download(films[4]))
            val full =
                listOf(
                    Download(films[3], stored = 900_000_000),
                    Download(films[4], DownloadState.Done, 2_400_000_000),
                    Download(episode(2), DownloadState.Done),
                )
            open(DownloadsScreen).send(AppEvent.Network(true, case == Case.Full), AppEvent.DownloadsChanged(listOf(emptyList(), failed, full)[case.ordinal]))
        },
        "settings" to
            { case ->
                open(SettingsScreen).send(listOf(AppEvent.Tick, AppEvent.Notify(Problem.unreachable().message), AppEvent.Open(AccountsDialog))[case.ordinal])
            },
        "server" to
            { case ->
                open(
                    listOf(
                        ServerScreen(),
                        ServerScreen(typed = "nas", problem = Problem.unreachable().message),
                        ServerScreen(listOf(sampleServer)),
                    )[case.ordinal],
                )
            },
        "login" to
            { case -> open(LoginScreen(sampleServer, listOf(LoginStep.Starting, LoginStep.Refused, LoginStep.Waiting(code, now + 540_000))[case.ordinal])) },
        "photo" to { case -> open(PhotoScreen(photo(3).let { if (case == Case.Full) it else it.copy(thumbnailUrl = null) })) },
        "player" to { case ->
            when (case) {
                Case.Empty -> send(PlayerEvent.Play(episode(2), 0))

                Case.Error -> play(episode(2)).send(PlayerEvent.Failed(102, Failure.NoSound("DTS 5.1")))

                Case.Full -> play(episode(2), 700_000)
                    .send(PlayerEvent.TracksFound(102, tracks), PlayerEvent.NextFound(102, episode(3))).press("Right Right Right Right")
            }
        },
        "player-more" to { case ->
            play(episode(2), 900_000).send(PlayerEvent.TracksFound(102, tracks), PlayerEvent.NextFound(102, episode(3)))
            when (case) {
                Case.Empty -> status(2_700_000, Phase.Ended)
                Case.Error -> send(PlayerEvent.Failed(102, Failure.Network)).press("Down")
                Case.Full -> open(SubtitlesDialog)
            }
        },
        "music" to { case ->
            when (case) {
                Case.Empty -> send(PlayerEvent.Play(song(2), 0))

                Case.Error -> play(song(2)).send(PlayerEvent.Failed(2, Failure.Refused("This file is no longer in the channel.")))

                Case.Full -> play(song(2).copy(thumbnailUrl = "/t"), 70_000)
                    .send(PlayerEvent.AlbumFound(2, (1..9).map(::song)), PlayerEvent.ToggleRepeat).press("Down")
            }
        },
    )

    private fun Driver.inCredits() =
        play(seriesWork.files[2]).send(PlayerEvent.TracksFound(102, tracks), PlayerEvent.NextFound(102, episode(3))).status(2_500_000)

    private fun Driver.inBook() =
        play(bookWork.files[1], 600_000).send(PlayerEvent.AlbumFound(702, bookWork.files), PlayerEvent.SetSleepTimer(SleepTimer.After(30)))

    /** These screens have no empty or failed form. */
    private val fullScreens: Map<String, Driver.(Case) -> Driver> = mapOf(
        "credits" to { inCredits().send(PlayerEvent.ShowControls(true)).press("Up") },
        "episodes" to { inCredits().open(EpisodesDialog(seriesWork.id)) },
        "still-watching" to { inCredits().apply { state = state.copy(playback = playback.copy(unattended = 2)) }.status(2_700_000, Phase.Ended) },
        "book" to { open(WorkScreen(bookWork)) },
        "book-player" to { inBook().press("Down") },
        "sleep-timer" to { inBook().open(SleepDialog) },
        "update-server" to { send(AppEvent.DownloadsChanged(listOf(Download(films[4], DownloadState.Done))), AccountEvent.ServerChecked(true)) },
        "playback-settings" to { send(AccountEvent.SettingsFound(PlaybackSettings())).open(SettingsScreen) },
    )

    private fun driver(screen: String, isTv: Boolean, case: Case): Driver {
        val driver = Driver(isTv) { listOf(Content(), null, content(it))[case.ordinal] }.press("Subtitles")
        (screens + fullScreens).getValue(screen)(driver, case)
        if (case == Case.Error) driver.state.queries.forEach { driver.send(LibraryEvent.Answered(it, Answer(null, Problem.unreachable(), 0))) }
        return driver
    }

    @TestFactory
    fun `each screen shows its focus on a television, and on a phone with a keyboard`() = (screens + fullScreens).keys.flatMap { screen ->
        listOf("tv", "phone").flatMap { device ->
            Case.entries.filter { it == Case.Full || (screen in screens && (device == "tv" || System.getenv("TELEPLAY_SOAK") != null)) }.map { case ->
                val name = "$device-$screen-${case.name.lowercase()}"
                DynamicTest.dynamicTest(name) {
                    onScene(driver(screen, device == "tv", case), photoProblem = case == Case.Error) { scene ->
                        val picture = scene.draw()
                        if (System.getProperty("pictures") != null) {
                            File("target/screens").apply { mkdirs() }.resolve("$name.png").writeBytes(checkNotNull(picture.encodeToData()).bytes)
                        }
                        assertTrue(picture.focusPixels() > 800, "${picture.focusPixels()} pixels show the focus")
                    }
                }
            }
        }
    }

    @TestFactory
    fun `the page of a film shows the logo of TMDB`() = table("tv" to true, "phone" to false) { _, isTv ->
        onScene(driver("film", isTv, Case.Full)) { scene -> assertTrue(scene.draw().pixels().count { it == logoColor.toInt() } > 1_000) }
    }

    @Test
    fun `a touch screen shows no focus`() = onScene(Driver(isTv = false)) { assertEquals(0, it.draw().focusPixels()) }

    @TestFactory
    fun `the page scrolls until the whole card with the focus is visible`() = table(
        "home" to "Down, Down, Right Right Right Right Right, Down Down, Down Down Down, Up Up Up, Up Up",
        "folder" to "Down Down, Down Down Down Down Down Down Down Down Down Down Down Down Down, Ok Back, Up Up Up Up Up Up Up Up Up",
        "wall" to "Right, Down, Down Down Down Down, Up Up Up",
        "seasons" to "Down Down, Right Right Right Right",
        "search" to "Right Right Right Right Right Right, Right Right Right Right, Down, Down, Down",
    ) { screen, steps ->
        onScene(driver(screen, true, Case.Full)) { scene ->
            for (keys in steps.split(", ")) {
                scene.draw()
                scene.driver.press(keys)
                val picture = scene.draw()
                val pixels = picture.pixels()
                val ring = pixels.indices.filter { pixels[it] == -1 }.map { it % picture.width to it / picture.width }
                val (width, height) = ring.maxOf { it.first } - ring.minOf { it.first } to ring.maxOf { it.second } - ring.minOf { it.second }
                val state = scene.driver.state
                val ratio = checkNotNull(state.page.row(state.top.focus.row)).shape.ratio
                // The ring lies 10 pixels outside the picture on each side.
                assertEquals(ratio, (width - 20f) / (height - 20), 0.02f, keys)
            }
        }
    }

    @Test
    fun `the focus hides nothing of a progress bar`() = onScene(Driver()) { scene ->
        fun bars() = scene.draw().pixels().count { it == Colors.accent.toArgb() }
        val onFirstCard = bars()
        scene.driver.send(AppEvent.Touched("none", 0, Item("", null, "")))
        val without = bars()
        assertTrue(onFirstCard > without * 0.95 && without > 1_000, "$onFirstCard pixels with the focus, $without without")
    }

    @Test
    fun `a tap is seen for a moment, also if it changes nothing`() = onScene(Driver(isTv = false)) { scene ->
        val before = scene.draw().pixels()
        scene.touch(0.1f to 0.96f)
        assertTrue(List(4) { scene.frame().pixels() }.any { !it.contentEquals(before) })
        assertTrue(before.contentEquals(scene.draw().pixels()))
    }

    @Test
    fun `a screen and a dialog appear over several frames, and a dialog leaves so`() = onScene(Driver()) { scene ->
        for (keys in listOf("Menu", "Back", "Search")) {
            scene.draw()
            scene.driver.press(keys)
            assertTrue(List(8) { scene.frame().pixels().contentHashCode() }.distinct().size > 3, keys)
        }
    }

    @Test
    fun `a camera reads the link from the QR code`() = onScene(driver("login", true, Case.Full)) { scene ->
        val picture = scene.draw()
        assertEquals(code.link, QRCodeReader().decode(BinaryBitmap(HybridBinarizer(RGBLuminanceSource(picture.width, picture.height, picture.pixels())))).text)
    }

    @TestFactory
    fun `P2 - gestures in the player, at second 100`() = table<Pair<String, Scene.() -> Unit>>(
        "double tap on the right" to ("SeekTo(ms=110000)" to { repeat(2) { touch(0.9f to 0.3f) } }),
        "double tap on the left" to ("SeekTo(ms=90000)" to { repeat(2) { touch(0.1f to 0.3f) } }),
        "double tap in the middle" to ("SetPlaying(playing=false)" to { repeat(2) { touch(0.5f to 0.3f) } }),
        "slide to the right" to ("SeekTo(ms=15" to { touch(0.2f to 0.3f, 0.4f to 0.3f, 0.7f to 0.3f) }),
        "slide up on the left" to ("ChangeBrightness(by=0." to { touch(0.2f to 0.6f, 0.2f to 0.4f, 0.2f to 0.2f) }),
        "slide down on the right" to ("ChangeVolume(by=-0." to { touch(0.8f to 0.2f, 0.8f to 0.4f, 0.8f to 0.6f) }),
    ) { _, (effect, gesture) ->
        fun effects(locked: Boolean) = onScene(Driver(isTv = false).play(film(1), 100_000).send(PlayerEvent.Lock(locked))) { scene ->
            scene.draw()
            scene.gesture()
            scene.driver.effects
        }
        assertEquals(effect, effects(locked = false).first().toString().take(effect.length))
        assertEquals(emptyList<Effect>(), effects(locked = true))
    }

    @Test
    fun `a tap opens a card, and a swipe turns a photo`() {
        onScene(Driver(isTv = false)) { scene ->
            scene.draw()
            scene.touch(0.6f to 0.17f)
            assertEquals("Film 2", scene.driver.playback.file.label)
        }
        onScene(driver("photo", false, Case.Full)) { scene ->
            scene.draw()
            scene.touch(0.8f to 0.5f, 0.5f to 0.5f, 0.2f to 0.5f)
            assertEquals("4 of 9", scene.driver.state.page.text)
        }
    }
}
