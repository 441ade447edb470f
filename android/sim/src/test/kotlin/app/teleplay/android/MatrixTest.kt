package app.teleplay.android

import android.graphics.SurfaceTexture
import android.os.Handler
import android.view.Display
import android.view.Display.HdrCapabilities.HDR_TYPE_HDR10
import android.view.Surface
import androidx.media3.common.MediaItem
import androidx.media3.common.Player
import app.teleplay.core.api.FileType
import app.teleplay.core.api.LoginStep
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.Track
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.screen.ServerEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Event
import app.teleplay.core.testing.Demo
import app.teleplay.core.testing.ffmpeg
import app.teleplay.core.testing.srt
import kotlinx.coroutines.cancel
import kotlinx.coroutines.runBlocking
import org.junit.After
import org.junit.Assert.assertEquals
import org.junit.Assert.assertNull
import org.junit.Rule
import org.junit.Test
import org.junit.rules.TemporaryFolder
import org.junit.runner.RunWith
import org.robolectric.ParameterizedRobolectricTestRunner
import org.robolectric.RuntimeEnvironment
import org.robolectric.Shadows.shadowOf
import org.robolectric.annotation.Config
import org.robolectric.annotation.GraphicsMode
import org.robolectric.shadows.ShadowDisplay

/** Each kind of film in the whole app, with the real Media3 and a real node. `make soak` plays all kinds on both devices, and `-Dclips=REGEX` some. */
@RunWith(ParameterizedRobolectricTestRunner::class)
@GraphicsMode(GraphicsMode.Mode.NATIVE)
@Config(sdk = [35], application = TestApplication::class)
class MatrixTest(private val case: String) {
    private val clip = clips.single { it.file == case.substringAfter(' ') }
    private val isTelevision = case.startsWith("television")

    @get:Rule
    val directory = TemporaryFolder()

    @get:Rule
    val decoders = StandInDecoders(if (isTelevision) manyDecoders else fewDecoders)

    private val demo = Demo(ffmpeg = true)
    private val application = RuntimeEnvironment.getApplication().teleplay
    private val engine = application.engine
    private val player = engine.player
    private val state get() = application.app.state.value
    private val playback get() = checkNotNull(state.playback)
    private val file by lazy { clip.make(directory.root) }
    private val ownInterval by lazy { keyframeInterval(file) }

    @After
    fun close() = demo.use {
        application.scope.cancel()
        player.release()
    }

    private fun send(vararg events: Event) = events.forEach(application.app::send)

    private fun awaitReady(second: Int) = await("the film at $second s") {
        check(!playback.recovery.stopped) { "${playback.recovery.note} ${player.playerError?.stackTraceToString()}" }
        playback.takeIf { it.phase == Phase.Ready && player.playbackState == Player.STATE_READY }
    }.also { assertEquals("the clock", second * 1e3, it.positionMs.toDouble(), 100.0) }

    /** The node makes a keyframe every two seconds. */
    private fun assertLanded(second: Int, sample: ByteArray) {
        awaitReady(second)
        val shown = frameNumber(directory.root, checkNotNull(player.videoFormat), sample) / clip.framesPerSecond
        val interval = if (playback.ladder.step?.convertsPicture == true) 2.0 else ownInterval
        println("$case, ${playback.ladder.step?.kind}: for $second s the decoder begins at %.2f s, with keyframes every %.2f s".format(shown, interval))
        assertEquals("the first sample's second", second.toDouble(), shown, interval)
    }

    private fun playFrom(film: MediaFile, second: Int) {
        send(PlayerEvent.Play(film, second * 1_000L), PlayerEvent.SetPlaying(false))
        awaitReady(second)
        assertLanded(second, await("a sample") { decoders.samples.peek() })
    }

    private fun seekTo(second: Int) = assertLanded(second, decoders.firstSampleAfter(player) { send(PlayerEvent.SeekTo(second * 1_000L)) })

