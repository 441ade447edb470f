package app.teleplay.desktop

import app.teleplay.core.player.Decoders
import app.teleplay.core.player.EngineCommand
import app.teleplay.core.player.Load
import app.teleplay.core.player.Media
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEngine
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.state.Event
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Job
import kotlinx.coroutines.delay
import kotlinx.coroutines.launch

/** An engine that decodes nothing. Its position follows the time. */
class ClockEngine(private val scope: CoroutineScope, private val send: (Event) -> Unit) : PlayerEngine {
    private var positionMs = 0L
    private var playing = false
    private var job: Job? = null

    override fun decoders() = Decoders(setOf("video/avc", "audio/mp4a-latm"))

    override fun load(command: Load, media: Media) {
        job?.cancel()
        positionMs = command.startMs
        playing = command.playing
        val duration = command.durationMs.takeIf { it > 0 } ?: 60_000
        job = scope.launch {
            while (true) {
                send(PlayerEvent.Status(command.file.id, if (positionMs < duration) Phase.Ready else Phase.Ended, positionMs, duration))
                delay(STEP_MS)
                if (playing) positionMs = minOf(duration, positionMs + STEP_MS)
            }
        }
    }

    override fun run(command: EngineCommand) {
        if (command is EngineCommand.SetPlaying) playing = command.playing
        if (command is EngineCommand.SeekTo) positionMs = command.ms
        if (command == EngineCommand.Stop) job?.cancel()
    }
}

private const val STEP_MS = 500L
