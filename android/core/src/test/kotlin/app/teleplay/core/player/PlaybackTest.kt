package app.teleplay.core.player

import app.teleplay.core.api.MediaFile
import app.teleplay.core.screen.SoundDialog
import app.teleplay.core.screen.SubtitlesDialog
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Effect
import app.teleplay.core.state.Event
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.Preferences
import app.teleplay.core.store.TrackName
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.episode
import app.teleplay.core.testing.film
import app.teleplay.core.testing.song
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertNotEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory
import kotlin.math.roundToInt

class PlaybackTest {
    private fun Driver.reports() = effectsOf<ServerEffect.SaveProgress>().map {
        "${it.report.position.toInt()}${if (it.report.completed == true) " ended" else ""}"
    }

    @TestFactory
    fun `TV6 - resume, the second at which the engine starts`() = table(
        "Ok" to 1_500,
        "Play" to 1_500,
        "Menu Ok" to 1_500,
        "Menu Down Ok" to 0,
        "Down Down Ok" to 0,
        "Ok Back" to null,
    ) { keys, second ->
        val driver = Driver().press(keys)
        if (driver.state.playback != null) driver.load()
        assertEquals(second?.let { it * 1_000L }, driver.effectsOf<Load>().singleOrNull()?.startMs)
    }

    @Test
    fun `the position is reported every ten seconds, and on pause, seek, leaving and end`() {
        val driver = Driver().play(film(1))
        for (second in 6..25L) driver.wait(1_000).status(second * 1_000)
        driver.press("Pause").wait(60_000).status(25_000).press("Play Right").wait(2_000).status(35_000).status(37_000).send(AppEvent.Visible(false))
        driver.status(6_000_000, Phase.Ended)
        assertEquals(listOf("10", "20", "25", "35", "37", "6000 ended"), driver.reports())
        assertEquals("1970-01-01T00:16:50Z", driver.effectsOf<ServerEffect.SaveProgress>().first().report.at)
    }

    @Test
    fun `a card shows the new position before the server has it`() {
        assertEquals(2_000_000, Driver().play(film(1)).status(2_000_000).press("Back Ok").playback.positionMs)
    }

    @TestFactory
    fun `TV6 - next up, what plays after the end of episode 1`() = table(
        "9" to 101,
        "10" to 102,
        "Ok" to 102,
        "Next" to 102,
        "Right Ok" to null,
        "Back" to null,
        "hide 10" to 101,
        "off 60" to 101,
        "off Ok" to 102,
        "last" to null,
    ) { steps, playing ->
        val driver = Driver().send(AppEvent.SetPreferences(Preferences(playNextEpisode = "off" !in steps))).play(episode(1))
        driver.send(PlayerEvent.NextFound(101, episode(2).takeIf { steps != "last" })).status(2_700_000, Phase.Ended)
        for (step in steps.split(' ') - setOf("off", "last")) {
            if (step == "hide") driver.send(AppEvent.Visible(false)) else step.toLongOrNull()?.let { driver.wait(it * 1_000) } ?: driver.press(step)
        }
        assertEquals(playing, driver.state.playback?.file?.id)
        assertEquals(listOf("2700 ended"), driver.reports())
    }

    @Test
    fun `the next episode is warmed once, at 85 percent`() {
        val driver = Driver().play(episode(1)).send(PlayerEvent.NextFound(101, episode(2)))
        assertEquals(listOf(0, 1, 1), listOf(2_290_000L, 2_300_000, 2_400_000).map { driver.status(it).effectsOf<ServerEffect.Warm>().size })
    }

    @Test
    fun `TV6 - sound, subtitles and speed are remembered for the series, and not for other films`() {
        fun tracks(file: MediaFile, vararg languages: String): Event {
            fun list(kind: String) = languages.mapIndexed { index, language -> Track("$kind $index", TrackName(language, "by ${file.id}"), "AAC") }
            return PlayerEvent.TracksFound(file.id, Tracks(list("sound"), list("text")))
        }
        val driver = Driver().play(episode(1)).send(tracks(episode(1), "en", "de", "fr"))
        driver.open(SoundDialog).tap("German · by 101").open(SubtitlesDialog).tap("French · by 101").send(PlayerEvent.SetSpeed(1.5f))
        fun commandsFor(file: MediaFile) = driver.play(file).send(tracks(file, "fr", "en", "de"), tracks(file, "fr", "en", "de")).effectsOf<EngineCommand>()
        assertEquals(listOf(EngineCommand.SelectTrack("sound 2"), EngineCommand.SelectTrack("text 0")), commandsFor(episode(1, season = 2).copy(folderId = 5)))
        driver.open(SubtitlesDialog).tap("Off")
        assertEquals(EngineCommand.HideSubtitles, commandsFor(episode(3)).last())
        assertEquals(1.5f, driver.send(PlayerEvent.Play(episode(4), 0)).load().effectsOf<Load>().last().speed)
        assertEquals(emptyList<Effect>(), commandsFor(film(1)))
    }

