package app.teleplay.core.api

import app.teleplay.core.player.Chapter
import kotlinx.coroutines.async
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.channelFlow
import kotlinx.coroutines.flow.conflate
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import kotlinx.serialization.Serializable
import kotlinx.serialization.json.buildJsonObject
import kotlinx.serialization.json.encodeToJsonElement
import kotlinx.serialization.json.jsonObject
import kotlinx.serialization.json.put
import java.text.Normalizer

/** The permission to read one file on any node. [urls] has the best node first. */
@Serializable
data class Ticket(val ticket: String, val urls: List<String>)

@Serializable
private class Node(val url: String, val site: String = "")

@Serializable
private class FilmChapter(val start: Double, val title: String? = null)

@Serializable
private class FilmTracks(val chapters: List<FilmChapter>, val skips: List<Skippable>)

@Serializable
private class Versions(val versions: List<FileVersion>)

@Serializable
private class Deleted(val ids: Set<Int>)

@Serializable
private class Counted(val count: Int)

@Serializable
private class LastCopies(val files: Int)

/** The files come after the last subfolder. */
@Serializable
private class FolderView(val subfolders: List<Folder>, val files: List<MediaFile> = emptyList(), val nextCursor: String? = null)

/** The library of one user. Each method fails with a [Problem]. */
class Library(private val session: Session) {
    private val works = Works(session)
    private val lists = Lists(session)
    private val subfolders = CursorPages<Query.Children>()

    /** Changes reach the server in their order, because a position in a list depends on the changes before it. */
    private val changing = Mutex()

    private suspend fun files(query: Map<String, Any?>): Content = session.read("files", mapOf("per_page" to PAGE_SIZE, "hide_subtitles" to 1) + query)

    suspend fun load(query: Query): Content = coroutineScope {
        when (query) {
            Query.Home -> {
                val favourites = async { files(mapOf("favorite" to 1, "per_page" to 30)) }
                val photos = async { files(allPhotos + ("per_page" to 1)) }
                val newest = async { works.newest() }
                val later = async { lists.row(WATCH_LATER) }
                val favouriteWorks = async { lists.row(FAVOURITES, onlySeriesAndAlbums = true) }
                session.read<Content>("tv/browse", mapOf("folder_limit" to ROW_LENGTH)).copy(
                    files = favourites.await().files,
                    works = newest.await(),
                    hasPhotos = photos.await().files.isNotEmpty(),
                    watchLater = later.await(),
                    entries = favouriteWorks.await(),
                )
            }

            is Query.Children -> children(query)

            is Query.Files -> files(inFolder(query.folder, query.order) + ("page" to query.page + 1))

            is Query.Search -> {
                val text = query.text.take(MAX_SEARCH_LENGTH)
                val folders = async { if (query.filter == Filter.All) load(Query.FolderSearch(text)).folders else emptyList() }
                val found = async { works.search(text, query.filter) }
                files(query.filter.parameters + mapOf("search" to text, "hide_companions" to 1)).copy(folders = folders.await(), works = found.await())
            }

            is Query.Album -> album(query)

            is Query.Photos -> files(allPhotos + ("page" to query.page + 1))

            is Query.FolderSearch -> Content(folders = session.read<Content>("tv/search", mapOf("q" to query.text.take(MAX_SEARCH_LENGTH))).folders)

            is Query.Wall -> works.page(query)

            is Query.Details -> Content(works = listOf(works.details(query.work)))

            is Query.Genres -> works.genres(query.kind)

            Query.Keeps -> works.keeps()

            is Query.LastCopies -> Content(lastCopies = session.read<LastCopies>("last-copies", mapOf("folder_id" to query.folder)).files)

            is Query.Similar -> Content(works = works.similar(query.work))

            is Query.AllLists -> lists.all(query.item)

            is Query.Entries -> lists.page(query)

            is Query.PlaylistFile -> lists.entriesOfFile(query.file)

            Query.NfoMarks -> Content(total = session.read<Counted>("progress/from-nfo").count)

            Query.LookupOffer -> Content(offersLookups = works.offersLookups())
        }
    }

    /** The series follow the last folder. They are only asked for if the folder may have an episode. */
    private suspend fun children(query: Query.Children): Content = subfolders.page(query.copy(page = 0), query.page) { cursor ->
        if (cursor != null && cursor.startsWith(SERIES_CURSOR)) {
            return@page fillWithSeries(query.folder, emptyList(), cursor.removePrefix(SERIES_CURSOR).toInt())
        }
        val view = session.read<FolderView>("folders/${query.folder}", mapOf("per_page" to PAGE_SIZE, "cursor" to cursor))
        val folders = view.subfolders
        val mayHaveEpisodes = view.nextCursor != null || view.files.any { it.series != null || it.work?.kind == WorkKind.Series }
        val next = view.nextCursor.takeIf { view.files.isEmpty() }
        if (next == null && query.withSeries && mayHaveEpisodes) {
            fillWithSeries(query.folder, folders, 0)
        } else {
            Content(total = folders.size, folders = folders) to next
        }
    }

