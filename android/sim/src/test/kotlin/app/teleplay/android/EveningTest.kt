package app.teleplay.android

import android.content.Intent
import android.graphics.Bitmap
import android.graphics.Canvas
import android.graphics.Color
import android.graphics.SurfaceTexture
import android.net.Uri
import android.os.Looper
import android.view.KeyEvent
import android.view.Surface
import androidx.media3.common.Player
import app.teleplay.core.api.LoginStep
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.api.Skippable
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.screen.WorkScreen
import app.teleplay.core.screen.titles
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Event
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.Preferences
import app.teleplay.core.store.SubtitleStyle
import app.teleplay.core.testing.Demo
import app.teleplay.core.testing.ffmpeg
import app.teleplay.core.testing.landscape
import kotlinx.coroutines.cancel
import kotlinx.coroutines.runBlocking
import org.junit.After
import org.junit.Assert.assertEquals
import org.junit.Assert.assertTrue
import org.junit.Rule
import org.junit.Test
import org.junit.rules.TemporaryFolder
import org.junit.runner.RunWith
import org.robolectric.Robolectric
import org.robolectric.RobolectricTestRunner
import org.robolectric.RuntimeEnvironment
import org.robolectric.Shadows.shadowOf
import org.robolectric.android.controller.ActivityController
import org.robolectric.annotation.Config
import org.robolectric.annotation.GraphicsMode
import java.io.File
import java.time.Duration

/** A series and a book on a television, with the real ExoPlayer and the real program. */
@RunWith(RobolectricTestRunner::class)
@GraphicsMode(GraphicsMode.Mode.NATIVE)
@Config(sdk = [35], application = TestApplication::class, qualifiers = "w960dp-h540dp-land-television-xhdpi")
class EveningTest {
    @get:Rule
    val directory = TemporaryFolder()

    @get:Rule
    val decoders = StandInDecoders()

    private val application = RuntimeEnvironment.getApplication().teleplay
    private val player = application.engine.player
    private val state get() = application.app.state.value
    private var demo: Demo? = null
    private var controller: ActivityController<MainActivity>? = null
    private val activity get() = checkNotNull(controller).get()

    @After
    fun close() = demo.use {
        controller?.close()
        idle()
        application.scope.cancel()
        player.release()
    }

    private fun idle() = repeat(20) { shadowOf(Looper.getMainLooper()).idleFor(Duration.ofMillis(50)) }

    private fun send(vararg events: Event) = events.forEach(application.app::send)

    private fun write(name: String, text: String) = File(directory.root, name).writeText(text)

    private fun writeChapters() {
        val chapters = listOf(Triple(0, 4, "Arrival"), Triple(4, 25, "Intro"), Triple(25, 70, "The storm"), Triple(70, 90, "Credits"))
        val sections = chapters.map { (start, end, title) -> "[CHAPTER]\nTIMEBASE=1/1\nSTART=$start\nEND=$end\ntitle=$title\n" }
        write("chapters.txt", ";FFMETADATA1\n" + sections.joinToString(""))
    }

    private fun logIn(ffmpeg: Boolean) {
        val server = Demo(library = File(directory.root, "library").path, ffmpeg = ffmpeg).also { demo = it }
        val link = Intent(Intent.ACTION_VIEW, Uri.parse("teleplay://server?address=${server.origin}"))
        controller = Robolectric.buildActivity(MainActivity::class.java, link).setup()
        val code = await("the code") { ((state.top.screen as? LoginScreen)?.step as? LoginStep.Waiting)?.code }
        runBlocking { server.confirm(code) }
    }

    private fun awaitReady(atMs: Long) = await("the file at $atMs ms") {
        state.playback?.takeIf { it.phase == Phase.Ready && player.playbackState == Player.STATE_READY && player.currentPosition == atMs }
    }

    private fun openPaused(file: MediaFile, atMs: Long) {
        send(PlayerEvent.Play(file, atMs), PlayerEvent.SetPlaying(false), PlayerEvent.ShowControls(false))
        idle()
        player.setVideoSurface(Surface(SurfaceTexture(1)))
        awaitReady(atMs)
    }

    private fun pressOkOn(title: String) {
        await("the button $title") { state.focusedItem?.takeIf { it.title == title } }
        listOf(KeyEvent.ACTION_DOWN, KeyEvent.ACTION_UP).forEach { activity.dispatchKeyEvent(KeyEvent(it, KeyEvent.KEYCODE_DPAD_CENTER)) }
    }

    /** Returns the last line of the screen that has the subtitles' colour. */
    private fun bottomOfSubtitles(name: String): Int {
        await("the subtitle") { application.engine.run { playerCues.value + fetchedCues.value }.firstOrNull() }
        idle()
        val view = activity.window.decorView
        val bitmap = Bitmap.createBitmap(view.width, view.height, Bitmap.Config.ARGB_8888).also { view.draw(Canvas(it)) }
        File("target/screens").apply { mkdirs() }.resolve("tv-$name.png").outputStream().use { bitmap.compress(Bitmap.CompressFormat.PNG, 100, it) }
        val pixels = IntArray(view.width * view.height).also { bitmap.getPixels(it, 0, view.width, 0, 0, view.width, view.height) }
        return pixels.lastIndexOf(Color.YELLOW) / view.width
    }

