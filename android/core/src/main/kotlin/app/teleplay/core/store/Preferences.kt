package app.teleplay.core.store

import app.teleplay.core.api.ChosenTracks
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.PlaybackSettings
import app.teleplay.core.api.Subtitle
import app.teleplay.core.text.inEnglish
import app.teleplay.core.text.t
import app.teleplay.core.text.translated
import kotlinx.serialization.Serializable

@Serializable
enum class SubtitleStyle {
    Outline,
    Box,
    Yellow,
    ;

    val title: String
        get() = when (this) {
            Outline -> t("White with outline")
            Box -> t("White on black")
            Yellow -> t("Yellow with outline")
        }
}

/** The settings of this device. */
@Serializable
data class Preferences(
    val subtitlePercent: Int = 100,
    val subtitleStyle: SubtitleStyle = SubtitleStyle.Outline,
    /** A stored false overrides [PlaybackSettings] on this device, until the user switches autoplay on. Nothing else sets it to false. */
    val playNextEpisode: Boolean = true,
    val matchFrameRate: Boolean = false,
    val passthrough: Boolean = true,
    val wifiOnly: Boolean = true,
    /** 0 = no limit. */
    val downloadLimitGb: Int = 0,
    /** Whether the app has the television's layout. With null it follows the device. */
    val television: Boolean? = null,
    /** Whether several people use this phone or tablet. */
    val shared: Boolean = false,
    /** Some devices show a black picture for Dolby Vision together with HDR10+. */
    val dolbyVision: Boolean = true,
    /** The greatest height of a film's picture, [ORIGINAL_QUALITY], or null for "Automatic". */
    val quality: Int? = null,
    val mobileQuality: Int? = null,
    val slowLine: SlowLine? = null,
)

const val ORIGINAL_QUALITY = 0

/** The bits a second of a line that was too slow for a film, with the server's address, the kind of network and the time. */
@Serializable
data class SlowLine(val origin: String, val mobile: Boolean, val rate: Long, val at: Long)

/** A track as it can be recognised in the next episode. */
@Serializable
data class TrackName(val language: String? = null, val label: String? = null) {
    val shownLabel: String? get() = if (label == FORCED) translated(FORCED) else label

    companion object {
        // Translators: subtitles that appear only for speech in another language.
        val FORCED = inEnglish { t("Forced") }
    }
}

/** What the user has chosen for a series or folder. A track that is null was never chosen. */
@Serializable
data class TrackChoice(
    val audio: TrackName? = null,
    val subtitle: TrackName? = null,
    val subtitlesOff: Boolean = false,
    val speed: Float = 1f,
    /** The choices that the server does not have yet. With null they are from an app that never sent them, and stay on this device until the next one. */
    val unsent: Set<TrackKind>? = null,
) {
    private val unknownToServer get() = unsent ?: TrackKind.entries.toSet()

    fun withAudio(name: TrackName) = copy(audio = name, unsent = unknownToServer + TrackKind.Audio)

    fun withSubtitle(name: TrackName?) = copy(subtitle = name ?: subtitle, subtitlesOff = name == null, unsent = unknownToServer + TrackKind.Subtitle)

    fun afterSending(tracks: ChosenTracks) =
        copy(unsent = unknownToServer.filter { (if (it == TrackKind.Audio) tracks.audio else tracks.subtitle ?: tracks.subtitleFile) == null }.toSet())

    /** Leaves out what the server's plans for a series choose. */
    fun withoutSent() = (if (TrackKind.Subtitle in unknownToServer) this else copy(subtitle = null, subtitlesOff = false))
        .copy(audio = audio.takeIf { TrackKind.Audio in unknownToServer })
}

@Serializable
enum class TrackKind { Audio, Subtitle }

/** What the app remembers for one profile. */
@Serializable
data class History(
    val searches: List<String> = emptyList(),
    val choices: Map<String, TrackChoice> = emptyMap(),
    /** The server's last answer, which also holds for downloads without a network. It is null until the server has answered. */
    val settings: PlaybackSettings? = null,
) {
    fun withSearch(text: String) = copy(searches = (listOf(text) + searches).distinctBy { it.lowercase() }.take(MAX_SEARCHES))

    fun choiceFor(file: MediaFile): TrackChoice = choices[keyOf(file)] ?: choices[groupOf(file)] ?: TrackChoice()

    fun withChoice(file: MediaFile, change: (TrackChoice) -> TrackChoice): History {
        val all = choices - keyOf(file) + (keyOf(file) to change(choiceFor(file)))
        return copy(choices = all.toList().takeLast(MAX_CHOICES).toMap())
    }

    /** A book may have several folders, or share one with other books. */
    private fun keyOf(file: MediaFile) = if (file.isInBook) "book ${file.work?.title}" else groupOf(file)

    private fun groupOf(file: MediaFile) = file.series?.let { "series " + it.lowercase() } ?: "${file.fileType} ${file.folderId}"
}

private const val MAX_SEARCHES = 6
private const val MAX_CHOICES = 500
