package app.teleplay.core.player

import app.teleplay.core.api.FileVersion
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Plan
import app.teleplay.core.api.Skippable
import app.teleplay.core.api.Subtitle
import app.teleplay.core.api.Wish
import app.teleplay.core.state.Event

/** The answer to a [wish]. [plan] is null if the request has failed. The earlier plan then stays. */
data class Planned(val wish: Wish, val plan: Plan?)

sealed interface PlayerEvent : Event {
    data class Play(val file: MediaFile, val startMs: Long, val versionIsChosen: Boolean = false) : PlayerEvent

    /** Plays the songs and videos of a list, one after the other. */
    data class PlayAll(val files: List<MediaFile>) : PlayerEvent

    /** Another player has ended at this position. */
    data class PlayedElsewhere(val file: MediaFile, val positionMs: Long) : PlayerEvent

    data object Stop : PlayerEvent

    data class SetPlaying(val playing: Boolean) : PlayerEvent

    data class SeekTo(val ms: Long) : PlayerEvent

    /** Seeks to this time, or to a keyframe near it. */
    data class SeekNear(val ms: Long) : PlayerEvent

    data class SeekBy(val ms: Long) : PlayerEvent

    /** A key for seeking was pressed. [direction] is -1 or 1. */
    data class SeekStep(val direction: Int) : PlayerEvent

    data object SeekKeyRepeated : PlayerEvent

    data object SeekKeyReleased : PlayerEvent

    /** A finger has moved the target of a seek. [CommitSeek] follows when it is lifted. */
    data class Scrub(val ms: Long) : PlayerEvent

    data object CommitSeek : PlayerEvent

    data object CancelSeek : PlayerEvent

    /** Plays the next file, or with [by] = -1 the previous one. Books and music with chapters go by chapter. */
    data class Skip(val by: Int) : PlayerEvent

    /** Ends the countdown that the credits have started. */
    data object WatchCredits : PlayerEvent

    data class SetSleepTimer(val timer: SleepTimer?) : PlayerEvent

    data class PlayFromQueue(val song: MediaFile) : PlayerEvent

    data class Enqueue(val song: MediaFile) : PlayerEvent

    data object ToggleShuffle : PlayerEvent

    data object ToggleRepeat : PlayerEvent

    data class ChooseAudio(val track: Track) : PlayerEvent

    data class ChooseSubtitle(val track: Track?) : PlayerEvent

    /** [height] is null for "Automatic", and 0 for the original. */
    data class ChooseQuality(val height: Int?) : PlayerEvent

    data class ChooseVersion(val version: FileVersion) : PlayerEvent

    data class DelaySubtitles(val byMs: Int) : PlayerEvent

    /** Shows the subtitle file with its own times, or with those that the server has corrected. */
    data class ChooseTiming(val original: Boolean) : PlayerEvent

    data class SetSpeed(val speed: Float) : PlayerEvent

    data class SetZoom(val zoom: Zoom) : PlayerEvent

    data class ShowControls(val shown: Boolean) : PlayerEvent

    data class Lock(val locked: Boolean) : PlayerEvent

    data object Retry : PlayerEvent

    data object OpenElsewhere : PlayerEvent

    /** The screen has this refresh rate now, and offers [rates] in its resolution. */
    data class DisplayChanged(val rate: Float, val rates: List<Float>) : PlayerEvent

    /** A result for one file. It is ignored if another file is open by now. */
    sealed interface Result : PlayerEvent {
        val fileId: Int
    }

    /** A result that holds only for [Playback.source]. */
    sealed interface SourceResult : Result

    /** [subtitles] is null if the server has not told them in time. [planned] is null if no plan was asked for. */
    data class Prepared(val file: MediaFile, val subtitles: List<Subtitle>?, val planned: Planned? = null) : SourceResult {
        override val fileId: Int get() = file.id
    }

    /** The engine has got the text of a subtitle file, with this [Subtitle.timing]. */
    data class SubtitleRead(override val fileId: Int, val subtitle: Subtitle) : SourceResult

    data class ChaptersFound(override val fileId: Int, val chapters: List<Chapter>, val skips: List<Skippable>) : Result

    data class EpisodeTitleFound(override val fileId: Int, val title: String) : Result

    data class NextFound(override val fileId: Int, val next: MediaFile?) : Result

    data class VersionsFound(override val fileId: Int, val versions: List<FileVersion>) : Result

    /** [newer] is the file with the position that another player has saved since, or null. */
    data class PlaceFound(override val fileId: Int, val newer: MediaFile?) : Result

    data class AlbumFound(override val fileId: Int, val songs: List<MediaFile>) : Result

    data class Status(override val fileId: Int, val phase: Phase, val positionMs: Long, val durationMs: Long, val bufferedMs: Long = positionMs) : Result

    data class TracksFound(override val fileId: Int, val tracks: Tracks) : Result

    data class FrameRateFound(override val fileId: Int, val rate: Float) : Result

    /** The song has ended, and the engine has continued with the one of [LoadNext]. */
    data class Advanced(override val fileId: Int, val nextId: Int) : Result

    data class CachedFound(override val fileId: Int, val parts: List<ClosedFloatingPointRange<Float>>, val telegramRate: Long = 0) : SourceResult

    data class KeyframesFound(override val fileId: Int, val keyframes: Keyframes) : SourceResult

    /** The bits a second that have arrived while the engine has waited for them. */
    data class LineMeasured(override val fileId: Int, val rate: Long) : SourceResult

    /** The bits a second at which the node has sent bytes that it has at home. */
    data class LineChecked(override val fileId: Int, val rate: Long) : SourceResult

    class PreviewFound(override val fileId: Int, val jpeg: ByteArray?) : Result

    /** The server holds a request for the file until Telegram answers, or until a [floodWait] ends. */
    data class Held(override val fileId: Int, val floodWait: Boolean) : Result

    data class Failed(override val fileId: Int, val failure: Failure) : Result
}