    @Test
    fun `OK skips to the end of the intro, also in a converted episode, and leads from the credits to the next episode`() {
        directory.newFolder("library", "Harbour")
        writeChapters()
        write("default.srt", "1\n00:00:06,000 --> 00:00:09,000\nThe ferry leaves at nine.\n\n2\n00:00:24,500 --> 00:00:29,000\nWe will not be on it.\n")
        write("library/Harbour/Harbour.S01E01.nfo", "<episodedetails><title>The Ferry</title></episodedetails>")
        val inputs = "-f lavfi -i testsrc=size=160x90:rate=5:duration=90 -f lavfi -i anullsrc=r=48000:cl=mono:d=90 -i default.srt -i chapters.txt"
        val tracks = "-c:s srt -disposition:s default -metadata:s:a language=jpn -metadata:s:s language=eng"
        ffmpeg(directory.root, "library/Harbour/Harbour.S01E01.mkv", "$inputs -c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 10 -c:a aac $tracks")
        ffmpeg(directory.root, "library/Harbour/Harbour.S01E02.mkv", "-i library/Harbour/Harbour.S01E01.mkv -c copy -c:a ac3")
        ffmpeg(directory.root, "library/Harbour/Harbour.S01E01.fr.ac3", "-f lavfi -i anullsrc=r=48000:cl=mono:d=90")
        logIn(ffmpeg = true)
        send(AppEvent.SetPreferences(Preferences(subtitleStyle = SubtitleStyle.Yellow)))
        val series = await("the series") { state.content(Query.Home)?.works?.find { it.episodes == 2 } }
        send(AppEvent.Open(WorkScreen(series)))
        fun episodes() = state.content(Query.Details(series.id))?.works?.single()?.mainFiles
        val (first, second) = await("the title from the NFO file") { episodes()?.takeIf { it.first().work?.label == "The Ferry" } }

        for ((episode, version) in listOf(second to "copy-stereo0", checkNotNull(series.play) to null)) {
            openPaused(episode, 7_000)
            assertEquals(Skippable(Skippable.INTRO, 4.0, 25.0), state.playback?.skipping?.fromServer?.first())
            bottomOfSubtitles("skip-intro").let { assertTrue("the subtitles end at line $it, and must be above the button", it in 700..890) }
            pressOkOn("Skip intro")
            assertEquals(version, awaitReady(25_000).ladder.version)
            bottomOfSubtitles("after-intro").let { assertTrue("the subtitles end at line $it, and must keep a margin", it in 950..1_026) }
        }
        await("the title") { state.playback?.titles?.takeIf { it == ("Harbour" to "S1 E1 · The Ferry · The storm") } }

        send(PlayerEvent.ChooseAudio(checkNotNull(state.playback).audioTracks.single { it.name.language == "fr" }))
        await("the converted sound") { state.playback?.ladder?.version }
        assertEquals("fr", awaitReady(25_000).audioTracks.single { it.selected }.name.language)

        send(AppEvent.Run(ServerEffect.ChangeSettings(autoplay = false, skipIntros = true)), PlayerEvent.SeekTo(71_000))
        await("the settings") { state.history.settings?.takeIf { it.skipIntros && !it.autoplay } }
        awaitReady(71_000)
        pressOkOn("Next episode")
        await("the next episode") { state.playback?.takeIf { it.file.id == second.id } }
        send(PlayerEvent.Stop)
        await("the mark") { episodes()?.find { it.id == first.id && it.completed } }
    }

    @Test
    fun `a book has its chapters, and its cover on the lock screen`() {
        File(directory.newFolder("library", "Audiobooks", "Road"), "cover.jpg").writeBytes(landscape(3))
        writeChapters()
        val tags = "-metadata album=Road -metadata genre=Audiobook"
        ffmpeg(directory.root, "library/Audiobooks/Road/Road.m4b", "-f lavfi -i anullsrc=r=22050:cl=mono:d=90 -i chapters.txt -c:a aac $tags")
        logIn(ffmpeg = false)
        val file = await("the book") { state.content(Query.Home)?.works?.find { it.book }?.play?.takeIf { it.isInBook && it.work?.coverUrl != null } }
        openPaused(file, 7_000)
        val service = Robolectric.buildService(PlaybackService::class.java).create()
        val lockScreen = service.get().sessions.single().player
        await("the cover") { lockScreen.mediaMetadata.artworkData }
        await("the chapters") { state.playback?.serverChapters?.takeIf { it.size == 4 } }
        assertEquals("the cover does not restart the book", 7_000, player.currentPosition)
        lockScreen.seekToNext()
        awaitReady(25_000)
        service.destroy()
    }
}
