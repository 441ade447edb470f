package app.teleplay.core.player

import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Wish
import app.teleplay.core.api.rawSubtitleOf
import app.teleplay.core.download.Download
import app.teleplay.core.download.DownloadState
import app.teleplay.core.screen.HomeScreen
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Effect
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.TrackName
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.film
import app.teleplay.core.testing.song
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

private const val SKIPPED = "This device cannot decode DTS 5.1, so another sound track plays."

class RecoveryTest {
    private val failures = mapOf(
        "network" to Failure.Network,
        "changed" to Failure.FileChanged,
        "deleted" to Failure.Refused("This file does not exist."),
        "decoder" to Failure.Decoder("HEVC", hasSoftwareDecoder = true),
        "only-decoder" to Failure.Decoder("HEVC", hasSoftwareDecoder = false),
        "sound" to Failure.NoSound("DTS 5.1"),
        "unreadable" to Failure.Unreadable,
        "taken" to Failure.DecoderTaken,
        "receiver" to Failure.SoundOutput,
        "timeout" to Failure.Unknown("ERROR_CODE_TIMEOUT"),
    )

    /** Lets the film fail, and returns what the player does: when it loads the film again, or what it offers. */
    private fun Driver.fail(failure: Failure): String {
        effects.clear()
        send(PlayerEvent.Failed(1, failure))
        assertEquals(PlayerScreen, state.top.screen)
        assertFalse(playback.recovery.note.isNullOrBlank())
        if (playback.recovery.stopped) return titles.joinToString("/")
        var seconds = 0
        while (effectsOf<ServerEffect.Prepare>().isEmpty()) wait(1_000).also { check(++seconds < 60) }
        val load = send(PlayerEvent.Prepared(film(1), emptyList())).effectsOf<Load>().single()
        assertEquals(777_000 to true, load.startMs.toInt() to load.playing)
        return (if (load.software) "software " else "") + (if (load.passthrough) "" else "PCM ") + "$seconds s"
    }

    @TestFactory
    fun `TV7 - the error ladder keeps the player open, and its position`() = table(
        "network network network network network" to "1 s, 2 s, 4 s, 8 s, 8 s",
        "network network plays network" to "1 s, 2 s, 1 s",
        "changed changed" to "0 s, 2 s",
        "taken plays taken" to "0 s, 0 s",
        "receiver receiver receiver" to "2 s, PCM 0 s, Open in another player/Try again/Close",
        "receiver plays receiver" to "2 s, PCM 0 s",
        "timeout timeout" to "0 s, Open in another player/Try again/Close",
        "timeout plays receiver plays timeout" to "0 s, 2 s, Open in another player/Try again/Close",
        "deleted" to "Try again/Close",
        "decoder" to "software 0 s",
        "decoder decoder" to "software 0 s, Open in another player/Try again/Close",
        "decoder plays network" to "software 0 s, software 1 s",
        "network only-decoder" to "1 s, Open in another player/Try again/Close",
        "sound" to "Open in another player/Play without sound/Close",
        "unreadable" to "Open in another player/Try again/Close",
    ) { steps, expected ->
        val driver = Driver().play(film(1)).status(777_000)
        val results = steps.split(' ').mapNotNull { step -> failures[step]?.let { driver.fail(it) } ?: null.also { driver.status(777_000) } }
        assertEquals(expected, results.joinToString(", "))
    }

    @Test
    fun `TV7, P6 - another player starts at the same position, and its position is taken back`() {
        val driver = Driver().play(film(1)).status(777_000).send(PlayerEvent.Failed(1, Failure.Unreadable)).press("Ok")
        assertEquals(ServerEffect.OpenElsewhere(film(1), 777_000), driver.effects.last())
        driver.send(PlayerEvent.PlayedElsewhere(film(1), 900_000))
        assertEquals(900.0 to HomeScreen, driver.effectsOf<ServerEffect.SaveProgress>().last().report.position to driver.state.top.screen)
    }

    @Test
    fun `TV7 - sound that no decoder knows is told once, and a picture always`() {
        val silent = PlayerEvent.TracksFound(1, Tracks(audio = listOf(Track("1", TrackName(), "DTS 5.1", supported = false))))
        val driver = Driver().play(film(1)).send(silent)
        assertTrue(checkNotNull(driver.playback.recovery.note).contains("DTS 5.1"))
        assertEquals(Recovery(silent = true), driver.tap("Play without sound").load().send(silent).playback.recovery)
        assertTrue(driver.send(PlayerEvent.TracksFound(1, Tracks(undecodablePicture = "AV1"))).playback.recovery.stopped)
    }

