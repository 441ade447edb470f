package app.teleplay.android

import androidx.media3.common.PlaybackException
import androidx.media3.common.Player
import androidx.media3.exoplayer.ExoPlaybackException
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Subtitle
import app.teleplay.core.api.rawSubtitleOf
import app.teleplay.core.player.Chapter
import app.teleplay.core.player.EngineCommand
import app.teleplay.core.player.Failure
import app.teleplay.core.player.Load
import app.teleplay.core.player.Media
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.Tracks
import app.teleplay.core.player.toFailure
import app.teleplay.core.state.Event
import app.teleplay.core.stream.ByteSource
import app.teleplay.core.stream.ConvertedFilm
import app.teleplay.core.stream.ConvertedSource
import app.teleplay.core.stream.FileSource
import app.teleplay.core.stream.MemorySource
import app.teleplay.core.testing.FakeNode
import app.teleplay.core.testing.convertedFilm
import app.teleplay.core.testing.ffmpeg
import app.teleplay.core.testing.film
import app.teleplay.core.testing.find
import app.teleplay.core.testing.parameter
import app.teleplay.core.testing.sendStream
import app.teleplay.core.testing.song
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.MainScope
import kotlinx.coroutines.cancel
import kotlinx.coroutines.plus
import org.junit.After
import org.junit.Assert.assertEquals
import org.junit.Rule
import org.junit.Test
import org.junit.rules.TemporaryFolder
import org.junit.runner.RunWith
import org.robolectric.RobolectricTestRunner
import org.robolectric.RuntimeEnvironment
import org.robolectric.annotation.Config
import java.io.File
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.atomic.AtomicBoolean

/** The real ExoPlayer behind the engine. */
@RunWith(RobolectricTestRunner::class)
@Config(sdk = [35], application = TestApplication::class)
class EngineTest {
    @get:Rule
    val directory = TemporaryFolder()

    private val scope = MainScope()
    private val events = ArrayList<Event>()
    private val engine = Media3Engine(RuntimeEnvironment.getApplication(), isTv = false, scope, events::add)

    @After
    fun release() {
        scope.cancel()
        engine.player.release()
    }

    private fun load(subtitles: String? = null, source: () -> ByteSource) = load(subtitles, null, source)

    private fun load(subtitles: String?, converted: ConvertedFilm?, source: () -> ByteSource) {
        val beside = listOfNotNull(subtitles?.let { rawSubtitleOf(film(1), MediaFile(2, "Film 1.fr.srt", 1)) })
        val media = media(subtitles, converted, source)
        events.clear()
        val load = Load(film(1), beside, startMs = 1_000, playing = false, speed = 1f, software = false, passthrough = true)
        engine.load(if (converted == null) load else load.copy(startMs = 101_000, version = "copy-stereo0", durationMs = 120_000), media)
    }

    private fun media(subtitles: String? = null, converted: ConvertedFilm? = null, source: () -> ByteSource) = object : Media {
        override fun open() = source()

        override fun open(version: String, startMs: Long, durationMs: Long) =
            ConvertedSource(checkNotNull(converted), version, startMs, durationMs, scope + Dispatchers.IO)

        override suspend fun subtitles(track: Int, fromMs: Long) = error("no track was chosen")

        override fun open(subtitle: Subtitle) = MemorySource { subtitles.orEmpty().encodeToByteArray() }
    }

    private fun tracks(
        condition: (Tracks) -> Boolean = {
            true
        },
    ) = await("tracks") { events.filterIsInstance<PlayerEvent.TracksFound>().lastOrNull()?.tracks?.takeIf(condition) }

    private fun failure() = await("a failure") { events.filterIsInstance<PlayerEvent.Failed>().firstOrNull()?.failure }

    @Test
    fun `a Matroska file has its tracks and chapters, delays subtitles, and plays to its end`() {
        File(directory.root, "chapters").writeText(
            ";FFMETADATA1\n" +
                listOf("Intro" to 0, "Story" to 2).joinToString("") { (title, at) -> "[CHAPTER]\nTIMEBASE=1/1\nSTART=$at\nEND=${at + 2}\ntitle=$title\n" },
        )
        val languages = "-metadata:s:a:0 language=eng -metadata:s:a:1 language=ger"
        val file = ffmpeg(directory.root, "film.mkv", "-f lavfi -i sine=duration=4 -i chapters -map 0 -map 0 -map_chapters 1 -c:a pcm_s16le $languages")
        load("1\n00:00:01,500 --> 00:00:02,000\nBonjour\n") { FileSource(file) }
        val found = tracks()
        assertEquals(listOf("en", "de", "fr"), (found.audio + found.subtitles).map { it.name.language })
        assertEquals(listOf(Chapter(0, "Intro"), Chapter(2_000, "Story")), found.chapters)

        listOf(found.audio[1], found.subtitles[0]).forEach { engine.run(EngineCommand.SelectTrack(it.id.orEmpty())) }
        tracks { it.audio[1].selected && it.subtitles[0].selected }
        assertEquals(emptyList<Any>(), engine.player.currentCues.cues)
        engine.run(EngineCommand.DelaySubtitles(-700))
        assertEquals("Bonjour", await("the subtitle of 1.7 s at 1.0 s") { engine.player.currentCues.cues.firstOrNull() }.text.toString())

        engine.run(EngineCommand.SetPlaying(true))
        val end = await("the end") { events.filterIsInstance<PlayerEvent.Status>().find { it.phase == Phase.Ended } }
        assertEquals(4_000.0, end.durationMs.toDouble(), 50.0)
    }

