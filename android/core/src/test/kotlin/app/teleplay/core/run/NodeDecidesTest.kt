package app.teleplay.core.run

import app.teleplay.core.api.Change
import app.teleplay.core.api.Library
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Query
import app.teleplay.core.api.Wish
import app.teleplay.core.download.DownloadState
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.Track
import app.teleplay.core.player.Tracks
import app.teleplay.core.player.isDownloaded
import app.teleplay.core.screen.Question
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.TrackKind
import app.teleplay.core.store.TrackName
import app.teleplay.core.testing.Demo
import app.teleplay.core.testing.ffmpeg
import app.teleplay.core.testing.find
import app.teleplay.core.testing.landscape
import app.teleplay.core.testing.readAll
import app.teleplay.core.testing.srt
import app.teleplay.core.testing.test
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.io.TempDir
import java.io.File
import java.util.Locale
import kotlin.math.roundToInt
import kotlin.random.Random

/** What the app asks a real node, instead of having a rule of its own. */
class NodeDecidesTest {
    @TempDir
    lateinit var directory: File

    private lateinit var demo: Demo
    private val files by lazy { File(directory, "library").apply { mkdirs() } }

    private fun put(path: String, bytes: ByteArray) = File(files, path).apply { parentFile.mkdirs() }.writeBytes(bytes)

    private fun clip(name: String, sound: String) =
        ffmpeg(directory, name, "-f lavfi -i color=s=32x32:r=2:d=2 -f lavfi -i sine=d=2 -map 0 -map 1 -c:v libx264 $sound").readBytes()

    private fun onPhone(ffmpeg: Boolean = false, block: suspend RunningApp.(Library) -> Unit) = test {
        demo = Demo(library = files.path, ffmpeg = ffmpeg)
        demo.use {
            val phone = RunningApp(directory, isTv = false, demo.origin)
            try {
                phone.logIn(demo).block(Library(demo.logIn()))
            } finally {
                phone.kill()
            }
        }
    }

    @Test
    fun `a film and its download have the subtitles that the node finds, in their encodings, and a download without sound needs an answer`() {
        val russian = "Паром уходит в девять часов. Нас на нём не будет, потому что мы остаёмся здесь."
        val arabic = "تغادر العبارة في الساعة التاسعة ولن نكون على متنها لأننا سنبقى في هذا المكان"
        val chinese = "渡輪九點開，我們不會在船上，因為我們要留在這裡。"
        put("Ferry (2020)/Ferry (2020).mkv", clip("film.mkv", "-c:a eac3"))
        put("Ferry (2020)/Subs/Ferry (2020).en.forced.srt", srt("Ferry").toByteArray())
        put("Ferry (2020)/Ferry (2020) (Deutsch).srt", srt("Fähre").toByteArray(charset("windows-1252")))
        put("Ferry (2020)/Arabic.srt", srt(arabic).toByteArray(charset("windows-1256")))
        put("Ferry (2020)/Ferry (2020)_chi.srt", srt(chinese).toByteArray(charset("Big5")))
        put("Ferry (2020)/Ferry (2020).srt", srt(russian).toByteArray(charset("windows-1251")))
        onPhone { library ->
            val film = library.find("Ferry (2020).mkv")
            suspend fun lines() = watch(film, 0).drop(1).map { it.decodeToString().trim().lines().last() }
            val names = listOf(TrackName("ar"), TrackName("zh"), TrackName("en", TrackName.FORCED), TrackName("de"), TrackName())
            val expected = listOf(arabic, chinese, "Ferry", "Fähre", russian)
            assertEquals(names to expected, library.subtitles(film).map { it.name } to lines())

            send(AppEvent.Run(ServerEffect.StartDownloads(listOf(film))))
            val question = await { it.top.screen as? Question }
            send(question.event)
            await { it.downloads.find { download -> download.state == DownloadState.Done } }
            library.change(Change.TrashFolder(film.folderId))
            assertEquals(expected, lines())
        }
    }

    @Test
    fun `the sound that is chosen in one episode is in another device's plan for the next`() {
        for (n in 1..2) put("Harbour S01E0$n.mkv", clip("$n.mkv", "-map 1 -c:a aac -metadata:s:a:0 language=eng -metadata:s:a:1 language=ger"))
        onPhone { library ->
            val first = await { it.content(Query.Home)?.works?.firstOrNull()?.play }
            send(PlayerEvent.Play(first, 0))
            send(PlayerEvent.ChooseAudio(await { it.playback?.audioTracks?.getOrNull(1) }))
            await { it.history.tracksFor(first).unsent?.takeIf { kinds -> TrackKind.Audio !in kinds } }
            assertEquals(1, library.plan(library.find("Harbour S01E02").id, emptyList(), Wish()).chosenAudio)
        }
    }

