package app.teleplay.core.store

import app.teleplay.core.api.ChosenTracks
import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.PlaybackSettings
import app.teleplay.core.api.SubtitleDelay
import app.teleplay.core.api.updatedBy
import app.teleplay.core.text.inEnglish
import app.teleplay.core.text.t
import app.teleplay.core.text.translated
import kotlinx.serialization.Serializable

/** A track as it can be recognised in a download or in the next episode. Only a chosen track has a [place], among several with its name. */
@Serializable
data class TrackName(val language: String? = null, val label: String? = null, val place: Int? = null) {
    val shownLabel: String? get() = if (label == FORCED) translated(FORCED) else label

    companion object {
        // Translators: subtitles that appear only for speech in another language.
        val FORCED = inEnglish { t("Forced") }
    }
}

/** What the user has chosen. A track that is null was never chosen. */
@Serializable
data class TrackChoice(
    val audio: TrackName? = null,
    val subtitle: TrackName? = null,
    val subtitlesOff: Boolean = false,
    val speed: Float = 1f,
    /** The choices that the server does not have yet. With null it has none of them. */
    val unsent: Set<TrackKind>? = null,
) {
    val hasSubtitle: Boolean get() = subtitle != null || subtitlesOff

    fun withAudio(name: TrackName) = copy(audio = name, unsent = unsent.orEmpty() + TrackKind.Audio)

    fun withSubtitle(name: TrackName?) = copy(subtitle = name, subtitlesOff = name == null, unsent = unsent.orEmpty() + TrackKind.Subtitle)

    fun only(kinds: Collection<TrackKind>) =
        (if (TrackKind.Subtitle in kinds) this else copy(subtitle = null, subtitlesOff = false)).copy(audio = audio.takeIf { TrackKind.Audio in kinds })

    fun withoutSent() = only(unsent ?: TrackKind.entries)

    /** Takes from [other] what was never chosen here. */
    fun orElse(other: TrackChoice) =
        (if (hasSubtitle) this else copy(subtitle = other.subtitle, subtitlesOff = other.subtitlesOff)).copy(audio = audio ?: other.audio)
}

@Serializable
enum class TrackKind { Audio, Subtitle }

/** The delays of one film's subtitles. Those that are [unsent] are also among [all]. */
@Serializable
data class FilmDelays(val all: List<SubtitleDelay> = emptyList(), val unsent: List<SubtitleDelay> = emptyList()) {
    fun withThoseOfServer(delays: List<SubtitleDelay>) = copy(all = delays.updatedBy(unsent))
}

/** What the app remembers for one profile. */
@Serializable
data class History(
    val searches: List<String> = emptyList(),
    /** The speed for each series, book or folder. Only earlier versions of the app have stored tracks here. */
    val choices: Map<String, TrackChoice> = emptyMap(),
    /** The server's last answer, which also holds for downloads without a network. It is null until the server has answered. */
    val settings: PlaybackSettings? = null,
    /** The tracks for each series, book or file, and the delays for each file. They count without a plan, and until the server has them. */
    val tracks: Map<String, TrackChoice> = emptyMap(),
    val delays: Map<Int, FilmDelays> = emptyMap(),
) {
    fun withSearch(text: String) = copy(searches = (listOf(text) + searches).distinctBy { it.lowercase() }.take(MAX_SEARCHES))

    fun choiceFor(file: MediaFile): TrackChoice = choices[keyOf(file)] ?: choices[groupOf(file)] ?: TrackChoice()

    fun withChoice(file: MediaFile, change: (TrackChoice) -> TrackChoice) = copy(choices = choices.withNewest(keyOf(file), change(choiceFor(file))))

    fun tracksFor(file: MediaFile): TrackChoice = tracks[tracksKeyOf(file)] ?: TrackChoice()

    fun withTracks(file: MediaFile, change: (TrackChoice) -> TrackChoice) = copy(tracks = tracks.withNewest(tracksKeyOf(file), change(tracksFor(file))))

    fun delaysFor(file: MediaFile): FilmDelays = delays[file.id] ?: FilmDelays()

    fun withDelays(file: MediaFile, change: (FilmDelays) -> FilmDelays): History {
        val changed = change(delaysFor(file))
        return copy(delays = if (changed == FilmDelays()) delays - file.id else delays.withNewest(file.id, changed))
    }

    fun afterSending(file: MediaFile, sent: ChosenTracks): History {
        if (sent.delay != null) return withDelays(file) { it.copy(unsent = it.unsent - sent.delay) }
        val kinds = setOfNotNull(sent.audio?.let { TrackKind.Audio }, (sent.subtitle ?: sent.subtitleFile)?.let { TrackKind.Subtitle })
        return withTracks(file) { it.copy(unsent = it.unsent.orEmpty() - kinds) }
    }

    /** A book may have several folders, or share one with other books. */
    private fun keyOf(file: MediaFile) = if (file.isInBook) "book ${file.work?.title}" else groupOf(file)

    private fun groupOf(file: MediaFile) = file.series?.let { "series " + it.lowercase() } ?: "${file.fileType} ${file.folderId}"

    private fun tracksKeyOf(file: MediaFile) = if (file.isInBook || file.series != null) keyOf(file) else "file ${file.id}"
}

private fun <K, V> Map<K, V>.withNewest(key: K, value: V): Map<K, V> = (this - key + (key to value)).toList().takeLast(MAX_CHOICES).toMap()

private const val MAX_SEARCHES = 6
private const val MAX_CHOICES = 500
