package app.teleplay.android

import android.content.Context
import android.net.Uri
import androidx.media3.common.AudioAttributes
import androidx.media3.common.C
import androidx.media3.common.MediaItem
import androidx.media3.common.MediaMetadata
import androidx.media3.common.PlaybackException
import androidx.media3.common.Player
import androidx.media3.common.VideoSize
import androidx.media3.common.text.Cue
import androidx.media3.common.text.CueGroup
import androidx.media3.datasource.DataSource
import androidx.media3.exoplayer.DefaultLoadControl
import androidx.media3.exoplayer.ExoPlayer
import androidx.media3.exoplayer.source.DefaultMediaSourceFactory
import androidx.media3.exoplayer.source.MediaSource
import androidx.media3.exoplayer.upstream.DefaultLoadErrorHandlingPolicy
import androidx.media3.exoplayer.upstream.LoadErrorHandlingPolicy
import androidx.media3.extractor.DefaultExtractorsFactory
import androidx.media3.extractor.ExtractorsFactory
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Subtitle
import app.teleplay.core.api.shownLabel
import app.teleplay.core.logFailure
import app.teleplay.core.player.EngineCommand
import app.teleplay.core.player.FrameRateMeter
import app.teleplay.core.player.Load
import app.teleplay.core.player.Media
import app.teleplay.core.player.Phase
import app.teleplay.core.player.PlayerEngine
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.player.SubtitleWindows
import app.teleplay.core.player.Timed
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Event
import app.teleplay.core.stream.ConvertedSource
import app.teleplay.core.stream.PLAYER_BUFFER_BYTES
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.Job
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.launch
import kotlinx.coroutines.withContext
import androidx.media3.common.Tracks as Media3Tracks

class Media3Engine(private val context: Context, isTv: Boolean, private val scope: CoroutineScope, private val send: (Event) -> Unit) : PlayerEngine {
    private val renderers = Renderers(context)
    private var fileId = 0
    private var work: Job? = null
    private var loaded: Pair<Load, Media>? = null
    private var fetching: Pair<Int, Job>? = null
    private val cues = MutableStateFlow(emptyList<Cue>())
    private val attributes = AudioAttributes.Builder().setUsage(C.USAGE_MEDIA).build()

    /** The subtitles that come from the server, and not through the player. */
    val fetchedCues: StateFlow<List<Cue>> = cues

    /** The subtitles that the player has read. */
    val playerCues = MutableStateFlow(emptyList<Cue>())

    /** The picture's width divided by its height, or null while it is unknown. */
    val ratio = MutableStateFlow<Float?>(null)

    val player: ExoPlayer by lazy {
        // Half a second of data is enough to start, because a node is near and fast. The limit in bytes also holds for films of 100 Mbit/s.
        val buffer = DefaultLoadControl.Builder()
            .setBufferDurationsMs(120_000, 120_000, 500, 2_000)
            .setTargetBufferBytes(PLAYER_BUFFER_BYTES)
            .setPrioritizeTimeOverSizeThresholds(false)
        ExoPlayer.Builder(context, renderers)
            .setLoadControl(buffer.build())
            .setAudioAttributes(attributes, true)
            .setHandleAudioBecomingNoisy(!isTv) // a new refresh rate looks like unplugged headphones
            .setWakeMode(C.WAKE_MODE_NETWORK)
            .build()
            .apply { addListener(Listener()) }
    }

    override fun decoders() = findDecoders(context, attributes)

