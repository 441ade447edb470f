package app.teleplay.core.player

import kotlinx.serialization.Serializable
import kotlin.math.abs
import kotlin.math.roundToLong
import kotlin.math.sign

private const val SEEK_TOLERANCE_MS = 5_000
private const val RESUME_TOLERANCE_MS = 10_000

/** A seek to a keyframe moves at least so far in its direction. */
private const val SHORTEST_MOVE_MS = 1_000

/** The engine needs about so much of the film to begin. */
private const val FIRST_BYTES_MS = 1_000

/** The places from which a film plays with the fewest bytes. [times] are seconds just after a keyframe, and [offsets] the bytes of these keyframes. */
@Serializable
data class Keyframes(val times: List<Double> = emptyList(), val offsets: List<Long> = emptyList())

private class Keyframe(val ms: Long, val offset: Long)

private val Playback.index: List<Keyframe>
    get() = keyframes?.run { times.zip(offsets) { seconds, offset -> Keyframe((seconds * 1_000).roundToLong(), offset) } }.orEmpty()

/** Estimates the byte of a time from the keyframes around it. */
private fun Playback.offsetAt(ms: Long): Long {
    val (earlier, later) = index.partition { it.ms <= ms }
    val from = earlier.lastOrNull() ?: Keyframe(0, 0)
    val to = later.firstOrNull() ?: Keyframe(durationMs, source.fileSize)
    return if (ms >= to.ms) to.offset else from.offset + (to.offset - from.offset) * (ms - from.ms) / (to.ms - from.ms)
}

/** Whether the server has all bytes between two times at home. */
internal fun Playback.isCached(fromMs: Long, toMs: Long): Boolean {
    val (from, to) = listOf(fromMs, toMs).map { offsetAt(it).toFloat() / source.fileSize }
    return cached.any { from in it && to in it }
}

/** Returns the keyframe before a place that must come from Telegram, and null for other places. */
private fun Playback.keyframeToFetch(ms: Long): Long? = index.lastOrNull { it.ms <= ms }?.ms?.takeUnless { isCached(it, ms + FIRST_BYTES_MS) }

/** Returns where a seek from the timeline or a skip key goes: to a near keyframe if that saves a wait for Telegram. */
internal fun Playback.landingFor(targetMs: Long): Long {
    if (targetMs in positionMs..bufferedMs || !isBeforeEnd(targetMs) || keyframeToFetch(targetMs) == null) return targetMs
    val direction = (targetMs - positionMs).sign
    val near = index.map { it.ms }.filter { abs(it - targetMs) <= SEEK_TOLERANCE_MS && (it - positionMs) * direction >= SHORTEST_MOVE_MS && isBeforeEnd(it) }
    return near.minByOrNull { abs(it - targetMs) } ?: targetMs
}

private fun Playback.isBeforeEnd(ms: Long) = beforeEnd(ms + 1) > ms

/** Whether the film is about to start at its stored place. */
internal val Playback.resumes: Boolean get() = isVideo && reportedAt == null && keptPlaceMs == null && positionMs > 0 && positionMs == file.startAt * 1_000L

/** Lets a film that [resumes] begin at the keyframe before its place, if that saves a wait for Telegram. */
internal fun Playback.resumingAtKeyframe(): Playback {
    val startMs = keyframeToFetch(positionMs)?.takeIf { resumes && positionMs - it <= RESUME_TOLERANCE_MS } ?: return this
    return copy(positionMs = startMs, watchedToMs = positionMs)
}
