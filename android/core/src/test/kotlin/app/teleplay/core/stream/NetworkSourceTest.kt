package app.teleplay.core.stream

import app.teleplay.core.testing.WAIT_LIMIT_MS
import app.teleplay.core.testing.readAll
import app.teleplay.core.testing.realClock
import app.teleplay.core.testing.table
import app.teleplay.core.testing.test
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Job
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.update
import kotlinx.coroutines.job
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withTimeout
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory
import java.io.InterruptedIOException
import java.util.concurrent.atomic.AtomicLong
import kotlin.concurrent.thread

class NetworkSourceTest {
    private val size = 100L shl 20
    private val fetched = MutableStateFlow(0L)
    private val reader = RangeReader { from, to, sink ->
        for (at in from until to step PIECE_BYTES.toLong()) {
            val piece = ByteArray(minOf(PIECE_BYTES.toLong(), to - at).toInt()) { byteAt(at + it) }
            fetched.update { it + piece.size }
            sink(piece)
        }
    }

    private fun byteAt(offset: Long) = (offset.toInt() % 251).toByte()

    /** With this clock, each piece takes 20 ms: the connection gives 3.3 MB/s. */
    private fun CoroutineScope.source(filmBytesPerSecond: Long) =
        AtomicLong().let { time -> NetworkSource(reader, size, filmBytesPerSecond, this, { time.addAndGet(20) }) }

    @TestFactory
    fun `the most bytes that are fetched ahead of the player`() = table(
        "a film of 1 MB/s: one connection" to (1_000_000L to 0..6L * PIECE_BYTES),
        "a film of 2 MB/s: three ranges" to (2_000_000L to 2L * RANGE_BYTES..3L * RANGE_BYTES),
    ) { _, (rate, ahead) ->
        test {
            fetched.value = 0
            var most = 0L
            val bytes = source(rate).readAll(from = 5) { read ->
                if (read == 10 shl 20) runBlocking { withTimeout(WAIT_LIMIT_MS) { fetched.first { it - read >= ahead.first } } }
                most = maxOf(most, fetched.value - read)
            }
            assertEquals(size - 5, bytes.indices.count { bytes[it] == byteAt(it + 5L) }.toLong())
            assertTrue(most in ahead, "$most")
            assertTrue(most + PLAYER_BUFFER_BYTES <= 64_000_000)
        }
    }

    @Test
    fun `an interrupt ends a wait, and closing ends the request`() = test {
        val asked = CompletableDeferred<Job>()
        val silent = RangeReader { _, _, _ ->
            asked.complete(currentCoroutineContext().job)
            awaitCancellation()
        }
        val failure = CompletableDeferred<Throwable?>()
        val player = thread { failure.complete(runCatching { NetworkSource(silent, size, 1, this, realClock).readAll() }.exceptionOrNull()) }
        val request = asked.await()
        player.interrupt()
        assertTrue(failure.await() is InterruptedIOException)
        request.join()
    }
}
