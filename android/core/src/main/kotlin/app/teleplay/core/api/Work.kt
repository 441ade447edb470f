package app.teleplay.core.api

import app.teleplay.core.text.Text
import app.teleplay.core.text.t
import kotlinx.serialization.SerialName
import kotlinx.serialization.Serializable
import kotlinx.serialization.Transient

@Serializable
enum class WorkKind {
    @SerialName("film")
    Film,

    @SerialName("series")
    Series,

    @SerialName("album")
    Album,
    ;

    val title: String
        get() = when (this) {
            Film -> t("Films")
            Series -> t("Series")
            Album -> t("Music")
        }
}

/** A film, a series or an album. Only its details have texts, people, [seriesKey] and [files]. [play] is the file to start or to continue with. */
@Serializable
data class Work(
    val id: Int,
    val kind: WorkKind = WorkKind.Film,
    val title: String,
    val year: Int? = null,
    val artist: String? = null,
    val genres: List<String> = emptyList(),
    val minAge: Int? = null,
    val duration: Double = 0.0,
    val posterUrl: String? = null,
    val backdropUrl: String? = null,
    val thumbnailUrl: String? = null,
    val watched: Boolean = false,
    val seasons: Int = 0,
    val episodes: Int = 0,
    val watchedEpisodes: Int = 0,
    val songs: Int = 0,
    val play: MediaFile? = null,
    val plot: String? = null,
    val seriesKey: String? = null,
    val files: List<MediaFile> = emptyList(),
    val source: WorkSource? = null,
    /** Whether the album is an audiobook. */
    val book: Boolean = false,
    /** Up to 10; 0 = unknown. */
    val audienceRating: Double = 0.0,
    val favorite: Boolean = false,
    val watchLater: Boolean = false,
    val tagline: String? = null,
    val people: List<Person> = emptyList(),
    val collection: MediaList? = null,
) {
    /** The files that are the work itself, in their order. */
    val mainFiles: List<MediaFile> get() = filesAs("version", "part", "episode", "special", "song")

    /** The [mainFiles] in the versions that the server has chosen, except that [current] stands for its own film or episode. */
    fun chosenFiles(current: MediaFile? = play): List<MediaFile> = mainFiles.groupBy { it.versionOf ?: it.id }
        .map { (chosen, versions) -> versions.find { it.id == current?.id } ?: versions.find { it.id == chosen } ?: versions.first() }

    fun filesAs(vararg roles: String) = files.filter { it.work?.role in roles }
}

/** [job] is "director" or "actor". [role] is the character that an actor plays. */
@Serializable
data class Person(val name: String, val job: String = "actor", val role: String? = null)

/** The works of a wall that share a letter, a year or the like. A long section has [parts], whose labels are their first titles. */
@Serializable
data class Section(val label: String, val offset: Int, val count: Int, val parts: List<Section> = emptyList())

/** Returns the number of the section that has the work at [index]. */
fun List<Section>.numberAt(index: Int) = indexOfLast { it.offset <= index }.coerceAtLeast(0)

/** Where the texts of a work come from. [url] is the provider's page about the work. Only TMDB has a [logo]. */
@Serializable
data class WorkSource(val provider: String, val url: String? = null, @Transient val logo: Logo? = null) {
    companion object {
        const val TMDB = "tmdb"
        const val TVMAZE = "tvmaze"
    }
}

/** The work to which a file belongs, and its place there. [label] is the name of a version or an extra, or the title of an episode. */
@Serializable
data class FileWork(
    val id: Int,
    val kind: WorkKind = WorkKind.Film,
    val title: String,
    val role: String,
    val year: Int? = null,
    val season: Int? = null,
    val episode: Int? = null,
    val part: Int? = null,
    val label: String? = null,
    val backdropUrl: String? = null,
    /** Only a file with several episodes has it. */
    val lastEpisode: Int? = null,
    val book: Boolean = false,
    /** The cover of a song's album. */
    val coverUrl: String? = null,
    val labelText: Text? = null,
) {
    fun toWork() = Work(id, kind, title, year, posterUrl = coverUrl, backdropUrl = backdropUrl, book = book)
}

/** The tags of a song. */
@Serializable
data class Song(val title: String? = null, val artist: String? = null)

enum class WorkOrder {
    Title,
    Added,
    Year,
    Rating,
    Length,
    ;

    val title: String
        get() = when (this) {
            Title -> t("Title")
            Added -> t("Newest")
            Year -> t("Year")
            Rating -> t("Rating")
            Length -> t("Length")
        }
}

/** Which works a wall shows, and in which order. Without a [kind], it shows all kinds. */
@Serializable
data class WorkFilter(
    val kind: WorkKind?,
    val order: WorkOrder = WorkOrder.Title,
    val genre: String? = null,
    val unwatched: Boolean = false,
    val person: String? = null,
)

/** What the server can keep on its disks. Exactly one field is set besides [site], without which all houses keep it, and [wholeFilm]. */
@Serializable
data class KeepTarget(
    val fileId: Int? = null,
    val folderId: Int? = null,
    val seriesKey: String? = null,
    val listId: Int? = null,
    val site: String? = null,
    /** Whether the file stands for its film, whichever version that has later. */
    @Transient val wholeFilm: Boolean = false,
)

/** Something that a person keeps at home. [stored] of its [size] bytes have arrived, and [problem] says why the rest does not. */
@Serializable
data class Keep(
    val id: Int,
    val userId: Int,
    val size: Long,
    val stored: Long,
    val fileId: Int? = null,
    val folderId: Int? = null,
    val seriesKey: String? = null,
    val season: Int? = null,
    val problem: String? = null,
    val listId: Int? = null,
    val problemText: Text? = null,
    val lastCopies: Int = 0,
    /** Whether it is only for another house. */
    val elsewhere: Boolean = false,
) {
    val isComplete: Boolean get() = stored >= size

    fun isOf(target: KeepTarget) = !elsewhere && season == null && target == KeepTarget(fileId, folderId, seriesKey, listId, wholeFilm = target.wholeFilm)
}