    /** Returns a page of [folders] and the series from [offset] on, and the cursor of the next page. */
    private suspend fun fillWithSeries(folder: Int, folders: List<Folder>, offset: Int): Pair<Content, String?> {
        val rest = session.read<List<Series>>("series", mapOf("folder_id" to folder, "limit" to PAGE_SIZE, "offset" to offset))
        val series = rest.take(PAGE_SIZE - folders.size)
        val total = folders.size + series.size
        val next = if (total == PAGE_SIZE && rest.isNotEmpty()) SERIES_CURSOR + (offset + series.size) else null
        return Content(total = total, folders = folders, series = series) to next
    }

    /** Returns the files that play for a list, beginning with the entry at [from]. */
    suspend fun queue(list: Int, from: Int, shuffle: Boolean): List<MediaFile> = lists.queue(list, from, shuffle)

    private fun inFolder(folder: Int, order: Order) = mapOf("folder_id" to folder, "sort" to order.parameter, "hide_episodes" to 1, "hide_companions" to 1)

    private suspend fun album(query: Query.Album): Content {
        val parameters = mapOf("folder_id" to query.folder, "file_type" to query.type.name.lowercase(), "sort" to "name")
        val all = ArrayList<MediaFile>()
        for (page in 1..MAX_ALBUM_PAGES) {
            val content = files(parameters + ("page" to page))
            all += content.files.map { it.copy(placeholder = null) }
            if (all.size >= content.total) break
        }
        return Content(all)
    }

    /** Returns the index of the first file whose label begins with [letter] or a later letter. It takes 15 requests for 10,000 files. */
    suspend fun indexOfLetter(folder: Int, letter: Char): Int {
        suspend fun at(index: Int) = files(inFolder(folder, Order.Name) + mapOf("per_page" to 1, "page" to index + 1))
        var low = 0
        var high = at(0).total - 1
        while (low < high) {
            val middle = (low + high) / 2
            val name = at(middle).files.firstOrNull()?.label ?: break
            if (initialOf(name) < letter.lowercaseChar()) low = middle + 1 else high = middle
        }
        return low
    }

    suspend fun file(id: Int): MediaFile = session.read("files/$id")

    /** Returns the next episode, or null. */
    suspend fun next(id: Int): MediaFile? = session.send(Call("GET", "/api/files/$id/next")).let { decodeOrNull(it.decodeToString()) }

    /** Returns the versions of a film or an episode, with this file. There are none if it is the only one. */
    suspend fun versions(id: Int): List<FileVersion> = session.read<Versions>("files/$id/versions").versions

    suspend fun subtitles(film: MediaFile): List<Subtitle> = if (film.fileType != FileType.Video) emptyList() else session.read("files/${film.id}/subtitles")

    suspend fun text(subtitle: Subtitle): SubtitleText {
        val (bytes, headers) = session.withToken { session.server.bodyAndHeaders(slowCall(subtitle.path), it) }
        return SubtitleText(bytes, headers["subtitle-timing"].orEmpty())
    }

    /** The plans of the film, or of all episodes of its series, then have these tracks on all devices. */
    suspend fun chooseTracks(film: Int, tracks: ChosenTracks) {
        changing.withLock { session.send(Call("PATCH", "/api/files/$film/tracks", body = json.encodeToJsonElement(tracks).jsonObject)) }
    }

    /** The server may have to read the film's head from Telegram first. */
    suspend fun plan(id: Int, can: List<String>, wish: Wish): Plan {
        val query = mapOf("can" to can.joinToString(","), "audio" to wish.audio, "subtitle" to wish.subtitle, "quality" to wish.quality)
        return session.send(Call("GET", "/api/files/$id/playback-plan", query, timeoutMs = 35_000)).decode()
    }

    suspend fun chaptersAndSkips(id: Int): Pair<List<Chapter>, List<Skippable>> =
        session.read<FilmTracks>("files/$id/tracks").run { chapters.map { Chapter((it.start * 1_000).toLong(), it.title) } to skips }

    suspend fun playbackSettings(): PlaybackSettings = session.read("playback-settings")

