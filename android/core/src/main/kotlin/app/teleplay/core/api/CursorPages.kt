package app.teleplay.core.api

import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock

/** Numbers the pages of lists that the server continues from a cursor. Pages are read one at a time, so that each starts where the one before it ends now. */
internal class CursorPages<K> {
    private val cursors = HashMap<Pair<K, Int>, String?>()
    private val paging = Mutex()

    /**
     * [read] returns a page whose total is its own length, and the next cursor.
     * The total of the result counts the items up to its end, and one more if the list continues.
     */
    suspend fun page(list: K, page: Int, read: suspend (cursor: String?) -> Pair<Content, String?>): Content = paging.withLock {
        val known = (page downTo 1).find { list to it in cursors } ?: 0
        var last = Content()
        for (number in known..page) {
            val cursor = cursors[list to number]
            val (content, next) = if (number > 0 && cursor == null) Content() to null else read(cursor)
            cursors[list to number + 1] = next
            last = content.copy(total = number * PAGE_SIZE + content.total + if (next != null) 1 else 0, more = next != null)
        }
        last
    }
}
