package app.teleplay.core.player

import app.teleplay.core.api.Problem
import app.teleplay.core.backoffMs
import kotlinx.coroutines.Job
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.launch

/** What is shown from [startMs] until just before [endMs]. */
class Timed<T>(val startMs: Long, val endMs: Long, val value: T) {
    operator fun contains(ms: Long) = ms in startMs..<endMs
}

/**
 * Shows a text track of a film, which the server sends in windows of time. [load] returns the window that begins at a time, with cues that do
 * not overlap. It is called again while the server is unavailable.
 */
class SubtitleWindows<T>(private val durationMs: Long, private val load: suspend (fromMs: Long) -> Timed<List<Timed<T>>>) {
    /** Calls [show] whenever the cue at [position] changes, until it is cancelled or the server refuses. It must run on one thread. */
    suspend fun follow(position: () -> Long, show: (T?) -> Unit): Unit = coroutineScope {
        val windows = ArrayList<Timed<List<Timed<T>>>>() // the current one, and the ones right after it
        var loading: Job? = null
        var loadingFrom = 0L
        var shown: Timed<T>? = null
        while (true) {
            val now = position().coerceAtLeast(0)
            while (windows.isNotEmpty() && now !in windows.first()) windows.removeAt(0)
            val cue = windows.firstOrNull()?.value?.find { now in it }
            if (cue !== shown) show(cue?.value)
            shown = cue
            val from = windows.lastOrNull()?.endMs ?: now
            if (now !in loadingFrom - AHEAD_MS..loadingFrom + AHEAD_MS) loading?.cancel()
            if (loading?.isActive != true && from < durationMs && from - now < AHEAD_MS) {
                loadingFrom = from
                loading = launch { windows += loadPatiently(from) }
            }
            delay(STEP_MS)
        }
    }

    private suspend fun loadPatiently(fromMs: Long): Timed<List<Timed<T>>> {
        var failures = 0
        while (true) {
            try {
                return load(fromMs).let { Timed(fromMs, maxOf(it.endMs, fromMs + SHORTEST_WINDOW_MS), it.value) }
            } catch (e: Problem) {
                if (e.kind != Problem.Kind.Unavailable) throw e
                delay(maxOf(e.retryAfterMs, backoffMs(failures++)))
            }
        }
    }
}

private const val AHEAD_MS = 30_000
private const val SHORTEST_WINDOW_MS = 1_000

/** Less than one frame of a film. */
private const val STEP_MS = 25L