    @Test
    fun `a picture and a sound without a decoder are named`() {
        val file =
            ffmpeg(
                directory.root,
                "film.mkv",
                "-f lavfi -i color=size=64x64:duration=2 -f lavfi -i sine=duration=2:sample_rate=48000 -c:v libx264 -c:a ac3 -ac 6 -disposition:a default",
            )
        load { FileSource(file) }
        val found = tracks()
        assertEquals("H.264", found.undecodablePicture)
        assertEquals(Triple("Dolby Digital 5.1", false, true), found.audio.single().run { Triple(format, supported, isDefault) })
    }

    @Test
    fun `an MP4 film states its frame rate before it plays`() {
        val file = ffmpeg(directory.root, "film.mp4", "-f lavfi -i color=size=64x64:duration=2:rate=24000/1001 -c:v libx264 -preset ultrafast")
        load { FileSource(file) }
        assertEquals(23.976f, await("the rate") { events.filterIsInstance<PlayerEvent.FrameRateFound>().firstOrNull() }.rate)
    }

    @Test
    fun `a converted stream is in film time, is kept for a seek inside the buffer, and is played to its end before its break counts`() {
        val bytes = ffmpeg(
            directory.root,
            "stream.mp4",
            "-f lavfi -i sine=duration=20 -c:a pcm_s16le -f mov -frag_duration 1000000 -movflags empty_moov+default_base_moof",
        ).readBytes()
        val starts = CopyOnWriteArrayList<String>()
        FakeNode(ByteArray(0)).use { node ->
            node.respond = {
                starts += it.parameter("start")
                it.sendStream(it.parameter("start").toDouble().toInt() / 20 * 20, bytes, breaks = it.parameter("start") == "45.000")
            }
            load("1\n00:01:50,000 --> 00:01:51,000\nBonjour\n", convertedFilm(node)) { error("the file itself is not read") }
            engine.run(EngineCommand.SelectTrack(tracks().subtitles.single().id.orEmpty()))
            tracks { it.subtitles.single().selected }
            await("the buffer") { engine.player.takeIf { it.bufferedPosition > 119_000 } }
            assertEquals(101_000L to 120_000L, engine.player.currentPosition to engine.player.duration)
            engine.run(EngineCommand.SeekTo(110_000))
            assertEquals("Bonjour", await("the subtitle") { engine.player.currentCues.cues.firstOrNull() }.text.toString())
            assertEquals(setOf("101.000"), starts.toSet())

            engine.run(EngineCommand.SeekTo(45_000))
            engine.run(EngineCommand.SetPlaying(true))
            assertEquals(Failure.Interrupted, failure())
            assertEquals(60_000.0, events.filterIsInstance<PlayerEvent.Status>().last().positionMs.toDouble(), 500.0)
            assertEquals(listOf("45.000"), starts.dropWhile { it == "101.000" })
        }
    }

    @Test
    fun `the next song is read early and follows without a stop, and its failure is its own`() {
        val file = ffmpeg(directory.root, "song.wav", "-f lavfi -i sine=duration=3:sample_rate=8000")
        val opened = AtomicBoolean()
        load { FileSource(file) }
        engine.loadNext(song(9) to media { MemorySource { throw Problem.unreachable() } })
        engine.loadNext(song(2) to media { FileSource(file).also { opened.set(true) } })
        await("both songs") { engine.player.takeIf { opened.get() && it.playbackState == Player.STATE_READY && it.totalBufferedDuration > 4_900 } }
        engine.run(EngineCommand.SetPlaying(true))
        val end = await("the end") { events.filterIsInstance<PlayerEvent.Status>().find { it.phase == Phase.Ended } }
        assertEquals(2 to listOf(PlayerEvent.Advanced(1, 2)), end.fileId to events.filterIsInstance<PlayerEvent.Advanced>())

        load { FileSource(file) }
        engine.loadNext(song(3) to media { MemorySource { throw Problem(Problem.Kind.Gone, "Deleted.") } })
        engine.run(EngineCommand.SetPlaying(true))
        failure()
        val expected = listOf(PlayerEvent.Advanced(1, 3), PlayerEvent.Failed(3, Failure.Refused("Deleted.")))
        assertEquals(expected, events.filter { it is PlayerEvent.Advanced || it is PlayerEvent.Failed })
    }

    @Test
    fun `each failure arrives as what it is`() {
        load { MemorySource { "This is no film. ".repeat(1_000).encodeToByteArray() } }
        assertEquals(Failure.Unreadable, failure())
        val timeout = ExoPlaybackException.createForUnexpected(IllegalStateException(), PlaybackException.ERROR_CODE_TIMEOUT)
        assertEquals(Failure.Unknown("ERROR_CODE_TIMEOUT"), failureOf(timeout))
        for (problem in listOf(Problem(Problem.Kind.Gone, "Deleted."), Problem(Problem.Kind.Changed, ""), Problem.unreachable())) {
            load { MemorySource { throw problem } }
            assertEquals(problem.toFailure(), failure())
        }
    }
}