    /** Changes the settings that are not null, and returns all. */
    suspend fun changePlaybackSettings(autoplay: Boolean?, skipIntros: Boolean?): PlaybackSettings {
        val body = buildJsonObject {
            autoplay?.let { put("autoplay", it) }
            skipIntros?.let { put("skip_intros", it) }
        }
        return session.send(Call("PATCH", "/api/playback-settings", body = body)).decode()
    }

    suspend fun ticket(id: Int, purpose: String): Ticket =
        session.send(Call("POST", "/api/files/$id/ticket", body = buildJsonObject { put("purpose", purpose) }, repeatable = true)).decode()

    /** Lets the server load the parts of a file that a player reads first. */
    suspend fun warm(file: MediaFile) {
        session.send(Call("POST", "/api/files/${file.id}/prepare", body = buildJsonObject { put("position", file.startAt) }, repeatable = true))
    }

    /** The same for the film that a page offers first. The server prepares only the newest of these. */
    suspend fun warmOffered(id: Int) {
        session.send(Call("POST", "/api/files/$id/prepare", body = buildJsonObject { put("on_page", true) }, repeatable = true))
    }

    /** A report from before the server's first response waits for one, which tells the server's time. */
    suspend fun report(report: Report) {
        try {
            if (session.server.aheadMs == null) session.send(Call("GET", "/api/auth/me"))
        } catch (e: Problem) {
            if (e.kind == Problem.Kind.Unavailable) throw e
        }
        val body = json.encodeToJsonElement(report.dated(session.server.aheadMs)).jsonObject
        session.send(Call("POST", "/api/tv/progress", body = body, repeatable = true))
    }

    /** Returns the file to continue with if a position was saved after [sinceMs] on this device's clock, or null. In a book it may be another file. */
    suspend fun newerPlace(file: MediaFile, sinceMs: Long): MediaFile? {
        val book = file.work?.takeIf { file.isInBook }?.let { works.details(it.id) }
        val files = book?.files ?: listOf(file(file.id))
        val isNewer = files.any { it.wasSavedAfter(sinceMs + (session.server.aheadMs ?: 0)) }
        return (if (book == null) files.single() else book.play?.takeUnless { book.watched }).takeIf { isNewer }
    }

    /** Says that the player is open at the beginning of a file. The server saves no position. */
    suspend fun beginLook(id: Int) {
        val body = buildJsonObject {
            put("position", 0)
            put("keepalive", true)
        }
        session.send(Call("PUT", "/api/files/$id/progress", body = body, repeatable = true))
    }

    /** Returns the change that undoes a deletion, and null for other changes. */
    suspend fun change(change: Change): Change? {
        val response = changing.withLock { session.send(change.toCall()) }
        if (change is ListChange.Create && change.first != null) change(ListChange.Include(response.decode<MediaList>().id, change.first, true))
        return if (change is Change.Trash) Change.Restore(response.decode<Deleted>().ids) else null
    }

    suspend fun bytes(path: String): ByteArray = session.send(slowCall(path))

    /** Only one node is asked at a time, because a second copy would slow down the first. */
    private fun slowCall(path: String) = Call("GET", path, repeatable = false, timeoutMs = 60_000)

    /** Returns the nodes in the house of the one that responds. An address of another house may belong to any device in this one. */
    suspend fun nodes(): List<String> {
        val all = session.read<List<Node>>("cluster")
        return all.filter { it.site == all.first().site }.map { it.url }
    }

    /** Emits when the connection is open, and after each change of the library. It ends when the connection ends. */
    fun changes(): Flow<Unit> = channelFlow {
        val server = session.server
        session.withToken { token ->
            server.nodes.firstResponse(repeatable = false) { node ->
                server.http.send(Call("GET", "/api/events").toRequest(node, token).build()) { response ->
                    send(Unit)
                    for (line in generateSequence { response.body.source().readUtf8Line() }) {
                        if (line.startsWith("event:") && line.substringAfter(':').trim() != "beat") send(Unit)
                    }
                }
            }
        }
    }.conflate()
}

private val allPhotos = mapOf("photos" to 1, "file_type" to "image")
private const val SERIES_CURSOR = "series:"
private const val MAX_SEARCH_LENGTH = 100
private const val MAX_ALBUM_PAGES = 50

/** The first letter of a name as the server sorts it: in lower case and without an accent. Digits and signs come before all letters. */
private fun initialOf(name: String): Char {
    val first = Normalizer.normalize(name.trimStart('.', '_', ' '), Normalizer.Form.NFKD).firstOrNull()?.lowercaseChar()
    return if (first?.isLetter() != true) ' ' else "aodolih".getOrElse("æœđøłıħ".indexOf(first)) { first }
}
