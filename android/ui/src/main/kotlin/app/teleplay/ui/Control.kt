package app.teleplay.ui

import androidx.compose.animation.core.animateFloatAsState
import androidx.compose.foundation.combinedClickable
import androidx.compose.foundation.focusable
import androidx.compose.foundation.lazy.LazyListState
import androidx.compose.foundation.shape.RoundedCornerShape
import androidx.compose.runtime.Composable
import androidx.compose.runtime.LaunchedEffect
import androidx.compose.runtime.getValue
import androidx.compose.runtime.remember
import androidx.compose.runtime.snapshotFlow
import androidx.compose.runtime.withFrameNanos
import androidx.compose.ui.Modifier
import androidx.compose.ui.draw.drawBehind
import androidx.compose.ui.focus.FocusRequester
import androidx.compose.ui.focus.focusProperties
import androidx.compose.ui.focus.focusRequester
import androidx.compose.ui.geometry.Size
import androidx.compose.ui.graphics.Shape
import androidx.compose.ui.graphics.drawOutline
import androidx.compose.ui.graphics.drawscope.Stroke
import androidx.compose.ui.graphics.drawscope.translate
import androidx.compose.ui.graphics.graphicsLayer
import androidx.compose.ui.semantics.Role
import androidx.compose.ui.semantics.selected
import androidx.compose.ui.semantics.semantics
import androidx.compose.ui.unit.dp
import app.teleplay.core.state.AppEvent
import app.teleplay.core.state.Focus
import app.teleplay.core.state.Item
import app.teleplay.core.state.Page
import app.teleplay.core.state.PageRow
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.flow.first

/** An item at its place in a page. */
internal class Control(val row: PageRow, val index: Int, val focused: Boolean) {
    val item: Item = row.items[index]

    fun touched(menu: Boolean = false) = AppEvent.Touched(row.id, index, item, menu)
}

/** A page as it is drawn. [focus] is only [shown] on the top page, and only while the user uses keys. */
internal class PageView(val page: Page, val focus: Focus, val shown: Boolean) {
    fun control(row: PageRow, index: Int) = Control(row, index, shown && focus.row == row.id && focus.index == index)

    fun controls(row: PageRow) = row.items.indices.map { control(row, it) }

    /** The index in [row] to which the page must scroll, or null. */
    fun target(row: PageRow): Int? = focus.index.takeIf { focus.row == row.id && (shown || focus.jumped) }
}

@Composable
internal fun Modifier.touchable(control: Control): Modifier {
    val platform = LocalPlatform.current
    val onLongClick = { platform.send(control.touched(menu = true)) }.takeIf { control.item.menu != null }
    return semantics { selected = control.item.selected }
        .requestsFocus(control.focused)
        .combinedClickable(null, PressFeedback, role = Role.Button, onLongClick = onLongClick) { platform.send(control.touched()) }
}

/** Gives Android's focus, which screen readers follow, to something that has core's focus and is not [touchable]. */
@Composable
internal fun Modifier.holdsFocus(focused: Boolean) = requestsFocus(focused).focusable()

@Composable
private fun Modifier.requestsFocus(focused: Boolean): Modifier {
    if (!focused) return this
    val requester = remember { FocusRequester() }
    LaunchedEffect(Unit) { requester.requestFocus() }
    return focusRequester(requester).focusProperties { canFocus = true }
}

/** Shows the focus by a ring, and by a larger size if [scale] is above 1. The ring lies outside, so that it hides nothing. */
@Composable
internal fun Modifier.focusMark(focused: Boolean, shape: Shape, scale: Float = 1f): Modifier {
    val factor by animateFloatAsState(if (focused) scale else 1f)
    val scaled = graphicsLayer {
        scaleX = factor
        scaleY = factor
    }
    if (!focused) return scaled
    return scaled.drawBehind {
        val distance = 3.5.dp.toPx()
        val ring = (
            if (shape ==
                corners
            ) {
                ringCorners
            } else {
                shape
            }
            ).createOutline(Size(size.width + 2 * distance, size.height + 2 * distance), layoutDirection, this)
        translate(-distance, -distance) { drawOutline(ring, Colors.focus, style = Stroke(3.dp.toPx())) }
    }
}

private val ringCorners = RoundedCornerShape(13.dp)

/** Scrolls until the item at [index] stands at the part [pivot] of the list's length, or as near to that as it is fully visible. */
internal suspend fun LazyListState.scrollToPivot(index: Int, pivot: Float) {
    snapshotFlow { layoutInfo.totalItemsCount }.first { it > 0 }
    // Compose cancels a scroll when it starts one of its own, also one that moves nothing. The focus must be seen all the same.
    repeat(SCROLL_ATTEMPTS) {
        try {
            return scrollOnce(index, pivot)
        } catch (_: CancellationException) {
            withFrameNanos {} // ends this coroutine if it was cancelled itself
        }
    }
}

private const val SCROLL_ATTEMPTS = 5

private suspend fun LazyListState.scrollOnce(index: Int, pivot: Float) {
    val far = layoutInfo.visibleItemsInfo.none { it.index in index - 1..index + 1 }
    fun find() = layoutInfo.visibleItemsInfo.find { it.index == index }
    if (far) {
        withFrameNanos {} // a jump measures the list at once, which must not happen while Compose applies a change
        scrollToItem(index)
    }
    val length = layoutInfo.viewportEndOffset - layoutInfo.afterContentPadding
    val size = (find() ?: layoutInfo.visibleItemsInfo.lastOrNull())?.size ?: 0
    val offset = minOf((length * pivot).toInt(), length - size).coerceAtLeast(0)
    if (far) scrollToItem(index, -offset) else animateScrollToItem(index, -offset)
}
