package app.teleplay.core.download

import app.teleplay.core.api.MediaFile
import app.teleplay.core.api.Subtitle
import app.teleplay.core.api.SubtitleText
import app.teleplay.core.api.rawSubtitleOf
import app.teleplay.core.stream.RangeReader
import app.teleplay.core.text.Text
import kotlinx.serialization.SerialName
import kotlinx.serialization.Serializable

@Serializable
enum class DownloadState { Queued, Paused, Failed, Done }

@Serializable
data class Download(
    val file: MediaFile,
    val state: DownloadState = DownloadState.Queued,
    /** The bytes at the start of the file that are safely on the disk. */
    val stored: Long = 0,
    /** Only earlier versions of the app have filled this list. */
    @SerialName("subtitles") val rawSubtitles: List<MediaFile> = emptyList(),
    /** Why the download has failed or waits, in English. */
    val problem: String? = null,
    /** When the server stopped showing the file to this profile, or null if it shows it. */
    val hiddenAt: Long? = null,
    val problemText: Text? = null,
    val listedSubtitles: List<Subtitle> = emptyList(),
) {
    val subtitles: List<Subtitle> get() = listedSubtitles + rawSubtitles.mapNotNull { rawSubtitleOf(file, it) }

    val isHidden: Boolean get() = hiddenAt != null
}

/** What downloads may use at the moment. */
data class DownloadLimits(val networkAllowed: Boolean, val maxBytes: Long = Long.MAX_VALUE)

/** What downloads need from the server. */
interface DownloadSource {
    suspend fun file(id: Int): MediaFile

    suspend fun subtitles(film: MediaFile): List<Subtitle>

    suspend fun text(subtitle: Subtitle): SubtitleText

    fun reader(file: MediaFile): RangeReader
}
