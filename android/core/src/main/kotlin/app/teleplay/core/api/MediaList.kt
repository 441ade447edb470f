package app.teleplay.core.api

import kotlinx.serialization.Serializable

const val WATCH_LATER = 1
const val FAVOURITES = 2

/** Watch later, the favourites, a playlist or a collection. [contains] answers for the item of [Query.AllLists]. */
@Serializable
data class MediaList(val id: Int, val name: String, val count: Int = 0, val pictureUrls: List<String> = emptyList(), val contains: Boolean = false) {
    val isCollection: Boolean get() = id < 0
    val isPlaylist: Boolean get() = id > FAVOURITES
}

/** Names a work or a file in a list. Exactly one field is set. */
data class Listed(val workId: Int? = null, val fileId: Int? = null) {
    internal val parameter: Pair<String, Int?> get() = if (workId != null) "work_id" to workId else "file_id" to fileId
}

/** An entry has a [work] or a [file]. An entry of an .m3u file has neither if it was not found. */
@Serializable
data class ListEntry(val title: String, val work: Work? = null, val file: MediaFile? = null) {
    val listed: Listed get() = if (work != null) Listed(workId = work.id) else Listed(fileId = file?.id)
}
