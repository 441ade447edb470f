package app.teleplay.android

import android.graphics.SurfaceTexture
import android.view.Surface
import androidx.media3.common.C
import androidx.media3.common.MimeTypes
import app.teleplay.core.api.Library
import app.teleplay.core.api.Subtitle
import app.teleplay.core.player.EngineCommand
import app.teleplay.core.player.Load
import app.teleplay.core.player.Media
import app.teleplay.core.stream.ByteSource
import app.teleplay.core.stream.FileSource
import app.teleplay.core.stream.NetworkSource
import app.teleplay.core.stream.bytesPerSecond
import app.teleplay.core.testing.Demo
import app.teleplay.core.testing.ShapedLine
import app.teleplay.core.testing.checkRatio
import app.teleplay.core.testing.ffmpeg
import app.teleplay.core.testing.film
import app.teleplay.core.testing.find
import app.teleplay.core.testing.realClock
import app.teleplay.core.testing.remoteFile
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.MainScope
import kotlinx.coroutines.cancel
import kotlinx.coroutines.plus
import kotlinx.coroutines.runBlocking
import org.junit.After
import org.junit.Assert.assertEquals
import org.junit.Assert.assertTrue
import org.junit.Rule
import org.junit.Test
import org.junit.experimental.categories.Category
import org.junit.rules.TemporaryFolder
import org.junit.runner.RunWith
import org.robolectric.RobolectricTestRunner
import org.robolectric.RuntimeEnvironment
import org.robolectric.annotation.Config
import org.robolectric.annotation.GraphicsMode
import java.io.File
import java.lang.management.ManagementFactory
import java.util.concurrent.atomic.AtomicLong

/** Marks what measures. It runs with `-Dbench`. */
interface Bench

/** What the real ExoPlayer asks for and decodes while it loads a film. */
@RunWith(RobolectricTestRunner::class)
@GraphicsMode(GraphicsMode.Mode.NATIVE)
@Config(sdk = [35], application = TestApplication::class)
class LoadingTest {
    @get:Rule
    val directory = TemporaryFolder()

    @get:Rule
    val decoders = StandInDecoders(fewDecoders + MimeTypes.VIDEO_H265 + MimeTypes.VIDEO_DOLBY_VISION)

    private val scope = MainScope()
    private val engine = Media3Engine(RuntimeEnvironment.getApplication(), isTv = true, scope) {}
    private val player = engine.player

    @After
    fun release() {
        scope.cancel()
        player.release()
    }

    private fun load(dolbyVision: Boolean = true, source: () -> ByteSource) {
        val media = object : Media {
            override fun open() = source()

            override fun open(subtitle: Subtitle) = error("the film has no subtitle files")

            override fun open(version: String, startMs: Long, durationMs: Long) = error("the film plays directly")

            override suspend fun subtitles(track: Int, fromMs: Long) = error("no text was chosen")
        }
        player.setVideoSurface(Surface(SurfaceTexture(1)))
        engine.load(Load(film(1), emptyList(), 0, playing = false, speed = 1f, software = false, passthrough = true, dolbyVision = dolbyVision), media)
        awaitFullBuffer()
    }

    private fun awaitFullBuffer() = await("a full buffer") { player.takeIf { it.totalBufferedDuration > 0 && !it.isLoading } }

