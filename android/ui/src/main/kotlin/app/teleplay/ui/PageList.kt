package app.teleplay.ui

import androidx.compose.foundation.layout.Arrangement
import androidx.compose.foundation.layout.Box
import androidx.compose.foundation.layout.BoxWithConstraints
import androidx.compose.foundation.layout.Column
import androidx.compose.foundation.layout.FlowRow
import androidx.compose.foundation.layout.PaddingValues
import androidx.compose.foundation.layout.Row
import androidx.compose.foundation.layout.Spacer
import androidx.compose.foundation.layout.fillMaxWidth
import androidx.compose.foundation.layout.padding
import androidx.compose.foundation.layout.width
import androidx.compose.foundation.layout.widthIn
import androidx.compose.foundation.lazy.LazyColumn
import androidx.compose.foundation.lazy.LazyRow
import androidx.compose.foundation.lazy.rememberLazyListState
import androidx.compose.runtime.Composable
import androidx.compose.runtime.LaunchedEffect
import androidx.compose.runtime.getValue
import androidx.compose.runtime.key
import androidx.compose.runtime.rememberCoroutineScope
import androidx.compose.runtime.rememberUpdatedState
import androidx.compose.runtime.snapshotFlow
import androidx.compose.ui.Alignment
import androidx.compose.ui.Modifier
import androidx.compose.ui.semantics.heading
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.unit.Dp
import androidx.compose.ui.unit.dp
import androidx.compose.ui.unit.sp
import app.teleplay.core.screen.FolderScreen
import app.teleplay.core.screen.HomeScreen
import app.teleplay.core.screen.WorkScreen
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.PageRow
import app.teleplay.core.state.RowStyle
import kotlinx.coroutines.launch

/** One item of the scrolling list: the [number]-th line of a row, or with -1 its title. */
private class Line(val row: PageRow, val number: Int) {
    val indices: IntRange get() = number * row.columns until minOf(row.items.size, (number + 1) * row.columns)

    /** The place of the line in a row that has pages. It is rounded, so that scrolling causes few events. */
    val scrolled: AppEvent.Scrolled
        get() = if (row.id == FolderScreen.FILES || row.id == FolderScreen.FOLDERS) AppEvent.Scrolled(indices.first / 20 * 20, row.id) else AppEvent.Scrolled(0)
}

/** The lines of all rows, without making an object for each of the thousands that a grid may have. */
private class Lines(private val rows: List<PageRow>) : AbstractList<Line>() {
    private fun titles(row: PageRow) = if (row.title != null && row.style in setOf(RowStyle.Grid, RowStyle.Menu)) 1 else 0

    private val starts = rows.runningFold(0) { start, row -> start + titles(row) + maxOf(1, (row.items.size + row.columns - 1) / row.columns) }

    override val size = starts.last()

    override fun get(index: Int): Line {
        val number = starts.indexOfLast { it <= index }
        return Line(rows[number], index - starts[number] - titles(rows[number]))
    }

    fun lineOf(row: PageRow, item: Int) = starts[rows.indexOfFirst { it.id == row.id }] + titles(row) + item / row.columns
}

/** Draws [rows] one below the other, after [top], and scrolls with the focus. [belowHeader], the row with the focus is the first one that is seen. */
@Composable
internal fun PageList(
    view: PageView,
    rows: List<PageRow>,
    modifier: Modifier = Modifier,
    margin: Dp = LocalSizes.current.margin,
    bottom: Dp = 24.dp,
    belowHeader: Boolean = false,
    top: (@Composable () -> Unit)? = null,
) {
    val platform = LocalPlatform.current
    val lines = Lines(rows)
    val list = rememberLazyListState()
    val before = if (top == null) 0 else 1
    val focused = rows.firstNotNullOfOrNull { row -> view.target(row)?.let { lines.lineOf(row, it) } }
    // Below a header, the tools and notes above a row stay in sight with it.
    val first = focused?.let { line -> if (belowHeader) (line downTo 1).find { lines[it - 1].row.style != RowStyle.Tools } ?: 0 else line }
    val target = first?.plus(before) ?: 0.takeIf { view.shown }
    LaunchedEffect(target, lines.size) { if (target != null) list.scrollToPivot(target, pivot = if (belowHeader || !view.shown) 0f else 0.3f) }
    val current by rememberUpdatedState(lines)
    LaunchedEffect(list) {
        snapshotFlow { current.getOrNull(list.firstVisibleItemIndex)?.scrolled }.collect { if (it != null) platform.send(it) }
    }
    val long = rows.find { it.id == FolderScreen.FILES && (it.sections.isNotEmpty() || it.items.size > LONG_ROW) }
    // A television has room for the bar in its margin.
    val besideBar = if (long?.sections.isNullOrEmpty() || LocalSizes.current.isTv) 0.dp else sectionBarWidth
    val scope = rememberCoroutineScope()
    BoxWithConstraints(modifier, propagateMinConstraints = true) {
        val length = maxWidth
        LazyColumn(Modifier, list, PaddingValues(top = if (top == null) 4.dp else 0.dp, bottom = bottom)) {
            if (top != null) item { top() }
            items(lines.size, contentType = { lines[it].row.style }) {
                val line = lines[it]
                key(line.row.id) { PageLine(view, line, length, margin, if (line.row === long) besideBar else 0.dp, caption = !belowHeader) }
            }
        }
        if (long != null) {
            val start = lines.lineOf(long, 0) + before
            val place = { view.target(long)?.takeIf { view.shown } ?: ((list.firstVisibleItemIndex - start + 1) * long.columns - 1) }
            SectionBar(long, place, Modifier.matchParentSize()) { scope.launch { list.scrollToItem(if (it == 0) 0 else start + it / long.columns) } }
        }
    }
}

