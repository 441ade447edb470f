package app.teleplay.core.stream

import app.teleplay.core.Clock
import app.teleplay.core.api.orNull
import kotlinx.coroutines.withTimeoutOrNull

/** A longer wait says nothing about the line: it is an outage, or the node waits for Telegram or for ffmpeg. */
private const val LONGEST_WAIT_MS = 1_000
private const val SAMPLE_MS = 1_000
private const val SAMPLES = 5
private const val PROBE_MS = 3_000L

/** Tells [onRate] the bits a second of the last five seconds in which a request has waited for the node's bytes. Any thread may use it. */
class LineMeter(private val clock: Clock, private val onRate: (Long) -> Unit) {
    private class Sample(var bytes: Long = 0, var ms: Long = 0)

    private val samples = ArrayDeque(listOf(Sample()))
    private var waiting = 0
    private var since = 0L

    /** Runs [request], whose pieces go to [sink]. The time before the first piece does not count, nor that in which [sink] holds a piece. */
    suspend fun measure(sink: suspend (ByteArray) -> Unit, request: suspend (sink: suspend (ByteArray) -> Unit) -> Unit) {
        var waits = false
        try {
            request { piece ->
                if (waits) endWait(piece.size)
                waits = false
                sink(piece)
                beginWait()
                waits = true
            }
        } finally {
            if (waits) endWait(0)
        }
    }

    @Synchronized
    private fun beginWait() {
        if (waiting++ == 0) since = clock.now()
    }

    @Synchronized
    private fun endWait(bytes: Int) {
        waiting--
        if (bytes == 0) return
        val waitedMs = clock.now() - since
        since += waitedMs
        if (waitedMs !in 0..LONGEST_WAIT_MS) return
        val sample = samples.last()
        sample.bytes += bytes
        sample.ms += waitedMs
        if (sample.ms < SAMPLE_MS) return
        if (samples.size == SAMPLES) {
            onRate(samples.sumOf { it.bytes } * 8_000 / samples.sumOf { it.ms })
            samples.removeFirst()
        }
        samples.addLast(Sample())
    }
}

/** Reads a range for at most three seconds, and returns the bits a second after its first piece. It is 0 if the read fails. */
internal suspend fun RangeReader.probe(from: Long, to: Long, clock: Clock): Long = orNull {
    var firstAt: Long? = null
    var bytes = 0L
    withTimeoutOrNull(PROBE_MS) { read(from, to) { if (firstAt == null) firstAt = clock.now() else bytes += it.size } }
    firstAt?.let { bytes * 8_000 / maxOf(1, clock.now() - it) }
} ?: 0
