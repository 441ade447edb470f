package app.teleplay.core.api

import kotlinx.serialization.json.JsonObjectBuilder
import kotlinx.serialization.json.buildJsonObject
import kotlinx.serialization.json.put

/** A change of the profile's lists. A login that can only watch may make it too. */
sealed interface ListChange : Change {
    /** Makes a playlist: an empty one, one with a [first] entry, or one from an .m3u file. */
    data class Create(val name: String, val first: Listed? = null, val fromFile: Int? = null) : ListChange

    data class Rename(val list: Int, val name: String) : ListChange

    data class Delete(val list: Int) : ListChange

    data class Include(val list: Int, val item: Listed, val included: Boolean) : ListChange

    data class Move(val list: Int, val item: Listed, val position: Int) : ListChange
}

internal fun ListChange.toListCall(): Call {
    fun call(method: String, path: String, fields: JsonObjectBuilder.() -> Unit) = Call(method, "/api/$path", body = buildJsonObject(fields))
    fun JsonObjectBuilder.putItem(item: Listed) = put(item.parameter.first, item.parameter.second)
    return when (this) {
        is ListChange.Create -> call("POST", "lists") {
            put("name", name)
            if (fromFile != null) put("file_id", fromFile)
        }

        is ListChange.Rename -> call("PATCH", "lists/$list") { put("name", name) }

        is ListChange.Delete -> Call("DELETE", "/api/lists/$list")

        is ListChange.Include ->
            if (included) call("POST", "lists/$list/items") { putItem(item) } else Call("DELETE", "/api/lists/$list/items", mapOf(item.parameter))

        is ListChange.Move -> call("PATCH", "lists/$list/items") {
            putItem(item)
            put("position", position)
        }
    }
}

internal fun ListChange.applyToLists(query: Query, content: Content): Content = when (this) {
    is ListChange.Create -> content
    is ListChange.Rename -> content.mapList(list) { it.copy(name = name) }
    is ListChange.Delete -> content.copy(lists = content.lists.filter { it.id != list })
    is ListChange.Include -> applyToEntries(query, content.mapWorks { if (it.id == item.workId) marked(it) else it })
    is ListChange.Move -> if (query is Query.Entries && query.list == list) content.moved(item, position - query.page * PAGE_SIZE) else content
}

private fun ListChange.Include.marked(work: Work) = when (list) {
    WATCH_LATER -> work.copy(watchLater = included)
    FAVOURITES -> work.copy(favorite = included)
    else -> work
}

private fun ListChange.Include.applyToEntries(query: Query, content: Content): Content {
    if (query == Query.AllLists(item)) return content.mapList(list) { it.copy(contains = included, count = it.count + if (included) 1 else -1) }
    if (included || query !is Query.Entries || query.list != list) return content
    val (removed, kept) = content.entries.partition { it.listed == item }
    return content.copy(entries = kept).mapList(list) { it.copy(count = it.count - removed.size) }
}

private fun Content.mapList(id: Int, change: (MediaList) -> MediaList) = copy(lists = lists.map { if (it.id == id) change(it) else it })

/** A move to another page shows when the server has confirmed it. */
private fun Content.moved(item: Listed, index: Int): Content {
    val (moved, others) = entries.partition { it.listed == item }
    return if (index in entries.indices) copy(entries = others.take(index) + moved + others.drop(index)) else this
}
