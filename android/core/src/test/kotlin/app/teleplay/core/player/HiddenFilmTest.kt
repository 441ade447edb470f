package app.teleplay.core.player

import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Effect
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.episode
import app.teleplay.core.testing.film
import app.teleplay.core.testing.song
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Test

class HiddenFilmTest {
    private val hide = AppEvent.Visible(false)
    private val show = AppEvent.Visible(true)

    private fun Driver.loads() = effectsOf<Load>().map { it.startMs to it.playing }

    @Test
    fun `a television stops the engine of a hidden film, ignores Play, and loads the film paused when it is shown`() {
        val driver = Driver().play(film(1)).status(777_000).send(hide)
        assertEquals(EngineCommand.Stop, driver.effects.last())
        driver.effects.clear()
        driver.send(PlayerEvent.SetPlaying(true), PlayerEvent.Failed(1, Failure.Unreadable)).wait(60_000)
        assertEquals(emptyList<Effect>() to false, driver.effects to driver.playback.playing)
        assertEquals(listOf(777_000L to false), driver.send(show).load().loads())
        assertEquals(EngineCommand.SetPlaying(true), driver.press("Ok").effects.last())
    }

    @Test
    fun `a film that is opened or prepared behind another app gets no decoder until it is shown`() {
        for (events in listOf(arrayOf(hide, PlayerEvent.Play(film(1), 5_000)), arrayOf(PlayerEvent.Play(film(1), 5_000), hide))) {
            val driver = Driver().send(*events, PlayerEvent.Prepared(film(1), emptyList()))
            assertEquals(0, driver.loads().size)
            assertEquals(listOf(5_000L to (events[0] == hide)), driver.send(show).load().loads())
        }
    }

    @Test
    fun `an episode that has ended is loaded again only for a seek`() {
        val driver = Driver().play(episode(1)).send(PlayerEvent.NextFound(101, episode(2))).status(2_700_000, Phase.Ended).send(hide, show)
        assertEquals("Play now", driver.focused)
        assertEquals(listOf(2_690_000L to false), driver.press("Rewind").wait(400).load().loads())
    }

    @Test
    fun `a phone keeps its film, and a television its song`() {
        for (driver in listOf(Driver(isTv = false).play(film(1)), Driver().play(song(1)))) {
            assertFalse(EngineCommand.Stop in driver.send(hide, PlayerEvent.SetPlaying(true)).effects)
            assertEquals(true to Phase.Ready, driver.send(show).playback.run { playing to phase })
        }
    }
}
