package app.teleplay.core.player

import app.teleplay.core.api.MediaFile
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Step
import app.teleplay.core.state.step
import app.teleplay.core.store.SlowLine
import app.teleplay.core.text.t

/** A line is too slow below this part of the bitrate that plays. */
private const val TOO_SLOW = 0.9

/** A step down leaves the rest of the line free. */
private const val USABLE = 0.85

/** A step up needs so many times the better bitrate. */
private const val HEADROOM = 1.5
private const val LOW_BUFFER_MS = 10_000

/** If the node has so much of the film after the buffer, it does not wait for Telegram. */
private const val NEXT_BYTES_MS = 3_000

/** One slow measurement may be from a moment in which the node has waited for Telegram. */
private const val SLOW_MEASUREMENTS = 2
private const val REMEMBERED_MS = 6 * 3_600_000L

/** A busy converter is asked again after this time, and then after twice as long, because each try interrupts the film. */
private const val FIRST_BUSY_PAUSE_MS = 60_000L

/** What the quality "Automatic" knows about the open film. Rates are in bits a second. */
data class Automatic(
    /** Whether the latest measurement was too slow for what plays. */
    val looksSlow: Boolean = false,
    /** The measurements in a row that were too slow although the node had the bytes. */
    val slowMeasurements: Int = 0,
    /** The latest checks of the line since the last step. */
    val checks: List<Long> = emptyList(),
    val checksNeeded: Int = 2,
    val steppedUp: Boolean = false,
    /** The ids of the smaller versions that did not play. */
    val failedVersions: Set<Int> = emptySet(),
    /** Until this time, no converted quality is tried. */
    val convertsAgainAt: Long = 0,
    val busyPauseMs: Long = FIRST_BUSY_PAUSE_MS,
)

/** A file that plays as it is, or converted to a [height]. */
private class Option(val file: MediaFile, val height: Int?, val bitrate: Double)

/** Whether "Automatic" plays less than the original. */
internal val Playback.isSteppedDown: Boolean get() = automatic != null && (smaller != null || ladder.quality != null)

private val Playback.isBufferLow: Boolean get() = bufferedMs < minOf(positionMs + LOW_BUFFER_MS, durationMs - NEXT_BYTES_MS)

/** Whether "Automatic" must know what the node has at home. */
internal val Playback.watchesLine: Boolean get() = playing && (isSteppedDown || (automatic?.looksSlow == true && isBufferLow))

private val Playback.nodeHasNextBytes: Boolean get() = isCached(bufferedMs, bufferedMs + NEXT_BYTES_MS)

/** Another version may lack the subtitles inside this one, or need another delay. */
private val Playback.needsOwnVersion: Boolean
    get() {
        val showsOwnSubtitles = ladder.plan?.run { (ladder.subtitle ?: chosenSubtitle) in subtitles.indices } == true
        return versionIsChosen || (smaller == null && (showsOwnSubtitles || delays.orEmpty().any { it.ms != 0 }))
    }

/** Compares the ways to play a film, at the speed that the user has chosen. */
private class Options(private val state: AppState, val playback: Playback, val automatic: Automatic) {
    private val speed = state.history.choiceFor(playback.file).speed.toDouble()
    private val ladder = playback.ladder
    private val source = asItIs(playback.source)
    private val qualities = ladder.plan?.qualities.orEmpty().map { Option(source.file, it.height, it.bitrate * speed) }
    private val smaller = state.playableVersions.filter { it.smaller && !playback.needsOwnVersion && it.file.id !in automatic.failedVersions }

    /** The original, its smaller versions and the converted qualities, in the order in which they are preferred. */
    private val all = listOf(asItIs(playback.file)) + smaller.map { asItIs(it.file) }.sortedByDescending { it.bitrate } +
        qualities.filter { state.now >= automatic.convertsAgainAt && it.bitrate < source.bitrate }

    /** What plays now. A picture that the device cannot decode is converted without a chosen quality. */
    val bitrate = qualities.find { it.height == ladder.quality }?.bitrate ?: ladder.step?.bitrate?.takeIf { it > 0 }?.times(speed) ?: source.bitrate

    private val telegramRate = playback.telegramRate * 8.0

    val telegramIsTooSlow = telegramRate > 0 && telegramRate < TOO_SLOW * source.bitrate

    private fun asItIs(file: MediaFile) = Option(file, null, file.fileSize * 8_000.0 * speed / playback.durationMs)

    /** Another file must also come from Telegram in time. */
    private fun Option.rateOn(line: Long): Double =
        if (file.id == source.file.id || file.atHome || telegramRate == 0.0) line.toDouble() else minOf(line.toDouble(), telegramRate)

    private fun List<Option>.bestOn(line: Long) = find { it.bitrate <= USABLE * it.rateOn(line) } ?: lastOrNull()

    private fun Option.isOther() = file.id != source.file.id || height != ladder.quality

    fun lowerOn(line: Long): Option? = all.filter { it.isOther() && it.bitrate < bitrate }.bestOn(line)

    fun lowerForTelegram(): Option? = all.filter { it.height == null && it.bitrate < source.bitrate }.bestOn(Long.MAX_VALUE)

    fun betterOn(line: Long): Option? = all.takeWhile { it.isOther() }.find { HEADROOM * it.bitrate <= it.rateOn(line) && it.isBetter() }

    private fun Option.isBetter() = bitrate > this@Options.bitrate || (file.id == playback.file.id && height == null)