    @Test
    fun `an unknown error is named and not blamed on the file, and counts as new at another position`() {
        val timeout = PlayerEvent.Failed(1, failures.getValue("timeout"))
        val driver = Driver().play(film(1)).send(timeout).load().status(600_000).send(timeout).load()
        assertEquals(listOf(0L, 600_000), driver.effectsOf<Load>().map { it.startMs })
        assertEquals("The player has failed with the error ERROR_CODE_TIMEOUT. Try again, or use another player.", driver.send(timeout).playback.recovery.note)
    }

    @TestFactory
    fun `without a plan the player says when it skips the main sound track`() = table(
        "no answer" to SKIPPED,
        "download" to SKIPPED,
        "commentary chosen" to null,
        "commentary is the default" to null,
    ) { case, expected ->
        val commentary = Track("0", TrackName("en", "Commentary"), "AAC", selected = true, isDefault = case == "commentary is the default")
        val main = Track("1", TrackName("en"), "DTS 5.1", supported = false, isDefault = !commentary.isDefault)
        val driver = Driver().play(film(1))
        if (case == "commentary chosen") driver.send(PlayerEvent.ChooseAudio(commentary))
        if (case == "download") driver.send(AppEvent.DownloadsChanged(listOf(Download(film(1), DownloadState.Done))))
        driver.send(PlayerEvent.Play(film(1), 0), PlayerEvent.Prepared(film(1), emptyList(), Planned(Wish(), plan = null)))
        assertEquals(expected, driver.send(PlayerEvent.TracksFound(1, Tracks(listOf(commentary, main)))).state.notice?.text)
    }

    @Test
    fun `without a leader the player shows the server's whole text, and tries again`() {
        val problem = Problem(Problem.Kind.Unavailable, "The node cabin has another version. Upgrade it.", "no_leader")
        val driver = Driver().play(film(1)).send(PlayerEvent.Failed(1, problem.toFailure()))
        assertEquals("${problem.message} The player continues by itself.", driver.playback.recovery.note)
        assertEquals(1, driver.wait(60_000).effectsOf<ServerEffect.Prepare>().size)
    }

    @Test
    fun `a film that never starts leaves the saved position alone`() {
        val driver = Driver().send(PlayerEvent.Play(film(1, startAt = 900), 0), PlayerEvent.Failed(1, Failure.Unreadable)).press("Back")
        assertEquals(emptyList<Effect>(), driver.effectsOf<ServerEffect.SaveProgress>())
    }

    @Test
    fun `a film keeps its subtitle files when it is loaded again while no node leads`() {
        val subtitles = listOfNotNull(rawSubtitleOf(film(1), MediaFile(2, "Film 1.srt", 9)))
        val driver = Driver().send(PlayerEvent.Play(film(1), 0), PlayerEvent.Prepared(film(1), subtitles), PlayerEvent.Failed(1, Failure.Network)).wait(1_000)
        assertEquals(listOf(1, 1), driver.send(PlayerEvent.Prepared(film(1), null)).effectsOf<Load>().map { it.subtitles.size })
    }

    @Test
    fun `a lost channel stops the film with the reason`() {
        val problem = Problem(Problem.Kind.Unavailable, "The bot is not in the channel.", "channel_unavailable")
        assertEquals(Failure.Refused("The bot is not in the channel."), problem.toFailure())
    }

    @Test
    fun `an outage of Telegram is named, and the player tries again however long it lasts`() {
        val outage = Problem(Problem.Kind.Unavailable, "The file did not arrive from Telegram in time. Try again.", "upstream_timeout").toFailure()
        val driver = Driver().play(film(1))
        repeat(100) { driver.send(PlayerEvent.Failed(1, outage)).wait(8_000) }
        assertEquals("The file did not arrive from Telegram in time. The player continues by itself.", driver.playback.recovery.note)
        assertFalse(driver.playback.recovery.stopped)
    }

    @Test
    fun `a held request is explained, and the film is not loaded again`() {
        val driver = Driver().play(film(1)).send(PlayerEvent.Held(1, floodWait = true))
        assertEquals(null, driver.playback.recovery.note)
        driver.send(PlayerEvent.Status(1, Phase.Buffering, 9_000, 0)).send(PlayerEvent.Held(1, floodWait = true)).wait(30_000)
        assertEquals(Recovery("Telegram limits the number of requests. The player continues by itself."), driver.playback.recovery)
        assertEquals(null, driver.send(PlayerEvent.Status(1, Phase.Ready, 9_000, 0)).playback.recovery.note)
    }

    @Test
    fun `music in the background stops trying, and tries again when the app is opened`() {
        val driver = Driver().play(song(1)).send(AppEvent.Visible(false))
        repeat(30) { driver.send(PlayerEvent.Failed(1, Failure.Network)).wait(8_000) }
        assertEquals(16 to false, driver.effectsOf<ServerEffect.Prepare>().size to driver.playback.playing)
        assertEquals(17, driver.send(AppEvent.Visible(true)).wait(250).effectsOf<ServerEffect.Prepare>().size)
    }
}