    private fun logIn(): MediaFile {
        if (isTelevision) shadowOf(ShadowDisplay.getDefaultDisplay()).setDisplayHdrCapabilities(Display.DEFAULT_DISPLAY, 1e3f, 1e2f, 0f, HDR_TYPE_HDR10)
        runBlocking {
            demo.sendFile("Clip.de.srt", (srt("Beside") + "\n2\n00:50:00,000 --> 00:50:01,000\nA line of a longer cut\n").toByteArray())
            demo.sendFile("Clip.${file.extension}", file.readBytes())
        }
        send(AppEvent.Visible(true), ServerEvent.Typed(demo.origin))
        val code = await("the code") { ((state.top.screen as? LoginScreen)?.step as? LoginStep.Waiting)?.code }
        runBlocking { demo.confirm(code) }
        return await("the film") { state.content(Query.Home)?.recent?.find { it.fileType == FileType.Video } }
    }

    /** A step that is given up may have fed its decoder too. Each load begins with a new timeline, after the old decoder has stopped. */
    private fun countOnlyTheLastLoad() = player.addListener(
        object : Player.Listener {
            override fun onMediaItemTransition(item: MediaItem?, reason: Int) {
                Handler(player.playbackLooper).post(decoders.samples::clear)
            }
        },
    )

    private fun changeSound(second: Int) {
        fun playing() = playback.ladder.version ?: player.audioFormat?.id
        val before = await("the first sound", ::playing)
        send(PlayerEvent.ChooseAudio(playback.audioTracks[1]))
        await("the second sound") { playing()?.takeIf { it != before && playback.audioTracks[1].selected } }
        awaitReady(second)
    }

    private fun showSubtitles(track: Track, text: String?) {
        send(PlayerEvent.ChooseSubtitle(track))
        await("the subtitles $text") { (engine.playerCues.value + engine.fetchedCues.value).singleOrNull()?.takeIf { it.text?.toString() == text } }
    }

    @Test
    fun `a film starts, resumes, seeks both ways, changes sound and subtitles, and ends`() {
        val film = logIn()
        player.setVideoSurface(Surface(SurfaceTexture(1)))
        countOnlyTheLastLoad()
        playFrom(film, 0)
        if (clip.subtitles != null || (clip == dolbyVision7 && isTelevision)) assertEquals("direct", playback.ladder.step?.kind)
        send(PlayerEvent.Stop)
        playFrom(film, 13)
        seekTo(19)
        seekTo(5)
        if (clip.soundTracks > 1) changeSound(5)
        if (clip.subtitles != null) {
            send(PlayerEvent.SetPlaying(clip.subtitles == "sup"))
            showSubtitles(playback.subtitleTracks.first(), insideLine.takeIf { clip.subtitles == "srt" })
            send(PlayerEvent.SetPlaying(false))
        }
        showSubtitles(playback.subtitleTracks.single { it.name.language == "de" }, "Beside")
        send(PlayerEvent.SeekTo((CLIP_SECONDS - 1) * 1_000L), PlayerEvent.SetPlaying(true))
        await("the end") {
            assertNull(state.playback?.recovery?.note)
            state.takeIf { it.playback == null }
        }
        await("the card of a watched film") { state.content(Query.Home)?.recent?.find { it.id == film.id && it.completed } }
    }

    companion object {
        private const val TYPICAL = "stick (second-seek-head|compressed-text|pgs)|television dolby-vision-7"

        @JvmStatic
        @ParameterizedRobolectricTestRunner.Parameters(name = "{0}")
        fun cases(): List<String> {
            val wanted = Regex(System.getProperty("clips") ?: if (System.getenv("TELEPLAY_SOAK") == null) TYPICAL else "")
            return clips.flatMap { listOf("stick ${it.file}", "television ${it.file}") }.filter(wanted::containsMatchIn)
        }
    }
}