    override fun load(command: Load, media: Media) {
        val file = command.file
        work?.cancel()
        player.stop()
        fetchSubtitles(null)
        playerCues.value = emptyList()
        loaded = command to media
        fileId = file.id
        renderers.software = command.software
        renderers.passthrough = command.passthrough
        player.trackSelectionParameters = player.trackSelectionParameters.buildUpon().clearOverrides().setTrackTypeDisabled(C.TRACK_TYPE_TEXT, false).build()
        val converted = command.version?.let { media.open(it, command.startMs, command.durationMs) }
        player.setMediaSource(sourceOf(file, media, command.subtitles, converted), command.startMs)
        val meter = FrameRateMeter()
        player.setVideoFrameMetadataListener { timeUs, _, _, _ -> meter.add(timeUs)?.let { send(PlayerEvent.FrameRateFound(file.id, it)) } }
        player.setPlaybackSpeed(command.speed)
        player.playWhenReady = command.playing
        player.prepare()
        work = scope.launch {
            while (true) {
                delay(STATUS_INTERVAL_MS)
                if (player.isPlaying || player.isLoading) sendStatus()
            }
        }
    }

    override fun loadNext(song: Pair<MediaFile, Media>?) {
        player.removeMediaItems(player.currentMediaItemIndex + 1, Int.MAX_VALUE)
        song?.let { (file, media) -> player.addMediaSource(sourceOf(file, media, emptyList(), converted = null)) }
    }

    override fun showCover(fileId: Int, picture: ByteArray) {
        val item = player.currentMediaItem?.takeIf { it.mediaId == fileId.toString() } ?: return
        val metadata = item.mediaMetadata.buildUpon().setArtworkData(picture, MediaMetadata.PICTURE_TYPE_FRONT_COVER).build()
        player.replaceMediaItem(player.currentMediaItemIndex, item.buildUpon().setMediaMetadata(metadata).build())
    }

    private fun sourceOf(file: MediaFile, media: Media, beside: List<Subtitle>, converted: ConvertedSource?): MediaSource {
        val subtitles = beside.associateBy { Uri.parse("teleplay://subtitle/${it.id}") }
        val film = Uri.parse("teleplay://file").buildUpon().appendPath(file.fileName).build()
        val item = MediaItem.Builder()
            .setMediaId(file.id.toString())
            .setUri(film)
            .setMediaMetadata(MediaMetadata.Builder().setTitle(file.shownLabel).setArtist(file.song?.artist).setAlbumTitle(file.work?.title).build())
            .setSubtitleConfigurations(subtitles.map { (uri, subtitle) -> configuration(uri, subtitle) })
            .build()
        val data = DataSource.Factory { CoreDataSource { uri -> subtitles[uri]?.let(media::open) ?: converted ?: media.open() } }
        val extractors = converted?.let { ExtractorsFactory { arrayOf(ConvertedExtractor(it)) } }
            ?: DefaultExtractorsFactory().setConstantBitrateSeekingEnabled(true)
        val retries = RetryPolicy(never = film.takeIf { converted != null })
        return DefaultMediaSourceFactory(data, extractors.withBaseLayers(allowed = loaded?.first?.dolbyVision == true))
            .setSubtitleParserFactory(TextOnlyParsers())
            .setLoadErrorHandlingPolicy(retries)
            .createMediaSource(item)
    }

    private fun configuration(uri: Uri, subtitle: Subtitle) = MediaItem.SubtitleConfiguration.Builder(uri)
        .setMimeType(subtitle.mimeType)
        .setLanguage(subtitle.name.language)
        .setLabel(subtitle.name.label)
        .build()

    override fun run(command: EngineCommand) {
        val selection = player.trackSelectionParameters.buildUpon()
        when (command) {
            is EngineCommand.SetPlaying -> player.playWhenReady = command.playing

            // ExoPlayer takes the stream that it has opened first for the one at time 0, unless it is told another time.
            is EngineCommand.SeekTo -> player.seekTo(if (loaded?.first?.version == null) command.ms else command.ms.coerceAtLeast(1))

            is EngineCommand.SetSpeed -> player.setPlaybackSpeed(command.speed)

            is EngineCommand.SelectTrack -> overrideFor(player.currentTracks, command.id)?.let {
                player.trackSelectionParameters = selection.setOverrideForType(it).setTrackTypeDisabled(it.type, false).build()
            }

            EngineCommand.HideSubtitles -> player.trackSelectionParameters = selection.setTrackTypeDisabled(C.TRACK_TYPE_TEXT, true).build()

            is EngineCommand.FetchSubtitles -> fetchSubtitles(command.track)

            is EngineCommand.DelaySubtitles -> renderers.subtitleDelayMs = command.ms

            EngineCommand.Stop -> {
                work?.cancel()
                fetchSubtitles(null)
                player.stop()
                player.clearMediaItems()
            }
        }
    }

