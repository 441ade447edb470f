package app.teleplay.core.player

import app.teleplay.core.api.FileType
import app.teleplay.core.api.FileVersion
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Subtitle
import app.teleplay.core.api.SubtitleDelay
import app.teleplay.core.text.t
import kotlin.random.Random

enum class Phase {
    /** The engine does not have the file yet. */
    Preparing,
    Buffering,
    Ready,
    Ended,
}

/** How the picture fills a screen that has another format. */
enum class Zoom {
    Fit,
    Fill,
    Stretch,
    ;

    val title: String
        get() = when (this) {
            Fit -> t("Whole picture")
            Fill -> t("Fill the screen")
            Stretch -> t("Stretch")
        }
}

/** The film or song that is open. */
data class Playback(
    val file: MediaFile,
    val positionMs: Long,
    val durationMs: Long = file.durationMs,
    val bufferedMs: Long = 0,
    val phase: Phase = Phase.Preparing,
    /** Whether it plays as soon as it can. */
    val playing: Boolean = true,
    val seek: Seek? = null,
    val tracks: Tracks = Tracks(),
    val ladder: Ladder = Ladder(),
    /** The chapters as the server has read them. A converted stream has none. */
    val serverChapters: List<Chapter>? = null,
    val skipping: Skipping = Skipping(),
    val episodeTitle: String? = file.work?.label,
    /** 0 = unknown. */
    val frameRate: Float = 0f,
    /** The subtitle files beside the film. */
    val subtitles: List<Subtitle> = emptyList(),
    /** The [Subtitle.timing] of each file that the engine has read, by its id. */
    val timings: Map<Int, String> = emptyMap(),
    /** The delays of the subtitles of [source]. They are null until it is prepared. */
    val delays: List<SubtitleDelay>? = null,
    /** The delay that the engine has. */
    val subtitleDelayMs: Int = 0,
    val recovery: Recovery = Recovery(),
    val stalls: Stalls = Stalls(),
    /** The files of the same film or episode, with the open one. */
    val versions: List<FileVersion> = emptyList(),
    /** Whether the user has chosen this version. No other one replaces it then. */
    val versionIsChosen: Boolean = false,
    /** It is null for music, and if the user has chosen another quality. */
    val automatic: Automatic? = null,
    /** The version that plays in place of [file] on a slow line. */
    val smaller: MediaFile? = null,
    /** The next episode, or the file that follows a video in its list. It starts by itself at [nextAt]. */
    val next: MediaFile? = null,
    val nextAt: Long? = null,
    /** How many episodes have started by themselves since the last key or touch. */
    val unattended: Int = 0,
    /** Whether the episode has ended with the question "Still watching?". */
    val asksIfWatching: Boolean = false,
    val sleepTimer: SleepTimer? = null,
    /** Whether the position has come near the end, where the next file is prepared. */
    val nearEnd: Boolean = false,
    /** Only music and lists have a queue. */
    val queue: Queue? = null,
    /** The id of the song that the engine plays after this one. */
    val queuedId: Int? = null,
    /** 0 = the user has hidden the controls. */
    val controlsUntil: Long = 0,
    val locked: Boolean = false,
    /** When the position was last reported. It is null until the file has played, so that a failed start does not change the saved position. */
    val reportedAt: Long? = null,
    val reportedMs: Long? = null,
    /** When the player has reached its position. Reports have this time, so that a paused or stalled player never replaces a newer position. */
    val movedAt: Long? = null,
    /** Where the user has resumed, while the server is asked for a newer position. [movedAt] stands still meanwhile. */
    val resumedMs: Long? = null,
    /** The position that is reported while a seek or a resume has not arrived, or null. */
    val keptPlaceMs: Long? = null,
    /** The stored place, if the film has resumed at a keyframe before it. No earlier position is reported until the user seeks. */
    val watchedToMs: Long = 0,
    /** Whether the position is from before Android ended the process. It is not reported, because another device may have a newer one. */
    val restored: Boolean = false,
    /** Whether the engine has given up the film and its decoders, because the app was hidden. */
    val released: Boolean = false,
    /** The film waits until this time for the television, which changes its refresh rate. */
    val loadAt: Long? = null,
    val zoom: Zoom = Zoom.Fit,
    /** The parts of the [source] that the server has at home, from 0 to 1. They are placed by bytes, so their times are estimates. */
    val cached: List<ClosedFloatingPointRange<Float>> = emptyList(),
    /** It is null until the server has answered, also about [cached]. */
    val keyframes: Keyframes? = null,
    /** The bytes a second that the server gets from Telegram; 0 = unknown. */
    val telegramRate: Long = 0,
    /** A small JPEG of the film near the target of the [seek]. */
    val preview: ByteArray? = null,
) {
    val isVideo: Boolean get() = file.fileType == FileType.Video

    /** The file that gives the bytes, the plan, the tracks and the subtitles. The position and all else belong to [file]. */
    val source: MediaFile get() = smaller ?: file

    internal val plannedTracks: PlannedTracks? get() = ladder.plan?.takeIf { isVideo && it.knowsTracks }?.let { PlannedTracks(this, it) }

    /** The tracks among which the user chooses. */
    val audioTracks: List<Track> get() = plannedTracks?.audio ?: tracks.audio
    val subtitleTracks: List<Track>
        get() = (plannedTracks?.subtitles ?: tracks.subtitles).mapIndexed { index, track ->
            track.copy(purpose = track.purpose ?: subtitleFileAt(index)?.purpose)
        }

    /** The subtitle file at an index of [subtitleTracks], or null. */
    internal fun subtitleFileAt(index: Int): Subtitle? =
        subtitles.getOrNull(index - (ladder.plan?.takeIf { it.knowsTracks }?.subtitles?.size ?: (tracks.subtitles.size - subtitles.size)))

    val chapters: List<Chapter> get() = tracks.chapters.ifEmpty { serverChapters.orEmpty() }

    /** The position from which the file should continue later. */
    val placeMs: Long get() = keptPlaceMs ?: maxOf(positionMs, watchedToMs)

    /** The position that the timeline shows. */
    val shownMs: Long get() = seek?.targetMs ?: positionMs

    fun showsControls(now: Long): Boolean = !isVideo || (!playing && controlsUntil > 0) || seek != null || now < controlsUntil

    fun chapterAt(ms: Long): Chapter? = chapters.lastOrNull { it.startMs <= ms }

    /** The file after this one, or with [by] = -1 the one before it. */
    fun following(by: Int): MediaFile? = if (queue != null) queue.following(file, by) else next.takeIf { by > 0 }

    /** The chapter after the current one, or with [by] = -1 the one before it. Only books and music go by chapter. */
    fun followingChapter(by: Int): Chapter? =
        chapters.getOrNull(chapters.indexOfLast { it.startMs <= positionMs } + by).takeUnless { isVideo || recovery.stopped }
}