    @Test
    fun `a late subtitle file comes corrected, and a film's tracks and delay are on a second device, also in its download`() {
        val random = Random(1)
        val starts = generateSequence(5_000) { it + random.nextInt(2_000, 9_000) }.takeWhile { it < 590_000 }.toList()
        fun time(ms: Int) = "00:%02d:%02d,%03d".format(Locale.ROOT, ms / 60_000, ms / 1_000 % 60, ms % 1_000)
        fun lines(lateMs: Int) = starts.joinToString("") { "1\n${time(it + lateMs)} --> ${time(it + lateMs + 1_500)}\nLine\n\n" }
        File(directory, "inside.srt").writeText(lines(0))
        val inputs = "-f lavfi -i color=s=32x32:r=1:d=600 -f lavfi -i sine=d=2 -i inside.srt -map 0 -map 1 -map 1 -map 2"
        put("Ferry.mkv", ffmpeg(directory, "film.mkv", "$inputs -c:v libx264 -metadata:s:a:0 language=eng -metadata:s:a:1 language=ger -c:a aac").readBytes())
        put("Ferry.es.srt", lines(4_000).toByteArray())

        /** Opens the film with the subtitle file on the screen, and returns the second of its first line, and of the original's. */
        suspend fun RunningApp.open(film: MediaFile): List<Int> {
            send(PlayerEvent.Play(film, 0))
            val (load, media) = loads.receive()
            val file = load.subtitles.single()
            val sounds = listOf("en", "de").map { Track(it, TrackName(it), "AAC") }
            send(PlayerEvent.TracksFound(film.id, Tracks(sounds, listOf(Track("file", file.name, "", selected = true)))))
            val texts = listOf(file, file.copy(original = true)).map { media.open(it).readAll().decodeToString() }
            return texts.map { it.substringBefore(" -->").substringAfterLast(':').toDouble().roundToInt() }
        }
        onPhone { library ->
            val film = library.find("Ferry.mkv")
            assertEquals(listOf(5, 9), open(film))
            val playback = await { state -> state.playback?.takeIf { it.timings.isNotEmpty() } }
            send(PlayerEvent.ChooseSubtitle(playback.subtitleTracks.last()), PlayerEvent.DelaySubtitles(-500))
            send(PlayerEvent.ChooseAudio(playback.audioTracks[1]))
            await { state -> state.history.takeIf { it.tracksFor(film).run { audio != null && unsent.isNullOrEmpty() } } }
            val tablet = RunningApp(File(directory, "second"), isTv = false, demo.origin)
            try {
                tablet.logIn(demo).open(film)
                val plan = tablet.await { it.playback?.takeIf { shown -> shown.subtitleDelayMs == -500 }?.ladder?.plan }
                assertEquals(1 to playback.subtitles.single().id, plan.chosenAudio to plan.chosenSubtitleFile)
                tablet.send(PlayerEvent.Stop, AppEvent.Run(ServerEffect.StartDownloads(listOf(film), warned = true)))
                val kept = tablet.await { state -> state.history.tracksFor(film).takeIf { state.isDownloaded(film.id) } }
                library.change(Change.Trash(setOf(film.id)))
                assertEquals(listOf("de", "es", 5, 9), listOf(kept.audio?.language, kept.subtitle?.language) + tablet.open(film))
                tablet.await { it.playback?.takeIf { shown -> shown.subtitleDelayMs == -500 } }
            } finally {
                tablet.kill()
            }
        }
    }

    @Test
    fun `a deleted film takes its folder along, and Undo brings back all of it`() {
        put("Ferry (2020)/Ferry (2020).mkv", clip("film.mkv", "-c:a aac"))
        put("Ferry (2020)/Ferry (2020).en.srt", srt("Ferry").toByteArray())
        put("Ferry (2020)/poster.jpg", landscape(1))
        onPhone { library ->
            val film = await { it.content(Query.Home)?.works?.firstOrNull()?.takeIf { work -> work.posterUrl != null }?.play }
            suspend fun folders() = library.load(Query.FolderSearch("ferry")).folders.map { it.id to it.totalCount }
            val before = folders()
            val undo = checkNotNull(library.change(Change.Trash(setOf(film.id), withFolders = true)))
            assertEquals(1 to 0, before.size to folders().size)
            library.change(undo)
            assertEquals(before to 1, folders() to library.subtitles(film).size)
        }
    }

    @Test
    fun `the photos have no posters, and a TIFF arrives as the node's JPEG`() {
        put("Scan.tiff", ffmpeg(directory, "scan.tiff", "-f lavfi -i testsrc=s=64x64 -frames:v 1").readBytes())
        put("Ferry (2020)/Ferry (2020).mkv", clip("film.mkv", "-c:a aac"))
        put("Ferry (2020)/poster.jpg", landscape(1))
        onPhone(ffmpeg = true) { library ->
            await { it.content(Query.Home)?.takeIf { home -> home.hasPhotos && home.works.isNotEmpty() } }
            val photo = library.load(Query.Photos(0)).files.single()
            assertEquals("ffd8", app.photo(photo) { it.copyOf(2).toHexString() })
        }
    }
}
