package app.teleplay.core.run

import app.teleplay.core.api.Problem
import app.teleplay.core.api.decodeOrNull
import app.teleplay.core.player.Playback
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.isDownloaded
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Event
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.collectLatest
import kotlinx.coroutines.flow.distinctUntilChanged
import kotlinx.coroutines.flow.dropWhile
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.launch
import kotlinx.coroutines.withTimeoutOrNull
import kotlinx.serialization.Serializable

private const val CACHED_INTERVAL_MS = 3_000L
private const val ANSWER_MS = 10_000L

/** A film has at most this many previews, which bounds their memory and the node's work. */
private const val MAX_PREVIEWS = 300

/** Keyframes are seldom closer. */
private const val MIN_PREVIEW_SECONDS = 2

@Serializable
private class Cached(val size: Long, val ranges: List<CachedRange>, val rate: Long = 0)

@Serializable
private class CachedRange(val start: Long, val end: Long)

/** Loads the cached parts and the seek previews of the open file while the timeline shows them. The user is never told of a failure. */
internal class TimelineLoader(private val state: StateFlow<AppState>, private val fetch: suspend (String) -> ByteArray, private val dispatch: (Event) -> Unit) {
    suspend fun run() = state.map { it.playback?.file?.id }.distinctUntilChanged().collectLatest { id ->
        if (id == null) return@collectLatest
        coroutineScope {
            launch { followCached(id) }
            followPreviews(id)
        }
    }

    private suspend fun followCached(id: Int) {
        val route = Route("/api/files/$id/cached")
        while (route.exists) {
            state.first { it.visible && it.fullScreen.screen == PlayerScreen && it.playback?.needsCached(it.now) == true && !it.isDownloaded(id) }
            route.get()?.let { decodeOrNull<Cached>(it.decodeToString()) }?.takeIf { it.size > 0 }?.let { cached ->
                dispatch(PlayerEvent.CachedFound(id, cached.ranges.map { it.start.toFloat() / cached.size..it.end.toFloat() / cached.size }, cached.rate))
            }
            delay(CACHED_INTERVAL_MS)
        }
    }

    /** Loads one preview at a time, and skips the positions that were passed meanwhile. */
    private suspend fun followPreviews(id: Int) {
        val route = Route("/api/files/$id/previews/")
        val loaded = HashMap<Long, ByteArray>()
        state.map { it.playback?.previewSecond }.distinctUntilChanged().dropWhile { it == null }.collect { second ->
            dispatch(PlayerEvent.PreviewFound(id, second?.let { loaded[it] ?: route.get("$it")?.also { jpeg -> loaded[it] = jpeg } }))
        }
    }

    private inner class Route(private val path: String) {
        /** It is false once the server has said that it has nothing for this file. */
        var exists = true

        /** Returns null if the server sends nothing. */
        suspend fun get(rest: String = ""): ByteArray? = try {
            if (exists) withTimeoutOrNull(ANSWER_MS) { fetch(path + rest) }?.takeIf { it.isNotEmpty() } else null
        } catch (e: Problem) {
            exists = e.kind != Problem.Kind.Gone
            null
        }
    }
}

/** The same answer has Telegram's rate, by which a stalled film finds a smaller version. */
private fun Playback.needsCached(now: Long) = showsControls(now) || (stalls.beganAt != null && !recovery.stopped && versions.any { it.smaller })

/** The second whose preview stands for the target of the seek, or null. */
private val Playback.previewSecond: Long?
    get() {
        val target = seek?.takeIf { it.showsPreview && isVideo && durationMs > 0 }?.targetMs ?: return null
        val distance = maxOf(MIN_PREVIEW_SECONDS.toLong(), (durationMs / 1_000 + MAX_PREVIEWS - 1) / MAX_PREVIEWS)
        return target / 1_000 / distance * distance
    }
