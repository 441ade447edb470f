package app.teleplay.core.state

/**
 * The item of a page that has the focus. Until the user has [moved] it, it follows the page's first content while that loads.
 * [memory] has the last index in each row.
 */
data class Focus(
    val row: String? = null,
    val index: Int = 0,
    val item: String? = null,
    val rowNumber: Int = 0,
    val memory: Map<String, Int> = emptyMap(),
    val moved: Boolean = false,
    /** Whether the page must scroll to the item, even on a touch screen. */
    val jumped: Boolean = false,
) {
    fun at(page: Page, row: PageRow, index: Int): Focus {
        val inside = index.coerceIn(row.items.indices)
        return Focus(row.id, inside, row.items[inside].id, page.focusable.indexOfFirst { it.id == row.id }, memory + (row.id to inside), moved = true)
    }

    /** Returns the focus after the page has changed: on the same item, or else on its nearest neighbour. */
    fun within(page: Page): Focus {
        val rows = page.focusable
        if (!moved) {
            val first = rows.find { it.style != RowStyle.Tabs && it.style != RowStyle.Tools && it.shape != CardShape.Banner } ?: rows.first()
            return Focus().at(page, first, first.start).copy(moved = false)
        }
        val same = rows.find { it.id == row } ?: return enter(page, rows[rowNumber.coerceAtMost(rows.lastIndex)])
        // Only the surroundings are searched, because a row may have 10,000 items.
        val near = sequenceOf(index) + (index - SEARCH_DISTANCE..index + SEARCH_DISTANCE)
        return at(page, same, near.find { same.items.getOrNull(it)?.id == item } ?: index).copy(jumped = jumped)
    }

    fun move(page: Page, key: Key): Focus {
        val rows = page.focusable
        val row = rows[rowNumber]
        val column = index % row.columns
        val lastLine = row.items.lastIndex / row.columns
        val atRightEdge = column == row.columns - 1 || index == row.items.lastIndex
        if (row.style == RowStyle.Places) return at(page, row, aroundEdges(row, key))
        return when (key) {
            Key.Left if column == 0 && row.beside -> rows.first { it.style == RowStyle.Keys }.let { at(page, it, memory[it.id] ?: it.start) }
            Key.Right if atRightEdge && !row.beside && row.style != RowStyle.Tabs && rows.last().beside -> at(page, rows.first { it.beside }, 0)
            Key.Left -> at(page, row, if (column > 0) index - 1 else index)
            Key.Right -> at(page, row, if (column < row.columns - 1) index + 1 else index)
            Key.Up if index >= row.columns -> at(page, row, index - row.columns)
            Key.Up -> rows.take(rowNumber).lastOrNull { it.beside == row.beside || it.style == RowStyle.Tabs }?.let { enter(page, it, fromBelow = true) }
            Key.Down if index / row.columns < lastLine -> at(page, row, index + row.columns)
            Key.Down -> rows.getOrNull(rowNumber + 1)?.takeIf { it.beside == row.beside }?.let { enter(page, it) }
            else -> null
        } ?: this
    }

    private fun aroundEdges(row: PageRow, key: Key): Int = when (key) {
        Key.Left -> (index - 1).mod(row.items.size)
        Key.Right -> (index + 1).mod(row.items.size)
        Key.Up -> if (index >= row.columns) index - row.columns else index + (row.items.lastIndex - index) / row.columns * row.columns
        Key.Down -> if (index + row.columns in row.items.indices) index + row.columns else index % row.columns
        else -> index
    }

    /** The focus enters a row of several lines in the line that is nearest, and in the column where it was before. */
    private fun enter(page: Page, row: PageRow, fromBelow: Boolean = false): Focus {
        val line = if (fromBelow) row.items.lastIndex / row.columns else 0
        return at(page, row, line * row.columns + (memory[row.id] ?: row.start).coerceAtMost(row.items.lastIndex) % row.columns)
    }
}

private val Page.focusable get() = rows.filter { it.items.isNotEmpty() }

private const val SEARCH_DISTANCE = 100
