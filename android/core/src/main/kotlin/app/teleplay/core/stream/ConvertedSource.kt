package app.teleplay.core.stream

import app.teleplay.core.api.Problem
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Job
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.launch
import java.io.IOException

/**
 * Reads a converted film as fragmented MP4. It has no fixed bytes, so an offset stands for a time: see [offsetOf]. Each [open] requests a new
 * stream. The offset 0, at which a player looks for the tracks, stands for [startMs], so that the server does not convert the film's beginning.
 */
class ConvertedSource(
    private val film: ConvertedFilm,
    private val version: String,
    private val startMs: Long,
    val durationMs: Long,
    private val scope: CoroutineScope,
    private val meter: LineMeter = LineMeter({ 0L }) {},
) : ByteSource {
    private var job: Job? = null
    private var pieces = Channel<ByteArray>()
    private var piece = ByteArray(0).inputStream()
    private var requestedMs = 0L

    /** The film time of the stream's time 0. It changes with each [open]. */
    var streamStartUs = 0L
        private set

    fun offsetOf(filmMs: Long): Long = filmMs.coerceAtLeast(0) + 1

    override fun open(offset: Long): Long {
        close()
        val from = if (offset == 0L) startMs else offset - 1
        val channel = Channel<ByteArray>(8) // the server waits while the player's buffer is full
        val start = CompletableDeferred<Long>()
        job = scope.launch {
            try {
                meter.measure(channel::send) { sink -> film.stream(version, from, { start.complete(it) }, sink) }
            } catch (e: Problem) {
                start.completeExceptionally(if (e.kind == Problem.Kind.Gone) Problem(e.kind, e.message, "no_version", text = e.text) else e)
                channel.close(e)
            }
        }.apply {
            invokeOnCompletion { cause ->
                val stopped = cause?.let { IOException("reading was stopped", it) }
                stopped?.let(start::completeExceptionally)
                channel.close(stopped)
            }
        }
        pieces = channel
        requestedMs = from
        streamStartUs = blocking { start.await() }
        return UNKNOWN_LENGTH
    }

    override fun read(into: ByteArray, at: Int, count: Int): Int {
        if (piece.available() == 0) {
            val result = pieces.tryReceive().takeIf { it.isSuccess } ?: blocking { pieces.receiveCatching() }
            result.exceptionOrNull()?.let { throw it }
            piece = result.getOrNull()?.inputStream() ?: return -1
        }
        return piece.read(into, at, count)
    }

    /**
     * Fails if the stream has ended at [lastMs], long before the film: behind some proxies a broken stream ends like a whole one. A stream that
     * brings almost nothing new is accepted, because a film may be shorter than it says.
     */
    fun checkEnd(lastMs: Long) {
        if (lastMs < durationMs - EARLY_END_MS && lastMs > requestedMs + NEW_CONTENT_MS) throw Problem.interrupted()
    }

    override fun close() {
        job?.cancel()
        piece = ByteArray(0).inputStream()
    }
}

private const val EARLY_END_MS = 10_000
private const val NEW_CONTENT_MS = 2_000
