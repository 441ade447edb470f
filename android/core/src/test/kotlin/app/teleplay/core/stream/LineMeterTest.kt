package app.teleplay.core.stream

import app.teleplay.core.Clock
import app.teleplay.core.api.Problem
import kotlinx.coroutines.delay
import kotlinx.coroutines.joinAll
import kotlinx.coroutines.launch
import kotlinx.coroutines.test.TestScope
import kotlinx.coroutines.test.runTest
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test

class LineMeterTest {
    private val rates = ArrayList<Long>()

    private fun TestScope.clock() = testScheduler.timeSource.markNow().let { start -> Clock { start.elapsedNow().inWholeMilliseconds } }

    /** Sends a piece of 25 kB after each wait. With waits of 100 ms that is 2 Mbit/s. */
    private fun line(waits: List<Long>) = RangeReader { _, _, sink ->
        for (ms in waits) {
            delay(ms)
            sink(ByteArray(25_000))
        }
    }

    private fun steady(pieces: Int) = List(pieces) { 100L }

    @Test
    fun `the wait for the first byte, an outage and a full player do not count`() = runTest {
        val reader = line(listOf(900L) + steady(30) + 8_000L + steady(30))
        LineMeter(clock()) { rates += it }.measure({ delay(700) }) { reader.read(0, 1, it) }
        assertEquals(listOf(2_000_000L, 2_000_000L), rates)
    }

    @Test
    fun `parallel requests add up`() = runTest {
        val meter = LineMeter(clock()) { rates += it }
        List(3) { launch { meter.measure({}) { sink -> line(steady(62)).read(0, 1, sink) } } }.joinAll()
        assertEquals(6_000_000, rates.last())
    }

    @Test
    fun `a probe ends after three seconds, and a failure is no rate`() = runTest {
        val clock = clock()
        assertEquals(1_931_034L to 3_000L, line(steady(1_000)).probe(0, 1, clock) to clock.now())
        assertEquals(0, RangeReader { _, _, _ -> throw Problem.unreachable() }.probe(0, 1, clock))
    }
}
