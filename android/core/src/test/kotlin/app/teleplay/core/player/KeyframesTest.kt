package app.teleplay.core.player

import app.teleplay.core.state.ServerEffect
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.film
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory

/** The film has 6,000 seconds of 400 kB each. */
class KeyframesTest {
    private val seconds = listOf(20, 92, 100, 108, 116, 200, 5_995)
    private val found = PlayerEvent.KeyframesFound(1, Keyframes(seconds.map { it + 0.1 }, seconds.map { it * 400_000L }))

    private fun watching() = Driver().play(film(1), 100_000).send(found)

    private fun cached(fromSecond: Int, toSecond: Int) = PlayerEvent.CachedFound(1, listOf(fromSecond / 6e3f..toSecond / 6e3f))

    private val Driver.sought get() = effectsOf<EngineCommand.SeekTo>().map { it.ms }

    private fun resumed(startAt: Int, startMs: Long = startAt * 1_000L, parts: PlayerEvent = cached(0, 1)) =
        Driver().send(PlayerEvent.Play(film(1, startAt = startAt), startMs), parts, found).load()

    @TestFactory
    fun `where a finger on the timeline lands`() = table(
        "the nearest keyframe is earlier" to (111_000L to 108_100L),
        "the nearest keyframe is later" to (113_000L to 116_100L),
        "the nearest one would not move the film" to (103_500L to 108_100L),
        "nor backwards" to (97_000L to 92_100L),
        "only one in the wrong direction is near" to (99_000L to 99_000L),
        "none is near" to (150_000L to 150_000L),
        "before the first one" to (18_000L to 18_000L),
        "the end" to (6_000_000L to 5_997_000L),
    ) { _, (target, landing) ->
        assertEquals(listOf(landing), watching().send(PlayerEvent.Scrub(target), PlayerEvent.CommitSeek).sought)
    }

    @Test
    fun `keys and double taps go to a keyframe, the timeline shows it, and Back returns exactly`() {
        val driver = watching().press("Right").wait(400)
        assertEquals(108_100, driver.playback.shownMs)
        assertEquals(listOf(108_100L, 100_000L), driver.press("Back").sought)
        assertEquals(listOf(92_100L), watching().send(PlayerEvent.SeekBy(-10_000)).sought)
    }

    @Test
    fun `a place that is at home or in the buffer stays exact, and so does a chapter`() {
        fun landing(event: PlayerEvent) = watching().send(event, PlayerEvent.SeekBy(10_000)).sought.single()
        assertEquals(listOf(110_000L, 108_100L, 108_100L), listOf(cached(107, 112), cached(109, 200), cached(0, 110)).map(::landing))
        assertEquals(110_000, landing(PlayerEvent.Status(1, Phase.Ready, 100_000, 6_000_000, bufferedMs = 115_000)))
        assertEquals(listOf(110_000L), watching().send(PlayerEvent.SeekTo(110_000)).sought)
    }

    @Test
    fun `only a stored place that is not at home resumes at the keyframe before it`() {
        val drivers = listOf(resumed(115), resumed(127), resumed(115, parts = cached(100, 120)), resumed(50, startMs = 115_000))
        assertEquals(listOf(108_100L, 127_000L, 115_000L, 115_000L), drivers.map { it.effectsOf<Load>().single().startMs })
    }

    @Test
    fun `the stored place stays until the film has passed it, or the user seeks`() {
        fun Driver.saved() = press("Stop").effectsOf<ServerEffect.SaveProgress>().last().report.position
        val drivers = listOf(resumed(115).status(109_000), resumed(115).status(117_000), resumed(115).send(PlayerEvent.SeekTo(50_000)).status(50_000))
        assertEquals(listOf(115.0, 117.0, 50.0), drivers.map { it.saved() })
    }
}