    @TestFactory
    fun `music - the songs that follow song 2 of 4`() = table(
        "end end end" to "3 4 -",
        "Next Previous Previous Previous" to "3 2 1 1",
        "later Previous" to "2 2",
        "Repeat end end end" to "2 3 4 1",
        "Back end" to "2 3",
        "hide end" to "2 3",
        "enqueue end end" to "2 1 3",
    ) { steps, expected ->
        val driver = Driver().play(song(2)).send(PlayerEvent.AlbumFound(2, (1..4).map(::song)))
        val played = steps.split(' ').map { step ->
            when (step) {
                "end" -> driver.status(200_000, Phase.Ended)
                "later" -> driver.status(60_000)
                "hide" -> driver.send(AppEvent.Visible(false))
                "enqueue" -> driver.send(PlayerEvent.Enqueue(song(1)))
                "Repeat" -> driver.tap(step)
                else -> driver.press(step)
            }
            driver.state.playback?.takeIf { it.playing }?.let { driver.load().playback.file.id } ?: "-"
        }
        assertEquals(expected, played.joinToString(" "))
    }

    @Test
    fun `the engine has the next song early, and continues with it without a new load`() {
        val driver = Driver().play(song(1)).send(PlayerEvent.AlbumFound(1, (1..3).map(::song)), PlayerEvent.Enqueue(song(3)))
        driver.send(PlayerEvent.Advanced(1, 3)).status(1_000).send(PlayerEvent.Advanced(3, 2)).status(1_000).tap("Repeat").tap("Repeat")
        assertEquals(listOf(2, 3, 2, 1, null), driver.effectsOf<LoadNext>().map { it.song?.id })
        assertEquals(listOf(1 to true, 3 to true), driver.effectsOf<ServerEffect.SaveProgress>().map { it.report.fileId to it.report.completed })
        assertEquals(emptyList<Effect>(), driver.effects.filter { it is Load || it is EngineCommand || it is ServerEffect.Prepare })
        assertEquals(song(2), driver.playback.file)
    }

    @Test
    fun `a song that is loaded again after a failure gets its next song again`() {
        val driver = Driver().play(song(1)).send(PlayerEvent.AlbumFound(1, (1..2).map(::song)), PlayerEvent.Failed(1, Failure.Network)).wait(1_000).load()
        assertEquals(listOf("LoadNext", "Load", "LoadNext"), driver.effects.filter { it is Load || it is LoadNext }.map { it.javaClass.simpleName })
    }

    @Test
    fun `the zoom lasts until the player is closed`() {
        val driver = Driver().play(episode(1)).send(PlayerEvent.NextFound(101, episode(2))).press("Menu").tap("Zoom").tap("Fill the screen")
        assertEquals(102 to Zoom.Fill, driver.press("Next").playback.run { file.id to zoom })
        assertEquals(Zoom.Fit, driver.press("Stop").play(film(1)).playback.zoom)
    }

    @Test
    fun `shuffle plays each song once, and can be taken back`() {
        val album = (1..20).map(::song)
        val driver = Driver().play(song(5)).send(PlayerEvent.AlbumFound(5, album)).tap("Shuffle")
        val shuffled = checkNotNull(driver.playback.queue).songs
        assertEquals(song(5) to album.toSet(), shuffled.first() to shuffled.toSet())
        assertNotEquals(album - song(5), shuffled.drop(1))
        assertEquals(album, driver.tap("Shuffle").playback.queue?.songs)
    }

    @TestFactory
    fun `TV6 - the refresh rate for a frame rate`() = table(
        "23.976" to 23.976f,
        "24" to 24f,
        "25" to 50f,
        "29.97" to 59.94f,
        "60" to 60f,
        "48" to null,
        "0" to null,
    ) { rate, expected ->
        assertEquals(expected, matchingRefreshRate(rate.toFloat(), listOf(60f, 59.94f, 50f, 24f, 23.976f)))
    }

    @TestFactory
    fun `TV6 - the frame rate of a Matroska film with a seek after its 30th frame`() =
        table("23.976" to 23.976f, "24" to 24f, "25" to 25f, "29.97" to 29.97f, "59.94" to 59.94f, "15" to null) { rate, expected ->
            val meter = FrameRateMeter()
            val times = ((0 until 30) + (5_003..6_000)).map { (it * 1_000 / rate.toDouble()).roundToInt() * 1_000L }
            assertEquals(listOfNotNull(expected), times.mapNotNull(meter::add))
        }

    @Test
    fun `another speed decodes the sound on the device`() {
        val driver = Driver().play(film(1)).send(PlayerEvent.SetSpeed(1.5f)).load().send(PlayerEvent.SetSpeed(2f), PlayerEvent.SetSpeed(1f)).load()
        assertEquals(listOf(1.5f to false, 1f to true), driver.effectsOf<Load>().map { it.speed to it.passthrough })
    }

    @Test
    fun `the search for the next episode is repeated near the end if it has found none`() {
        assertEquals(1, Driver().play(episode(1)).status(2_300_000).status(2_400_000).effectsOf<ServerEffect.FindNext>().size)
    }
}
