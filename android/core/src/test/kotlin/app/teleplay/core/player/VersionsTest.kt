package app.teleplay.core.player

import app.teleplay.core.api.Change
import app.teleplay.core.api.Content
import app.teleplay.core.api.FileVersion
import app.teleplay.core.api.Skippable
import app.teleplay.core.screen.WorkScreen
import app.teleplay.core.state.Effect
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.ORIGINAL_QUALITY
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.albumWork
import app.teleplay.core.testing.film
import app.teleplay.core.testing.seriesWork
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

class VersionsTest {
    private val episodes = seriesWork.files.filter { it.season == 1 }
    private val open = episodes[0]
    private val versions = listOf(
        FileVersion(open, resolution = "1080p", languages = listOf("en"), sameCut = true),
        FileVersion(other(1, 1_200), resolution = "720p", languages = listOf("hi", "en"), sameCut = true, smaller = true),
        FileVersion(other(2, 400), sameCut = true, smaller = true),
        FileVersion(other(3, 3_000).copy(startAt = 70), name = "Extended"),
        FileVersion(other(4, 100).copy(unplayable = true), sameCut = true, smaller = true),
    )
    private val offer = "Play a smaller version"

    private fun other(id: Int, megabytes: Int) = open.copy(id = id, fileSize = megabytes * 1_000_000L, versionOf = open.id)

    private fun watching(found: List<FileVersion> = versions) =
        Driver().play(open, 600_000).send(PlayerEvent.VersionsFound(open.id, found), PlayerEvent.ChooseQuality(ORIGINAL_QUALITY))

    private fun Driver.stall(ms: Long) = status(playback.positionMs, Phase.Buffering).wait(ms)

    @Test
    fun `a series shows and downloads the chosen version of each episode, and marks all`() {
        val series = seriesWork.copy(play = episodes[1], files = listOf(other(1, 400), open, episodes[1]))
        val driver = Driver(isTv = false) { Content(works = listOf(series)) }.open(WorkScreen(series))
        assertEquals(listOf(101, 102), driver.state.page.row("season 1")?.items?.map { it.file?.id })
        assertEquals(listOf(101, 102), driver.tap("Download").tap("Download").effectsOf<ServerEffect.StartDownloads>().single().files.map { it.id })
        assertEquals(ServerEffect.Apply(Change.Watched(setOf(1, 101, 102), true)), driver.tap("Mark watched").tap("Mark watched").effects.last())
    }

    @Test
    fun `the player asks for the versions, and lists those that can play`() {
        assertEquals(listOf(1, 0), listOf(open, albumWork.files[0]).map { Driver().send(PlayerEvent.Play(it, 0)).effectsOf<ServerEffect.FindVersions>().size })
        val driver = watching().press("Menu").tap("Versions")
        assertEquals(listOf("English · 1080p · 2.4 GB", "Hindi, English · 720p · 1.2 GB", "400 MB", "Extended · 3.0 GB"), driver.titles)
        assertEquals(emptyList<Effect>(), driver.press("Ok").effects, "the open version has the focus")
        for (found in listOf(emptyList(), listOf(versions[0], versions[4]))) assertFalse("Versions" in watching(found).press("Menu").titles)
    }

    @TestFactory
    fun `an equal cut continues at the same second, another at its own position, and a pause stays`() = table(
        "Menu" to ("400 MB" to Triple(2, 600_000L, true)),
        "Pause Menu" to ("400 MB" to Triple(2, 600_000L, false)),
        "Menu" to ("Extended · 3.0 GB" to Triple(3, 70_000L, true)),
    ) { keys, (row, expected) ->
        val driver = watching().press(keys).tap("Versions").tap(row).load()
        val (file, _, startMs, playing) = driver.effectsOf<Load>().single()
        assertEquals(expected, Triple(file.id, startMs, playing))
        assertEquals(listOf(101, file.id), driver.press("Stop").effectsOf<ServerEffect.SaveProgress>().map { it.report.fileId }.distinct())
    }

    @Test
    fun `a change during the credits marks nothing as watched, and the credits continue`() {
        val credits = PlayerEvent.ChaptersFound(101, emptyList(), listOf(Skippable(Skippable.CREDITS, 2_000.0, 2_700.0)))
        val driver = watching().send(credits).status(2_000_000).send(PlayerEvent.WatchCredits, PlayerEvent.ChooseVersion(versions[1]))
        assertEquals(null to true, driver.effectsOf<ServerEffect.SaveProgress>().last().report.completed to driver.playback.skipping.watchesCredits)
    }

    @Test
    fun `a list continues after the other version, also if it had both`() {
        val driver = Driver().send(PlayerEvent.PlayAll(listOf(versions[1].file, film(7), open, film(8))), PlayerEvent.PlayFromQueue(open)).load()
        driver.send(PlayerEvent.ChooseVersion(versions[1]))
        assertEquals(listOf(7, 1, 8) to 8, driver.playback.run { queue?.songs?.map { it.id } to next?.id })
    }

    @Test
    fun `a list continues in the version that the server offers, but with its own episodes`() {
        for ((found, expected) in listOf(episodes[1].copy(id = 9) to 9, episodes[1] to 102, film(9) to 102)) {
            val driver = Driver().send(PlayerEvent.PlayAll(listOf(open, episodes[1], film(8))))
            assertEquals(1, driver.effectsOf<ServerEffect.FindNext>().size)
            assertEquals(listOf(101, expected, 8), driver.send(PlayerEvent.NextFound(101, found)).playback.queue?.songs?.map { it.id })
        }
    }

    @Test
    fun `after a failure another version plays`() {
        val driver = watching().send(PlayerEvent.Failed(101, Failure.Unreadable)).tap("Versions").tap("400 MB")
        assertEquals(Triple(2, 600_000L, true), driver.playback.run { Triple(file.id, positionMs, playing) })
    }

    @TestFactory
    fun `the smaller version for Telegram's bytes a second`() = table("0" to 2, "100000" to 2, "440000" to 2, "450000" to 1, "9000000" to 2) { rate, id ->
        val driver = watching().stall(5_000).send(PlayerEvent.CachedFound(101, emptyList(), rate.toLong()))
        assertEquals("This film arrives too slowly." to offer, driver.state.page.text to driver.focused)
        assertEquals(id to 600_000L, driver.press("Ok").playback.run { file.id to positionMs })
    }

    @Test
    fun `recent stalls add up, and the offer stays for a moment`() {
        fun afterTwo(apartMs: Long) = watching().stall(3_000).status(600_000).wait(apartMs).stall(3_000).status(600_000)
        assertEquals(listOf(offer, "Position", "Position"), listOf(afterTwo(59_000), afterTwo(60_000), afterTwo(1_000).wait(10_000)).map { it.focused })
        assertEquals(null, afterTwo(1_000).state.page.text, "no note covers the playing film")
    }

    @Test
    fun `a seek and a lost server are no slow line, and only a smaller version is offered`() {
        assertFalse(offer in watching().send(PlayerEvent.SeekTo(900_000)).stall(20_000).titles)
        val lost = watching().stall(20_000).send(PlayerEvent.Failed(101, Failure.Network))
        assertFalse(offer in lost.titles + lost.wait(20_000).load().titles)
        assertFalse(offer in watching(versions.filter { !it.smaller }).stall(20_000).titles)
    }
}
