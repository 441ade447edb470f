package app.teleplay.core.player

import app.teleplay.core.state.AppState
import app.teleplay.core.state.Step
import app.teleplay.core.state.handle
import app.teleplay.core.state.step

/** When a book or music pauses by itself. */
sealed interface SleepTimer {
    data class After(val minutes: Int, val endsAt: Long = 0) : SleepTimer

    /** A file without chapters is one chapter. */
    data object EndOfChapter : SleepTimer
}

/** Two positions of the engine that are further apart have a seek between them. */
private const val MAX_STEP_MS = 5_000

internal fun SleepTimer.started(now: Long) = if (this is SleepTimer.After) copy(endsAt = now + minutes * 60_000L) else this

internal fun SleepTimer.isOver(now: Long) = this is SleepTimer.After && now >= endsAt

/** Pauses if the time is over, or if the chapter has ended since the position [beforeMs]. */
internal fun followSleepTimer(state: AppState, beforeMs: Long): Step {
    val playback = state.playback ?: return state.step()
    val timer = playback.sleepTimer ?: return state.step()
    val begun = playback.chapterAt(playback.positionMs)?.takeIf { it.startMs > beforeMs && playback.positionMs - beforeMs < MAX_STEP_MS }
    return when {
        timer.isOver(state.now) -> pauseForSleep(state)
        timer == SleepTimer.EndOfChapter && begun != null -> pauseForSleep(state).then { handle(it, PlayerEvent.SeekTo(begun.startMs)) }
        else -> state.step()
    }
}

/** Pauses the file that has just begun, if the timer was waiting for the end of the one before it. */
internal fun sleepBetweenFiles(state: AppState): Step = if (state.playback?.sleepTimer == SleepTimer.EndOfChapter) pauseForSleep(state) else state.step()

private fun pauseForSleep(state: AppState) = handle(state.copy(playback = state.playback?.copy(sleepTimer = null)), PlayerEvent.SetPlaying(false))