/** The songs, or the files of a list, in the order in which they play. [unshuffled] has their earlier order while they are shuffled. */
data class Queue(val songs: List<MediaFile>, val unshuffled: List<MediaFile>? = null, val repeats: Boolean = false) {
    val shuffled: Boolean get() = unshuffled != null

    fun following(song: MediaFile, by: Int): MediaFile? {
        val index = songs.indexOfFirst { it.id == song.id } + by
        return songs.getOrNull(if (repeats) index.mod(songs.size) else index)
    }

    fun toggleShuffle(current: MediaFile, random: Random): Queue =
        if (unshuffled != null) Queue(unshuffled, null, repeats) else Queue(songs.shuffled(random).sortedBy { it.id != current.id }, songs, repeats)

    /** Gives the place of [current] to [other]. */
    fun replace(current: MediaFile, other: MediaFile): Queue {
        fun List<MediaFile>.replaced() = filter { it.id != other.id || it.id == current.id }.map { if (it.id == current.id) other else it }
        return copy(songs = songs.replaced(), unshuffled = unshuffled?.replaced())
    }

    /** Makes [song] the next one. */
    fun insertAfter(current: MediaFile, song: MediaFile): Queue {
        fun List<MediaFile>.inserted() = filter { it.id != song.id }.flatMap { if (it.id == current.id) listOf(it, song) else listOf(it) }
        return if (song.id == current.id) this else copy(songs = songs.inserted(), unshuffled = unshuffled?.inserted())
    }
}
