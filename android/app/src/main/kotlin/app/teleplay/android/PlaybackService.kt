package app.teleplay.android

import androidx.media3.common.ForwardingSimpleBasePlayer
import androidx.media3.session.MediaSession
import androidx.media3.session.MediaSessionService
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.hidesFilm
import com.google.common.util.concurrent.Futures
import com.google.common.util.concurrent.ListenableFuture
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Job
import kotlinx.coroutines.flow.distinctUntilChanged
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.launch

/**
 * Shows the player on the lock screen, and keeps it running in the background. The buttons there go through core, which has the queue.
 * A hidden film on a television has no session, so that the keys of the remote control reach other apps.
 */
class PlaybackService : MediaSessionService() {
    private var session: MediaSession? = null
    private var following: Job? = null

    override fun onCreate() {
        super.onCreate()
        val app = teleplay.app
        val player = object : ForwardingSimpleBasePlayer(teleplay.engine.player) {
            override fun getState(): State = super.getState().let { state ->
                val commands = state.availableCommands.buildUpon()
                    .addAll(COMMAND_SEEK_TO_NEXT, COMMAND_SEEK_TO_PREVIOUS)
                    .removeAll(
                        COMMAND_SET_MEDIA_ITEM,
                        COMMAND_CHANGE_MEDIA_ITEMS,
                        COMMAND_PREPARE,
                        COMMAND_RELEASE,
                        COMMAND_SET_REPEAT_MODE,
                        COMMAND_SET_SHUFFLE_MODE,
                        COMMAND_SEEK_TO_MEDIA_ITEM,
                        COMMAND_SEEK_TO_NEXT_MEDIA_ITEM,
                    )
                state.buildUpon().setAvailableCommands(commands.build()).build()
            }

            override fun handleSetPlayWhenReady(playing: Boolean) = send(PlayerEvent.SetPlaying(playing))

            override fun handleStop() = send(PlayerEvent.Stop)

            override fun handleSeek(index: Int, positionMs: Long, command: Int) = when (command) {
                COMMAND_SEEK_TO_NEXT -> send(PlayerEvent.Skip(1))
                COMMAND_SEEK_TO_PREVIOUS -> send(PlayerEvent.Skip(-1))
                COMMAND_SEEK_BACK, COMMAND_SEEK_FORWARD -> send(PlayerEvent.SeekNear(positionMs.coerceAtLeast(0)))
                else -> send(PlayerEvent.SeekTo(positionMs.coerceAtLeast(0)))
            }

            private fun send(event: PlayerEvent): ListenableFuture<*> = Futures.immediateVoidFuture().also { app.send(event) }
        }
        following = teleplay.scope.launch(start = CoroutineStart.UNDISPATCHED) {
            app.state.map { it.hidesFilm }.distinctUntilChanged().collect { hidden ->
                session?.also(::removeSession)?.release()
                session = if (hidden) null else MediaSession.Builder(this@PlaybackService, player).setSessionActivity(openAppIntent()).build()
                session?.let(::addSession)
            }
        }
    }

    override fun onGetSession(controller: MediaSession.ControllerInfo) = session

    override fun onDestroy() {
        following?.cancel()
        session?.release()
        super.onDestroy()
    }
}
