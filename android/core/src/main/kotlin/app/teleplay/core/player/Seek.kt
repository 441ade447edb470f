package app.teleplay.core.player

import app.teleplay.core.state.AppState
import app.teleplay.core.state.Step
import app.teleplay.core.state.step
import app.teleplay.core.text.sentences
import app.teleplay.core.text.t

/** After this time without a press, the player goes to the target, and the next press is a small step again. */
private const val SEEK_PAUSE_MS = 1_500L

/** A single press waits only this long for a second one. */
private const val SECOND_PRESS_MS = 400L

/** Remote controls repeat a key at very different rates, so a held key moves by time. The web app's `held-key.ts` has the same rule. */
private const val HELD_STEP_MS = 250
private const val HELD_STEPS_PER_SIZE = 5
private const val PRESSES_PER_SIZE = 3
private val stepSizesMs = listOf(10, 30, 60, 120, 300).map { it * 1_000L }

/** A short film has at least so many steps, unless they would be below the smallest size. */
private const val FEWEST_STEPS = 20

/** Presses that follow each other, a held key, or a finger. They only move the target: the seek is [pending] until they end. */
data class Seek(
    val originMs: Long,
    val targetMs: Long,
    val direction: Int = 0,
    val presses: Int = 0,
    val heldSteps: Int = 0,
    val movedAt: Long = Long.MAX_VALUE,
    val pending: Boolean = true,
    val isSinglePress: Boolean = false,
) {
    /** A single press needs none, because the film itself jumps soon. */
    val showsPreview: Boolean get() = pending && !isSinglePress
}

/** Returns the seek after one more press. [direction] is -1 or 1. Changing it starts with small steps again. */
internal fun Playback.seekAfterPress(direction: Int, now: Long): Seek {
    val presses = if (seek?.direction == direction) seek.presses else 0
    val target = beforeEnd(shownMs + direction * stepSizeMs(presses / PRESSES_PER_SIZE))
    return Seek(seek?.originMs ?: positionMs, target, direction, presses + 1, movedAt = now, isSinglePress = seek == null)
}

/** Returns the seek after its key has repeated. */
internal fun Playback.seekAfterRepeat(seek: Seek, now: Long): Seek {
    if (now - seek.movedAt < HELD_STEP_MS) return seek
    val target = beforeEnd(seek.targetMs + seek.direction * stepSizeMs(seek.heldSteps / HELD_STEPS_PER_SIZE))
    return Seek(seek.originMs, target, seek.direction, heldSteps = seek.heldSteps + 1, movedAt = now)
}

private fun Playback.stepSizeMs(level: Int) = stepSizesMs.take(level + 1).lastOrNull { it <= durationMs / FEWEST_STEPS } ?: stepSizesMs.first()

/** Seeking stops just before the end, so that a held key does not mark the film as watched and start the next one. */
internal fun Playback.beforeEnd(ms: Long): Long = (if (durationMs > 0) minOf(ms, maxOf(durationMs - 3_000, positionMs)) else ms).coerceAtLeast(0)

internal fun moveTarget(state: AppState, playback: Playback, seek: Seek): Step =
    if (playback.tracks.seekable) state.withPlayback(playback.copy(seek = seek)).withControls().step() else state.tellUnseekable(playback).step()

/** Returns null unless the time of the seek has come. */
internal fun tickSeek(state: AppState, playback: Playback): Step? {
    val seek = playback.seek ?: return null
    return when {
        state.now - SEEK_PAUSE_MS >= seek.movedAt -> finishSeek(state, playback, seek)
        seek.isSinglePress && state.now - SECOND_PRESS_MS >= seek.movedAt -> goToTarget(state, playback, seek)
        else -> null
    }
}

/** The seek stays on the timeline for a moment, so that Back can undo it. */
internal fun goToTarget(state: AppState, playback: Playback, seek: Seek): Step? {
    if (!seek.pending) return null
    val landingMs = playback.landingFor(seek.targetMs)
    return seekTo(state, playback.copy(seek = seek.copy(targetMs = landingMs, pending = false)), landingMs)
}

internal fun finishSeek(state: AppState, playback: Playback, seek: Seek): Step =
    if (seek.pending) seekTo(state, playback.copy(seek = null), playback.landingFor(seek.targetMs)) else state.withPlayback(playback.copy(seek = null)).step()

internal fun seekTo(state: AppState, playback: Playback, ms: Long): Step {
    if (!playback.tracks.seekable && ms > 0) return state.withPlayback(playback.copy(seek = null)).tellUnseekable(playback).step()
    val loaded = playback.phase != Phase.Preparing
    val phase = if (playback.phase == Phase.Ended) Phase.Buffering else playback.phase
    val moved = playback.keepingPlace().copy(positionMs = ms, nextAt = null, phase = phase, restored = false, resumedMs = null, watchedToMs = 0)
    if (playback.released) return if (state.visible) reload(state, moved) else state.withPlayback(moved).step()
    return state.withPlayback(moved).step(EngineCommand.SeekTo(ms).takeIf { loaded })
}

internal fun Playback.keepingPlace() = copy(keptPlaceMs = placeMs)

internal fun AppState.tellUnseekable(playback: Playback) =
    notify(sentences(t("This device can play this file only from its beginning."), playback.ladder.advice))
