package app.teleplay.android

import android.content.Intent
import android.graphics.Bitmap
import android.graphics.Canvas
import android.graphics.Color
import android.graphics.SurfaceTexture
import android.net.Uri
import android.os.Looper
import android.view.Display
import android.view.Surface
import android.view.View
import androidx.media3.common.Player
import androidx.media3.ui.AspectRatioFrameLayout
import app.teleplay.core.api.LoginStep
import app.teleplay.core.api.Query
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.Zoom
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Event
import app.teleplay.core.store.Preferences
import app.teleplay.core.store.SubtitleStyle
import app.teleplay.core.testing.Demo
import app.teleplay.core.testing.ffmpeg
import kotlinx.coroutines.async
import kotlinx.coroutines.cancel
import kotlinx.coroutines.flow.first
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
import org.robolectric.annotation.Config
import org.robolectric.annotation.GraphicsMode
import org.robolectric.shadows.ShadowDisplayManager
import org.robolectric.shadows.ShadowDisplayManager.ModeBuilder.modeBuilder
import java.io.File
import java.time.Duration

/** A film on a television: the activity, its window and the media session, with the real ExoPlayer and the real program. */
@RunWith(RobolectricTestRunner::class)
@GraphicsMode(GraphicsMode.Mode.NATIVE)
@Config(sdk = [35], application = TestApplication::class, qualifiers = "w960dp-h540dp-land-television-xhdpi")
class FilmTest {
    @get:Rule
    val directory = TemporaryFolder()

    @get:Rule
    val decoders = StandInDecoders()

    private val demo = Demo(ffmpeg = true)
    private val application = RuntimeEnvironment.getApplication().teleplay
    private val player = application.engine.player
    private val state get() = application.app.state.value
    private val link = Intent(Intent.ACTION_VIEW, Uri.parse("teleplay://server?address=${demo.origin}"))
    private val controller = Robolectric.buildActivity(MainActivity::class.java, link)
    private val window get() = controller.get().window

    @After
    fun close() = demo.use {
        controller.close()
        idle() // Compose draws nothing in the next test if it still waits for a frame of this one
        application.scope.cancel()
        player.release()
    }

    private fun idle() = repeat(20) { shadowOf(Looper.getMainLooper()).idleFor(Duration.ofMillis(50)) }

    private fun send(vararg events: Event) = events.forEach(application.app::send)

    private fun awaitReady(atMs: Long) = await("the film at $atMs ms") {
        state.playback?.takeIf { it.phase == Phase.Ready && player.playbackState == Player.STATE_READY && player.currentPosition == atMs }
    }

    /** Draws the window, and returns the line of each pixel that has the subtitles' colour. */
    private fun subtitleLines(name: String): List<Int> {
        idle()
        val view = window.decorView
        val bitmap = Bitmap.createBitmap(view.width, view.height, Bitmap.Config.ARGB_8888).also { view.draw(Canvas(it)) }
        File("target/screens").apply { mkdirs() }.resolve("tv-$name.png").outputStream().use { bitmap.compress(Bitmap.CompressFormat.PNG, 100, it) }
        val pixels = IntArray(view.width * view.height).also { bitmap.getPixels(it, 0, view.width, 0, 0, view.width, view.height) }
        return pixels.indices.filter { pixels[it] == Color.YELLOW }.map { it / view.width }
    }

    @Test
    fun `a film waits for its refresh rate, shows subtitles above the controls and previews, zooms, and has no decoder while it is hidden`() {
        File(directory.root, "forced.srt").writeText("1\n00:00:00,000 --> 00:00:19,000\nThe ferry leaves at nine.\nWe will not be on it.\n")
        val inputs = "-f lavfi -i testsrc=size=160x90:rate=25:duration=20 -f lavfi -i sine=duration=20 -i forced.srt"
        val codecs = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 50 -c:a aac -c:s srt -disposition:s forced"
        val bytes = ffmpeg(directory.root, "film.mkv", "$inputs $codecs -metadata:s:a language=eng -metadata:s:s language=eng").readBytes()
        runBlocking { demo.sendFile("Ferry.mkv", bytes, "video", seconds = 20) }
        val modes = listOf(60f, 50f).mapIndexed { id, rate -> modeBuilder(id).setWidth(1920).setHeight(1080).setRefreshRate(rate).build() }
        ShadowDisplayManager.setSupportedModes(Display.DEFAULT_DISPLAY, *modes.toTypedArray())
        controller.setup()
        val code = await("the code") { ((state.top.screen as? LoginScreen)?.step as? LoginStep.Waiting)?.code }
        runBlocking { demo.confirm(code) }
        val film = await("the film") { state.content(Query.Home)?.recent?.find { it.fileName == "Ferry.mkv" } }

        val loadedEarly = application.scope.async {
            application.app.state.first { it.playback?.loadAt != null }
            send(PlayerEvent.DisplayChanged(50f, listOf(60f, 50f))) // Robolectric's screen does not switch
            player.mediaItemCount
        }
        send(AppEvent.SetPreferences(Preferences(matchFrameRate = true, subtitleStyle = SubtitleStyle.Yellow)))
        send(PlayerEvent.Play(film, 1_000), PlayerEvent.SetPlaying(false))
        await("the wait for the screen") { loadedEarly.takeIf { it.isCompleted && window.attributes.preferredDisplayModeId == 1 } }
        assertEquals(0, runBlocking { loadedEarly.await() })
        idle()
        player.setVideoSurface(Surface(SurfaceTexture(1)))
        awaitReady(1_000)

        await("the subtitle") { application.engine.fetchedCues.value.firstOrNull() }
        await("the cached part") { state.playback?.cached?.find { it == 0f..1f } }
        val raised = subtitleLines("paused")
        send(PlayerEvent.ShowControls(false))
        val alone = subtitleLines("subtitles")
        assertTrue("${alone.size} pixels down to line ${alone.lastOrNull()}", alone.size > 3_000 && alone.last() > 950)
        assertEquals("nothing covers or darkens the subtitles", alone.size.toDouble(), raised.size.toDouble(), alone.size * 0.02)
        assertTrue("the controls begin at line 860, and the subtitles end at ${raised.last()}", raised.last() < 860)

        send(PlayerEvent.SetZoom(Zoom.Fill))
        var moves = 0 // a busy node may miss one preview
        await("a preview") { state.playback?.preview.also { if (it == null) send(PlayerEvent.Scrub(6_000 + moves++ % 5 * 2_000L)) } }
        subtitleLines("preview")
        val frame = window.decorView.findViewById<View>(R.id.exo_content_frame) as AspectRatioFrameLayout
        assertEquals(AspectRatioFrameLayout.RESIZE_MODE_ZOOM, frame.resizeMode)
        send(PlayerEvent.SeekTo(12_000))
        awaitReady(12_000)

        val service = Robolectric.buildService(PlaybackService::class.java).create()
        val remoteControl = service.get().sessions.single().player
        await("the decoder") { player.videoDecoderCounters?.takeIf { it.decoderInitCount > it.decoderReleaseCount } }.let { counters ->
            controller.pause().stop()
            await("the end of the decoder") { counters.apply { ensureUpdated() }.takeIf { it.decoderInitCount == it.decoderReleaseCount } }
        }
        await("the end of the session") { service.get().sessions.takeIf { it.isEmpty() } }
        remoteControl.play()
        idle()
        assertEquals(false to Player.STATE_IDLE, state.playback?.playing to player.playbackState)

        controller.restart().resume()
        assertEquals(false to 1, awaitReady(12_000).playing to service.get().sessions.size)
        service.destroy()
    }
}
