package app.teleplay.core.run

import app.teleplay.core.player.Phase
import app.teleplay.core.player.Playback
import app.teleplay.core.state.AppState
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.withTimeoutOrNull

private const val REPEAT_MS = 10_000L

/** The answers tell a player that waits why it does. */
private const val WAITING_REPEAT_MS = 1_000L

/** Tells the server what the player does, so that administrators see its stalls. One request runs at a time, so they arrive in order. */
internal suspend fun reportPlayer(state: StateFlow<AppState>, send: suspend (fileId: Int, activity: String) -> Unit) {
    while (true) {
        val report = state.first { it.playerReport != null }.playerReport ?: continue
        send(report.fileId, report.activity)
        val waits = report.activity == "loading" || report.activity == "stalled"
        withTimeoutOrNull(if (waits) WAITING_REPEAT_MS else REPEAT_MS) { state.first { it.playerReport != report } }
        if (state.value.playerReport?.fileId != report.fileId) send(report.fileId, "stopped")
    }
}

private data class PlayerReport(val fileId: Int, val activity: String)

/** A paused player in the background counts as stopped, so that it does not use the network for hours. */
private val AppState.playerReport: PlayerReport?
    get() = playback?.takeIf { (it.playing || visible) && it.phase != Phase.Ended && !it.recovery.stopped }?.let { PlayerReport(it.source.id, it.activity) }

private val Playback.activity: String
    get() = when {
        !playing -> "paused"
        stalls.beganAt != null -> "stalled"
        phase == Phase.Ready -> "playing"
        else -> "loading"
    }
