package app.teleplay.core.api

import kotlinx.serialization.ExperimentalSerializationApi
import kotlinx.serialization.SerialName
import kotlinx.serialization.Serializable
import kotlinx.serialization.json.Json
import kotlinx.serialization.json.JsonNamingStrategy
import kotlin.time.Instant

@OptIn(ExperimentalSerializationApi::class)
val json = Json {
    ignoreUnknownKeys = true
    coerceInputValues = true
    explicitNulls = false
    namingStrategy = JsonNamingStrategy.SnakeCase
}

/** The id of the root folder. */
const val ROOT = 0

@Serializable
enum class FileType {
    @SerialName("video")
    Video,

    @SerialName("audio")
    Audio,

    @SerialName("image")
    Image,

    @SerialName("document")
    Document,
}

/** A file of the library. Lengths and positions are in seconds, as in the API. */
@Serializable
data class MediaFile(
    val id: Int,
    val fileName: String,
    val fileSize: Long,
    val fileType: FileType = FileType.Document,
    val userId: Int = 0,
    val folderId: Int = ROOT,
    val label: String = fileName,
    val mimeType: String? = null,
    val duration: Double = 0.0,
    val etag: String = "",
    val thumbnailUrl: String? = null,
    val placeholder: String? = null,
    val startAt: Int = 0,
    val completed: Boolean = false,
    val favorite: Boolean = false,
    val missing: Boolean = false,
    val series: String? = null,
    val season: Int? = null,
    val episode: Int? = null,
    /** It is null until the server has read the film. */
    val media: FilmFacts? = null,
    val work: FileWork? = null,
    val song: Song? = null,
    /** The plot and the picture of an episode. */
    val plot: String? = null,
    val pictureUrl: String? = null,
    /** Whether all bytes are on the server's disks. */
    val atHome: Boolean = false,
    /** Whether one of the user's keeps covers the file. */
    val kept: Boolean = false,
    /** "out_of_reach" or "gone". It is null if Telegram has the file. A stored file may have only [missing], from which the defaults follow. */
    val where: String? = null,
    /** Whether neither Telegram nor the disks at home can give the file now. */
    val unplayable: Boolean = where == null && missing && !atHome,
    /** Whether only the disks at home still have the file. */
    val lastCopy: Boolean = where == null && missing && atHome,
    /** Among the files of a work: the id of the version that Play chooses in place of this one. */
    val versionOf: Int? = null,
    /** Only the next episode has it, if the library lacks one before it. */
    val missingBefore: EpisodeNumber? = null,
    /** When the position was last saved, by the server's clock. */
    val progressUpdated: String? = null,
) {
    internal fun wasSavedAfter(ms: Long) = progressUpdated?.let(::millisOf)?.let { it > ms } == true

    val isGone: Boolean get() = where == "gone" || missing
    val durationMs: Long get() = (duration * 1_000).toLong()
    val playable: Boolean get() = fileType == FileType.Video || fileType == FileType.Audio
    val isPlaylist: Boolean get() = fileName.substringAfterLast('.', "").lowercase() in setOf("m3u", "m3u8")
    val isInBook: Boolean get() = fileType == FileType.Audio && work?.book == true
    val isEpisode: Boolean get() = work?.role == "episode" || work?.role == "special"
}

@Serializable
data class EpisodeNumber(val season: Int? = null, val episode: Int)

/** [resolution] is "4K", "1080p", "720p" or "SD". [channels] are those of the best sound track. */
@Serializable
data class FilmFacts(val resolution: String? = null, val hdr: Boolean = false, val channels: Int = 0)

@Serializable
enum class Access {
    @SerialName("owner")
    Owner,

    @SerialName("add")
    Add,

    @SerialName("view")
    View,
}

@Serializable
data class Folder(
    val id: Int,
    val name: String,
    val parentId: Int = ROOT,
    val totalCount: Int = 0,
    val previewFiles: List<MediaFile> = emptyList(),
    val access: Access = Access.Owner,
    /** null if the folder belongs to the user. */
    val ownerName: String? = null,
)

@Serializable
data class Series(val key: String, val name: String, val episodes: Int, val watched: Int, val cover: MediaFile, val next: MediaFile? = null, val workId: Int)

/** [profile] and [scope] are those of the login. */
@Serializable
data class User(
    val id: Int,
    val firstName: String? = null,
    val username: String? = null,
    val profile: Profile? = null,
    val hasPin: Boolean = false,
    val scope: String = "all",
    val admin: Boolean = false,
    /** The profile's choice, or "" for none. It is null while the server's database does not answer. */
    val language: String? = null,
)

/** A profile has its own positions and favourites. A child's profile can only watch, and sees only a part of the library. */
@Serializable
data class Profile(val id: Int, val name: String, val child: Boolean = false, val folderIds: Set<Int> = emptySet(), val maxAge: Int? = null)

/** What a profile has chosen for all its devices. */
@Serializable
data class PlaybackSettings(val autoplay: Boolean = true, val skipIntros: Boolean = false, val canChangeAutoplay: Boolean = true)

@Serializable
data class Tokens(val accessToken: String, val refreshToken: String)

/** A login code. The user sends [code] to the bot, or opens [link], and then taps the number [match] there. */
@Serializable
data class LoginCode(val code: String, val deviceCode: String, val match: String, val expiresIn: Int, val interval: Int, val link: String? = null)

/** A playback position in seconds. [at] lets the server ignore a report that arrives after a newer one. */
@Serializable
data class Report(
    val fileId: Int,
    val position: Double,
    val duration: Double?,
    val completed: Boolean?,
    val at: String,
    val serverTime: Boolean = false,
    /** Whether a smaller version plays in place of the file. The server then fetches nothing ahead in the file. */
    val otherVersion: Boolean = false,
) {
    /** Returns the report with the server's time, if [aheadMs] tells that. */
    internal fun dated(aheadMs: Long?): Report {
        if (serverTime || aheadMs == null) return this
        return copy(at = millisOf(at)?.let { Instant.fromEpochMilliseconds(it + aheadMs).toString() } ?: at, serverTime = true)
    }
}

internal fun millisOf(time: String): Long? = Instant.parseOrNull(time)?.toEpochMilliseconds()

/** The file as it is after a report, until the server has applied its own rules. */
internal fun MediaFile.after(report: Report): MediaFile {
    val isShortLook = completed && report.position < SHORT_LOOK_SECONDS
    val resumes = report.completed != true && !isShortLook && (fileType == FileType.Video || isInBook)
    return copy(startAt = if (resumes) report.position.toInt() else 0, completed = report.completed ?: completed)
}

/** A shorter look at a watched film does not begin a second viewing. */
private const val SHORT_LOOK_SECONDS = 60
