package app.teleplay.core.api

import app.teleplay.core.text.Text
import app.teleplay.core.text.translated
import kotlinx.serialization.SerialName
import kotlinx.serialization.Serializable
import kotlin.math.roundToInt
import kotlin.math.roundToLong

/** The number that stands for no track. */
const val NO_TRACK = -1

/** What the user has chosen. Tracks are indexes into the lists of a [Plan], and [quality] is a height. The server chooses what is null. */
data class Wish(val audio: Int? = null, val subtitle: Int? = null, val quality: Int? = null)

/** What the user has chosen for a film or a series: tracks of a [Plan], or the id of a [Subtitle]. What is null stays as it is. */
@Serializable
data class ChosenTracks(val audio: Int? = null, val subtitle: Int? = null, val subtitleFile: Int? = null, val delay: SubtitleDelay? = null)

/** How a profile shows a track of a [Plan], or a subtitle file. The delay holds only for the [Subtitle.timing] on which it was set. */
@Serializable
data class SubtitleDelay(
    val seconds: Double,
    val subtitle: Int? = null,
    val subtitleFile: Int? = null,
    val timing: String = "",
    /** Whether the user wants the file's own times, and not those that the server has corrected. */
    val original: Boolean = false,
) {
    val ms: Int get() = (seconds * 1_000).roundToInt()

    fun isForSameSubtitles(other: SubtitleDelay) = subtitle == other.subtitle && subtitleFile == other.subtitleFile
}

/** Returns the delays with [newer] ones in place of those for the same subtitles. */
internal fun List<SubtitleDelay>.updatedBy(newer: List<SubtitleDelay>) = filter { newer.none(it::isForSameSubtitles) } + newer

/** What a track is for. An ordinary track has no purpose. */
@Serializable
enum class TrackPurpose {
    @SerialName("commentary")
    Commentary,

    @SerialName("narration")
    Narration,

    @SerialName("deaf")
    Deaf,
}

/** The ways in which this device can play a film, the cheapest first. */
@Serializable
data class Plan(
    val steps: List<PlanStep>,
    val probe: String = "done",
    val duration: Double = 0.0,
    val audio: List<PlanTrack> = emptyList(),
    val subtitles: List<PlanTrack> = emptyList(),
    val chosenAudio: Int = NO_TRACK,
    val chosenSubtitle: Int = NO_TRACK,
    /** The id of a file beside the film that suits the user better than the tracks. */
    val chosenSubtitleFile: Int? = null,
    val qualities: List<Quality> = emptyList(),
    /** What the server lacks to play the film properly. */
    val advice: String? = null,
    val video: PlanPicture? = null,
    val skips: List<Skippable> = emptyList(),
    val adviceText: Text? = null,
    /** "audio" and "subtitle", if the profile has chosen them for this film or its series. */
    val remembered: List<String> = emptyList(),
    val delays: List<SubtitleDelay> = emptyList(),
    /** What was set in another episode. */
    val offeredDelays: List<SubtitleDelay> = emptyList(),
) {
    val shownAdvice: String? get() = advice?.let { translated(it, adviceText) }
    val durationMs: Long get() = (duration * 1_000).toLong()

    /** Whether the server could read the film's tracks. */
    val knowsTracks: Boolean get() = probe == "done"

    val converts: Boolean get() = steps.any { it.version != null }
}

/** [version] names what the server makes of the film. It is null if the device reads the file itself. [reason] names the fault of a [flawed] step. */
@Serializable
data class PlanStep(
    val kind: String,
    val reason: String = "",
    val version: String? = null,
    val flawed: Boolean = false,
    val reasonText: Text? = null,
    /** The limit of a converted picture in bits a second, or 0. */
    val bitrate: Long = 0,
) {
    val shownReason: String get() = translated(reason, reasonText)
    val convertsPicture: Boolean get() = kind == "picture"
}

/** [frameRate] is 0 if it is unknown. */
@Serializable
data class PlanPicture(val frameRate: Float = 0f)

@Serializable
data class PlanTrack(
    val codec: String = "",
    val kind: String = "",
    val language: String? = null,
    val title: String? = null,
    val channels: Int = 0,
    val forced: Boolean = false,
    /** Whether the track is in a file beside the film. Such tracks come last, and play only through the converter. */
    val external: Boolean = false,
    val purpose: TrackPurpose? = null,
) {
    /** The server sends text subtitles by themselves. */
    val isText: Boolean get() = kind == "text"

    /** The server can draw these subtitles into the picture. It cannot show those that are neither text nor picture, such as teletext. */
    val isPicture: Boolean get() = kind == "pgs" || kind == "picture"
}

/** [bitrate] is in bits a second. */
@Serializable
data class Quality(val height: Int, val bitrate: Long)

/** A part of a film that is not its story, in seconds. */
@Serializable
data class Skippable(val kind: String, val start: Double, val end: Double) {
    val startMs: Long get() = (start * 1_000).roundToLong()
    val endMs: Long get() = (end * 1_000).roundToLong()

    companion object {
        const val INTRO = "intro"
        const val CREDITS = "credits"
        const val RECAP = "recap"
    }
}
