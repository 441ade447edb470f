package app.teleplay.core.player

import app.teleplay.core.api.Plan
import app.teleplay.core.api.PlanStep
import app.teleplay.core.api.Wish
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.song
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

class ConvertedSongTest {
    private val failure = PlayerEvent.Failed(1, Failure.Unreadable)

    /** The engine may report one failure twice. */
    private fun failed() = Driver().play(song(1)).send(failure, failure)

    private fun Driver.answer(planned: Planned) = send(PlayerEvent.Prepared(song(1), emptyList(), planned))

    @Test
    fun `a song that the device cannot play continues as a converted version`() {
        val driver = failed().answer(Planned(Wish(), Plan(listOf(PlanStep("direct"), PlanStep("sound", version = "song-aac")))))
        assertEquals(listOf(Wish()), driver.effectsOf<ServerEffect.Prepare>().map { it.wish })
        assertEquals(listOf("song-aac"), driver.effectsOf<Load>().map { it.version })
        assertFalse(driver.playback.recovery.stopped)
        assertTrue(driver.send(failure).playback.recovery.stopped)
    }

    @Test
    fun `without a converted version the song fails at its second try`() {
        for (planned in listOf(Planned(Wish(), Plan(listOf(PlanStep("direct")))), Planned(Wish(), null))) {
            assertTrue(failed().answer(planned).send(failure).playback.recovery.stopped)
        }
    }
}
