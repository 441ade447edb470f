package app.teleplay.core.player

import app.teleplay.core.api.ChosenTracks
import app.teleplay.core.api.Plan
import app.teleplay.core.api.Subtitle
import app.teleplay.core.api.SubtitleDelay
import app.teleplay.core.api.updatedBy
import app.teleplay.core.state.AppState
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.Step
import app.teleplay.core.state.step
import app.teleplay.core.store.FilmDelays

/** The server stores no longer delay. */
private const val MAX_DELAY_MS = 3_600_000

/**
 * The subtitles on the screen, with their timing and the delay that holds for it. It is null if nothing can be delayed: the subtitles are off,
 * are drawn into the picture, or have not arrived.
 */
internal val Playback.shownDelay: SubtitleDelay?
    get() {
        val index = subtitleTracks.indexOfFirst { it.selected }.takeIf { it >= 0 && it != ladder.burnt } ?: return null
        val file = subtitleFileAt(index)
        val timing = if (file == null) "" else timings[file.id] ?: return null
        val shown = SubtitleDelay(0.0, index.takeIf { file == null }, file?.id, timing, original = file != null && wantsOriginal(file))
        return delayFor(shown)?.takeIf { it.timing == timing } ?: shown
    }

/** The delay of another episode, until the user sets one here. A delay for subtitles that were not corrected says nothing about corrected ones. */
internal val Playback.offeredDelayMs: Int?
    get() {
        val shown = shownDelay?.takeIf { delayFor(it) == null } ?: return null
        return ladder.plan?.offeredDelays?.find { it.isForSameSubtitles(shown) && it.timing.isEmpty() == shown.timing.isEmpty() }?.ms?.takeIf { it != 0 }
    }

/** The subtitle files as the engine asks for them. */
internal val Playback.wantedSubtitles: List<Subtitle> get() = subtitles.map { it.copy(original = wantsOriginal(it)) }

private fun Playback.delayFor(shown: SubtitleDelay) = delays?.find(shown::isForSameSubtitles)

private fun Playback.wantsOriginal(file: Subtitle) = delays.orEmpty().any { it.subtitleFile == file.id && it.original }

/** The server knows its files, and the tracks of its plan. Without a plan, the number of a track is only the engine's. */
private fun Playback.requestFor(delay: SubtitleDelay): ServerEffect? {
    val isKnown = subtitles.any { it.id == delay.subtitleFile } || delay.subtitle?.let { ladder.plan?.subtitles?.getOrNull(it) } != null
    return ServerEffect.ChooseTracks(source, ChosenTracks(delay = delay)).takeIf { isKnown }
}

/** Takes the delays from the first plan, and until then from this device. A later plan may be older than the user's last change. */
internal fun AppState.withStoredDelays(playback: Playback, firstPlan: Plan?): Playback {
    val kept = history.delaysFor(playback.source)
    if (firstPlan == null) return playback.copy(delays = playback.delays ?: kept.all)
    return playback.copy(delays = playback.delays.orEmpty().updatedBy(kept.withThoseOfServer(firstPlan.delays).all))
}

internal fun AppState.unsentDelays(playback: Playback): List<ServerEffect> = history.delaysFor(playback.source).unsent.mapNotNull(playback::requestFor)

/** Gives the engine the delay of what it shows, and again whenever that changes. */
internal fun followDelay(state: AppState): Step {
    val playback = state.playback ?: return state.step()
    val ms = if (playback.delays.isNullOrEmpty()) 0 else playback.shownDelay?.ms ?: 0
    return if (ms == playback.subtitleDelayMs) state.step() else state.withPlayback(playback.copy(subtitleDelayMs = ms)).step(EngineCommand.DelaySubtitles(ms))
}

/** A text that was asked for before the user chose the other times is not shown. */
internal fun Playback.withTimingOf(file: Subtitle) = if (file.original == wantsOriginal(file)) copy(timings = timings + (file.id to file.timing)) else this

internal fun delaySubtitles(state: AppState, playback: Playback, byMs: Int): Step? =
    playback.shownDelay?.let { save(state, playback, it.copy(seconds = (it.ms + byMs).coerceIn(-MAX_DELAY_MS, MAX_DELAY_MS) / 1e3)) }

/** The engine cannot exchange one file, so it loads the film again. The delay stays with the timing on which it was set. */
internal fun chooseTiming(state: AppState, playback: Playback, original: Boolean): Step? {
    val shown = playback.shownDelay?.takeIf { it.original != original } ?: return null
    val file = shown.subtitleFile ?: return null
    return save(state, playback.copy(timings = playback.timings - file), (playback.delayFor(shown) ?: shown).copy(original = original))
        .then { planAgain(it, it.playback ?: playback) }
}

private fun save(state: AppState, playback: Playback, delay: SubtitleDelay): Step {
    val request = playback.requestFor(delay)
    val changed = listOf(delay)
    val history = state.history.withDelays(playback.source) {
        FilmDelays(it.all.updatedBy(changed), if (request == null) it.unsent.filterNot(delay::isForSameSubtitles) else it.unsent.updatedBy(changed))
    }
    return state.copy(history = history).withPlayback(playback.copy(delays = playback.delays.orEmpty().updatedBy(changed))).step(request)
}
