package app.teleplay.core.player

import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Effect
import app.teleplay.core.state.Key
import app.teleplay.core.state.KeyFilter
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.episode
import app.teleplay.core.testing.film
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

class SeekTest {
    private fun repeated(key: String, times: Int) = List(times) { key }.joinToString(" ")

    @TestFactory
    fun `TV5 - the seconds to which the engine is sent, from second 1000 of 6000`() = table(
        "Right" to emptyList(),
        "Right pause" to listOf(1010),
        "Left pause wait" to listOf(990),
        "Right pause Back" to listOf(1010, 1000),
        "Right Right pause" to emptyList(),
        "Right Right Ok" to listOf(1020),
        "Right wait Right wait" to listOf(1010, 1020),
        "${repeated("Right", 4)} Ok" to listOf(1060),
        "${repeated("Right", 7)} Ok" to listOf(1180),
        "${repeated("Right", 10)} wait" to listOf(1420),
        "${repeated("Right", 14)} Ok" to listOf(2260),
        "${repeated("Right", 7)} wait Right pause" to listOf(1180, 1190),
        "${repeated("Right", 7)} Left Ok" to listOf(1170),
        "${repeated("Right", 7)} Back" to listOf(1000),
        "${repeated("Right", 60)} Ok" to listOf(5997),
        "${repeated("Left", 60)} Ok" to listOf(0),
        "Forward Forward wait" to listOf(1020),
        "Rewind pause" to listOf(990),
        "Down Right Right" to emptyList(),
    ) { keys, seconds ->
        val driver = Driver().play(film(1), 1_000_000)
        val waits = mapOf("pause" to 400L, "wait" to 1_500L)
        keys.split(' ').forEach { waits[it]?.let(driver::wait) ?: driver.wait(200).press(it) }
        assertEquals(seconds, driver.effectsOf<EngineCommand.SeekTo>().map { (it.ms / 1_000).toInt() })
        assertTrue(driver.playback.playing)
    }

    @TestFactory
    fun `TV5 - what the keys do while the controls are hidden`() = table(
        "" to "playing, hidden, Position",
        "Ok" to "paused, shown, Position",
        "Ok wait" to "paused, shown, Position",
        "Ok Back" to "paused, hidden, Position",
        "Ok Back Up wait" to "paused, shown, Position",
        "Ok Back Ok" to "playing, shown, Position",
        "Ok Back Back" to "closed",
        "Ok Ok wait" to "playing, hidden, Position",
        "PlayPause" to "paused, shown, Position",
        "Pause Pause Play" to "playing, shown, Position",
        "Up" to "playing, shown, Position",
        "Down" to "playing, shown, Pause",
        "Down Ok" to "paused, shown, Play",
        "Down Right" to "playing, shown, Subtitles",
        "Down Right wait" to "playing, hidden, Position",
        "Down Right Ok wait Back" to "playing, hidden, Position",
        "Down Back" to "playing, hidden, Position",
        "Menu" to "playing, hidden, Speed",
        "Back" to "closed",
        "Down Back Back" to "closed",
        "Stop" to "closed",
    ) { keys, expected ->
        val driver = Driver().play(film(1))
        keys.split(' ').forEach { if (it == "wait") driver.wait(5_000) else driver.press(it) }
        val actual = driver.state.playback?.run {
            "${if (playing) "playing" else "paused"}, ${if (showsControls(driver.now)) "shown" else "hidden"}, ${driver.focused}"
        }
        assertEquals(expected, actual ?: "closed")
    }

    @Test
    fun `P2 - a slide seeks when the finger is lifted, however long it rests`() {
        val driver = Driver(isTv = false).play(film(1), 60_000).send(PlayerEvent.Scrub(90_000)).wait(10_000)
        assertEquals(90_000L to emptyList<Effect>(), driver.playback.shownMs to driver.effects)
        assertEquals(EngineCommand.SeekTo(90_000), driver.send(PlayerEvent.CommitSeek).effects.first())
    }

    @Test
    fun `P2 - the lock leaves only its own button`() {
        val driver = Driver(isTv = false).play(film(1)).send(PlayerEvent.ShowControls(true)).tap("Lock")
        assertEquals(listOf("Unlock"), driver.press("Back Back").titles)
        assertTrue("Pause" in driver.tap("Unlock").titles)
    }

    @Test
    fun `TV6 - OK skips a chapter that is an intro`() {
        val chapters = listOf(Chapter(0, "Cold open"), Chapter(60_000, "2. Intro"), Chapter(150_000, "Introduction of the hero"))
        val driver = Driver().play(episode(1)).send(PlayerEvent.TracksFound(101, Tracks(chapters = chapters)))
        assertEquals(listOf("Position", "Skip intro", "Position"), listOf(59_000L, 60_000, 151_000).map { driver.status(it).focused })
        assertEquals(listOf(EngineCommand.SeekTo(150_000)), driver.status(70_000).press("Ok").effectsOf<EngineCommand>())
    }

    @Test
    fun `a key that arrives between the end of the controls and the next tick seeks`() {
        val driver = Driver().play(film(1)).press("Down").apply { now += 5_000 }.press("Right").wait(400)
        assertEquals(listOf(EngineCommand.SeekTo(10_000)), driver.effectsOf<EngineCommand>())
    }

    @TestFactory
    fun `a held key moves by time and by the film's length, and the film follows at its release`() = table(
        "2700 s, held 1000 ms, repeats every 50 ms" to 40,
        "2700 s, held 3000 ms, repeats every 50 ms" to 180,
        "2700 s, held 3000 ms, repeats every 25 ms" to 270,
        "2700 s, held 3000 ms, repeats every 250 ms" to 270,
        "2700 s, held 6000 ms, repeats every 250 ms" to 1_470,
        "300 s, held 3000 ms, repeats every 250 ms" to 120,
    ) { case, second ->
        val (length, heldMs, everyMs) = case.split(' ').mapNotNull { it.toLongOrNull() }
        val driver = Driver().play(film(1).copy(duration = length.toDouble()))
        val (filter, start) = KeyFilter() to driver.now
        for (ms in listOf(0L) + (400..heldMs step everyMs)) {
            driver.now = start + ms
            filter.eventFor(Key.Right, isDown = true, repeated = ms > 0, driver.now)?.let { driver.send(it, AppEvent.Tick) }
        }
        assertEquals(true to emptyList<Effect>(), driver.playback.seek?.showsPreview to driver.effects)
        driver.send(checkNotNull(filter.eventFor(Key.Right, isDown = false, repeated = false, driver.now)))
        assertEquals(listOf(EngineCommand.SeekTo(second * 1_000L)), driver.effects)
    }
}