    private fun fetchSubtitles(track: Int?) {
        if (track == fetching?.first) return
        fetching?.second?.cancel()
        fetching = null
        cues.value = emptyList()
        val (load, media) = loaded ?: return
        if (track == null) return
        val windows = SubtitleWindows(load.durationMs) { fromMs ->
            val (text, endMs) = media.subtitles(track, fromMs)
            Timed(fromMs, endMs, withContext(Dispatchers.Default) { parseCues(text) })
        }
        fetching = track to scope.launch {
            try {
                windows.follow({ player.currentPosition - renderers.subtitleDelayMs }) { cues.value = it.orEmpty() }
            } catch (e: Problem) {
                cues.value = emptyList()
                send(AppEvent.Notify(e.shownMessage))
            }
        }
    }

    private fun sendStatus() {
        val phase = when (player.playbackState) {
            Player.STATE_BUFFERING -> Phase.Buffering
            Player.STATE_READY -> Phase.Ready
            Player.STATE_ENDED -> Phase.Ended
            else -> return
        }
        send(PlayerEvent.Status(fileId, phase, player.currentPosition, player.duration.coerceAtLeast(0), player.bufferedPosition))
    }

    private inner class Listener : Player.Listener {
        override fun onEvents(player: Player, events: Player.Events) = sendStatus()

        override fun onTracksChanged(tracks: Media3Tracks) {
            if (!tracks.isEmpty) send(PlayerEvent.TracksFound(fileId, describe(tracks).copy(seekable = player.isCurrentMediaItemSeekable)))
            statedFrameRate(tracks)?.let { send(PlayerEvent.FrameRateFound(fileId, it)) }
        }

        override fun onMediaItemTransition(item: MediaItem?, reason: Int) {
            if (item == null || reason != Player.MEDIA_ITEM_TRANSITION_REASON_AUTO) return
            val ended = fileId
            fileId = item.mediaId.toInt()
            player.removeMediaItems(0, player.currentMediaItemIndex)
            send(PlayerEvent.Advanced(ended, fileId))
        }

        override fun onCues(group: CueGroup) {
            playerCues.value = group.cues
        }

        override fun onVideoSizeChanged(size: VideoSize) {
            ratio.value = size.ratio
        }

        override fun onPlayerError(error: PlaybackException) {
            logFailure("The player has failed with ${error.errorCodeName}", error)
            send(PlayerEvent.Status(fileId, Phase.Buffering, player.currentPosition, durationMs = 0)) // the next load begins exactly here
            send(PlayerEvent.Failed(fileId, failureOf(error)))
        }

        /** A call, another app's sound or unplugged headphones have paused the player. */
        override fun onPlayWhenReadyChanged(playing: Boolean, reason: Int) {
            if (reason != Player.PLAY_WHEN_READY_CHANGE_REASON_USER_REQUEST) send(PlayerEvent.SetPlaying(playing))
        }
    }
}

private const val STATUS_INTERVAL_MS = 500L

/**
 * Loading again helps only if the server was unavailable. The player plays what it has meanwhile. A converted stream cannot be continued at a
 * byte, so [never] is its URI.
 */
private class RetryPolicy(private val never: Uri?) : DefaultLoadErrorHandlingPolicy(1) {
    override fun getRetryDelayMsFor(info: LoadErrorHandlingPolicy.LoadErrorInfo): Long {
        if (info.loadEventInfo.dataSpec.uri == never) return C.TIME_UNSET
        val problem = info.exception as? Problem
        return if (problem != null && problem.kind != Problem.Kind.Unavailable) C.TIME_UNSET else super.getRetryDelayMsFor(info)
    }
}
