package app.teleplay.core.run

import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Event
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.film
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.launch
import kotlinx.coroutines.test.runTest
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

class PlayerReportsTest {
    @Test
    fun `only a wait in the middle of a film is reported as a stall, and a hidden paused player is silent`() = runTest {
        val driver = Driver().play(film(1))
        val state = MutableStateFlow(driver.state)
        val reports = ArrayList<String>()
        backgroundScope.launch { reportPlayer(state) { id, activity -> reports += "$id $activity" } }

        suspend fun after(vararg events: Event, waitMs: Long = 500): String {
            reports.clear()
            events.forEach { state.value = driver.send(it).state }
            delay(waitMs)
            return reports.joinToString()
        }

        fun status(phase: Phase, positionMs: Long) = PlayerEvent.Status(1, phase, positionMs, 0)

        assertEquals("1 playing, 1 playing", after(waitMs = 15_000))
        assertEquals("1 stalled", after(status(Phase.Buffering, 9_000)))
        assertEquals("1 stalled, 1 stalled", after(waitMs = 2_000))
        assertEquals("1 paused", after(PlayerEvent.SetPlaying(false)))
        assertEquals("1 playing", after(PlayerEvent.SetPlaying(true), status(Phase.Ready, 9_000)))
        assertEquals("1 loading", after(PlayerEvent.SeekTo(90_000), status(Phase.Buffering, 90_000)))
        assertEquals("1 stopped, 2 loading", after(PlayerEvent.Play(film(2), 0)))
        assertEquals("2 stopped", after(AppEvent.Visible(false), waitMs = 60_000))
    }
}