/** A row with more items has a scrollbar. */
private const val LONG_ROW = 60

@Composable
private fun PageLine(view: PageView, line: Line, length: Dp, margin: Dp, besideBar: Dp, caption: Boolean) {
    val sizes = LocalSizes.current
    val row = line.row
    val inside = Modifier.padding(start = margin, end = margin + besideBar)
    if (line.number < 0) return RowTitle(row, inside)
    when (row.style) {
        RowStyle.Strip -> Column {
            if (row.title != null) RowTitle(row, inside)
            val width = sizes.widthInStrip(row.shape, length)
            Sideways(view, row, margin, sizes.gap, if (sizes.isTv) 10.dp else 6.dp) { Card(it, Modifier.width(width), caption) }
        }

        RowStyle.People -> Column {
            RowTitle(row, inside)
            Sideways(view, row, margin, 10.dp, 8.dp) { PersonCard(it) }
        }

        RowStyle.Grid, RowStyle.Keys, RowStyle.Places -> {
            val cards = row.style == RowStyle.Grid
            Row(inside.padding(vertical = if (cards) 10.dp else 3.dp), Arrangement.spacedBy(if (cards) sizes.gap else 6.dp)) {
                for (control in line.indices.map { view.control(row, it) }) {
                    when (row.style) {
                        RowStyle.Grid -> Card(control, Modifier.weight(1f), caption)
                        RowStyle.Places -> PlaceButton(control, Modifier.weight(1f))
                        else -> KeyButton(control, Modifier.weight(1f))
                    }
                }
                repeat(row.columns - line.indices.count()) { Spacer(Modifier.weight(1f)) }
            }
        }

        RowStyle.Menu -> MenuLine(view.control(row, line.number), inside.padding(vertical = 2.dp).widthIn(max = if (caption) 640.dp else 560.dp))

        RowStyle.Episodes -> EpisodeLine(view.control(row, line.number), inside.padding(vertical = 8.dp))

        RowStyle.Message -> Box(inside.fillMaxWidth().padding(vertical = 48.dp), Alignment.Center) { Message(view, row) }

        RowStyle.Buttons if row.id == WorkScreen.COMMANDS -> Commands(view.controls(row), inside.padding(top = 8.dp, bottom = 12.dp))

        RowStyle.Tools if row.id == HomeScreen.WALLS -> FlowRow(inside.padding(vertical = 5.dp), Arrangement.spacedBy(6.dp), Arrangement.spacedBy(6.dp)) {
            view.controls(row).forEach { Button(it, padding = if (length < 420.dp) 10.dp else 16.dp) }
        }

        RowStyle.Tools if row.title != null -> Row(Modifier.padding(start = margin), verticalAlignment = Alignment.CenterVertically) {
            Label(row.title.orEmpty(), bold = true, maxLines = 1)
            Box(Modifier.weight(1f).padding(end = margin)) { Sideways(view, row, 16.dp, 8.dp, 5.dp) { Button(it) } }
        }

        RowStyle.Tabs, RowStyle.Tools, RowStyle.Buttons ->
            row.text?.let { Label(it, inside.padding(vertical = 4.dp), sizes.small, Colors.accent) } ?: Sideways(view, row, margin, 8.dp, 5.dp) { Button(it) }
    }
}

@Composable
private fun RowTitle(row: PageRow, modifier: Modifier) {
    val sizes = LocalSizes.current
    Label(row.title.orEmpty(), modifier.padding(top = if (sizes.isTv) 6.dp else 16.dp, bottom = 3.dp).semantics { heading() }, 18.sp, bold = true)
}

@Composable
private fun Sideways(view: PageView, row: PageRow, margin: Dp, gap: Dp, above: Dp, content: @Composable (Control) -> Unit) {
    val list = rememberLazyListState(((view.focus.memory[row.id] ?: row.start) - 1).coerceAtLeast(0))
    val target = view.target(row)
    LaunchedEffect(target) { if (target != null) list.scrollToPivot(target, pivot = 0.255f) }
    LazyRow(Modifier, list, PaddingValues(margin, above), horizontalArrangement = Arrangement.spacedBy(gap)) {
        items(row.items.size) { content(view.control(row, it)) }
    }
}
