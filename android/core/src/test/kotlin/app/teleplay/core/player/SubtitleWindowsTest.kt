package app.teleplay.core.player

import app.teleplay.core.api.Problem
import kotlinx.coroutines.ExperimentalCoroutinesApi
import kotlinx.coroutines.delay
import kotlinx.coroutines.launch
import kotlinx.coroutines.test.TestScope
import kotlinx.coroutines.test.currentTime
import kotlinx.coroutines.test.runTest
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** The film has a cue of 4 s at 8 s, 18 s, and so on. A window is a minute long, and takes a second to load. */
@OptIn(ExperimentalCoroutinesApi::class)
class SubtitleWindowsTest {
    private val cues = (8_000L..200_000 step 10_000).map { Timed(it, it + 4_000, it) }
    private val requests = ArrayList<Long>()
    private val shown = ArrayList<Pair<Long, Long?>>()
    private var problem: Problem? = null
    private var jumpMs = 0L

    private val windows = SubtitleWindows(200_000) { from ->
        requests += from
        delay(1_000)
        problem?.let { throw it }
        Timed(from, from + 60_000, cues.filter { it.endMs > from && it.startMs < from + 60_000 })
    }

    private fun TestScope.follow() = backgroundScope.launch { windows.follow({ currentTime + jumpMs }) { shown += currentTime + jumpMs to it } }

    @Test
    fun `each cue comes and goes on time, also across windows, and each window is loaded once`() = runTest {
        follow()
        delay(230_000)
        assertEquals(cues.flatMap { listOf(it.startMs to it.value, it.endMs to null) }, shown)
        assertEquals(listOf(0L, 60_000, 120_000, 180_000), requests)
    }

    @Test
    fun `a seek hides the cue, and loads only the new position`() = runTest {
        jumpMs = 150_000
        follow()
        delay(1_510)
        jumpMs = 17_500
        delay(2_000)
        assertEquals(listOf(148_000L, null, 18_000L), shown.map { it.second })
        assertEquals(listOf(150_000L, 19_025), requests)
    }

    @Test
    fun `an outage only delays the cues, and a refusal ends them`() = runTest {
        problem = Problem.unreachable()
        val job = follow()
        delay(5_500)
        problem = null
        delay(4_000)
        assertEquals(listOf(8_000L to 8_000L), shown)
        job.cancel()
        problem = Problem(Problem.Kind.Gone, "This film has no such track.")
        assertEquals(problem?.message, assertThrows<Problem> { windows.follow({ 0 }) {} }.message)
    }
}
