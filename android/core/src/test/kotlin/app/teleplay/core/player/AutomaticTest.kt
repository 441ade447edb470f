package app.teleplay.core.player

import app.teleplay.core.api.FileVersion
import app.teleplay.core.api.Plan
import app.teleplay.core.api.PlanStep
import app.teleplay.core.api.PlanTrack
import app.teleplay.core.api.Quality
import app.teleplay.core.api.SubtitleDelay
import app.teleplay.core.api.json
import app.teleplay.core.screen.QualityDialog
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.store.ORIGINAL_QUALITY
import app.teleplay.core.store.Preferences
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.film
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

/** File 1 has 3.2 Mbit/s, and its smaller versions 2 and 3 have 2 and 1.2. Rates are in kbit/s. */
private class Evening(
    private val hasVersions: Boolean = false,
    private val converts: Boolean = true,
    private val hasSubtitles: Boolean = false,
    private val delays: List<SubtitleDelay> = emptyList(),
) {
    val driver = Driver()
    private val smaller = listOf(3 to 900, 2 to 1_500).map { (id, mb) -> FileVersion(film(id).copy(fileSize = mb * 1_000_000L), smaller = true) }
    private var answered = 0
    private val id get() = driver.playback.source.id

    /** The file and the converted version that the engine has got last. */
    val playing: String get() = driver.effectsOf<Load>().last().run { "${source.id} ${version ?: "direct"}" }

    /** Sends events, and does what the server and the engine do. */
    fun send(vararg events: PlayerEvent) = apply {
        driver.send(*events)
        while (answered < driver.effects.size) {
            when (val effect = driver.effects[answered++]) {
                is ServerEffect.Prepare -> driver.send(PlayerEvent.Prepared(effect.file, emptyList(), effect.wish?.let { Planned(it, plan(it.quality)) }))
                is Load -> driver.status(effect.startMs)
            }
        }
    }

    private fun plan(height: Int?): Plan {
        val step = if (height == null) PlanStep("direct") else PlanStep("picture", version = "$height")
        val qualities = if (converts) listOf(Quality(720, 4_000_000), Quality(480, 1_500_000), Quality(360, 700_000)) else emptyList()
        val plan = Plan(listOf(step), qualities = qualities, delays = delays)
        return if (hasSubtitles) plan.copy(subtitles = listOf(PlanTrack("subrip", "text")), chosenSubtitle = 0) else plan
    }

    fun play(versionIsChosen: Boolean = false) =
        send(PlayerEvent.Play(film(1), 60_000, versionIsChosen), PlayerEvent.VersionsFound(1, if (hasVersions) smaller else emptyList()))

    fun line(kbits: Int, cachedTo: Float = 1f) = apply {
        send(PlayerEvent.CachedFound(id, listOf(0f..cachedTo)))
        repeat(2) { send(PlayerEvent.LineMeasured(id, kbits * 1_000L)) }
    }

    fun telegram(kbits: Int) = send(PlayerEvent.Status(1, Phase.Buffering, 60_000, 0), PlayerEvent.CachedFound(id, emptyList(), kbits * 125L))

    fun checks(vararg kbits: Int) = apply { kbits.forEach { send(PlayerEvent.LineChecked(id, it * 1_000L)) } }
}

class AutomaticTest {
    @TestFactory
    fun `what plays on a line without and with smaller versions, and with these but no converter`() = table(
        "2900" to listOf("1 direct", "1 direct", "1 direct"),
        "2500" to listOf("1 480", "2 direct", "2 direct"),
        "2000" to listOf("1 480", "3 direct", "3 direct"),
        "1000" to listOf("1 360", "1 360", "3 direct"),
        "100" to listOf("1 360", "1 360", "3 direct"),
    ) { kbits, expected ->
        val evenings = listOf(Evening(), Evening(hasVersions = true), Evening(hasVersions = true, converts = false))
        assertEquals(expected, evenings.map { it.play().line(kbits.toInt()).playing })
    }

    @Test
    fun `a full buffer, or a node that lacks the next bytes, is no slow line`() {
        assertEquals("1 direct", Evening().play().send(PlayerEvent.Status(1, Phase.Ready, 60_000, 0, bufferedMs = 90_000)).line(1_000).playing)
        assertEquals("1 direct", Evening().play().line(1_000, cachedTo = 0.01f).playing)
    }

