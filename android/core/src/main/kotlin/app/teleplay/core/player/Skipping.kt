package app.teleplay.core.player

import app.teleplay.core.api.Skippable
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Focus
import app.teleplay.core.state.ServerEffect
import app.teleplay.core.state.Step
import app.teleplay.core.state.handle
import app.teleplay.core.state.step
import app.teleplay.core.text.t

/** The server finds skips within a minute after it has the bytes. So the player asks often for three minutes, and then rarely. */
private const val EARLY_REQUESTS = 18
private const val EARLY_INTERVAL_MS = 10_000
private const val LATE_INTERVAL_MS = 60_000

/** A shorter rest is not worth a seek. */
private const val MIN_SKIP_MS = 2_000

/** Credits that end earlier than this before the film does have a scene after them. */
private const val MIN_SCENE_MS = 3_000

/** What the player knows of the open file's intro and credits. */
data class Skipping(
    /** It is null until the server has answered. */
    val fromServer: List<Skippable>? = null,
    val requests: Int = 0,
    val nextRequestAt: Long = 0,
    /** The part in which the engine's last position was. */
    val entered: Skippable? = null,
    /** An intro is skipped automatically only once, so that the user can go back to it. */
    val skippedIntro: Boolean = false,
    val watchesCredits: Boolean = false,
)

/** The names of chapters give the recaps, and without the server's answer all skips. */
private val Playback.skips: List<Skippable>
    get() {
        if (!isVideo) return emptyList()
        val named = skipsOf(chapters, durationMs / 1_000.0)
        return skipping.fromServer?.plus(named.filter { it.kind == Skippable.RECAP }) ?: named
    }

private fun Playback.endsWith(part: Skippable) = part.kind == Skippable.CREDITS && durationMs > 0 && durationMs - part.endMs <= MIN_SCENE_MS

/** The part that can be skipped at the current position, or null. */
internal val Playback.skippable: Skippable? get() = skips.find { positionMs >= it.startMs && (it.endMs - positionMs > MIN_SKIP_MS || endsWith(it)) }

/** Whether only credits are left. */
internal val Playback.inLastCredits: Boolean get() = skippable?.let(::endsWith) == true

/** Whether the closing credits have begun. A scene may follow them. A chapter "Credits" in the first half has opening credits. */
internal val Playback.reachedCredits: Boolean get() = skips.any { it.kind == Skippable.CREDITS && it.startMs in durationMs / 2..positionMs }

/** The video after a film is only offered at the film's end. */
internal val Playback.hasNextEpisode: Boolean get() = next != null && (file.isEpisode || file.series != null)

/** The server cannot convert a film from its very end, so the last second plays. */
internal fun Playback.seekPast(part: Skippable) = PlayerEvent.SeekTo(if (endsWith(part)) maxOf(positionMs, durationMs - 1_000) else part.endMs)

/** Asks the server until it has told the chapters, and while an episode lacks its intro or its credits. */
internal fun askForSkips(state: AppState): Step {
    val playback = state.playback?.takeIf { it.phase == Phase.Ready && state.now >= it.skipping.nextRequestAt } ?: return state.step()
    val skipping = playback.skipping
    val lacksKind = skipping.fromServer?.map { it.kind }?.containsAll(listOf(Skippable.INTRO, Skippable.CREDITS)) == false
    if (playback.serverChapters != null && !(lacksKind && playback.file.isEpisode)) return state.step()
    val interval = if (skipping.requests < EARLY_REQUESTS) EARLY_INTERVAL_MS else LATE_INTERVAL_MS
    val asked = skipping.copy(requests = skipping.requests + 1, nextRequestAt = state.now + interval)
    return state.withPlayback(playback.copy(skipping = asked)).step(ServerEffect.FindChapters(playback.file))
}

/** Skips an intro if the profile wants that. Otherwise the first button of a part that begins gets the focus, unless the user is in the controls. */
internal fun followSkips(state: AppState): Step {
    val playback = state.playback ?: return state.step()
    val (part, skipping) = playback.skippable to playback.skipping
    val skipsIntro = state.history.settings?.skipIntros == true && !skipping.skippedIntro && playback.playing && playback.seek == null
    if (part?.kind == Skippable.INTRO && skipsIntro) {
        val skipped = state.withPlayback(playback.copy(skipping = skipping.copy(skippedIntro = true)))
        return handle(skipped.notify(t("The intro was skipped.")), playback.seekPast(part))
    }
    if (part == skipping.entered) return state.step()
    val entered = state.withPlayback(playback.copy(skipping = skipping.copy(entered = part)))
    return (if (state.top.screen == PlayerScreen && !playback.showsControls(state.now)) entered.withFocus(Focus()) else entered).step()
}
