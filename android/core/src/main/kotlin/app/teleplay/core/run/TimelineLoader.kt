package app.teleplay.core.run

import app.teleplay.core.api.Problem
import app.teleplay.core.api.decodeOrNull
import app.teleplay.core.player.Keyframes
import app.teleplay.core.player.Playback
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.isDownloaded
import app.teleplay.core.player.watchesLine
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Event
import kotlinx.coroutines.CompletableJob
import kotlinx.coroutines.Job
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.collectLatest
import kotlinx.coroutines.flow.distinctUntilChanged
import kotlinx.coroutines.flow.dropWhile
import kotlinx.coroutines.flow.filter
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

/** Loads the keyframes of the open file, and its cached parts and seek previews while they are needed. The user is never told of a failure. */
internal class TimelineLoader(private val state: StateFlow<AppState>, private val fetch: suspend (String) -> ByteArray, private val dispatch: (Event) -> Unit) {
    suspend fun run() = state.map { it.playback?.source?.id }.distinctUntilChanged().collectLatest { id ->
        if (id == null) return@collectLatest
        coroutineScope {
            val knowsCached = Job()
            launch { followCached(id, knowsCached) }
            launch { followKeyframes(id, knowsCached) }
            followPreviews(id)
        }
    }

    /** The keyframes wait for the cached parts, because no place would count as at home without these. */
    private suspend fun followKeyframes(id: Int, knowsCached: Job) {
        val needed = state.value.run { playback?.run { isVideo && !source.atHome } == true && !isDownloaded(id) }
        val found = if (needed) Route("/api/files/$id/keyframes").get()?.let { decodeOrNull<Keyframes>(it.decodeToString()) } else null
        if (found != null) knowsCached.join()
        // A file that is opened again has lost them.
        val lacking = state.filter { it.playback?.run { source.id == id && keyframes == null } == true }
        lacking.collect { dispatch(PlayerEvent.KeyframesFound(id, found ?: Keyframes())) }
    }

    private suspend fun followCached(id: Int, answered: CompletableJob) {
        val route = Route("/api/files/$id/cached")
        while (route.exists) {
            state.first { it.visible && it.fullScreen.screen == PlayerScreen && it.playback?.needsCached(it.now) == true && !it.isDownloaded(id) }
            route.get()?.let { decodeOrNull<Cached>(it.decodeToString()) }?.takeIf { it.size > 0 }?.let { cached ->
                dispatch(PlayerEvent.CachedFound(id, cached.ranges.map { it.start.toFloat() / cached.size..it.end.toFloat() / cached.size }, cached.rate))
                answered.complete()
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
private fun Playback.needsCached(now: Long) = showsControls(now) || watchesLine || (stalls.beganAt != null && !recovery.stopped && versions.any { it.smaller })

/** The second whose preview stands for the target of the seek, or null. */
private val Playback.previewSecond: Long?
    get() {
        val target = seek?.takeIf { it.showsPreview && isVideo && durationMs > 0 }?.targetMs ?: return null
        val distance = maxOf(MIN_PREVIEW_SECONDS.toLong(), (durationMs / 1_000 + MAX_PREVIEWS - 1) / MAX_PREVIEWS)
        return target / 1_000 / distance * distance
    }
