package app.teleplay.core.api

import kotlinx.serialization.Serializable

@Serializable
private class ListView(val id: Int, val name: String, val count: Int, val items: List<ListEntry>)

@Serializable
private class PlaylistEntries(val entries: List<ListEntry>, val truncated: Boolean = false)

/** Reads the lists of one profile. Each method fails with a [Problem]. */
internal class Lists(private val session: Session) {
    suspend fun all(item: Listed?): Content = session.read("lists", listOfNotNull(item?.parameter).toMap())

    /** Returns the first entries of a list. */
    suspend fun row(list: Int, onlySeriesAndAlbums: Boolean = false): List<ListEntry> =
        session.read<ListView>("lists/$list", mapOf("limit" to ROW_LENGTH, "series_and_albums" to true.takeIf { onlySeriesAndAlbums })).items

    /** The cursor of a list is a position, so any page takes one request. */
    suspend fun page(query: Query.Entries): Content {
        val view = session.read<ListView>("lists/${query.list}", mapOf("limit" to PAGE_SIZE, "cursor" to query.page * PAGE_SIZE))
        return Content(lists = listOf(MediaList(view.id, view.name, view.count)), entries = view.items)
    }

    suspend fun queue(list: Int, from: Int, shuffle: Boolean): List<MediaFile> =
        session.read<Content>("lists/$list/queue", mapOf("from" to from, "shuffle" to shuffle)).files

    suspend fun entriesOfFile(id: Int): Content = session.read<PlaylistEntries>("files/$id/entries").let { Content(entries = it.entries, more = it.truncated) }
}
