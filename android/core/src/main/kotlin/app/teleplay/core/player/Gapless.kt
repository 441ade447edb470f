package app.teleplay.core.player

import app.teleplay.core.api.FileType
import app.teleplay.core.state.AppState
import app.teleplay.core.state.Step
import app.teleplay.core.state.handle
import app.teleplay.core.state.step

/** Gives the engine the song that follows in the queue, and again whenever that changes. */
internal fun queueNextSong(state: AppState): Step {
    val playback = state.playback?.takeIf { !it.isVideo && (it.phase == Phase.Buffering || it.phase == Phase.Ready) } ?: return state.step()
    val next = playback.following(1)?.takeIf { it.fileType == FileType.Audio && playback.startOf(it) == 0L }
    return if (next?.id == playback.queuedId) state.step() else state.withPlayback(playback.copy(queuedId = next?.id)).step(LoadNext(next))
}

/** Follows the engine to the next song, which already plays. */
internal fun advanced(state: AppState, before: Playback, songId: Int): Step {
    val song = before.queue?.songs?.find { it.id == songId } ?: return handle(state, PlayerEvent.Stop)
    val playback = Playback(song, 0, phase = Phase.Ready, playing = before.playing, queue = before.queue, sleepTimer = before.sleepTimer)
    val speed = state.history.choiceFor(song).speed.takeIf { it != state.history.choiceFor(before.file).speed }
    return report(state.withPlayback(before.copy(positionMs = before.durationMs)), ended = true)
        .then { it.withPlayback(playback).step(speed?.let(EngineCommand::SetSpeed)) }
        .then(::sleepBetweenFiles)
}
