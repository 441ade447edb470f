package app.teleplay.core.api

import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import kotlinx.serialization.Serializable

@Serializable
private class WorkList(val works: List<Work>, val nextCursor: String? = null)

@Serializable
private class KeepList(val keeps: List<Keep>)

@Serializable
private class Lookups(val tmdbLogoUrl: String? = null)

/** Reads the films, series and albums of one user. Each method fails with a [Problem]. */
internal class Works(private val session: Session) {
    /** The server continues a list only from a cursor. Pages are read one at a time, so that each one starts where the one before it ends now. */
    private val cursors = HashMap<Query.Wall, String?>()
    private val paging = Mutex()

    @Volatile private var lookups: Lookups? = null

    private suspend inline fun <reified T> get(path: String, query: Map<String, Any?> = emptyMap()): T = session.send(Call("GET", "/api/$path", query)).decode()

    /** Returns null if the server is too old for works. */
    private suspend fun list(query: Map<String, Any?>): List<Work>? = try {
        get<WorkList>("works", query + ("limit" to ROW_LENGTH)).works
    } catch (e: Problem) {
        if (e.kind != Problem.Kind.Gone) throw e
        null
    }

    /** Returns the newest works of each kind, or null if the server is too old for works. */
    suspend fun newest(): List<Work>? = coroutineScope {
        val lists = WorkKind.entries.map { async { list(mapOf("kind" to it.name.lowercase(), "sort" to "added")) } }.awaitAll()
        if (null in lists) null else lists.filterNotNull().flatten()
    }

    suspend fun search(text: String): List<Work> = list(mapOf("search" to text)).orEmpty()

    /** The total of the result counts the works up to its end, and one more if the list continues. */
    suspend fun page(query: Query.Wall): Content = paging.withLock {
        val known = (query.page downTo 1).find { query.copy(page = it) in cursors } ?: 0
        (known..query.page).map { read(query.copy(page = it)) }.last()
    }

    private suspend fun read(query: Query.Wall): Content {
        val cursor = cursors[query]
        val list = if (query.page > 0 && cursor == null) WorkList(emptyList()) else get<WorkList>("works", parameters(query.filter) + ("cursor" to cursor))
        cursors[query.copy(page = query.page + 1)] = list.nextCursor
        val more = list.nextCursor != null
        return Content(total = query.page * PAGE_SIZE + list.works.size + if (more) 1 else 0, works = list.works, more = more)
    }

    private fun parameters(filter: WorkFilter) = mapOf(
        "kind" to filter.kind.name.lowercase(),
        "sort" to filter.order.name.lowercase(),
        "genre" to filter.genre,
        "unwatched" to 1.takeIf { filter.unwatched },
        "limit" to PAGE_SIZE,
    )

    suspend fun details(id: Int): Work {
        val work = get<Work>("works/$id")
        val source = work.source
        return if (source?.provider == WorkSource.TMDB) work.copy(source = source.copy(logo = tmdbLogo())) else work
    }

    /** Returns null if the server has no logo or does not send it. A work must open without it. */
    private suspend fun tmdbLogo(): Logo? = try {
        (lookups ?: get<Lookups>("lookups").also { lookups = it }).tmdbLogoUrl?.let(::parseLogo)
    } catch (_: Problem) {
        null
    }

    suspend fun genres(kind: WorkKind): Content = get("works/filters", mapOf("kind" to kind.name.lowercase()))

    suspend fun keeps(): List<Keep> = get<KeepList>("keeps").keeps
}

private const val ROW_LENGTH = 20