    @Test
    fun `a seek in a cached film makes one request to the node, and none to Telegram`() = Demo().use { demo ->
        val inputs = "-f lavfi -i testsrc=size=160x90:rate=1:duration=1200,noise=alls=30:allf=t -f lavfi -i anullsrc=r=8000:cl=mono:d=1200"
        val mp4 = ffmpeg(directory.root, "film.mp4", "$inputs -c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 5 -b:v 40k -c:a aac")
        val library = runBlocking { Library(demo.logIn()) }
        for (file in listOf(mp4, ffmpeg(directory.root, "film.mkv", "-i film.mp4 -c copy"))) {
            val cached = runBlocking {
                demo.sendFile(file.name, file.readBytes(), "video", seconds = 1_200)
                library.find(file.name).also { library.bytes("/api/stream/${it.id}") }
            }
            ShapedLine(demo.origin, bytesPerSecond = Int.MAX_VALUE).use { line ->
                val remote = remoteFile(cached, listOf(line.origin)) {
                    line.requests.incrementAndGet()
                    library.ticket(cached.id, "play").copy(urls = listOf(line.origin))
                }
                load { NetworkSource(remote, cached.fileSize, bytesPerSecond(cached), scope + Dispatchers.IO, realClock) }
                for (ms in listOf(700_000L, 100_000L)) {
                    val reads = runBlocking { demo.telegramReads() }
                    assertTrue("filling the cache was counted", reads > 0)
                    line.requests.set(0)
                    decoders.firstSampleAfter(player) { engine.run(EngineCommand.SeekTo(ms)) }
                    assertEquals("${file.name} at $ms ms", 1 to reads, line.requests.get() to runBlocking { demo.telegramReads() })
                    awaitFullBuffer()
                }
            }
        }
    }

    @Test
    fun `a device that decodes profile 7 gets Dolby Vision, unless that is switched off`() {
        val file = dolbyVision7.make(directory.root)
        val types = listOf(true, false).map {
            load(dolbyVision = it) { FileSource(file) }
            player.currentTracks.groups.single { it.type == C.TRACK_TYPE_VIDEO }.getTrackFormat(0).sampleMimeType
        }
        assertEquals(listOf(MimeTypes.VIDEO_DOLBY_VISION, MimeTypes.VIDEO_H265), types)
    }

    private fun withBluRaySubtitles(tracks: Int, seconds: Int, kilobits: Int = 100): File {
        File(directory.root, "lines.sup").writeBytes(bluRaySubtitles(seconds))
        val inputs = "-f lavfi -i testsrc=size=160x90:rate=24:duration=$seconds -f lavfi -i anoisesrc=d=$seconds:seed=1 -i lines.sup"
        val codecs = "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -vf noise=alls=30:allf=t -b:v ${kilobits}k -c:a aac -c:s copy"
        return ffmpeg(directory.root, "$tracks-$kilobits.mkv", "$inputs -map 0 -map 1${" -map 2".repeat(tracks)} $codecs")
    }

    @Test
    fun `loading leaves the subtitles of a Blu-ray undecoded`() {
        val file = withBluRaySubtitles(tracks = 2, seconds = 3)
        load { FileSource(file) }
        assertEquals(2, player.currentTracks.groups.count { it.isSupported && it.getTrackFormat(0).sampleMimeType == MimeTypes.APPLICATION_PGS })
    }

    /** The CPU time of the loading thread, which opens and closes the source. */
    private fun loadingTime(file: File): Long {
        val (threads, nanos) = ManagementFactory.getThreadMXBean() to AtomicLong()
        load {
            val source = FileSource(file)
            val openedAt = threads.currentThreadCpuTime
            object : ByteSource by source {
                override fun close() = source.close().also { nanos.addAndGet(threads.currentThreadCpuTime - openedAt) }
            }
        }
        return nanos.get()
    }

    private fun twentyToOne(kilobits: Int): Double {
        val (one, twenty) = listOf(1, 20).map { withBluRaySubtitles(it, seconds = 60, kilobits) }
        return List(31) { loadingTime(twenty).toDouble() / loadingTime(one) }.drop(10).sorted()[10]
    }

    /** In the tiny film the subtitles are a large part of the file, which the player must read. So it has no limit. */
    @Test
    @Category(Bench::class)
    fun `twenty subtitle tracks of a Blu-ray cost little more than one`() {
        println("measured: the CPU time of loading 20 PGS tracks at 100 kbit/s, compared with one: %.2f times".format(twentyToOne(100)))
        checkRatio("the CPU time of loading 20 PGS tracks at 2 Mbit/s, compared with one", twentyToOne(2_000), 0.0..1.5)
    }
}
