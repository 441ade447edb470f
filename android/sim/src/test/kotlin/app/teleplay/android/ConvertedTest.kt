package app.teleplay.android

import android.graphics.SurfaceTexture
import android.view.Surface
import androidx.media3.common.Player
import app.teleplay.core.api.Library
import app.teleplay.core.api.LoginStep
import app.teleplay.core.api.Query
import app.teleplay.core.api.json
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.screen.ServerEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.testing.Demo
import app.teleplay.core.testing.ffmpeg
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.async
import kotlinx.coroutines.cancel
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.runBlocking
import kotlinx.serialization.json.intOrNull
import kotlinx.serialization.json.jsonObject
import kotlinx.serialization.json.jsonPrimitive
import org.junit.After
import org.junit.Assert.assertEquals
import org.junit.Assert.assertFalse
import org.junit.Assert.assertTrue
import org.junit.Rule
import org.junit.Test
import org.junit.rules.TemporaryFolder
import org.junit.runner.RunWith
import org.robolectric.RobolectricTestRunner
import org.robolectric.RuntimeEnvironment
import org.robolectric.annotation.Config
import java.io.File
import java.util.concurrent.ConcurrentLinkedQueue

/** Core, the real ExoPlayer and the real program with its ffmpeg, on a device that has no decoder for DTS. Fire OS 7 is API 28. */
@RunWith(RobolectricTestRunner::class)
@Config(sdk = [28, 35], application = TestApplication::class)
class ConvertedTest {
    @get:Rule
    val directory = TemporaryFolder()

    @get:Rule
    val decoders = StandInDecoders()

    private val demo = Demo(ffmpeg = true)
    private val application = RuntimeEnvironment.getApplication().teleplay
    private val app = application.app
    private val player = application.engine.player
    private val state get() = app.state.value

    @After
    fun close() = demo.use {
        application.scope.cancel()
        player.release()
    }

    private fun keyframeAt(second: Int) = fingerprint(ffmpeg(directory.root, "$second.h264", "-ss $second.5 -i film.mkv -c:v copy -frames:v 1").readBytes())

    private fun awaitFrame(second: Int) = keyframeAt(second).let { frame -> await("the frame at $second s") { decoders.frames.find { it == frame } } }

    private fun awaitReady(atMs: Long) = await("the film at $atMs ms") {
        check(state.playback?.recovery?.stopped != true) { "${state.playback?.recovery?.note} ${player.playerError?.stackTraceToString()}" }
        state.playback?.takeIf { it.phase == Phase.Ready && it.positionMs == atMs && player.playbackState == Player.STATE_READY }
    }

    /** The server offers no `start_at` for a short film. */
    private suspend fun Library.position(id: Int) =
        json.parseToJsonElement(bytes("/api/files/$id").decodeToString()).jsonObject["last_pos"]?.jsonPrimitive?.intOrNull ?: 0

    @Test
    fun `a film with DTS plays converted from a later second, with its main track and its forced subtitles, seeks, and reports its position`() {
        File(directory.root, "forced.srt").writeText("1\n00:01:00,500 --> 00:01:01,500\n<i>Bonjour</i>\n")
        val inputs = "-f lavfi -i testsrc=size=160x90:rate=5:duration=90,noise=alls=30:allf=t -f lavfi -i anoisesrc=d=90:r=48000:a=0.1:seed=1 -i forced.srt"
        val codecs = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 10 -c:a:0 dca -b:a:0 400k -strict -2 -c:a:1 aac -ar:a:1 22050 -c:s srt"
        val tracks = "-map 0 -map 1 -map 1 -map 2 -metadata:s:a language=eng -metadata:s:a:1 title=Commentary -metadata:s:s language=eng -disposition:s forced"
        val bytes = ffmpeg(directory.root, "film.mkv", "$inputs $codecs $tracks").readBytes()
        runBlocking { demo.sendFile("Disc.mkv", bytes, "video", seconds = 90) }
        listOf(AppEvent.Visible(true), ServerEvent.Typed(demo.origin)).forEach(app::send)
        val code = await("the code") { ((state.top.screen as? LoginScreen)?.step as? LoginStep.Waiting)?.code }
        runBlocking { demo.confirm(code) }
        val film = await("the film") { state.content(Query.Home)?.recent?.find { it.fileName == "Disc.mkv" } }
        player.setVideoSurface(Surface(SurfaceTexture(1)))

        listOf(PlayerEvent.Play(film, 61_000), PlayerEvent.SetPlaying(false)).forEach(app::send)
        val playback = awaitReady(61_000)
        assertEquals("copy-stereo0", playback.ladder.version)
        assertTrue("H.264 of level 4 ends at 1080p", "max-1080" in application.engine.decoders().can(passthrough = true))
        assertEquals(listOf("DTS" to true, "AAC" to false), playback.audioTracks.map { it.format to it.selected })
        assertEquals("the commentary has 22,050 Hz", 48_000, player.audioFormat?.sampleRate)
        assertEquals(90_000.0, player.duration.toDouble(), 100.0)
        assertEquals("the decoder begins with the keyframe before the position", keyframeAt(60), decoders.frames.first())
        assertEquals("Bonjour", await("the subtitle") { application.engine.fetchedCues.value.firstOrNull() }.text.toString())

        val shownUs = ConcurrentLinkedQueue<Long>()
        player.setVideoFrameMetadataListener { timeUs, _, _, _ -> shownUs += timeUs }
        app.send(PlayerEvent.SeekTo(21_000))
        awaitReady(21_000)
        awaitFrame(20)
        assertEquals(21e6, await("the picture after the seek") { shownUs.find { it < 60e6 } }.toDouble(), 50e3)
        assertFalse("the film's beginning was not needed", keyframeAt(0) in decoders.frames)
        await("the end of the subtitle") { application.engine.fetchedCues.value.takeIf { it.isEmpty() } }

        val otherDevice = runBlocking { Library(demo.logIn()) }
        val stored = application.scope.async(Dispatchers.IO) { otherDevice.changes().map { otherDevice.position(film.id) }.first { it > 21 } }
        app.send(PlayerEvent.SeekTo(45_000))
        awaitReady(45_000)
        awaitFrame(44)
        await("the position on the server") { stored.takeIf { it.isCompleted } }
        assertEquals(45_000L to 45, player.currentPosition to runBlocking { stored.await() })

        app.send(PlayerEvent.SeekTo(85_000))
        awaitReady(85_000)
        app.send(PlayerEvent.SetPlaying(true))
        await("the end of the film") { state.takeIf { it.playback == null } }
        await("the card of a watched film") { state.content(Query.Home)?.recent?.find { it.id == film.id && it.completed } }
    }
}