    @Test
    fun `only a smaller version helps if Telegram is slow, and that rate is not remembered`() {
        assertEquals(listOf("1 direct", "1 direct", "2 direct", "3 direct"), listOf(0, 3_000, 2_500, 300).map { Evening(true).play().telegram(it).playing })
        assertEquals("1 direct", Evening().play().telegram(300).playing)
        val evening = Evening(hasVersions = true).play().telegram(2_500)
        assertEquals("2 direct", evening.telegram(2_500).checks(90_000, 90_000).playing)
        assertEquals("1 direct", evening.play().playing)
    }

    @Test
    fun `a step is told, and the position and the choices stay with the original`() {
        val driver = Evening(hasVersions = true).play().line(2_500).driver
        assertEquals("The connection is slow, so the film plays in a lower quality.", driver.state.notice?.text)
        assertEquals(1 to 60_000L, driver.effectsOf<Load>().last().run { file.id to startMs })
        assertEquals("Automatic" to null, driver.open(QualityDialog).focused to driver.state.preferences.quality)
        val reports = driver.status(70_000).send(PlayerEvent.Stop).effectsOf<ServerEffect.SaveProgress>().map { it.report }
        assertEquals(listOf(1 to true), reports.map { it.fileId to it.otherVersion }.distinct())
    }

    @Test
    fun `it steps up after two good checks in a row, and after four if that has failed`() {
        val evening = Evening().play().line(2_000)
        assertEquals("1 480", evening.checks(5_000, 4_700, 5_000).playing)
        assertEquals("1 direct" to "The connection is better, so the quality goes up.", evening.checks(5_000).playing to evening.driver.state.notice?.text)
        assertNull(evening.driver.state.preferences.slowLine)
        assertEquals("1 480", evening.line(2_000).checks(5_000, 5_000, 5_000).playing)
        assertEquals("1 direct", evening.checks(5_000).playing)
    }

    @Test
    fun `for six hours the next film starts in what fits`() {
        for ((hasVersions, expected) in listOf(false to "1 480", true to "3 direct")) {
            val evening = Evening(hasVersions).play().line(2_000)
            assertEquals(expected to 3, evening.play().playing to evening.driver.effectsOf<Load>().size)
            evening.driver.wait(6 * 3_600_000L + 1)
            assertEquals("1 direct", evening.play().playing)
        }
    }

    @Test
    fun `a film keeps its version while it shows its own subtitles, or has a delay`() {
        assertEquals("1 480", Evening(hasVersions = true, hasSubtitles = true).play().line(2_000).playing)
        assertEquals("1 480", Evening(hasVersions = true, delays = listOf(SubtitleDelay(0.5, subtitleFile = 9))).play().line(2_000).playing)
    }

    @Test
    fun `the rate of a converted picture is not remembered`() {
        val evening = Evening().play().line(2_000).line(1_000)
        assertEquals("1 360" to 2_000_000L, evening.playing to evening.driver.state.preferences.slowLine?.rate)
    }

    @Test
    fun `the user's choice wins`() {
        val original = Evening(hasVersions = true).play().line(2_000).send(PlayerEvent.ChooseQuality(ORIGINAL_QUALITY))
        assertEquals(listOf("1 direct", "1 direct"), listOf(original.line(100).playing, original.play().telegram(100).playing))
        assertEquals("1 480", Evening().play().send(PlayerEvent.ChooseQuality(480)).line(100).checks(9_000, 9_000).playing)
        assertEquals("1 480", Evening(hasVersions = true).play(versionIsChosen = true).telegram(100).line(2_000).playing)
    }

    @Test
    fun `a step that does not play is taken back, and not tried again`() {
        val refused = Evening().play().line(2_000).send(PlayerEvent.Failed(1, Failure.NotConverted("No."))).apply { driver.wait(3_600_000) }
        assertEquals("1 direct", refused.line(1_000).playing)
        val broken = Evening(hasVersions = true).play().line(2_500).send(PlayerEvent.Failed(1, Failure.Unreadable))
        assertEquals(listOf("1 direct", "3 direct"), listOf(broken.playing, broken.line(2_500).playing))
    }

    @Test
    fun `a busy converter is asked again after a minute, and then after two`() {
        val evening = Evening().play().line(2_000)
        for (pauseMs in listOf(60_000L, 120_000L)) {
            evening.send(PlayerEvent.Failed(1, Failure.Upstream("No room.", converterBusy = true))).driver.wait(pauseMs - 1)
            assertEquals("1 direct", evening.line(2_000).playing)
            evening.driver.wait(1)
            assertEquals("1 480", evening.line(2_000).playing)
        }
    }

    @Test
    fun `stored preferences without a quality are Automatic, and a stored height stays`() =
        assertEquals(Preferences(quality = null, mobileQuality = 480), json.decodeFromString<Preferences>("""{"mobile_quality":480}"""))
}