    /** Each step down after a step up makes the next step up wait twice as long. */
    fun stepDown(state: AppState, to: Option): Step {
        val next = automatic.copy(checksNeeded = automatic.checksNeeded * if (automatic.steppedUp) 2 else 1, steppedUp = false)
        return change(state.notify(t("The connection is slow, so the film plays in a lower quality.")), next, to)
    }

    fun change(state: AppState, next: Automatic, to: Option): Step =
        playFrom(state, playback.copy(automatic = next.copy(looksSlow = false, slowMeasurements = 0, checks = emptyList())), to.file, to.height)
}

/** Returns null if "Automatic" has nothing to decide. [playback] is the one of this state. */
private fun AppState.options(playback: Playback): Options? =
    playback.automatic?.takeIf { playback.durationMs > 0 && !isDownloaded(playback.file.id) }?.let { Options(this, playback, it) }

private fun AppState.optionsWhilePlaying(playback: Playback): Options? =
    options(playback).takeIf { playback.run { playing && seek == null && recovery.note == null && (phase == Phase.Ready || phase == Phase.Buffering) } }

/** Continues at the same position with the bytes of [source], which is the open file or a smaller version of it. */
internal fun playFrom(state: AppState, playback: Playback, source: MediaFile, height: Int?): Step {
    if (source.id == playback.source.id) return planAgain(state, playback, playback.ladder.copy(quality = height))
    val other = playback.copy(smaller = source.takeIf { it.id != playback.file.id }, subtitles = emptyList(), cached = emptyList(), keyframes = null)
    return planAgain(state, other.copy(recovery = Recovery(), timings = emptyMap(), delays = null), Ladder(quality = height))
}

/** The rate of a slow line to this server, if one was measured in the last hours. */
internal val AppState.rememberedRate: Long?
    get() = preferences.slowLine?.takeIf { it.origin == account?.server?.origin && it.mobile == onMobileData && now - it.at in 0..REMEMBERED_MS }?.rate

private fun AppState.remembering(rate: Long?) =
    copy(preferences = preferences.copy(slowLine = rate?.let { SlowLine(account?.server?.origin.orEmpty(), onMobileData, it, now) }))

/** Returns the step to what fits the remembered rate, or null if the film starts as it is. [playback] has its plan. */
internal fun startLower(state: AppState, playback: Playback): Step? {
    val rate = state.rememberedRate?.takeIf { playback.reportedAt == null && !playback.isSteppedDown } ?: return null
    val options = state.options(playback)?.takeIf { it.bitrate > USABLE * rate } ?: return null
    return options.lowerOn(rate)?.let { options.stepDown(state, it) }
}

internal fun lineMeasured(state: AppState, playback: Playback, rate: Long): Step {
    val options = state.optionsWhilePlaying(playback) ?: return state.step()
    val slow = rate < TOO_SLOW * options.bitrate
    val count = if (slow && playback.isBufferLow && playback.nodeHasNextBytes) options.automatic.slowMeasurements + 1 else 0
    val lower = options.lowerOn(rate)?.takeIf { count >= SLOW_MEASUREMENTS }
    // A converted picture may also have waited for ffmpeg, which says nothing about the next film.
    if (lower != null) return options.stepDown(if (playback.ladder.step?.convertsPicture == true) state else state.remembering(rate), lower)
    return state.withPlayback(playback.copy(automatic = options.automatic.copy(looksSlow = slow, slowMeasurements = count))).step()
}

/** Converting needs the same bytes from Telegram, so only a smaller version helps. */
internal fun followTelegramRate(state: AppState): Step {
    val playback = state.playback?.takeIf { it.isBufferLow && !it.nodeHasNextBytes } ?: return state.step()
    val options = state.optionsWhilePlaying(playback)?.takeIf { it.telegramIsTooSlow && (it.automatic.looksSlow || playback.stalls.beganAt != null) }
    return options?.lowerForTelegram()?.let { options.stepDown(state, it) } ?: state.step()
}

internal fun lineChecked(state: AppState, playback: Playback, rate: Long): Step {
    val options = state.optionsWhilePlaying(playback)?.takeIf { playback.isSteppedDown } ?: return state.step()
    val automatic = options.automatic.run { copy(checks = (checks + rate).takeLast(checksNeeded)) }
    val slowest = automatic.checks.min()
    val better = options.betterOn(slowest)?.takeIf { automatic.checks.size == automatic.checksNeeded }
        ?: return state.withPlayback(playback.copy(automatic = automatic)).step()
    val isOriginal = better.file.id == playback.file.id && better.height == null
    val told = state.remembering(slowest.takeUnless { isOriginal }).notify(t("The connection is better, so the quality goes up."))
    return options.change(told, automatic.copy(steppedUp = true), better)
}

/** Takes back an automatic step that does not play, or returns null if there is none. It is tried again only if the converter was [busy]. */
internal fun undoStep(state: AppState, playback: Playback, busy: Boolean = false): Step? {
    val automatic = playback.automatic?.takeIf { playback.isSteppedDown } ?: return null
    val untold = state.copy(notice = null)
    if (playback.ladder.quality != null) {
        val paused = automatic.copy(convertsAgainAt = if (busy) state.now + automatic.busyPauseMs else Long.MAX_VALUE, busyPauseMs = 2 * automatic.busyPauseMs)
        return playFrom(untold, playback.copy(automatic = paused), playback.source, null)
    }
    return playFrom(untold, playback.copy(automatic = automatic.copy(failedVersions = automatic.failedVersions + playback.source.id)), playback.file, null)
}
